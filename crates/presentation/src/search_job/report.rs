//! The progress and the result of a search job.

use splitbrain_explorer::protocol_search::escape::Escape;
use splitbrain_explorer::settings::{Counts, Reductions};

use crate::search_job::wire::{Writing, facts};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Report {
    pub outcome: Outcome,
    pub counts: Counts,
    pub reductions: Reductions,
    /// Working time, in ms.
    pub worked_ms: u64,
    /// The index of the violated property, and the steps of a run that violates it.
    pub property: Option<usize>,
    pub steps: Vec<String>,
    /// The link of a scenario with this run; `None` if no timed script takes these steps.
    pub payload: Option<String>,
    /// The runs with running clocks that were tried after the search of every schedule.
    pub timed_runs: u32,
    /// The results for random futures so far.
    pub shares: Vec<Share>,
}

/// The number of random futures after an event that violate a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Share {
    pub event: u32,
    pub broken: u32,
    pub of: u32,
    pub escape: Escape,
}

/// In the order of their numbers.
const ESCAPES: [Escape; 3] = [Escape::Exists, Escape::Impossible, Escape::Unknown];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Outcome {
    #[default]
    Working,
    /// A violation is known, and its script is being shrunk.
    Shrinking,
    Found,
    /// Every state within the budget has been explored.
    Exhausted,
    StoppedAtStates,
    StoppedAtMemory,
    StoppedAtTime,
    /// All random futures have been tried.
    Counted,
    /// The request could not be carried out.
    Failed(String),
}

const WORDS: [(&str, Outcome); 8] = [
    ("working", Outcome::Working),
    ("shrinking", Outcome::Shrinking),
    ("found", Outcome::Found),
    ("exhausted", Outcome::Exhausted),
    ("states", Outcome::StoppedAtStates),
    ("memory", Outcome::StoppedAtMemory),
    ("time", Outcome::StoppedAtTime),
    ("told", Outcome::Counted),
];

impl Outcome {
    pub fn is_over(&self) -> bool {
        !matches!(self, Outcome::Working | Outcome::Shrinking)
    }
}

impl Report {
    pub fn failed(why: String) -> Report {
        Report { outcome: Outcome::Failed(why), ..Report::default() }
    }

    /// Whether the run that was found is one with running clocks. It has no steps, and a shorter
    /// one may exist.
    pub fn is_timed_find(&self) -> bool {
        self.timed_runs > 0 && self.payload.is_some()
    }

    pub fn text(&self) -> String {
        let mut writing = Writing::default();
        match &self.outcome {
            Outcome::Failed(why) => writing.fact("failed", why),
            outcome => {
                let word = WORDS.iter().find(|(_, known)| known == outcome);
                writing.fact("outcome", word.map_or("", |(word, _)| word));
            }
        }
        let Counts { distinct, generated, depth, waiting, bytes } = self.counts;
        let counts = [distinct, generated, depth.into(), waiting, bytes, self.worked_ms];
        for (word, count) in COUNTS.iter().zip(counts) {
            writing.fact(word, count);
        }
        let Reductions { interchangeable, relevant_only } = &self.reductions;
        interchangeable.iter().for_each(|name| writing.fact("interchangeable", name));
        if *relevant_only {
            writing.fact("relevant_only", true);
        }
        if let Some(property) = self.property {
            writing.fact("property", property);
        }
        writing.fact("timed_runs", self.timed_runs);
        self.steps.iter().for_each(|step| writing.fact("step", step));
        if let Some(payload) = &self.payload {
            writing.fact("payload", payload);
        }
        for Share { event, broken, of, escape } in &self.shares {
            writing.fact("share", format_args!("{event} {broken} {of} {}", *escape as u8));
        }
        writing.text()
    }

    /// Parses the output of [`Report::text`].
    pub fn parse(text: &str) -> Option<Report> {
        let mut report = Report::default();
        let mut counts = [0; COUNTS.len()];
        for (word, says) in facts(text) {
            match word {
                "outcome" => {
                    let outcome = WORDS.iter().find(|(known, _)| *known == says);
                    report.outcome = outcome?.1.clone();
                }
                "failed" => report.outcome = Outcome::Failed(says),
                "interchangeable" => report.reductions.interchangeable.push(says),
                "relevant_only" => report.reductions.relevant_only = says.parse().ok()?,
                "property" => report.property = says.parse().ok(),
                "timed_runs" => report.timed_runs = says.parse().ok()?,
                "step" => report.steps.push(says),
                "payload" => report.payload = Some(says),
                "share" => {
                    let mut numbers = says.split(' ').filter_map(|number| number.parse().ok());
                    let mut next = || numbers.next();
                    let (event, broken, of) = (next()?, next()?, next()?);
                    let escape = *ESCAPES.get(next()? as usize)?;
                    report.shares.push(Share { event, broken, of, escape });
                }
                word => {
                    let index = COUNTS.iter().position(|known| *known == word)?;
                    counts[index] = says.parse().ok()?;
                }
            }
        }
        let [distinct, generated, depth, waiting, bytes, worked_ms] = counts;
        report.counts = Counts { distinct, generated, depth: depth as u32, waiting, bytes };
        report.worked_ms = worked_ms;
        Some(report)
    }
}

const COUNTS: [&str; 6] = ["distinct", "generated", "depth", "waiting", "bytes", "worked_ms"];
