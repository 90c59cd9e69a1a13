//! What an answer says of changes of leader, primary or lock holder.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::clients::ledger::Request;
use splitbrain_presentation::cluster::roles::TermKind;
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::text::words::name;
use splitbrain_presentation::topics::logs::Origin;

use crate::answer::facts::{Fact, Kind};
use crate::answer::fate;
use crate::outcome::Outcome;

/// The fewest changes of leader that are a result in themselves.
const LEADERS_MIN: usize = 3;
/// The most elections of which it is told what the winner's log has. Each takes a replay.
const LOGS_MAX: usize = 12;

/// The last write that a leader has appended, by whether its successor has it.
enum Inherited {
    Kept(String),
    Lacking(String),
}

/// Adds to each election whether the winner has the last write that its predecessor appended.
pub(super) fn add_inherited_writes(player: &dyn Player, facts: &mut [Fact]) {
    let mut elections = facts.iter_mut().filter(|fact| fact.kind == Kind::Leader).take(LOGS_MAX);
    let Some(mut previous) = elections.next() else { return };
    for fact in elections {
        match inherited_write(player, previous, fact) {
            Some(Inherited::Kept(write)) => {
                fact.text =
                    localized!("{}, with {write} in its log", "{}，日志中有 {write}", fact.text);
            }
            Some(Inherited::Lacking(write)) => {
                fact.details.push(localized!("its log lacks {write}", "它的日志中没有 {write}"));
            }
            None => {}
        }
        previous = fact;
    }
}

fn inherited_write(player: &dyn Player, previous: &Fact, next: &Fact) -> Option<Inherited> {
    // Where entries are restamped, a new leader adopts them, and the protocol's notes say so.
    let logs = player.log().logs(Moment { applied: next.at.event + 1, time: next.at.time })?;
    if !logs.keeps_terms || previous.nodes == next.nodes {
        return None;
    }
    let old = logs.servers.iter().find(|log| previous.nodes == [log.node])?;
    let new = logs.servers.iter().find(|log| next.nodes == [log.node])?;

    let term = player.role_spans().iter().find(|span| span.from == previous.at)?.role.term?.number;
    let write = old.entries.iter().rfind(|it| it.term == term && it.origin != Origin::Server)?;
    let command = write.command.clone();
    if new.entries.iter().any(|entry| entry.origin == write.origin) {
        Some(Inherited::Kept(command))
    } else {
        Some(Inherited::Lacking(command))
    }
}

/// The last change of leader among `facts`, after the last loss since the one before it, such as
/// the end of a lease. Empty if nobody has led before.
pub(super) fn last_handover(facts: &[Fact]) -> Vec<&Fact> {
    let is_takeover = |fact: &Fact| fact.kind == Kind::Leader;
    let Some(last) = facts.iter().rposition(is_takeover) else { return Vec::new() };
    let Some(previous) = facts[..last].iter().rposition(is_takeover) else { return Vec::new() };

    let loss = facts[previous..last].iter().rfind(|fact| fact.kind == Kind::Loss);
    loss.into_iter().chain([&facts[last]]).collect()
}

/// The sentence on how often a replicated log changes its leader after the last fault, if that is
/// often.
pub(super) fn changes_of_leader(player: &dyn Player, facts: &[Fact]) -> Option<LocalizedText> {
    player.log().logs(Moment::default())?;
    let last_fault = player.fault_outcomes().iter().filter_map(|it| it.event).max()?;
    let count =
        facts.iter().filter(|it| it.kind == Kind::Leader && it.at.event > last_fault).count();
    if count < LEADERS_MIN {
        return None;
    }

    Some(localized!(
        "after the last fault, the leader changes {count} times",
        "最后一次故障之后，领导者更换了 {count} 次"
    ))
}

/// Adds to the last election that its winner's predecessor still leads, in an earlier term.
pub(super) fn add_stale_leader(player: &dyn Player, facts: &mut [Fact]) {
    let mut leaders = player.role_spans().iter().filter(|span| span.role.style.has_crown());
    let (Some(new), Some(old)) = (leaders.next_back(), leaders.next_back()) else { return };
    if let Some(term) = old.role.term
        && term.kind == TermKind::Term
        && old.to.is_none_or(|to| to.time > new.from.time)
        && let Some(election) =
            facts.iter_mut().rfind(|it| it.kind == Kind::Leader && it.at == new.from)
    {
        let (who, term) = (name(player.cluster(), old.node), term.number);
        election.details.push(localized!(
            "{who} still leads too, in the earlier term {term}",
            "此时 {who} 也仍是领导者，但任期是较早的 {term}"
        ));
    }
}

/// That the last write is in the log of a leader that took over after all requests were answered.
pub(super) fn survival(
    player: &dyn Player,
    outcome: &Outcome,
    requests: &[&Request],
) -> Option<LocalizedText> {
    let Outcome::Served { leader: Some((leader, _)), .. } = outcome else { return None };
    let mut spans = player.role_spans().iter();
    let won = spans.rfind(|it| it.node == *leader && it.role.style.has_crown())?;
    let has_predecessor = spans.any(|it| it.node != *leader && it.role.style.has_crown());
    if !has_predecessor || !requests.iter().all(|it| it.answered().is_some_and(|at| at < won.from))
    {
        return None;
    }

    requests.iter().rev().find_map(|write| fate::kept_by(player, write, *leader))
}
