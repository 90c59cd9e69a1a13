//! The page of a test that has no run yet: it asks for a module, or for the options.

use splitbrain_page::features::notices::banner::banner;
use splitbrain_page::features::panels::header;
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::Msg;
use splitbrain_page::state::options::Layer;
use splitbrain_page::ui::context::UiContext;
use splitbrain_page::ui::strings::{self, sentences};
use splitbrain_runner::worker::Job;
use yew::prelude::*;

use crate::code::form_view::options_form;
use crate::code::state::State;
use crate::code::status::status;
use crate::code::work::Module;
use crate::code::{address, example, remembered_list, strings as words, styles};

const BUILD_COMMANDS: [(&str, &str); 2] = [
    ("Go", "GOOS=wasip1 GOARCH=wasm go build -o node.wasm"),
    ("Rust", "cargo build --release --target wasm32-wasip1-threads"),
];

pub fn page(ui: &UiContext, model: &Model) -> Html {
    let Some(state) = State::of(model) else { return Html::default() };
    let body = match (&state.awaited, &state.module) {
        (None, Some(module)) => options(ui, model, state, module),
        _ if state.work.is_some() => html! { <h1>{ ui.t(words::TITLE) }</h1> },
        (Some(link), _) => missing_module(ui, model, &link.job),
        (None, None) => invitation(ui, state),
    };
    html! {
        <>
            { styles() }
            if model.layer() == Layer::Full {
                { top(ui, model) }
            }
            { banner(ui, model) }
            <main class="test-setup" data-scroll="y">
                <div>
                    if state.lacks_jspi {
                        <p class="why" role="alert">{ ui.t(words::NO_JSPI) }</p>
                    }
                    { body }
                    { status(ui, state) }
                </div>
            </main>
        </>
    }
}

fn top(ui: &UiContext, model: &Model) -> Html {
    let title = html! { <div class="crumb"><b>{ ui.t(words::YOUR_CODE) }</b></div> };
    header::top(ui, model.settings.layout, header::Parts { title, ..Default::default() })
}

fn choose_file(ui: &UiContext) -> Html {
    html! {
        <p class="drop">
            <button type="button" class="primary" onclick={ui.on_click(Msg::FileAsked)}>
                { ui.t(strings::OPEN_FILE) }
            </button>
            { ui.t(words::OR_DROP) }
        </p>
    }
}

fn invitation(ui: &UiContext, state: &State) -> Html {
    let guide = ui.platform.docs().map(|docs| sentences::chapter(&docs, "your-code", ui.lang));
    html! {
        <>
            <h1>{ ui.t(words::TITLE) }</h1>
            <p class="lead">{ ui.t(words::LEAD) }</p>
            { choose_file(ui) }
            <p class="hint">{ ui.t(words::STAYS_HERE) }</p>
            { example::offer(ui) }
            { remembered_list::list(ui, &state.remembered) }
            <h2>{ ui.t(words::BUILD_A_MODULE) }</h2>
            <dl class="builds">
                for (language, command) in BUILD_COMMANDS {
                    <dt>{ language }</dt>
                    <dd><code>{ command }</code></dd>
                }
            </dl>
            if let Some(href) = guide {
                <p><a {href}>{ ui.t(words::READ_GUIDE) }</a></p>
            }
        </>
    }
}

fn missing_module(ui: &UiContext, model: &Model, job: &Job) -> Html {
    let hash = job.program.module_hash.clone().unwrap_or_default();
    html! {
        <>
            <h1>{ words::needs(&job.program.path, ui.lang) }</h1>
            <p>{ words::scenario(job, ui.lang) }</p>
            <p>{ ui.t(words::NEEDS_WHY) }{ " " }<code>{ hash }</code></p>
            { choose_file(ui) }
            <p class="hint">{ ui.t(words::NEEDS_OTHERWISE) }</p>
            if !model.options.embed {
                <p><a href={format!("#{}", address::ADDRESS)}>{ ui.t(words::START_OVER) }</a></p>
            }
        </>
    }
}

fn options(ui: &UiContext, model: &Model, state: &State, module: &Module) -> Html {
    html! {
        <>
            <h1>{ &module.name }</h1>
            <p class="hint">{ ui.t(words::MODULE_HASH) }{ " " }<code>{ &module.hash }</code></p>
            <p>{ ui.t(words::ASK_OPTIONS) }</p>
            { options_form(ui, model, state) }
        </>
    }
}
