//! The messages that the chunk `editing` handles: selecting, editing, exploring, import and export.

use crate::code;
use crate::comparison;
use crate::editor;
use crate::edits;
use crate::experiments;
use crate::explorer;
use crate::faults;
use crate::gallery::{DemoMsg, demo};
use crate::grid;
use crate::imported_history;
use crate::imported_trace;
use crate::lanes;
use crate::model::{Dialog, Model};
use crate::msg::{Cmd, Msg};
use crate::panels;
use crate::ring;
use crate::search;
use crate::selection;
use crate::sharing::import_export;
use crate::story::state::StoryMsg;
use crate::story::update::switch_presentation;
use crate::story::writing;

/// Applies a message that [`crate::update::update`] gave back.
pub fn update(model: &mut Model, msg: Msg) -> Vec<Cmd> {
    let generation = model.generation;
    let cmds = code::route::update(model, msg).unwrap_or_else(|msg| route(model, msg));
    if model.generation != generation {
        panels::update::after_edit(model);
    }
    cmds
}

fn route(model: &mut Model, msg: Msg) -> Vec<Cmd> {
    match msg {
        Msg::LinkArrived { .. }
        | Msg::LinkPasted { .. }
        | Msg::FileRead { .. }
        | Msg::FilesRead { .. } => import_export::open(model, msg),
        Msg::Demo(DemoMsg::Opened) => demo::open(model),
        Msg::CopyAsked { text, what } => vec![Cmd::Copy { text, what }],
        Msg::FileAsked => vec![Cmd::PickFile],
        Msg::Story(StoryMsg::PresentationSwitched) => {
            writing::update::after_draft(model, switch_presentation)
        }
        Msg::Export(msg) => import_export::update(model, msg),
        Msg::DialogOpened { dialog: Dialog::Share } => {
            writing::update::after_draft(model, |model| open_dialog(model, Dialog::Share))
        }
        Msg::DialogOpened { dialog } => open_dialog(model, dialog),
        Msg::DialogClosed => {
            search::update::leave(model);
            (model.dialog, model.copied) = (None, None);
            Vec::new()
        }
        Msg::Selection(msg) => selection::update::update(model, msg),
        Msg::Panel(msg) => {
            panels::update::update(model, msg);
            Vec::new()
        }
        Msg::Lane(msg) => {
            lanes::update::update(model, msg);
            Vec::new()
        }
        Msg::Side(msg) => comparison::update::update(model, msg),
        Msg::Fault(msg) => faults::update::update(model, msg),
        Msg::Grid(msg) => grid::update::update(model, msg),
        Msg::Ring(msg) => ring::update::update(model, msg),
        Msg::ImportedTrace(msg) => imported_trace::open::update(model, msg),
        Msg::ImportedHistory(msg) => imported_history::open::update(model, msg),
        Msg::Experiment(msg) => experiments::route::update(model, msg),
        // All other messages concern a scenario.
        _ if model.is_imported() => Vec::new(),
        Msg::Explorer(msg) => explorer::update::update(model, msg),
        Msg::Edit(msg) => edits::update::update(model, msg),
        Msg::Writing(msg) if model.editable() => writing::update::update(model, msg),
        Msg::Editor(msg) if model.editable() => editor::update::update(model, msg),
        _ => Vec::new(),
    }
}

fn open_dialog(model: &mut Model, dialog: Dialog) -> Vec<Cmd> {
    model.playback.playing = false;
    model.selection.menu = None;
    model.copied = None;
    model.notices.problem = model.notices.problem.take().filter(|_| !model.is_open());
    model.dialog = Some(dialog);
    Vec::new()
}
