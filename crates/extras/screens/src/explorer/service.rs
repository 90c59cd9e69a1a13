//! The model checker as the service that the page asks.

use std::rc::Rc;

use splitbrain_base::chunk;
use splitbrain_base::chunk::File;
use splitbrain_check::search_job::{Budget, SearchReport, SearchRequest};
use splitbrain_draw::memo::memo;
use splitbrain_page::features::notices::dialog_frame::framed;
use splitbrain_page::features::sharing::import_export;
use splitbrain_page::shell::chunks::{EDITING, loaded};
use splitbrain_page::shell::store::effect::{self, Effect};
use splitbrain_page::state::model::{Model, Run};
use splitbrain_page::state::msg::{Cmd, Outcome};
use splitbrain_page::state::tools::CheckMsg;
use splitbrain_page::tool::checker::{CheckerPart, ModelChecker, Purpose, Search, Stage};
use splitbrain_page::ui::context::UiContext;
use splitbrain_page::ui::controls::dialog::Width;
use splitbrain_page::ui::derived::DerivedState;
use splitbrain_presentation::script::warning::WarningKind;
use splitbrain_scenario::scenario::Scenario;
use yew::Html;

use crate::explorer::dialog::{ExploreProps, explore};
use crate::explorer::engine::{self, Engine, ScenarioLinks};
use crate::explorer::state::{self, Draft, ExplorerMsg, Strip, Task};
use crate::explorer::violation_shares::violation_shares;
use crate::explorer::{strings as words, update, verdicts};

chunk! {
    pub static CHUNK: &'static dyn ModelChecker = "editing" beside(EDITING.file, "5") of &Checker;

    pub static LINKS: ScenarioLinks = "editing" beside(EDITING.file, "6") of ScenarioLinks {
        read: import_export::scenario,
        write: import_export::link_to,
    };

    /// The search itself.
    pub static EXPLORE: Engine = "explore" of Engine {
        begin: engine::begin,
        write_request: SearchRequest::text,
        read_request: SearchRequest::parse,
        write_report: SearchReport::text,
        read_report: SearchReport::parse,
    };
}

struct Checker;

impl ModelChecker for Checker {
    fn absent(&self) -> Option<&'static File> {
        loaded(&EXPLORE).err()
    }

    fn check_script(&self, model: &mut Model, scenario: &Scenario, purpose: Purpose) -> Vec<Cmd> {
        update::search_script(model, scenario, purpose)
    }

    fn update(&self, model: &mut Model, msg: &CheckMsg) -> Outcome {
        let msg = match msg {
            CheckMsg::Stopped => return Ok(update::stop(model)),
            &CheckMsg::ViolationAsked { property, faults, timers } => {
                let budget = Budget::new(faults, timers);
                let draft = Draft { budget, wanted: property, ..Draft::default() };
                ExplorerMsg::Started { draft: Box::new(draft) }
            }
            CheckMsg::Own(msg) => match msg.get::<ExplorerMsg>() {
                Some(msg) => msg.clone(),
                None => return Ok(Vec::new()),
            },
        };

        if matches!(msg, ExplorerMsg::Started { .. } | ExplorerMsg::FuturesAsked) {
            loaded(&EXPLORE)?;
        }
        Ok(update::update(model, msg))
    }

    fn search(&self, model: &Model) -> Option<Search> {
        let task = state::search(model)?;
        let warnings = task.report.check.warnings.iter();
        let never_ran = warnings.filter(|warning| warning.kind == WarningKind::NeverRan);
        Some(Search {
            stage: stage(task),
            is_of_script: state::draft(model).is_of_script(),
            never_ran: never_ran.filter_map(|warning| warning.line).collect(),
        })
    }

    fn view(&self, part: CheckerPart, ui: &UiContext, model: &Model) -> Html {
        let Some(run) = model.run() else { return Html::default() };
        match part {
            CheckerPart::Dialog(derived) => dialog(ui, model, run, derived),
            CheckerPart::Verdicts => verdicts::below_script(ui, model),
            CheckerPart::Strip => model.run_states.get().map_or_default(|Strip(shares)| {
                memo(violation_shares, (run.until(), ui.lang, shares.clone()))
            }),
        }
    }
}

fn stage(task: &Task) -> Stage {
    if !task.report.outcome.is_over() {
        Stage::Running
    } else if task.has_failed() {
        Stage::Failed
    } else if task.has_found() {
        Stage::Found { has_link: task.report.payload.is_some() }
    } else if task.report.check.holds() {
        Stage::Proved
    } else {
        Stage::Undecided
    }
}

fn dialog(ui: &UiContext, model: &Model, run: &Run, derived: &DerivedState) -> Html {
    let body = explore(ExploreProps {
        ui: ui.clone(),
        cluster: run.cluster.clone(),
        scenario: run.scenario.clone(),
        draft: update::offered_draft(model),
        task: state::task(model).cloned(),
        strip: model.run_states.get().map(|Strip(shares)| shares.clone()),
        time: run.playhead.time,
        is_broken: !derived.violations.is_empty(),
    });
    framed(ui, model, words::TITLE, Width::Wide, body)
}

/// What the worker that searches is to do.
pub enum Command {
    /// Starts a search, and cancels the one in progress. `next` follows if it finds nothing.
    Start {
        request: Rc<SearchRequest>,
        next: Option<Rc<SearchRequest>>,
    },
    Pause(bool),
    Stop,
}

impl Effect for Command {
    #[cfg(all(browser, not(test)))]
    fn run(&self, store: &Rc<splitbrain_page::shell::store::Store>) {
        crate::explorer::browser::run(store, self);
    }
}

impl From<Command> for Cmd {
    fn from(command: Command) -> Cmd {
        effect::command(command)
    }
}
