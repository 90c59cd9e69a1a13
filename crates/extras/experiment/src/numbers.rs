//! Values and estimates as text. Digits come from integers, because formatting floats would add a
//! large part of the standard library to the page.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText, grouped_by};
use splitbrain_base::prose::capitalised;
use splitbrain_base::text;
use splitbrain_presentation::measures::Unit;

use crate::statistics::{Estimate, Statistic, runs_needed};

const DECIMALS_MAX: u32 = 6;
const CI: StaticText = StaticText::new("95% CI", "95% 置信区间");

/// Converts a value to what readers see: milliseconds, percent, or a plain number.
pub fn displayed(value: f64, unit: Unit) -> f64 {
    if unit == Unit::Flag { value * 100.0 } else { value / unit.scale() as f64 }
}

/// What follows a number: " ms", "%" or nothing.
pub fn suffix(unit: Unit) -> &'static str {
    match unit {
        Unit::Micros => " ms",
        Unit::Ppm | Unit::Flag => "%",
        Unit::Thousandths | Unit::Count => "",
    }
}

/// A count with thousands separators.
pub fn count(count: usize) -> String {
    grouped_by(count as u64, ',')
}

/// A non-negative number with at most `decimals` decimals, without trailing zeros.
pub fn decimal(number: f64, decimals: u32) -> String {
    let scale = 10_u64.pow(decimals);
    let scaled = (number * scale as f64).round() as u64;
    let fraction = format!(".{:0width$}", scaled % scale, width = decimals as usize);
    grouped_by(scaled / scale, ',') + fraction.trim_end_matches('0').trim_end_matches('.')
}

/// Adds decimals until `digits` digits tell a number from zero, and a percentage from 100: a rare
/// failure must not be rounded away.
fn rounded(number: f64, mut decimals: u32, digits: u32, unit: Unit) -> String {
    let gap = if suffix(unit) == "%" { number.min(100.0 - number) } else { number };
    let is_visible =
        |decimals| gap * f64::from(10_u32.pow(decimals)) >= f64::from(10_u32.pow(digits - 1));
    while gap > 0.0 && decimals < DECIMALS_MAX && !is_visible(decimals) {
        decimals += 1;
    }
    decimal(number, decimals)
}

/// A finite value without its unit: `977.7`, `1,130`, `0.37`.
pub fn number(value: f64, unit: Unit) -> String {
    let number = displayed(value, unit);
    let decimals = match number {
        1000.0.. => 0,
        100.0.. => 1,
        10.0.. if unit == Unit::Micros => 1,
        _ => 2,
    };
    rounded(number, decimals, 2, unit)
}

/// A value with its unit: `977.7 ms`, `0.37%`, or "unfinished".
pub fn value(value: f64, unit: Unit, lang: Lang) -> String {
    if value.is_finite() { number(value, unit) + suffix(unit) } else { no_value(unit, lang).into() }
}

/// What a run without a value is called.
pub fn no_value(unit: Unit, lang: Lang) -> &'static str {
    match unit {
        Unit::Flag => StaticText::new("undecided", "未判定").get(lang),
        _ => StaticText::new("unfinished", "未完成").get(lang),
    }
}

/// The value of a single run, where a flag is not a percentage.
pub fn run_value(of_run: f64, unit: Unit, lang: Lang) -> String {
    match unit {
        Unit::Flag if of_run == 0.0 => {
            StaticText::new("no violation", "未违反性质").get(lang).into()
        }
        Unit::Flag if of_run == 1.0 => StaticText::new("violation", "违反性质").get(lang).into(),
        _ => value(of_run, unit, lang),
    }
}

/// A value in about three digits, for the cell of a heat map: `978`, `3.9s`, `12k`, `99.1`.
pub fn compact(value: f64, unit: Unit) -> String {
    let number = displayed(value, unit);
    let scaled =
        |by: f64, suffix: &str| decimal(number / by, u32::from(number < by * 9.95)) + suffix;
    match number {
        _ if !value.is_finite() => "–".into(),
        999.5.. if unit == Unit::Micros => scaled(1e3, "s"),
        999_500.0.. => scaled(1e6, "M"),
        999.5.. => scaled(1e3, "k"),
        99.95.. if suffix(unit) != "%" => decimal(number, 0),
        10.0.. => rounded(number, 1, 1, unit),
        _ => rounded(number, 2, 1, unit),
    }
}

