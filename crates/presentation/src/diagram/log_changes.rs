//! The entries that a step adds to a server's log, or takes from it.

use splitbrain_base::lang::Lang;
use splitbrain_base::text;

use crate::logs::{LogEntry, Origin, ServerLog};

/// Names the entries that `log` has and `other` lacks, as far as neither has folded them. A
/// server's own entry, such as a no-op, counts only where `other` has a client's.
pub(super) fn missing_from(
    other: Option<&ServerLog>,
    log: &ServerLog,
    keeps_terms: bool,
    lang: Lang,
) -> Vec<String> {
    let is_same =
        |a: &LogEntry, b: &LogEntry| a.command == b.command && (a.term == b.term || !keeps_terms);
    let is_clients = |entry: &LogEntry| entry.origin != Origin::Server;
    let missing = |index: u32| {
        let entry = log.entry(index)?;
        let counts = match other.and_then(|other| other.entry(index)) {
            Some(others) => !is_same(entry, others) && (is_clients(entry) || is_clients(others)),
            None => is_clients(entry),
        };
        counts.then(|| label(index, entry, keeps_terms, lang))
    };
    let unseen = other.map_or(0, |other| other.folded.max(other.compacted));
    (unseen + 1..=log.length()).filter_map(missing).collect()
}

fn label(index: u32, entry: &LogEntry, keeps_terms: bool, lang: Lang) -> String {
    let LogEntry { command, term, .. } = entry;
    if keeps_terms {
        text!(lang, "log[{index}]: {command}, term {term}", "日志[{index}]：{command}，任期 {term}")
    } else {
        text!(lang, "log[{index}]: {command}", "日志[{index}]：{command}")
    }
}
