//! Choices of what is shown of an imported trace: the window, the axis, the hosts, and the
//! expression by which the log is read.

use splitbrain_base::lang::StaticText;
use splitbrain_import::trace::read::{EVENTS_SHOWN_MAX, Event, Order, Origin, Rule, Setting};
use splitbrain_page::state::msg::Msg;
use splitbrain_page::ui::context::UiContext;
use yew::prelude::*;

use crate::imported_trace::state::{ImportedTrace, ImportedTraceMsg};
use crate::imported_trace::strings as words;

/// Buttons that move the window, if not all events are shown at once.
pub fn window(ui: &UiContext, opened: &ImportedTrace) -> Html {
    let shown = &opened.shown;
    let whole = &opened.whole;
    if shown.events.len() < EVENTS_SHOWN_MAX || whole.events.len() <= EVENTS_SHOWN_MAX {
        return Html::default();
    }
    let number = |event: Option<&Event>| event.map_or(0, |event| event.number);
    let first = number(shown.events.first());
    let last = number(shown.events.last());
    let end = whole.events.len() as u32 - 1;
    let earlier = first.saturating_sub(EVENTS_SHOWN_MAX as u32);
    let button = |label: StaticText, from: u32, is_end: bool| {
        let msg = Msg::from(ImportedTraceMsg::WindowMoved { from });
        html! {
            <button type="button" disabled={is_end} onclick={ui.on_click(msg)}>
                { ui.t(label) }
            </button>
        }
    };
    html! {
        <div class="hits">
            <span class="count" role="status">{ ui.localized(&words::window(shown, whole)) }</span>
            { button(words::EARLIER, earlier, first == 0) }
            { button(words::LATER, last + 1, last == end) }
        </div>
    }
}

/// Draws the choice of an execution to compare with, and says whether the two differ.
pub fn beside(ui: &UiContext, opened: &ImportedTrace) -> Html {
    let trace = &opened.whole;
    let is_log = trace.order == Order::Hosts && trace.parts.len() > 1;
    if !is_log {
        return Html::default();
    }

    let pick = ui.on_value(|part| {
        let part = Some(part).filter(|part| !part.is_empty());
        Some(Msg::from(ImportedTraceMsg::PartCompared { part }))
    });

    let chosen = opened.source.beside.as_ref();
    let others = trace.parts.iter().enumerate().filter(|(at, _)| *at != trace.part);
    let options = others.map(|(_, part)| {
        html! {
            <option value={part.clone()} selected={chosen == Some(part)}>{ part.clone() }</option>
        }
    });

    let outcome = if trace.first_difference.is_some() { words::DIFFERS } else { words::SAME };
    html! {
        <>
            <label class="field">
                <span>{ ui.t(words::BESIDE) }</span>
                <select name="beside" onchange={pick}>
                    <option value="" selected={chosen.is_none()}>{ ui.t(words::NOTHING) }</option>
                    { for options }
                </select>
            </label>
            if chosen.is_some() {
                <p class="hint">{ ui.t(outcome) }</p>
            }
        </>
    }
}

/// The switch between the log's own time and the order of events.
pub fn time(ui: &UiContext, opened: &ImportedTrace) -> Html {
    if !opened.whole.has_time {
        return Html::default();
    }
    let switch = ui.on_value(|_| Some(Msg::from(ImportedTraceMsg::TimeSwitched)));
    html! {
        <label class="check">
            <input type="checkbox" checked={opened.source.by_time} onchange={switch} />
            { ui.t(words::OWN_TIME) }
        </label>
    }
}

