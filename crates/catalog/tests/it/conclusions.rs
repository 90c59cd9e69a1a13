//! The conclusions of stories are true of their runs. `conclusions.txt` in a protocol's folder has
//! a block for the last note of each story, and one for the answer of each experiment:
//!
//! ```text
//! lock.first: C2 writes “b”
//!     D value = b
//!     holds
//! lock.fencing experiment: refuses the late write
//!     1 times refuses 33
//! ```
//!
//! `claims.rs` lists the checks. `CONCLUSIONS=raft.` tests only the ids that begin so.

use std::env;

use splitbrain_catalog as catalog;
use splitbrain_scenario::gallery::Entry;
use splitbrain_testkit::protocol_files;

use crate::claims::{self, Statement};

/// The last note of a story and the answer of its experiment, where it has them.
fn conclusions(entry: &Entry) -> Vec<Statement> {
    let mut scenario = (entry.make)();
    let mut found = Vec::new();
    if let Some(note) = scenario.story.notes.last() {
        let text = note.text.en.clone();
        found.push(Statement { key: entry.id.to_string(), text, scenario: scenario.clone() });
    }
    if let Some(experiment) = entry.lesson.experiment
        && !entry.answer.en.is_empty()
    {
        (experiment.change)(&mut scenario);
        let key = format!("{} experiment", entry.id);
        found.push(Statement { key, text: entry.answer.en.to_string(), scenario });
    }
    found
}

mod thorough {
    use super::*;

    #[test]
    fn conclusions_are_true_of_their_runs() {
        let prefix = env::var("CONCLUSIONS").unwrap_or_default();
        let lines = protocol_files::lines("conclusions.txt");
        let mut blocks = claims::blocks(lines.iter().map(|(_, line)| line.as_str()));
        blocks.retain(|block| block.key.starts_with(&prefix));
        let entries = catalog::entries().filter(|entry| entry.id.starts_with(&prefix));
        claims::assert_true(entries.flat_map(conclusions), blocks);
    }
}
