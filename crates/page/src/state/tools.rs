//! What the model knows of the tools: plain data about each, and their states, type-erased.

use std::any::Any;
use std::rc::Rc;

use splitbrain_base::lang::StaticText;
use splitbrain_draw::spacetime::FaultMark;
use splitbrain_sim::world::action::FaultBudget;

use crate::state::model::Model;
use crate::state::msg::Opaque;

/// What the page knows of a tool before its code has loaded.
#[derive(Debug)]
pub struct ToolInfo {
    /// Different for each tool.
    pub id: &'static str,
    /// Its entry in the dialog of tools, and where that leads.
    pub label: StaticText,
    pub entrance: Entrance,
    /// Its name beside Run and Write, if it starts from the open run.
    pub mode: Option<StaticText>,
    /// The CSS class of the page while that shows its screen.
    pub class: &'static str,
    /// The keys that its screen gets as `Msg::KeyPressed`.
    pub keys: &'static [&'static str],
    /// Whether the tab keeps the file that the tool has open, and reopens it at the address `id`.
    pub keeps_file: bool,
    pub permits: Permits,
}

impl ToolInfo {
    /// A tool with a screen at the address `id`.
    pub const fn new(id: &'static str, label: StaticText) -> ToolInfo {
        let (entrance, permits) = (Entrance::Address(id), Permits::WATCHING);
        ToolInfo {
            id,
            label,
            entrance,
            mode: None,
            class: "",
            keys: &[],
            keeps_file: false,
            permits,
        }
    }
}

impl PartialEq for ToolInfo {
    fn eq(&self, other: &ToolInfo) -> bool {
        self.id == other.id
    }
}

#[derive(Debug)]
pub enum Entrance {
    Address(&'static str),
    /// The tool draws a dialog.
    Dialog,
}

/// What the page may do with a run that a tool shows, and where it puts the tool's parts.
#[derive(Debug)]
pub struct Permits {
    /// Whether the user can inject faults. The tool then draws the toolbar, the menus and Setup.
    pub faults: bool,
    pub presentation: bool,
    /// Whether the events say enough for a timeline in rows.
    pub rows: bool,
    /// Whether the tool lists the events in place of the stage.
    pub lists_events: bool,
    /// The names of its column, and of that column's sheet on a phone.
    pub column: StaticText,
    pub sheet: StaticText,
    /// Whether a phone opens at that sheet.
    pub opens_at_sheet: bool,
    /// The name of its own tab in Details.
    pub tab: Option<StaticText>,
}

impl Permits {
    pub const WATCHING: Permits = Permits {
        faults: false,
        presentation: true,
        rows: true,
        lists_events: false,
        column: StaticText::new("", ""),
        sheet: StaticText::new("", ""),
        opens_at_sheet: false,
        tab: None,
    };
}

/// At most one value of each type.
#[derive(Default)]
pub struct States(Vec<Box<dyn Any>>);

impl States {
    pub fn get<T: Any>(&self) -> Option<&T> {
        self.0.iter().find_map(|state| state.downcast_ref())
    }

    pub fn get_mut<T: Any>(&mut self) -> Option<&mut T> {
        self.0.iter_mut().find_map(|state| state.downcast_mut())
    }

    pub fn insert<T: Any>(&mut self, state: T) {
        self.0.retain(|known| !known.is::<T>());
        self.0.push(Box::new(state));
    }

    pub fn take<T: Any>(&mut self) -> Option<T> {
        let index = self.0.iter().position(|state| state.is::<T>())?;
        self.0.swap_remove(index).downcast().ok().map(|state| *state)
    }
}

/// Among the states of a run: the events that its tool highlights, such as the matches of a search.
pub struct Highlighted(pub Rc<Vec<u32>>);

/// Among the states of a run: the function that lists its faults, since it has no scenario.
pub struct FaultMarks(pub fn(&Model) -> Vec<FaultMark>);

/// What the model checker is asked by a button.
#[derive(Clone, Debug, PartialEq)]
pub enum CheckMsg {
    /// Searches the open run's scenario for a violation of the property with this index.
    ViolationAsked {
        property: Option<usize>,
        faults: FaultBudget,
        timers: u32,
    },
    Stopped,
    /// A message from its own views.
    Own(Opaque),
}
