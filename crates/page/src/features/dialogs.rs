//! Opening and closing dialogs.

use crate::features::search;
use crate::features::sharing::preview;
use crate::features::story::writing::update::after_draft;
use crate::state::model::{Dialog, Model, Place};
use crate::state::msg::Cmd;
use crate::state::options::Layer;

pub fn open(model: &mut Model, dialog: Dialog) -> Vec<Cmd> {
    match dialog {
        Dialog::Share if model.sharing.is_some() => close(model),
        Dialog::Share if model.place == Place::Run && model.run().is_some() => {
            after_draft(model, share)
        }
        other => show(model, other),
    }
}

/// Opens Share for a run. Only a figure, which has no pane, needs a dialog for it.
fn share(model: &mut Model) -> Vec<Cmd> {
    let cmds = show(model, Dialog::Share);
    if model.layer() == Layer::Full {
        model.dialog = None;
    }
    preview::open(model);
    cmds
}

fn show(model: &mut Model, dialog: Dialog) -> Vec<Cmd> {
    model.playback.pause();
    model.selection.menu = None;
    model.copied = None;
    model.gif = None;
    if model.is_open() {
        model.notices.problem = None;
    }
    model.dialog = Some(dialog);
    Vec::new()
}

/// Closes the dialog, or else Share.
pub fn close(model: &mut Model) -> Vec<Cmd> {
    let closes_share = matches!(model.dialog, None | Some(Dialog::Share));
    let cmds = if closes_share { preview::close(model) } else { Vec::new() };
    search::update::leave(model);
    model.dialog = None;
    model.copied = None;
    model.gif = None;
    cmds
}
