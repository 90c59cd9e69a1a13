//! The lead of an answer: how the run ends, and why.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_judge::operation::Action;
use splitbrain_presentation::clients::ledger::Request;
use splitbrain_presentation::events::lanes::Clients;
use splitbrain_presentation::notes::reading::with_roles;
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::text::words::{
    as_clause, joined, name, paragraph, sentence, violated,
};
use splitbrain_sim::sort::sort_by_number;

use crate::answer::facts::{Fact, Kind, answer_to};
use crate::answer::fate::{self, RequestFate, fate};
use crate::answer::reason::Reason;
use crate::answer::reruns::Tested;
use crate::answer::ring;
use crate::answer::steps::is_workload;
use crate::answer::takeovers::{
    changes_of_leader, last_handover, survival, two_leaders, untold_handover,
};
use crate::ending_text::in_words;
use crate::news::is_late;
use crate::outcome::Outcome;
use crate::requests::client_requests;

/// What stands before the rows of an answer, in whole sentences.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Lead {
    /// A violation, or else the decisions, each request's fate, and who is stuck.
    pub result: LocalizedText,
    /// Why it ends so. It may be empty.
    pub reason: LocalizedText,
    /// What else a reader needs: the requests that were lost with their nodes, that the run is cut
    /// short, what a rerun has shown about what did not happen, and who catches up or loses data in
    /// the end. It may be empty.
    pub rest: LocalizedText,
    pub is_violation: bool,
}

impl Lead {
    pub(super) fn of(
        player: &dyn Player,
        outcome: &Outcome,
        facts: &[Fact],
        reason: &Reason,
        tested: Tested,
    ) -> Lead {
        let unblamed_loss =
            if reason.text.is_empty() { loss_before_violation(facts) } else { None };
        let (mut result, rest) = match outcome {
            Outcome::Authored(point) => return Lead { result: (*point).into(), ..Lead::default() },
            Outcome::Violated { property, evidence } => {
                let mut sentences = Vec::from_iter(ring::last_move(facts));
                sentences.extend(unblamed_loss.map(|loss| loss.text.clone()));
                sentences.extend([evidence.clone(), violated(player.cluster(), *property)]);
                (paragraph(&sentences), LocalizedText::default())
            }
            _ => result(player, outcome, facts, reason),
        };
        let mut why = sentence(&reason.text);

        // A script's nodes are named after their roles, and a ring's are all alike. The sentence of
        // a fault has a leader's role already.
        let is_violation = matches!(outcome, Outcome::Violated { .. });
        let has_roles = player.script().is_none() && !player.has_ring();
        if has_roles && is_violation {
            [result] = with_roles([result], player.cluster());
        } else if has_roles {
            [result, why] = with_roles([result, why], player.cluster());
        }

        let mut asides = Vec::new();
        if outcome.has_no_obstacle() {
            asides.extend(two_leaders(player));
            asides.extend(aside(player, facts, reason, tested));
        }
        let rest = joined(&paragraph(&asides), &rest);
        let rest = joined(&rest, &tested.contrast(player, outcome));
        let aftermath = match unblamed_loss {
            Some(_) => None,
            None if is_violation => later_loss(facts),
            None => caught_up(player, facts),
        };
        let rest = joined(&rest, &sentence(&aftermath.unwrap_or_default()));
        Lead { result, reason: why, rest, is_violation }
    }

    pub fn text(&self) -> LocalizedText {
        joined(&joined(&self.result, &self.reason), &self.rest)
    }
}

