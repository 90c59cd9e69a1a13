//! Takes the records of each step into the history, and judges it at the script's levels.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_script::error::{ScriptError, TextRange};
use splitbrain_script::value::Value;
use splitbrain_sim::protocol::{NodeId, Observation, Property};
use splitbrain_sim::world_view::WorldView;

use crate::own::OwnProtocol;
use crate::own::history::check::{Checker, Decision};
use crate::own::history::records::Cursor;
use crate::own::history::{History, levels};
use crate::own::judgement::Judgement;
use crate::own::meter::TroubleKind;
use crate::own::observer::{Finding, Memory, bit};
use crate::own::program::NamedProgram;

/// What the finding [`FIRST_READ`] is evidence of. Without it no level has been put to the test.
pub(crate) const HAS_READ: Property = Property::safety("the history has a read");
pub(crate) const FIRST_READ: StaticText =
    StaticText::new("the history has its first completed read", "历史中有了第一次完成的读取");

/// What it costs to look a transaction up, in steps, besides one for every few that there are.
const RECORD_STEPS: u32 = 10;

/// Judges the history after a step, and returns the steps that this took. A level that is violated
/// or undecided stays so.
pub fn observe(
    protocol: &OwnProtocol,
    seen: &mut Memory,
    world: &dyn WorldView<OwnProtocol>,
    step: &mut Judgement,
) -> u32 {
    let program = &*protocol.program;
    let first = program.properties.len() - program.levels.len();
    let all = (first..program.properties.len()).fold(0, |all, index| all | bit(index));
    step.broken |= seen.broken & all;
    if all != 0 && (0..world.node_count()).any(|id| world.is_byzantine(NodeId(id))) {
        seen.skipped |= all;
    }

    let open = all & !(seen.broken | seen.undecided | seen.skipped);
    if open == 0 {
        return 0;
    }

    let steps = take_records(program, &mut seen.history, world).unwrap_or_else(|error| {
        step.fail(None, &error);
        seen.undecided |= open;
        seen.history.is_due = false;
        0
    });
    if seen.history.has_read && !seen.has_told_read {
        seen.has_told_read = true;
        let finding = Finding::worded(LocalizedText::new(FIRST_READ.en, FIRST_READ.zh));
        step.found.push(Observation::evidence(finding, &[HAS_READ]));
    }

    if !std::mem::take(&mut seen.history.is_due) && !seen.history.is_too_long() {
        return steps;
    }
    let mut checker = Checker::new(&seen.history);
    for (index, level) in (first..).zip(&program.levels).filter(|(at, _)| open & bit(*at) != 0) {
        match checker.decide(level.model) {
            Decision::Holds => {}
            Decision::Violated(anomaly) => {
                step.broken |= bit(index);
                step.found.push(Observation::violation(Finding::worded(anomaly), level.property));
            }
            Decision::Undecided(why) => {
                seen.undecided |= bit(index);
                let place = levels::range(&program.script, level.property).unwrap_or_default();
                let error = ScriptError::new(place, why.en, why.zh);
                protocol.meter.doubt(TroubleKind::Undecided, Some(level.property.name), &error);
            }
        }
    }
    steps + checker.steps
}

/// Returns the steps that this took, or the error in a record.
pub(crate) fn take_records(
    program: &NamedProgram,
    history: &mut History,
    world: &dyn WorldView<OwnProtocol>,
) -> Result<u32, ScriptError> {
    let is_timed = levels::are_timed(&program.levels);
    history.cursors.resize(program.script.nodes.len(), Cursor::default());
    let mut steps = 0;
    for id in world.changed() {
        let Some(cursor) = history.cursors.get_mut(usize::from(id)) else { continue };
        let node = program.script.node(id);
        let at = world.node(NodeId(id));
        let Some(state) = at.state else {
            *cursor = Cursor::default();
            history.end_session(node);
            continue;
        };
        for record in cursor.take(&state.answers, at.writing) {
            steps += RECORD_STEPS + history.transactions.len() as u32 / 4;
            history.record(node, record, is_timed).map_err(|why| {
                let start = if let Value::Number(start) = record.subject { *start } else { 0 };
                let range = TextRange::new(start as usize, start as usize + "history".len());
                ScriptError::new(range, why.en, why.zh)
            })?;
        }
    }
    Ok(steps)
}
