//! The values of one measure over the runs of one setting, and the statistics of those values.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::prose::space_after;
use splitbrain_base::{localized, text};
use splitbrain_presentation::measures::{Measure, Row, Unit};

use crate::statistics::intervals::{
    bounded_mean_interval, mean_interval, proportion_interval, quantile_rank, quantile_ranks,
};

const PPM: f64 = 1e6;

/// A number that summarizes many runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Statistic {
    Mean,
    Min,
    /// In thousandths, from 1 to 999: 990 is p99.
    Quantile(u16),
    Max,
}

impl Statistic {
    pub const P10: Statistic = Statistic::Quantile(100);
    pub const MEDIAN: Statistic = Statistic::Quantile(500);
    pub const P90: Statistic = Statistic::Quantile(900);
    pub const P99: Statistic = Statistic::Quantile(990);

    /// The statistic to show unless the user picks another.
    pub fn default_for(measure: Measure) -> Statistic {
        if measure.prefers_mean() { Statistic::Mean } else { Statistic::MEDIAN }
    }

    /// The statistics that menus and summaries offer for a measure. Their quantiles are those of
    /// the bad tail.
    pub fn offered_for(measure: Measure) -> &'static [Statistic] {
        use Statistic::{Max, Mean, Min, Quantile};
        match measure.unit() {
            Unit::Flag => &[Mean],
            _ if measure.is_higher_better() => {
                &[Mean, Statistic::MEDIAN, Statistic::P10, Quantile(10), Min]
            }
            _ => &[Mean, Statistic::MEDIAN, Statistic::P90, Statistic::P99, Max],
        }
    }

    /// The name in links and thresholds: `mean`, `min`, `median`, `p99.9`, `max`.
    pub fn key(self) -> String {
        match self {
            Statistic::Mean => "mean".into(),
            Statistic::Min => "min".into(),
            Statistic::Max => "max".into(),
            Statistic::MEDIAN => "median".into(),
            Statistic::Quantile(permille) if permille % 10 == 0 => format!("p{}", permille / 10),
            Statistic::Quantile(permille) => format!("p{}.{}", permille / 10, permille % 10),
        }
    }

    pub fn from_key(key: &str) -> Option<Statistic> {
        let named = [Statistic::Mean, Statistic::Min, Statistic::MEDIAN, Statistic::Max];
        named.into_iter().find(|statistic| statistic.key() == key).or_else(|| {
            let percent = key.strip_prefix('p')?;
            let (whole, tenths) = percent.split_once('.').unwrap_or((percent, "0"));
            if tenths.len() != 1 {
                return None;
            }
            let permille = format!("{whole}{tenths}").parse().ok()?;
            (1..1000).contains(&permille).then_some(Statistic::Quantile(permille))
        })
    }

    pub fn title(self, lang: Lang) -> String {
        let key = self.key();
        match self {
            Statistic::Mean => text!(lang, "{key}", "均值"),
            Statistic::Min => text!(lang, "{key}", "最小值"),
            Statistic::MEDIAN => text!(lang, "{key}", "中位数"),
            Statistic::Max => text!(lang, "{key}", "最大值"),
            _ => key,
        }
    }

    /// Names this statistic of a measure, in lower case: "p99 recovery time".
    pub fn of(self, measure: Measure) -> LocalizedText {
        use Measure::{Latency, LatencyMax, LatencyP90, LatencyP99};
        let title = measure.title();
        let key = self.key();
        let zh = self.title(Lang::Zh);
        let (before, after) = (space_after(title.zh), if zh.is_ascii() { " " } else { "" });
        let zh = format!("{}{before}的{after}{zh}", title.zh);
        match measure {
            Measure::Broken | Measure::Lost if self == Statistic::Mean => {
                localized!("share of {}", "{}占比", title)
            }
            // These are already statistics, of the requests of one run.
            Latency | LatencyP90 | LatencyP99 | LatencyMax => {
                LocalizedText::new(format!("{key} of each run's {}", title.en), zh)
            }
            _ => LocalizedText::new(format!("{key} {}", title.en), zh),
        }
    }
}

/// One run in a [`Sample`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Run {
    /// In the measure's [`Unit`]. An unfinished run is worse than every other: its value is
    /// infinity, or negative infinity where higher is better.
    pub value: f64,
    pub seed: u64,
}

/// A statistic with its 95% confidence interval, in the measure's [`Unit`]. As in a [`Run`], an
/// infinite number stands for an unfinished run. One unfinished run makes the mean infinite.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Estimate {
    pub statistic: Statistic,
    pub value: f64,
    /// `None` if there are too few runs for this end. The minimum and the maximum only describe
    /// the runs that were made, so both of their ends are the value itself.
    pub low: Option<f64>,
    pub high: Option<f64>,
    /// The run that has this value. For a mean it is the nearest run, the first unfinished run, or
    /// the first run with a violation.
    pub seed: u64,
}

/// The runs of one setting, sorted by their value and then by their seed.
#[derive(Clone, Debug, PartialEq)]
pub struct Sample {
    measure: Measure,
    runs: Vec<Run>,
    has_violation: bool,
}

/// The value of a run, as [`Run::value`] defines it.
pub(super) fn value_of(row: &Row, measure: Measure) -> f64 {
    row.get(measure).map_or(cost(f64::INFINITY, measure), |value| value as f64)
}

