//! The fields of a write that were not read. Such a field may be a condition, as `IfAbsent` is, so
//! a history that has one can't pass.

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::localized;

use crate::history::controls::IGNORE_FIELD;
use crate::history::read::functions::is_read;
use crate::history::read::options::{NO_FUNCTION, Options};
use crate::history::read::source::Source;

/// The names of times and latencies, which may end in one of [`UNITS`]. The manual lists them.
const TIMES: &str = "time timestamp ts start starttime end endtime walltime sentat createdat \
    timeout deadline latency duration elapsed rtt";
const UNITS: [&str; 8] = ["", "s", "ms", "us", "ns", "millis", "micros", "nanos"];
/// The names of ids and addresses, which may end in `id`.
const IDS: &str = "id uuid index seq seqno seqnum op request req msg message trace span \
    correlation txn client clerk process thread worker session \
    node server replica peer leader host hostname addr address ip port endpoint url";

/// The most names that a message lists.
const NAMES_MAX: usize = 8;

/// The fields of writes that were not read and may matter.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct UnreadFields {
    /// The line of the first.
    pub line: Option<u32>,
    names: Vec<String>,
}

impl Source {
    /// Records that the input of a function has a field that was not read.
    pub(crate) fn note_unread_input(&mut self, function: &str, name: &str, line: u32) {
        let is_write = !is_read(function) && !matches!(function, "len" | NO_FUNCTION);
        let UnreadFields { line: first, names } = &mut self.unread;
        let is_new = names.len() < NAMES_MAX && names.iter().all(|known| known != name);
        if is_write && is_new && !is_harmless(name, &self.options) {
            first.get_or_insert(line);
            names.push(name.to_string());
        }
    }

    /// Why the history can't pass, to follow a colon.
    pub(crate) fn unread_in_words(&self, line: u32) -> LocalizedText {
        let names = self.unread.names.join(",");
        localized!(
            "a write has a field that was not read ({names}, first on {}), and that may be a \
             condition. If it does not change what the write does, {}.",
            "写入中有未读取的字段（{names}，首次出现于{}），它可能是一个条件。如果它不影响写入的效果，请{}。",
            self.places.line(line),
            self.interface().set(IGNORE_FIELD, &names)
        )
    }
}

/// Whether the user has said, or its name shows, that a field does not change what a write does.
pub(crate) fn is_harmless(name: &str, options: &Options) -> bool {
    let plain = name.replace(['_', '-', ':'], "").to_ascii_lowercase();
    let is_among = |names: &str, endings: &[&str]| {
        let mut rests = names.split(' ').filter_map(|name| plain.strip_prefix(name));
        rests.any(|rest| endings.contains(&rest))
    };
    is_among(TIMES, &UNITS)
        || is_among(IDS, &["", "id"])
        || options.ignored_fields.iter().any(|ignored| is_same_name(ignored, name))
}

/// Whether two names of fields differ only by case or by the colon of a keyword.
pub(crate) fn is_same_name(one: &str, other: &str) -> bool {
    one.trim_start_matches(':').eq_ignore_ascii_case(other.trim_start_matches(':'))
}
