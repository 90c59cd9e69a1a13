//! The results of a query, as the options of the field's list.

use std::sync::OnceLock;

use splitbrain_base::lang::StaticText;
use splitbrain_search::{Answer, Fit, Hit, Index, Kind, Scope, Target};
use yew::prelude::*;

use crate::features::search::field::option_id;
use crate::features::search::strings as words;
use crate::state::msg::Msg;
use crate::state::search::{SearchMsg, SearchState};
use crate::ui::context::{SearchResults, UiContext};
use crate::ui::strings::sentences;

/// Enough for every story of one protocol.
const RESULTS_MAX: usize = 40;

static INDEX: OnceLock<Index> = OnceLock::new();

/// `active` is attached to the option that Enter opens.
pub fn results(ui: &UiContext, state: &SearchState, active: &NodeRef) -> SearchResults {
    let docs = ui.platform.docs();
    let scope = if docs.is_some() { Scope::Everything } else { Scope::WithoutDocs };
    let answer = INDEX.get_or_init(Index::new).search(&state.query, scope);
    let count = answer.hits.len().min(RESULTS_MAX);
    let options = answer.hits[..count].iter().enumerate().map(|(position, hit)| {
        let active = (position == state.active).then_some(active);
        option(ui, hit, docs.as_deref().unwrap_or_default(), position, active)
    });
    SearchResults { count, options: options.collect(), status: status(ui, &answer, count) }
}

fn status(ui: &UiContext, answer: &Answer, shown: usize) -> String {
    if let Some(subject) = answer.not_covered {
        return words::not_covered(ui.t(subject), ui.lang);
    }
    if answer.hits.is_empty() {
        return ui.t(words::NOTHING_FOUND).to_string();
    }
    let mut sentences = Vec::new();
    sentences.extend(answer.read_as.iter().map(|query| words::read_as(query, ui.lang)));
    if answer.hits.iter().all(|hit| hit.fit != Fit::Full) {
        sentences.push(ui.t(words::NO_FULL_MATCH).to_string());
    }
    let protocols: Vec<&str> = answer.protocols.iter().map(|name| ui.t(*name)).collect();
    sentences.push(words::count(shown, answer.hits.len(), &protocols, ui.lang));
    sentences.join(ui.t(StaticText::new(" ", "")))
}

fn option(
    ui: &UiContext,
    hit: &Hit,
    docs: &str,
    position: usize,
    active: Option<&NodeRef>,
) -> Html {
    let entry = &hit.entry;
    let address = match entry.target {
        Target::Page(fragment) => Some(format!("#{fragment}")),
        Target::Docs(section) => Some(sentences::chapter(docs, ui.t(section), ui.lang)),
        Target::FilePicker => None,
    };
    let (send, picks_file) = (ui.send.clone(), address.is_none());
    let on_click = Callback::from(move |_: MouseEvent| {
        send.emit(SearchMsg::Left.into());
        if picks_file {
            send.emit(Msg::FileAsked);
        }
    });
    let fit = match hit.fit {
        Fit::Full => None,
        Fit::Partial => Some(words::PARTIAL),
        Fit::Related => Some(words::RELATED),
    };
    let labels = [ui.t(entry.context), ui.t(kind_name(entry.kind))];
    let labels: Vec<&str> = labels.into_iter().filter(|label| !label.is_empty()).collect();
    html! {
        <li role="none">
            <a
                ref={active.cloned().unwrap_or_default()} id={option_id(position)} role="option"
                tabindex="-1" aria-selected={active.is_some().to_string()} href={address}
                onclick={on_click}
            >
                <b>{ ui.t(entry.title) }</b>
                <small>
                    if let Some(fit) = fit {
                        <i>{ ui.t(fit) }</i>
                    }
                    { labels.join(" · ") }
                </small>
                <span>{ ui.t(entry.summary) }</span>
            </a>
        </li>
    }
}

fn kind_name(kind: Kind) -> StaticText {
    match kind {
        Kind::Story => words::STORY,
        Kind::Challenge => words::CHALLENGE,
        Kind::Exercise => words::EXERCISE,
        Kind::Sandbox => words::SANDBOX,
        Kind::Run => words::RUN,
        Kind::Tool => words::TOOL,
        Kind::Docs => words::DOCS,
        Kind::Question => words::QUESTION,
    }
}
