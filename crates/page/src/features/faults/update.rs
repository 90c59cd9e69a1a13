//! Adding, changing and removing the faults and requests of the scenario.

use splitbrain_presentation::player::Status;
use splitbrain_scenario::scenario::{Scenario, TimedRequest};
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::features::edits::update::{at_fixed_times, edit_and_grow, play_out, refuse, take};
use crate::features::faults::numbering::{in_script, keeping_twins, named_now, script_cluster};
use crate::features::faults::offer::next_request;
use crate::features::faults::timing::{edit_time, end_of_preloading};
use crate::features::faults::{idle, strings as words, unsent};
use crate::features::selection::in_flight;
use crate::features::{dialogs, playback};
use crate::state::faults::FaultMsg;
use crate::state::model::{Dialog, Model};
use crate::state::msg::{Cmd, PageCmd};
use crate::state::selection::{FaultMenu, Menu, Selection};
use crate::ui::strings::faults::node_name;

pub fn update(model: &mut Model, msg: FaultMsg) -> Vec<Cmd> {
    match msg {
        _ if !model.editable() => Vec::new(),
        FaultMsg::FaultInjected { fault } => inject(model, fault),
        FaultMsg::CrashedBeforeSending { node } => crash_before_sending(model, node),
        FaultMsg::DiskLost { node } => lose_disk(model, node),
        FaultMsg::CutDrawn { faults } if faults.is_empty() => Vec::new(),
        FaultMsg::CutDrawn { faults } => inject_all(model, faults),
        FaultMsg::LinkCut { a, b } => {
            model.selection.has_hit = true;
            inject(model, Fault::Cut { a, b })
        }
        FaultMsg::AllHealed => inject(model, Fault::HealEverything),
        FaultMsg::FaultSentByHost { fault } => {
            at_fixed_times(model, |model| edit_and_grow(model, |it| insert(it, fault)))
        }
        FaultMsg::FaultChanged { index, fault } => replace_fault(model, index, vec![fault]),
        FaultMsg::UnsentCrashSet { index, node, at } => set_unsent_crash(model, index, node, at),
        FaultMsg::FaultRemoved { index } => replace_fault(model, index, Vec::new()),
        FaultMsg::RequestChanged { index, request } => change_listed(model, |scenario| {
            // At the same time, it keeps its place among the others.
            match scenario.requests.get_mut(index) {
                Some(known) if known.at == request.at => *known = request,
                _ => {
                    take(&mut scenario.requests, index);
                    ask(scenario, request);
                }
            }
        }),
        FaultMsg::RequestRemoved { index } => {
            change_listed(model, |scenario| _ = take(&mut scenario.requests, index))
        }
        FaultMsg::RequestBegun => match next_request(model) {
            Some(request) => dialogs::open(model, Dialog::Request { node: request.node }),
            None => Vec::new(),
        },
        FaultMsg::RequestAdded { request } => play_out(model, |scenario| ask(scenario, request)),
    }
}

/// Removes a fault, with its drops if it is a crash before sending, and returns its time and place.
fn take_fault(
    scenario: &mut Scenario,
    index: usize,
    drops: &[(usize, usize)],
) -> Option<(Time, usize)> {
    let old = take(&mut scenario.faults, index)?;
    let mut place = index;
    for (drop, _) in drops.iter().rev().filter(|(_, crash)| *crash == index) {
        take(&mut scenario.faults, *drop);
        place -= 1;
    }
    Some((old.at, place))
}

/// Makes a fault a crash before sending, or moves such a crash to another node or time.
fn set_unsent_crash(model: &mut Model, index: usize, node: NodeId, at: Time) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };

    // What the node sends depends on the fault that is replaced.
    let mut without = Scenario::clone(run.edited());
    take_fault(&mut without, index, &unsent::drops_of_crashes(run));
    match unsent::crash_from(&without, model.side, node, at) {
        Some(faults) => replace_fault(model, index, faults),
        None => {
            let why = words::sends_nothing(&node_name(script_cluster(model, run), node));
            refuse(model, why)
        }
    }
}

