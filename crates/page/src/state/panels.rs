//! Which panels are open, and their messages.

/// Which panels are open, and what they highlight.
#[derive(Debug, Default)]
pub struct PanelState {
    /// The tab of the workbench's side panel.
    pub tab: Tab,
    /// The tab of the card beside the stage.
    pub card: CardTab,
    /// A clicked node shows State in place of both, until the next edit or choice of a tab.
    pub inspects: bool,
    /// The tab on a phone; `None` until the user picks one.
    pub sheet: Option<Sheet>,
    /// Whether the pane below the picture is open; `None` leaves it to the room there is.
    pub shows_diagram: Option<bool>,
    pub dropdown: Option<Dropdown>,
    /// The content of the pane below the picture.
    pub lower_pane: LowerPane,
    /// The property whose violation is being explained.
    pub violation_shown: Option<usize>,
    /// The rule that is highlighted because an explanation links to it.
    pub rule_shown: Option<&'static str>,
    /// The tab Events lists every event, and not the most important ones.
    pub lists_all_events: bool,
}

impl PanelState {
    pub fn shown_tab(&self) -> Tab {
        if self.inspects { Tab::State } else { self.tab }
    }

    pub fn shown_card(&self) -> CardTab {
        if self.inspects { CardTab::State } else { self.card }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    #[default]
    Events,
    State,
    /// What a real program wrote to standard error.
    Stderr,
    Rules,
    Setup,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CardTab {
    /// No card, if the protocol has no logs.
    #[default]
    Logs,
    Clients,
    State,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sheet {
    /// The script, the story being written, the controls of an imported trace, or a test's verdict.
    Source,
    Cluster,
    Diagram,
    State,
    /// Tools, rules and setup.
    Edits,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dropdown {
    Title,
    Tools,
    Failures,
    Notes,
}

impl Dropdown {
    /// The id of the button that opens it.
    pub fn id(self) -> &'static str {
        match self {
            Dropdown::Title => "title-menu",
            Dropdown::Tools => "more-tools",
            Dropdown::Failures => "failures",
            Dropdown::Notes => "note-list",
        }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LowerPane {
    #[default]
    Diagram,
    Log,
    /// A comparison of placement algorithms, if there is a ring.
    Comparison,
}

/// Messages that open a panel, or highlight something in it.
#[derive(Clone, Debug, PartialEq)]
pub enum PanelMsg {
    EventsListed { all: bool },
    ViolationShown { property: usize },
    RuleShown { key: &'static str },
    TabPicked { tab: Tab },
    CardPicked { card: CardTab },
    SheetPicked { sheet: Sheet },
    DiagramShown { shown: bool },
    DropdownToggled { open: Option<Dropdown> },
    LowerPanePicked { pane: LowerPane },
}
