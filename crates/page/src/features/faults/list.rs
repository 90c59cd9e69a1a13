//! The list in which a run's faults and requests are changed, moved and deleted, each as a sentence
//! with fields. Its button opens all of them, and a click on a fault opens that one.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_presentation::script::requests::FormsByNode;
use splitbrain_scenario::scenario::TimedRequest;
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Time;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::faults::fault_sentence::{FaultSentence, with_time};
use crate::features::faults::numbering::script_cluster;
use crate::features::faults::request_sentence::{Draft, RequestSentence};
use crate::features::faults::{strings as words, unsent};
use crate::state::faults::FaultMsg;
use crate::state::msg::Msg;
use crate::state::options::{Layer, parse_ms};
use crate::state::selection::{FaultMenu, Menu, Point, SelectionMsg};
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::derived::FaultEffect;
use crate::ui::strings::{self, faults, sentences};

/// The number of faults, and of requests, that are shown at first and with each "Show more".
const PAGE: usize = 100;
/// The id of the button that opens the list.
const BUTTON: &str = "fault-list";

#[derive(PartialEq)]
struct Props {
    ui: UiContext,
    /// The cluster whose node numbering the faults use.
    cluster: Rc<ClusterInfo>,
    forms: FormsByNode,
    faults: Vec<Row>,
    /// Empty unless the list `is_whole`.
    requests: Vec<TimedRequest>,
    is_whole: bool,
    /// Whether the whole list has a button, in the toolbar.
    has_button: bool,
    playhead: Time,
    /// Whether a change has just been refused, whose field is to show its old value again.
    is_refused: bool,
    at: Option<Point>,
}

#[derive(PartialEq)]
struct Row {
    /// The position among the scenario's faults.
    index: usize,
    timed: TimedFault,
    /// The label of the message that the fault hits, such as "Commit T1", if there is one.
    label: Option<String>,
    /// What the sentence does not say of its effect.
    remark: Option<String>,
}

/// Draws the toolbar's button, "Faults (3)".
pub fn button(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, derived, .. } = *context;
    if !has_button(context) {
        return Html::default();
    }
    let count = run.edited().faults.len().saturating_sub(derived.unsent_drops);
    let is_open =
        matches!(model.selection.menu, Some(Menu::Faults(FaultMenu { during: None, .. })));
    let onclick = if is_open {
        ui.on_click(SelectionMsg::MenuClosed)
    } else {
        ui.on_opening(BUTTON, SelectionMsg::FaultsAsked { menu: FaultMenu::WHOLE }.into())
    };
    let name = ui.t(strings::FAULTS);
    html! {
        <button
            type="button" id={BUTTON} aria-haspopup="dialog" aria-expanded={is_open.to_string()}
            title={ui.t(words::FAULTS_AND_REQUESTS)} {onclick}
        >
            { picture(Icon::List) }
            <span><span class="name">{ name }</span>{ words::count(count, ui.lang) }</span>
        </button>
    }
}

fn has_button(context: &RenderContext) -> bool {
    let model = context.model;
    model.has_tools() && model.layer() == Layer::Full && !model.options.hides("faults")
}

pub fn list(context: &RenderContext, FaultMenu { during, at }: FaultMenu) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let mut faults = rows(context);
    let is_clicked =
        |row: &Row| during.is_some_and(|(from, to)| (from..=to).contains(&row.timed.at));
    // A written text may put a changed fault at another time than its field said.
    let is_whole = !faults.iter().any(is_clicked);
    if !is_whole {
        faults.retain(is_clicked);
    }

    let props = Props {
        ui: ui.clone(),
        cluster: script_cluster(model, run).clone(),
        forms: run.forms_by_node(),
        faults,
        requests: if is_whole { run.edited().requests.clone() } else { Vec::new() },
        is_whole,
        has_button: has_button(context),
        playhead: run.playhead.time,
        is_refused: model.notices.problem.is_some(),
        at,
    };
    memo_with_hooks("fault_list".into(), |props, ctx| use_list(props).run(ctx), props)
}

/// The run's faults. A crash before sending is one of them, without its drops.
fn rows(context: &RenderContext) -> Vec<Row> {
    let RenderContext { ui, run, derived, .. } = *context;
    let unsent = unsent::drops_of_crashes(run);
    let mut rows = Vec::new();
    for (index, timed) in run.edited().faults.iter().enumerate() {
        if unsent.iter().any(|(drop, _)| *drop == index) {
            continue;
        }
        let remark = if unsent.iter().any(|(_, crash)| *crash == index) {
            Some(ui.t(words::BEFORE_SENDING).into())
        } else {
            derived.fault_effects.get(index).and_then(|effect| remark(effect, ui.lang))
        };
        let label = derived.fault_labels.get(index).cloned().flatten();
        rows.push(Row { index, timed: timed.clone(), label, remark });
    }
    rows
}

