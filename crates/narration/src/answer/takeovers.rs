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
use crate::answer::reason::Reason;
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
            // A lead may quote the election as a reason, and this is no part of one.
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

/// The facts of the last handover that `reason` does not quote, if that handover follows a fault.
pub(super) fn untold_handover<'a>(
    player: &dyn Player,
    facts: &'a [Fact],
    reason: &Reason,
) -> Vec<&'a Fact> {
    let mut handover = last_handover(facts);
    let Some(&takeover) = handover.last() else { return handover };
    let first_fault = player.fault_outcomes().iter().filter_map(|it| it.event).min();
    if first_fault.is_none_or(|event| event > takeover.at.event) || reason.has(takeover) {
        return Vec::new();
    }
    handover.retain(|fact| !reason.has(fact));
    handover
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

/// The sentence that two servers lead at once, in different terms. `None` unless the run's last
/// leader is elected while its predecessor still leads.
pub(super) fn two_leaders(player: &dyn Player) -> Option<LocalizedText> {
    let mut leaders = player.role_spans().iter().filter(|span| span.role.style.has_crown());
    let (new, old) = (leaders.next_back()?, leaders.next_back()?);
    let (new_term, old_term) = (new.role.term?, old.role.term?);
    if new_term.kind != TermKind::Term || old.to.is_some_and(|to| to.time <= new.from.time) {
        return None;
    }

    let (first, second) = (name(player.cluster(), old.node), name(player.cluster(), new.node));
    let (old_term, new_term) = (old_term.number, new_term.number);
    Some(localized!(
        "at one point, {first} and {second} both lead, in terms {old_term} and {new_term}",
        "{first} 和 {second} 一度同时是领导者，任期分别为 {old_term} 和 {new_term}"
    ))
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
