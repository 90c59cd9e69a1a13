//! The header of a table of servers.

use splitbrain_placement::internal::{HOST_COLUMNS, PORT_COLUMNS, RACK_COLUMNS, WEIGHT_COLUMNS};

/// How many lines may stand above a header: a title, or Excel's line that names the separator.
const LINES_ABOVE_MAX: usize = 2;
/// The names of columns that a log has, and a table of servers has not.
const LOG_COLUMNS: [&str; 7] = ["time", "timestamp", "ts", "date", "message", "msg", "event"];

/// Whether a text without comments begins as a table of servers.
pub fn recognizes(text: &str) -> bool {
    text.lines().filter(|line| !line.trim().is_empty()).take(LINES_ABOVE_MAX + 1).any(is_header)
}

/// Whether a line names the columns of a table of servers, and is neither prose nor a log's header.
pub fn is_header(line: &str) -> bool {
    let separator = [',', ';', '\t'].into_iter().find(|it| line.contains(*it)).unwrap_or(' ');
    let columns = line.split(separator).map(|cell| cell.trim_matches([' ', '"']));
    let columns = columns.filter(|column| !column.is_empty());
    let count = |names: &[&str]| {
        let is_named = |column: &&str| names.iter().any(|it| column.eq_ignore_ascii_case(it));
        columns.clone().filter(is_named).count()
    };
    let hosts = count(&HOST_COLUMNS);
    let numbers = count(&PORT_COLUMNS) + count(&WEIGHT_COLUMNS);
    let known = hosts + numbers + count(&RACK_COLUMNS);
    let is_prose = separator == ' ' && known < columns.clone().count();
    hosts > 0 && numbers > 0 && !is_prose && count(&LOG_COLUMNS) == 0
}
