//! The Setup tab of a test: the list of faults, the form that edits one, and the options.

use std::rc::Rc;

use splitbrain_base::lang::StaticText;
use splitbrain_code::words as test_words;
use splitbrain_draw::memo::{memo, memo_with_hooks};
use splitbrain_maelstrom::Fault;
use splitbrain_page::state::playback::PlaybackMsg;
use splitbrain_page::ui::context::{RenderContext, UiContext};
use splitbrain_page::ui::controls::icon::{Icon, picture};
use splitbrain_page::ui::strings::{self, sentences};
use splitbrain_sim::time::Time;
use yew::functional::Hook;
use yew::prelude::*;

use crate::code::fault_draft::{FaultDraft, KINDS, Target};
use crate::code::form_view::{on_input, on_submit, options_form};
use crate::code::msg::CodeMsg;
use crate::code::state::{State, TestRun, is_editable};
use crate::code::{strings as words, styles};

/// The most faults that are listed at once. The listed range is centred on the playhead.
const LISTED_MAX: usize = 100;
const KIND_ID: &str = "test-fault-kind";
const ADD_ID: &str = "test-add-fault";

#[derive(PartialEq)]
struct ListProps {
    ui: UiContext,
    shown: Rc<TestRun>,
    first: usize,
    is_editable: bool,
}

#[derive(PartialEq)]
struct DraftProps {
    ui: UiContext,
    draft: FaultDraft,
    node_count: u16,
}

pub fn faults_and_options(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let Some(state) = State::of(model) else { return Html::default() };
    let Some(shown) = state.shown.clone() else { return Html::default() };
    let faults = &shown.plan.faults;
    let is_editable = is_editable(model);
    let now_ms = shown.trace.plan_ms(run.playhead.time.us());
    let begun = faults.iter().take_while(|fault| fault.from_ms <= now_ms).count();
    let first = begun.saturating_sub(LISTED_MAX / 2).min(faults.len().saturating_sub(LISTED_MAX));
    let hint = if is_editable { words::OPTIONS_REDRAW } else { words::READ_ONLY };
    let node_count = shown.plan.options.node_count;
    let draft =
        state.fault_draft.clone().map(|draft| DraftProps { ui: ui.clone(), draft, node_count });
    html! {
        <section class="test-faults">
            { styles() }
            <h2 class="first">{ ui.t(strings::FAULTS) }</h2>
            { draft.map(fault_form).unwrap_or_default() }
            { memo(list, ListProps { ui: ui.clone(), shown, first, is_editable }) }
            <h2>{ ui.t(words::OPTIONS) }</h2>
            <p class="hint">{ ui.t(hint) }</p>
            { options_form(ui, model, state) }
        </section>
    }
}

fn list(props: &ListProps) -> Html {
    let ListProps { ui, shown, first, is_editable } = props;
    let faults = &shown.plan.faults;
    let listed = faults.iter().enumerate().skip(*first).take(LISTED_MAX);
    html! {
        <>
            <ul class="faults">{ for listed.map(|(index, fault)| row(props, index, fault)) }</ul>
            if faults.is_empty() {
                <p class="hint">{ ui.t(words::NO_FAULTS) }</p>
            } else if faults.len() > LISTED_MAX {
                <p class="hint">{ words::faults_listed(LISTED_MAX, faults.len(), ui.lang) }</p>
            }
            if *is_editable {
                <div class="buttons">
                    <button
                        type="button" id={ADD_ID} class="small"
                        onclick={ui.on_click(CodeMsg::FaultFormOpened { index: None })}
                    >
                        { "+ " }{ ui.t(strings::FAULT_NEW) }
                    </button>
                </div>
            }
        </>
    }
}

fn row(ListProps { ui, shown, is_editable, .. }: &ListProps, index: usize, fault: &Fault) -> Html {
    let text = test_words::fault(&fault.kind).get(ui.lang).to_string();
    let until_ms = fault.until_ms.min(shown.plan.end_ms).max(fault.from_ms);
    let time = Time(shown.trace.time_us(fault.from_ms).unwrap_or_default());
    let label = |act| sentences::act_on(ui.t(act), &text, ui.lang);

    html! {
        <li class="fault">
            <button
                type="button" class="link what"
                onclick={ui.on_click(PlaybackMsg::SoughtTo { time })}
            >
                { &text }{ " " }
                <small class="mono">{ format!("{}–{until_ms} ms", fault.from_ms) }</small>
            </button>
            if *is_editable {
                <button
                    type="button" class="quiet small" aria-label={label(strings::EDIT)}
                    onclick={ui.on_click(CodeMsg::FaultFormOpened { index: Some(index) })}
                >
                    { ui.t(strings::EDIT) }
                </button>
                <button
                    type="button" class="quiet tiny" aria-label={label(strings::DELETE)}
                    onclick={ui.on_click(CodeMsg::FaultRemoved { index })}
                >
                    { picture(Icon::Close) }
                </button>
            }
        </li>
    }
}

fn fault_form(props: DraftProps) -> Html {
    memo_with_hooks("test-fault".into(), |props, ctx| use_draft(props).run(ctx), props)
}

