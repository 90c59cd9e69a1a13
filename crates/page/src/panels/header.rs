//! The header: the name of the page, the title of the run, and the buttons for all of it.

use yew::prelude::*;

use crate::context::UiContext;
use crate::controls::icon::{Icon, picture};
use crate::model::Dialog;
use crate::msg::Msg;
use crate::options::Theme;
use crate::panels::strings as words;
use crate::settings::{Layout, SettingsMsg};
use crate::story;
use crate::story::state::{Mode, StoryMsg};
use crate::strings;
use crate::update::open::GALLERY;

#[derive(PartialEq)]
pub struct HeaderProps {
    pub ui: UiContext,
    pub protocol: AttrValue,
    pub title: AttrValue,
    /// The log of another system is no story.
    pub is_log: bool,
    pub theme: Theme,
    pub layout: Layout,
    pub mode: Mode,
    /// Beside the title of a run that is not the author's any more.
    pub tag: AttrValue,
}

pub fn header(props: &HeaderProps) -> Html {
    let ui = &props.ui;
    let narrow = props.layout == Layout::Narrow;
    let opens = |dialog: Dialog| ui.on_click(Msg::DialogOpened { dialog });
    html! {
        <header class="top">
            { mark(ui, narrow) }
            <div class="crumb">
                <a class="protocol" href={format!("#{GALLERY}")}>{ &props.protocol }</a>
                <span class="chevron" aria-hidden="true">{ "›" }</span>
                <a
                    class="quiet pick" href={format!("#{GALLERY}")}
                    title={ui.t(words::GALLERY_OPEN)}
                >
                    <b>{ &props.title }</b>
                    { picture(Icon::Down) }
                </a>
                if !props.tag.is_empty() {
                    <span class="tag alarm">{ &props.tag }</span>
                }
            </div>
            <span class="grow" />
            if !props.is_log {
                { modes(props) }
            }
            if !narrow {
                { tools(props) }
            }
            { more(ui) }
            <button type="button" class="primary" onclick={opens(Dialog::Share)}>
                { ui.t(strings::SHARE) }
            </button>
        </header>
    }
}

/// The switch between the story and the workbench.
fn modes(props: &HeaderProps) -> Html {
    let ui = &props.ui;
    let modes = [
        (Mode::Story, strings::STORY),
        (Mode::Workbench, story::strings::WORKBENCH),
        (Mode::Write, story::strings::WRITE),
    ];
    // On a phone there is room for one button.
    let other = if props.mode == Mode::Story { Mode::Workbench } else { Mode::Story };
    let is_offered = |mode: Mode| match props.layout {
        Layout::Narrow => mode == other,
        Layout::Medium => mode != Mode::Write || mode == props.mode,
        Layout::Wide => mode != Mode::Write || ui.editable,
    };
    let modes = modes.into_iter().filter(|(mode, _)| is_offered(*mode)).map(|(mode, label)| {
        html! {
            <button
                type="button" class="small" aria-pressed={(mode == props.mode).to_string()}
                onclick={ui.on_click(StoryMsg::ModePicked { mode })}
            >
                { ui.t(label) }
            </button>
        }
    });
    html! {
        <div class="modes" role="group" aria-label={ui.t(story::strings::MODES)}>
            { for modes }
        </div>
    }
}

fn tools(props: &HeaderProps) -> Html {
    let ui = &props.ui;
    html! {
        <>
            // On smaller pages this button is in the dialog "More".
            if ui.editable && props.layout == Layout::Wide {
                <button
                    type="button" class="quiet" aria-haspopup="dialog"
                    onclick={ui.on_click(Msg::DialogOpened { dialog: Dialog::Compare })}
                >
                    { ui.t(strings::PUT_BESIDE) }
                </button>
            }
            { settings(ui, props.theme) }
        </>
    }
}

/// The name of the page, which leads to the front door.
pub fn mark(ui: &UiContext, narrow: bool) -> Html {
    html! {
        <a class="mark" href="#" aria-label={ui.t(words::BRAND)}>
            { picture(Icon::Mark) }
            if !narrow {
                <span>{ ui.t(words::BRAND) }</span>
            }
        </a>
    }
}

/// The button for all that is needed now and then.
pub fn more(ui: &UiContext) -> Html {
    html! {
        <button
            type="button" class="quiet round" aria-label={ui.t(strings::MORE)}
            aria-haspopup="dialog"
            onclick={ui.on_click(Msg::DialogOpened { dialog: Dialog::More })}
        >
            { picture(Icon::More) }
        </button>
    }
}

/// Help, language and theme.
pub fn settings(ui: &UiContext, theme: Theme) -> Html {
    let theme_label = format!("{}: {}", ui.t(strings::THEME), ui.t(theme_word(theme)));
    html! {
        <>
            <button
                type="button" class="quiet" onclick={ui.on_click(Msg::DialogOpened {
                    dialog: Dialog::Help,
                })}
            >
                { ui.t(strings::HELP) }
            </button>
            { lang_button(&LangButtonProps { ui: ui.clone() }) }
            <button
                type="button" class="quiet round"
                aria-label={theme_label.clone()} title={theme_label}
                onclick={ui.on_click(SettingsMsg::ThemePicked { theme: next_theme(theme) })}
            >
                { picture(Icon::Theme) }
            </button>
        </>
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

pub fn theme_word(theme: Theme) -> splitbrain_base::lang::StaticText {
    match theme {
        Theme::Auto => words::THEME_AUTO,
        Theme::Light => words::THEME_LIGHT,
        Theme::Dark => words::THEME_DARK,
        Theme::Contrast => words::THEME_CONTRAST,
    }
}

pub fn next_theme(theme: Theme) -> Theme {
    match theme {
        Theme::Auto => Theme::Light,
        Theme::Light => Theme::Dark,
        Theme::Dark => Theme::Contrast,
        Theme::Contrast => Theme::Auto,
    }
}
