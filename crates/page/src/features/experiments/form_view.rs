//! The form that sets up an experiment. Every change runs it again.

use splitbrain_base::lang::{StaticText, grouped_by};
use splitbrain_experiment::chaos::{Chaos, Outage};
use splitbrain_experiment::experiment::Vary;
use splitbrain_experiment::goal::Bound;
use splitbrain_experiment::limits::AXES_MAX;
use splitbrain_experiment::numbers::capitalized;
use splitbrain_experiment::statistics::Statistic;
use splitbrain_experiment::vary::VariableKind;
use splitbrain_presentation::measures::Measure;
use yew::prelude::*;

use crate::features::experiments::fields::{Fields, Offer, select};
use crate::features::experiments::form::{Form, faults};
use crate::features::experiments::state::Same;
use crate::features::experiments::{strings as words, values};
use crate::state::experiments::{ExperimentMsg, Field};
use crate::ui::context::UiContext;

/// The form is drawn only when these change, so that new rows don't disturb typing.
#[derive(PartialEq)]
pub struct FormProps {
    pub ui: UiContext,
    pub form: Same<Form>,
    pub statistic: Statistic,
}

pub fn form(props: &FormProps) -> Html {
    let (ui, draft) = (&props.ui, &props.form.draft);
    let fields = Fields { ui, form: &props.form };
    let runs = fields.input(Field::Runs, ui.t(words::RUNS), grouped_by(draft.runs.into(), ','));
    let until = Bound { millionths: draft.scenario.until.us().saturating_mul(1_000) };
    let until = fields.input(Field::Duration, ui.t(words::DURATION), until.to_string());
    let varied = (0..AXES_MAX.min(draft.vary.len() + 1)).map(|row| vary(&fields, row));
    let faulty = (0..faults(0).len().min(draft.chaos.len() + 1)).map(|row| fault(&fields, row));
    html! {
        <div class="experiment-form">
            { fields.group(words::MEASURE, "measure", measure(&fields, props.statistic)) }
            { fields.group(words::VARY, "vary", varied.collect()) }
            { fields.group(words::RUNS, "runs", runs) }
            { fields.group(words::DURATION, "until", until) }
            { fields.group(words::RANDOM_FAULTS, "chaos", faulty.collect()) }
            { fields.group(words::LOAD, "load", load(&fields)) }
        </div>
    }
}

pub fn measure_offers<'a>(fields: &'a Fields) -> impl Iterator<Item = Offer> + 'a {
    let name = move |measure: &Measure| capitalized(fields.ui.t(measure.title()));
    fields.form.measures.iter().map(move |measure| (measure.key().to_string(), name(measure)))
}

/// The usual statistics of a measure, and the chosen one.
pub fn statistic_offers(ui: &UiContext, measure: Measure, chosen: Statistic) -> Vec<Offer> {
    let usual = Statistic::offered_for(measure);
    let all = usual.iter().chain((!usual.contains(&chosen)).then_some(&chosen));
    all.map(|statistic| (statistic.key(), statistic.title(ui.lang))).collect()
}

fn measure(fields: &Fields, statistic: Statistic) -> Html {
    let (ui, measure) = (fields.ui, fields.form.draft.measure);
    let statistics = statistic_offers(ui, measure, statistic);
    let picked = ui.on_value(|key| {
        Some(ExperimentMsg::StatisticPicked { statistic: Statistic::from_key(&key)? }.into())
    });
    let label = ui.t(words::STATISTIC);
    let offers = measure_offers(fields).collect();
    html! {
        <>
            { fields.select(Field::Measure, ui.t(words::MEASURE), offers, measure.key()) }
            if statistics.len() > 1 {
                <label class="beside">
                    <span>{ label }</span>
                    { select(label, statistics, &statistic.key(), picked, None) }
                </label>
            }
            <p class="hint">{ ui.t(measure.meaning()) }</p>
        </>
    }
}

