//! Messages about the explorer: starting searches, taking in reports, opening counterexamples.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_catalog as catalog;
use splitbrain_check::model_check::report::Verdict;
use splitbrain_check::search_job::{Budget, SearchReport, SearchRequest, SearchTask};
use splitbrain_page::features::editor::exercise::is_solved;
use splitbrain_page::features::edits::apply::{Edit, apply_edit, overwrites_entry};
use splitbrain_page::features::gallery::progress;
use splitbrain_page::features::sharing::import_export;
use splitbrain_page::features::{editor, panels, playback};
use splitbrain_page::state::model::{Dialog, Model, Run};
use splitbrain_page::state::msg::Cmd;
use splitbrain_page::tool::checker::Purpose;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;

use crate::explorer::service::Command;
use crate::explorer::state::{
    self, Draft, ExplorerMsg, FUTURES, MOMENTS, SCRIPT_ROUNDS, Strip, Task, ViolationShare,
};
use crate::explorer::strings as words;

pub fn update(model: &mut Model, msg: ExplorerMsg) -> Vec<Cmd> {
    match msg {
        ExplorerMsg::Started { draft } => start(model, *draft),
        ExplorerMsg::RuleSearched { position } => search_rule(model, position).unwrap_or_default(),
        ExplorerMsg::FuturesAsked => try_futures(model),
        ExplorerMsg::Paused { paused } => {
            let Some(task) = model.run_states.get_mut::<Task>() else { return Vec::new() };
            task.paused = paused;
            vec![Command::Pause(paused).into()]
        }
        ExplorerMsg::Reported { report } => reported(model, report),
        ExplorerMsg::Opened => open_first(model),
        ExplorerMsg::Played { position } => {
            let task = state::task(model);
            let result = task.and_then(|task| task.report.check.properties.get(position));
            let found = result.and_then(|result| {
                let violated =
                    if result.verdict == Verdict::Violated { result.index } else { None };
                Some((result.run.as_ref()?.link.clone()?, violated))
            });
            found.map_or_else(Vec::new, |(link, property)| open(model, link, property))
        }
    }
}

pub fn stop(model: &mut Model) -> Vec<Cmd> {
    model.run_states.take::<Task>();
    vec![Command::Stop.into()]
}

fn start(model: &mut Model, draft: Draft) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let events = if draft.here { run.playhead.applied } else { 0 };
    model.playback.pause();
    model.dialog = Some(Dialog::Explore);
    search(model, draft, events)
}

fn search(model: &mut Model, draft: Draft, events: u32) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    // The present run may be a counterexample, which has fewer requests than what was searched.
    let script = editor::update::searched_scenario(model);
    let link = match (script, state::search(model)) {
        (Some(script), _) if !draft.here => import_export::link_to(&script),
        (None, Some(task))
            if !draft.here && !task.has_failed() && !state::draft(model).is_of_rule =>
        {
            Some(task.request.payload.clone())
        }
        _ => import_export::link_to(&run.scenario),
    };
    search_link(model, Draft { is_of_rule: false, ..draft }, events, link)
}

/// Starts a search that the latest report offers for a rule that is off.
fn search_rule(model: &mut Model, position: usize) -> Option<Vec<Cmd>> {
    let search = state::task(model)?.report.rule_searches.get(position)?.clone();
    let mut events = 0;
    if let Some(ms) = search.from_ms {
        let scenario = import_export::scenario(&search.link).ok()?;
        let mut player = catalog::open(&scenario).ok()?;
        player.advance(u32::MAX);
        events = player.events_until(Time::from_ms(ms.into()));
    }

    let mut draft =
        Draft { budget: search.budget.parse().ok()?, is_of_rule: true, ..Draft::default() };
    draft.limits.states = search.states_max.map_or(draft.limits.states, u64::from);
    Some(search_link(model, draft, events, Some(search.link)))
}