/// The result of a run that violates no invariant, and what it leaves to the end of the lead.
fn result(
    player: &dyn Player,
    outcome: &Outcome,
    facts: &[Fact],
    reason: &Reason,
) -> (LocalizedText, LocalizedText) {
    let end = Moment { applied: player.event_count(), time: player.progress().simulated };
    let requests = client_requests(player);

    // An answer says which value is chosen, and a decision what the client of a transaction hears.
    let decision = player.words().outcome_text(end);
    let chooses_value = player.cluster().chooses_one_value;
    let is_choice_untold = chooses_value && decision.is_none();
    let is_choice_answered = chooses_value && requests.iter().any(|it| it.answered().is_some());
    let tells_clients = player.clients().kind() == Clients::Transactors && decision.is_some();
    let mut sentences = if is_choice_answered { Vec::new() } else { Vec::from_iter(decision) };
    let changes = changes_of_leader(player, facts);
    sentences.extend(changes.clone());

    let stay_unavailable = player.ring().unavailable_keys(end).is_some();
    let (keys, earlier) =
        if player.has_ring() { ring::keys(facts, stay_unavailable) } else { Default::default() };
    sentences.extend(keys);

    let (mut fates, lost) = fates(player, outcome, &requests, tells_clients);
    let survival = survival(player, outcome, &requests);

    // A change of leader that nothing else tells stands before all answers or after them, as it
    // happened. One between two answers is left to the rows.
    let mut later = Vec::new();
    if changes.is_none() && survival.is_none() && !fates.is_empty() && outcome.has_no_obstacle() {
        for fact in untold_handover(player, facts, reason) {
            let answers = || requests.iter().filter_map(|request| request.answered());
            let place = if answers().all(|at| at > fact.at) {
                &mut sentences
            } else if answers().any(|at| at > fact.at) {
                continue;
            } else if reason.follows(fact) {
                &mut fates
            } else {
                &mut later
            };
            place.push(fact.text.clone());
        }
    }
    sentences.extend(fates);
    sentences.extend(survival);

    // Requests that were lost with their nodes come last, unless there is nothing else to tell.
    let (mut told, mut rest) = (paragraph(&sentences), get_no_answer(player, &lost));
    if told.is_empty() {
        told = std::mem::take(&mut rest);
    }
    rest = joined(&joined(&earlier, &paragraph(&later)), &rest);

    let ending = in_words(player, outcome);
    match outcome {
        Outcome::CutShort { .. } | Outcome::Harmless(_)
            if !told.is_empty() && outcome.has_no_obstacle() =>
        {
            rest = joined(&rest, &ending);
        }
        // Whether a value is chosen is the point of the run, and so is what a script says of it.
        _ if is_choice_untold && !is_choice_answered => told = joined(&ending, &told),
        Outcome::Described(_) | Outcome::Reached(_) if player.script().is_some() => {
            told = joined(&ending, &told);
        }
        // Keys that have lost their copies stay so, whatever is reported of the others.
        Outcome::Described(_) if stay_unavailable => told = joined(&told, &ending),
        _ if told.is_empty() || !outcome.has_no_obstacle() => told = joined(&told, &ending),
        _ => {}
    }
    (told, rest)
}

/// A request that is answered, or a write that is read although its client has crashed.
struct Ended<'a> {
    request: &'a Request,
    /// The sentence on such a write.
    read_after_all: Option<LocalizedText>,
}

/// The sentences on what has become of the requests, and the requests that were lost with their
/// nodes. With `tells_clients`, a transaction's decision says all that its client hears.
fn fates<'a>(
    player: &dyn Player,
    outcome: &Outcome,
    requests: &[&'a Request],
    tells_clients: bool,
) -> (Vec<LocalizedText>, Vec<&'a Request>) {
    if is_workload(player) {
        return (vec![counted(requests)], Vec::new());
    }
    if tells_clients {
        let mut lost = requests.to_vec();
        lost.retain(|request| request.was_node_down());
        return (Vec::new(), lost);
    }

    // A write that is read although its client has crashed is told among the answers.
    let (mut ended, mut open) = (Vec::new(), Vec::new());
    for &request in requests {
        let read_after_all = fate::read_after_all(player, request, requests);
        if request.answered().is_some() || read_after_all.is_some() {
            ended.push(Ended { request, read_after_all });
        } else {
            open.push(request);
        }
    }

    let (mut sentences, mut lost) = (Vec::new(), Vec::new());
    for request in unanswered(player, outcome, open) {
        match fate(player, request) {
            RequestFate::Dropped => lost.push(request),
            _ => sentences.push(fate::unanswered(player, request)),
        }
    }

    // The reason is about the last answer, so that comes last.
    sentences.extend(answers(player, requests, ended));
    (sentences, lost)
}