/// A confidence interval: `969.2–1,130 ms`, or `≥ 512 ms` if it has no upper end. Returns `None` if
/// it has no finite end, or if the statistic has no interval.
pub fn interval(estimate: &Estimate, unit: Unit) -> Option<String> {
    if matches!(estimate.statistic, Statistic::Min | Statistic::Max) {
        return None;
    }
    let end = |end: Option<f64>| end.filter(|end| end.is_finite()).map(|end| number(end, unit));
    let ends = match (end(estimate.low), end(estimate.high)) {
        (Some(low), Some(high)) => format!("{low}–{high}"),
        (Some(low), None) => format!("≥ {low}"),
        (None, Some(high)) => format!("≤ {high}"),
        (None, None) => return None,
    };
    Some(ends + suffix(unit))
}

/// Whether an end of the interval is missing because there are too few runs.
fn has_too_few_runs(estimate: &Estimate) -> bool {
    estimate.value.is_finite() && (estimate.low.is_none() || estimate.high.is_none())
}

/// An estimate for a table: `977.7 ms (969.2–1,130 ms)`, `530 ms (≥ 512 ms, too few runs)`.
pub fn estimate(estimate: &Estimate, unit: Unit, lang: Lang) -> String {
    with_interval(estimate, unit, lang, "")
}

/// An estimate for a sentence: `977.7 ms (95% CI 969.2–1,130 ms)`.
pub(crate) fn estimate_in_full(estimate: &Estimate, unit: Unit) -> LocalizedText {
    let text = |lang| with_interval(estimate, unit, lang, &format!("{} ", CI.get(lang)));
    LocalizedText::new(text(Lang::En), text(Lang::Zh))
}

fn with_interval(estimate: &Estimate, unit: Unit, lang: Lang, name: &str) -> String {
    if estimate.statistic == Statistic::Mean && !estimate.value.is_finite() {
        return StaticText::new("unknown", "未知").get(lang).into();
    }
    let too_few = StaticText::new("too few runs", "运行次数太少").get(lang);
    let too_few = has_too_few_runs(estimate).then(|| too_few.to_string());
    let interval = interval(estimate, unit).map(|interval| format!("{name}{interval}"));
    let notes: Vec<String> = interval.into_iter().chain(too_few).collect();
    let value = value(estimate.value, unit, lang);
    if notes.is_empty() {
        return value;
    }
    let notes = notes.join(StaticText::new(", ", "，").get(lang));
    text!(lang, "{value} ({notes})", "{value}（{notes}）")
}

/// `p = 0.057` or `p < 0.001`.
pub(crate) fn p_value(p: f64) -> String {
    if p < 0.001 { "p < 0.001".into() } else { format!("p = {}", decimal(p, 3)) }
}

/// A text with its first letter in upper case, unless it begins with a quantile such as `p99`.
pub fn capitalized(text: &str) -> String {
    let is_quantile = text.starts_with('p') && text[1..].starts_with(|c: char| c.is_ascii_digit());
    if is_quantile { text.to_string() } else { capitalised(text) }
}

/// A count with an English noun: "1 run", "1,000 runs".
pub fn counted(number: usize, noun: &str) -> String {
    format!("{} {noun}{}", count(number), if number == 1 { "" } else { "s" })
}

/// "3 of 1,000 runs did not finish".
pub fn unfinished(unfinished: usize, runs: usize, unit: Unit) -> LocalizedText {
    let verb = if unit == Unit::Flag { "could not be checked" } else { "did not finish" };
    let some = count(unfinished);
    LocalizedText::new(
        format!("{some} of {} {verb}", counted(runs, "run")),
        format!("{} 次运行中有 {some} 次{}", count(runs), no_value(unit, Lang::Zh)),
    )
}

/// Says how many runs a quantile's confidence interval needs, if there are too few.
pub(crate) fn runs_needed_for(estimate: &Estimate) -> Option<LocalizedText> {
    let Statistic::Quantile(permille) = estimate.statistic else { return None };
    let (name, needed) = (|lang| estimate.statistic.title(lang), count(runs_needed(permille)));
    has_too_few_runs(estimate).then(|| {
        LocalizedText::new(
            format!(
                "A confidence interval for the {} needs at least {needed} runs.",
                name(Lang::En)
            ),
            format!("{} 的置信区间至少需要 {needed} 次运行。", name(Lang::Zh)),
        )
    })
}
