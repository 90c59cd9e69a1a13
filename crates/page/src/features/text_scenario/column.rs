//! The column of Write, and the marks of its steps in the timeline.

use std::rc::Rc;

use splitbrain_base::lang::StaticText;
use splitbrain_base::prose::without_full_stop;
use splitbrain_draw::memo::memo;
use splitbrain_draw::timeline::{StepMark, Steps};
use splitbrain_render::destination::WRITE;
use splitbrain_scenario::text::Diagnostic;
use splitbrain_script::error::{Complaint, ScriptError, TextRange};
use splitbrain_sim::sort::sort_by_number;
use splitbrain_steps::EXAMPLES;
use yew::prelude::*;

use crate::features::editor;
use crate::features::editor::column::{reference, tabs};
use crate::features::editor::field::{Field, Line, Session, field};
use crate::features::editor::mistakes::line_link;
use crate::features::editor::width::{self, Width};
use crate::features::edits::undo;
use crate::features::sharing::embed_code::block;
use crate::features::sharing::strings::COPIED;
use crate::features::text_scenario::language::ScenarioLanguage;
use crate::features::text_scenario::reading::Reading;
use crate::features::text_scenario::strings as words;
use crate::state::editor::{EditorMsg, OWN};
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::panels::Dropdown;
use crate::state::sharing::Copied;
use crate::state::text_scenario::{Origin, TextMsg};
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::controls::dropdown::dropdown;

/// The page of the documentation about the language.
const CHAPTER: &str = "scenarios";
const DIAGRAM_CHAPTER: &str = "your-system";

#[derive(PartialEq)]
struct Props {
    ui: UiContext,
    session: Session,
    language: ScenarioLanguage,
    typed: Option<String>,
    lit: Vec<u32>,
    /// Lines, each with what follows its step.
    outcomes: Vec<(u32, String)>,
}

pub fn column(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let content = match context.editor() {
        _ if model.shows_text() => scenario(context),
        Some(editor) => return (editor.column)(context),
        None => html! {
            <div class="template">
                <p>{ ui.t(words::BUILT_IN) }</p>
                <a class="button" href={format!("#{OWN}")}>{ ui.t(words::TEMPLATE) }</a>
            </div>
        },
    };
    let width = Width::of(model);
    let bar = if model.is_diagram() {
        html! {
            <>
                <b>{ ui.t(words::MERMAID) }</b>
                <div class="undo">{ undo::buttons(context) }</div>
                { reference(ui, DIAGRAM_CHAPTER) }
            </>
        }
    } else {
        html! { <>{ tabs(ui, model) }{ reference(ui, CHAPTER) }</> }
    };
    html! {
        <div class="editor of-steps" style={format!("--width:{}px", width.now)}>
            <div class="file">{ bar }</div>
            { content }
            { width::handle(ui, width) }
        </div>
    }
}

/// The tab Scenario: the text, what is said about it, and examples.
fn scenario(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let Some(last) = &model.text.last else { return Html::default() };
    let Some(reading) = Reading::of(last) else { return Html::default() };

    let props = Props {
        // The run of a diagram can't be edited, but its text can.
        ui: UiContext { editable: !model.options.readonly, ..ui.clone() },
        session: Session::of(model, true),
        language: ScenarioLanguage(last.clone()),
        typed: model.text.typed.clone(),
        lit: lit_lines(context, reading),
        outcomes: outcomes(context, reading),
    };

    let warnings = reading.resolved.iter().flat_map(|it| &it.warnings).map(|warning| {
        html! { <p>{ line_link(ui, warning.line) }{ ui.localized(&warning.message) }</p> }
    });
    let text = model.text.typed.as_ref().unwrap_or(&last.text);
    let (text, what) = (block(text), Copied::text(text));
    let (copy, is_copied) = (Msg::CopyAsked { text, what }, model.copied == Some(what));

    html! {
        <>
            { memo(steps, props) }
            <div class="cautions" role="status">
                { for warnings }
                { for caution(model, reading).map(|text| html! { <p>{ ui.t(text) }</p> }) }
            </div>
            <div class="editor-foot">
                if model.is_diagram() {
                    <span><a href={format!("#{OWN}")}>{ ui.t(words::WHAT_IF) }</a></span>
                } else {
                    { examples(ui, model.panels.dropdown == Some(Dropdown::Examples)) }
                    <span>{ ui.t(words::HINT) }</span>
                }
                <button type="button" class="small" onclick={ui.on_click(copy)}>
                    { ui.t(if is_copied { COPIED } else { words::COPY_MARKDOWN }) }
                </button>
            </div>
        </>
    }
}

/// The menu of examples.
fn examples(ui: &UiContext, is_open: bool) -> Html {
    let links = EXAMPLES.iter().map(|example| {
        html! {
            <a href={format!("#{WRITE}.{}", example.name)}>
                { ui.t(example.title()) }{ " " }<small>{ example.protocol() }</small>
            </a>
        }
    });
    let label = html! { { ui.t(editor::strings::EXAMPLES) } };
    dropdown(ui, Dropdown::Examples, classes!("small"), label, is_open.then(|| links.collect()))
}

