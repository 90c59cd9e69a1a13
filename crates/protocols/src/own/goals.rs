//! The goals of a script, which the simulator knows as one: all of its `eventually`, and an answer
//! to each named request.

use splitbrain_script::interpreter::PROPERTY_STEPS_MAX;
use splitbrain_script::program::{Property, PropertyKind};
use splitbrain_script::value::{Node, Value};
use splitbrain_sim::protocol::{Goal, NodeId};
use splitbrain_sim::world_view::{WorldView, is_running};

use crate::own::OwnProtocol;
use crate::own::formulas::{Unknown, View};
use crate::own::observer::{Memory, bit};
use crate::own::program::NamedProgram;

pub fn goals(program: &NamedProgram) -> impl Iterator<Item = &Property> {
    program.script.properties.iter().filter(|one| one.kind == PropertyKind::Eventually)
}

/// Whether the script makes requests, and the first is yet to come.
pub fn awaits_request(program: &NamedProgram, world: &dyn WorldView<OwnProtocol>) -> bool {
    !program.script.requests.is_empty() && !world.has_asked()
}

/// Whether the goal with this index can be missed: from the first request on, or once it has been
/// true.
pub fn counts(
    program: &NamedProgram,
    seen: &Memory,
    world: &dyn WorldView<OwnProtocol>,
    index: usize,
) -> bool {
    !awaits_request(program, world) || seen.reached_early & bit(index) != 0
}

/// Whether the script has no goal to reach: it has no `eventually` and awaits no answer, or it
/// still waits for its first request and no goal has held yet.
pub fn is_idle(program: &NamedProgram, seen: &Memory, world: &dyn WorldView<OwnProtocol>) -> bool {
    let waits = awaits_request(program, world) && seen.reached_early == 0;
    let awaits_answers = program.awaited.is_some() && world.has_asked();
    waits || goals(program).next().is_none() && !awaits_answers
}

/// The first node with a named request that has no answer yet, and that request.
pub fn unanswered(
    program: &NamedProgram,
    world: &dyn WorldView<OwnProtocol>,
) -> Option<(Node, Value)> {
    program.awaited?;
    program.script.nodes.iter().find_map(|node| {
        let id = NodeId(node.id);
        let backlog = world.node(id).state?.backlog();
        Some((*node, backlog.pending().next()?.clone()))
    })
}

fn all_run(world: &dyn WorldView<OwnProtocol>) -> bool {
    (0..world.node_count()).all(|id| is_running(world, NodeId(id)))
}

/// The simulator asks for the goal without clocks, so a goal never sees them.
pub fn view<'a>(
    program: &'a NamedProgram,
    world: &'a dyn WorldView<OwnProtocol>,
    seen: &'a Memory,
) -> View<'a> {
    let mut view = View::new(program, world, seen);
    view.has_clocks = false;
    view
}

/// Evaluates a goal. An error after reading a crashed node counts as false, so that scripts need
/// not guard each variable.
pub fn evaluate_goal(
    goal: &Property,
    view: &View,
    world: &dyn WorldView<OwnProtocol>,
    steps_left: &mut u32,
) -> Result<bool, Unknown> {
    match view.truth(&goal.condition, steps_left) {
        Err(Unknown::Error(_)) if view.has_read_down.get() && !all_run(world) => Ok(false),
        truth => truth,
    }
}

/// How the goals stand together, and the steps that it took to find out. While that is unknown,
/// they are neither reached nor missed.
pub fn goal(
    protocol: &OwnProtocol,
    seen: &Memory,
    world: &dyn WorldView<OwnProtocol>,
) -> (Goal, u32) {
    let program = &*protocol.program;
    if is_idle(program, seen, world) {
        return (Goal::Idle, 0);
    }
    let missed = || if is_excused(protocol, world) { Goal::Impossible } else { Goal::Possible };
    if unanswered(program, world).is_some() {
        return (missed(), 0);
    }
    let (mut status, mut steps_left) = (Goal::Reached, PROPERTY_STEPS_MAX);
    for (index, goal) in goals(program).enumerate() {
        if !counts(program, seen, world, index) {
            status = Goal::Idle;
            continue;
        }
        match evaluate_goal(goal, &view(program, world, seen), world, &mut steps_left) {
            Ok(true) => {}
            Err(_) if !seen.misses_goal_by_error => status = Goal::Idle,
            Ok(false) | Err(_) => {
                status = missed();
                break;
            }
        }
    }
    (status, PROPERTY_STEPS_MAX - steps_left)
}

/// Whether the time that passes does not count towards a stall.
fn is_excused(protocol: &OwnProtocol, world: &dyn WorldView<OwnProtocol>) -> bool {
    if !world.any_cut(&|_| true) {
        return !all_run(world);
    }
    !protocol.cuts_last || (0..world.node_count()).any(|id| world.node(NodeId(id)).paused)
}
