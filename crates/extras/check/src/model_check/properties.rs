//! The properties that a check gives verdicts on.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_sim::protocol::{Property, PropertyKind};

use crate::model_check::report::{Expectation, Method, PropertyResult, Unchecked, Verdict};

pub const UNFINISHED: Verdict = Verdict::NotChecked(Unchecked::Unfinished);
pub const NOT_SELECTED: Verdict = Verdict::NotChecked(Unchecked::NotSelected);

pub fn expectation_of(property: Property) -> Expectation {
    match property.kind {
        PropertyKind::Safety => Expectation::Always,
        PropertyKind::Liveness => Expectation::Eventually,
    }
}

/// Returns an undecided result for each property of a protocol, followed by one for each
/// `sometimes`. `wanted` selects one by its position in that order.
pub fn open_results(
    protocol: &impl ProtocolView,
    wanted: Option<usize>,
) -> Vec<(Property, PropertyResult)> {
    let is_script = protocol.script().is_some();
    let known = protocol.cluster().properties;

    // The search for one of a script's invariants also finds its errors. “The script runs” is the
    // last invariant.
    let script_runs = known.len().checked_sub(2).filter(|last| is_script && wanted < Some(*last));
    let examples = protocol
        .script()
        .and_then(|script| script.examples())
        .map_or_default(|(_, examples)| examples);

    let declared = known.iter().enumerate().map(|(index, text)| {
        let title = LocalizedText::new(text.title(Lang::En), text.title(Lang::Zh));
        (text.property, Some(index), expectation_of(text.property), title)
    });
    let examples = examples
        .into_iter()
        .map(|example| (example, None, Expectation::Sometimes, LocalizedText::same(example.name)));

    let results = declared.chain(examples).enumerate();
    let results = results.filter_map(|(position, (property, index, expectation, title))| {
        let line = protocol.script().and_then(|script| script.line_of(property.name));
        // All goals of a script are one property, which is there even if there are none.
        if is_script && expectation == Expectation::Eventually && line.is_none() {
            return None;
        }
        let name = property.name.to_string();
        let is_selected =
            wanted.is_none_or(|wanted| wanted == position) || script_runs == Some(position);
        let verdict = if is_selected { UNFINISHED } else { NOT_SELECTED };
        let result = PropertyResult {
            index,
            name,
            title,
            expectation,
            line,
            verdict,
            method: Method::Untimed,
            states: 0,
            run: None,
            explanation: Default::default(),
        };
        Some((property, result))
    });
    results.collect()
}
