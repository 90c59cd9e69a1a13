//! How the tests of real programs plug into the page.

use splitbrain_base::chunk;
use splitbrain_base::chunk::File;
use splitbrain_base::lang::LocalizedText;
use splitbrain_import::binary_kind;
use splitbrain_page::features::notices::update::refuse_edit;
use splitbrain_page::shell::chunks::editing;
use splitbrain_page::state::edits::EditMsg;
use splitbrain_page::state::model::{Dialog, Model, Place};
use splitbrain_page::state::msg::{Msg, Outcome};
use splitbrain_page::state::panels::Tab;
use splitbrain_page::state::sharing::ExportMsg;
use splitbrain_page::tool::{Input, InputFile, Part, Status, Tool};
use splitbrain_page::ui::context::UiContext;
use splitbrain_renderer::destination::Destination;
use yew::Html;

use crate::code::address::is_executable;
use crate::code::state::{State, is_opening};
use crate::code::{
    faults_panel, injection, is_testing, open, results, runs, setup, share, stderr, tools, update,
};

/// The height of a figure that asks for the module of a test.
const HEIGHT_WITHOUT_RUN: u32 = 320;

chunk! {
    pub static CHUNK: &'static dyn Tool = "code" of &Tests;
}

pub struct Tests;

impl Tool for Tests {
    fn opens_link(link: &str) -> bool {
        Destination::of(link) == Destination::Code
    }

    fn opens_files(model: &Model, files: &[InputFile]) -> Result<bool, &'static File> {
        let is_native = matches!(files, [(_, bytes)] if is_testing(model) && is_executable(bytes));
        Ok(is_native || files.iter().any(|(_, bytes)| binary_kind(bytes).is_some()))
    }

    fn open(&self, model: &mut Model, input: Input) -> Outcome {
        // It has the commands that copy, and that choose and save files.
        editing()?;
        Ok(match input {
            Input::Link { link, is_pasted } => open::address(model, link, is_pasted),
            Input::Files(files) => open::files(model, files),
            Input::OpenRun => Vec::new(),
        })
    }

    fn update(&self, model: &mut Model, msg: &Msg) -> Option<Outcome> {
        if let Some(msg) = msg.of_tool() {
            return Some(Ok(update::update(model, msg)));
        }

        Some(Ok(match msg {
            _ if model.place != Place::Run => return None,
            Msg::Selection(msg) => injection::select(model, msg.clone()),
            Msg::Fault(msg) => injection::inject(model, msg.clone()),
            Msg::Edit(EditMsg::Undone) => update::edit(model, runs::undo),
            Msg::Edit(EditMsg::Redone) => update::edit(model, runs::redo),
            Msg::Export(ExportMsg::SaveAsked) => share::save(model),
            Msg::DialogOpened { dialog: Dialog::Request { .. } } => refuse_edit(model),
            _ => return None,
        }))
    }

    fn view(&self, part: Part, ui: &UiContext, model: &Model) -> Option<Html> {
        Some(match part {
            Part::Screen => setup::page(ui, model),
            Part::Column(context) => results::results(context),
            Part::Toolbar(context) => tools::toolbar(context),
            Part::Menu(context) => tools::menu(context),
            Part::Tab(Tab::Setup, context) => faults_panel::faults_and_options(context),
            Part::Tab(_, context) => stderr::stderr(context),
            Part::Share => share::section(ui, model),
            Part::Dialog | Part::AboveRun | Part::Events(_) => return None,
        })
    }

    fn link(&self, model: &Model) -> Option<Result<String, LocalizedText>> {
        Some(share::link(model))
    }

    /// A test that waits for its module is ready.
    fn status(&self, model: &Model) -> Status {
        let is_ready = !is_opening(model);
        Status {
            height: is_ready.then_some(HEIGHT_WITHOUT_RUN),
            is_ready,
            has_input: State::of(model).is_some(),
            ..Status::default()
        }
    }
}
