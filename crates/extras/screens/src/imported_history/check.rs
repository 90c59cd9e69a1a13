//! The check of the opened history: it runs in a worker, reports verdicts, and can be canceled.

use std::rc::Rc;
use std::sync::atomic::{AtomicU32, Ordering};

use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_import::history::view::levels::{named, notes};
use splitbrain_import::history::view::limits::Limits;
use splitbrain_import::history::view::verdicts::{Stage as Reached, Verdicts};
use splitbrain_import::history::view::worker;
use splitbrain_page::shell::store::effect;
use splitbrain_page::state::msg::{Cmd, Msg};
use splitbrain_page::ui::context::UiContext;
use yew::functional::Hook;
use yew::prelude::*;

use crate::imported_history::msg::{CheckHistory, HistoryMsg};
use crate::imported_history::opened::{Opened, Stage, View};
use crate::imported_history::strings as words;

/// The limits of a check on the main thread, used when there is no worker. They are low because the
/// page freezes meanwhile.
const MAIN_THREAD_SECONDS: u32 = 5;
const MAIN_THREAD_MEGABYTES: u32 = 512;

pub struct Check {
    /// An id that is unique across files, by which stale replies are recognised.
    number: u32,
    is_requested: bool,
    verdicts: Verdicts,
}

impl Check {
    pub fn new() -> Check {
        static COUNT: AtomicU32 = AtomicU32::new(0);
        let number = COUNT.fetch_add(1, Ordering::Relaxed);
        Check { number, is_requested: false, verdicts: Verdicts::default() }
    }

    pub fn percent(&self) -> usize {
        self.verdicts.percent
    }
}

impl Opened {
    pub fn request_check(&mut self) -> Vec<Cmd> {
        if !matches!(self.stage, Stage::Judging(_)) || self.check.is_requested {
            return Vec::new();
        }
        self.check.is_requested = true;
        let number = self.check.number;
        let outcomes = self.outcomes.clone();
        let request =
            worker::request_with(number, &self.files, &self.options, &self.choices, outcomes);
        vec![effect::command(CheckHistory(Some(request)))]
    }

    /// Handles a worker's reply, and stops the worker unless more replies for this check will
    /// follow. An empty reply means that there is no worker, so the check runs here.
    pub fn check_replied(&mut self, reply: &str) -> Vec<Cmd> {
        match (worker::verdicts(reply, self.check.number), &self.stage) {
            (Some(verdicts), _) => self.check.verdicts = verdicts,
            (None, _) if !reply.is_empty() || !self.check.is_requested => return stop(),
            (None, Stage::Judging(judging)) => {
                let limits = Limits::new(Some(MAIN_THREAD_SECONDS), MAIN_THREAD_MEGABYTES);
                self.check.verdicts = judging.check_without_clock(limits);
            }
            (None, _) => return self.end_check(),
        }
        self.show_verdicts();
        if self.check.verdicts.stage == Reached::Done { stop() } else { Vec::new() }
    }

    /// Shows what has been decided, and leaves the rest undecided.
    pub fn end_check(&mut self) -> Vec<Cmd> {
        self.check.verdicts.stage = Reached::Done;
        self.show_verdicts();
        stop()
    }

    /// Shows the verdicts so far. The per-key verdicts appear before the weaker consistency levels
    /// have been checked.
    fn show_verdicts(&mut self) {
        let verdicts = &self.check.verdicts;
        self.stage = match std::mem::replace(&mut self.stage, Stage::Waiting) {
            Stage::Judging(judging) if verdicts.stage != Reached::Keys => {
                Stage::Shown(View::new(judging.finish_with(verdicts)))
            }
            stage => stage,
        };
        if let (Stage::Shown(view), Reached::Done) = (&mut self.stage, verdicts.stage) {
            view.notes = Rc::new(notes(&view.judged, verdicts));
            view.levels = Some(Rc::new(named(view.judged.offered(), verdicts)));
        }
    }
}

fn stop() -> Vec<Cmd> {
    vec![effect::command(CheckHistory(None))]
}

/// Draws the Cancel button, and starts the check on first render.
pub fn start_and_cancel(ui: &UiContext, check: &Check) -> Html {
    let props = StartProps { ui: ui.clone(), number: check.number };
    memo_with_hooks("check".into(), |props, ctx| use_start(props).run(ctx), props)
}

pub fn cancel(ui: &UiContext) -> Html {
    let onclick = ui.on_click(Msg::from(HistoryMsg::CheckCanceled));
    html! { <button type="button" class="small" {onclick}>{ ui.t(words::CANCEL) }</button> }
}

#[derive(PartialEq)]
struct StartProps {
    ui: UiContext,
    number: u32,
}

#[hook]
fn use_start(props: &StartProps) -> Html {
    let send = props.ui.send.clone();
    use_effect_with(props.number, move |_| send.emit(Msg::from(HistoryMsg::CheckAwaited)));
    cancel(&props.ui)
}
