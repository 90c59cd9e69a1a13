//! The form that sets up an experiment. Every change runs it again.

use splitbrain_base::lang::{StaticText, grouped_by};
use splitbrain_base::text;
use splitbrain_experiment::chaos::{Chaos, Outage};
use splitbrain_experiment::experiment::Vary;
use splitbrain_experiment::goal::Bound;
use splitbrain_experiment::limits::AXES_MAX;
use splitbrain_experiment::numbers::capitalized;
use splitbrain_experiment::regions::Regions;
use splitbrain_experiment::statistics::Statistic;
use splitbrain_experiment::vary::VariableKind;
use splitbrain_experiment::{regions, roles};
use splitbrain_page::ui::context::UiContext;
use splitbrain_presentation::cluster::cluster_info::ClusterNode;
use splitbrain_presentation::measures::Measure;
use splitbrain_presentation::text::fault_words::describe;
use splitbrain_presentation::text::scripted;
use splitbrain_scenario::fault_table::FaultParts;
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::experiments::fields::{Fields, Offer, rows, select};
use crate::experiments::form::{Form, faults, leader_faults};
use crate::experiments::msg::{ExperimentMsg, Field};
use crate::experiments::state::Same;
use crate::experiments::{fixed, strings as words, values};

/// The form's props. It is memoised on them, so that arriving results don't disturb typing.
#[derive(PartialEq)]
pub struct FormProps {
    pub ui: UiContext,
    pub form: Same<Form>,
    pub statistic: Statistic,
}

pub fn form(props: &FormProps) -> Html {
    let ui = &props.ui;
    let draft = &props.form.draft;
    let fields = Fields { ui, form: &props.form };

    let runs = fields.input(Field::Runs, ui.t(words::RUNS), grouped_by(draft.runs.into(), ','));
    let until = fields.input(Field::Duration, ui.t(words::DURATION), ms(draft.scenario.until));

    let keys: Vec<String> = draft.vary.iter().map(|vary| vary.key.clone()).collect();
    let varied = rows(&keys, AXES_MAX.min(keys.len() + 1), |row| vary(&fields, row));

    let aimed = props
        .form
        .draft
        .aimed
        .iter()
        .map(|timed| roles::print(&TimedFault { at: Time::ZERO, ..timed.clone() }));
    let kinds: Vec<String> =
        aimed.chain(draft.chaos.iter().map(|chaos| chaos.key().into())).collect();
    let faulty = html! {
        <>
            { fields.own_rows(&draft.scenario.faults, scripted::fault, Field::OwnFault) }
            { rows(&kinds, kinds.len() + 1, |row| fault(&fields, row)) }
        </>
    };

    html! {
        <div class="experiment-form">
            { fields.group(words::MEASURE, "measure", measure(&fields, props.statistic)) }
            { fields.group(words::VARY, "vary", varied) }
            { fields.group(words::RUNS, "runs", runs) }
            { fields.group(words::DURATION, "until", until) }
            { fields.group(words::FAULTS, "chaos", faulty) }
            { fields.group(words::LOAD, "load", load(&fields)) }
            { fields.group(words::REGIONS, "regions", regions(&fields)) }
            { fields.group(words::FIXED, "fixed", fixed::rows(&fields)) }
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
    let ui = fields.ui;
    let measure = fields.form.draft.measure;
    let statistics = statistic_offers(ui, measure, statistic);
    let picked = ui.on_value(|key| {
        Some(ExperimentMsg::StatisticPicked { statistic: Statistic::from_key(&key)? }.into())
    });
    let of_goal = fields.form.draft.goal.iter().flat_map(|goal| goal.measures());
    let has_deadline =
        of_goal.chain([measure]).any(|used| matches!(used, Measure::Available | Measure::Answered));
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
            if has_deadline {
                { fields.labeled(Field::Deadline, words::DEADLINE, fields.form.draft.deadline_ms) }
            }
            <p class="hint">{ ui.t(measure.meaning()) }</p>
        </>
    }
}

