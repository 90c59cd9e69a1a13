//! A script in the editor: its language, and the lines that the selected event executed.

use std::ops::Range;
use std::rc::Rc;

use splitbrain_draw::memo::memo;
use splitbrain_presentation::script::run::RanPart;
use splitbrain_script::completion::completions;
use splitbrain_script::error::ScriptError;
use splitbrain_script::lexer::{Colour, colours};
use yew::prelude::*;

use crate::features::editor::field::{self, Completion, Field, Language, Session, Syntax, field};
use crate::features::editor::lines::{Line, Remarks, Violation, lines};
use crate::features::editor::strings as words;
use crate::state::editor::EditorMsg;
use crate::state::model::SharedPlayer;
use crate::state::msg::Msg;
use crate::ui::context::UiContext;

/// Limits of the search for a node's last executed code: how many events it looks back, and how
/// many of the node's events it replays.
const EVENTS_BACK: usize = 16;
const REPLAYED_MAX: usize = 3;

#[derive(PartialEq)]
pub struct CodeProps {
    pub ui: UiContext,
    pub script: AttrValue,
    /// The same lines with translated comments, which are shown instead.
    pub translated: Option<AttrValue>,
    pub session: Session,
    pub errors: Vec<ScriptError>,
    /// The event whose lines are marked; `None` if the script is not the one that ran.
    pub marked_event: Option<MarkedEvent>,
    /// The run's violations; empty if the text differs from the script that ran.
    pub violations: Vec<Violation>,
    /// The lines that never ran in the model checker, counted from 1.
    pub never_ran: Vec<u32>,
}

/// The event of a run whose executed lines the editor marks.
pub struct MarkedEvent {
    pub player: SharedPlayer,
    pub event: u32,
}

impl MarkedEvent {
    /// Returns the parts of the script that the event executed. If it executed none, as when a disk
    /// write completes, falls back to the node's preceding events.
    fn ran(&self) -> Vec<RanPart> {
        let player = self.player.borrow();
        let node = |event: u32| player.outline(event).and_then(|event| event.node);
        let own = node(self.event);
        let events = (0..=self.event).rev().take(EVENTS_BACK).filter(|event| node(*event) == own);
        let events = events.take(REPLAYED_MAX);
        let ran =
            events.map(|event| player.script().map_or_else(Vec::new, |script| script.ran(event)));
        ran.into_iter().find(|ran| !ran.is_empty()).unwrap_or_default()
    }
}

/// Compares players by identity, which suffices because every edit creates a new one.
impl PartialEq for MarkedEvent {
    fn eq(&self, other: &MarkedEvent) -> bool {
        self.event == other.event && Rc::ptr_eq(&self.player, &other.player)
    }
}

pub struct ScriptLanguage;

impl Language for ScriptLanguage {
    fn syntax(&self) -> Syntax {
        Syntax { name: words::SCRIPT, comment: "//", has_blocks: true }
    }

    fn tokens(&self, text: &str) -> Vec<(Range<usize>, &'static str)> {
        let tokens = colours(text).into_iter().filter_map(|(range, colour)| {
            let class = match colour {
                Colour::Keyword => "keyword",
                Colour::Kind => "kind",
                Colour::Number | Colour::Text => "literal",
                Colour::Comment => "comment",
                Colour::Name | Colour::Sign | Colour::Wrong => return None,
            };
            Some((range.start as usize..range.end as usize, class))
        });
        tokens.collect()
    }

    fn completions(&self, text: &str, before: &str) -> (String, Vec<Completion>) {
        let (begun, words) = completions(text, before);
        (begun.into(), words.into_iter().map(Completion::plain).collect())
    }

    fn written(&self, text: String) -> Msg {
        EditorMsg::Written { text }.into()
    }
}

pub fn code(props: CodeProps) -> Html {
    memo(draw, props)
}

fn draw(props: &CodeProps) -> Html {
    let CodeProps { ui, script, translated, session, errors, marked_event, violations, never_ran } =
        props;
    let ran = marked_event.as_ref().map(MarkedEvent::ran).unwrap_or_default();
    let lines = lines(script, &Remarks { ran: &ran, violations, never_ran });
    let marked = lines.iter().zip(1..).filter(|(line, _)| **line != Line::default());
    let marked = marked.map(|(line, number)| {
        let classes = classes!(
            line.has_run.then_some("ran"),
            line.is_broken.then_some("broken"),
            line.never_ran.then_some("never-ran"),
        );
        let (remark, outcome) = (line.remark(), String::new());
        field::Line { number, classes: classes.to_string(), remark, outcome }
    });
    let field = field(Field {
        ui: ui.clone(),
        session: *session,
        language: Rc::new(ScriptLanguage),
        text: translated.as_ref().unwrap_or(script).clone(),
        lines: marked.collect(),
        errors: errors.clone(),
    });
    let status = if errors.is_empty() { status(ui, &lines) } else { Html::default() };
    html! { <>{ field }{ status }</> }
}

/// Lists the executed lines with their values, and runtime errors. A long line has no room for
/// these beside it.
fn status(ui: &UiContext, lines: &[Line]) -> Html {
    let annotated =
        lines.iter().zip(1..).filter(|(line, _)| line.has_run || line.failure.is_some());
    let items = annotated.map(|(line, number)| {
        let remark = line.remark();
        let class =
            classes!(remark.is_empty().then_some("hidden"), line.is_broken.then_some("broken"));
        html! { <li {class}><span>{ words::at_line(number, ui.lang) }</span>{ remark }</li> }
    });
    html! { <ul class="ran-values" aria-label={ui.t(words::RAN)}>{ for items }</ul> }
}
