//! A bound on a statistic, and whether the runs confirm it.

use std::fmt;

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_base::prose::space_after;
use splitbrain_presentation::measures::{Measure, Row, Unit};

use crate::numbers;
use crate::statistics::{Estimate, Sample, Statistic};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    Below,
    AtMost,
    AtLeast,
    Above,
}

impl Relation {
    pub const ALL: [Relation; 4] =
        [Relation::Below, Relation::AtMost, Relation::AtLeast, Relation::Above];

    /// The relation as goals and claims write it.
    pub const fn key(self) -> &'static str {
        match self {
            Relation::Below => "below",
            Relation::AtMost => "at most",
            Relation::AtLeast => "at least",
            Relation::Above => "above",
        }
    }

    pub const fn title(self) -> StaticText {
        match self {
            Relation::Below => StaticText::new("below", "低于"),
            Relation::AtMost => StaticText::new("at most", "不高于"),
            Relation::AtLeast => StaticText::new("at least", "不低于"),
            Relation::Above => StaticText::new("above", "高于"),
        }
    }

    pub(crate) const fn is_upper(self) -> bool {
        matches!(self, Relation::Below | Relation::AtMost)
    }
}

/// A decimal number as readers see it: milliseconds, percent, or a plain number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bound {
    pub millionths: u64,
}

impl Bound {
    pub(super) const ONE: u64 = 1_000_000;

    /// Parses digits with at most six decimals.
    pub fn parse(text: &str) -> Option<Bound> {
        let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
        let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|it| it.is_ascii_digit());
        let is_valid = is_digits(whole) && is_digits(fraction) && fraction.len() <= 6;
        if !is_valid {
            return None;
        }
        let millionths = format!("{whole}{fraction:0<6}").parse().ok()?;
        Some(Bound { millionths })
    }

    /// The bound in the unit of a measure's values.
    pub fn value(self, unit: Unit) -> f64 {
        let whole = if unit == Unit::Flag { 100 * Bound::ONE } else { Bound::ONE };
        self.millionths as f64 * unit.scale() as f64 / whole as f64
    }
}

impl fmt::Display for Bound {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let fraction = format!(".{:06}", self.millionths % Bound::ONE);
        let fraction = fraction.trim_end_matches('0').trim_end_matches('.');
        write!(f, "{}{fraction}", self.millionths / Bound::ONE)
    }
}

/// A claim such as `p99 recovery below 600`. Parse it with [`Threshold::parse`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Threshold {
    pub statistic: Statistic,
    pub measure: Measure,
    pub relation: Relation,
    pub bound: Bound,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The whole confidence interval is within the bound.
    Met,
    /// The estimate is within the bound, but its confidence interval is not.
    NotConfirmed,
    /// The estimate is outside the bound, or falls on an unfinished run.
    Missed,
}

impl Verdict {
    /// The verdict in JSON.
    pub const fn id(self) -> &'static str {
        match self {
            Verdict::Met => "met",
            Verdict::NotConfirmed => "not-confirmed",
            Verdict::Missed => "missed",
        }
    }

    pub const fn title(self) -> StaticText {
        match self {
            Verdict::Met => StaticText::new("met", "满足"),
            Verdict::NotConfirmed => StaticText::new("not confirmed", "未能确认"),
            Verdict::Missed => StaticText::new("missed", "不满足"),
        }
    }
}

/// A threshold with its verdict on the runs of one setting.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Checked {
    pub threshold: Threshold,
    pub verdict: Verdict,
    /// `None` if there are no runs.
    pub estimate: Option<Estimate>,
    pub runs: usize,
    pub unfinished: usize,
}