fn vary(fields: &Fields, row: usize) -> Html {
    let ui = fields.ui;
    let form = fields.form;
    let varied = form.draft.vary.get(row);
    let key = varied.map_or("", |vary| &vary.key);

    let offer = |key: &str, name: &str| (key.to_string(), name.to_string());
    let offers =
        form.variables.iter().map(|variable| offer(&variable.key, ui.localized(&variable.title)));
    // The varied parameter may exist only on another side of the comparison.
    let foreign = (varied.is_some() && form.variable(key).is_none()).then(|| offer(key, key));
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

fn ms(time: Time) -> String {
    Bound { millionths: time.us().saturating_mul(1_000) }.to_string()
}

fn fault(fields: &Fields, row: usize) -> Html {
    let ui = fields.ui;
    let Form { draft, measures, .. } = fields.form;
    let offer = |key: &str, name| (key.to_string(), ui.t(name).to_string());
    let leader_faults = leader_faults();
    let of_leader = if measures.contains(&Measure::Leader) { &leader_faults[..] } else { &[] };
    let mut offers: Vec<Offer> = of_leader.iter().map(|(key, name, _)| offer(key, *name)).collect();
    offers.extend(faults(0).into_iter().map(|fault| offer(fault.key(), fault_name(fault))));
    let (key, details) = if let Some(timed) = draft.aimed.get(row) {
        let known =
            of_leader.iter().find(|(.., fault)| *fault == timed.fault).map(|(key, ..)| *key);
        // A link can hold an aimed fault that the form does not offer.
        offers.extend(known.is_none().then(|| ("linked".to_string(), aimed_fault(fields, timed))));
        (known.unwrap_or("linked"), fields.labeled(Field::FaultTime(row), words::AT, ms(timed.at)))
    } else {
        let chosen = draft.chaos.get(row - draft.aimed.len());
        chosen.map(|chaos| (chaos.key(), random_fault(fields, row, *chaos))).unwrap_or_default()
    };
    let has_others = row > 0 || !draft.scenario.faults.is_empty();
    let none = if has_others && key.is_empty() { words::ANOTHER_FAULT } else { words::NONE };
    let offers = fields.or_none(none, offers.into_iter());
    let label = format!("{} {}", ui.t(words::FAULT), row + 1);
    html! { <>{ fields.select(Field::Fault(row), &label, offers, key) }{ details }</> }
}

/// Says what a fault does that names roles: `restart the same node`.
fn aimed_fault(fields: &Fields, timed: &TimedFault) -> String {
    let lang = fields.ui.lang;
    let mut cluster = fields.form.cluster.as_deref().cloned().unwrap_or_default();
    let Some(any) = cluster.nodes.first().cloned() else { return roles::print(timed) };
    for id in FaultParts::of(&timed.fault).nodes().filter(|id| *id >= roles::TARGET) {
        let name = match id.0.checked_sub(roles::LEADER.0) {
            None => text!(lang, "the same node", "同一节点"),
            Some(0) => text!(lang, "the leader", "领导者"),
            Some(nth) => text!(lang, "follower {nth}", "跟随者 {nth}"),
        };
        cluster.nodes.push(ClusterNode { id, name, ..any.clone() });
    }
    capitalized(&describe(&cluster, &timed.fault, None, lang))
}

fn random_fault(fields: &Fields, row: usize, fault: Chaos) -> Html {
    let ui = fields.ui;
    let form = fields.form;
    let time = |label, ms| fields.labeled(Field::FaultTime(row), label, ms);
    let (kind, up_ms, down_ms) = match fault {
        Chaos::Outages { kind, up_ms, down_ms } => (kind, up_ms, down_ms),
        Chaos::Heal { at_ms } => return time(words::AT, at_ms),
        Chaos::Shift { by_ms_max } => return time(words::SHIFT_BY, by_ms_max),
    };
    let leader = ("leader".to_string(), ui.t(words::THE_LEADER).to_string());
    let targets = fields.or_none(words::ANY_SERVER, [leader].into_iter());
    let chosen = if form.draft.at_leader.contains(&kind) { "leader" } else { "" };
    let label = format!("{} {}", ui.t(words::TARGET), row + 1);
    html! {
        <>
            if kind != Outage::Cut && form.measures.contains(&Measure::Leader) {
                { fields.select(Field::Target(row), &label, targets, chosen) }
            }
            { time(words::UPTIME, up_ms) }
            { fields.labeled(Field::Downtime(row), words::DOWNTIME, down_ms) }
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
    let ui = fields.ui;
    let load = fields.form.draft.load;
    let steady = ("steady".to_string(), ui.t(words::STEADY).to_string());
    let requests = &fields.form.own_requests;
    let none = if requests.is_empty() { words::NONE } else { words::NO_FURTHER_REQUESTS };
    let offers = fields.or_none(none, [steady].into_iter());
    html! {
        <>
            { fields.own_rows(requests, scripted::request, Field::OwnRequest) }
            { fields.select(Field::Load, ui.t(words::LOAD), offers, load.map_or("", |_| "steady")) }
            if let Some(load) = load {
                { fields.labeled(Field::Interval, words::INTERVAL, load.every_ms) }
                { fields.labeled(Field::Writes, words::WRITES, load.writes_percent) }
            }
        </>
    }
}

fn regions(fields: &Fields) -> Html {
    let ui = fields.ui;
    let form = fields.form;
    let counts =
        (2..=regions::COUNT_MAX).map(|count| (count.to_string(), words::regions(count, ui.lang)));
    let offers = fields.or_none(words::ONE_REGION, counts);
    let chosen = form.draft.regions.map(|regions| regions.count.to_string()).unwrap_or_default();
    let within = Time(form.draft.scenario.network.default.latency.mean_us());
    html! {
        <>
            { fields.select(Field::Regions, ui.t(words::REGIONS), offers, &chosen) }
            if let Some(regions @ Regions { latency_ms, .. }) = form.draft.regions {
                { fields.labeled(Field::LatencyBetween, words::LATENCY_BETWEEN, latency_ms) }
                { fields.labeled(Field::LatencyWithin, words::LATENCY_WITHIN, ms(within)) }
                if let Some(cluster) = &form.cluster {
                    <p class="hint">{ regions.members(cluster) }</p>
                }
            }
        </>
    }
}