/// Replaces a fault with those of one instant, or with none removes it.
fn replace_fault(model: &mut Model, index: usize, new: Vec<TimedFault>) -> Vec<Cmd> {
    let drops = model.run().map(unsent::drops_of_crashes).unwrap_or_default();
    let (new_time, generation) = (new.first().map(|timed| timed.at), model.generation);
    let cmds = change_listed(model, |scenario| {
        let Some((old_time, place)) = take_fault(scenario, index, &drops) else { return };
        for (offset, timed) in new.into_iter().enumerate() {
            // The order of an instant's faults matters, as for a crash and its restart.
            if timed.at == old_time {
                scenario.faults.insert(place + offset, timed);
            } else {
                insert(scenario, timed);
            }
        }
    });

    // A list of the clicked fault alone follows it, and closes without it.
    if model.generation != generation
        && let Some(Menu::Faults(FaultMenu { during: Some((from, to)), at })) = model.selection.menu
    {
        match new_time {
            Some(time) if (from..=to).contains(&time) => {}
            Some(time) => {
                model.selection.menu = Some(Menu::Faults(FaultMenu::of_instant(time, at)))
            }
            None => model.close_menu(),
        }
    }
    cmds
}

/// Applies a change from the list of faults, which stays open. The run plays on once that closes.
fn change_listed(model: &mut Model, change: impl FnOnce(&mut Scenario)) -> Vec<Cmd> {
    let Some(menu @ Menu::Faults(_)) = model.selection.menu else {
        return change_faults(model, change);
    };
    let generation = model.generation;
    let cmds = edit_and_grow(model, |scenario| keeping_twins(scenario, change));
    model.selection.menu = Some(menu);
    model.selection.has_paused_for_menu |= model.generation != generation;
    cmds
}

/// Crashes a node at the playhead, and drops what it has sent in this instant.
pub fn crash_before_sending(model: &mut Model, node: NodeId) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let at = edit_time(model, None);
    let sent = unsent::at_playhead(run, node).into_iter();
    let drops = sent.map(|message| named_now(run, Fault::Drop { message: message.name }));
    let faults =
        drops.chain([Fault::Crash { node }]).map(|fault| TimedFault { at, fault }).collect();
    model.selection.current = Selection::Node(node);
    inject_timed(model, faults)
}

/// Adds a fault at the playhead. A crash waits until it would no longer lose preloaded data.
pub fn inject(model: &mut Model, fault: Fault) -> Vec<Cmd> {
    if let (Fault::Crash { node }, None) = (&fault, model.playback.seek_target)
        && let Some(end) = model.run().and_then(|run| end_of_preloading(run, *node))
    {
        return inject_ahead(model, TimedFault { at: end + 1, fault });
    }
    inject_all(model, vec![fault])
}

/// Adds a fault after the playhead, and goes there. The edit comes first, so that Undo returns to
/// the moment of the click.
fn inject_ahead(model: &mut Model, timed: TimedFault) -> Vec<Cmd> {
    let (at, before) = (timed.at, model.generation);
    let cmds = inject_timed(model, vec![timed]);
    if model.generation != before {
        playback::update::seek(model, at);
    }
    cmds
}

/// Adds faults at the playhead. They use the focused side's node numbering.
fn inject_all(model: &mut Model, faults: Vec<Fault>) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let timed = |fault| TimedFault { at: edit_time(model, Some(&fault)), fault };
    let faults = faults.into_iter().map(|fault| timed(named_now(run, fault))).collect();
    inject_timed(model, faults)
}

/// Adds faults in one edit, each at its own time. Those without effect are left out.
pub fn inject_timed(model: &mut Model, faults: Vec<TimedFault>) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let effective = idle::effective(run, &faults);
    if let (None, Some(last)) = (effective.first(), faults.last()) {
        let why = idle::refusal(run, last);
        model.close_menu();
        return refuse(model, why);
    }

    let faults = Vec::from_iter(effective.into_iter().map(|timed| in_script(run, timed)));
    let selected = model.selection.current;
    let is_sent = in_flight::selected(model).is_some();
    let mut cmds =
        change_faults(model, |scenario| faults.into_iter().for_each(|fault| add(scenario, fault)));
    // What was sent before the fault keeps its number, so the keyboard can go on from there.
    if is_sent && !model.playback.is_playing() {
        model.selection.current = selected;
    }
    cmds.push(Cmd::Page(PageCmd::KeepFocus));
    cmds
}

