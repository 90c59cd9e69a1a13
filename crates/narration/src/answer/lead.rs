//! The lead of an answer: at most three sentences, on the harm or the result, on the fault, and on
//! how the protocol dealt with it. The rows have everything else.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_judge::operation::Action;
use splitbrain_presentation::clients::ledger::Request;
use splitbrain_presentation::events::lanes::Clients;
use splitbrain_presentation::notes::reading::{as_clause, with_roles};
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::text::words::{joined, sentence};
use splitbrain_sim::sort::sort_by_number;

use crate::answer::facts::{Fact, Kind, answer_to};
use crate::answer::fate::{self, RequestFate, fate};
use crate::answer::reason::Reason;
use crate::answer::ring;
use crate::answer::steps::is_workload;
use crate::answer::takeovers::survival;
use crate::ending_text::clause;
use crate::outcome::Outcome;
use crate::requests::client_requests;

/// What stands before the rows of an answer. Each part is one sentence, or empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lead {
    /// A violation, or else what is lost, what is stuck, and what is decided or answered.
    pub result: LocalizedText,
    /// The faults. Only those without which a rerun avoids a violation are called its cause.
    pub fault: LocalizedText,
    /// How the protocol has dealt with them, or what a rerun has shown about what did not happen.
    pub response: LocalizedText,
    pub is_violation: bool,
}

impl Lead {
    pub(super) fn of(
        player: &dyn Player,
        outcome: &Outcome,
        facts: &[Fact],
        reason: &Reason,
    ) -> Lead {
        let is_violation = matches!(outcome, Outcome::Violated { .. });
        let clauses = match outcome {
            Outcome::Authored(point) => return Lead { result: (*point).into(), ..Lead::default() },
            Outcome::Violated { .. } => vec![clause(player, outcome)],
            _ if player.has_ring() => ring::result(player, outcome, facts),
            _ => result(player, outcome, facts),
        };
        let result =
            clauses.into_iter().reduce(|all, next| localized!("{}; {}", "{}；{}", all, next));
        let mut sentences = [&result.unwrap_or_default(), &reason.response].map(sentence);

        // A script's nodes are named after their roles, and a ring's are all alike. The sentence of
        // a fault has a leader's role already.
        if player.script().is_none() && !player.has_ring() {
            sentences = with_roles(sentences, player.cluster());
        }
        let [result, response] = sentences;
        Lead { result, fault: sentence(&reason.fault), response, is_violation }
    }

    pub fn text(&self) -> LocalizedText {
        joined(&joined(&self.result, &self.fault), &self.response)
    }
}

/// The clauses on the result of a run that violates no invariant, the harm first.
fn result(player: &dyn Player, outcome: &Outcome, facts: &[Fact]) -> Vec<LocalizedText> {
    let end = Moment { applied: player.event_count(), time: player.progress().simulated };
    let requests = client_requests(player);
    let texts_of =
        |kind: Kind| facts.iter().filter(move |it| it.kind == kind).map(|it| as_clause(&it.text));

    // An answer says which value is chosen, and a decision what the client of a transaction hears.
    let decision = player.words().outcome_text(end);
    let chooses_value = player.cluster().chooses_one_value;
    let is_choice_answered = chooses_value && requests.iter().any(|it| it.answered().is_some());
    let tells_clients = player.clients().kind() == Clients::Transactors && decision.is_some();
    let is_choice_open = chooses_value && decision.is_none() && !is_choice_answered;

    let (mut clauses, answers) = fates(player, outcome, &requests, tells_clients);
    if is_choice_open {
        // That nothing is chosen says that no request is answered.
        clauses.clear();
    }
    clauses.extend(texts_of(Kind::Impasse).next());
    if !is_choice_answered {
        clauses.extend(decision);
    }
    if !is_workload(player) {
        clauses.extend(texts_of(Kind::Read));
    }
    let waits = matches!(outcome, Outcome::Waiting { .. } | Outcome::Paused(_));
    if waits {
        clauses.push(clause(player, outcome));
    }
    clauses.extend(answers);
    clauses.extend(survival(player, outcome, &requests));

    // Whether a value is chosen is the point of the run, and so is what a script says of it.
    let is_of_script =
        player.script().is_some() && matches!(outcome, Outcome::Described(_) | Outcome::Reached(_));
    if is_of_script {
        clauses.insert(0, clause(player, outcome));
    } else if !waits && (is_choice_open || clauses.is_empty() || !outcome.is_at_rest()) {
        clauses.push(clause(player, outcome));
    }
    clauses
}

/// A request that is answered, or a write that is read although its client has crashed.
struct Ended<'a> {
    request: &'a Request,
    /// The sentence on such a write.
    read_after_all: Option<LocalizedText>,
}

/// The clauses on the requests that get no answer, and on those that get one. With `tells_clients`,
/// a transaction's decision says all that its client hears.
pub(super) fn fates(
    player: &dyn Player,
    outcome: &Outcome,
    requests: &[&Request],
    tells_clients: bool,
) -> (Vec<LocalizedText>, Vec<LocalizedText>) {
    if is_workload(player) {
        return (Vec::new(), vec![counted(requests)]);
    }
    if tells_clients {
        let mut lost = requests.to_vec();
        lost.retain(|request| request.was_node_down());
        return (Vec::from_iter(get_no_answer(player, &lost)), Vec::new());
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

    let (mut failures, mut lost) = (Vec::new(), Vec::new());
    for request in unanswered(player, outcome, open) {
        match fate(player, request) {
            RequestFate::Dropped => lost.push(request),
            RequestFate::Discarded => failures.insert(0, fate::unanswered(player, request)),
            _ => failures.push(fate::unanswered(player, request)),
        }
    }
    failures.extend(get_no_answer(player, &lost));
    (failures, answers(player, requests, ended))
}

/// The clause on requests that were lost with their nodes, if there are any.
fn get_no_answer(player: &dyn Player, requests: &[&Request]) -> Option<LocalizedText> {
    match requests {
        [] => None,
        [only] => Some(fate::gets_no_answer(player, only)),
        _ => {
            let count = requests.len();
            Some(localized!("{count} requests get no answer", "{count} 个请求得不到响应"))
        }
    }
}

fn counted(requests: &[&Request]) -> LocalizedText {
    let all = requests.len();
    match requests.iter().filter(|request| request.answered().is_some()).count() {
        2 if all == 2 => localized!("both requests are answered", "两个请求都得到响应"),
        answered if answered == all => {
            localized!("all {all} requests are answered", "{all} 个请求全部得到响应")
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
            2 => localized!("both writes succeed", "两次写入都成功"),
            _ => localized!("all {writes} writes succeed", "{writes} 次写入全部成功"),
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
