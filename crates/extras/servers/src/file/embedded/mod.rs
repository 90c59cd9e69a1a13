//! Finds the lists of servers inside settings or code: the runs of addresses. Whatever may be a
//! part of a list, and is no address, is refused.

mod brackets;
pub(crate) mod changes;
mod doubts;
mod names;
mod runs;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_placement::node_list::servers::Server;

pub use crate::file::embedded::doubts::Doubt;
use crate::file::words::{Word, words};

/// The most lines that a note names.
const LINES_NAMED_MAX: usize = 5;

/// A list inside a text.
pub struct List {
    /// The path of the setting that holds the list, such as `CACHES.sessions.LOCATION`. It is
    /// unique among the lists of one file.
    pub name: String,
    pub servers: Vec<Server>,
    pub doubt: Option<Doubt>,
    /// For each of `servers`, the number of the file's line on which its address ends.
    lines: Vec<usize>,
    /// The indices of its addresses among the words of the text.
    run: Vec<usize>,
}

/// Where a list was found.
pub struct Excerpt {
    pub name: String,
    first: usize,
    last: usize,
    /// The lines of the addresses that are not in the list.
    left_out: Vec<usize>,
    /// A name that was asked for, and that none of several lists has.
    unknown_name: Option<String>,
}

impl Excerpt {
    /// The end of a summary, after the number of servers.
    pub fn summary(&self) -> LocalizedText {
        let Excerpt { name, first, last, left_out, unknown_name } = self;
        let mut taken = if first == last {
            localized!(" from line {first}", "，来自第 {first} 行")
        } else {
            localized!(" from lines {first} to {last}", "，来自第 {first} 到 {last} 行")
        };
        // A list outside of any setting has only a number.
        if !name.starts_with('#') {
            taken = localized!("{} ({name})", "{}（{name}）", taken);
        }
        if let Some(name) = unknown_name {
            taken = localized!(
                "{}, as no list is named {name}",
                "{}，因为没有名为 {name} 的列表",
                taken
            );
        }
        if left_out.is_empty() {
            return taken;
        }
        let named: Vec<_> = left_out.iter().take(LINES_NAMED_MAX).map(usize::to_string).collect();
        let lines = named.join(", ") + if named.len() < left_out.len() { ", …" } else { "" };
        let s = if named.len() == 1 { "" } else { "s" };
        localized!(
            "{}; ignored: other addresses on line{s} {lines}",
            "{}；已忽略第 {lines} 行的其他地址",
            taken
        )
    }
}

/// The lists in a text without comments, the longest first.
pub fn lists(text: &str) -> Vec<List> {
    lists_of(&words(text))
}

fn lists_of(words: &[Word]) -> Vec<List> {
    let runs = runs::runs(words);
    let mut lists = Vec::new();
    for (run, name) in runs.iter().zip(names::names(words, &runs)) {
        lists.push(List {
            name,
            servers: run.iter().filter_map(|at| words[*at].server.clone()).collect(),
            doubt: doubts::of_run(words, run),
            lines: run.iter().map(|at| words[*at].line).collect(),
            run: run.clone(),
        });
    }
    lists.sort_by_key(|list| std::cmp::Reverse(list.servers.len()));
    lists
}

/// Finds the list with this name in a text without comments, or else the longest, if there is one.
pub fn find(text: &str, name: Option<&str>) -> Result<Option<(Vec<Server>, Excerpt)>, Doubt> {
    let words = words(text);
    let mut others = lists_of(&words);
    if others.is_empty() {
        return Ok(None);
    }

    let named = others.iter().position(|list| Some(&*list.name) == name);
    let list = others.remove(named.unwrap_or(0));
    let (first, last) = (list.servers[0].node.line as usize, list.lines[list.lines.len() - 1]);

    let is_rival = |other: &&List| {
        other.servers.len() == list.servers.len()
            && other
                .servers
                .iter()
                .map(Server::address)
                .ne(list.servers.iter().map(Server::address))
    };
    let rival = if named.is_none() { others.iter().find(is_rival) } else { None };
    let rival = rival.map(|other| {
        let (one, line, other) = (&list.name, other.lines[0], &other.name);
        let cause = localized!(
            "a second list of servers, after that on line {first}: keep only one, or choose \
             {one:?} or {other:?} with --pool NAME",
            "除第 {first} 行外，这里还有一个服务器列表：请只保留一个，或用 --pool NAME 选择“{one}”或“{other}”"
        );
        Doubt { line, cause }
    });
    if let Some(doubt) = list.doubt.or(doubts::of_settings(&words, &list.servers)).or(rival) {
        return Err(doubt);
    }

    let mut left_out: Vec<usize> = others.iter().flat_map(|other| &other.lines).copied().collect();
    left_out.sort_unstable();
    left_out.dedup();

    let is_unknown = named.is_none() && !others.is_empty();
    let unknown_name = if is_unknown { name.map(String::from) } else { None };
    Ok(Some((list.servers, Excerpt { name: list.name, first, last, left_out, unknown_name })))
}
