//! Scrolling a list to one of its items.

use splitbrain_draw::memo::memo_with_hooks;
use yew::functional::Hook;
use yew::prelude::*;

use crate::ui::context::UiContext;
use crate::ui::platform::PlatformHandle;

/// Draws nothing, and scrolls to the item when it appears. In a queue it appears after all views
/// that were waiting, which may still move the item.
pub fn reveal(ui: &UiContext, item: &NodeRef) -> Html {
    let props = (ui.platform.clone(), item.clone());
    let view = memo_with_hooks("reveal".into(), |props, ctx| use_reveal(props).run(ctx), props);
    ui.draw_queue.draw(view)
}

#[hook]
fn use_reveal(props: &(PlatformHandle, NodeRef)) -> Html {
    let (platform, item) = props.clone();
    use_effect_with((), move |()| platform.reveal(&item));
    Html::default()
}
