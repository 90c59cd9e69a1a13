//! The list in which a run's faults and requests are changed, moved and deleted, each as a sentence
//! with fields. Its button opens all of them, and a click on a fault opens that one.

use std::cell::RefCell;
use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_presentation::script::requests::FormsByNode;
use splitbrain_scenario::scenario::TimedRequest;
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Time;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::faults::fault_sentence::{FaultSentence, with_time};
use crate::features::faults::numbering::script_cluster;
use crate::features::faults::order::Order;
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
/// The id of the list.
const LIST: &str = "faults-and-requests";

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
    /// Whether it is a crash before sending.
    is_unsent: bool,
}

/// What the open list remembers between its drawings.
#[derive(Default)]
struct Editing {
    faults: Order<TimedFault>,
    requests: Order<TimedRequest>,
    /// Whether a field has text that has not been entered.
    is_typing: bool,
    /// The id of the time's field in the row that has the focus, if Enter was its last key.
    entered: Option<String>,
    /// The id of the field that is to get the focus back, which a row loses when it moves.
    to_focus: Option<String>,
    /// The row of a crash before sending whose node is being changed, and its time before that.
    /// Each node sends at another time, so the way back needs it.
    unsent_from: Option<(u32, Time)>,
}

type Shared = Rc<RefCell<Editing>>;

impl Editing {
    /// Follows the changes of the scenario. Only Enter sorts the rows, because a click or Tab is on
    /// its way to one of them.
    fn follow(&mut self, props: &Props) {
        // Drawing a field resets its text.
        self.is_typing = false;

        let faults = Vec::from_iter(props.faults.iter().map(|row| &row.timed));
        let requests = Vec::from_iter(&props.requests);
        let has_fault_changed = self.faults.follow(&faults, |a, b| a.fault == b.fault);
        let has_request_changed =
            self.requests.follow(&requests, |a, b| (a.node, a.word) == (b.node, b.word));

        if (has_fault_changed || has_request_changed)
            && let Some(field) = self.entered.take()
        {
            let has_moved = self.faults.sort() | self.requests.sort();
            self.to_focus = has_moved.then_some(field);
        }
    }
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
        let is_unsent = unsent.iter().any(|(_, crash)| *crash == index);
        let remark = derived.fault_effects.get(index).and_then(|effect| remark(effect, ui.lang));
        let label = derived.fault_labels.get(index).cloned().flatten();
        rows.push(Row { index, timed: timed.clone(), label, remark, is_unsent });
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

    let editing = use_mut_ref(Editing::default);
    editing.borrow_mut().follow(props);
    let (drawn, platform) = (editing.clone(), ui.platform.clone());
    use_effect(move || {
        let field = drawn.borrow_mut().to_focus.take();
        field.iter().for_each(|id| platform.focus(id));
    });
    let redraw = use_force_update();

    let shown = use_state(|| PAGE);
    let asked = Vec::from_iter(props.requests.iter().map(|request| request.word));
    let known = editing.borrow();
    let faults = known.faults.rows().iter().take(*shown);
    let faults = faults.map(|it| fault_row(props, &editing, it.key, &props.faults[it.index]));
    let requests = known.requests.rows().iter().take(*shown);
    let requests = requests.map(|it| request_row(props, &editing, (it.key, it.index), &asked));
    let left =
        props.faults.len().saturating_sub(*shown) + props.requests.len().saturating_sub(*shown);
    let show_more = {
        let shown = shown.clone();
        move |_| shown.set(*shown + PAGE)
    };

    let rows = html! {
        <>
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
        </>
    };

