//! Explains the verdict on one property.

use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::script::view::{Cause, Doubt};
use splitbrain_sim::protocol::Property;

use crate::model_check::counterexample::{Counterexample, Loop};
use crate::model_check::decided::Decided;
use crate::model_check::details::Explanation;
use crate::model_check::report::{Unchecked, Verdict};

/// The verdict on a property that is neither true nor false. [`Unchecked`] is closed, so it has no
/// variant of its own.
pub const UNKNOWN: Verdict = Verdict::NotChecked(Unchecked::StoppedAtViolation);

/// Explains a verdict with its doubt, growing variable or counterexample. With `is_example`, the
/// run found satisfies a `sometimes`, so it is not described as a counterexample.
pub fn explain<P: ProtocolView>(
    protocol: &P,
    property: Property,
    decided: &Decided<P>,
    is_example: bool,
) -> Explanation {
    let repeats = decided.found.as_ref().and_then(|found| {
        Some(Loop { from: found.loop_from?, steps: found.steps.len() - found.loop_start? })
    });
    let run = if is_example { None } else { decided.run.clone() };
    let shown = run.map(|run| Counterexample::of(run, property, repeats));
    let is_violated = decided.verdict == Verdict::Violated;
    let (counterexample, miss) = if is_violated { (shown, None) } else { (None, shown) };
    Explanation {
        doubt: if decided.is_skipped { doubt_about(protocol, property) } else { None },
        growth: decided.growth.clone().map(Into::into),
        counterexample,
        longest_miss: miss.map(Counterexample::without_verdict),
        random_runs: 0,
        has_given_up: false,
    }
}

/// The doubt that best explains why `property` is unknown. Errors and halts come before a
/// non-boolean condition, and a doubt about this property before one about all.
fn doubt_about<P: ProtocolView>(protocol: &P, property: Property) -> Option<Doubt> {
    let doubts = protocol.script()?.doubts().into_iter();
    let meant = doubts.filter(|doubt| {
        doubt.cause != Cause::Transactions
            && doubt.property.as_ref().is_none_or(|name| name == property.name)
    });
    meant.min_by_key(|doubt| (doubt.cause == Cause::NotBoolean, doubt.property.is_none()))
}
