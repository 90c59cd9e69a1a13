//! The explorer: its budget of faults, its progress, and its results.

use std::rc::Rc;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_check::search_job::{Budget, Limits, Outcome, SearchReport};
use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_draw::ring_labels::grouped;
use splitbrain_page::features::editor::strings::{EFFORT, STOP};
use splitbrain_page::features::edits::rule_runs;
use splitbrain_page::state::editor::EditorMsg;
use splitbrain_page::state::msg::Msg;
use splitbrain_page::state::script::Script;
use splitbrain_page::state::tools::CheckMsg;
use splitbrain_page::ui::context::UiContext;
use splitbrain_page::ui::strings::codes::Codes;
use splitbrain_page::ui::strings::sentences;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_render::words::rule_off;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::action::{FaultBudget, UNBOUNDED};
use yew::functional::Hook;
use yew::prelude::*;

use crate::explorer::state::{Draft, ExplorerMsg, ROUNDS, Task, ViolationShare};
use crate::explorer::strings as words;
use crate::explorer::verdicts::{class_of, verdicts};

const RESTART: &str = "restart";
const TIMER: &str = "timer";
const BYZANTINE: &str = "byzantine";

#[derive(PartialEq)]
pub struct ExploreProps {
    pub ui: UiContext,
    pub cluster: Rc<ClusterInfo>,
    pub scenario: Rc<Scenario>,
    pub draft: Draft,
    pub task: Option<Task>,
    pub strip: Option<Rc<Vec<ViolationShare>>>,
    /// The time of the playhead.
    pub time: Time,
    /// Whether the present run violates a property.
    pub is_broken: bool,
}

pub fn explore(props: ExploreProps) -> Html {
    memo_with_hooks("explore".into(), |props, ctx| use_explore(props).run(ctx), props)
}

#[hook]
fn use_explore(props: &ExploreProps) -> Html {
    let ui = &props.ui;
    let form = use_node_ref();
    let problem = use_state(|| None);

    let submit = {
        let form = form.clone();
        let ui = ui.clone();
        let problem = problem.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let draft = read(&ui, &form);
            problem.set(draft.as_ref().err().cloned());
            if let Ok(draft) = draft {
                ui.send.emit(Msg::from(ExplorerMsg::Started { draft: Box::new(draft) }));
            }
        })
    };

    let search = props.task.as_ref().filter(|task| !words::tries_futures(task));
    // After a violation, the way to its run is the one thing to do.
    let has_found = search.is_some_and(Task::has_found);

    html! {
        <div class="explore">
            if let Some(task) = search {
                { card(props, task) }
            } else {
                <p>{ ui.t(words::HOW) }</p>
                { rules(props) }
                if has_rules(props) {
                    <p><a href="#own">{ ui.t(words::OWN_DESIGN) }</a></p>
                }
            }
            if !has_found {
                { buttons(props) }
            }
            <details open={!has_rules(props) && !has_found}>
                <summary>{ ui.t(EFFORT) }</summary>
                <form ref={form} onsubmit={submit}>
                    { fields(props) }
                    if let Some(problem) = &*problem {
                        <p class="reason" role="alert">{ problem }</p>
                    }
                    <button type="submit" disabled={is_working(props)}>
                        { ui.t(words::START_WITHIN) }
                    </button>
                </form>
            </details>
            if props.is_broken && !has_found {
                { futures(props) }
            }
        </div>
    }
}

/// Parses the form into search settings, or returns the error message.
fn read(ui: &UiContext, form: &NodeRef) -> Result<Draft, String> {
    let field = |name: &str| ui.platform.field(form, name).trim().to_string();
    let bad_number = || ui.t(words::BAD_NUMBER).to_string();
    let number = |name: &str| {
        field(name).parse::<u64>().ok().filter(|number| *number > 0).ok_or_else(bad_number)
    };
    Ok(Draft {
        round: None,
        rounds: &ROUNDS,
        here: field("from") == "here",
        wanted: field("wanted").parse().ok(),
        budget: read_budget(&field, ui.lang)?,
        limits: Limits {
            states: number("states")?,
            megabytes: number("megabytes")?.min(1 << 20),
            seconds: number("seconds")?.min(1 << 20),
        },
        is_of_rule: false,
    })
}

