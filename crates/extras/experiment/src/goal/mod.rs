//! Goals for the tuner, and thresholds for goals and `splitbrain check`. Both are short sentences:
//! `least p90 recovery while answered at least 99%`. A link joins the words with hyphens.

mod parser;
mod threshold;

use std::fmt;

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_base::prose::space_after;
use splitbrain_presentation::measures::Measure;

pub use parser::GoalError;
pub use threshold::{Bound, Checked, Relation, Threshold, Verdict};

use crate::statistics::Statistic;

/// Whether the tuner minimizes or maximizes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Least,
    Most,
}

/// What the tuner optimizes, and the constraints that the winner must meet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    pub direction: Direction,
    pub statistic: Statistic,
    pub measure: Measure,
    pub limits: Vec<Threshold>,
}

impl Goal {
    /// Returns the goal of the best value of a statistic, without constraints.
    pub fn new(statistic: Statistic, measure: Measure) -> Goal {
        let direction = if measure.is_higher_better() { Direction::Most } else { Direction::Least };
        Goal { direction, statistic, measure, limits: Vec::new() }
    }

    /// Parses words that are separated by hyphens or spaces.
    pub fn parse(text: &str) -> Result<Goal, GoalError> {
        parser::goal(text)
    }

    /// The value of `goal` in a link: `least-p90-recovery-while-mean-answered-at-least-99`.
    pub fn print(&self) -> String {
        let direction = if self.direction == Direction::Least { "least" } else { "most" };
        let mut text = format!("{direction}-{}-{}", self.statistic.key(), self.measure.key());
        for (index, limit) in self.limits.iter().enumerate() {
            text += if index == 0 { "-while-" } else { "-and-" };
            text += &limit.print();
        }
        text
    }

    /// The measures that the goal reads, its constraints included.
    pub fn measures(&self) -> impl Iterator<Item = Measure> {
        [self.measure].into_iter().chain(self.limits.iter().map(|limit| limit.measure))
    }

    /// The goal for readers: "Lowest p90 recovery time, with mean requests answered at least 99%".
    pub fn text(&self) -> LocalizedText {
        let subject = self.statistic.of(self.measure);
        let best = match self.direction {
            Direction::Least => StaticText::new("Lowest", "最低"),
            Direction::Most => StaticText::new("Highest", "最高"),
        };
        let gap = space_after(&subject.zh);
        let mut text = localized!("{0} {1}", "{1}{gap}{0}", best, subject);
        for (index, limit) in self.limits.iter().map(Threshold::text).enumerate() {
            text.en += &format!("{} {}", if index == 0 { ", with" } else { " and" }, limit.en);
            text.zh += &format!("，且{}", limit.zh);
        }
        text
    }
}

impl fmt::Display for Goal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.print())
    }
}
