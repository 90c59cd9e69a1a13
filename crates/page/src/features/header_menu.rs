//! The header's menu: what can be done with the open run, and the ways to all else. It never has
//! more than twelve entries.

use splitbrain_base::lang::StaticText;
use splitbrain_base::words;
use splitbrain_draw::memo::memo_with_hooks;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::drafts;
use crate::features::edits::run_length::is_out_of_memory;
use crate::features::panels::header::{Mode, mode_choices};
use crate::features::panels::strings::OTHER_LANG;
use crate::features::search::strings::SEARCH;
use crate::features::story::strings as story;
use crate::state::edits::EditMsg;
use crate::state::model::{Dialog, Model, Place};
use crate::state::msg::Msg;
use crate::state::search::SearchMsg;
use crate::state::settings::Layout;
use crate::state::story::{StoryMsg, WritingMsg};
use crate::ui::context::UiContext;
use crate::ui::strings;

words! {
    TOOLS: "Files, tools and sandboxes", "文件、工具与沙盒";
    SETTINGS: "Display and language", "显示与语言";
}

#[derive(PartialEq)]
struct Entry {
    label: String,
    /// What stands at its right: its key, or the other language.
    aside: &'static str,
    msg: Msg,
}

#[derive(PartialEq)]
struct MenuProps {
    ui: UiContext,
    groups: [Vec<Entry>; 3],
}

pub fn menu(ui: &UiContext, model: &Model) -> Html {
    let groups = [modes(ui, model), run_actions(ui, model), dialogs(ui, model)];
    let props = MenuProps { ui: ui.clone(), groups };
    memo_with_hooks("header_menu".into(), |props, ctx| use_menu(props).run(ctx), props)
}

fn entry(ui: &UiContext, label: StaticText, msg: impl Into<Msg>) -> Entry {
    Entry { label: ui.t(label).into(), aside: "", msg: msg.into() }
}

/// The other modes, on a phone, whose header has no room for their switch.
fn modes(ui: &UiContext, model: &Model) -> Vec<Entry> {
    let is_simulated = model.place == Place::Run && model.run().is_some() && !model.is_imported();
    let has_modes = is_simulated || matches!(model.place, Place::Tool(tool) if tool.mode.is_some());
    if !has_modes || model.settings.layout != Layout::Narrow {
        return Vec::new();
    }
    let others = mode_choices(ui, Mode::of(model)).into_iter().filter(|it| !it.is_picked);
    others.map(|choice| entry(ui, choice.label, choice.msg)).collect()
}

fn run_actions(ui: &UiContext, model: &Model) -> Vec<Entry> {
    let (Place::Run, Some(run)) = (model.place, model.run()) else { return Vec::new() };
    let mut entries = vec![entry(ui, story::AGAIN, StoryMsg::StartedAgain)];
    if ui.editable {
        if !model.is_endless() && !is_out_of_memory(model) {
            entries.push(entry(ui, story::KEEP_RUNNING, EditMsg::KeptRunning));
        }
        if model.telling.is_changed() && run.scenario.story.directs() {
            entries.push(entry(ui, story::BACK_TO_ORIGINAL, EditMsg::OriginalRestored));
        }
        entries.push(entry(ui, strings::PUT_BESIDE, Msg::DialogOpened { dialog: Dialog::Compare }));
        entries.push(Entry { aside: "N", ..entry(ui, story::WRITE_NOTE, WritingMsg::NoteBegun) });
    }

    // A phone has the modes in its place, and offers it with the display's settings.
    if model.settings.layout != Layout::Narrow {
        let present = entry(ui, story::PRESENT, StoryMsg::PresentationSwitched);
        entries.push(Entry { aside: "F", ..present });
    }
    entries
}

fn dialogs(ui: &UiContext, model: &Model) -> Vec<Entry> {
    let open = |label, dialog| entry(ui, label, Msg::DialogOpened { dialog });
    let earlier = if model.place == Place::Run { &model.edits.earlier[..] } else { &[] };
    let count = drafts::storage::refreshed(&*ui.platform, earlier).len();
    let label = drafts::strings::menu_entry(count, ui.lang);
    vec![
        Entry { label, aside: "", msg: Msg::DialogOpened { dialog: Dialog::Drafts } },
        Entry { aside: "/", ..entry(ui, SEARCH, SearchMsg::Asked) },
        open(TOOLS, Dialog::Tools),
        Entry { aside: ui.t(OTHER_LANG), ..open(SETTINGS, Dialog::Settings) },
        Entry { aside: "?", ..open(strings::HELP, Dialog::Help) },
    ]
}

#[hook]
fn use_menu(props: &MenuProps) -> Html {
    let ui = &props.ui;
    let frame = use_node_ref();
    let (floating, platform) = (frame.clone(), ui.platform.clone());
    use_effect_with((), move |()| platform.float(&floating, None));
    html! {
        <>
            <div class="backdrop" onclick={ui.on_click(Msg::DialogClosed)} />
            <div
                ref={frame} class="menu of-page" role="dialog" tabindex="-1"
                aria-label={ui.t(strings::MENU)}
            >
                for group in props.groups.iter().filter(|group| !group.is_empty()) {
                    <ul>{ for group.iter().map(|entry| item(ui, entry)) }</ul>
                }
            </div>
        </>
    }
}

fn item(ui: &UiContext, entry: &Entry) -> Html {
    let (send, msg) = (ui.send.clone(), entry.msg.clone());
    let onclick = move |_| {
        send.emit(Msg::DialogClosed);
        send.emit(msg.clone());
    };
    html! {
        <li>
            <button
                type="button" {onclick} data-aside={entry.aside} aria-label={entry.label.clone()}
            >
                { &entry.label }
            </button>
        </li>
    }
}
