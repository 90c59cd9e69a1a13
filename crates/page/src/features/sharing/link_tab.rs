//! Share's tab for the link: what its reader sees first, and the files and exports of the run.

use splitbrain_base::lang::StaticText;
use splitbrain_draw::memo::memo;
use splitbrain_presentation::export::Format;
use splitbrain_scenario::problem::TEXT_LEN_MAX;
use yew::prelude::*;

use crate::features::sharing::embeds::qr;
use crate::features::sharing::props::ShareProps;
use crate::features::sharing::{address, moments, strings as words};
use crate::state::msg::Msg;
use crate::state::sharing::{Copied, ExportMsg, Heading};
use crate::state::story::WritingMsg;
use crate::ui::context::UiContext;
use crate::ui::strings::{self, sentences};

/// The link lengths above which mail programs break links, and chat apps split messages.
const MAIL_LEN_MAX: usize = 2_000;
const CHAT_LEN_MAX: usize = 4_000;

const EXPORTS: [(Format, StaticText); 5] = [
    (Format::Mermaid, words::EXPORT_MERMAID),
    (Format::ShiViz, words::EXPORT_SHIVIZ),
    (Format::Itf, words::EXPORT_ITF),
    (Format::Events, words::EXPORT_EVENTS),
    (Format::History, words::EXPORT_HISTORY),
];

pub fn link_tab(props: &ShareProps) -> Html {
    let ui = &props.ui;
    // There is room for it without the fields, and need for it if the link lacks something.
    let shows_more = props.heading.is_none() || props.link.is_err() || props.is_outdated;
    html! {
        <>
            if props.link.is_ok() {
                <p class="hint">{ ui.t(words::AS_IT_IS) }</p>
            }
            if let Some((heading, revision)) = props.heading.clone() {
                { memo(heading_fields, Fields { ui: ui.clone(), heading, revision }) }
            }
            { link_with_buttons(props) }
            { for props.of_tool.clone() }
            <details class="more-ways" open={shows_more}>
                <summary>{ ui.t(words::MORE_WAYS) }</summary>
                { save_button(props) }
                if !props.is_diagram {
                    { export_buttons(props) }
                }
                if let Ok(link) = &props.link && !props.is_playing {
                    { qr(ui, link) }
                }
                <p class="hint">{ ui.t(words::NOTHING_UPLOADED) }</p>
            </details>
        </>
    }
}

/// The fields are drawn again only for another `revision`. A drawing that lags behind the keys
/// would discard what has been typed since.
struct Fields {
    ui: UiContext,
    heading: Heading,
    revision: u32,
}

impl PartialEq for Fields {
    fn eq(&self, other: &Fields) -> bool {
        (&self.ui, self.revision) == (&other.ui, other.revision)
    }
}

fn heading_fields(Fields { ui, heading, .. }: &Fields) -> Html {
    let field = |label, name: &'static str, hint, value: &str, typed: fn(String) -> WritingMsg| {
        let platform = ui.platform.clone();
        let oninput = ui.send.reform(move |event: InputEvent| typed(platform.value(&event)).into());
        let onchange = ui.send.reform(|_: Event| WritingMsg::HeadingLeft.into());
        html! {
            <label>
                { ui.t(label) }
                <textarea
                    {name} rows="2" maxlength={TEXT_LEN_MAX.to_string()} placeholder={ui.t(hint)}
                    value={value.to_string()} {oninput} {onchange}
                />
            </label>
        }
    };
    let Heading { question, answer } = heading;
    let asked = |text| WritingMsg::QuestionTyped { text };
    let answered = |text| WritingMsg::AnswerTyped { text };
    html! {
        <div class="heading-fields">
            { field(words::QUESTION, "question", words::QUESTION_HINT, question, asked) }
            { field(words::OWN_ANSWER, "answer", words::ANSWER_HINT, answer, answered) }
        </div>
    }
}

