//! Banners: messages above the page that leave it usable.

use splitbrain_presentation::player::LocalizedText;
use yew::prelude::*;

use crate::context::UiContext;
use crate::notices::NoticeMsg;
use crate::notices::strings as words;
use crate::strings;

#[derive(PartialEq)]
pub struct BannerProps {
    pub ui: UiContext,
    pub text: LocalizedText,
}

pub fn banner(props: &BannerProps) -> Html {
    let ui = &props.ui;
    html! {
        <div class="banner" role="status">
            <p>{ ui.localized(&props.text) }</p>
            <button type="button" class="small" onclick={ui.on_click(NoticeMsg::BannerClosed)}>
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
    html! {
        <div class="banner" role="alert">
            <p>{ ui.t(words::NOT_FETCHED) }</p>
            <button type="button" class="small" onclick={ui.on_click(NoticeMsg::FetchedAgain)}>
                { ui.t(words::FETCH_AGAIN) }
            </button>
            if props.has_run {
                <button type="button" class="small" onclick={ui.on_click(NoticeMsg::FetchGivenUp)}>
                    { ui.t(strings::CLOSE) }
                </button>
            }
        </div>
    }
}
