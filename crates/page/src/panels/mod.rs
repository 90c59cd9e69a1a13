//! The header, and the panels that only read a run: state, events, properties and costs.

pub(crate) mod costs;
pub(crate) mod header;
pub(crate) mod inspector;
pub(crate) mod log;
pub(crate) mod properties;
mod strings;
pub(crate) mod update;
pub(crate) mod violations;

/// Which panels are open, and what they highlight.
#[derive(Debug, Default)]
pub struct PanelState {
    pub tab: Tab,
    /// The content of the pane below the picture.
    pub lower_pane: LowerPane,
    /// The property whose violation is being explained.
    pub violation_shown: Option<usize>,
    /// The rule that is highlighted because an explanation links to it.
    pub rule_shown: Option<&'static str>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    #[default]
    Events,
    State,
    Faults,
    Rules,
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
    ViolationShown { property: usize },
    RuleShown { key: &'static str },
    TabPicked { sheet: Tab },
    LowerPanePicked { pane: LowerPane },
}
