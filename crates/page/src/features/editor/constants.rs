//! Controls for the constants of a script, so that a broken design and its fix are one click apart.

use splitbrain_catalog::own_scripts::Constant;
use splitbrain_catalog::scripts::SCRIPTS;
use splitbrain_draw::memo::memo;
use splitbrain_script::literals::number_value;
use yew::prelude::*;

use crate::features::editor::strings as words;
use crate::state::editor::EditorMsg;
use crate::state::msg::Msg;
use crate::ui::context::UiContext;
use crate::ui::controls::switch::{SwitchProps, switch};

/// More controls would leave no room for the script.
const CONTROLS_MAX: usize = 12;

#[derive(PartialEq)]
pub struct ConstantsProps {
    pub ui: UiContext,
    /// The script that runs.
    pub script: AttrValue,
    /// The text in the field has an error, so it can't be rewritten.
    pub disabled: bool,
    /// Changes whenever a value is refused, so that its field shows the script's value again.
    pub refusals: u32,
}

pub fn constants(props: ConstantsProps) -> Html {
    memo(draw, props)
}

fn draw(props: &ConstantsProps) -> Html {
    let all = SCRIPTS.get().map(|scripts| (scripts.constants)(&props.script)).unwrap_or_default();
    let controls = all.iter().filter_map(|constant| control(props, constant));
    let controls: Vec<Html> = controls.take(CONTROLS_MAX).collect();
    if controls.is_empty() {
        return Html::default();
    }
    html! {
        <div class="constants" role="group" aria-label={props.ui.t(words::CONSTANTS)}>
            { for controls }
        </div>
    }
}

/// A switch for a Boolean, a field for a number. Other values are edited in the text.
fn control(props: &ConstantsProps, constant: &Constant) -> Option<Html> {
    let ui = &props.ui;
    let disabled = props.disabled;
    let id = format!("const-{}", constant.name);
    let label = format!("const-{}-name", constant.name);
    let name = constant.name.clone();

    let set = ui
        .send
        .reform(move |value| Msg::Editor(EditorMsg::ConstantSet { name: name.clone(), value }));
    let input = if let Ok(on) = constant.value.parse::<bool>() {
        let on_flip = set.reform(move |_| (!on).to_string());
        let id = id.clone().into();
        let labelled_by = label.clone().into();
        switch(&SwitchProps { on, alarming: false, id, labelled_by, disabled, on_flip })
    } else {
        let value = number_value(&constant.value)?.to_string();
        let platform = ui.platform.clone();
        let onchange = Callback::from(move |event: Event| {
            if let Some(value) = platform.fitting_value(&event) {
                set.emit(value);
            }
        });
        let style = format!("--digits:{}", value.len());
        // Control + Enter would check the script before it has the number in this field.
        let onkeydown = Callback::from(|event: KeyboardEvent| {
            if event.key() == "Enter" {
                event.stop_propagation();
            }
        });
        html! {
            <input
                id={id.clone()} type="number" required=true {value} {style} {disabled}
                {onchange} {onkeydown}
            />
        }
    };

    Some(html! { <span><label id={label} for={id}>{ &constant.name }</label>{ input }</span> })
}
