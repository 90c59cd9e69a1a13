//! Opening an imported trace, searching in it, and choosing what is shown of it.

use std::rc::Rc;

use splitbrain_base::lang::LocalizedText;
use splitbrain_import::trace::read::search::search;
use splitbrain_import::trace::read::{
    EVENTS_SHOWN_MAX, Options, Setting, Source, Trace, TraceLink, View,
};
use splitbrain_import::trace::view::{ImportedTracePlayer, first_moment};
use splitbrain_page::features::notices::problems::sentence;
use splitbrain_page::features::open::{fail, reset_session, show_runs};
use splitbrain_page::features::selection;
use splitbrain_page::state::model::{Model, Run, RunSource};
use splitbrain_page::state::msg::Cmd;
use splitbrain_page::state::panels::TimelineView;
use splitbrain_page::state::selection::Selection;
use splitbrain_page::tool::toolbox::Replay;
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_sim::time::Time;

use crate::imported_trace::INFO;
use crate::imported_trace::reading::{Read, preview, read};
use crate::imported_trace::state::{ImportedTrace, ImportedTraceMsg, Search};

/// Opens the trace of a link or a file. If it can't be read, the present run stays.
pub fn open(model: &mut Model, linked: TraceLink, options: Options) -> Vec<Cmd> {
    match read(linked.source.clone(), options) {
        Ok(reading) => begin(model, linked, reading),
        Err(error) => fail(model, sentence(&error.message()), None, ""),
    }
}

fn begin(model: &mut Model, linked: TraceLink, read: Read) -> Vec<Cmd> {
    let Read { source, options, reading } = read;
    let whole = Rc::new(reading.trace);
    let mut opened = ImportedTrace {
        source: Rc::new(source),
        options,
        report: Rc::new(reading.report),
        shown: whole.clone(),
        whole,
        search: Search { query: linked.find, only: linked.only, ..Search::default() },
        lanes: Rc::new(linked.lanes),
        from: linked.from,
        problem: None,
        is_beginning: false,
        is_from_link: false,
        is_in_address: false,
    };

    run_search(&mut opened);
    let first = first_moment(&opened.shown);
    let difference = opened.shown.first_difference;

    show_runs(model, vec![run(&opened)], Time::ZERO);
    opened.store(model);
    model.panels.timeline_view = TimelineView::Diagram;

    let has_start = model.options.start.is_some();
    let cmds = reset_session(model, None);
    if !has_start {
        model.move_playhead(first);
        // Executions side by side open where they first differ.
        if let Some(event) = difference {
            selection::update::select_event(model, event);
        }
    }
    cmds
}

pub fn update(model: &mut Model, msg: ImportedTraceMsg) -> Vec<Cmd> {
    let changes_link = !matches!(msg, ImportedTraceMsg::Stepped { .. });
    let mut cmds = apply(model, msg);
    cmds.extend(changes_link.then_some(Cmd::ShowLink));
    cmds
}

fn apply(model: &mut Model, msg: ImportedTraceMsg) -> Vec<Cmd> {
    let Some(mut opened) = model.run_states.take::<ImportedTrace>() else { return Vec::new() };
    let before = opened.shown.clone();

    match msg {
        ImportedTraceMsg::Stepped { forward } => return step(model, opened, forward),
        ImportedTraceMsg::PartPicked { part } => {
            let source = Source { part: Some(part), beside: None, ..(*opened.source).clone() };
            return reopen(model, opened, source);
        }
        ImportedTraceMsg::PartCompared { part } => {
            let source = Source { beside: part, ..(*opened.source).clone() };
            return reopen(model, opened, source);
        }
        ImportedTraceMsg::TimeSwitched => {
            let source = Source { by_time: !opened.source.by_time, ..(*opened.source).clone() };
            return reopen(model, opened, source);
        }
        ImportedTraceMsg::SettingPicked { setting, value } => {
            return pick_setting(model, opened, setting, &value);
        }
        ImportedTraceMsg::RuleEntered if opened.is_beginning => {
            let source = (*opened.source).clone();
            return reopen(model, opened, source);
        }
        ImportedTraceMsg::RuleEntered => {}
        ImportedTraceMsg::RuleTyped { rule } => preview(&mut opened, rule),
        ImportedTraceMsg::Searched { query } => opened.search.query = query,
        ImportedTraceMsg::OnlySwitched => opened.search.only = !opened.search.only,
        ImportedTraceMsg::WindowMoved { from } => opened.from = from,
        ImportedTraceMsg::HostSwitched { host } => switch_host(&mut opened, &host),
        ImportedTraceMsg::HostRaised { host } => raise_host(&mut opened, &host),
    }

    run_search(&mut opened);
    if !Rc::ptr_eq(&before, &opened.shown) {
        show(model, &opened, &before);
    }
    opened.store(model);
    Vec::new()
}

