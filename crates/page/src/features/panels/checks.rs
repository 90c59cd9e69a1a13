//! The three states of a property as icon and word, and a run's verdict in brief.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::player::Verdict;
use splitbrain_presentation::verdict::checks::Check;
use splitbrain_sim::protocol::PropertyKind;
use yew::prelude::*;

use crate::features::panels::strings as words;
use crate::ui::context::RenderContext;
use crate::ui::strings::sentences;

/// The CSS class of a state, and its word.
pub fn class_and_word(check: Check) -> (&'static str, StaticText) {
    match check {
        Check::Holds => ("ok", words::VERDICT_HOLDS),
        Check::Violated => ("bad", words::VERDICT_VIOLATED),
        Check::NotChecked(_) => ("unchecked", words::NOT_CHECKED),
    }
}

/// Draws a verdict as a disc, a square or a dashed ring, so that it can be read without colour.
pub fn icon(check: Check) -> Html {
    const DISC: &str = "M10 2a8 8 0 1 0 0 16 8 8 0 0 0 0-16z";
    let (shape, mark) = match check {
        Check::Holds => (DISC, "M6.2 10.3l2.7 2.7 5-5.6"),
        Check::Violated => ("M3.5 3.5h13v13h-13z", "M7 7l6 6M13 7l-6 6"),
        Check::NotChecked(_) => (DISC, "M7 10h6"),
    };
    html! {
        <svg
            class={classes!("check-icon", class_and_word(check).0)} viewBox="0 0 20 20"
            width="17" height="17" aria-hidden="true"
        >
            <path d={shape} /><path d={mark} />
        </svg>
    }
}

/// The index of the property that the story is about.
pub fn of_story(context: &RenderContext) -> Option<usize> {
    context.run.cluster.index_of(context.model.telling.facts().lesson.property?)
}

/// A property that is violated at the playhead, the story's own before any other.
pub fn badge(context: &RenderContext) -> Html {
    let RenderContext { ui, derived, .. } = *context;
    if context.model.options.hides("properties") {
        return Html::default();
    }
    let mut indices = of_story(context).into_iter().chain(0..derived.checks.len());
    let violated = indices.find(|index| derived.checks.get(*index) == Some(&Check::Violated));
    let Some(property) = violated.and_then(|index| derived.properties.get(index)) else {
        return Html::default();
    };
    let words =
        sentences::act_on(property.name.name(ui.lang), ui.t(words::VERDICT_VIOLATED), ui.lang);
    html! { <span class="inv check-badge bad">{ icon(Check::Violated) }{ words }</span> }
}

fn has_checked_invariant(context: &RenderContext) -> bool {
    let mut checks = context.run.cluster.properties.iter().zip(context.derived.checks.iter());
    checks
        .any(|(known, check)| known.property.kind == PropertyKind::Safety && *check == Check::Holds)
}

/// Whether nothing that a side still does can violate an invariant in view of the reader.
pub fn has_ended(RenderContext { model, run, .. }: &RenderContext) -> bool {
    let is_past_events = run.finished && run.playhead.applied == run.events;
    !model.is_endless() && (is_past_events || run.playhead.time >= model.end_of(run))
}

/// The verdict of a compared side: what is violated or not yet reached, or else whether any
/// invariant has been checked.
pub fn side_verdict(context: &RenderContext) -> Html {
    let RenderContext { ui, derived, .. } = *context;
    let mut listed = Vec::new();
    for (property, check) in derived.properties.iter().zip(&derived.checks) {
        let (sign, class, word) = match (check, property.verdict) {
            (Check::Violated, Verdict::Stalled { .. }) => ("!", "stalled", words::VERDICT_STALLED),
            (Check::Violated, _) => ("✗", "bad", words::VERDICT_VIOLATED),
            (_, Verdict::Waiting { .. } | Verdict::Stalled { .. }) => {
                ("…", "wait", words::VERDICT_WAITING)
            }
            (_, Verdict::Impossible) => ("–", "wait", words::VERDICT_BLOCKED),
            _ => continue,
        };
        let is_blocked = *check != Check::Violated && property.verdict == Verdict::Impossible;
        listed.push(html! {
            <span class={classes!("inv", class)} key={property.index} title={property.text.clone()}>
                if is_blocked {
                    { ui.t(word) }
                } else {
                    <span class="sign" role="img" aria-label={ui.t(word)}>{ sign }</span>
                    { property.name.name(ui.lang) }
                }
            </span>
        });
    }

    let (sign, class, summary) = if !has_checked_invariant(context) {
        ("–", "wait", words::NOT_CHECKED_YET)
    } else if has_ended(context) {
        ("✓", "ok", words::NONE_VIOLATED)
    } else {
        ("…", "wait", words::NONE_VIOLATED_YET)
    };

    html! {
        <span class="verdict">
            if listed.is_empty() {
                <span class={classes!("inv", class)}>
                    <span class="sign" aria-hidden="true">{ sign }</span>{ ui.t(summary) }
                </span>
            } else {
                { for listed }
            }
        </span>
    }
}
