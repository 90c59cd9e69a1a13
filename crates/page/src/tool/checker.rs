//! The model checker, as a service that the editor, the exercises and the challenges ask.

use splitbrain_base::chunk::File;
use splitbrain_scenario::scenario::Scenario;
use yew::Html;

use crate::state::model::Model;
use crate::state::msg::{Cmd, Outcome};
use crate::state::tools::CheckMsg;
use crate::ui::context::UiContext;
use crate::ui::derived::DerivedState;

pub trait ModelChecker: Sync {
    /// The chunk to load before a search can start.
    fn absent(&self) -> Option<&'static File>;

    /// Searches a scenario of the open script, within the budget that the script declares.
    fn check_script(&self, model: &mut Model, scenario: &Scenario, purpose: Purpose) -> Vec<Cmd>;

    fn update(&self, model: &mut Model, msg: &CheckMsg) -> Outcome;

    /// The search for violations that belongs to the open run.
    fn search(&self, model: &Model) -> Option<Search>;

    fn view(&self, part: CheckerPart, ui: &UiContext, model: &Model) -> Html;
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    Design,
    /// The search has lower limits, because a correct solution may have too many states.
    Exercise,
}

#[derive(Clone, Copy)]
pub enum CheckerPart<'a> {
    /// Its dialog, with the frame.
    Dialog(&'a DerivedState),
    /// The verdicts below a script.
    Verdicts,
    /// The strip under the scrubber: for each moment, the share of continuations that violate a
    /// property.
    Strip,
}

/// A search, as far as those who ask for one need to know it.
#[derive(Clone, Debug, PartialEq)]
pub struct Search {
    pub stage: Stage,
    /// Whether it was started from the script editor.
    pub is_of_script: bool,
    /// The lines of a script's handlers and branches that it never ran.
    pub never_ran: Vec<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    Running,
    Failed,
    /// It has found a counterexample, which has a link unless it is too long.
    Found {
        has_link: bool,
    },
    /// It has found none, but has not shown that all properties hold.
    Undecided,
    Proved,
}
