//! The judge of simulated runs. Their histories are short and have no ties, so the page need not
//! download the searches of [`bounded`](crate::bounded). Stored runs depend on its verdicts.

use std::collections::BTreeMap;

use crate::budget::Budget;
use crate::operation::{Operation, Value};
use crate::reads_from::History;
use crate::verdict::Verdicts;
use crate::{judge_distinct_values, judge_weaker_levels, search, with_weaker_levels};

/// Like [`judge`](crate::judge), for a history in which no session overlaps itself. It gives up
/// sooner where values repeat.
pub fn judge_simulated(operations: &[Operation], initial: &BTreeMap<u32, Value>) -> Verdicts {
    judge_history(operations, initial, &History::new(operations, initial))
}

/// [`judge_simulated`], given the reads-from relation.
pub(super) fn judge_history(
    operations: &[Operation],
    initial: &BTreeMap<u32, Value>,
    history: &History,
) -> Verdicts {
    if history.is_ambiguous {
        let weaker = || judge_weaker_levels(operations, initial, &Budget::unlimited());
        return with_weaker_levels(search::linearizable(operations, initial), weaker);
    }
    judge_distinct_values(operations, initial, history, false, &Budget::unlimited())
}
