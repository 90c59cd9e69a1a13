//! The text of a note: a bold lead, and nodes, messages and values as they look in the picture.

use std::ops::Range;

use splitbrain_draw::svg::hue_class;
use splitbrain_presentation::cluster::hidden::shown_style;
use splitbrain_presentation::cluster::roles::RoleStyle;
use splitbrain_presentation::notes::Note;
use splitbrain_presentation::notes::reading::{Named, Span, lead_length};
use splitbrain_presentation::player::{Hue, Status};
use splitbrain_presentation::shown::Tint;
use splitbrain_presentation::text::writer_names::named_spans;
use splitbrain_search::glossary::Mention;
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::features::story::note_pieces::{Piece, pieces};
use crate::state::msg::Msg;
use crate::state::story::StoryMsg;
use crate::ui::context::RenderContext;
use crate::ui::glossary;

/// An author's first sentence is a lead if it has at most so many words in English.
const LEAD_WORDS_MAX: usize = 6;

/// A note with its first sentence in bold, if that sums it up.
pub fn with_lead(context: &RenderContext, note: &Note) -> Html {
    let text = &context.run.named_note(note, context.ui.lang);
    let en = &note.text.en;
    let lead = 0..lead_length(text);
    let rest = lead_length(text)..text.len();
    let words = en[..lead_length(en)].split_whitespace().count();
    let is_heading = !rest.is_empty() && (1..=LEAD_WORDS_MAX).contains(&words);
    if note.has_author() && !is_heading {
        return marked(context, text);
    }
    let [lead, rest] = [lead, rest].map(|bytes| marked_part(context, text, bytes));
    html! { <><strong>{ lead }</strong>{ rest }</> }
}

/// The text with nodes, messages and values marked as they are in the picture, and terms linked.
pub fn marked(context: &RenderContext, text: &str) -> Html {
    marked_part(context, text, 0..text.len())
}

/// The text with values in their colours. An answer tells of the past, where the look that a node
/// has now would mislead.
pub fn with_values(context: &RenderContext, text: &str) -> Html {
    let parts =
        named_spans(text, &**context.run.player.borrow()).into_iter().map(|span| {
            match span.names {
                Named::Value => part(context, span),
                _ => html! { { span.text } },
            }
        });
    html! { { for [html! { <span key={text} translate="yes">{ for parts }</span> }] } }
}

/// Marks up the range `bytes` of `text`. Glossary terms are found in the whole text, so that each
/// is linked only once across its parts.
fn marked_part(context: &RenderContext, text: &str, bytes: Range<usize>) -> Html {
    let mentions = context.glossary().map(|glossary| (glossary.mentions)(text, context.ui.lang));
    let inside = mentions.into_iter().flatten().filter_map(|Mention { bytes: at, anchor }| {
        if at.end > bytes.end {
            return None;
        }
        let start = at.start.checked_sub(bytes.start)?;
        Some(Mention { bytes: start..start + at.len(), anchor })
    });
    let inside: Vec<Mention> = inside.collect();
    let text = &text[bytes];
    let pieces = pieces(named_spans(text, &**context.run.player.borrow()), &inside);
    // Browsers may translate a note, so it is replaced and never patched when its pieces change.
    let key = format!("{} {} {text}", pieces.len(), inside.len());
    let parts = pieces.into_iter().map(|piece| match piece {
        Piece::Span(span) => part(context, span),
        Piece::Term { text, anchor } => glossary::term(context.ui, &text, Some(anchor)),
    });
    html! { { for [html! { <span {key} translate="yes">{ for parts }</span> }] } }
}

fn part(context: &RenderContext, span: Span) -> Html {
    let RenderContext { model, .. } = *context;
    match span.names {
        Named::Nothing => html! { { span.text } },
        Named::Node(node) => {
            let is_pointed = model.story.pointed_node == Some(node);
            let class =
                classes!("ref", "node", chip(context, node), is_pointed.then_some("pointed"));
            reference(context, span.names, class, html! { { span.text } })
        }
        Named::Message(_) => {
            reference(context, span.names, classes!("ref", "msg"), html! { { span.text } })
        }
        Named::Value => {
            let value = Tint::name(&span.text.trim_matches(['“', '”']));
            let hue = hue_class(context.run.player.borrow().hue(&value));
            html! { <span class={classes!("val", hue)}>{ span.text }</span> }
        }
    }
}

/// The classes that give a node's name the look of its role at the playhead.
fn chip(context: &RenderContext, node: NodeId) -> Classes {
    let RenderContext { run, derived, .. } = *context;
    let look = derived.picture.as_ref().and_then(|picture| picture.nodes.get(node.index()));
    let role = run.player.borrow().roles(run.playhead).get(node.index()).copied();
    let Some(role) = role else { return Classes::new() };
    let is_down = look.is_some_and(|look| matches!(look.status, Status::Crashed | Status::Paused));
    let style = match shown_style(role.style, context.model.hidden()) {
        _ if is_down => Some("is-down"),
        RoleStyle::Leader | RoleStyle::LockHolder => Some("is-leader"),
        RoleStyle::Candidate => Some("is-candidate"),
        RoleStyle::Member | RoleStyle::Service | RoleStyle::Client => None,
    };
    let hue =
        derived.content.description(false).nodes.get(node.index()).map_or(Hue::Ink, |it| it.hue);
    let colour = derived.content.cells.as_ref().and_then(|cells| cells.colour(node));
    classes!(style, role.style.is_client().then_some("is-client"), colour.unwrap_or(hue_class(hue)))
}

/// Draws a word that highlights the node or message that it names while it is hovered.
fn reference(context: &RenderContext, names: Named, class: Classes, content: Html) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let point = |at| ui.send.reform(move |()| Msg::Story(StoryMsg::Pointed { at }));
    let enter = point(Some(names));
    let leave = point(None);
    // React to movement rather than entry, because a new note may appear under a resting pointer.
    let is_held = model.story.pointed == Some(names);
    let on_move = (!is_held).then(|| enter.reform(|_: PointerEvent| ()));
    html! {
        <span
            {class} onpointermove={on_move} onpointerleave={leave.reform(|_: PointerEvent| ())}
            onclick={enter.reform(|_: MouseEvent| ())}
        >
            { content }
        </span>
    }
}