/// The settings that the dialog offers: the latest ones, or at first a script's own budget.
pub fn offered_draft(model: &Model) -> Draft {
    let own = if state::task(model).is_none() { script_budget(model) } else { None };
    own.map_or_else(|| state::draft(model), |budget| Draft { budget, ..Draft::default() })
}

/// The budget on the `search` line of the script that runs.
fn script_budget(model: &Model) -> Option<Budget> {
    let (scripts, text) = model.run()?.script()?.source()?;
    (scripts.budget)(text)?.parse().ok()
}

fn search_link(model: &mut Model, draft: Draft, events: u32, link: Option<String>) -> Vec<Cmd> {
    let search = SearchTask::Violation { events, limits: draft.limits };
    model.tool_states.insert(draft);
    begin(model, search, link)
}

/// Model-checks a script from its initial state. A budget that the script declares replaces the
/// widening rounds, and gets the default limits or, in an exercise, those of the last round.
pub fn search_script(model: &mut Model, scenario: &Scenario, purpose: Purpose) -> Vec<Cmd> {
    let rounds = Draft { rounds: &SCRIPT_ROUNDS, ..Draft::default() };
    let draft = match script_budget(model) {
        Some(budget) => rounds.round(SCRIPT_ROUNDS.len() - 1).map(|last| {
            let limits = if purpose == Purpose::Exercise { last.limits } else { rounds.limits };
            Draft { budget, limits, ..last }
        }),
        None => rounds.round(0),
    };
    let link = import_export::link_to(scenario);
    draft.map_or_else(Vec::new, |draft| search_link(model, draft, 0, link))
}

/// Returns the settings and starting event of a widening search's next round, if this round ended
/// without a counterexample.
fn next_round(model: &Model, task: &Task) -> Option<(Draft, u32)> {
    let SearchTask::Violation { events, .. } = task.request.task else { return None };
    let draft = &state::draft(model);
    let should_widen = task.report.outcome.is_over() && !task.has_found() && !task.has_failed();
    if !should_widen {
        return None;
    }
    Some((draft.round(draft.round? + 1)?, events))
}

/// Samples random continuations from evenly spaced events up to the run's first violation, to find
/// where it became inevitable.
fn try_futures(model: &mut Model) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let violations = run.player.borrow().violations(Lang::En);
    let Some(end) = violations.iter().map(|violation| violation.event + 1).min() else {
        return Vec::new();
    };
    let moments = end.min(MOMENTS);
    let mut events: Vec<u32> = (0..=moments).map(|moment| moment * end / moments.max(1)).collect();
    events.dedup();
    let link = import_export::link_to(&run.scenario);
    model.run_states.take::<Strip>();
    begin(model, SearchTask::Futures { events, futures: FUTURES }, link)
}

/// Starts a task on the scenario in `link`. `None` means that the scenario was too long for a link,
/// and fails the task.
fn begin(model: &mut Model, search: SearchTask, link: Option<String>) -> Vec<Cmd> {
    let mut report = SearchReport::default();
    let payload = link.unwrap_or_else(|| {
        report = SearchReport::failed(words::TOO_LONG.get(model.settings.lang).to_string());
        String::new()
    });
    let draft = &state::draft(model);
    let Draft { budget, wanted, .. } = *draft;
    let request = Rc::new(SearchRequest { task: search, payload, budget, wanted });
    let next = next_request(draft, &request).map(Rc::new);
    let is_over = report.outcome.is_over();
    let task = Task { request: request.clone(), report: Rc::new(report), paused: false };
    model.run_states.insert(task);
    if is_over { Vec::new() } else { vec![Command::Start { request, next }.into()] }
}

/// Returns the request for the round after `request`, if the search widens automatically.
fn next_request(draft: &Draft, request: &SearchRequest) -> Option<SearchRequest> {
    let SearchTask::Violation { events, .. } = request.task else { return None };
    let next = draft.round(draft.round? + 1)?;
    let task = SearchTask::Violation { events, limits: next.limits };
    Some(SearchRequest { task, budget: next.budget, ..request.clone() })
}