fn pick_setting(
    model: &mut Model,
    opened: ImportedTrace,
    setting: Setting,
    value: &str,
) -> Vec<Cmd> {
    let mut source = (*opened.source).clone();
    let mut options = opened.options.clone();
    // Another format has other fields and parts.
    if setting == Setting::Format {
        source = Source { origin: None, part: None, beside: None, ..source };
        options = Options::default();
    }
    reopen_with(model, opened, source, options.with(setting, value))
}

fn reopen(model: &mut Model, opened: ImportedTrace, source: Source) -> Vec<Cmd> {
    let options = opened.options.clone();
    reopen_with(model, opened, source, options)
}

/// Reads the text again. If that fails, everything stays as it is.
fn reopen_with(
    model: &mut Model,
    opened: ImportedTrace,
    source: Source,
    options: Options,
) -> Vec<Cmd> {
    match read(source, options) {
        Ok(read) => {
            let is_same = read.reading.trace.hosts == opened.whole.hosts;
            let mut linked = opened.linked();
            if !is_same {
                linked.lanes.clear();
            }
            let cmds = begin(model, linked, read);
            if let Some(reopened) = model.run_states.get_mut::<ImportedTrace>() {
                reopened.is_from_link = opened.is_from_link;
                reopened.is_in_address = opened.is_in_address;
            }
            cmds
        }
        Err(error) => {
            opened.store(model);
            fail(model, sentence(&error.message()), None, "")
        }
    }
}

fn switch_host(opened: &mut ImportedTrace, host: &str) {
    let mut lanes = opened.shown_hosts();
    match lanes.iter().position(|lane| lane == host) {
        // The last lane stays.
        Some(_) if lanes.len() == 1 => {}
        Some(at) => drop(lanes.remove(at)),
        None => lanes.push(host.to_string()),
    }
    set_lanes(opened, lanes);
}

fn raise_host(opened: &mut ImportedTrace, host: &str) {
    let mut lanes = opened.shown_hosts();
    if let Some(at) = lanes.iter().position(|lane| lane == host).filter(|at| *at > 0) {
        lanes.swap(at, at - 1);
    }
    set_lanes(opened, lanes);
}

fn set_lanes(opened: &mut ImportedTrace, lanes: Vec<String>) {
    let is_usual = lanes == opened.report.usual_lanes(&opened.whole);
    opened.lanes = Rc::new(if is_usual { Vec::new() } else { lanes });
}

/// Runs the search and updates the part of the trace that is shown.
fn run_search(opened: &mut ImportedTrace) {
    let found = search_whole(&opened.whole, &opened.search.query);
    opened.search.problem = found.as_ref().err().cloned();
    let all = found.unwrap_or_default();
    // A search without result shows everything.
    let only = (opened.search.only && !all.is_empty()).then_some(all.as_slice());
    let lanes = opened.shown_hosts();
    let view = View { lanes: &lanes, only, from: opened.from, ..View::default() };
    let part = opened.whole.part(view);
    let is_same = part.as_ref().is_some_and(|part| *part == *opened.shown);
    if !is_same {
        opened.shown = part.map_or_else(|| opened.whole.clone(), Rc::new);
    }
    let shown = opened.shown.events.iter().zip(0..);
    let found = shown.filter(|(event, _)| all.binary_search(&event.number).is_ok());
    opened.search.found = Rc::new(found.map(|(_, at)| at).collect());
    opened.search.all = Rc::new(all);
}

fn search_whole(whole: &Trace, query: &str) -> Result<Vec<u32>, LocalizedText> {
    search(whole, query).map_err(|error| sentence(&error.message()))
}

