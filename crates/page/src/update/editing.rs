//! The messages that the chunk `editing` handles: selecting, editing, exploring, import and export.

use crate::editor;
use crate::edits;
use crate::explorer;
use crate::imported_history;
use crate::imported_trace;
use crate::model::{Dialog, Model, Place};
use crate::msg::{Cmd, Msg};
use crate::page_cmd::PageCmd;
use crate::selection;
use crate::sharing::import_export;
use crate::story::state::StoryMsg;
use crate::story::update::switch_presentation;
use crate::story::writing;
use crate::update::open;

/// Applies a message that [`crate::update::update`] gave back.
pub fn update(model: &mut Model, msg: Msg) -> Vec<Cmd> {
    match msg {
        Msg::LinkArrived { .. }
        | Msg::LinkPasted { .. }
        | Msg::FileRead { .. }
        | Msg::FilesRead { .. } => import_export::open(model, msg),
        Msg::SearchAsked => search(model),
        Msg::CopyAsked { text, what } => vec![Cmd::Copy { text, what }],
        Msg::FileAsked => vec![Cmd::PickFile],
        Msg::FullscreenAsked => vec![Cmd::ToggleFullscreen],
        Msg::Story(StoryMsg::PresentationSwitched) => {
            writing::update::after_draft(model, switch_presentation)
        }
        Msg::SaveAsked => import_export::save(model),
        Msg::PictureAsked { of, png } => import_export::picture(model, of, png),
        Msg::ExportAsked { format } => import_export::export(model, format),
        Msg::DiagramCopied => import_export::copy_diagram(model),
        Msg::NodeClicked { .. }
        | Msg::MessageClicked { .. }
        | Msg::ArrowClicked { .. }
        | Msg::EventClicked { .. } => {
            let mut cmds = selection::update::update(model, msg);
            cmds.push(Cmd::Page(PageCmd::LeaveDrawing));
            cmds
        }
        Msg::DialogOpened { dialog: Dialog::Share } => {
            writing::update::after_draft(model, |model| selection::update::update(model, msg))
        }
        Msg::NodeSelected { .. }
        | Msg::Deselected
        | Msg::SidePicked { .. }
        | Msg::SideSwitched
        | Msg::MenuClosed
        | Msg::ViolationShown { .. }
        | Msg::RuleShown { .. }
        | Msg::PromisePicked { .. }
        | Msg::OrderSwitched
        | Msg::BreakSought
        | Msg::ToolPicked { .. }
        | Msg::TabPicked { .. }
        | Msg::LowerPanePicked { .. }
        | Msg::Ring(_)
        | Msg::DialogOpened { .. }
        | Msg::FaultFormOpened { .. }
        | Msg::DialogClosed => selection::update::update(model, msg),
        Msg::ImportedTrace(msg) => imported_trace::open::update(model, msg),
        Msg::ImportedHistory(msg) => imported_history::open::update(model, msg),
        // An imported trace can be searched, and nothing else.
        _ if model.imported_trace.is_some() => Vec::new(),
        Msg::Explorer(msg) => explorer::update::update(model, msg),
        Msg::Writing(_) if !model.editable() => Vec::new(),
        Msg::Writing(msg) => writing::update::update(model, msg),
        Msg::Editor(_) if !model.editable() => Vec::new(),
        Msg::Editor(msg) => editor::update::update(model, msg),
        _ => edits::update::update(model, msg),
    }
}

/// The search is on the front door and in the gallery.
fn search(model: &mut Model) -> Vec<Cmd> {
    model.searches += 1;
    if matches!(model.place, Place::Start | Place::Gallery) {
        return Vec::new();
    }
    let mut cmds = open::show_gallery(model);
    cmds.push(Cmd::ShowPayload { payload: open::GALLERY.to_string(), push: true });
    cmds
}
