//! The header of a table of servers.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_placement::internal::{HOST_COLUMNS, PORT_COLUMNS, RACK_COLUMNS, WEIGHT_COLUMNS};

use crate::error::at_line;

/// How many lines may stand above a header: a title, or Excel's line that names the separator.
const LINES_ABOVE_MAX: usize = 2;
/// The names of columns that a log has, and a table of servers has not.
const LOG_COLUMNS: [&str; 7] = ["time", "timestamp", "ts", "date", "message", "msg", "event"];

/// Whether a text without comments begins as a table of servers.
pub fn recognizes(text: &str) -> bool {
    text.lines().filter(|line| !line.trim().is_empty()).take(LINES_ABOVE_MAX + 1).any(is_header)
}

/// The error for a table that has a title above its header, in a text without comments. The title
/// is not skipped, because it could be a server's name.
pub fn title_error(text: &str) -> Option<LocalizedText> {
    let has_content = |line: &str| !line.trim().is_empty() && !line.starts_with("sep=");
    let lines = (1_usize..).zip(text.lines()).filter(|(_, line)| has_content(line));
    let top: Vec<(usize, &str)> = lines.take(LINES_ABOVE_MAX + 1).collect();
    let (header, _) = *top.iter().find(|(_, line)| is_header(line))?;
    let (first, _) = top[0];
    if first == header {
        return None;
    }
    let cause = localized!(
        "the table's header is in line {header}: delete what stands above it",
        "表头在第 {header} 行：请删除它上面的内容"
    );
    Some(at_line(first, cause))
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