impl Threshold {
    /// Checks the rows of consecutive seeds.
    pub fn check(&self, first_seed: u64, rows: &[Row]) -> Checked {
        let sample = Sample::new(self.measure, first_seed, rows);
        let estimate = sample.estimate(self.statistic);
        let end = estimate.and_then(|it| if self.relation.is_upper() { it.high } else { it.low });
        let is_undecided = self.measure.unit() == Unit::Flag && sample.finished().is_empty();
        let verdict = match estimate {
            _ if is_undecided => Verdict::NotConfirmed,
            Some(estimate) if !self.allows(estimate.value) => Verdict::Missed,
            _ if end.is_some_and(|end| self.allows(end)) => Verdict::Met,
            _ => Verdict::NotConfirmed,
        };
        let (runs, unfinished) = (sample.len(), sample.unfinished().len());
        Checked { threshold: *self, verdict, estimate, runs, unfinished }
    }

    /// An unfinished run has no value, so it is within no bound.
    fn allows(&self, value: f64) -> bool {
        let bound = self.bound.value(self.measure.unit());
        value.is_finite()
            && match self.relation {
                Relation::Below => value < bound,
                Relation::AtMost => value <= bound,
                Relation::AtLeast => value >= bound,
                Relation::Above => value > bound,
            }
    }

    /// Whether the bound could be mistaken for a fraction. Reading `answered above 0.99` as 0.99%
    /// would pass almost anything.
    pub(super) fn needs_percent_sign(&self) -> bool {
        let is_small = (1..=Bound::ONE).contains(&self.bound.millionths);
        is_small && !self.relation.is_upper() && numbers::suffix(self.measure.unit()) == "%"
    }

    /// The threshold as part of a link, which can't contain a percent sign.
    pub(super) fn print(&self) -> String {
        let unit = if self.needs_percent_sign() { "-percent" } else { "" };
        self.words().replace(' ', "-") + unit
    }

    fn words(&self) -> String {
        let (statistic, relation) = (self.statistic.key(), self.relation.key());
        format!("{statistic} {} {relation} {}", self.measure.key(), self.bound)
    }

    /// The threshold for readers, in lower case: "p99 recovery time below 600 ms".
    pub fn text(&self) -> LocalizedText {
        let (subject, relation) = (self.statistic.of(self.measure), self.relation.title());
        let bound = format!("{}{}", self.bound, numbers::suffix(self.measure.unit()));
        let gap = space_after(&subject.zh);
        localized!("{} {} {bound}", "{}{gap}{} {bound}", subject, relation)
    }
}

/// Prints what [`Threshold::parse`] reads: `p99 recovery below 600 ms`.
impl fmt::Display for Threshold {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.words(), numbers::suffix(self.measure.unit()))
    }
}

impl Checked {
    /// The whole finding: "p99 recovery time below 600 ms: met. Measured 512 ms (95% CI 498–540 ms)
    /// in 1,000 runs."
    pub fn text(&self) -> LocalizedText {
        let (claim, verdict) = (self.threshold.text(), self.verdict.title());
        let mut en = format!("{}: {}.", numbers::capitalized(&claim.en), verdict.en);
        let mut zh = format!("{}：{}。", claim.zh, verdict.zh);
        let Some(estimate) = &self.estimate else {
            return localized!("{en} It applies to no run.", "{zh}没有适用的运行。");
        };
        let (unit, runs) = (self.threshold.measure.unit(), numbers::count(self.runs));
        if estimate.value.is_finite() {
            let measured = numbers::estimate_in_full(estimate, unit);
            en += &format!(" Measured {} in {}.", measured.en, numbers::counted(self.runs, "run"));
            zh += &format!("{runs} 次运行测得 {}。", measured.zh);
        }
        if self.unfinished > 0 {
            let unfinished = numbers::unfinished(self.unfinished, self.runs, unit);
            en += &format!(" {}.", unfinished.en);
            zh += &format!("{}。", unfinished.zh);
        }
        if self.verdict == Verdict::NotConfirmed
            && let Some(advice) = numbers::runs_needed_for(estimate)
        {
            en += &format!(" {}", advice.en);
            zh += &advice.zh;
        }
        LocalizedText { en, zh }
    }
}
