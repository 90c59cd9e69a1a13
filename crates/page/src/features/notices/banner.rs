//! Banners: messages above the page that leave it usable.

use yew::prelude::*;

use crate::features::notices::strings as words;
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::notices::NoticeMsg;
use crate::ui::context::UiContext;
use crate::ui::strings;

pub fn banner(ui: &UiContext, model: &Model) -> Html {
    let Some(text) = &model.notices.banner else { return Html::default() };
    html! {
        <div class="banner" role="status">
            <p>{ ui.localized(text) }</p>
            <button type="button" class="small" onclick={on_click(ui, NoticeMsg::BannerClosed)}>
                { ui.t(strings::CLOSE) }
            </button>
        </div>
    }
}

#[derive(PartialEq)]
pub struct FailedDownloadProps {
    pub ui: UiContext,
    /// Whether a run is open, so that the banner can be closed.
    pub has_run: bool,
}

/// The banner after a failed download. The page goes on without that chunk.
pub fn failed_download(props: &FailedDownloadProps) -> Html {
    let ui = &props.ui;
    let (text, label) = if ui.platform.is_outdated() {
        (words::OUTDATED, words::RELOAD)
    } else {
        (words::NOT_FETCHED, words::FETCH_AGAIN)
    };
    html! {
        <div class="banner" role="alert">
            <p>{ ui.t(text) }</p>
            <button type="button" class="small" onclick={on_click(ui, NoticeMsg::FetchedAgain)}>
                { ui.t(label) }
            </button>
            if props.has_run {
                <button type="button" class="small" onclick={on_click(ui, NoticeMsg::FetchGivenUp)}>
                    { ui.t(strings::CLOSE) }
                </button>
            }
        </div>
    }
}

/// Unlike [`UiContext::on_click`], it clones no [`Msg`], whose code is not in the first download.
fn on_click(ui: &UiContext, msg: NoticeMsg) -> Callback<MouseEvent> {
    ui.send.reform(move |_| Msg::Notice(msg.clone()))
}
