//! The tuner: its goal, the rounds of its search, and the confirmed result.

use splitbrain_draw::memo::memo;
use splitbrain_experiment::goal::{Goal, Relation, Threshold, Verdict};
use splitbrain_experiment::numbers::{self, capitalized};
use splitbrain_experiment::plot::Mark;
use splitbrain_experiment::statistics::Statistic;
use splitbrain_experiment::tuner::{Confirmed, Report, Tuner, Winner};
use splitbrain_page::ui::context::UiContext;
use yew::prelude::*;

use crate::experiments::fields::{Fields, rows};
use crate::experiments::form::Form;
use crate::experiments::form_view::{measure_offers, statistic_offers};
use crate::experiments::msg::{ExperimentMsg, Field};
use crate::experiments::state::{Same, State};
use crate::experiments::strings as words;

/// The most constraints that the form offers. A link may have more.
const CONSTRAINTS_MAX: usize = 4;
/// The most disqualified settings that get a button.
const DISQUALIFIED_MAX: usize = 3;

#[derive(PartialEq)]
struct GoalProps {
    ui: UiContext,
    form: Same<Form>,
}

pub fn tuner_panel(ui: &UiContext, state: &State) -> Html {
    let job = state.job.borrow();
    let rounds = job.tuner.as_ref().map_or(&[][..], Tuner::rounds);
    html! {
        <section class="tuner" aria-label={ui.t(words::TUNER)}>
            { memo(goal_form, GoalProps { ui: ui.clone(), form: state.form.clone() }) }
            if !rounds.is_empty() {
                <ol class="rounds">
                    for round in rounds {
                        <li>{ round.text().get(ui.lang).to_string() }</li>
                    }
                </ol>
            }
            if let Some(report) = job.tuner.as_ref().and_then(Tuner::report) {
                { result(ui, report) }
            } else if job.experiment.goal.is_some() {
                <p class="hint">{ ui.t(words::TUNER_METHOD) }</p>
            }
        </section>
    }
}

fn goal_form(props: &GoalProps) -> Html {
    let ui = &props.ui;
    let draft = &props.form.draft;
    let fields = Fields { ui, form: &props.form };
    if !props.form.has_candidates() {
        let hint = html! { <p class="hint">{ ui.t(words::NO_CANDIDATES) }</p> };
        return fields.group(words::TUNER, "goal", hint);
    }
    let chosen = draft.goal.clone().map(|goal| Goal { limits: Vec::new(), ..goal });
    let statistics = Statistic::offered_for(draft.measure).iter();
    let mut goals: Vec<Goal> =
        statistics.map(|statistic| Goal::new(*statistic, draft.measure)).collect();
    goals.extend(chosen.clone().filter(|chosen| !goals.contains(chosen)));
    let offers = goals.iter().map(|goal| (goal.print(), goal.text().get(ui.lang).to_string()));
    let offers = fields.or_none(words::NO_GOAL, offers);
    let chosen = chosen.as_ref().map(Goal::print).unwrap_or_default();
    let goal = fields.select(Field::Goal, ui.t(words::GOAL), offers, &chosen);
    let constraints = draft.goal.iter().map(|Goal { limits, .. }| {
        let keys: Vec<String> = limits.iter().map(|limit| limit.measure.key().into()).collect();
        let count = CONSTRAINTS_MAX.min(limits.len() + 1).max(limits.len());
        rows(&keys, count, |row| constraint(&fields, row, limits.get(row)))
    });
    fields.group(words::TUNER, "goal", [goal].into_iter().chain(constraints).collect())
}

fn constraint(fields: &Fields, row: usize, limit: Option<&Threshold>) -> Html {
    let ui = fields.ui;
    let label = |word| format!("{} {}", ui.t(word), row + 1);
    let none = if limit.is_some() { words::NONE } else { words::ADD_CONSTRAINT };
    let measures = fields.or_none(none, measure_offers(fields));
    let key = limit.map_or("", |limit| limit.measure.key());

    let details = |Threshold { statistic, measure, relation, bound }: &Threshold| {
        let statistics = statistic_offers(ui, *measure, *statistic);
        let offer =
            |relation: Relation| (relation.key().to_string(), ui.t(relation.title()).to_string());
        let relations = Relation::ALL.map(offer).to_vec();
        let chosen = statistic.key();
        let of = label(words::STATISTIC);
        let is = label(words::RELATION);
        html! {
            <div class="constraint">
                { fields.select(Field::ConstraintStatistic(row), &of, statistics, &chosen) }
                { fields.select(Field::Relation(row), &is, relations, relation.key()) }
                { fields.input(Field::Bound(row), &label(words::BOUND), bound.to_string()) }
                <span>{ numbers::suffix(measure.unit()).trim() }</span>
            </div>
        }
    };

    html! {
        <>
            { fields.select(Field::Constraint(row), &label(words::CONSTRAINT), measures, key) }
            { for limit.map(details) }
        </>
    }
}

fn result(ui: &UiContext, report: &Report) -> Html {
    let is_met = report.winner.as_ref().is_some_and(|winner| winner.verdict() == Verdict::Met);
    let disqualified = report.disqualified.iter().take(DISQUALIFIED_MAX).map(|out| {
        let mark = Mark { setting: out.setting, seed: out.seed };
        html! {
            <button type="button" onclick={ui.on_click(ExperimentMsg::RunOpened { mark })}>
                { words::open_unsafe(&out.label, ui.lang) }
            </button>
        }
    });
    html! {
        <div class={classes!("box", "tuned", is_met.then_some("met"))}>
            <h2>{ report.headline().get(ui.lang).to_string() }</h2>
            { for report.winner.iter().map(|winner| confirmed(ui, &report.goal, winner)) }
            for remark in report.remarks() {
                <p>{ remark.get(ui.lang).to_string() }</p>
            }
            if ui.editable && let Some(Winner { setting, .. }) = report.winner.as_ref() {
                <button
                    type="button"
                    onclick={ui.on_click(ExperimentMsg::SettingUsed { setting: *setting })}
                >
                    { ui.t(words::USE_SETTING) }
                </button>
            }
            { for disqualified }
        </div>
    }
}

/// Draws the estimates for the winner and the current setting on fresh seeds, which the tuner's
/// search did not use.
fn confirmed(ui: &UiContext, goal: &Goal, winner: &Winner) -> Html {
    let row = |name, confirmed: &Confirmed| {
        let estimate = confirmed.estimate.as_ref();
        let value =
            estimate.map(|estimate| numbers::estimate(estimate, goal.measure.unit(), ui.lang));
        html! { <div><dt>{ ui.t(name) }</dt><dd>{ value.unwrap_or_default() }</dd></div> }
    };
    let subject = capitalized(goal.statistic.of(goal.measure).get(ui.lang));
    let seeds = winner.seeds.end - winner.seeds.start;
    html! {
        <>
            <p>{ words::on_fresh_seeds(&subject, seeds, ui.lang) }</p>
            <dl>{ row(words::WINNER, &winner.found) }{ row(words::CURRENT, &winner.present) }</dl>
        </>
    }
}