/// The lines that are lit in the text and in the timeline: the step under the pointer or the caret,
/// or else those at the playhead.
fn lit_lines(context: &RenderContext, reading: &Reading) -> Vec<u32> {
    let pointed = context.model.editor.pointed_line.line.map(|index| index + 1);
    match reading.steps().iter().find(|step| Some(step.line) == pointed) {
        Some(step) if !context.model.playback.is_playing() => vec![step.line],
        _ => reading.lines_at(context.run.playhead.time),
    }
}

/// The rows of the answer without their steps, each at the line of its last step.
fn outcomes(context: &RenderContext, reading: &Reading) -> Vec<(u32, String)> {
    let model = context.model;
    let is_told = model.telling.was_told() && model.text.is_current;
    let (Some(answer), true) = (model.telling.answer(), is_told) else { return Vec::new() };
    let mut outcomes = Vec::new();
    for row in &answer.rows {
        let text = row.what_follows();
        if let Some(line) = reading.line_of_input(row.moment.time)
            && !text.is_empty()
        {
            outcomes.push((line, context.named(&text)));
        }
    }
    outcomes
}

/// The steps that have an event, while the text is shown.
pub fn steps_in_timeline(context: &RenderContext) -> Option<Steps> {
    let RenderContext { ui, model, side, .. } = *context;
    // Steps follow the first side, and a diagram has no room beside its rows.
    if !model.shows_text() || side > 0 || model.is_diagram() {
        return None;
    }
    let reading = Reading::of(model.text.current()?)?;
    let lit = lit_lines(context, reading);
    let mut marks = Vec::new();
    for step in reading.steps() {
        marks.extend(step.event.map(|at| StepMark {
            line: step.line,
            at,
            message: step.message,
            is_lit: lit.contains(&step.line),
        }));
    }
    sort_by_number(&mut marks, |mark| mark.at.us().into());
    Some(Steps {
        marks,
        on_pointed: ui.send.reform(|line: Option<u32>| {
            EditorMsg::LinePointed { line: line.map(|line| line - 1) }.into()
        }),
        on_picked: ui.send.reform(|line| TextMsg::StepPicked { line }.into()),
    })
}

/// The marks of the `expect` lines that are true of the run.
fn met_expectations(ui: &UiContext, reading: &Reading) -> Vec<Line> {
    let (Some(resolved), None) = (&reading.resolved, &reading.error) else { return Vec::new() };
    let lines = resolved.expectations.iter().map(|(line, _)| *line);
    let lines = lines.chain(resolved.expects_predictions.iter().copied());
    let met = lines.filter(|line| resolved.warnings.iter().all(|it| it.line != *line));
    met.map(|number| Line {
        number,
        classes: String::new(),
        remark: ui.t(words::AS_EXPECTED).into(),
        outcome: String::new(),
    })
    .collect()
}

/// The sentence on how the text and the run differ from what the user may assume.
fn caution(model: &Model, reading: &Reading) -> Option<StaticText> {
    let mut earlier = model.edits.undo.iter().map(|version| &version.document.text);
    if reading.of_diagram.is_some() {
        reading.error.as_ref().map(|_| words::DRAWN_UP_TO_ERROR)
    } else if reading.resolved.is_none() {
        Some(words::NOT_THIS_RUN)
    } else if let Some(error) = &reading.error {
        let goes_on = reading.steps().iter().any(|step| step.line > error.line);
        Some(if goes_on { words::PAST_ERROR } else { words::UP_TO_ERROR })
    } else if !model.text.is_written() && earlier.any(|text| text.is_written()) {
        Some(words::PRINTED_AGAIN)
    } else {
        None
    }
}

fn steps(Props { ui, session, language, typed, lit, outcomes }: &Props) -> Html {
    let reading = if typed.is_none() { Reading::of(&language.0) } else { None };
    let outcome = |line: u32| {
        let texts = outcomes.iter().filter(|(of, _)| *of == line);
        Vec::from_iter(texts.map(|(_, text)| text.as_str())).join(" ")
    };
    let lines = reading.into_iter().flat_map(Reading::steps).map(|step| Line {
        number: step.line,
        classes: if lit.contains(&step.line) { "ran" } else { "" }.into(),
        remark: if step.from < step.to && language.0.origin != Origin::Printed {
            format!("{} ms", step.to.us() / 1_000)
        } else {
            String::new()
        },
        outcome: outcome(step.line),
    });
    field(Field {
        ui: ui.clone(),
        session: *session,
        language: Rc::new(language.clone()),
        text: typed.as_ref().unwrap_or(&language.0.text).clone().into(),
        lines: lines.chain(reading.into_iter().flat_map(|it| met_expectations(ui, it))).collect(),
        errors: reading.and_then(|it| it.error.as_ref()).map(editor_error).into_iter().collect(),
    })
}

fn editor_error(Diagnostic { span, message, replacement, .. }: &Diagnostic) -> ScriptError {
    // The editor ends the sentence itself.
    let (english, chinese) = (without_full_stop(&message.en), without_full_stop(&message.zh));
    let error = ScriptError::new(TextRange::new(span.start, span.end), english, chinese);
    match replacement {
        Some(text) => error.mended_by(text),
        None => error,
    }
}