/// Parses the budget's fields through the syntax of `--budget`. A blank field keeps its default,
/// except that blank timers are unbounded.
fn read_budget(field: &dyn Fn(&str) -> String, lang: Lang) -> Result<Budget, String> {
    let has_byzantine_faults =
        ["twin", "lie"].iter().any(|key| field(key).parse().is_ok_and(|count: u32| count > 0));
    let mut items = Vec::new();
    for words::BudgetWords { key, .. } in words::BUDGET_WORDS {
        match (*key, field(key).as_str()) {
            (TIMER, "") => items.push(format!("{TIMER}=any")),
            (_, "") | (BYZANTINE, "0") => {}
            (_, text) if text.parse::<u32>().is_err() => {
                return Err(words::BAD_NUMBER.get(lang).into());
            }
            (BYZANTINE, _) if !has_byzantine_faults => {}
            (_, text) => items.push(format!("{key}={text}{}", read_targets(key, field))),
        }
    }
    items.join(",").parse::<Budget>().map_err(|error| error.to_string())
}

/// The ` of Worker or S1` that follows the count of the fault `key`, if its field names nodes.
fn read_targets(key: &str, field: &dyn Fn(&str) -> String) -> String {
    let name = words::TARGETS.iter().find(|(fault, ..)| *fault == key).map(|(_, name, _)| name);
    let text = name.map(|name| field(name)).unwrap_or_default();
    let names = text.split([' ', ',', '，', '、']).filter(|word| !["", "or"].contains(word));
    let names = Vec::from_iter(names).join(" or ");
    if names.is_empty() { names } else { format!(" of {names}") }
}

fn targets(ui: &UiContext, budget: Budget) -> impl Iterator<Item = Html> {
    words::TARGETS.into_iter().map(move |(key, name, label)| {
        let value = budget.targets(key).unwrap_or_default().as_str().to_string();
        html! {
            <label class="number">
                <input {name} type="text" placeholder={ui.t(words::ALL_NODES)} {value} />
                <span>{ ui.t(label) }</span>
            </label>
        }
    })
}

/// Whether the protocol has rule parameters. A script has none, so its dialog opens with the
/// search's bounds unfolded.
fn has_rules(props: &ExploreProps) -> bool {
    props.cluster.params.iter().any(|param| param.spec.is_rule)
}

/// Lists the rules that differ from their defaults, or says that all are intact.
fn rules(props: &ExploreProps) -> Html {
    let ui = &props.ui;
    if !has_rules(props) {
        return Html::default();
    }
    let broken = Vec::from_iter(props.cluster.rules_off(&props.scenario.params));
    if broken.is_empty() {
        return html! { <p>{ ui.t(words::RULES_INTACT) }</p> };
    }
    html! {
        <div class="broken-rules">
            for rule in broken {
                <p>{ rule_off(rule, props.scenario.params.get(&rule.spec), ui.lang) }</p>
            }
        </div>
    }
}

fn is_working(props: &ExploreProps) -> bool {
    props.task.as_ref().is_some_and(|task| !task.report.outcome.is_over())
}

/// Draws the search's settings: the target property, the fault budget, the starting state and the
/// limits.
fn fields(props: &ExploreProps) -> Html {
    let ui = &props.ui;
    let draft = &props.draft;
    let working = is_working(props);

    let FaultBudget { crashes, restarts, .. } = draft.budget.faults;
    let items = draft.budget.items();
    let budget = words::BUDGET_WORDS.iter().map(|words| {
        let count = items.iter().find(|(key, _)| *key == words.key).map(|(_, count)| *count);
        let text = match (words.key, count) {
            (RESTART, _) if restarts == crashes => String::new(),
            (TIMER, Some(UNBOUNDED)) | ("heal" | "until", None) => String::new(),
            (_, count) => count.unwrap_or(0).to_string(),
        };
        number(ui, words.key, words.label, text)
    });

    let Limits { states, megabytes, seconds } = draft.limits;
    let limits = [
        ("states", words::STATES, states),
        ("megabytes", words::MEGABYTES, megabytes),
        ("seconds", words::SECONDS, seconds),
    ];
    let limits = limits.map(|(name, word, value)| number(ui, name, word, value.to_string()));

    let from = |value: &'static str, label: Html, checked: bool| {
        html! {
            <label class="check">
                <input type="radio" name="from" {value} {checked} />{ label }
            </label>
        }
    };
    let here = html! { <>{ ui.t(words::FROM_HERE) }{ " " }{ sentences::ms(props.time) }</> };

    // A script without a goal has an unnamed placeholder property.
    let properties = props.cluster.properties.iter().enumerate();
    let properties = properties.filter(|(_, known)| !known.text.en.is_empty());
    let properties = properties.map(|(index, known)| {
        html! {
            <option value={index.to_string()} selected={draft.wanted == Some(index)}>
                { ui.t(known.text) }
            </option>
        }
    });

    html! {
        <>
            <label class="wanted">
                { ui.t(words::WANTED) }
                <select name="wanted" disabled={working}>
                    <option value="" selected={draft.wanted.is_none()}>
                        { ui.t(words::ANY) }
                    </option>
                    { for properties }
                </select>
            </label>
            <fieldset class="numbers" disabled={working}>
                <legend>{ ui.t(words::BUDGET) }</legend>
                { for budget.chain(targets(ui, draft.budget)) }
            </fieldset>
            <fieldset disabled={working}>
                <legend>{ ui.t(words::FROM) }</legend>
                { from("start", html! { ui.t(words::FROM_START) }, !draft.here) }
                { from("here", here, draft.here) }
            </fieldset>
            <fieldset class="numbers" disabled={working}>
                <legend>{ ui.t(words::LIMITS) }</legend>
                { for limits }
            </fieldset>
        </>
    }
}