fn reported(model: &mut Model, report: Rc<SearchReport>) -> Vec<Cmd> {
    let Some(task) = model.run_states.get_mut::<Task>() else {
        // The task belongs to a scenario that is no longer shown.
        return vec![Command::Stop.into()];
    };
    task.report = report;
    let task = task.clone();

    if let SearchTask::Futures { .. } = task.request.task {
        show_strip(model, &task.report);
    }
    if let Some((draft, events)) = next_round(model, &task) {
        return search_link(model, draft, events, Some(task.request.payload.clone()));
    }

    if task.report.outcome.is_over() {
        model.notices.announcement = words::summary(&task, model.settings.lang);
        let is_seen = model.dialog == Some(Dialog::Explore);
        if !is_seen && task.has_found() && state::draft(model).is_of_script() {
            return open_first(model);
        }
        if !is_seen && task.has_found() {
            model.notices.banner = Some(words::found_behind());
        }
        if model.telling.facts().is_exercise
            && let Some(run) = model.run()
            && is_solved(model, run)
            && let Some(id) = run.scenario.base
        {
            return progress::mark_seen(model, id);
        }
    }
    Vec::new()
}

fn show_strip(model: &mut Model, report: &SearchReport) {
    let Some(run) = model.run() else { return };
    let player = run.player.borrow();
    let from = |events: u32| {
        let last = events.checked_sub(1).and_then(|event| player.outline(event));
        last.map_or(Time::ZERO, |event| event.time)
    };
    let shares = report.shares.iter().filter(|share| share.of > 0);
    let shares = shares.map(|share| ViolationShare {
        from: from(share.event),
        broken: share.broken,
        of: share.of,
        escape: share.escape,
    });
    let strip = Strip(Rc::new(shares.collect()));
    drop(player);
    model.run_states.insert(strip);
}

fn open_first(model: &mut Model) -> Vec<Cmd> {
    let report = state::task(model).map(|task| &task.report);
    let found = report.and_then(|report| Some((report.payload.clone()?, report.property)));
    found.map_or_else(Vec::new, |(link, property)| open(model, link, property))
}

/// Replaces the current run with one that the search found. A story opens at its start, so that the
/// reader sees how it comes about, and any other run at the violation of `property`. An example has
/// no `property`, and opens at its last note.
fn open(model: &mut Model, payload: String, property: Option<usize>) -> Vec<Cmd> {
    let (Some(task), Ok(found)) = (state::task(model).cloned(), import_export::scenario(&payload))
    else {
        return Vec::new();
    };

    let is_script = model.run().and_then(Run::script).is_some();
    let last_note = found.story.notes.last().map_or(Time::ZERO, |note| note.at);
    let names = model.run().map(|run| run.player.borrow().names().clone()).unwrap_or_default();
    let found = found.with_names(&names, &catalog::protocols());

    let mut cmds = apply_edit(model, Edit::replacing(found)).unwrap_or_default();
    if overwrites_entry(&cmds) {
        cmds.insert(0, Cmd::ShowPayload { payload, push: true });
    }
    if !is_script {
        model.leave_draft();
    }

    // Keep the verdicts for a script, or if they link to other runs.
    let runs = task.report.check.properties.iter().filter(|result| result.run.is_some()).count();
    if is_script || runs > 1 {
        model.run_states.insert(task);
    } else {
        model.run_states.take::<Task>();
    }
    model.dialog = None;

    if is_script && let Some(run) = model.run() {
        // A script has not been simulated yet, and its violation is to be shown.
        run.player.borrow_mut().advance(u32::MAX);
        playback::update::take_in_progress(model);
    }
    match property {
        _ if model.story.waits_at_notes => playback::update::seek(model, Time::ZERO),
        Some(property) => panels::update::show_violation(model, property),
        None => playback::update::seek(model, last_note),
    }
    cmds
}