/// The sentence on how a node deals with a fault, where the reason leaves that out: the key step,
/// or else the last reaction to a delayed message. It claims no cause of the result.
fn aside(
    player: &dyn Player,
    facts: &[Fact],
    reason: &Reason,
    tested: Tested,
) -> Option<LocalizedText> {
    let first_fault = player.fault_outcomes().iter().filter_map(|it| it.event).min()?;
    let later = &facts[facts.partition_point(|fact| fact.at.event < first_fault)..];
    let is_key_step = |fact: &&Fact| {
        let step = tested.key_step.map(|step| &step.highlight);
        step.is_some_and(|it| (it.at, &it.deed) == (fact.at, &fact.deed))
    };
    let is_of_late = |fact: &&Fact| fact.kind == Kind::Reaction && is_late(player, fact.at.event);

    let candidates = [later.iter().find(is_key_step), later.iter().rfind(is_of_late)];
    for fact in candidates.into_iter().flatten() {
        // After the news of an election, the winner's earlier defeat would seem to follow it.
        let wins_later =
            |it: &Fact| it.kind == Kind::Leader && it.at > fact.at && it.nodes == fact.nodes;
        let is_superseded = fact.kind != Kind::Reaction && later.iter().any(wins_later);
        let is_second_rule = fact.kind != Kind::Reaction && reason.quotes_rule();
        if !reason.has(fact) && !is_second_rule && !is_superseded {
            return Some(localized!("along the way, {}", "其间，{}", as_clause(&fact.text)));
        }
    }
    None
}

/// The loss in the change of leader that ends with the first violation, such as a lease's end.
fn loss_before_violation(facts: &[Fact]) -> Option<&Fact> {
    let violation = facts.iter().position(|fact| fact.kind == Kind::Violation)?;
    match last_handover(&facts[..violation])[..] {
        [loss, takeover] if takeover.at == facts[violation].at => Some(loss),
        _ => None,
    }
}

/// The sentence on the first data that a node gives up after a violation.
fn later_loss(facts: &[Fact]) -> Option<LocalizedText> {
    let violation = facts.iter().find(|fact| fact.kind == Kind::Violation)?;
    let loss = facts.iter().find(|fact| fact.kind == Kind::Loss && fact.at > violation.at)?;
    Some(localized!("later, {}", "之后，{}", as_clause(&loss.text)))
}

/// The sentence on the servers that have caught up after a repair.
fn caught_up(player: &dyn Player, facts: &[Fact]) -> Option<LocalizedText> {
    let mut recoveries = facts.iter().filter(|fact| fact.is_catching_up);
    let mut all = recoveries.next()?.clone();
    for next in recoveries {
        all.absorb(player, next);
    }
    Some(all.text)
}

/// The sentence on requests that were lost with their nodes; empty if there are none.
fn get_no_answer(player: &dyn Player, requests: &[&Request]) -> LocalizedText {
    match requests {
        [] => LocalizedText::default(),
        [only] => {
            let who = name(player.cluster(), only.node);
            let what = fate::gets_no_answer(player, only);
            if only.was_node_down() {
                localized!("{}, because {who} is down.", "{}，因为 {who} 已崩溃。", what)
            } else {
                localized!("{}, because {who} crashes first.", "{}，因为 {who} 先崩溃了。", what)
            }
        }
        _ => {
            let count = requests.len();
            localized!("{count} requests get no answer.", "{count} 个请求得不到响应。")
        }
    }
}

