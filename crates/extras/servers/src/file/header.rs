//! The header of a table of servers.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_placement::node_list::Layout;
use splitbrain_placement::node_list::servers::read_servers;
use splitbrain_placement::node_list::syntax::{
    HOST_COLUMNS, PORT_COLUMNS, RACK_COLUMNS, WEIGHT_COLUMNS,
};

use crate::error::at_line;

/// How many lines may stand above a header: a title, or Excel's line that names the separator.
const LINES_ABOVE_MAX: usize = 2;
/// The names of columns that a log has, and a table of servers has not.
const LOG_COLUMNS: [&str; 7] = ["time", "timestamp", "ts", "date", "message", "msg", "event"];

/// Whether a text without comments begins as a table of servers.
pub fn recognizes(text: &str) -> bool {
    let lines = text.lines().filter(|line| !line.trim().is_empty());
    // Prose may have one column's name, so a row has to fit such a header.
    let top = Vec::from_iter(lines.clone().filter(|line| !line.starts_with("sep=")).take(2));
    let has_row = matches!(read_servers(&top.join("\n")), Ok((_, Layout::Table { .. })));
    has_row && count(top[0], &LOG_COLUMNS) == 0 || lines.take(LINES_ABOVE_MAX + 1).any(is_header)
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

/// Whether a line alone shows that it heads a table of servers: it names the hosts and another
/// column that is read, and is neither prose nor a log's header.
pub fn is_header(line: &str) -> bool {
    let hosts = count(line, &HOST_COLUMNS);
    let others = count(line, &[&PORT_COLUMNS[..], &WEIGHT_COLUMNS, &RACK_COLUMNS].concat());
    let is_prose = separator(line) == ' ' && hosts + others < columns(line).count();
    hosts > 0 && others > 0 && !is_prose && count(line, &LOG_COLUMNS) == 0
}

fn separator(line: &str) -> char {
    [',', ';', '\t'].into_iter().find(|it| line.contains(*it)).unwrap_or(' ')
}

fn columns(line: &str) -> impl Iterator<Item = &str> {
    let cells = line.split(separator(line)).map(|cell| cell.trim_matches([' ', '"']));
    cells.filter(|cell| !cell.is_empty())
}

/// The number of a line's columns that have one of these names.
fn count(line: &str, names: &[&str]) -> usize {
    columns(line).filter(|column| names.iter().any(|it| column.eq_ignore_ascii_case(it))).count()
}
