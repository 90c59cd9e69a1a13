//! Faults that name a node by its role, as in `2000cL`. Until a run resolves them, roles are node
//! numbers that no cluster has.

use splitbrain_scenario::fault_table::FaultParts;
use splitbrain_scenario::fault_table::field::Value;
use splitbrain_scenario::link::faults::{parse_fault, print_fault};
use splitbrain_scenario::link::syntax::{SourceSpan, SyntaxError};
use splitbrain_scenario::validate::NODES_MAX;
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;

use crate::error::ExperimentError;

/// `T`: the latest node that a letter has named.
pub const TARGET: NodeId = NodeId(60_000);
/// `L`. It is followed by `F`, `F2` and so on.
pub const LEADER: NodeId = NodeId(60_001);
const LETTERS: [char; 3] = ['L', 'F', 'T'];

/// Whether an item of `f` has a role.
pub(crate) fn is_aimed(item: &str) -> bool {
    item.bytes().any(|byte| LETTERS.contains(&byte.into()))
}

fn is_node(value: Value) -> bool {
    matches!(value, Value::Node | Value::Nodes | Value::From | Value::To)
}

/// Returns the fault with other nodes.
pub fn map_nodes<E>(
    fault: &Fault,
    mut new: impl FnMut(NodeId) -> Result<NodeId, E>,
) -> Result<Fault, E> {
    let parts = FaultParts::of(fault);
    let numbers = parts.values().map(|(field, number)| match is_node(field.value) {
        true => new(NodeId(number as u16)).map(|node| node.0.into()),
        false => Ok(number),
    });
    Ok(parts.spec.build(&numbers.collect::<Result<Vec<i128>, E>>()?))
}

pub(crate) fn parse(item: SourceSpan) -> Result<TimedFault, ExperimentError> {
    let error = |bad: SyntaxError| {
        let (from, expected) = (bad.at - item.at, bad.expected.message());
        let found = item.slice(from, from + bad.found.len());
        ExperimentError::expected("f", found, &expected.en, &expected.zh)
    };
    // With a digit for each letter, the item has the usual syntax and the same positions.
    let numeric = item.text.replace(LETTERS, "1");
    let TimedFault { at, fault } =
        parse_fault(SourceSpan { text: &numeric, at: item.at }).map_err(error)?;
    let parts = FaultParts::of(&fault);
    let (time, fields) = item.split_once(parts.spec.letter).unwrap_or((item, item));
    let numbers = parts.values().zip(fields.split('-')).map(|((field, number), piece)| {
        let node = match (piece.text, piece.strip('F')) {
            _ if !is_node(field.value) && is_aimed(piece.text) => piece.us()?,
            _ if !is_node(field.value) => return Ok(number),
            ("T", _) => TARGET.0.into(),
            ("L", _) => LEADER.0.into(),
            ("F", _) => u64::from(LEADER.0) + 1,
            (_, Some(nth)) => u64::from(LEADER.0) + nth.number(1, NODES_MAX as u64)?,
            _ => piece.number(0, NODES_MAX as u64)?,
        };
        Ok(node.into())
    });
    if is_aimed(time.text) {
        return Err(ExperimentError::expected("f", time, "a time", "时间"));
    }
    let numbers = numbers.collect::<Result<Vec<i128>, SyntaxError>>().map_err(error)?;
    Ok(TimedFault { at, fault: parts.spec.build(&numbers) })
}

/// Writes a fault as a link does.
pub fn print(timed: &TimedFault) -> String {
    let (numeric, parts) = (print_fault(timed), FaultParts::of(&timed.fault));
    let (time, fields) = numeric.split_once(parts.spec.letter).unwrap_or_default();
    let fields = parts.values().zip(fields.split('-')).map(|((field, number), text)| {
        match number - i128::from(LEADER.0) {
            nth if nth < -1 || !is_node(field.value) => text.to_string(),
            -1 => "T".to_string(),
            0 => "L".to_string(),
            1 => "F".to_string(),
            nth => format!("F{nth}"),
        }
    });
    format!("{time}{}{}", parts.spec.letter, fields.collect::<Vec<_>>().join("-"))
}

/// The pair `f=…` of a link with both kinds of faults.
pub(crate) fn pair(numbered: &[TimedFault], aimed: &[TimedFault]) -> String {
    let mut all = [numbered, aimed].concat();
    all.sort_by_key(|timed| timed.at);
    format!("f={}", all.iter().map(print).collect::<Vec<_>>().join("."))
}
