//! The header: the name of the page, the title of the run, and the buttons for all of it.

use splitbrain_base::lang::StaticText;
use splitbrain_layout::font::Font;
use yew::prelude::*;

use crate::features::panels::strings as words;
use crate::features::search::strings::SEARCH;
use crate::features::{playback, story};
use crate::state::model::{Dialog, Model, Place, Run};
use crate::state::msg::Msg;
use crate::state::options::Theme;
use crate::state::panels::Dropdown;
use crate::state::search::SearchMsg;
use crate::state::settings::{Layout, SettingsMsg};
use crate::state::story::StoryMsg;
use crate::state::text_scenario::TextMsg;
use crate::tool::toolbox;
use crate::ui::context::UiContext;
use crate::ui::controls::choices::{Choice, segmented};
use crate::ui::controls::dropdown::dropdown;
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::strings;

/// The id of the button that opens the menu.
const MENU_BUTTON: &str = "page-menu";
const TITLE_FONT: Font = Font::bold(15.0);
/// The width in px above which a phone's header sets the title smaller, on up to two lines.
const PHONE_TITLE_WIDTH: f64 = 190.0;
/// The width in px of the protocol's name plus the title, above which a small laptop's header
/// shows only the title.
const BREADCRUMB_WIDTH: f64 = 500.0;

#[derive(PartialEq)]
pub struct HeaderProps {
    pub ui: UiContext,
    pub protocol: AttrValue,
    pub title: AttrValue,
    /// Whether the run is imported from another system.
    pub is_log: bool,
    pub layout: Layout,
    /// The state of the mode switch; `None` if the run has none.
    pub mode: Option<Mode>,
    /// The menu under the protocol's name, while it is open.
    pub protocols: Option<Html>,
    /// The tag beside the title of a run that differs from the author's; empty otherwise.
    pub tag: AttrValue,
    /// The menu under the title, while it is open.
    pub menu: Option<Html>,
}

/// The modes that the header's switch offers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    Run,
    Write,
    /// That of the tool with this id.
    Tool(&'static str),
}

impl Mode {
    pub fn of(model: &Model) -> Mode {
        if let Place::Tool(tool) = model.place {
            Mode::Tool(tool.id)
        } else if model.editor.shows_write {
            Mode::Write
        } else {
            Mode::Run
        }
    }
}

/// What a page puts into the header that all pages share.
#[derive(Default)]
pub struct Parts {
    pub title: Html,
    pub controls: Html,
    /// The main button, at the end.
    pub action: Html,
    /// Whether `title` is the search field, which makes the search button redundant.
    pub has_search: bool,
    /// Whether the page shows a run, whose header has no room for the search button.
    pub is_of_run: bool,
}

/// Draws the header that all pages share. What is needed only now and then is under "Menu".
pub fn top(ui: &UiContext, layout: Layout, parts: Parts) -> Html {
    let narrow = layout == Layout::Narrow;
    let wide = layout == Layout::Wide;
    html! {
        <header class="top">
            { mark(ui, !wide) }
            { parts.title }
            <span class="grow" />
            { parts.controls }
            if !narrow && !parts.has_search && !parts.is_of_run {
                { opener(ui, Icon::Search, SEARCH, SearchMsg::Asked.into()) }
            }
            // Visitors arrive at the pages with the search field.
            if wide && parts.has_search {
                { lang_button(&LangButtonProps { ui: ui.clone() }) }
            }
            { menu_button(ui) }
            { parts.action }
        </header>
    }
}

/// The header of a run.
pub fn header(props: &HeaderProps) -> Html {
    let ui = &props.ui;
    let layout = props.layout;
    let mode = if layout == Layout::Narrow { None } else { props.mode };
    let controls = html! {
        if let Some(mode) = mode {
            <div class="modes">{ modes(ui, mode) }</div>
        }
    };
    let title = breadcrumb(props);
    let action = share(ui, layout);
    top(ui, layout, Parts { title, controls, action, has_search: false, is_of_run: true })
}

/// The id of the button that opens Share, and gets the focus back from it.
pub const SHARE_BUTTON: &str = "share-button";

pub fn share(ui: &UiContext, layout: Layout) -> Html {
    let (label, onclick) =
        (ui.t(strings::SHARE), ui.on_click(Msg::DialogOpened { dialog: Dialog::Share }));
    html! {
        if layout == Layout::Narrow {
            <button
                type="button" id={SHARE_BUTTON} class="quiet round" aria-label={label} title={label}
                {onclick}
            >
                { picture(Icon::Share) }
            </button>
        } else {
            <button type="button" id={SHARE_BUTTON} class="primary" {onclick}>{ label }</button>
        }
    }
}

