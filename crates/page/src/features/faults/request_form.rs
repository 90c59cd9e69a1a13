//! The dialog that adds a client request: its editable sentence, and a hint about that kind of
//! request.

use std::cell::RefCell;
use std::rc::Rc;

use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_presentation::script::requests::FormsByNode;
use splitbrain_scenario::scenario::TimedRequest;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::faults::request_sentence::{Draft, RequestSentence};
use crate::features::faults::strings::TOO_LONG;
use crate::state::faults::FaultMsg;
use crate::state::msg::Msg;
use crate::ui::context::UiContext;
use crate::ui::strings;

#[derive(PartialEq)]
pub struct AskProps {
    pub ui: UiContext,
    pub cluster: Rc<ClusterInfo>,
    pub forms: FormsByNode,
    pub start: TimedRequest,
    pub asked: Vec<TimedRequest>,
}

pub fn ask(props: AskProps) -> Html {
    memo_with_hooks("ask".into(), |props, ctx| use_ask(props).run(ctx), props)
}

#[hook]
fn use_ask(props: &AskProps) -> Html {
    let ui = &props.ui;
    let cluster = &props.cluster;
    let forms = &props.forms;
    let TimedRequest { at, node, word } = props.start;

    // A `RefCell` rather than state, because Enter changes a field and submits the form before the
    // next render.
    let entered: Rc<RefCell<Draft>> =
        use_mut_ref(|| Draft::of(forms.of(cluster, node), node, word));
    let redraw = use_force_update();

    let submit = {
        let (ui, entered) = (ui.clone(), entered.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let Draft { node, form, entries } = entered.borrow().clone();
            if let Some(word) = form.write(&entries) {
                let request = TimedRequest { at, node, word };
                ui.send.emit(Msg::Fault(FaultMsg::RequestAdded { request }));
            }
        })
    };

    let draft = &entered.borrow().clone();
    let hint = if draft.form.write(&draft.entries).is_some() { draft.form.hint } else { TOO_LONG };
    let on_change = Callback::from(move |changed| {
        entered.replace(changed);
        redraw.force_update();
    });
    let asked = &Vec::from_iter(props.asked.iter().map(|request| request.word));
    let sentence = RequestSentence { ui, cluster, forms, draft, asked, on_change };

    html! {
        <form onsubmit={submit} class="form">
            <p class="what asked">{ sentence.draw() }</p>
            <p class="hint">{ ui.t(hint) }</p>
            <div class="buttons">
                <button type="submit" class="primary" autofocus=true>
                    { ui.t(strings::APPLY) }
                </button>
                <button type="button" onclick={ui.on_click(Msg::DialogClosed)}>
                    { ui.t(strings::CANCEL) }
                </button>
            </div>
        </form>
    }
}
