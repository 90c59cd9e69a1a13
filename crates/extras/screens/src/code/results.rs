//! The panel beside the run of a test: the program, the verdict with its evidence, and statistics.

use std::rc::Rc;

use splitbrain_base::lang::StaticText;
use splitbrain_code::words as test_words;
use splitbrain_draw::memo::memo;
use splitbrain_maelstrom::{Evidence, Verdict, Violation};
use splitbrain_page::features::panels::checks::{class_and_word, icon};
use splitbrain_page::state::msg::Msg;
use splitbrain_page::state::settings::Layout;
use splitbrain_page::ui::context::{RenderContext, UiContext};
use splitbrain_page::ui::strings::sentences;
use splitbrain_presentation::verdict::checks::Check;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::code::msg::CodeMsg;
use crate::code::state::{Note, State, TestRun};
use crate::code::statistics::statistics;
use crate::code::status::status;
use crate::code::{example, seeds, strings as words, styles};

/// The most characters of a message body shown as evidence. The linked event shows more.
const BODY_CHARACTERS_MAX: usize = 300;

#[derive(PartialEq)]
pub struct ShownProps {
    pub ui: UiContext,
    pub shown: Rc<TestRun>,
}

pub fn results(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let Some(state) = State::of(model) else { return Html::default() };
    let Some(shown) = &state.shown else { return Html::default() };

    let props = || ShownProps { ui: ui.clone(), shown: shown.clone() };
    let program = &shown.job.program;
    // A phone has the heading of the page elsewhere.
    let heading = if model.settings.layout == Layout::Narrow { "h2" } else { "h1" };

    html! {
        <section class="test" aria-labelledby="test-title">
            { styles() }
            <@{heading} id="test-title">{ &program.path }</@>
            if let Some(hash) = &program.module_hash {
                <p class="hint">{ ui.t(words::MODULE_HASH) }{ " " }<code>{ hash }</code></p>
            }
            <p>
                { words::scenario(&shown.job, ui.lang) }{ " " }
                { words::injected(&shown.trace.report.faults, ui.lang) }{ " " }
                <button type="button" class="link" onclick={ui.on_click(CodeMsg::OptionsAsked)}>
                    { ui.t(words::OPTIONS) }
                </button>
            </p>
            // Above the verdict, whose height changes with each seed that is clicked.
            { seeds::route::seed_controls(ui, model) }
            { status(ui, state) }
            <div aria-busy={state.pending().is_some().to_string()}>{ memo(verdict, props()) }</div>
            { seeds::route::shrink_controls(ui, model) }
            { example::explanation(ui, program, !model.options.readonly && !state.lacks_jspi) }
            if !model.options.readonly {
                { next_build(ui, state, shown) }
            }
            { memo(statistics, props()) }
        </section>
    }
}

/// Offers to open a module: the one that a recording lacks, or a new build.
fn next_build(ui: &UiContext, state: &State, shown: &TestRun) -> Html {
    if state.lacks_jspi {
        return html! { <p class="hint">{ ui.t(words::NO_JSPI) }</p> };
    }
    let (hint, label) = match state.module {
        Some(_) => (words::DROP_BUILD, words::OPEN_BUILD),
        None if shown.job.program.is_repeatable() => (words::READ_ONLY, words::OPEN_MODULE),
        None => (words::DROP_INSTEAD, words::OPEN_MODULE),
    };
    html! {
        <div class="next-build">
            <p class="hint">{ ui.t(hint) }</p>
            <button type="button" class="small" onclick={ui.on_click(Msg::FileAsked)}>
                { ui.t(label) }
            </button>
        </div>
    }
}

fn verdict(props: &ShownProps) -> Html {
    let ShownProps { ui, shown } = props;
    let report = &shown.trace.report;
    let (check, details) = match &report.verdict {
        Verdict::Holds if shown.job.program.is_repeatable() => {
            (Check::Holds, html! { <p>{ ui.t(words::NOT_COVERED) }</p> })
        }
        Verdict::Holds => (Check::Holds, Html::default()),
        Verdict::Violated(found) => (Check::Violated, violation(props, found)),
        Verdict::Undecided(reason) => {
            (Check::NotChecked(StaticText::default()), html! { <p lang="en">{ reason }</p> })
        }
    };

    html! {
        <>
            if let Some(note) = &shown.note {
                <p class="test-note">{ note_text(ui, note, &report.verdict) }</p>
            }
            <div class={classes!("test-verdict", class_and_word(check).0)}>
                <h2>{ icon(check) }{ words::headline(&report.verdict, ui.lang) }</h2>
                { details }
            </div>
            if !shown.job.program.is_repeatable() {
                <p class="test-note">{ ui.t(words::NOT_REPEATABLE) }</p>
            }
            if let Some(note) = test_words::partial_note(&shown.trace) {
                <p class="test-note">{ ui.localized(&note) }</p>
            }
            for remark in &report.remarks {
                <p class="hint" lang="en">{ remark }</p>
            }
        </>
    }
}

fn note_text(ui: &UiContext, note: &Note, now: &Verdict) -> String {
    match note {
        Note::OtherBuild { before, verdict } => {
            words::other_build(before, verdict.as_ref(), now, ui.lang)
        }
        Note::SameBuild => ui.t(words::SAME_BUILD).into(),
        Note::OtherRun => ui.t(words::OTHER_RUN).into(),
    }
}

fn violation(props: &ShownProps, violation: &Violation) -> Html {
    let ShownProps { ui, shown } = props;
    let items =
        violation.evidence.iter().enumerate().map(|(index, item)| evidence(props, index, item));
    html! {
        <>
            <p lang="en">{ &violation.summary }</p>
            if let Some(event) = shown.trace.violation_event {
                <button
                    type="button" class="small"
                    onclick={ui.on_click(CodeMsg::EventShown { event })}
                >
                    { ui.t(words::SHOW_VIOLATION) }
                </button>
            }
            if !violation.evidence.is_empty() {
                <ol class="evidence" aria-label={ui.t(words::EVIDENCE)}>{ for items }</ol>
            }
            if !violation.stderr.is_empty() {
                <h3>{ ui.t(words::STDERR_ENDS) }</h3>
                <pre class="mono">{ violation.stderr.join("\n") }</pre>
            }
        </>
    }
}

/// Draws a request and its response. Each links to its event if the trace contains it.
fn evidence(ShownProps { ui, shown }: &ShownProps, index: usize, evidence: &Evidence) -> Html {
    let Evidence { client, node, .. } = evidence;
    let (sent, completed) = shown.trace.evidence_events(index);
    let line = |event: Option<u32>, time_us, ends: String, body: &str| {
        let mut excerpt: String = body.chars().take(BODY_CHARACTERS_MAX).collect();
        excerpt.extend((excerpt.len() < body.len()).then_some('…'));
        html! {
            <button
                type="button" disabled={event.is_none()}
                onclick={event.map(|event| ui.on_click(CodeMsg::EventShown { event }))}
            >
                <b>{ ends }</b>{ " " }<small>{ sentences::ms_short(Time(time_us)) }{ " ms" }</small>
                <code>{ excerpt }</code>
            </button>
        }
    };
    let response = evidence.response.as_deref().unwrap_or(ui.t(words::NO_RESPONSE));
    html! {
        <li>
            { line(sent, evidence.sent_us, format!("{client} → {node}"), &evidence.request) }
            if let Some(time_us) = evidence.completed_us {
                { line(completed, time_us, format!("{client} ← {node}"), response) }
            }
        </li>
    }
}