/// Inserts a fault. A delay of a message that was delayed at the same time adds to that delay.
fn add(scenario: &mut Scenario, new: TimedFault) {
    for known in scenario.faults.iter_mut().filter(|known| known.at == new.at) {
        if let (Fault::Delay { message, by_us }, Fault::Delay { message: same, by_us: more_us }) =
            (&mut known.fault, &new.fault)
            && message == same
        {
            *by_us += more_us;
            return;
        }
    }
    insert(scenario, new);
}

fn change_faults(model: &mut Model, change: impl FnOnce(&mut Scenario)) -> Vec<Cmd> {
    play_out(model, |scenario| keeping_twins(scenario, change))
}

/// Sets the side of a node's twin at the playhead, without playing on. A side that was set at the
/// same time is replaced.
pub fn set_twin(model: &mut Model, node: NodeId, side: Vec<NodeId>) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let timed = in_script(
        run,
        TimedFault { at: edit_time(model, None), fault: Fault::Twin { node, side } },
    );
    let set = |scenario: &mut Scenario| {
        let mut now = scenario.faults.iter_mut().filter(|other| other.at == timed.at);
        match now
            .rfind(|other| matches!(other.fault, Fault::Twin { node: known, .. } if known == node))
        {
            Some(known) => *known = timed,
            None => insert(scenario, timed),
        }
    };
    edit_and_grow(model, |scenario| keeping_twins(scenario, set))
}

/// Cuts a node off, and pauses. Further clicks move nodes to or from its side, as long as that
/// partition is the latest fault before the playhead, and the playhead has not moved on.
pub fn move_across_partition(model: &mut Model, node: NodeId) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let now = edit_time(model, None);
    let partition = |at, side: &[NodeId]| {
        in_script(run, TimedFault { at, fault: Fault::Partition { side: side.to_vec() } })
    };
    let latest = model.runs[0].edited().faults.iter().rfind(|timed| timed.at <= now);

    let open = model
        .selection
        .collected
        .clone()
        .filter(|(at, side)| latest == Some(&partition(*at, side)) && now <= *at + 1);
    let is_open = open.is_some();
    let (at, mut side) = open.unwrap_or((now, Vec::new()));
    let replaced = partition(at, &side);

    match side.binary_search(&node) {
        Ok(position) => drop(side.remove(position)),
        Err(position) => side.insert(position, node),
    }
    let new = partition(at, &side);

    // The partition that is being changed does not count among the cuts that are there already.
    let own = TimedFault { at, fault: Fault::Partition { side: side.clone() } };
    let before = idle::events_before(run, at).map(|it| it.saturating_sub(is_open.into()));
    let is_idle = |applied| run.player.borrow().simulation().would_be_idle(&own.fault, applied);
    let divides =
        (1..run.cluster.nodes.len()).contains(&side.len()) && !before.is_some_and(is_idle);
    if !divides && !is_open {
        let why = idle::refusal(run, &own);
        return refuse(model, why);
    }

    if at < run.playhead.time {
        playback::update::seek(model, at);
    }
    model.playback.pause();

    let change = |scenario: &mut Scenario| {
        scenario.faults.retain(|timed| *timed != replaced);
        if divides {
            insert(scenario, new);
        }
    };
    let mut cmds = edit_and_grow(model, |scenario| keeping_twins(scenario, change));

    model.selection.collected = Some((at, side));
    cmds.push(Cmd::Page(PageCmd::KeepFocus));
    cmds
}

/// Loses the disk of a node. The node has to be down for that: if it is up, it crashes first.
pub fn lose_disk(model: &mut Model, node: NodeId) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let up = run.player.borrow().node(node, run.playhead).status != Status::Crashed;
    model.selection.current = Selection::Node(node);
    let crash = up.then_some(Fault::Crash { node });
    inject_all(model, crash.into_iter().chain([Fault::RestartDiskLost { node }]).collect())
}

/// Inserts a request in time order, after any at the same time.
pub fn ask(scenario: &mut Scenario, request: TimedRequest) {
    let place = scenario.requests.partition_point(|other| other.at <= request.at);
    scenario.requests.insert(place, request);
}

/// Inserts a fault in time order, after any at the same time.
fn insert(scenario: &mut Scenario, fault: TimedFault) {
    let place = scenario.faults.partition_point(|other| other.at <= fault.at);
    scenario.faults.insert(place, fault);
}
