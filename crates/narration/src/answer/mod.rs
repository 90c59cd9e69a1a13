//! The answer to what a run asks: its result, its faults, how the protocol dealt with them, and
//! then every step of its author with what followed it.
//!
//! > **The transaction is committed.** C1 crashes before it sends Commit, and then C1 restarts. The
//! > coordinator C1 finds its decision in its log.
//! >
//! > C1 crashes before it sends Commit.
//! > R1 and R2 are blocked, because they voted yes.
//! >
//! > C1 restarts.
//! > **C1 finds its decision in its log.** R1 and R2 commit.
//!
//! The answer only joins facts that a protocol's view, the ledger or a rerun has established. A
//! heuristic may choose what is emphasized or folded, but never what is told. `steps` and `facts`
//! collect the material, `rows` arranges it, and `lead` and `reason` sum it up.

mod deciding;
mod facts;
pub mod fate;
mod lead;
mod origin;
mod probe;
mod reason;
mod reruns;
mod ring;
mod rows;
mod steps;
mod takeovers;
mod triggers;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_base::words;
use splitbrain_presentation::notes::Note;
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::text::words::joined;
use splitbrain_presentation::verdict::settling::Settling;
use splitbrain_sim::time::Time;

use crate::Narration;
pub use crate::answer::deciding::last_request_explained;
use crate::answer::facts::facts;
pub use crate::answer::fate::{RequestFate, fate};
pub use crate::answer::lead::Lead;
pub use crate::answer::origin::origin_of_change;
pub use crate::answer::probe::FailedProbe;
use crate::answer::reason::Reason;
pub use crate::answer::reruns::{KeyStep, Tested};
use crate::answer::rows::rows;
pub use crate::answer::rows::{Emphasis, Line, Row, RowSentence};
use crate::answer::steps::steps;
use crate::ending::Ending;
use crate::highlights::Highlights;
use crate::last_note::{EndingContext, outcome_with_note};
use crate::noticed::noticed_violation;
use crate::outcome::Outcome;

words! {
    AUTHORS_ANSWER: "Author’s answer:", "作者的答案：";
    SIMULATED_RESULT: "Simulated result:", "模拟结果：";
}

/// The answer of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    pub lead: Lead,
    /// Every step with what followed it, in the order of the run. A comparison has none.
    pub rows: Vec<Row>,
    /// What reruns have shown besides. It is no part of the answer's text.
    pub reruns: Vec<LocalizedText>,
    /// The lead as the run's last note, at the moment from which all of the answer is true.
    pub note: Note,
    /// The moment of the violation that leads.
    pub violation: Option<Moment>,
    /// Whether the run stops before it has an outcome.
    pub is_cut_short: bool,
    /// The outcome of each side of a comparison, which are then the whole answer; otherwise empty.
    pub outcomes: Vec<LocalizedText>,
}

impl Answer {
    /// The answer of a run that is simulated to its end. It follows all of `narration`.
    pub fn of(
        player: &dyn Player,
        (end, narration, highlights): (&Settling, &Narration, &Highlights),
        context: EndingContext,
        tested: Tested,
    ) -> Answer {
        let (outcome, mut note) = outcome_with_note(player, end, narration, context);
        let steps = steps(player, highlights);
        let facts = facts(player, highlights);

        let (mut violation, mut needed) = (None, Vec::new());
        if let Outcome::Violated { .. } = outcome
            && let Some(noticed) = noticed_violation(player, Lang::En)
        {
            violation = Some(Moment { applied: noticed.event + 1, time: noticed.at });
            needed = tested.faults_behind(&noticed, narration.violation.as_ref());
        }

        let reason = Reason::of(player, &outcome, (&steps, &facts), tested, &needed);
        let lead = Lead::of(player, &outcome, &facts, &reason);
        let rows = rows(player, &outcome, &steps, &facts, &reason);

        note.text = lead.text();
        note.moment = note.moment.max(rows.last().map_or(note.moment, Row::told_until));
        let reruns = tested.in_words(player);
        let is_cut_short = matches!(outcome, Outcome::CutShort { .. });
        Answer { lead, rows, reruns, note, violation, is_cut_short, outcomes: Vec::new() }
    }

    /// The answer of a comparison: one outcome for each side. Its note is in the run `sides[own]`,
    /// no earlier than `from`, and once every side has come to its outcome.
    pub fn of_sides(sides: &[&dyn Player], own: usize, from: Time) -> Answer {
        let (mut outcomes, mut time) = (Vec::new(), from);
        for (side, player) in sides.iter().enumerate() {
            let context = EndingContext { side: Some(side), ..EndingContext::default() };
            let mut outcome = LocalizedText::default();
            if let Some(ending) = Ending::of(*player) {
                let (_, note) =
                    outcome_with_note(*player, &ending.settling, &Narration::default(), context);
                time = time.max(note.moment.time);
                outcome = ending.text;
            }
            outcomes.push(outcome);
        }

        let mut text = LocalizedText::default();
        for (equal, outcome) in grouped(&outcomes) {
            let told = if let [side] = equal[..] {
                let context = EndingContext { side: Some(side), ..EndingContext::default() };
                context.on_side(sides[side], outcome.clone())
            } else {
                localized!("{}: {}", "{}：{}", runs_named(&equal, sides.len()), outcome)
            };
            text = joined(&text, &told);
        }

        let moment = Moment { applied: sides[own].events_until(time), time };
        Answer {
            lead: Lead { result: text.clone(), ..Lead::default() },
            rows: Vec::new(),
            reruns: Vec::new(),
            note: Note { moment, text, author: None },
            violation: None,
            is_cut_short: false,
            outcomes,
        }
    }

    /// The lead and the rows as one paragraph, without what is folded.
    pub fn text(&self) -> LocalizedText {
        let mut rows = LocalizedText::default();
        for row in &self.rows {
            rows = joined(&rows, &row.text());
        }
        if rows.is_empty() {
            return self.lead.text();
        }
        joined(&self.lead.text(), &localized!("What happened: {}", "经过：{}", rows))
    }

    /// Each distinct outcome of a comparison, with the sides that have it.
    pub fn distinct_outcomes(&self) -> Vec<(Vec<usize>, &LocalizedText)> {
        grouped(&self.outcomes)
    }

    /// The times of its steps, and of the last thing that is told after each, in order.
    pub fn times_of_rows(&self) -> Vec<Time> {
        self.rows.iter().flat_map(|row| [row.moment.time, row.told_until().time]).collect()
    }

    /// The moment that a picture of the answer shows.
    pub fn moment(&self) -> Moment {
        self.violation.unwrap_or(self.note.moment)
    }
}

fn grouped(outcomes: &[LocalizedText]) -> Vec<(Vec<usize>, &LocalizedText)> {
    let mut groups: Vec<(Vec<usize>, &LocalizedText)> = Vec::new();
    for (side, outcome) in outcomes.iter().enumerate() {
        match groups.iter_mut().find(|(_, known)| *known == outcome) {
            Some((sides, _)) => sides.push(side),
            None => groups.push((vec![side], outcome)),
        }
    }
    groups
}

/// The name of several `sides` among `all`: `Both runs`, `Runs 1, 3`.
pub fn runs_named(sides: &[usize], all: usize) -> LocalizedText {
    let numbers = Vec::from_iter(sides.iter().map(|side| (side + 1).to_string()));
    match all {
        2 => localized!("Both runs", "两个运行"),
        _ if sides.len() == all => localized!("All runs", "所有运行"),
        _ => LocalizedText::new(
            format!("Runs {}", numbers.join(", ")),
            format!("第 {} 个运行", numbers.join("、")),
        ),
    }
}
