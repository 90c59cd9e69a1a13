//! The results of an experiment for programs. Values are in milliseconds, percent or plain numbers,
//! and `null` stands for an unfinished run or an interval's missing end.

use serde_json::{Map, Value, json};
use splitbrain::experiment::goal::Checked;
use splitbrain::experiment::numbers;
use splitbrain::experiment::statistics::{Comparison, Estimate};
use splitbrain::experiment::summary::{SettingSummary, Share, Summary};
use splitbrain::experiment::tuner::{Confirmed, Report};
use splitbrain::experiment::valid::ValidExperiment;
use splitbrain::lang::LocalizedText;
use splitbrain::presentation::measures::Measure;
use splitbrain::scenario::link::faults::print_fault;
use splitbrain::scenario::link::syntax::print_request;

pub fn results(
    experiment: &ValidExperiment,
    summary: &Summary,
    notes: &[LocalizedText],
    tuned: Option<&Report>,
) -> Value {
    let label = |setting: usize| &summary.settings[setting].label;
    let comparisons = summary.comparisons.iter();
    let comparisons =
        comparisons.map(|(other, it)| json!({ "with": label(*other), "seeds": comparison(it) }));
    json!({
        "link": experiment.link(),
        "measure": summary.measure.key(),
        "unit": numbers::suffix(summary.measure.unit()).trim(),
        "runs": experiment.runs,
        "deadline_ms": experiment.deadline_ms,
        "regions": experiment.regions.map(|it| json!({ "count": it.count, "latency_ms": it.latency_ms })),
        "own_requests": Value::from_iter(experiment.own_requests().iter().map(print_request)),
        "own_faults": Value::from_iter(experiment.scenario.faults.iter().map(print_fault)),
        "first_seed": experiment.scenario.seed,
        "settings": Value::from_iter(summary.settings.iter().map(|it| setting(experiment, it))),
        "ranked_by": summary.statistic.key(),
        "best": summary.best.map(label),
        "comparisons": Value::from_iter(comparisons),
        "text": english(&summary.sentences()),
        "notes": english(notes),
        "tuner": tuned.map(|report| tuner(experiment, report)),
    })
}

fn english(texts: &[LocalizedText]) -> Value {
    texts.iter().map(|text| text.en.as_str()).collect()
}

fn setting(experiment: &ValidExperiment, summary: &SettingSummary) -> Value {
    let SettingSummary { setting, measure, .. } = *summary;
    let estimates = summary.estimates.iter().map(|it| (it.statistic.key(), estimate(it, measure)));
    let share = |it: &Share| share(experiment, setting, it);
    let violations = summary.violations.iter().map(|(id, runs)| (id.clone(), share(runs)));
    json!({
        "label": summary.label,
        "protocol": experiment.grid().sides[experiment.settings()[setting].side],
        "values": values(experiment, setting),
        "fixed": fixed(experiment, setting),
        "until_us": experiment.scenario(setting, experiment.scenario.seed).until.us(),
        "runs": summary.runs,
        "statistics": Map::from_iter(estimates),
        "baseline": summary.baseline.map(|it| estimate(&it, measure)),
        "unfinished": share(&summary.unfinished),
        "broken": share(&summary.broken),
        "undecided": share(&summary.undecided),
        "not_applicable": { "runs": summary.not_applicable() },
        "violations": Map::from_iter(violations),
    })
}

/// The varied parameters of a setting, as its link spells them.
fn values(experiment: &ValidExperiment, setting: usize) -> Value {
    let grid = experiment.grid();
    let values = grid.axes.iter().zip(grid.values_of(&grid.settings[setting]));
    values.map(|(axis, value)| (axis.key.clone(), value.text.clone())).collect()
}

/// The numbers that a setting does not vary, spelled likewise.
fn fixed(experiment: &ValidExperiment, setting: usize) -> Value {
    let fixed = experiment.fixed()[experiment.settings()[setting].side].iter();
    fixed.map(|it| (it.variable.key.clone(), it.variable.present.clone())).collect()
}

fn estimate(estimate: &Estimate, measure: Measure) -> Value {
    let shown = |value: f64| numbers::displayed(value, measure.unit());
    let Estimate { value, low, high, seed, .. } = *estimate;
    json!({ "value": shown(value), "low": low.map(shown), "high": high.map(shown), "seed": seed })
}

/// A number of runs, the interval of their share in percent, and the first of them.
fn share(experiment: &ValidExperiment, setting: usize, share: &Share) -> Value {
    let (low, high) = share.interval();
    json!({
        "runs": share.hits,
        "low": low * 100.0,
        "high": high * 100.0,
        "seed": share.first_seed,
        "link": share.first_seed.and_then(|seed| experiment.run_link(setting, seed).ok()),
    })
}

fn comparison(comparison: &Comparison) -> Value {
    let Comparison { better, worse, ties, p } = *comparison;
    let is_clear = comparison.is_clear();
    json!({ "better": better, "worse": worse, "ties": ties, "p": p, "clear": is_clear })
}

fn tuner(experiment: &ValidExperiment, report: &Report) -> Value {
    let limit = |checked: &Checked| {
        json!({
            "threshold": checked.threshold.to_string(),
            "verdict": checked.verdict.id(),
            "estimate": checked.estimate.map(|it| estimate(&it, checked.threshold.measure)),
        })
    };
    let confirmed = |it: &Confirmed| {
        json!({
            "estimate": it.estimate.map(|it| estimate(&it, report.goal.measure)),
            "constraints": Value::from_iter(it.limits.iter().map(limit)),
            "unfinished": share(experiment, it.setting, &it.unfinished),
            "broken": share(experiment, it.setting, &it.broken),
        })
    };

    let winner = report.winner.as_ref().map(|winner| {
        json!({
            "label": winner.label,
            "values": values(experiment, winner.setting),
            "verdict": winner.verdict().id(),
            "first_seed": winner.seeds.start,
            "runs": winner.seeds.end - winner.seeds.start,
            "found": confirmed(&winner.found),
            "current": confirmed(&winner.present),
            "seeds": comparison(&winner.comparison),
            "at_edge": winner.at_edge,
        })
    });
    let rounds = report.rounds.iter().map(|round| {
        let runs = round.seeds.end - round.seeds.start;
        json!({ "candidates": round.candidates, "runs": runs, "kept": round.kept })
    });
    let disqualified = report.disqualified.iter().map(|it| {
        let link = experiment.run_link(it.setting, it.seed).ok();
        json!({ "label": it.label, "seed": it.seed, "violated": it.violated, "link": link })
    });

    json!({
        "goal": report.goal.print(),
        "rounds": Value::from_iter(rounds),
        "disqualified": Value::from_iter(disqualified),
        "winner": winner,
        "text": english(&[vec![report.headline()], report.sentences()].concat()),
    })
}
