//! The last note of a changed run: the answer to the question that the story asked, or what the
//! change of a rule has shown.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_sim::protocol::PropertyKind;
use splitbrain_sim::time::Time;

use crate::allowance::Allowance;
use crate::narration::remarks::{answers, capitalised};
use crate::narration::{Narration, Note, time_of};
use crate::player::{EventCategory, Moment, Player, Verdict};

/// The number of events that are looked through.
const LOOKED_AT_MAX: usize = 20_000;

/// How the scenario of a run differs from the author's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// It is the experiment of the story, with the author's answer; this may be empty.
    Experiment(StaticText),
    /// The reader has given this rule another value.
    Rule { title: StaticText, value: LocalizedText },
}

/// Adds a note that says what the change has shown. A broken promise speaks for itself, unless the
/// author has something to add. The note may tell of all sides of a comparison, so it waits for
/// `all_sides`, the time of their last news.
pub fn add_ending(narration: &mut Narration, player: &dyn Player, change: Change, all_sides: Time) {
    let is_broken = narration.violation.is_some();
    let end = Moment { applied: player.event_count(), time: player.progress().simulated };
    let (is_reached, state) = goal(player, end);
    let text = match change {
        Change::Experiment(answer) if !answer.en.is_empty() => {
            LocalizedText::new(answer.en, answer.zh)
        }
        _ if is_broken => return,
        Change::Rule { title, value } if is_reached => nothing_broke(player, title, &value),
        Change::Experiment(_) | Change::Rule { .. } => state,
    };
    let last = narration.notes.last().map(|note| note.moment);
    let broken = narration.violation.as_ref().map(|violation| violation.moment);
    let news = after(player, last_news(player, is_reached).map_or(0, |event| event + 1));
    let told = last.into_iter().chain(broken).fold(news, Moment::max);
    let moment = if is_broken { told } else { settled(player, told, end) };
    let later = Moment { applied: player.events_until(all_sides), time: all_sides };
    let moment = if later.time > moment.time { later } else { moment };
    narration.notes.push(Note { moment, text, by_author: true });
}

/// The time of the last request, answer, fault or finding.
pub fn time_of_last_news(player: &dyn Player) -> Time {
    last_news(player, false).map_or(Time::ZERO, |event| time_of(player, event + 1))
}

fn after(player: &dyn Player, applied: u32) -> Moment {
    Moment { applied, time: time_of(player, applied) }
}

/// The last request, answer, fault or finding. What nodes remark counts only if the goal is
/// reached, for otherwise they may try for ever.
fn last_news(player: &dyn Player, is_reached: bool) -> Option<u32> {
    let marks = player.window(Time::ZERO, player.progress().simulated, LOOKED_AT_MAX).marks;
    let mark = marks
        .iter()
        .rfind(|mark| mark.kind == EventCategory::Request || is_reached && mark.label.is_some());
    let fault = player.fault_outcomes().iter().filter_map(|outcome| outcome.event).max();
    let finding = player.findings().last().map(|(event, _)| *event);
    let known = mark.map(|mark| mark.event).max(fault).max(finding).max(answers(player).max());
    // Not every answer is on a lane.
    let is_answer = |index: &u32| player.outline(*index).is_some_and(|event| event.answers);
    (known.unwrap_or(0)..player.event_count()).rfind(is_answer).or(known)
}

/// The moment, not before `from`, at which the goal comes to stand as it does at the end.
fn settled(player: &dyn Player, from: Moment, end: Moment) -> Moment {
    let last = goal(player, end);
    if goal(player, from) == last {
        return from;
    }
    let (mut early, mut late) = (from, end);
    let allowance = Allowance::of(player);
    while early.applied + 1 < late.applied && allowance.is_left() {
        let middle = after(player, early.applied.midpoint(late.applied));
        match goal(player, middle) == last {
            true => late = middle,
            false => early = middle,
        }
    }
    let event = after(player, late.applied).max(from);
    if goal(player, event) == last { event } else { end }
}

/// Whether the protocol has reached its goal at a moment, and how that stands.
fn goal(player: &dyn Player, at: Moment) -> (bool, LocalizedText) {
    let kind = |index: usize| player.cluster().properties[index].property.kind;
    let goal = |lang| {
        let mut properties = player.properties(at, lang).into_iter();
        properties.find(|property| kind(property.index) == PropertyKind::Liveness)
    };
    let (Some(en), Some(zh)) = (goal(Lang::En), goal(Lang::Zh)) else { return Default::default() };
    let text = LocalizedText::new(capitalised(&en.text) + ".", zh.text + "。");
    (en.verdict == Verdict::Holds, text)
}

fn nothing_broke(player: &dyn Player, title: StaticText, value: &LocalizedText) -> LocalizedText {
    let (next_en, next_zh) = match player.fault_outcomes().is_empty() {
        true => ("Crash a node early on", "让一个节点早早崩溃"),
        false => ("Try other faults", "换别的故障再试试"),
    };
    // A rule that is off begins its value with that.
    let (is_en, en) = match value.en.strip_prefix("off: ") {
        Some(rest) => ("is off", rest),
        None => ("is now", value.en.as_str()),
    };
    let (is_zh, zh) = match value.zh.strip_prefix("关闭：") {
        Some(rest) => ("已关闭", rest),
        None => ("现在是", value.zh.as_str()),
    };
    LocalizedText::new(
        format!(
            "“{}” {is_en}: {en}. In this run nothing breaks. {next_en}, or search every schedule.",
            title.en
        ),
        format!("“{}”{is_zh}：{zh}。这次运行没有出错。{next_zh}，或者穷举所有调度。", title.zh),
    )
}
