//! The header of the front door and the gallery: name, search, settings.

use yew::prelude::*;

use crate::context::{LoadedViews, UiContext};
use crate::controls::icon::{Icon, picture};
use crate::gallery::SearchMsg;
use crate::gallery::strings as words;
use crate::model::Model;
use crate::panels::header;
use crate::settings::Layout;

pub fn top(ui: &UiContext, model: &Model, loaded: LoadedViews) -> Html {
    let narrow = model.settings.layout == Layout::Narrow;
    html! {
        <header class="top">
            { header::mark(ui, narrow) }
            {
                match loaded.gallery {
                    Some(views) => (views.search)(ui, model),
                    None => search_button(ui),
                }
            }
            <span class="grow" />
            if !narrow {
                { header::settings(ui, model.settings.theme) }
            }
            { header::more(ui) }
        </header>
    }
}

/// Looks like the search, whose chunk it asks for.
fn search_button(ui: &UiContext) -> Html {
    html! {
        <button type="button" class="find" onclick={ui.on_click(SearchMsg::Asked)}>
            { picture(Icon::Search) }
            <span>{ ui.t(words::SEARCH_HINT) }</span>
            <kbd>{ "/" }</kbd>
        </button>
    }
}
