//! Detects runs that repeat themselves without progress, for instance in a livelock.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::player::{EventCategory, Moment, Player, Verdict};
use splitbrain_presentation::verdict::final_state::open_goal;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

/// The number of equal rounds after which a story ends.
const ROUNDS: usize = 8;
/// The most events in one round.
const ROUND_EVENTS_MAX: usize = 150;
/// The number of events, counted from the end of the run, that are looked through.
const EVENTS_MAX: u32 = 2_000;

/// The parts of an event that recur in every round. Its time is relative to the previous event.
#[derive(PartialEq)]
struct EventSignature {
    after_us: u64,
    node: NodeId,
    kind: EventCategory,
    message_kind: Option<u8>,
    /// `Some` if the event has a note: a script's own text without its counters, or else empty.
    note: Option<String>,
}

/// If a run repeats itself until its end without reaching its goal, returns the time at which the
/// first eight identical rounds are over.
pub fn time_of_repetition(player: &dyn Player) -> Option<Time> {
    let end = Moment { applied: player.event_count(), time: player.progress().simulated };
    let goal = open_goal(player, end, Lang::En)?.verdict;
    // What is impossible stays so, whatever the network's latency is.
    let is_timed = goal != Verdict::Impossible;
    let end = player.progress().simulated;
    let first = player.outline(player.event_count().saturating_sub(EVENTS_MAX))?;
    let window = player.window(first.time, end, 2 * EVENTS_MAX as usize);
    let is_script = player.script().is_some();
    let mut before = first.time;
    let mut passed_us = |time: Time| time.since(std::mem::replace(&mut before, time));
    let signatures = window.marks.iter().map(|mark| EventSignature {
        after_us: if is_timed { passed_us(mark.time) } else { 0 },
        node: mark.node,
        kind: mark.kind,
        message_kind: mark.message_kind,
        note: mark
            .label
            .as_ref()
            .map(|label| without_counters(if is_script { &label.en } else { "" })),
    });
    let rounds = equal_rounds(&signatures.collect::<Vec<EventSignature>>())?;
    let time = |step: usize| window.marks.get(step).map_or(end, |mark| mark.time);
    let begun = time(rounds.first);
    let ended = time(rounds.first + ROUNDS * rounds.length);
    // Otherwise it has come to rest after the last round.
    let is_going_on = end.since(window.marks.last()?.time) * ROUNDS as u64 <= ended.since(begun);
    is_going_on.then_some(ended)
}

/// Removes counters from a text. Digits within names, as in `P1`, stay.
pub(super) fn without_counters(text: &str) -> String {
    let mut in_name = false;
    let is_kept = |letter: &char| {
        in_name = letter.is_alphabetic() || in_name && letter.is_ascii_digit();
        in_name || !letter.is_ascii_digit()
    };
    text.chars().filter(is_kept).collect()
}

#[derive(Debug, PartialEq)]
struct Rounds {
    /// The index at which the periodic suffix begins.
    first: usize,
    /// The number of steps in a round.
    length: usize,
}

/// Finds the shortest period with which `steps` ends in at least `ROUNDS` identical rounds, and
/// extends that periodic suffix as far back as it goes.
fn equal_rounds<T: PartialEq>(steps: &[T]) -> Option<Rounds> {
    let returns = |index: usize, length: usize| steps[index] == steps[index - length];
    let longest = ROUND_EVENTS_MAX.min(steps.len() / ROUNDS);
    let length = (1..=longest).find(|length| {
        let compared = steps.len() - (ROUNDS - 1) * length..steps.len();
        compared.into_iter().all(|index| returns(index, *length))
    })?;
    let differs = (length..steps.len()).rev().find(|index| !returns(*index, length));
    Some(Rounds { first: differs.map_or(0, |index| index + 1 - length), length })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_rounds_are_found_after_another_beginning() {
        let run = |begin: &str, round: &str, rounds: usize, end: &str| {
            equal_rounds([begin, &round.repeat(rounds), end].concat().as_bytes())
        };
        assert_eq!(run("xyz", "abc", 10, ""), Some(Rounds { first: 3, length: 3 }));
        assert_eq!(run("xyz", "abc", 8, "ab"), Some(Rounds { first: 3, length: 3 }));
        assert_eq!(run("", "a", 100, ""), Some(Rounds { first: 0, length: 1 }));
        assert_eq!(run("xyz", "abc", 10, "x"), None, "the repetition ends");
        assert_eq!(run("xyz", "abc", 7, ""), None, "too few rounds");
        assert_eq!(equal_rounds::<u8>(&[]), None);
    }

    #[test]
    fn numbers_that_count_up_do_not_make_rounds_differ() {
        assert_eq!(
            without_counters("gives up 56·P1, 57·P2 is promised"),
            "gives up ·P1, ·P2 is promised"
        );
    }
}