fn number(ui: &UiContext, name: &'static str, word: StaticText, value: String) -> Html {
    let placeholder = if [TIMER, "until"].contains(&name) { "∞" } else { "=" };
    html! {
        <label class="number">
            <input {name} type="number" min="0" inputmode="numeric" {placeholder} {value} />
            <span>{ ui.t(word) }</span>
        </label>
    }
}

/// The button that starts a search, or those for the search that runs.
fn buttons(props: &ExploreProps) -> Html {
    let ui = &props.ui;
    let act = |msg: Msg, word: StaticText, class: &'static str| {
        html! {
            <button type="button" {class} onclick={ui.on_click(msg)}>
                { ui.t(word) }
            </button>
        }
    };
    let working = props.task.as_ref().filter(|task| !task.report.outcome.is_over());
    let Some(task) = working else {
        let Some(draft) = Draft::default().round(0) else { return Html::default() };
        let is_first = props.task.is_none();
        let (word, class) = if is_first { (words::START, "primary") } else { (words::AGAIN, "") };
        let start = if Script::of(&props.scenario).is_some() {
            Msg::Editor(EditorMsg::SearchAsked)
        } else {
            Msg::from(ExplorerMsg::Started { draft: Box::new(draft) })
        };
        return html! { <div class="buttons">{ act(start, word, class) }</div> };
    };
    let pause = Msg::from(ExplorerMsg::Paused { paused: !task.paused });
    html! {
        <div class="buttons">
            { act(pause, if task.paused { words::RESUME } else { words::PAUSE }, "") }
            { act(Msg::from(CheckMsg::Stopped), STOP, "") }
        </div>
    }
}

/// The progress and the results of a search.
fn card(props: &ExploreProps, task: &Task) -> Html {
    let ui = &props.ui;
    let report = &task.report;
    let class = if task.has_failed() { "reason" } else { class_of(task) };
    let rows = verdicts(ui, task, &Codes::of(&props.scenario, &props.cluster, ui.lang), false);

    html! {
        <section class={classes!("result", class)} aria-label={ui.t(words::TITLE)}>
            <p class="verdict" role="status">{ verdict(ui, task) }</p>
            if task.has_found() {
                { found(props, task, rows) }
            } else {
                if report.outcome.is_over() {
                    { unshown_rules(props, report) }
                }
                { rows }
            }
            if report.timed_runs > 0 && !task.has_found() {
                <p class="hint">{ words::timed_runs(report.timed_runs, ui.lang) }</p>
            }
            if report.outcome == Outcome::Exhausted {
                { allow_more(props) }
            }
            <details>
                <summary>{ ui.t(words::NUMBERS) }</summary>
                { counts(ui, report) }
                { for words::reductions(&report.reductions, ui.lang).into_iter().map(|what| html! {
                    <p class="hint">{ what }</p>
                }) }
            </details>
        </section>
    }
}

/// The violated property and how it was found, or else the verdict on all.
fn verdict(ui: &UiContext, task: &Task) -> Html {
    let report = &task.report;
    let mut results = report.check.properties.iter();
    let violated = results.find(|it| it.index.is_some() && it.index == report.property);
    html! {
        <>
            if task.has_found() {
                { "✗ " }
            } else if report.outcome.is_over() && !task.has_failed() {
                { words::summary(task, ui.lang) }{ " " }
            }
            if let Some(result) = violated {
                <b>{ ui.localized(&result.title) }</b>{ " " }
            }
            { words::status(task, ui.lang) }
        </>
    }
}

