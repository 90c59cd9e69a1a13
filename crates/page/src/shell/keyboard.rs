//! The keyboard shortcuts.

use splitbrain_presentation::player::Moment;
use splitbrain_scenario::fault_table::DELAY_US;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::features::figure::rest;
use crate::features::selection::in_flight;
use crate::features::story::prediction;
use crate::state::comparison::SideMsg;
use crate::state::drafts::DraftMsg;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::lanes::LaneMsg;
use crate::state::model::{Dialog, Model, Place};
use crate::state::msg::Msg;
use crate::state::notices::NoticeMsg;
use crate::state::panels::{PanelMsg, TimelineView};
use crate::state::playback::PlaybackMsg;
use crate::state::ring::RingMsg;
use crate::state::search::SearchMsg;
use crate::state::selection::{Selection, SelectionMsg, Tool};
use crate::state::story::{StoryMsg, ViolationStage, WritingMsg};
use crate::state::tools::ToolInfo;

/// A key that went down.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Press {
    pub key: String,
    pub shift: bool,
    pub modifier: Modifier,
    pub on: Focus,
}

/// The modifier that is held besides Shift. Keys with one are left to the browser, except for undo
/// and redo.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Modifier {
    None,
    /// Control or Meta.
    Command,
    /// Alt, with or without others.
    Alt,
}

/// The kind of the focused element, which may need some keys itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Focus {
    Page,
    /// A button or link, which Space and Enter activate.
    Button,
    /// A slider, which the arrow, Home, End and Page keys move.
    Slider,
    /// A text field or select, which takes all keys.
    Field,
}

/// The message that a key stands for; `None` leaves the key to the browser.
pub fn message_for(model: &Model, press: &Press) -> Option<Msg> {
    if press.key == "Escape" {
        return escape_key(model);
    }

    // Characters typed before the search field has the focus belong to the query.
    let is_letter = press.key.chars().count() == 1 && press.modifier == Modifier::None;
    if model.search.is_awaited && is_letter && press.on != Focus::Field {
        let text = format!("{}{}", model.search.query, press.key);
        return Some(Msg::Search(SearchMsg::Typed { text }));
    }

    let is_busy = model.dialog.is_some() || model.notices.problem.is_some();
    if press.on == Focus::Field || is_busy || model.story.writing.is_some() {
        return None;
    }

    match press.modifier {
        Modifier::None => {}
        // The run behind another screen is not to change unseen.
        Modifier::Command if matches!(model.place, Place::Gallery | Place::Tool(_)) => return None,
        Modifier::Command => return undo_key(model, press),
        Modifier::Alt => return None,
    }

    if !model.settings.keys_on {
        return None;
    }
    if press.key == "/" && !model.options.embed {
        return Some(Msg::Search(SearchMsg::Asked));
    }

    match model.place {
        Place::Gallery => return help_key(press),
        Place::Tool(tool) => return tool_key(tool, press).or_else(|| help_key(press)),
        Place::Start => return front_page_key(press),
        Place::Run => {}
    }
    choice_key(model, press)
        .or_else(|| presenter_key(model, press))
        .or_else(|| transport_key(model, press))
        .or_else(|| view_key(model, press))
        .or_else(|| edit_key(model, press))
        .or_else(|| continue_key(model, press))
}

/// Enter is the note's Start or Continue, unless it has a use at the focus. It skips no question.
fn continue_key(model: &Model, press: &Press) -> Option<Msg> {
    let is_free = press.key == "Enter" && press.on == Focus::Page;
    (is_free && model.story.waits_at_notes && !prediction::is_open(model))
        .then_some(Msg::Story(StoryMsg::Continued))
}

/// Whether an embedded figure has no use for a key, and should return the focus to the host page.
/// This lets a presenter's remote, which has only Escape, arrow and Page keys, move on to the next
/// slide.
pub fn leaves_figure(model: &Model, press: &Press) -> bool {
    let Model { options, story, .. } = model;
    let run = if model.settings.keys_on { model.run() } else { None };
    let at = run.map(|run| rest::playhead(model, run)).unwrap_or_default();
    let has_use = match (press.key.as_str(), press.on) {
        ("Escape", _) => escape_key(model).is_some(),
        (_, Focus::Field) => true,
        _ if model.dialog.is_some() => true,
        ("PageDown", _) => {
            let is_read = |note: usize| note + 1 == model.telling.notes().len();
            run.is_some()
                && model.telling.notes().last().is_some_and(|last| last.moment.time > at.time)
                || story.waits_at_notes && !story.note.is_none_or(is_read)
        }
        ("PageUp", _) => at.time > Time::ZERO,
        (_, Focus::Slider) => true,
        ("ArrowRight", _) => {
            run.is_some_and(|run| at.applied < run.events || at.time < run.simulated)
        }
        ("ArrowLeft", _) => at != Moment::default(),
        _ => true,
    };
    options.embed && !has_use
}

