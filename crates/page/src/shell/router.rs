//! Routes each message to the update of its feature. Updates are plain functions, tested without a
//! browser. Those called directly are in the first download.

use splitbrain_base::chunk::File;

use crate::features::notices::update::refuse_edit;
use crate::features::{notices, open, panels, playback, search, settings};
use crate::shell::chunks::tables::OpenLink;
use crate::shell::chunks::{
    ANY_LINK, CODE, DEFERRED, EDITING, EXPERIMENT, EXPLORE, LINKS, SERVERS, TEXT, TRACE_IMPORT,
    VIEWING, editing, loaded, open_test,
};
use crate::state::editor::EditorMsg;
use crate::state::edits::EditMsg;
use crate::state::experiments::ExperimentMsg;
use crate::state::explorer::ExplorerMsg;
use crate::state::gallery::DemoMsg;
use crate::state::model::{Dialog, Model, Place};
use crate::state::msg::{Cmd, Msg, Outcome};
use crate::state::options::Layer;
use crate::state::playback::PlaybackMsg;
use crate::state::ring::{RingMsg, Slider};
use crate::state::selection::{SelectionMsg, Tool};
use crate::state::sharing::ExportMsg;
use crate::state::story::StoryMsg;
use crate::state::text_scenario::TextMsg;

/// Applies a message and returns the commands for the browser. If the message needs a chunk that
/// has not loaded, the command is to fetch that and apply the message again.
pub fn update(model: &mut Model, msg: Msg) -> Vec<Cmd> {
    let mut outcome = route(model, &msg);
    let take_edits = |cmds: &mut Vec<Cmd>| cmds.extract_if(.., |it| *it == Cmd::FollowEdit).count();
    let is_edited = outcome.as_mut().map_or(0, take_edits) > 0;
    if msg.is_navigation() {
        model.notices.begin_navigation();
    }

    // The front page keeps its tool, and the tool for weights its sliders in Details.
    let keeps_tool = model.place != Place::Run || model.selection.tool == Tool::Weight;
    // A side that is being picked ends when the run plays on.
    let has_left_side = model.selection.collected.is_some() && model.playback.is_playing();
    if !keeps_tool && (msg.puts_tool_away() || has_left_side) {
        model.selection.put_tool_away();
    }

    let playback = &mut model.playback;
    playback.stops_at_note &= playback.is_playing();
    if msg.steers_playback() && !playback.is_playing() {
        playback.hold();
    }

    // Keep the panel open after a ring request, because a weight's slider is still in use.
    let keeps_panel = matches!(
        msg,
        Msg::Ring(
            RingMsg::RequestMade { .. } | RingMsg::SliderMoved { slider: Slider::Weight(_), .. }
        )
    );
    if is_edited && !keeps_panel {
        panels::update::after_edit(model);
    }
    if let Some(viewing) = VIEWING.get() {
        (viewing.check_provenance)(model);
    }

    let mut cmds = outcome.unwrap_or_else(|file| {
        model.notices.is_waiting = true;
        model.notices.has_awaited_editing |= file == EDITING.file;
        vec![Cmd::Fetch { file, then: Box::new(msg) }]
    });

    // A written text gets the edit, and then decides what runs.
    if is_edited && model.text.edited_run.is_some() {
        cmds.extend(update(model, TextMsg::Due.into()));
    }
    cmds
}

