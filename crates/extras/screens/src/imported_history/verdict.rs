//! The verdict on the whole history, and the proof of the selected key's violation.

use splitbrain_import::history::view::Status;
use splitbrain_import::history::view::proof::seconds;
use splitbrain_page::features::lanes::verdicts::sentences;
use splitbrain_page::state::msg::Msg;
use splitbrain_page::ui::context::UiContext;
use yew::prelude::*;

use crate::imported_history::check::cancel;
use crate::imported_history::msg::HistoryMsg;
use crate::imported_history::opened::View;
use crate::imported_history::strings as words;

pub fn headline(ui: &UiContext, view: &View) -> Html {
    let broken = view.breaks();
    let keys = view.judged.keys.len();
    let is_decided = *view.judged.status() != Status::NotDecided;
    let text = words::verdict(view.judged.offered()[0], broken, keys, is_decided, ui.lang);
    let counts = view.judged.evidence().describe();
    let notes = view.notes.iter().chain([&counts]).map(|note| note.get(ui.lang).to_string());
    let class = if broken > 0 { "big broken" } else { "big" };
    html! {
        <div class="verdict-head">
            <div role="status"><h2 {class}>{ text }</h2></div>
            <div class="levels" role="group" aria-label={ui.t(words::PROMISES)}>
                { chips(ui, view) }
            </div>
            { for notes.map(|note| html! { <p class="hint">{ note }</p> }) }
        </div>
    }
}

/// Draws a chip with the verdict of each weaker consistency level, strongest first.
fn chips(ui: &UiContext, view: &View) -> Html {
    let Some(levels) = &view.levels else {
        return html! { <><span class="hint">{ ui.t(words::STILL_JUDGED) }</span>{ cancel(ui) }</> };
    };

    let holds = |standing: &Status| *standing == Status::Holds;
    let best = levels.iter().position(|level| holds(&level.standing));

    let chips = levels.iter().enumerate().skip(1).map(|(at, level)| {
        let (class, sign) = match level.standing {
            Status::Holds => ("holds", "✓"),
            Status::NotDecided => ("unknown", "–"),
            Status::Broken(_) => ("broken", "✗"),
        };
        let class = classes!("level", class, (best == Some(at)).then_some("best"));
        let text = html! {
            <>
                <span class="sign">{ sign }</span>
                { ui.t(level.name) }
                if level.standing == Status::NotDecided {
                    <span class="hint">{ ui.t(words::NOT_DECIDED) }</span>
                }
            </>
        };
        if level.standing.proof().is_none() {
            return html! { <span {class}>{ text }</span> };
        }
        let msg = Msg::from(HistoryMsg::LevelPicked { level: at });
        let is_shown = view.level == Some(at);
        html! {
            <button
                type="button" {class} aria-pressed={is_shown.to_string()}
                onclick={ui.on_click(msg)}
            >
                { text }
            </button>
        }
    });
    chips.collect()
}

/// Draws the close-up's heading: the selected key, its verdict and its proof.
pub fn heading(ui: &UiContext, view: &View) -> Html {
    let Some(key) = view.judged.keys.get(view.key) else { return Html::default() };
    let proof = view.proof();
    let until = proof.and_then(|proof| view.judged.answered(proof)).map(|at| match at.time_ns {
        Some(ns) => seconds(ns),
        None => view.judged.when(at),
    });
    let name = key.name.as_ref().map(ToString::to_string);

    let open = if key.standing == Status::NotDecided { view.judged.open_key(key) } else { None };
    let why = open.map(|open| view.judged.why(open));
    let (name, verdict) = words::of_key(name.as_deref(), until.as_deref(), why.as_ref(), ui.lang);

    let breaks = view.breaks();
    let step = |label, sign: &'static str, forward| {
        let msg = Msg::from(HistoryMsg::BreakStepped { forward });
        html! {
            <button
                type="button" class="quiet small" aria-label={ui.t(label)} title={ui.t(label)}
                onclick={ui.on_click(msg)}
            >
                { sign }
            </button>
        }
    };

    html! {
        <>
            <div class="of-key">
                <h2>{ name }</h2>
                <span>{ verdict }</span>
                if breaks > 1 {
                    <span class="steps">
                        { step(words::PREVIOUS_BREAK, "◂", false) }
                        if view.key < breaks {
                            { format!("{} / {breaks}", view.key + 1) }
                        }
                        { step(words::NEXT_BREAK, "▸", true) }
                    </span>
                }
            </div>
            { proof.map(|proof| sentences(&proof.sentences, ui.lang)).unwrap_or_default() }
            if view.key == 0 && let Some(hint) = view.hint.as_ref() {
                <p class="history-hint">{ hint.get(ui.lang).to_string() }</p>
            }
        </>
    }
}