    let whole = SelectionMsg::FaultsAsked { menu: FaultMenu { during: None, at: props.at } };
    html! {
        <div
            ref={frame} id={LIST} class="menu of-faults" role="dialog" tabindex="-1"
            aria-label={ui.t(words::FAULTS_AND_REQUESTS)}
        >
            { cancelling(ui, &editing, &redraw, rows) }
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

/// Draws the box of the rows. A field in it shows the scenario's value again after Escape, after a
/// change that was not taken, and when it loses the focus.
fn cancelling(ui: &UiContext, editing: &Shared, redraw: &UseForceUpdateHandle, rows: Html) -> Html {
    let oninput = {
        let editing = editing.clone();
        move |_| editing.borrow_mut().is_typing = true
    };
    let onkeydown = {
        let (editing, redraw) = (editing.clone(), redraw.clone());
        move |event: KeyboardEvent| {
            if editing.borrow().is_typing && event.key() == "Escape" {
                // The list stays open.
                event.prevent_default();
                redraw.force_update();
            }
        }
    };
    let onfocusout = {
        let (editing, redraw) = (editing.clone(), redraw.clone());
        move |_| {
            editing.borrow_mut().entered = None;
            redraw.force_update();
        }
    };
    // Text of the wrong form stays while the browser says what is wrong with it.
    let redraw = redraw.clone();
    let onchange = ui.on_entry(move |_| redraw.force_update());
    html! { <div class="rows" {oninput} {onkeydown} {onfocusout} {onchange}>{ rows }</div> }
}

/// The key handler of the row whose time has the field `time_id`.
fn on_key(editing: &Shared, time_id: &str) -> Callback<KeyboardEvent> {
    let (editing, time_id) = (editing.clone(), time_id.to_string());
    Callback::from(move |event: KeyboardEvent| {
        editing.borrow_mut().entered = (event.key() == "Enter").then(|| time_id.clone());
    })
}

fn fault_row(props: &Props, editing: &Shared, key: u32, row: &Row) -> Html {
    let Props { ui, cluster, .. } = props;
    let (index, timed, label) = (row.index, &row.timed, row.label.as_deref());
    let on_change = {
        let (editing, old_time, was_unsent) = (editing.clone(), timed.at, row.is_unsent);
        ui.send.reform(move |(fault, is_unsent): (TimedFault, bool)| {
            let unsent_from = &mut editing.borrow_mut().unsent_from;
            let from = unsent_from.take().filter(|(of, _)| *of == key);
            let (Fault::Crash { node }, true) = (&fault.fault, is_unsent) else {
                return FaultMsg::FaultChanged { index, fault }.into();
            };
            let mut at = fault.at;
            if was_unsent && at == old_time {
                at = from.map_or(at, |(_, time)| time);
                *unsent_from = Some((key, at));
            }
            FaultMsg::UnsentCrashSet { index, node: *node, at }.into()
        })
    };

    let time_id = format!("fault-time-{key}");
    let onkeydown = on_key(editing, &time_id);
    let words = faults::describe(cluster, &timed.fault, label, ui.lang);
    let (is_unsent, choices_key) = (row.is_unsent, props.is_refused.into());
    let sentence =
        FaultSentence { ui, cluster, timed, label, is_unsent, time_id, on_change, choices_key };
    html! {
        <li {key} class="fault" {onkeydown}>
            <span class="what">
                { sentence.draw() }
                if row.remark.is_none() {
                    { still_to_come(props, timed.at) }
                }
            </span>
            { delete_button(ui, &words, FaultMsg::FaultRemoved { index }.into()) }
            if let Some(remark) = &row.remark {
                <small class="missed">{ remark }</small>
            }
        </li>
    }
}

fn request_row(
    props: &Props,
    editing: &Shared,
    (key, index): (u32, usize),
    asked: &[RequestText],
) -> Html {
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
    let sentence = html! { <span key={u32::from(props.is_refused)}>{ sentence }</span> };
    let time_id = format!("request-time-{key}");
    html! {
        <li {key} class="request" onkeydown={on_key(editing, &time_id)}>
            <span class="what">
                { with_time(ui, (&time_id, at), on_time, sentence) }{ still_to_come(props, at) }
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
    let (send, platform) = (ui.send.clone(), ui.platform.clone());
    let onclick = move |event: MouseEvent| {
        // The second click of a double click lands on the row that has moved up.
        if event.detail() < 2 {
            platform.focus(LIST);
            send.emit(msg.clone());
        }
    };
    html! {
        <button
            type="button" class="quiet small" aria-label={sentences::act_on(label, what, ui.lang)}
            {onclick}
        >
            { label }
        </button>
    }
}