/// Draws what the search has tried, the button that opens its run, and the folded `rows`.
fn found(props: &ExploreProps, task: &Task, rows: Html) -> Html {
    let ui = &props.ui;
    let has_run = task.report.payload.is_some();
    let onclick = ui.on_click(ExplorerMsg::Opened);
    html! {
        <>
            <p class="hint">
                { words::found_with(task, ui.lang) }
                if props.draft.is_of_rule {
                    { " " }{ ui.t(words::OF_RULE) }
                }
            </p>
            if has_run {
                <div class="buttons">
                    <button type="button" class="primary" {onclick}>{ ui.t(words::OPEN) }</button>
                </div>
            }
            <details open={!has_run}>
                <summary>{ ui.t(words::ALL_PROPERTIES) }</summary>
                { rows }
            </details>
        </>
    }
}

/// Offers for each rule that is off the search that shows its effect, or else such a run.
fn unshown_rules(props: &ExploreProps, report: &SearchReport) -> Html {
    let ui = &props.ui;
    let rules = report.check.unshown_rules().iter().map(|rule| {
        let search = report.rule_searches.iter().position(|search| search.key == rule.key);
        let run = rule_runs::of(props.scenario.protocol, &rule.key);
        html! {
            <div class="broken-rules">
                <p>{ words::unshown(rule, ui.lang) }</p>
                <div class="buttons">
                    if let Some(position) = search {
                        <button
                            type="button" class={classes!((position == 0).then_some("primary"))}
                            onclick={ui.on_click(ExplorerMsg::RuleSearched { position })}
                        >
                            { ui.t(words::SEARCH_RULE) }
                        </button>
                    } else if let Some((link, _)) = run {
                        <a href={format!("#{link}")}>{ ui.t(words::OPEN_RULE_RUN) }</a>
                    }
                </div>
            </div>
        }
    });
    rules.collect()
}

fn counts(ui: &UiContext, report: &SearchReport) -> Html {
    let counts = report.counts;
    let rate = counts.distinct * 1_000 / report.worked_ms.max(1);
    let megabytes = format!("{}.{} MB", counts.bytes >> 20, (counts.bytes >> 10) % 1_024 / 103);
    let seconds = format!("{}.{} s", report.worked_ms / 1_000, report.worked_ms % 1_000 / 100);
    let facts = [
        (words::COUNT_STATES, grouped(counts.distinct)),
        (words::COUNT_GENERATED, grouped(counts.generated)),
        (words::COUNT_DEPTH, counts.depth.to_string()),
        (words::COUNT_WAITING, grouped(counts.waiting)),
        (words::COUNT_RATE, grouped(rate)),
        (words::COUNT_MEMORY, megabytes),
        (words::COUNT_TIME, seconds),
    ];
    let facts = facts.map(|(word, value)| {
        html! { <div><dt>{ ui.t(word) }</dt><dd class="mono">{ value }</dd></div> }
    });
    html! { <dl class="counts">{ for facts }</dl> }
}

/// Draws the buttons that repeat an exhausted search with a larger fault budget.
fn allow_more(props: &ExploreProps) -> Html {
    let ui = &props.ui;
    let more = words::MORE.map(|(key, word)| {
        let mut draft = Draft { round: None, ..props.draft.clone() };
        let budget = &mut draft.budget;
        let FaultBudget { drops, crashes, restarts, .. } = &mut budget.faults;
        match key {
            "lose" => *drops = drops.saturating_add(1),
            "timer" => budget.timers = budget.timers.saturating_add(1),
            _ => {
                *crashes = crashes.saturating_add(1);
                *restarts = restarts.saturating_add(1);
            }
        }
        html! {
            <button
                type="button" class="small"
                onclick={ui.on_click(ExplorerMsg::Started { draft: Box::new(draft) })}
            >
                { ui.t(word) }
            </button>
        }
    });

    html! {
        <div class="buttons more">
            <span>{ ui.t(words::ALLOW_MORE) }</span>
            { for more }
        </div>
    }
}

fn futures(props: &ExploreProps) -> Html {
    let ui = &props.ui;
    let working = props.task.as_ref().filter(|task| !task.report.outcome.is_over());
    let is_whole = working.is_none();
    html! {
        <section class="futures">
            <h3>{ ui.t(words::INEVITABLE) }</h3>
            <p class="hint">{ ui.t(words::INEVITABLE_HOW) }</p>
            if let Some(strip) = &props.strip {
                <p role="status">{ words::inevitable(strip, is_whole, ui.lang) }</p>
            }
            <div class="buttons">
                <button
                    type="button" disabled={working.is_some()}
                    onclick={ui.on_click(ExplorerMsg::FuturesAsked)}
                >
                    { ui.t(words::INEVITABLE) }
                </button>
            </div>
        </section>
    }
}
