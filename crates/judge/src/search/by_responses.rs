//! A search that goes from response to response with all that may have happened until then ("just
//! in time", Lowe, 2017). It never goes back, so a long history costs it no more than many short
//! ones. But it looks at every possibility, where the search in depth is content with the first.

use std::collections::{BTreeMap, BTreeSet};

use crate::object::Object;
use crate::search::{Found, Search, responded};

/// So many points are looked at between two responses, and for each response on average.
const POINTS_AT_ONCE_MAX: usize = 50_000;
const POINTS_PER_RESPONSE: usize = 500;

/// Whether there is an order that respects real-time order.
pub(super) fn run<O: Object>(search: &Search<O>, initial: &BTreeMap<u32, O::State>) -> Found {
    let mut responses: Vec<(u32, usize)> = Vec::new();
    for (at, operation) in search.operations.iter().enumerate() {
        responses.extend(responded(operation).map(|index| (index, at)));
    }
    responses.sort_unstable();

    let mut points = vec![search.start(initial)];
    let mut looked_at = 0;
    for (number, response) in responses.into_iter().enumerate() {
        let mut explained = Vec::new();
        let (mut met, mut bytes) = (BTreeSet::new(), 0);
        while let Some(point) = points.pop() {
            if search.next_response(&point) != Some(response) {
                explained.push(point);
                continue;
            }
            let next = search.next(&point);
            if !search.can_afford(&point, next.len(), &mut bytes) {
                return Found::GaveUp;
            }
            for (_, after) in next {
                if met.insert(after.clone()) {
                    points.push(after);
                }
            }
            looked_at += 1;
            let is_too_much = looked_at > POINTS_AT_ONCE_MAX + POINTS_PER_RESPONSE * number;
            if is_too_much || met.len() > POINTS_AT_ONCE_MAX {
                return Found::GaveUp;
            }
        }
        if explained.is_empty() {
            return Found::Nothing { furthest: response };
        }
        points = explained;
    }

    Found::SomeOrder
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::budget::Budget;
    use crate::object::CasRegister;
    use crate::operation::{Operation, Outcome};

    /// A small history of four sessions: a plain function of a seed.
    fn history(seed: u64) -> Vec<Operation<CasRegister>> {
        let mut drawn = seed;
        let mut draw = |below: u64| {
            drawn = drawn.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_041);
            (drawn >> 33) % below
        };
        let mut operations: Vec<Operation<CasRegister>> = Vec::new();
        let mut open: [Option<usize>; 4] = [None; 4];
        for index in 0..24 {
            let session = draw(4) as usize;
            if let Some(at) = open[session].take() {
                let is_lost = draw(8) == 0;
                operations[at].outcome =
                    if is_lost { Outcome::Unknown } else { Outcome::Ok(index) };
                continue;
            }
            let mut value = || Some(draw(3) as i64).filter(|value| *value > 0);
            let (from, to) = (value(), value());
            let action = match draw(3) {
                0 => CasRegister::Read(from),
                1 => CasRegister::Write(to),
                _ => CasRegister::CompareAndSet { from, to, succeeded: draw(2) == 0 },
            };
            open[session] = Some(operations.len());
            let (session, outcome) = (session as u32, Outcome::Unknown);
            operations.push(Operation { session, key: 0, action, asked: index, outcome });
        }
        operations
    }

    #[test]
    fn both_searches_find_the_same() {
        let mut broken = 0;
        for seed in 0..3_000 {
            let history = history(seed);
            let budget = Budget::unlimited();
            let search = Search::new(&history, true, &budget);
            let (deep, wide) = (search.run(&BTreeMap::new()), run(&search, &BTreeMap::new()));
            match (&deep, &wide) {
                (Found::Nothing { furthest }, Found::Nothing { furthest: first }) => {
                    broken += 1;
                    assert_eq!(furthest, first, "{history:?}");
                }
                (Found::Order(_), Found::SomeOrder) => {}
                _ => panic!("{deep:?}, but {wide:?}: {history:?}"),
            }
        }
        assert!((500..2_900).contains(&broken), "{broken}");
    }
}
