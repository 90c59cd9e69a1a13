//! Share with its three tabs: as a panel in the place of the right pane, as a sheet on a phone, or
//! as the body of a dialog in a figure.

use splitbrain_base::lang::StaticText;
use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_scenario::text::script_file;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::panels::header::SHARE_BUTTON;
use crate::features::sharing::embeds::{EmbedsProps, embeds};
use crate::features::sharing::image_tab::image_tab;
use crate::features::sharing::link_tab::link_tab;
use crate::features::sharing::props::ShareProps;
use crate::features::sharing::{moments, strings as words};
use crate::state::msg::Msg;
use crate::ui::context::UiContext;
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::strings;

// The ids of elements.
const PANEL: &str = "share";
const TAB_PANEL: &str = "share-panel";

/// The tabs of Share.
#[derive(Clone, Copy, PartialEq)]
enum Way {
    Link,
    Embed,
    Image,
}

const WAYS: [(Way, StaticText); 3] =
    [(Way::Link, words::LINK), (Way::Embed, words::EMBED), (Way::Image, words::IMAGE)];

pub fn panel(props: ShareProps) -> Html {
    memo_with_hooks("share".into(), |props, ctx| use_panel(props).run(ctx), props)
}

pub fn in_dialog(props: ShareProps) -> Html {
    memo_with_hooks("share".into(), |props, ctx| use_in_dialog(props).run(ctx), props)
}

#[hook]
fn use_panel(props: &ShareProps) -> Html {
    let ui = &props.ui;
    let (way, is_lowered) = (use_state(|| Way::Link), use_state(|| false));
    let platform = ui.platform.clone();
    use_effect_with((), move |()| platform.focus(PANEL));

    // The page's own shortcut closes the panel.
    let platform = ui.platform.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            platform.focus(SHARE_BUTTON);
        }
    };
    let lower = {
        let is_lowered = is_lowered.clone();
        move |_| is_lowered.set(!*is_lowered)
    };
    let lowers = ui.t(if *is_lowered { words::RAISE } else { words::LOWER });

    html! {
        <aside
            id={PANEL} class={classes!("share", "beside", is_lowered.then_some("lowered"))}
            tabindex="-1" aria-label={ui.t(strings::SHARE_TITLE)} {onkeydown}
        >
            <header>
                <h2>{ ui.t(strings::SHARE) }</h2>
                { tabs(ui, &way) }
                <button
                    type="button" class="quiet round lowers" aria-label={lowers} title={lowers}
                    aria-expanded={(!*is_lowered).to_string()} onclick={lower}
                >
                    { picture(Icon::On) }
                </button>
                <button
                    type="button" class="quiet round" aria-label={ui.t(strings::CLOSE)}
                    onclick={ui.on_opening(SHARE_BUTTON, Msg::DialogClosed)}
                >
                    { picture(Icon::Close) }
                </button>
            </header>
            <div class="body" data-scroll="y">{ body(props, *way) }</div>
        </aside>
    }
}

#[hook]
fn use_in_dialog(props: &ShareProps) -> Html {
    let way = use_state(|| Way::Link);
    html! { <div class="share">{ tabs(&props.ui, &way) }{ body(props, *way) }</div> }
}

fn tabs(ui: &UiContext, way: &UseStateHandle<Way>) -> Html {
    let tabs = WAYS.map(|(of, label)| {
        let picked = way.clone();
        html! {
            <button
                type="button" role="tab" aria-selected={(of == **way).to_string()}
                aria-controls={TAB_PANEL} onclick={move |_| picked.set(of)}
            >
                { ui.t(label) }
            </button>
        }
    });
    html! {
        <div class="segmented" role="tablist" aria-label={ui.t(strings::SHARE)}>{ for tabs }</div>
    }
}

/// The warnings, which every tab has, and the tab.
fn body(props: &ShareProps, way: Way) -> Html {
    let ui = &props.ui;
    let (name, content) = match way {
        Way::Link => (words::LINK, link_tab(props)),
        Way::Embed => (words::EMBED, embed_tab(props)),
        Way::Image => (words::IMAGE, image_tab(props, props.link.as_deref().ok())),
    };
    let holds_file = props.imported && props.of_tool.is_none() && props.link.is_ok();
    let error = props.error.as_ref().map(|(line, why)| words::text_error(*line, why));
    let warnings = [
        error.as_ref().map(|it| ui.localized(it)),
        props.is_outdated.then(|| ui.t(words::OUTDATED)),
        holds_file.then(|| ui.t(words::HOLDS_FILE)),
    ];
    html! {
        <>
            <div>
                for text in warnings.into_iter().flatten() {
                    <p class="banner" role="alert">{ text }</p>
                }
            </div>
            <div key={name.en} id={TAB_PANEL} role="tabpanel" aria-label={ui.t(name)}>
                { content }
            </div>
        </>
    }
}

fn embed_tab(props: &ShareProps) -> Html {
    let ui = &props.ui;
    let refusal = match &props.link {
        _ if props.error.is_some() => Some(ui.t(words::HAS_ERROR)),
        Err(why) => Some(ui.localized(why)),
        Ok(_) => None,
    };
    if let Some(why) = refusal {
        return html! { <p class="reason">{ why }</p> };
    }
    let code = embeds(EmbedsProps {
        ui: ui.clone(),
        site: props.site.page.clone().into(),
        payload: props.payload.clone(),
        text: props.text.clone().filter(|it| script_file(it).is_none()),
        title: props.title.clone(),
        // Measuring a figure for each frame would hold up playback.
        start: if props.is_playing { None } else { props.figure_start },
        lookup: props.lookup.clone(),
        run: Some(props.embedded.clone()),
        copied: props.copied,
        theme: props.theme,
    });
    html! { <>{ moments::field(ui, &props.moments) }{ code }</> }
}