fn vary(fields: &Fields, row: usize) -> Html {
    let (ui, form) = (fields.ui, fields.form);
    let varied = form.draft.vary.get(row);
    let key = varied.map_or("", |vary| &vary.key);
    let offer = |key: &str, name: &str| (key.to_string(), name.to_string());
    let offers = form.variables.iter().map(|it| offer(&it.key, ui.localized(&it.title)));
    // Only another side may have this parameter.
    let foreign = varied.filter(|_| form.variable(key).is_none()).map(|_| offer(key, key));
    let (label, none) = match row {
        0 => (words::FIRST_PARAMETER, words::ONLY_SEED),
        _ => (words::SECOND_PARAMETER, words::NO_SECOND_PARAMETER),
    };
    let offers = fields.or_none(none, offers.chain(foreign));
    let values = |Vary { key, values }: &Vary| {
        let kind = form.variable(key).map(|variable| &variable.kind);
        let label = words::values_of(key, kind == Some(&VariableKind::Loss), ui.lang);
        html! {
            <label class="above">
                <span>{ &label }</span>
                { fields.input(Field::Values(row), &label, values::print(kind, values)) }
            </label>
        }
    };
    html! {
        <>
            { fields.select(Field::Variable(row), ui.t(label), offers, key) }
            { for varied.map(values) }
        </>
    }
}

fn fault(fields: &Fields, row: usize) -> Html {
    let (ui, chosen) = (fields.ui, fields.form.draft.chaos.get(row).copied());
    let offer = |fault: Chaos| (fault.key().to_string(), ui.t(fault_name(fault)).to_string());
    let none = if row > 0 && chosen.is_none() { words::ANOTHER_FAULT } else { words::NONE };
    let offers = fields.or_none(none, faults(0).into_iter().map(offer));
    let label = format!("{} {}", ui.t(words::RANDOM_FAULT), row + 1);
    let time = |label, ms| fields.labeled(Field::FaultTime(row), label, ms);
    html! {
        <>
            { fields.select(Field::Fault(row), &label, offers, chosen.map_or("", Chaos::key)) }
            { match chosen {
                Some(Chaos::Outages { up_ms, down_ms, .. }) => html! {
                    <>
                        { time(words::UPTIME, up_ms) }
                        { fields.labeled(Field::Downtime(row), words::DOWNTIME, down_ms) }
                    </>
                },
                Some(Chaos::Heal { at_ms }) => time(words::HEAL_AT, at_ms),
                Some(Chaos::Shift { by_ms_max }) => time(words::SHIFT_BY, by_ms_max),
                None => Html::default(),
            } }
        </>
    }
}

fn fault_name(fault: Chaos) -> StaticText {
    match fault {
        Chaos::Outages { kind: Outage::Crash, .. } => words::CRASHES,
        Chaos::Outages { kind: Outage::Pause, .. } => words::PAUSES,
        Chaos::Outages { kind: Outage::Wipe, .. } => words::WIPES,
        Chaos::Outages { kind: Outage::Cut, .. } => words::CUTS,
        Chaos::Outages { kind: Outage::Partition, .. } => words::PARTITIONS,
        Chaos::Heal { .. } => words::HEAL,
        Chaos::Shift { .. } => words::SHIFT,
    }
}

fn load(fields: &Fields) -> Html {
    let (ui, load) = (fields.ui, fields.form.draft.load);
    let steady = ("steady".to_string(), ui.t(words::STEADY).to_string());
    let offers = fields.or_none(words::NONE, [steady].into_iter());
    html! {
        <>
            { fields.select(Field::Load, ui.t(words::LOAD), offers, load.map_or("", |_| "steady")) }
            if let Some(load) = load {
                { fields.labeled(Field::Interval, words::INTERVAL, load.every_ms) }
                { fields.labeled(Field::Writes, words::WRITES, load.writes_percent) }
            }
        </>
    }
}