/// The protocol and the title. A phone has one button for both, in two lines.
fn breadcrumb(props: &HeaderProps) -> Html {
    let narrow = props.layout == Layout::Narrow;
    let tag = html! {
        if !props.tag.is_empty() {
            <span class="tag alarm">{ &props.tag }</span>
        }
    };

    // A run without a title of its own has the protocol's name.
    let untitled = if props.is_log { words::UNTITLED } else { words::CUSTOM_RUN };
    let title = if props.title == props.protocol { props.ui.t(untitled) } else { &props.title };
    let label = html! {
        <>
            if narrow {
                <small>{ &props.protocol }{ " " }{ tag.clone() }</small>
            }
            <b>{ title }</b>
        </>
    };

    let class = classes!("quiet", "pick");
    let is_long = if narrow {
        TITLE_FONT.width(title) > PHONE_TITLE_WIDTH
    } else {
        TITLE_FONT.width(title) + TITLE_FONT.width(&props.protocol) > BREADCRUMB_WIDTH
    };

    html! {
        <div class={classes!("crumb", is_long.then_some("long"))}>
            { (!narrow).then(|| protocol(props)) }
            { dropdown(&props.ui, Dropdown::Title, class, label, props.menu.clone()) }
            if !narrow {
                { tag }
            }
        </div>
    }
}

/// The protocol's name, which opens the list of all protocols.
fn protocol(props: &HeaderProps) -> Html {
    let name = html! { <span class="protocol">{ &props.protocol }</span> };
    if props.is_log {
        return html! { <>{ name }<span class="chevron" aria-hidden="true">{ "›" }</span></> };
    }
    dropdown(&props.ui, Dropdown::Protocol, classes!("quiet"), name, props.protocols.clone())
}

/// The switch between Run, Write and the tools' modes.
pub fn modes(ui: &UiContext, mode: Mode) -> Html {
    segmented(ui, story::strings::MODES, mode_choices(ui, mode))
}

pub fn mode_choices(ui: &UiContext, mode: Mode) -> Vec<Choice> {
    let mut choices = vec![Choice::new(story::strings::RUN, mode == Mode::Run, StoryMsg::RunShown)];
    if ui.editable {
        choices.push(Choice::new(story::strings::WRITE, mode == Mode::Write, TextMsg::Shown));
    }
    choices.extend(toolbox::entries().iter().filter_map(|entry| {
        let id = entry.info.id;
        Some(Choice::new(entry.info.mode?, mode == Mode::Tool(id), Msg::ModeEntered { id }))
    }));
    choices
}

/// The name of the page, which leads to the front page.
fn mark(ui: &UiContext, narrow: bool) -> Html {
    html! {
        <a class="mark" href="#" aria-label={ui.t(words::BRAND)}>
            { picture(Icon::Mark) }
            if !narrow {
                <span class="brand">{ ui.t(words::BRAND) }</span>
            }
        </a>
    }
}

fn menu_button(ui: &UiContext) -> Html {
    let name = ui.t(strings::MENU);
    let onclick = ui.on_opening(MENU_BUTTON, Msg::DialogOpened { dialog: Dialog::More });
    html! {
        <button
            type="button" id={MENU_BUTTON} class="quiet round" aria-label={name} title={name}
            aria-haspopup="dialog" {onclick}
        >
            { picture(Icon::Menu) }
        </button>
    }
}

/// An icon that opens a dialog.
fn opener(ui: &UiContext, icon: Icon, name: StaticText, msg: Msg) -> Html {
    html! {
        <button
            type="button" class="quiet round" aria-label={ui.t(name)} title={ui.t(name)}
            aria-haspopup="dialog" onclick={ui.on_click(msg)}
        >
            { picture(icon) }
        </button>
    }
}

#[derive(PartialEq)]
pub struct LangButtonProps {
    pub ui: UiContext,
}

/// The button that changes the language, labelled in the other one.
pub fn lang_button(props: &LangButtonProps) -> Html {
    let ui = &props.ui;
    let other = if ui.lang == splitbrain_base::lang::Lang::En { "zh-Hans" } else { "en" };
    html! {
        <button
            type="button" class="quiet" lang={other}
            onclick={ui.on_click(SettingsMsg::LangPicked)}
        >
            { ui.t(words::OTHER_LANG) }
        </button>
    }
}

pub fn theme_word(theme: Theme) -> StaticText {
    match theme {
        Theme::Auto => words::THEME_AUTO,
        Theme::Light => words::THEME_LIGHT,
        Theme::Dark => words::THEME_DARK,
        Theme::Contrast => words::THEME_CONTRAST,
    }
}

pub fn title(model: &Model, run: &Run) -> String {
    if model.is_sandbox() || model.story.is_bare {
        return playback::strings::SANDBOX.get(model.settings.lang).to_string();
    }
    let title = run.scenario.story.title.get(model.settings.lang);
    if title.is_empty() {
        return run.cluster.protocol.get(model.settings.lang).to_string();
    }
    title.to_string()
}