fn remark(effect: &FaultEffect, lang: Lang) -> Option<String> {
    match effect {
        FaultEffect::NoEffect => Some(words::FOUND_NOTHING.get(lang).into()),
        FaultEffect::Displaced { meant, hit } => Some(words::displaced(meant, *hit, lang)),
        FaultEffect::NotOnThisSide => Some(words::NOT_HERE.get(lang).into()),
        FaultEffect::Applied => None,
    }
}

#[hook]
fn use_list(props: &Props) -> Html {
    let ui = &props.ui;
    let frame = use_node_ref();
    let (floating, platform) = (frame.clone(), ui.platform.clone());
    use_effect_with((props.at, props.is_whole), move |(at, _)| platform.float(&floating, *at));

    let shown = use_state(|| PAGE);
    let asked = Vec::from_iter(props.requests.iter().map(|request| request.word));
    let faults = props.faults.iter().take(*shown).map(|row| fault_row(props, row));
    let requests = (0..props.requests.len().min(*shown)).map(|it| request_row(props, it, &asked));
    let left =
        props.faults.len().saturating_sub(*shown) + props.requests.len().saturating_sub(*shown);
    let show_more = {
        let shown = shown.clone();
        move |_| shown.set(*shown + PAGE)
    };

    let whole = SelectionMsg::FaultsAsked { menu: FaultMenu { during: None, at: props.at } };
    html! {
        <div
            ref={frame} class="menu of-faults" role="dialog" tabindex="-1"
            aria-label={ui.t(words::FAULTS_AND_REQUESTS)}
        >
            <div class="rows">
                if props.is_whole {
                    <b class="title">{ ui.t(strings::FAULTS) }</b>
                }
                if props.faults.is_empty() {
                    <p class="hint">{ ui.t(words::NO_FAULTS) }</p>
                } else {
                    <ol class="faults">{ for faults }</ol>
                }
                if !props.requests.is_empty() {
                    <b class="title">{ ui.t(words::REQUESTS) }</b>
                    <ol class="faults">{ for requests }</ol>
                }
            </div>
            <div class="buttons">
                if left > 0 {
                    <button type="button" class="quiet small" onclick={show_more}>
                        { sentences::more_lines(left, ui.lang) }
                    </button>
                }
                if !props.is_whole && props.has_button {
                    <button type="button" class="quiet small" onclick={ui.on_click(whole)}>
                        { ui.t(words::ALL_FAULTS) }
                    </button>
                }
                <button type="button" class="small" onclick={ui.on_click(SelectionMsg::MenuClosed)}>
                    { ui.t(strings::CLOSE) }
                </button>
            </div>
        </div>
    }
}

fn fault_row(props: &Props, row: &Row) -> Html {
    let Props { ui, cluster, .. } = props;
    let (index, timed, label) = (row.index, &row.timed, row.label.as_deref());
    let on_change = ui.send.reform(move |fault| FaultMsg::FaultChanged { index, fault }.into());
    let words = faults::describe(cluster, &timed.fault, label, ui.lang);
    let sentence = FaultSentence { ui, cluster, timed, label, on_change };
    html! {
        <li key={index} class="fault">
            <span class="what">{ sentence.draw() }{ still_to_come(props, timed.at) }</span>
            { delete_button(ui, &words, FaultMsg::FaultRemoved { index }.into()) }
            if let Some(remark) = &row.remark {
                <small class="missed">{ remark }</small>
            }
        </li>
    }
}

fn request_row(props: &Props, index: usize, asked: &[RequestText]) -> Html {
    let Props { ui, cluster, forms, .. } = props;
    let TimedRequest { at, node, word } = props.requests[index];
    let change = ui.send.reform(move |request| FaultMsg::RequestChanged { index, request }.into());
    let on_time = {
        let change = change.clone();
        move |text: String| {
            if let Some(at) = parse_ms(&text) {
                change.emit(TimedRequest { at, node, word });
            }
        }
    };
    let on_change = Callback::from(move |Draft { node, form, entries }| {
        if let Some(word) = form.write(&entries) {
            change.emit(TimedRequest { at, node, word });
        }
    });

    let draft = &Draft::of(forms.of(cluster, node), node, word);
    let sentence = RequestSentence { ui, cluster, forms, draft, asked, on_change }.draw();
    let words = sentences::request(cluster, forms, &props.requests[index], ui.lang);
    html! {
        <li key={index} class="request">
            <span class="what">
                { with_time(ui, at, on_time, sentence) }{ still_to_come(props, at) }
            </span>
            { delete_button(ui, &words, FaultMsg::RequestRemoved { index }.into()) }
        </li>
    }
}

fn still_to_come(props: &Props, at: Time) -> Html {
    html! {
        if at > props.playhead {
            { " " }<small>{ props.ui.t(words::STILL_TO_COME) }</small>
        }
    }
}

fn delete_button(ui: &UiContext, what: &str, msg: Msg) -> Html {
    let label = ui.t(strings::DELETE);
    html! {
        <button
            type="button" class="quiet small" aria-label={sentences::act_on(label, what, ui.lang)}
            onclick={ui.on_click(msg)}
        >
            { label }
        </button>
    }
}