fn escape_key(model: &Model) -> Option<Msg> {
    // A problem is shown in front of any dialog, so it closes first.
    if model.notices.problem.is_some() && model.is_open() {
        Some(Msg::Notice(NoticeMsg::ProblemClosed))
    } else if model.dialog.is_some() {
        Some(Msg::DialogClosed)
    } else if model.panels.dropdown.is_some() {
        Some(Msg::Panel(PanelMsg::DropdownToggled { open: None }))
    } else if model.story.writing.is_some() {
        Some(Msg::Writing(WritingMsg::NoteLeft))
    } else if model.story.is_presented {
        Some(Msg::Story(StoryMsg::PresentationSwitched))
    } else if model.selection.menu.is_some() {
        Some(Msg::Selection(SelectionMsg::MenuClosed))
    } else if model.selection.tool != Tool::Select && model.place != Place::Start {
        Some(Msg::Selection(SelectionMsg::ToolPicked { tool: Tool::Select }))
    } else if model.sharing.is_some() {
        Some(Msg::DialogClosed)
    } else if model.place == Place::Run
        && matches!(model.story.progress.violation, ViolationStage::Explained(_))
    {
        Some(Msg::Story(StoryMsg::ReasonShown { step: None }))
    } else if model.selection.current != Selection::Nothing || model.ring.key.is_some() {
        Some(Msg::Selection(SelectionMsg::Deselected))
    } else if model.panels.shows_timeline_options && !model.panels.shows_details {
        Some(Msg::Panel(PanelMsg::TimelineOptionsShown { shown: false }))
    } else if model.panels.shows_details {
        Some(Msg::Panel(PanelMsg::DetailsShown { shown: false }))
    } else {
        None
    }
}

fn undo_key(model: &Model, press: &Press) -> Option<Msg> {
    if !model.settings.keys_on {
        return None;
    }
    match press.key.to_ascii_lowercase().as_str() {
        "z" if press.shift => Some(Msg::Edit(EditMsg::Redone)),
        "z" => Some(Msg::Edit(EditMsg::Undone)),
        "y" => Some(Msg::Edit(EditMsg::Redone)),
        _ => None,
    }
}

/// The shortcuts of the front page: play and help. Other keys are left to scroll it.
fn front_page_key(press: &Press) -> Option<Msg> {
    match press.key.as_str() {
        " " if press.on == Focus::Button => None,
        " " | "k" | "K" | "." => Some(Msg::Playback(PlaybackMsg::PlayToggled)),
        "?" => Some(Msg::DialogOpened { dialog: Dialog::Help }),
        _ => None,
    }
}

fn help_key(press: &Press) -> Option<Msg> {
    (press.key == "?").then_some(Msg::DialogOpened { dialog: Dialog::Help })
}

/// A key that the shown tool has asked for, unless it has a use at the focus.
fn tool_key(tool: &ToolInfo, press: &Press) -> Option<Msg> {
    let key = tool.keys.iter().find(|key| key.eq_ignore_ascii_case(&press.key))?;
    let is_taken = *key == "Enter" && press.on != Focus::Page;
    (!is_taken).then_some(Msg::KeyPressed { key, shift: press.shift })
}

/// At a prediction, the digits pick its choices.
fn choice_key(model: &Model, press: &Press) -> Option<Msg> {
    let choice = press.key.parse::<usize>().ok()?.checked_sub(1)?;
    prediction::offered(model)?.prediction.choices.get(choice)?;
    Some(Msg::Story(StoryMsg::ChoicePicked { choice }))
}

/// In a presentation, the forward keys of a presenter's remote are Continue.
fn presenter_key(model: &Model, press: &Press) -> Option<Msg> {
    let goes_on = matches!(press.key.as_str(), "ArrowRight" | "PageDown");
    (model.story.is_presented && goes_on).then_some(Msg::Story(StoryMsg::Continued))
}

fn transport_key(model: &Model, press: &Press) -> Option<Msg> {
    let slides = press.on == Focus::Slider;
    let pushes = press.on == Focus::Button;
    let step = if press.shift { 10 } else { 1 };
    match press.key.as_str() {
        " " if !pushes && model.story.waits_at_notes => Some(Msg::Story(StoryMsg::WentOn)),
        " " if !pushes => Some(Msg::Playback(PlaybackMsg::PlayToggled)),
        "Enter" if press.on == Focus::Page && is_explanation_due(model) => {
            Some(Msg::Story(StoryMsg::ReasonShown { step: Some(0) }))
        }
        "k" | "K" | "." => Some(Msg::Playback(PlaybackMsg::PlayToggled)),
        "ArrowRight" if !slides => Some(Msg::Playback(PlaybackMsg::Stepped { events: step })),
        "ArrowLeft" if !slides => Some(Msg::Playback(PlaybackMsg::Stepped { events: -step })),
        // A violation that stopped playback may be followed by a note of its own.
        "PageDown" if !slides && model.story.progress.violation == ViolationStage::Shown => {
            Some(Msg::Story(StoryMsg::WentOn))
        }
        "PageDown" if !slides => Some(Msg::Playback(PlaybackMsg::NoteStepped { notes: 1 })),
        "PageUp" if !slides => Some(Msg::Playback(PlaybackMsg::NoteStepped { notes: -1 })),
        "Home" if !slides => Some(Msg::Playback(PlaybackMsg::WentHome)),
        "End" if !slides => Some(Msg::Playback(PlaybackMsg::WentToEnd)),
        "+" | "=" => Some(Msg::Playback(PlaybackMsg::SpeedChanged { by: 1 })),
        "-" | "_" => Some(Msg::Playback(PlaybackMsg::SpeedChanged { by: -1 })),
        _ => None,
    }
}

