//! The form that gives a node a writer's name.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::words;
use splitbrain_draw::memo::memo;
use splitbrain_scenario::writer_names::NAME_CHARS_MAX;
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::state::edits::EditMsg;
use crate::state::model::Run;
use crate::state::msg::Msg;
use crate::ui::context::UiContext;
use crate::ui::strings;

words! {
    RENAME: "Rename", "重命名";
    RENAME_ACT: "Rename…", "重命名…";
    NAME_OF: "Name of {}", "{} 的名称";
    EFFECT: "Labels, lanes and sentences use the name. The run stays the same.",
        "标签、泳道和说明文字会使用这个名称，运行本身不变。";
}

/// Draws the form for a node, with the reason why the last name was refused.
pub fn form(ui: &UiContext, run: &Run, node: NodeId, refusal: Option<&LocalizedText>) -> Html {
    let Some(id) = run.cluster.nodes.get(node.index()).map(|node| node.name.clone()) else {
        return Html::default();
    };
    let name = run.player.borrow().names().get(&id).unwrap_or_default().to_string();

    let form = NodeRef::default();
    let submit = {
        let (ui, form) = (ui.clone(), form.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let name = ui.platform.field(&form, "name");
            ui.send.emit(EditMsg::NodeRenamed { node, name }.into());
        })
    };
    html! {
        <form ref={form} onsubmit={submit} class="form">
            { memo(field, FieldProps { ui: ui.clone(), id, name }) }
            if let Some(why) = refusal {
                <p class="reason" role="alert">{ ui.localized(why) }</p>
            }
            <p class="hint">{ ui.t(EFFECT) }</p>
            <div class="buttons">
                <button type="submit" class="primary">{ ui.t(RENAME) }</button>
                <button type="button" onclick={ui.on_click(Msg::DialogClosed)}>
                    { ui.t(strings::CANCEL) }
                </button>
            </div>
        </form>
    }
}

/// Each render of the field resets what has been typed, so it has props of its own.
#[derive(PartialEq)]
struct FieldProps {
    ui: UiContext,
    id: String,
    name: String,
}

fn field(FieldProps { ui, id, name }: &FieldProps) -> Html {
    html! {
        <label class="field">
            <span>{ ui.t(NAME_OF).replace("{}", id) }</span>
            <input
                name="name" type="text" value={name.clone()} placeholder={id.clone()}
                maxlength={NAME_CHARS_MAX.to_string()} autofocus={true} autocomplete="off"
            />
        </label>
    }
}