/// Turns a value into one for which lower is better.
pub fn cost(value: f64, measure: Measure) -> f64 {
    if measure.is_higher_better() { -value } else { value }
}

impl Sample {
    /// Takes one measure from the rows of consecutive seeds. Runs to which it does not apply are
    /// left out.
    pub fn new(measure: Measure, first_seed: u64, rows: &[Row]) -> Sample {
        let has_violation = rows.iter().any(|row| !row.violated.is_empty());
        let run = |(row, seed)| Run { value: value_of(row, measure), seed };
        let rows = rows.iter().zip(first_seed..).filter(|(row, _)| row.applies(measure));
        let mut runs: Vec<Run> = rows.map(run).collect();
        runs.sort_unstable_by(|a, b| a.value.total_cmp(&b.value).then(a.seed.cmp(&b.seed)));
        Sample { measure, runs, has_violation }
    }

    /// Whether one of the setting's runs violates a property.
    pub fn has_violation(&self) -> bool {
        self.has_violation
    }

    /// Whether the setting violates nothing, but has no value of the statistic. No setting with a
    /// violation may then be called better.
    pub fn is_safe_but_unranked(&self, statistic: Statistic) -> bool {
        !self.has_violation && !self.estimate(statistic).is_some_and(|it| it.value.is_finite())
    }

    pub fn measure(&self) -> Measure {
        self.measure
    }

    pub fn runs(&self) -> &[Run] {
        &self.runs
    }

    pub fn len(&self) -> usize {
        self.runs.len()
    }

    pub fn is_empty(&self) -> bool {
        self.runs.is_empty()
    }

    /// The runs that have a value.
    pub fn finished(&self) -> &[Run] {
        let start = self.runs.partition_point(|run| run.value == f64::NEG_INFINITY);
        &self.runs[start..self.runs.partition_point(|run| run.value < f64::INFINITY)]
    }

    /// The runs that have no value, the lowest seed first.
    pub fn unfinished(&self) -> &[Run] {
        let finished = self.finished().len();
        if self.measure.is_higher_better() {
            &self.runs[..self.len() - finished]
        } else {
            &self.runs[finished..]
        }
    }

    /// The finished runs with a value above zero.
    pub fn nonzero(&self) -> &[Run] {
        let finished = self.finished();
        &finished[finished.partition_point(|run| run.value == 0.0)..]
    }

    /// The position of a seed in [`Sample::runs`].
    pub fn index_of(&self, seed: u64) -> Option<usize> {
        self.runs.iter().position(|run| run.seed == seed)
    }

    /// Returns the run of a quantile, or `None` if there are no runs.
    pub fn quantile(&self, permille: u16) -> Option<Run> {
        self.runs.get(quantile_rank(self.len(), permille) - 1).copied()
    }

    /// Returns a statistic with its confidence interval, or `None` if there are no runs.
    pub fn estimate(&self, statistic: Statistic) -> Option<Estimate> {
        let (first, last) = (*self.runs.first()?, *self.runs.last()?);
        let at = |rank: usize| self.runs[rank.min(self.len()) - 1];
        let (run, low, high) = match statistic {
            Statistic::Mean => self.mean(),
            Statistic::Min => (first, Some(first.value), Some(first.value)),
            Statistic::Max => (last, Some(last.value), Some(last.value)),
            Statistic::Quantile(permille) => {
                let ranks = quantile_ranks(self.len(), permille);
                let value = |rank| at(rank).value;
                (at(ranks.rank), ranks.low.map(value), ranks.high.map(value))
            }
        };
        Some(Estimate { statistic, value: run.value, low, high, seed: run.seed })
    }

    /// The mean of a sample that has runs, and the ends of its interval.
    fn mean(&self) -> (Run, Option<f64>, Option<f64>) {
        let (finished, unit) = (self.finished(), self.measure.unit());
        let is_proportion = unit == Unit::Flag && !finished.is_empty();
        if !is_proportion && let Some(run) = self.unfinished().first() {
            return (*run, None, None);
        }
        let value = finished.iter().map(|run| run.value).sum::<f64>() / self.len() as f64;
        let values = |scale: f64| finished.iter().map(|run| run.value / scale).collect::<Vec<_>>();
        let is_binary = unit == Unit::Count && finished.iter().all(|run| run.value <= 1.0);
        let interval = if is_proportion || is_binary {
            // An undecided run could have gone either way.
            let (hits, undecided) = (self.nonzero().len(), self.unfinished().len());
            let interval = |hits| proportion_interval(hits, self.len());
            Some((interval(hits).0, interval(hits + undecided).1))
        } else if unit == Unit::Ppm {
            let (low, high) = bounded_mean_interval(&values(PPM));
            Some((low * PPM, high * PPM))
        } else {
            mean_interval(&values(1.0)).map(|(low, high)| (low.max(0.0), high))
        };
        let distance = |run: &&Run| (run.value - value).abs();
        let nearest = finished.iter().min_by(|a, b| distance(a).total_cmp(&distance(b)));
        let shown = if is_proportion { self.nonzero().first().or(nearest) } else { nearest };
        let seed = shown.unwrap_or(&self.runs[0]).seed;
        (Run { value, seed }, interval.map(|it| it.0), interval.map(|it| it.1))
    }
}
