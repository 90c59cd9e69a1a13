//! What a click on a lane would do, in words.

use splitbrain_base::text;
use splitbrain_draw::spacetime::aim::Target;
use splitbrain_sim::fault::Fault;

use crate::features::faults::unsent;
use crate::features::selection::click::{self, Effect, Spot};
use crate::features::selection::strings as words;
use crate::features::selection::toolbar::FAULTS;
use crate::state::model::Model;
use crate::ui::strings::faults::node_name;
use crate::ui::strings::sentences::ms_whole;

/// For instance "Crash C1 before it sends Commit", or "Pause R1 at 30 ms".
pub fn describe(model: &Model, side: usize, target: Target) -> String {
    let Some(run) = model.runs.get(side) else { return String::new() };
    let (node, moment, spot) = match target {
        Target::Node(node) => (node, run.playhead, Spot::Node),
        Target::Lane(node, time) => (node, run.moment(time), Spot::Lane),
        Target::BeforeSending(node, time) => (node, run.moment(time), Spot::BeforeSending),
        Target::Arrow(_) | Target::Arrows(_) | Target::Faults(..) => return String::new(),
    };
    let (lang, name) = (model.settings.lang, node_name(&run.cluster, node));
    let would_be_idle =
        |fault: &Fault| run.player.borrow().simulation().would_be_idle(fault, moment.applied);
    let act = match click::effect(model, run, node, moment, spot) {
        Effect::Select | Effect::Leave | Effect::Weight => return String::new(),
        Effect::Inject(fault) if would_be_idle(&fault) => return String::new(),
        Effect::CrashBeforeSending => {
            let kind = unsent::first_kind(run, node, moment);
            return text!(
                lang,
                "Crash {name} before it sends {kind}",
                "让 {name} 在发送 {kind} 前崩溃"
            );
        }
        Effect::Inject(Fault::Restart { .. }) => Some(words::RESTART),
        Effect::Inject(Fault::Resume { .. }) => Some(words::RESUME),
        _ => FAULTS.iter().find(|entry| entry.0 == model.selection.tool).map(|entry| entry.2),
    };
    let (act, time) = (act.map_or("", |act| act.get(lang)), ms_whole(moment.time));
    text!(lang, "{act} {name} at {time}", "{act}：{name}，{time}")
}