/// The hosts in the order of their lanes, then those that are hidden.
pub fn hosts(ui: &UiContext, opened: &ImportedTrace) -> Html {
    let all = &opened.whole.hosts;
    if all.len() < 2 {
        return Html::default();
    }

    let shown = opened.shown_hosts();
    let hidden = all.iter().filter(|host| !shown.contains(host));
    let rows = shown.iter().chain(hidden).enumerate().map(|(index, host)| {
        let switched = host.clone();
        let switch = ui.on_value(move |_| {
            let host = switched.clone();
            Some(Msg::from(ImportedTraceMsg::HostSwitched { host }))
        });
        let raise = Msg::from(ImportedTraceMsg::HostRaised { host: host.clone() });
        let label = words::raise(host);
        let label = ui.localized(&label).to_string();
        html! {
            <li key={host.clone()}>
                <label class="check">
                    <input type="checkbox" checked={index < shown.len()} onchange={switch} />
                    { host.clone() }
                </label>
                if index > 0 && index < shown.len() {
                    <button
                        type="button" aria-label={label.clone()} title={label}
                        onclick={ui.on_click(raise)}
                    >
                        { "↑" }
                    </button>
                }
            </li>
        }
    });

    html! {
        <details>
            <summary>{ ui.t(words::HOSTS) }</summary>
            <ul class="hosts">{ for rows }</ul>
        </details>
    }
}

/// Draws the fields for the log's regular expression and delimiter. The diagram previews them as
/// they are typed.
pub fn rule(ui: &UiContext, opened: &ImportedTrace) -> Html {
    // JSON lines in a single lane may name their hosts in a field that only an expression finds.
    let is_one_lane = opened.whole.origin == Origin::JsonLines && opened.whole.hosts.len() == 1;
    if opened.whole.origin != Origin::ShiViz && !is_one_lane {
        return Html::default();
    }

    let is_plain = opened.report.value(Setting::Format) == Some("plain");
    let rule = opened.source.rule.clone().unwrap_or_default();

    let typed = |change: fn(&mut Rule, String)| {
        let send = ui.send.clone();
        let platform = ui.platform.clone();
        let rule = rule.clone();
        Callback::from(move |event: InputEvent| {
            let mut rule = rule.clone();
            change(&mut rule, platform.value(&event));
            send.emit(Msg::from(ImportedTraceMsg::RuleTyped { rule }));
        })
    };
    let entered = {
        let send = ui.send.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            send.emit(Msg::from(ImportedTraceMsg::RuleEntered));
        })
    };

    let field =
        |label: StaticText, name: &'static str, value: &str, typed: Callback<InputEvent>| {
            html! {
                <label class="field">
                    <span>{ ui.t(label) }</span>
                    <input
                        type="text" {name} autocomplete="off" spellcheck="false"
                        value={value.to_string()} oninput={typed}
                    />
                </label>
            }
        };

    let examples = words::RULE_EXAMPLES.into_iter().map(|expression| {
        let rule = Rule { expression: expression.to_string(), ..rule.clone() };
        let msg = Msg::from(ImportedTraceMsg::RuleTyped { rule });
        html! {
            <li>
                <button type="button" onclick={ui.on_click(msg)}>
                    <code>{ expression }</code>
                </button>
            </li>
        }
    });

    html! {
        <details open={opened.source.rule.is_some() || is_plain}>
            <summary>{ ui.t(words::RULE) }</summary>
            if let Some(why) = &opened.problem {
                <p class="reason" role="alert">{ ui.localized(why) }</p>
            }
            <form class="search" onsubmit={entered}>
                { field(words::EXPRESSION, "expression", &rule.expression,
                    typed(|rule, text| rule.expression = text)) }
                { field(words::DELIMITER, "delimiter", &rule.delimiter,
                    typed(|rule, text| rule.delimiter = text)) }
                // A form with two fields is sent by Enter only if it has a button.
                <input type="submit" hidden={true} />
            </form>
            if opened.is_beginning {
                <p class="hint">{ ui.t(words::BEGINNING) }</p>
            }
            <p class="hint">{ ui.t(words::RULE_HOW) }</p>
            <ul class="hosts">{ for examples }</ul>
        </details>
    }
}
