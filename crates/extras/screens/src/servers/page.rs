//! The layout of the view: the form beside the answer, or above it on a phone.

use splitbrain_page::features::notices::banner::banner;
use splitbrain_page::features::panels::header;
use splitbrain_page::features::ring::strings::YOUR_SERVERS;
use splitbrain_page::features::sharing::embeds::{Copyable, copyable};
use splitbrain_page::features::story::course;
use splitbrain_page::state::model::Model;
use splitbrain_page::state::sharing::Copied;
use splitbrain_page::ui::context::UiContext;
use splitbrain_page::ui::strings::sentences;
use splitbrain_servers::link::ADDRESS;
use yew::prelude::*;

use crate::servers::answer_view::answer;
use crate::servers::form_view::form;
use crate::servers::state::{Servers, shown};
use crate::servers::strings as words;

const STYLES: &str = concat!(
    include_str!("../../../../../www/styles/ring.css"),
    include_str!("../../../../../www/styles/servers.css"),
);

pub fn page(ui: &UiContext, model: &Model) -> Html {
    let Some(servers) = shown(model) else { return Html::default() };
    let title = html! { <div class="crumb"><b>{ ui.t(YOUR_SERVERS) }</b></div> };
    let parts = header::Parts { title, ..Default::default() };
    let manual = ui.platform.docs().map(|docs| sentences::chapter(&docs, "your-servers", ui.lang));
    html! {
        <>
            <style>{ AttrValue::Static(STYLES) }</style>
            { header::top(ui, model.settings.layout, parts) }
            { course::way_back(ui, model, ADDRESS) }
            { banner(ui, model) }
            <main class="your-servers">
                <div class="servers-form">
                    <h1>{ ui.t(words::TITLE) }</h1>
                    <p class="hint">
                        { ui.t(words::INTRO) }{ " " }
                        if let Some(href) = manual {
                            <a {href} target="_blank">{ ui.t(words::FORMATS) }</a>
                        }
                    </p>
                    { form(ui, servers) }
                </div>
                <section class="servers-result" aria-label={ui.t(words::RESULT)}>
                    { answer(ui, servers) }
                    { link(ui, servers, model.copied) }
                </section>
            </main>
        </>
    }
}

fn link(ui: &UiContext, servers: &Servers, copied: Option<Copied>) -> Html {
    let field = Copyable { ui, label: words::LINK, rows: 1, copied };
    html! {
        if let Some(payload) = &servers.reading.link {
            { copyable(&field, &format!("{}#{payload}", ui.platform.address())) }
            <p class="hint">{ ui.t(words::LINK_HINT) }</p>
        } else if servers.reading.errors.is_empty() {
            <p class="hint">{ ui.t(words::NO_LINK) }</p>
        }
    }
}
