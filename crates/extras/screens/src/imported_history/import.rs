//! The page shown without a history: how to open one, examples, and the last file's parse error.

use splitbrain_base::lang::LocalizedText;
use splitbrain_page::state::msg::Msg;
use splitbrain_page::ui::context::UiContext;
use yew::prelude::*;

use crate::imported_history::examples::EXAMPLES;
use crate::imported_history::msg::HistoryMsg;
use crate::imported_history::opened::Opened;
use crate::imported_history::options::fields;
use crate::imported_history::strings as words;

const PORCUPINE: &str =
    r#"{"ClientId": 0, "Input": {"Op": "get"}, "Call": 10, "Output": 3, "Return": 20}"#;

pub fn import(ui: &UiContext, failed: Option<(&Opened, &LocalizedText)>) -> Html {
    let examples = EXAMPLES.iter().enumerate().map(|(example, one)| {
        let msg = Msg::from(HistoryMsg::ExampleOpened { example });
        html! {
            <li>
                <button type="button" onclick={ui.on_click(msg)}>
                    <b>{ ui.t(one.title) }</b>
                    <span>{ ui.t(one.description) }</span>
                </button>
            </li>
        }
    });

    let formats = [
        (words::FORMAT_JEPSEN, "{:process 0, :type :invoke, :f :read, :value nil}"),
        (words::FORMAT_KNOSSOS, "INFO  jepsen.util - 0  :ok  :read  3"),
        (words::FORMAT_JSON, "{\"process\": 0, \"type\": \"ok\", \"f\": \"read\", \"value\": 3}"),
        (words::FORMAT_PORCUPINE, PORCUPINE),
    ];
    let formats = formats.into_iter().map(|(name, line)| {
        html! {
            <li>{ ui.t(name) }<code>{ line }</code></li>
        }
    });

    html! {
        <main class="history-import" data-scroll="y">
            <div>
                if let Some((opened, why)) = failed {
                    <div class="history-failed" role="alert">
                        <b>{ format!("{}: {}", opened.name, ui.t(words::NOT_READ)) }</b>
                        <p>{ ui.localized(why).to_string() }</p>
                        if opened.files.names().len() > 0 {
                            { fields(ui, opened, true) }
                        }
                    </div>
                }
                <h1>{ ui.t(words::TITLE) }</h1>
                <p class="lead">{ ui.t(words::LEAD) }</p>
                <p class="open">
                    <button type="button" class="primary" onclick={ui.on_click(Msg::FileAsked)}>
                        { ui.t(words::OPEN_FILE) }
                    </button>
                    { ui.t(words::DROP) }
                </p>
                <p class="hint">{ ui.t(words::STAYS) }</p>
                <h2>{ ui.t(words::TRY) }</h2>
                <ul class="examples">{ for examples }</ul>
                <h2>{ ui.t(words::FORMATS) }</h2>
                <ul class="formats">{ for formats }</ul>
            </div>
        </main>
    }
}
