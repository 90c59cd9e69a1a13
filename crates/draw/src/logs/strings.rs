//! The texts of the servers' logs.

use splitbrain_base::lang::Lang;
use splitbrain_base::{text, words};
use splitbrain_presentation::topics::logs::LogEntry;
use splitbrain_presentation::topics::logs::table::{Cell, LogTable};

words! {
    EARLIER: "Earlier entries", "更早的条目";
    NOT_ON_DISK: ", not yet on disk", "，尚未落盘";
    IN_SNAPSHOT: ", now in the snapshot", "，已并入快照";
    NO_VOTER: ". Not a voting member: its entries don’t count", "。不是投票成员，其条目不计入多数派";
}

/// Describes a cell, for pointers and screen readers. `term_word` is the protocol's own.
pub fn entry(table: &LogTable, cell: &Cell, index: u32, term_word: &str, lang: Lang) -> String {
    let LogEntry { command, term, is_on_disk, .. } = cell.entry;
    let mut text = text!(
        lang,
        "{command}: index {index}, {term_word} {term}",
        "{command}：索引 {index}，{term_word} {term}"
    );

    let word = table.commit_word().get(lang);
    text += &if cell.is_wrong {
        text!(lang, ", wrongly marked as {word}", "，被误标为已{word}")
    } else if cell.is_solid {
        text!(lang, ", {word}", "，已{word}")
    } else {
        text!(lang, ", not known to be {word}", "，尚不知是否已{word}")
    };

    if !is_on_disk {
        text += NOT_ON_DISK.get(lang);
    }
    if cell.is_compacted {
        text += IN_SNAPSHOT.get(lang);
    }
    text
}