/// Whether Enter explains a violation. In a story it does so once, and then goes on.
fn is_explanation_due(Model { story, .. }: &Model) -> bool {
    story.progress.violation == ViolationStage::Shown
        && !(story.progress.has_seen_reasons && story.waits_at_notes)
}

fn view_key(model: &Model, press: &Press) -> Option<Msg> {
    let key = press.key.to_ascii_lowercase();
    match key.as_str() {
        "v" => {
            let has_ring = model.has_ring();
            if has_ring && !press.shift {
                return Some(Msg::Ring(RingMsg::Shown { ring: model.ring.shows_cluster }));
            }
            let view = match model.panels.timeline_view {
                TimelineView::Diagram => TimelineView::Log,
                TimelineView::Log if has_ring => TimelineView::Comparison,
                TimelineView::Log | TimelineView::Comparison => TimelineView::Diagram,
            };
            Some(Msg::Panel(PanelMsg::TimelineViewPicked { view }))
        }
        "o" if model.runs.len() > 1 => Some(Msg::Side(SideMsg::Switched)),
        "o" => Some(Msg::Lane(LaneMsg::OrderSwitched)),
        "m" => Some(Msg::Selection(SelectionMsg::MessageCycled { forward: !press.shift })),
        "enter" if press.on == Focus::Page => {
            let message = in_flight::selected(model)?.id;
            Some(Msg::Selection(SelectionMsg::MessageClicked { message, at: None }))
        }
        "j" => Some(Msg::Lane(LaneMsg::BreakSought)),
        "f" => Some(Msg::Story(StoryMsg::PresentationSwitched)),
        "n" if model.editable() => Some(Msg::Writing(WritingMsg::NoteBegun)),
        "s" => Some(Msg::DialogOpened { dialog: Dialog::Share }),
        "?" => help_key(press),
        _ => {
            let digit = key.parse::<u16>().ok().filter(|digit| (1..=9).contains(digit))?;
            let run = model.run()?;
            let node = run.cluster.nodes.get(usize::from(digit) - 1)?;
            Some(Msg::Selection(SelectionMsg::NodeSelected { node: node.id }))
        }
    }
}

/// The shortcuts for edits. A fault's key acts on the selected node or message, or picks the
/// fault's tool if nothing suitable is selected.
fn edit_key(model: &Model, press: &Press) -> Option<Msg> {
    if !model.editable() && !model.has_faults_of_tool() {
        return None;
    }
    let node = model.selection.current.node();
    let message = in_flight::selected(model).map(|message| message.name);
    let tool = |tool: Tool| Some(Msg::Selection(SelectionMsg::ToolPicked { tool }));
    let fault = |fault: Fault| Some(Msg::Fault(FaultMsg::FaultInjected { fault }));
    match press.key.to_ascii_lowercase().as_str() {
        "c" => node.map_or(tool(Tool::Crash), |node| fault(Fault::Crash { node })),
        "r" => node.map_or(tool(Tool::Restart), |node| fault(Fault::Restart { node })),
        "p" => node.map_or(tool(Tool::Cut), |node| fault(Fault::Partition { side: vec![node] })),
        "t" => node.map_or(tool(Tool::Twin), |node| {
            Some(Msg::Selection(SelectionMsg::TwinBegun { node }))
        }),
        "h" => fault(Fault::HealCuts),
        "d" => message.map_or(tool(Tool::Drop), |message| fault(Fault::Drop { message })),
        "l" => message
            .map_or(tool(Tool::Delay), |message| fault(Fault::Delay { message, by_us: DELAY_US })),
        "u" => message.map_or(tool(Tool::Duplicate), |message| fault(Fault::Duplicate { message })),
        "w" => {
            let run = model.run()?;
            let node = node.or_else(|| run.cluster.askable.first().copied())?;
            Some(Msg::DialogOpened { dialog: Dialog::Request { node } })
        }
        "z" => Some(Msg::Edit(EditMsg::Undone)),
        "b" => Some(Msg::Draft(DraftMsg::KeepAsked)),
        _ => None,
    }
}