fn counted(requests: &[&Request]) -> LocalizedText {
    let all = requests.len();
    match requests.iter().filter(|request| request.answered().is_some()).count() {
        2 if all == 2 => localized!("Both requests are answered", "两个请求都得到响应"),
        answered if answered == all => {
            localized!("All {all} requests are answered", "{all} 个请求全部得到响应")
        }
        1 => localized!("1 of {all} requests is answered", "{all} 个请求中有 1 个得到响应"),
        answered => localized!(
            "{answered} of {all} requests are answered",
            "{all} 个请求中有 {answered} 个得到响应"
        ),
    }
}

/// The answers, in the order in which they are given, with the unanswered writes that are read.
/// Writes are counted if they all succeed at once, and so are answers for which a script has no
/// words.
fn answers(
    player: &dyn Player,
    requests: &[&Request],
    mut ended: Vec<Ended>,
) -> Vec<LocalizedText> {
    let is_write = |request: &Request| {
        let action = request.access.map(|access| access.action);
        player.clients().kind() == Clients::Nodes && matches!(action, Some(Action::Write(_)))
    };
    sort_by_number(&mut ended, |it| it.request.end.map_or(0, |(at, _)| at.event).into());

    // Its success alone would suggest that a write's first entry has survived.
    let mut sentences =
        Vec::from_iter(ended.iter().find_map(|it| fate::replaced_entry(player, it.request)));

    // A read before a write's answer would seem to have missed that write.
    let writes = requests.iter().filter(|request| is_write(request)).count();
    let succeeds = |it: &&Ended| is_write(it.request) && it.request.answered().is_some();
    let succeeded = ended.iter().take_while(succeeds).count();
    if writes > 1 && succeeded == writes && sentences.is_empty() {
        ended.drain(..writes);
        sentences.push(match writes {
            2 => localized!("Both writes succeed", "两次写入都成功"),
            _ => localized!("All {writes} writes succeed", "{writes} 次写入全部成功"),
        });
    }

    let (mut facts, mut wordless): (Vec<Fact>, Vec<&Request>) = (Vec::new(), Vec::new());
    for Ended { request, read_after_all } in ended {
        let fact = match read_after_all {
            Some(text) => Some(Fact::plain(request.asked, Kind::Answer, text)),
            None => answer_to(player, request),
        };
        let Some(fact) = fact else {
            wordless.push(request);
            continue;
        };
        if let Some(last) = facts.last_mut()
            && last.absorb(player, &fact)
        {
            continue;
        }
        facts.push(fact);
    }
    sentences.extend(facts.chunk_by(|one, next| one.text == next.text).map(with_count));

    let count = wordless.len();
    sentences.extend(match wordless[..] {
        [] => None,
        [only] => Some(fate::is_answered(player, only)),
        _ if count == requests.len() => Some(counted(requests)),
        _ if sentences.is_empty() => {
            Some(localized!("{count} requests are answered", "{count} 个请求得到响应"))
        }
        _ => Some(localized!("{count} other requests are answered", "另有 {count} 个请求得到响应")),
    });
    sentences
}

/// The one sentence for facts that have the same words.
fn with_count(alike: &[Fact]) -> LocalizedText {
    let (text, count) = (&alike[0].text, alike.len());
    match count {
        1 => text.clone(),
        2 => localized!("{}, twice", "{}（两次）", text),
        _ => localized!("{}, {count} times", "{}（{count} 次）", text),
    }
}

/// The requests without an answer, unless the outcome's own words tell of them.
fn unanswered<'a>(
    player: &dyn Player,
    outcome: &Outcome,
    mut requests: Vec<&'a Request>,
) -> Vec<&'a Request> {
    let is_still_waiting = |request: &Request| match outcome {
        Outcome::Waiting { requests, .. } => requests.contains(request),
        _ => matches!(outcome, Outcome::CutShort { .. }),
    };

    requests.retain(|request| {
        // A request of a script may get no answer by design.
        let expects_answer = player.script().is_none() || request.access.is_some();
        match fate(player, request) {
            RequestFate::Answered => false,
            RequestFate::InEffect(_) | RequestFate::Discarded => true,
            RequestFate::Dropped => expects_answer,
            RequestFate::Waiting => expects_answer && !is_still_waiting(request),
        }
    });
    requests
}
