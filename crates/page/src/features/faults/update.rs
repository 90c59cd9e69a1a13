//! Adding, changing and removing the faults and requests of the scenario.

use splitbrain_presentation::player::Status;
use splitbrain_scenario::scenario::{Scenario, TimedRequest};
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::features::edits::apply::{Edit, InText, Resume, apply_edit};
use crate::features::edits::refusal::refuse;
use crate::features::faults::numbering::{in_script, keeping_twins, named_now, script_cluster};
use crate::features::faults::offer::next_request;
use crate::features::faults::timing::{edit_time, end_of_preloading};
use crate::features::faults::{idle, strings as words, unsent};
use crate::features::selection::in_flight;
use crate::features::{dialogs, playback};
use crate::state::edits::{Edited, NotApplied};
use crate::state::faults::FaultMsg;
use crate::state::model::{Dialog, Model};
use crate::state::msg::{Cmd, PageCmd};
use crate::state::selection::{FaultMenu, Menu, Selection};
use crate::ui::strings::faults::node_name;

pub fn update(model: &mut Model, msg: FaultMsg) -> Vec<Cmd> {
    let edited = match msg {
        _ if !model.editable() => return Vec::new(),
        FaultMsg::FaultInjected { fault } => return inject(model, vec![timed(model, fault)]),
        FaultMsg::CrashedBeforeSending { node } => return crash_before_sending(model, node),
        FaultMsg::DiskLost { node } => return lose_disk(model, node),
        FaultMsg::CutDrawn { faults } if faults.is_empty() => return Vec::new(),
        FaultMsg::CutDrawn { faults } => {
            let faults = faults.into_iter().map(|fault| at_playhead(model, fault)).collect();
            return inject(model, faults);
        }
        FaultMsg::LinkCut { a, b } => {
            model.selection.has_hit = true;
            return inject(model, vec![timed(model, Fault::Cut { a, b })]);
        }
        FaultMsg::AllHealed => return inject(model, vec![timed(model, Fault::HealEverything)]),
        FaultMsg::FaultSentByHost { fault } => {
            let edit = Edit::played(|scenario| insert(scenario, fault));
            apply_edit(model, Edit { resume: Resume::No, text: InText::AmendAtFixedTimes, ..edit })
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
        FaultMsg::RequestBegun => {
            let form = next_request(model).map(|request| Dialog::Request { node: request.node });
            return form.map_or_default(|form| dialogs::open(model, form));
        }
        FaultMsg::RequestAdded { request } => {
            apply_edit(model, Edit::played(|scenario| ask(scenario, request)))
        }
    };
    edited.unwrap_or_default()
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
fn set_unsent_crash(model: &mut Model, index: usize, node: NodeId, at: Time) -> Edited {
    let run = model.run().ok_or(NotApplied::Unchanged)?;

    // What the node sends depends on the fault that is replaced.
    let mut without = Scenario::clone(run.edited());
    take_fault(&mut without, index, &unsent::drops_of_crashes(run));
    match unsent::crash_from(&without, model.side, node, at) {
        Some(faults) => replace_fault(model, index, faults),
        None => {
            let why = words::sends_nothing(&node_name(script_cluster(model, run), node));
            Err(refuse(model, why))
        }
    }
}

/// Replaces a fault with those of one instant, or with none removes it.
fn replace_fault(model: &mut Model, index: usize, new: Vec<TimedFault>) -> Edited {
    let drops = model.run().map(unsent::drops_of_crashes).unwrap_or_default();
    let new_time = new.first().map(|timed| timed.at);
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
    })?;

    // A list of the clicked fault alone follows it, and closes without it.
    if let Some(Menu::Faults(FaultMenu { during: Some((from, to)), at })) = model.selection.menu {
        match new_time {
            Some(time) if (from..=to).contains(&time) => {}
            Some(time) => {
                model.selection.menu = Some(Menu::Faults(FaultMenu::of_instant(time, at)))
            }
            None => model.close_menu(),
        }
    }
    Ok(cmds)
}

/// Applies a change from the list of faults, which stays open. The run plays on once that closes.
fn change_listed(model: &mut Model, change: impl FnOnce(&mut Scenario)) -> Edited {
    let Some(menu @ Menu::Faults(_)) = model.selection.menu else {
        return apply_edit(model, edit_of_faults(change));
    };
    let cmds = apply_edit(model, Edit { resume: Resume::No, ..edit_of_faults(change) })?;
    model.selection.menu = Some(menu);
    model.selection.has_paused_for_menu = true;
    Ok(cmds)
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
    inject(model, faults)
}

/// A fault at the playhead. A crash waits until it would no longer lose preloaded data.
pub fn timed(model: &Model, fault: Fault) -> TimedFault {
    if let (Fault::Crash { node }, None) = (&fault, model.playback.seek_target)
        && let Some(end) = model.run().and_then(|run| end_of_preloading(run, *node))
    {
        return TimedFault { at: end + 1, fault };
    }
    at_playhead(model, fault)
}

/// Gives a fault the playhead's time. It uses the focused side's node numbering.
fn at_playhead(model: &Model, fault: Fault) -> TimedFault {
    let at = edit_time(model, Some(&fault));
    match model.run() {
        Some(run) => TimedFault { at, fault: named_now(run, fault) },
        None => TimedFault { at, fault },
    }
}

/// Adds faults in one edit, each at its own time. Those without effect are left out.
pub fn inject(model: &mut Model, faults: Vec<TimedFault>) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let effective = idle::effective(run, &faults);
    if let (None, Some(last)) = (effective.first(), faults.last()) {
        let why = idle::refusal(run, last);
        model.close_menu();
        refuse(model, why);
        return Vec::new();
    }

    let ahead = faults.first().map(|first| first.at).filter(|at| *at > edit_time(model, None));
    let selected = in_flight::selected(model).map(|_| model.selection.current);
    let faults = Vec::from_iter(effective.into_iter().map(|timed| in_script(run, timed)));
    let add_all = |scenario: &mut Scenario| faults.into_iter().for_each(|it| add(scenario, it));
    let edited = apply_edit(model, edit_of_faults(add_all));

    // The playhead follows only now, so that Undo returns to the moment of the click.
    if let (Ok(_), Some(at)) = (&edited, ahead) {
        playback::update::seek(model, at);
    }
    // What was sent before the fault keeps its number, so the keyboard can go on from there.
    if let Some(selected) = selected
        && !model.playback.is_playing()
    {
        model.selection.current = selected;
    }

    let mut cmds = edited.unwrap_or_default();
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

/// The usual edit, for a change after which the twins may need other numbers.
fn edit_of_faults<'a>(change: impl FnOnce(&mut Scenario) + 'a) -> Edit<'a> {
    Edit::played(|scenario| keeping_twins(scenario, change))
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
    apply_edit(model, Edit { resume: Resume::No, ..edit_of_faults(set) }).unwrap_or_default()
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
        refuse(model, why);
        return Vec::new();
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
    let edit = Edit { resume: Resume::No, ..edit_of_faults(change) };
    let mut cmds = apply_edit(model, edit).unwrap_or_default();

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
    let faults = crash.into_iter().chain([Fault::RestartDiskLost { node }]);
    let faults = faults.map(|fault| at_playhead(model, fault)).collect();
    inject(model, faults)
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

/// Removes the item at `index`, if there is one.
fn take<T>(list: &mut Vec<T>, index: usize) -> Option<T> {
    (index < list.len()).then(|| list.remove(index))
}