fn link_with_buttons(props: &ShareProps) -> Html {
    let ShareProps { ui, site, quotation, .. } = props;
    let link = match &props.link {
        Ok(link) => link,
        Err(why) => return html! { <p class="reason">{ ui.localized(why) }</p> },
    };
    let copy_link = ExportMsg::LinkCopied { site: site.clone() };
    let copy_quotation = ExportMsg::QuotationCopied { site: site.clone() };
    html! {
        <>
            { moments::field(ui, &props.moments) }
            if props.skips_predictions {
                <p class="hint skipped">{ ui.t(words::SKIPS_PREDICTIONS) }</p>
            }
            <div class="buttons copy-buttons">
                { copy_button(props, (words::COPY_LINK, "primary"), link, copy_link) }
                if let Some(text) = quotation {
                    { copy_button(props, (words::COPY_WITH_ANSWER, ""), text, copy_quotation) }
                }
            </div>
            <input
                type="text" class="mono shared-link" readonly={true} spellcheck="false"
                aria-label={ui.t(words::LINK)} value={link.clone()}
            />
            { cautions(ui, link) }
        </>
    }
}

fn copy_button(
    ShareProps { ui, heading, copied, .. }: &ShareProps,
    (label, class): (StaticText, &'static str),
    text: &str,
    copy: ExportMsg,
) -> Html {
    // A tap on a button need not leave the field that is being typed in.
    let save = heading.is_some().then_some(Msg::Writing(WritingMsg::HeadingLeft));
    let send = ui.send.clone();
    let onclick = move |_| {
        for msg in save.clone().into_iter().chain([copy.clone().into()]) {
            send.emit(msg);
        }
    };
    let label = if *copied == Some(Copied::text(text)) { words::COPIED } else { label };
    html! { <button type="button" {class} {onclick}>{ ui.t(label) }</button> }
}

/// Says if a link opens only on this computer, or is too long for some programs.
pub fn cautions(ui: &UiContext, link: &str) -> Html {
    let verdict = if link.len() > CHAT_LEN_MAX { words::LEN_CHAT } else { words::LEN_MAIL };
    let stop = ui.t(StaticText::new(": ", "："));
    html! {
        <>
            if address::is_local(link) {
                <p class="hint local">{ ui.t(words::LOCAL) }</p>
            }
            if link.len() > MAIL_LEN_MAX {
                <div class="length">
                    <svg
                        class="gauge" viewBox="0 0 100 4" preserveAspectRatio="none"
                        aria-hidden="true"
                    >
                        <rect class="track" width="100" height="4" />
                        <rect
                            class="fill" height="4"
                            width={(link.len() * 100 / CHAT_LEN_MAX).min(100).to_string()}
                        />
                    </svg>
                    <small>
                        { sentences::characters(link.len(), ui.lang) }{ stop }{ ui.t(verdict) }
                    </small>
                </div>
            }
        </>
    }
}

fn save_button(props: &ShareProps) -> Html {
    let ui = &props.ui;
    let label = if props.imported { words::SAVE_TRACE } else { strings::SAVE_FILE };
    html! {
        if props.of_tool.is_none() {
            <div class="buttons">
                <button type="button" onclick={ui.on_click(ExportMsg::SaveAsked)}>
                    { ui.t(label) }
                </button>
            </div>
        }
    }
}

fn export_buttons(ShareProps { ui, imported, copied, .. }: &ShareProps) -> Html {
    html! {
        <fieldset class="buttons">
            <legend>{ ui.t(words::EXPORT) }</legend>
            { for exports(*imported).map(|(format, label)| html! {
                <button type="button" onclick={ui.on_click(ExportMsg::ExportAsked { format })}>
                    { ui.t(label) }
                </button>
            }) }
            { copy_diagram(ui, *copied) }
        </fieldset>
    }
}

fn copy_diagram(ui: &UiContext, copied: Option<Copied>) -> Html {
    let is_copied = copied == Some(Copied::Diagram);
    html! {
        <button type="button" onclick={ui.on_click(ExportMsg::DiagramCopied)}>
            { ui.t(if is_copied { words::COPIED } else { words::COPY_MERMAID }) }
        </button>
    }
}

/// The export formats that make sense for a run or an imported trace.
fn exports(imported: bool) -> impl Iterator<Item = (Format, StaticText)> {
    EXPORTS.into_iter().filter(move |(format, _)| !imported || format.is_of_traces())
}
