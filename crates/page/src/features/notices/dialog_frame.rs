//! The frame of the page's dialogs.

use splitbrain_base::lang::StaticText;
use yew::prelude::*;

use crate::features::notices::banner::{FailedDownloadProps, failed_download};
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::ui::context::UiContext;
use crate::ui::controls::dialog::{self as frame, DialogProps, Width};

/// Wraps `body` in a dialog. A dialog hides the page's banner, so it reports failed downloads too.
pub fn framed(ui: &UiContext, model: &Model, title: StaticText, width: Width, body: Html) -> Html {
    let has_run = model.is_open();
    let children = html! {
        <>
            if model.notices.failed_download.is_some() {
                { failed_download(&FailedDownloadProps { ui: ui.clone(), has_run }) }
            }
            { body }
        </>
    };
    let title = ui.t(title);
    let close = Msg::DialogClosed;
    let props =
        DialogProps { ui: ui.clone(), id: "dialog", close, title: title.into(), width, children };
    frame::dialog(title, props)
}
