//! Messages of the hash ring: view options, and requests to its members. After a request, the
//! playhead advances to where it takes effect.

use std::rc::Rc;

use splitbrain_presentation::player::Moment;
use splitbrain_presentation::topics::ring_data::RingPicture;
use splitbrain_scenario::scenario::{Scenario, TimedRequest};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;

use crate::features::edits::update::{edit_and_grow, resuming, switch_rule};
use crate::features::faults::numbering::keeping_twins;
use crate::features::faults::timing::edit_time;
use crate::features::faults::update::ask;
use crate::features::playback;
use crate::state::model::Model;
use crate::state::msg::Cmd;
use crate::state::ring::{RingAct, RingMsg, Slider, VIRTUAL_NODES_KEY, changes_ring, weight_word};
use crate::state::selection::Selection;

/// The number of events after the playhead that are searched for a request's effect.
const EVENTS_MAX: u32 = 200;
/// The largest ring that is searched for a request's effect; a larger one takes too long.
const NODES_MAX: usize = 64;

pub fn update(model: &mut Model, msg: RingMsg) -> Vec<Cmd> {
    match msg {
        RingMsg::Shown { ring } => model.ring.shows_cluster = !ring,
        RingMsg::ViewerPicked { viewer } => model.ring.viewer = viewer,
        RingMsg::KeyPicked { name } => {
            model.ring.key = name.filter(|name| !name.is_empty());
            model.selection.current = Selection::Nothing;
            model.selection.menu = None;
        }
        RingMsg::MovePlanned { plan } => model.ring.plan = plan,
        RingMsg::SliderReleased => model.edits.slider = None,
        _ if !model.editable() => {}
        RingMsg::SliderMoved { slider, value } => return slide(model, slider, value),
        RingMsg::NodeAdded => return resuming(model, add_node),
        RingMsg::RequestMade { node, word } => return request(model, node, word),
    }
    Vec::new()
}

/// Applies a notch of a slider. All notches until it is released are one step of Undo.
fn slide(model: &mut Model, slider: Slider, value: u32) -> Vec<Cmd> {
    let goes_on = model.edits.slider == Some(slider);
    model.edits.slider = None;
    let (generation, left) = (model.generation, model.drafts.left.len());

    let cmds = match slider {
        Slider::VirtualNodes => switch_rule(model, VIRTUAL_NODES_KEY, &value.to_string()),
        Slider::Weight(node) => {
            weight_word(value).map_or_default(|word| request(model, node, word))
        }
    };

    // The run of the previous notch is neither a step nor a draft.
    let is_edited = model.generation != generation;
    if goes_on && is_edited {
        model.edits.undo.pop();
        model.drafts.left.truncate(left);
    }
    model.edits.slider = (goes_on || is_edited).then_some(slider);
    cmds
}

/// A request to a member at the playhead.
pub fn request(model: &mut Model, node: NodeId, word: RequestText) -> Vec<Cmd> {
    resuming(model, |model| add_request(model, node, word))
}

fn add_request(model: &mut Model, node: NodeId, word: RequestText) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let at = edit_time(model, None);
    let before = if changes_ring(word) { ring(model, run.playhead) } else { None };
    let cmds = edit_and_grow(model, |scenario| ask(scenario, TimedRequest { at, node, word }));
    if let Some(before) = before {
        show_change(model, &before, node);
    }
    cmds
}

/// Adds a spare node, and its request to join.
fn add_node(model: &mut Model) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let specs: Vec<_> = run.cluster.params.iter().map(|param| param.spec).collect();
    let spare = specs.iter().find(|spec| spec.key == "spare");
    let (Some(spare), Some(word)) = (spare, RingAct::Join.word("")) else { return Vec::new() };
    let more = (run.scenario.params.number(spare) + 1).to_string();
    let at = edit_time(model, None);
    let node = NodeId(run.cluster.originals().len() as u16);
    let before = ring(model, run.playhead);
    let add = |scenario: &mut Scenario| {
        if scenario.params.set(&specs, spare.key, &more).is_ok() {
            ask(scenario, TimedRequest { at, node, word });
        }
    };
    let cmds = edit_and_grow(model, |scenario| keeping_twins(scenario, add));
    if let Some(before) = before {
        show_change(model, &before, node);
    }
    cmds
}

/// The ring as its best-informed member sees it.
fn ring(model: &Model, at: Moment) -> Option<Rc<RingPicture>> {
    model.run()?.player.borrow().ring().picture(None, at)
}

/// Moves the playhead to the first event after which the request of node `by` shows in the ring.
/// That may be later than the request: a busy node defers it, and a joining node first has to learn
/// of the other members.
fn show_change(model: &mut Model, before: &RingPicture, by: NodeId) {
    model.ring.viewer = None;
    // Another node's arcs would stand out instead.
    if model.selection.current.node().is_some_and(|node| node != by) {
        model.selection.current = Selection::Nothing;
    }
    let Some(run) = model.run().filter(|run| run.cluster.originals().len() <= NODES_MAX) else {
        return;
    };
    let now = run.playhead.applied;
    let shows = |applied: &u32| {
        let time = run.playhead.time;
        let ring = ring(model, Moment { applied: *applied, time });
        ring.is_some_and(|ring| shows_change(before, &ring, by))
    };
    if let Some(applied) = (now..run.events.min(now + EVENTS_MAX)).find(shows)
        && applied > now
    {
        playback::update::seek_event(model, applied - 1);
    }
}

/// Whether the ring's members, weights or tokens have changed, and no member other than `by` is
/// missing.
fn shows_change(before: &RingPicture, now: &RingPicture, by: NodeId) -> bool {
    let members = |ring: &RingPicture| -> Vec<(NodeId, u32)> {
        let up = ring.members.iter().filter(|member| member.up);
        up.map(|member| (member.node, member.weight)).collect()
    };
    let places = |ring: &RingPicture| -> Vec<(NodeId, u32)> {
        ring.points.iter().map(|point| (point.owner, point.position)).collect()
    };
    let old = members(before);
    let new = members(now);
    let has = |node: NodeId| new.iter().any(|(other, _)| *other == node);
    (old != new || places(before) != places(now))
        && old.iter().all(|(node, _)| *node == by || has(*node))
}
