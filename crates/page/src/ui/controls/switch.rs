//! A switch for a rule of the protocol: on keeps the rule, off breaks it.

use yew::prelude::*;

#[derive(PartialEq)]
pub struct SwitchProps {
    pub on: bool,
    /// Whether "off" is drawn as a violation and not just as an absence.
    pub alarming: bool,
    /// The id of the switch, for its label.
    pub id: AttrValue,
    pub labelled_by: AttrValue,
    pub disabled: bool,
    pub on_flip: Callback<MouseEvent>,
}

pub fn switch(props: &SwitchProps) -> Html {
    let class =
        classes!("sw", props.on.then_some("on"), (!props.on && props.alarming).then_some("broken"));
    html! {
        <button
            type="button" role="switch" id={props.id.clone()} class={class}
            aria-checked={props.on.to_string()}
            aria-labelledby={props.labelled_by.clone()}
            disabled={props.disabled}
            onclick={props.on_flip.clone()}
        />
    }
}
