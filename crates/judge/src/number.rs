//! Linearizability of a number that clients also change, or set to the same value twice, without
//! any clock, for the explorer. A response tells what the number was, and not which operation has
//! made it so. So this keeps all that may have happened until the last response ("just in time",
//! Lowe, "Testing for Linearizability", 2017).

use std::collections::BTreeSet;

use crate::operation::{Action, Value};
use crate::untimed::UntimedRegister;

/// With more possibilities than this, nothing is judged any more.
const POSSIBLE_MAX: usize = 10_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct UntimedNumber {
    /// What each session waits for, sorted.
    open: Vec<(u32, Action)>,
    possible: BTreeSet<Possible>,
}

/// One way in which everything may have happened.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Possible {
    value: Value,
    /// Sessions whose operation has happened, although it has no response yet, with what it found.
    happened: Vec<(u32, Value)>,
    /// Operations that nobody waits for any more, and that may still happen. Sorted.
    late: Vec<Action>,
}

impl UntimedNumber {
    /// Takes over from a register in which these reads and writes are open, sorted by session. Each
    /// of them may have happened already: the register tells with which responses. `None` if there
    /// is too much to look at.
    pub fn new(register: UntimedRegister, open: Vec<(u32, Action)>) -> Option<UntimedNumber> {
        let mut ways = vec![(register, Vec::new())];
        for (session, action) in &open {
            for nth in 0..ways.len() {
                let (register, happened) = ways[nth].clone();
                let is_read = matches!(action, Action::Read(_));
                for value in register.values().filter(|value| is_read || *value == action.value()) {
                    let mut next = register.clone();
                    if next.respond(*session, value).is_ok() {
                        ways.push((next, [&happened[..], &[(*session, value)]].concat()));
                    }
                }
                if ways.len() > POSSIBLE_MAX {
                    return None;
                }
            }
        }
        let mut possible = BTreeSet::new();
        for (register, happened) in &ways {
            possible.extend(Possible::all_in(register, happened, &open));
        }
        Some(UntimedNumber { open, possible })
    }

    pub fn invoke(&mut self, session: u32, action: Action) {
        let index = self.open.partition_point(|(known, _)| *known < session);
        self.open.insert(index, (session, action));
    }

    /// The session's operation completed with what it found. Returns whether that is possible, or
    /// `None` if there is too much to look at.
    pub fn respond(&mut self, session: u32, found: Value) -> Option<bool> {
        let Some(at) = self.open.iter().position(|(known, _)| *known == session) else {
            return Some(true);
        };
        let mut next: Vec<Possible> = self.possible.iter().cloned().collect();
        let (mut met, mut explained) = (self.possible.clone(), BTreeSet::new());
        let is_write = matches!(self.open[at].1, Action::Write(_));
        while let Some(mut possible) = next.pop() {
            let index = possible.happened.iter().position(|(known, _)| *known == session);
            if let Some(index) = index {
                if is_write || possible.happened[index].1 == found {
                    possible.happened.remove(index);
                    explained.insert(possible);
                }
                continue;
            }
            next.extend(possible.followers(&self.open).filter(|it| met.insert(it.clone())));
            if met.len() > POSSIBLE_MAX {
                return None;
            }
        }
        self.open.remove(at);
        self.possible = explained;
        Some(!self.possible.is_empty())
    }

    /// The session is gone. What it waited for may still happen.
    pub fn session_ended(&mut self, session: u32) {
        let Some(at) = self.open.iter().position(|(known, _)| *known == session) else { return };
        let (_, action) = self.open.remove(at);
        let all = std::mem::take(&mut self.possible).into_iter();
        let ended = all.map(|mut possible| {
            let happened = possible.happened.len();
            possible.happened.retain(|(known, _)| *known != session);
            if possible.happened.len() == happened && !matches!(action, Action::Read(_)) {
                possible.late.push(action);
                possible.late.sort_unstable();
            }
            possible
        });
        self.possible = ended.collect();
    }
}

impl Possible {
    /// How a register may stand if exactly these of the open operations have happened.
    fn all_in(
        register: &UntimedRegister,
        happened: &[(u32, Value)],
        open: &[(u32, Action)],
    ) -> Vec<Possible> {
        let (values, unseen) = register.last();
        let mut late: Vec<Action> = unseen.into_iter().map(Action::Write).collect();
        for (session, action) in open {
            let has_happened = happened.iter().any(|(known, _)| known == session);
            if matches!(action, Action::Write(_)) && !has_happened {
                // A write whose value was found has happened.
                let Some(index) = late.iter().position(|write| write == action) else {
                    return Vec::new();
                };
                late.remove(index);
            }
        }
        let possible = |value| Possible { value, happened: happened.to_vec(), late: late.clone() };
        values.into_iter().map(possible).collect()
    }

    /// What can come of it when one more operation happens.
    fn followers(&self, open: &[(u32, Action)]) -> impl Iterator<Item = Possible> {
        let has_happened = |session| self.happened.iter().any(|(known, _)| *known == session);
        let open = open.iter().filter(move |(session, _)| !has_happened(*session));
        let of_sessions = open.map(|(session, action)| {
            let mut happened = self.happened.clone();
            happened.push((*session, self.value));
            happened.sort_unstable();
            Possible { value: self.after(*action), happened, late: self.late.clone() }
        });
        let of_late = self.late.iter().enumerate().map(|(index, action)| {
            let mut late = self.late.clone();
            late.remove(index);
            Possible { value: self.after(*action), happened: self.happened.clone(), late }
        });
        of_sessions.chain(of_late)
    }

    /// The value after an action.
    fn after(&self, action: Action) -> Value {
        action.finding(self.value).result()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::operation::Update;

    const ADD: Action = Action::Update(Update::Add(1), None);
    const READ: Action = Action::Read(None);

    fn number(initial: Value) -> UntimedNumber {
        UntimedNumber::new(UntimedRegister::new(initial), Vec::new()).expect("one way")
    }

    #[test]
    fn an_addition_counts_once_whoever_is_told_of_it() {
        let mut number = number(None);
        number.invoke(1, ADD);
        number.invoke(2, ADD);
        number.invoke(3, READ);
        assert_eq!(number.respond(3, Some(1)), Some(true));
        assert_eq!(number.respond(1, Some(1)), Some(true));
        // The read had found one addition, and the first session has made the second one.
        number.invoke(3, READ);
        assert_eq!(number.clone().respond(3, Some(3)), Some(false));
        assert_eq!(number.respond(2, Some(1)), Some(false));
    }

    #[test]
    fn what_nobody_waits_for_may_happen_late_and_only_once() {
        let mut number = number(Some(5));
        number.invoke(1, ADD);
        number.session_ended(1);
        for found in [5, 5, 6, 6] {
            number.invoke(1, READ);
            assert_eq!(number.respond(1, Some(found)), Some(true));
        }
        number.invoke(1, READ);
        assert_eq!(number.respond(1, Some(5)), Some(false));
    }
}
