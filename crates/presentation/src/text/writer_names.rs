//! A writer's names in pictures and sentences. Protocols and the narration know only ids, so a text
//! gets its names last, just before it is measured and drawn.

use std::rc::Rc;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_scenario::scenario::{Author, Story};
use splitbrain_scenario::writer_names::WriterNames;

use crate::cluster::description::Description;
use crate::notes::Note;
use crate::notes::reading::{Named, Span, is_han, spans_with, with_accounts};
use crate::player::{ClusterInfo, Player};
use crate::shown::{Cell, Item};

/// The run's cluster with names in place of ids, for a drawing that has lanes and no discs.
pub fn named_cluster(player: &dyn Player) -> ClusterInfo {
    let mut cluster = player.cluster().clone();
    for node in &mut cluster.nodes {
        if let Some(name) = player.names().of_node(&node.name) {
            node.name = name;
        }
    }
    cluster
}

/// Gives the nodes their names. Cells keep ids, which the discs explain, but not accounts.
pub(crate) fn name_in_description(description: &mut Description, player: &dyn Player) {
    let names = player.names();
    let mut texts = Vec::from_iter(description.marks.iter_mut().map(|mark| &mut mark.text));
    for (node, info) in description.nodes.iter_mut().zip(&player.cluster().nodes) {
        node.name = names.of_node(&info.name);
        // A heading stands in for the labels of a role, which now have something to say.
        if node.slots.heading.is_some() {
            Rc::make_mut(&mut node.slots).heading = None;
        }
        texts.extend(node.status.iter_mut().chain(&mut node.detail));

        for item in &mut node.items {
            if let Item::Cell(Cell { detail, .. }) = &mut item.item {
                detail.en = with_accounts(&detail.en, names);
                detail.zh = with_accounts(&detail.zh, names);
            }
        }
    }

    for text in texts {
        text.en = with_names(&text.en, player);
        text.zh = with_names(&text.zh, player);
    }
}

/// The parts of a text, in which a node is known by its id and by its name.
pub fn named_spans(text: &str, player: &dyn Player) -> Vec<Span> {
    spans_with(text, player.cluster(), player.names())
}

/// A note as it is read.
pub fn named_note(note: &Note, lang: Lang, player: &dyn Player) -> String {
    named_text(&note.text, note.author.unwrap_or(Author::BuiltIn), lang, player)
}

/// A story's summary as it is read.
pub fn named_summary(story: &Story, lang: Lang, player: &dyn Player) -> String {
    named_text(&story.summary, story.summary_author, lang, player)
}

/// A text as it is read. What a user has typed stays as it is.
pub fn named_text(text: &LocalizedText, author: Author, lang: Lang, player: &dyn Player) -> String {
    match author {
        Author::BuiltIn => with_names(text.get(lang), player),
        Author::Annotator | Author::Storyteller => text.get(lang).to_string(),
    }
}

/// One of our texts, with names in place of ids and accounts. Quoted values stay.
pub fn with_names(text: &str, player: &dyn Player) -> String {
    with_names_of(text, player.cluster(), player.names())
}

/// The same without a run.
pub fn with_names_of(text: &str, cluster: &ClusterInfo, names: &WriterNames) -> String {
    if names.is_empty() {
        return text.to_string();
    }

    let mut named = String::new();
    let mut follows_name = false;
    for Span { text, names: what } in spans_with(text, cluster, names) {
        let name = if let Named::Node(_) = what { names.of_node(&text) } else { None };
        let is_name = name.is_some();
        let part = match name {
            Some(name) => name,
            None if what == Named::Nothing => with_accounts(&text, names),
            None => text,
        };

        // Chinese has spaces around an id, and none between its own characters.
        let (before, after) = (named.trim_end_matches(' '), part.trim_start_matches(' '));
        if (is_name || follows_name) && before.ends_with(is_han) && after.starts_with(is_han) {
            named = [before, after].concat();
        } else {
            named += &part;
        }
        follows_name = is_name;
    }
    named
}

/// A text with ids in place of names, as the functions that analyse notes take it.
pub fn with_ids(text: &str, player: &dyn Player) -> String {
    let mut plain = String::new();
    for span in named_spans(text, player) {
        match span.names {
            Named::Node(node) if !player.names().is_empty() => {
                plain += &format!(" {} ", player.cluster().nodes[node.index()].name);
            }
            _ => plain += &span.text,
        }
    }
    plain
}
