//! A panel in a long column: it scrolls into view when it was asked for.

use splitbrain_draw::memo::memo_with_hooks;
use yew::functional::Hook;
use yew::prelude::*;

use crate::platform::PlatformHandle;

#[derive(PartialEq)]
struct PanelProps {
    platform: PlatformHandle,
    is_asked_for: bool,
    panel: Html,
}

pub fn asked_for(
    key: &'static str,
    platform: &PlatformHandle,
    is_asked_for: bool,
    panel: Html,
) -> Html {
    let props = PanelProps { platform: platform.clone(), is_asked_for, panel };
    memo_with_hooks(key.into(), |props, ctx| use_panel(props).run(ctx), props)
}

#[hook]
fn use_panel(props: &PanelProps) -> Html {
    let frame = use_node_ref();
    let (shown, platform) = (frame.clone(), props.platform.clone());
    use_effect_with(props.is_asked_for, move |is_asked_for| {
        if *is_asked_for {
            platform.reveal(&shown);
        }
    });
    html! { <div ref={frame}>{ props.panel.clone() }</div> }
}
