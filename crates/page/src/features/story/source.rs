//! The sources of a story about a real system, and how its run differs from what happened.

use splitbrain_scenario::gallery::Source;
use yew::prelude::*;

use crate::features::story::strings as words;
use crate::ui::context::UiContext;

pub fn source(ui: &UiContext, source: Option<&Source>) -> Html {
    let Some(source) = source else { return Html::default() };
    let links = source.links.iter().enumerate().map(|(index, (title, address))| {
        html! {
            <>
                if index > 0 { { " · " } }
                <a href={*address} target="_blank" rel="noopener">{ *title }</a>
            </>
        }
    });
    html! {
        <p class="story-source">
            { ui.t(words::SOURCE) }{ for links }{ " — " }{ ui.t(source.difference) }
        </p>
    }
}
