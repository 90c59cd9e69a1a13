//! The table that a script declares.

use splitbrain_base::lang::LocalizedText;
use splitbrain_sim::protocol::NodeId;

use crate::verdict::checks::Check;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Table {
    pub title: LocalizedText,
    /// The verdicts above the rows, each with a name and its own cells.
    pub phases: Vec<(LocalizedText, Vec<Cell>)>,
    /// The column headings. The first belongs to the column of row headings.
    pub columns: Vec<LocalizedText>,
    pub rows: Vec<(LocalizedText, Vec<Cell>)>,
    /// A conclusion drawn from the rows.
    pub summary: LocalizedText,
    /// The node of each row if the rows are nodes, and empty otherwise.
    pub nodes: Vec<NodeId>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cell(pub LocalizedText, pub Tone);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    #[default]
    Plain,
    /// Not yet backed by a quorum or a decision.
    Pending,
    Decided,
    Refused,
    /// An entry of a replicated log, drawn as in the card of logs.
    Entry {
        term: u32,
        is_committed: bool,
    },
    /// A number whose course over time is plotted.
    Plotted(i64),
}

/// A row whose cells are all plotted.
pub struct PlottedRow<'a> {
    pub heading: &'a LocalizedText,
    /// The number of each cell, with the heading of its column.
    pub numbers: Vec<(Option<&'a LocalizedText>, i64)>,
}

impl Table {
    pub fn plotted(&self) -> impl Iterator<Item = PlottedRow<'_>> {
        self.rows.iter().filter(|(_, cells)| !cells.is_empty()).filter_map(|(heading, cells)| {
            let numbers = cells.iter().zip(1..).map(|(Cell(_, tone), column)| match tone {
                Tone::Plotted(number) => Some((self.columns.get(column), *number)),
                _ => None,
            });
            Some(PlottedRow { heading, numbers: numbers.collect::<Option<_>>()? })
        })
    }

    /// Whether a plot has several curves, which need more room than a card has.
    pub fn has_large_plot(&self) -> bool {
        self.plotted().any(|row| row.numbers.len() > 1)
    }
}

/// Returns what the run has shown of each of the cluster's properties, up to the table's moment.
pub type Checks<'a> = &'a dyn Fn() -> Vec<Check>;