#[hook]
fn use_draft(props: &DraftProps) -> Html {
    let DraftProps { ui, draft, node_count } = props;
    let platform = ui.platform.clone();
    use_effect_with(draft.replaces.clone(), move |_| {
        platform.focus(KIND_ID);
        move || platform.focus(ADD_ID)
    });

    let count = *node_count;
    let kinds = KINDS.iter().map(|kind| (kind.name.to_string(), ui.t(kind.label).to_string()));
    let set_kind = props.edit(move |draft, name| draft.set_kind(&name, count));

    html! {
        <form class="test-form card" onsubmit={on_submit(ui, CodeMsg::FaultSubmitted)}>
            <div class="fields">
                { props.select(words::FAULT_KIND, KIND_ID, kinds, draft.kind.name, set_kind) }
                { match draft.kind.target {
                    Target::Node => props.node(strings::NODE, 0),
                    Target::Link => html! {
                        <>{ props.node(words::FROM_NODE, 0) }{ props.node(words::TO_NODE, 1) }</>
                    },
                    Target::Network | Target::Side | Target::Ring => Html::default(),
                } }
                if let Some(amount) = &draft.kind.amount {
                    { props.number(amount.label, "amount", &draft.amount, |form| &mut form.amount) }
                }
                { props.number(words::FROM_MS, "from", &draft.from_ms, |form| &mut form.from_ms) }
                { props.number(words::UNTIL_MS, "until", &draft.until_ms, |form| {
                    &mut form.until_ms
                }) }
            </div>
            if draft.kind.target == Target::Side {
                { props.side() }
            }
            if let Some(mistake) = draft.mistake {
                <p class="reason" role="alert">
                    { ui.t(mistake) }
                    if mistake == words::BAD_AMOUNT && let Some(amount) = &draft.kind.amount {
                        { format!(" {} … {}", amount.min, amount.max) }
                    }
                </p>
            }
            <div class="buttons">
                <button type="submit" class="primary">{ ui.t(strings::APPLY) }</button>
                <button type="button" onclick={ui.on_click(CodeMsg::FaultDrafted(None))}>
                    { ui.t(strings::CANCEL) }
                </button>
            </div>
        </form>
    }
}

impl DraftProps {
    /// Returns an input handler that applies `change` to a copy of the draft and wraps the result
    /// in a message.
    fn edit<F: Fn(&mut FaultDraft, String)>(
        &self,
        change: F,
    ) -> impl Fn(String) -> CodeMsg + use<F> {
        let draft = FaultDraft { mistake: None, ..self.draft.clone() };
        move |text| {
            let mut draft = draft.clone();
            change(&mut draft, text);
            CodeMsg::FaultDrafted(Some(draft))
        }
    }

    fn select(
        &self,
        label: StaticText,
        id: &'static str,
        offers: impl Iterator<Item = (String, String)>,
        chosen: &str,
        pick: impl Fn(String) -> CodeMsg + 'static,
    ) -> Html {
        let offers: Vec<_> = offers.collect();
        let place = offers.iter().position(|(value, _)| value == chosen).unwrap_or_default() as u32;
        let options = offers.into_iter().map(|(value, name)| {
            let selected = value == chosen;
            html! { <option {selected} {value}>{ name }</option> }
        });
        let onchange = self.ui.on_value(move |text| Some(pick(text).into()));
        html! {
            <label>
                <span>{ self.ui.t(label) }</span>
                <select {id} ~selectedIndex={place} {onchange}>{ for options }</select>
            </label>
        }
    }

    fn node(&self, label: StaticText, end: usize) -> Html {
        let nodes = (0..self.node_count).map(|node| (node.to_string(), format!("n{node}")));
        let pick = self.edit(move |draft, text| draft.ends[end] = text.parse().unwrap_or_default());
        let id = ["test-fault-node", "test-fault-receiver"][end];
        self.select(label, id, nodes, &self.draft.ends[end].to_string(), pick)
    }

    fn number(
        &self,
        label: StaticText,
        name: &'static str,
        value: &str,
        field: fn(&mut FaultDraft) -> &mut String,
    ) -> Html {
        let oninput = on_input(&self.ui, self.edit(move |draft, text| *field(draft) = text));
        html! {
            <label>
                <span>{ self.ui.t(label) }</span>
                <input type="text" autocomplete="off" {name} value={value.to_string()} {oninput} />
            </label>
        }
    }

    fn side(&self) -> Html {
        let boxes = (0..self.node_count).map(|node| {
            let switch = self.edit(move |draft, _| draft.switch(node));
            html! {
                <label class="check">
                    <input
                        type="checkbox" checked={self.draft.nodes.contains(&node)}
                        onchange={self.ui.on_value(move |text| Some(switch(text).into()))}
                    />
                    { format!("n{node}") }
                </label>
            }
        });
        html! {
            <fieldset class="boxes">
                <legend>{ self.ui.t(words::SIDE) }</legend>
                { for boxes }
            </fieldset>
        }
    }
}
