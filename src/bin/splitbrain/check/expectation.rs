//! Reports whether finished runs meet an expectation.

use std::collections::BTreeSet;

use splitbrain::check::model_check::details::Caution;
use splitbrain::check::model_check::report::Verdict;
use splitbrain::lang::Lang;
use splitbrain::presentation::comparison::Played;
use splitbrain::presentation::player::{PropertyText, ViolationView};
use splitbrain::presentation::verdict::run_verdict::{Gap, Mismatch, RunVerdict};
use splitbrain::scenario::text::Expectation;

use super::report::Checked;
use crate::printable::shortened;
use crate::run::caveats;
use crate::text_scenario::NOTHING_CHECKED;
use crate::warnings::warning;

/// Whether a run that puts no property to the test fails `holds`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Evidence {
    /// The user has claimed that the properties hold.
    Required,
    /// The run only has to be without a violation.
    Optional,
}

pub(super) fn check(
    expected: &Expectation,
    evidence: Evidence,
    sides: &[Played],
    warn: &mut dyn FnMut(Caution),
) -> Checked {
    let verdict = RunVerdict::of(sides);
    let unchecked = |gap| Vec::from_iter(verdict.with_gap(gap).map(|it| it.text().en));

    let Some(mismatch) = verdict.mismatch(expected) else {
        if let Some(text) = verdict.nothing_checked() {
            if evidence == Evidence::Required {
                return Checked { is_unconfirmed: true, text: text.en, ..Checked::default() };
            }
            warn(warning(NOTHING_CHECKED, text.en));
        }
        let open = if *expected == Expectation::Holds { unchecked(Gap::Open) } else { Vec::new() };
        return Checked {
            verdict: Some(Verdict::Holds),
            text: open.join("; "),
            ..Checked::default()
        };
    };

    let text = match (expected, mismatch) {
        (Expectation::Holds, Mismatch::NotChecked(first)) if first.gap == Gap::Byzantine => {
            String::from("nothing is checked, because a node is Byzantine")
        }
        (Expectation::Holds, _) => {
            let mut violated = Vec::from_iter(&verdict.violated);
            violated.sort_by_key(|(_, violation)| violation.at);
            let violated = violated.into_iter().map(describe).collect();
            [violated, unchecked(Gap::Unknown), caveats(sides)].concat().join("; ")
        }
        (Expectation::Breaks { property, .. }, Mismatch::NoSuchProperty) => {
            let known = sides.iter().flat_map(|side| &side.player.cluster().properties);
            let titles: BTreeSet<&str> = known.map(|known| known.title(Lang::En)).collect();
            let known = Vec::from_iter(titles).join(", ").to_lowercase();
            format!("there is no property \"{}\" (known: {known})", shortened(property))
        }
        (Expectation::Breaks { by, .. }, Mismatch::Violated(first)) => {
            format!("not by {} ms: {}", by.unwrap_or_default(), describe(first))
        }
        (_, Mismatch::Holds(property)) => format!("{} holds", property.title(Lang::En)),
        (_, Mismatch::NotChecked(unchecked)) => unchecked.text().en,
    };
    Checked { verdict: Some(Verdict::Violated), text, ..Checked::default() }
}

fn describe((property, violation): &(PropertyText, ViolationView)) -> String {
    let name = property.title(Lang::En);
    format!("{name} is violated at {} ms: {}", violation.at, violation.text)
}