/// Selects the next or previous match, moving the window of events if necessary.
fn step(model: &mut Model, mut opened: ImportedTrace, forward: bool) -> Vec<Cmd> {
    let target = next_found(&opened, model, forward);
    let place = |opened: &ImportedTrace, number: u32| {
        let events = &opened.shown.events;
        events.binary_search_by_key(&number, |event| event.number).ok()
    };
    let mut event = target.and_then(|number| place(&opened, number));
    if let Some(number) = target
        && event.is_none()
    {
        let before = opened.shown.clone();
        opened.from = number.saturating_sub(EVENTS_SHOWN_MAX as u32 / 2);
        run_search(&mut opened);
        show(model, &opened, &before);
        event = place(&opened, number);
    }
    opened.store(model);
    match event {
        Some(event) => {
            selection::update::select_event(model, event as u32);
            Vec::new()
        }
        None => Vec::new(),
    }
}

/// Returns the event number of the next or previous match from the selection or playhead, wrapping
/// around.
fn next_found(opened: &ImportedTrace, model: &Model, forward: bool) -> Option<u32> {
    let here = match model.selection.current {
        Selection::Event(event) => Some(event),
        _ => model.run().and_then(|run| run.playhead.applied.checked_sub(1)),
    };
    let here = here.and_then(|here| opened.shown.events.get(here as usize));
    let here = here.map(|event| event.number);
    let found = &opened.search.all;
    let after = found.partition_point(|event| here.is_some_and(|here| *event <= here));
    let before = found.partition_point(|event| here.is_some_and(|here| *event < here));
    if forward {
        found.get(after).or(found.first()).copied()
    } else {
        before.checked_sub(1).and_then(|at| found.get(at)).or(found.last()).copied()
    }
}

/// Shows `opened.shown` after its filter or window changed from `before`. The selection and the
/// playhead stay on the same events if they can.
fn show(model: &mut Model, opened: &ImportedTrace, before: &Trace) {
    let number = |event: u32| before.events.get(event as usize).map(|event| event.number);
    let selected = match model.selection.current {
        Selection::Event(event) => number(event),
        _ => None,
    };
    let last = model.run().and_then(|run| number(run.playhead.applied.checked_sub(1)?));
    let events = &opened.shown.events;
    let selected = selected.and_then(|number| events.iter().position(|e| e.number == number));
    let applied = events.partition_point(|event| last.is_some_and(|last| event.number <= last));
    let latest = applied.checked_sub(1).and_then(|last| events.get(last));
    let here = latest.map(|event| Moment { applied: applied as u32, time: Time(event.at) });
    // If the window has moved away from the playhead, start at the window's opening moment.
    let is_left = before.events.len() == EVENTS_SHOWN_MAX && applied == events.len();
    let here = match here {
        Some(here) if !is_left => here,
        _ => first_moment(&opened.shown),
    };
    show_runs(model, vec![run(opened)], Time::ZERO);
    model.move_playhead(here);
    model.panels.inspects = false;
    model.selection.current = match (selected, model.selection.current) {
        (Some(event), _) => Selection::Event(event as u32),
        (None, Selection::Node(node)) if node.index() < opened.shown.hosts.len() => {
            Selection::Node(node)
        }
        (None, _) => Selection::Nothing,
    };
}

/// Wraps an imported trace in a [`Run`], whose scenario provides only the title and the end.
fn run(opened: &ImportedTrace) -> Run {
    let trace = &opened.shown;
    let source = &opened.source;
    let mut player = ImportedTracePlayer::with_report(trace.clone(), opened.report.clone());
    // Each constant variable has one event.
    let constants = opened.whole.hosts.len().saturating_sub(trace.hosts.len());
    let is_whole = trace.events.len() + constants == opened.whole.events.len();
    if opened.lanes.is_empty() && constants > 0 && is_whole {
        player = player.with_hash_of(&opened.whole);
    }
    let last = trace.events.last().map_or(0, |event| event.at);
    let until = Time(last.max(1_000));
    Run::imported(
        RunSource::Tool(&INFO),
        Box::new(player),
        trace.origin.name(),
        &source.name,
        until,
    )
}

/// Parses a whole trace without showing it, and returns its hash and its timeline as text.
pub fn run_whole(linked: &TraceLink, options: &Options) -> Result<Replay, String> {
    let trace = linked.source.read_with(options).map_err(|error| error.to_string())?.trace;
    let player = ImportedTracePlayer::new(Rc::new(trace));
    Ok((format!("{:016x}", player.trace_hash()), player.timeline()))
}
