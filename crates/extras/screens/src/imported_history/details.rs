//! The details panel of a history: the selected operation, the operations that prove the violation,
//! and the surrounding lines of the file.

use splitbrain_base::lang::StaticText;
use splitbrain_draw::memo::memo;
use splitbrain_import::history::read::{End, Form, Format, Operation, Place};
use splitbrain_import::history::view::accesses::accesses;
use splitbrain_import::history::view::lines::{Line, lines_around};
use splitbrain_import::history::view::proof::{Proof, answer, value_text};
use splitbrain_page::state::model::Model;
use splitbrain_page::state::sharing::Copied;
use splitbrain_page::ui::context::UiContext;
use yew::prelude::*;

use crate::imported_history::msg::HistoryMsg;
use crate::imported_history::opened::{Judged, View};
use crate::imported_history::strings as words;

/// The number of lines shown on each side of the selected operation's response.
const LINES: u32 = 8;

#[derive(PartialEq)]
struct DetailsProps {
    ui: UiContext,
    view: View,
    is_copied: bool,
}

pub fn details(ui: &UiContext, model: &Model, view: &View) -> Html {
    let is_copied = model.copied == Some(Copied::Test);
    memo(draw, DetailsProps { ui: ui.clone(), view: view.clone(), is_copied })
}

fn draw(props: &DetailsProps) -> Html {
    let DetailsProps { ui, view, is_copied } = props;
    // List a proof only if it has several operations. A lone response is wrong because of the rest
    // of the history.
    let several = view.proof().filter(|proof| proof.operations.len() > 1);
    html! {
        <aside class="right history-details" data-scroll="y" aria-label={ui.t(words::OPERATION)}>
            if let Some(at) = view.operation {
                { operation(ui, view, at) }
            } else {
                <h2>{ ui.t(words::OPERATION) }</h2>
                <p class="hint">{ ui.t(words::PICK_ONE) }</p>
            }
            { several.map(|proof| proof_list(ui, view, proof, *is_copied)).unwrap_or_default() }
            if let Some(picked) = view.operation {
                { memo(lines, LinesProps { ui: ui.clone(), judged: view.judged.clone(), picked }) }
            }
        </aside>
    }
}

fn operation(ui: &UiContext, view: &View, at: usize) -> Html {
    let operation = &view.judged.history.operations[at];
    let is_culprit = view.proof().is_some_and(|proof| proof.operation == at);
    let row = |name: StaticText, value: String| {
        html! { <div><dt>{ ui.t(name) }</dt><dd>{ value }</dd></div> }
    };
    let has_output = matches!(operation.end, End::Ok(_)) && operation.output != operation.input;

    html! {
        <>
            <h2>{ ui.t(words::OPERATION) }</h2>
            <div class="card">
                <h3>
                    <b>{ format!("process {}", operation.process) }</b>
                    <span>{ operation.function.clone() }</span>
                    if is_culprit {
                        <span class="tag alarm">{ ui.t(words::UNEXPLAINED) }</span>
                    } else if operation.end == End::Unknown {
                        <span class="tag">{ ui.t(words::NO_ANSWER) }</span>
                    } else if matches!(operation.end, End::Failed(_)) {
                        <span class="tag">{ ui.t(words::FAILED) }</span>
                    }
                </h3>
                <dl>
                    if let Some(key) = &operation.key {
                        { row(words::KEY, key.to_string()) }
                    }
                    if operation.input != Form::Nil {
                        { row(words::WROTE, operation.input.to_string()) }
                    }
                    if has_output {
                        { row(words::WAS_TOLD, value_text(operation)) }
                    }
                    { row(words::ASKED, view.judged.when(operation.asked)) }
                    if let Some(answered) = answer(operation) {
                        { row(words::ANSWERED, view.judged.when(answered)) }
                    }
                </dl>
                <button
                    type="button" class="small"
                    onclick={ui.on_click(HistoryMsg::OperationEnlarged)}
                >
                    { ui.t(words::ENLARGE) }{ " " }<kbd>{ "Enter" }</kbd>
                </button>
            </div>
        </>
    }
}

/// Returns the number that identifies an event in its file: its line, or its ordinal if events
/// share a line.
fn number(judged: &Judged, place: Place) -> i64 {
    let places = &judged.source().places;
    places.number_of(place).unwrap_or(places.locate(place.line).1.into())
}

fn picks(ui: &UiContext, operation: usize) -> Callback<MouseEvent> {
    let operation = Some(operation);
    ui.on_click(HistoryMsg::OperationPicked { operation })
}

/// Formats all reads and writes of an operation.
fn texts(operation: &Operation) -> String {
    let texts: Vec<String> = accesses(operation).into_iter().map(|access| access.text).collect();
    texts.join(" ")
}

fn proof_list(ui: &UiContext, view: &View, proof: &Proof, is_copied: bool) -> Html {
    let operations = &view.judged.history.operations;
    let rows = proof.operations.iter().map(|at| {
        let operation = &operations[*at];
        let is_picked = view.operation == Some(*at);
        html! {
            <li class={classes!(is_picked.then_some("selected"))}>
                <button type="button" class="quiet" onclick={picks(ui, *at)}>
                    <span class="mono">{ number(&view.judged, operation.asked) }</span>
                    <b>{ &operation.process }</b>
                    <span class="mono">
                        { format!("{} {}", operation.function, texts(operation)) }
                    </span>
                </button>
            </li>
        }
    });

    let lines = proof.operations.iter().map(|at| operations[*at].asked.line);
    // Lines can be copied only from a format with one event or operation per line.
    let has_lines = lines.clone().zip(lines.skip(1)).all(|(line, next)| line != next)
        && matches!(
            view.judged.source().format,
            Some(Format::Events | Format::Log | Format::Operations)
        );
    let label = if is_copied { words::COPIED } else { words::COPY_TEST };

    html! {
        <>
            <h2>
                { words::suffice(proof.operations.len(), ui.lang) }
                if has_lines {
                    <button
                        type="button" class="small"
                        onclick={ui.on_click(HistoryMsg::ProofCopied)}
                    >
                        { ui.t(label) }
                    </button>
                }
            </h2>
            <ol class="history-lines">{ for rows }</ol>
        </>
    }
}

#[derive(PartialEq)]
struct LinesProps {
    ui: UiContext,
    judged: Judged,
    picked: usize,
}

fn lines(props: &LinesProps) -> Html {
    let LinesProps { ui, judged, picked } = props;
    let operation = &judged.history.operations[*picked];
    let place = answer(operation).unwrap_or(operation.asked);

    let rows = lines_around(judged, place.event, LINES).into_iter().map(|line: Line| {
        let is_picked = line.operation == *picked;
        let class = if is_picked && line.at.event == place.event {
            "selected here"
        } else if is_picked {
            "selected"
        } else if line.at.event > place.event {
            "later"
        } else {
            ""
        };
        html! {
            <li {class}>
                <button type="button" class="quiet" onclick={picks(ui, line.operation)}>
                    <span class="mono">{ number(judged, line.at) }</span>
                    <b>{ line.process }</b>
                    <span class="mono">{ line.text }</span>
                </button>
            </li>
        }
    });

    html! {
        <>
            <h2>{ ui.t(words::LINES) }</h2>
            <ol class="history-lines">{ for rows }</ol>
        </>
    }
}