fn route(model: &mut Model, msg: &Msg) -> Outcome {
    if starts_search(msg) {
        editing().and(loaded(&EXPLORE))?;
    }
    // Some messages mean something else in the test of a real program.
    let test = if model.place == Place::Run { open_test(model) } else { None };
    Ok(match (msg, test) {
        (Msg::Selection(msg), Some(test)) => (test.select)(model, msg),
        (Msg::Fault(msg), Some(test)) => (test.inject)(model, msg),
        (Msg::Edit(EditMsg::Undone), Some(test)) => (test.undo)(model),
        (Msg::Edit(EditMsg::Redone), Some(test)) => (test.redo)(model),
        (Msg::Export(ExportMsg::SaveAsked), Some(test)) => (test.save)(model),
        (Msg::DialogOpened { dialog: Dialog::Request { .. } }, Some(_)) => refuse_edit(model),

        (Msg::Edit(msg @ (EditMsg::Undone | EditMsg::Redone)), _) if model.is_diagram() => {
            (editing()?.edits)(model, msg)?
        }
        (Msg::Edit(_) | Msg::Explorer(_), _) if model.is_imported() => refuse_edit(model),
        (Msg::Writing(_), _) if !model.editable() => refuse_edit(model),
        (Msg::Editor(msg), _) if msg.is_edit() && !model.editable() => refuse_edit(model),

        (Msg::LinkArrived { payload }, _) => follow_link(model, payload)?,
        (Msg::Typed { revision, then }, _) => {
            route(model, then).inspect(|_| model.editor.revision = *revision)?
        }
        (Msg::LinkPasted { text }, _) => link_reader()?(model, text, true)?,
        (Msg::FileRead { name, bytes }, _) => (editing()?.open_file)(model, name, bytes)?,
        (Msg::FilesRead { files }, _) => (editing()?.open_files)(model, files)?,
        (Msg::FileUnreadable { name }, _) => (editing()?.refuse_file)(model, name),
        (Msg::DialogOpened { dialog }, _) => (editing()?.open_dialog)(model, dialog),
        (Msg::DialogClosed, _) => (editing()?.close_dialog)(model),
        (Msg::SeedAsked, _) => vec![Cmd::DrawSeed],
        (Msg::FileAsked, _) => editing().map(|_| vec![Cmd::PickFile])?,
        (Msg::CopyAsked { text, what }, _) => {
            editing().map(|_| vec![Cmd::Copy { text: text.clone(), what: *what }])?
        }
        (Msg::TextCopied { what }, _) => set(&mut model.copied, Some(*what)),

        (Msg::Code(msg), _) => (loaded(&CODE)?.update)(model, msg),
        (Msg::Demo(DemoMsg::Scrolled { is_in_view }), _) => {
            set(&mut model.gallery.is_demo_out_of_view, !is_in_view)
        }
        (Msg::Demo(DemoMsg::Opened), _) => (editing()?.open_demo)(model),
        (Msg::Draft(msg), _) => (editing()?.drafts)(model, msg)?,
        (Msg::Edit(msg), _) => (editing()?.edits)(model, msg)?,
        (Msg::Editor(msg), _) => (editing()?.editor)(model, msg),
        (Msg::Experiment(msg), _) => experiment(model, msg)?,
        (Msg::Explorer(msg), _) => (editing()?.explorer)(model, msg),
        (Msg::Export(msg), _) => (editing()?.export)(model, msg)?,
        (Msg::Fault(msg), _) => (editing()?.faults)(model, msg),
        (Msg::Grid(msg), _) => (editing()?.grid)(model, msg),
        (Msg::ImportedHistory(msg), _) => (editing()?.history)(model, msg),
        (Msg::ImportedTrace(msg), _) => (loaded(&TRACE_IMPORT)?.update)(model, msg),
        (Msg::Lane(msg), _) => (editing()?.lanes)(model, msg),
        (Msg::Notice(msg), _) => follow_up(notices::update::update(model, msg.clone()), model),
        (Msg::Panel(msg), _) => (editing()?.panels)(model, msg),
        (Msg::Playback(msg), _) => play(model, msg.clone()),
        (Msg::Ring(msg), _) => (editing()?.ring)(model, msg),
        (Msg::Search(msg), _) => follow_up(search::update::update(model, msg.clone()), model),
        // Nothing can be selected before that chunk is here.
        (Msg::Selection(SelectionMsg::Deselected), _) if editing().is_err() => Vec::new(),
        (Msg::Selection(msg), _) => (editing()?.selection)(model, msg),
        (Msg::Servers(msg), _) => (loaded(&SERVERS)?.update)(model, msg),
        (Msg::Settings(msg), _) => settings::update::update(model, msg.clone()),
        (Msg::Side(msg), _) => (editing()?.sides)(model, msg)?,
        (Msg::Story(StoryMsg::PresentationSwitched), _) => (editing()?.present)(model),
        (Msg::Story(msg), _) => (loaded(&VIEWING)?.story)(model, msg),
        (Msg::Text(msg), _) => (editing().and(loaded(&TEXT))?.update)(model, msg)?,
        (Msg::Writing(msg), _) => (editing()?.writing)(model, msg),
    })
}

fn starts_search(msg: &Msg) -> bool {
    matches!(
        msg,
        Msg::Explorer(ExplorerMsg::Started { .. } | ExplorerMsg::FuturesAsked)
            | Msg::Editor(EditorMsg::SearchAsked)
    )
}

fn follow_link(model: &mut Model, payload: &str) -> Outcome {
    if let Some(outcome) = open::name(model, payload, DEFERRED) {
        return outcome;
    }
    if (payload.contains('?') || payload.ends_with("sandbox"))
        && let Some(outcome) = loaded(&LINKS)?(model, payload)
    {
        return outcome;
    }
    link_reader()?(model, payload, false)
}

/// The reader of any link. `editing` has it too, which then spares a download.
fn link_reader() -> Result<OpenLink, &'static File> {
    match editing() {
        Ok(editing) => Ok(editing.open_link),
        Err(_) => loaded(&VIEWING).and(loaded(&ANY_LINK)).copied(),
    }
}

/// Applies a playback message. Nothing waits at notes until the chunk `viewing` has loaded.
fn play(model: &mut Model, mut msg: PlaybackMsg) -> Vec<Cmd> {
    if matches!(msg, PlaybackMsg::Played | PlaybackMsg::PlayToggled) {
        model.playback.is_unattended = false;
    } else if msg == PlaybackMsg::PlayedThrough {
        model.playback.is_unattended = true;
        msg = PlaybackMsg::Played;
    }

    let viewing = if model.run().is_some() { VIEWING.get() } else { None };
    match viewing {
        Some(viewing) if model.story.waits_at_notes => (viewing.play_story)(model, msg),
        Some(viewing) if model.layer() != Layer::Full => (viewing.play_figure)(model, msg),
        _ => playback::update::update(model, msg),
    }
}

fn experiment(model: &mut Model, msg: &ExperimentMsg) -> Outcome {
    loaded(&VIEWING)?;
    if matches!(msg, ExperimentMsg::SaveAsked { .. }) {
        editing()?;
    }
    (loaded(&EXPERIMENT)?.update)(model, msg)
}

fn follow_up(next: Option<Msg>, model: &mut Model) -> Vec<Cmd> {
    next.map_or_else(Vec::new, |next| update(model, next))
}

fn set<T>(field: &mut T, value: T) -> Vec<Cmd> {
    *field = value;
    Vec::new()
}
