//! The lines, events, hosts and spans of a trace's input that could not be shown.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;

use crate::trace::read::problem::{TraceError, shorten};
use crate::trace::read::report::Note;
use crate::trace::read::trace::{FileStart, place};

/// The number of hosts that a sentence names at most.
const HOSTS_NAMED: usize = 5;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LeftOut {
    /// The number of lines that belong to no event.
    pub lines: u32,
    /// The number of the first such line, from 1.
    pub first_line: u32,
    /// The number of events that could not be read.
    pub events: u32,
    /// Why the first invalid event could not be read.
    pub first: Option<TraceError>,
    /// Hosts that clocks name, although the trace has no event of them.
    pub hosts: Vec<String>,
    /// The number of events that clocks count between others of the same host, and that the trace
    /// does not have.
    pub unlogged: u32,
    /// The first unlogged event: its host, and its count in that host's clock.
    pub first_unlogged: Option<(String, u64)>,
    /// The number of spans whose parent the trace does not have.
    pub orphans: u32,
    /// The first span without a parent: its service and its name.
    pub first_orphan: Option<(String, String)>,
}

impl LeftOut {
    /// Counts an event that can't be shown, and keeps the first reason.
    pub fn add(&mut self, error: TraceError) {
        self.events += 1;
        self.first.get_or_insert(error);
    }

    /// Counts `count` lines that belong to no event, of which `first` is the first.
    pub(crate) fn add_lines(&mut self, first: usize, count: u32) {
        if self.lines == 0 && count > 0 {
            self.first_line = first as u32;
        }
        self.lines += count;
    }

    /// Counts the unlogged events of a host between two logged ones, whose own counts are `before`
    /// and `after`.
    pub(crate) fn add_unlogged(&mut self, host: &str, before: u64, after: u64) {
        let count = after.saturating_sub(before + 1);
        if count > 0 {
            self.first_unlogged.get_or_insert_with(|| (host.to_string(), before + 1));
            self.unlogged = self.unlogged.saturating_add(u32::try_from(count).unwrap_or(u32::MAX));
        }
    }

    /// A sentence for each kind of thing that is left out.
    pub fn sentences(&self, files: &[FileStart]) -> Vec<LocalizedText> {
        self.notes(files).map(|note| note.text).collect()
    }

    pub(crate) fn notes(&self, files: &[FileStart]) -> impl Iterator<Item = Note> + use<> {
        [
            ("skipped_lines", self.lines as usize, self.describe_lines(files)),
            ("invalid_events", self.events as usize, self.describe_events()),
            ("unlogged_events", self.unlogged as usize, self.describe_unlogged()),
            ("missing_hosts", self.hosts.len(), self.describe_hosts()),
            ("missing_parents", self.orphans as usize, self.describe_orphans()),
        ]
        .into_iter()
        .filter_map(|(kind, count, text)| Some(Note { kind, count, text: text?, in_page: None }))
    }

    fn describe_lines(&self, files: &[FileStart]) -> Option<LocalizedText> {
        let (file, line) = place(files, self.first_line);
        let file = file.map_or_default(|file| format!("{}, ", shorten(file)));
        Some(match self.lines {
            0 => return None,
            1 => localized!(
                "Skipped 1 line that is not part of an event: {file}line {line}.",
                "已跳过 1 行不属于任何事件的内容：{file}第 {line} 行。"
            ),
            lines => localized!(
                "Skipped {lines} lines that are not part of an event. The first: {file}line \
                     {line}.",
                "已跳过 {lines} 行不属于任何事件的内容，首次出现在{file}第 {line} 行。"
            ),
        })
    }

    fn describe_events(&self) -> Option<LocalizedText> {
        let first = self.first.as_ref()?.message();
        Some(match self.events {
            0 => return None,
            1 => localized!("Skipped 1 invalid event. {}.", "已跳过 1 个无效事件。{}。", first),
            events => localized!(
                "Skipped {events} invalid events. The first: {}.",
                "已跳过 {events} 个无效事件，第一个：{}。",
                first
            ),
        })
    }

    fn describe_unlogged(&self) -> Option<LocalizedText> {
        let (host, number) = self.first_unlogged.as_ref()?;
        let host = shorten(host);
        Some(match self.unlogged {
            1 => localized!(
                "Event {number} of {host} is not in the log, so its arrows start at the \
                     previous event.",
                "日志中没有 {host} 的第 {number} 个事件；由它发出的箭头从前一个事件画起。"
            ),
            unlogged => localized!(
                "The clocks refer to {unlogged} events that are not in the log, starting \
                     with event {number} of {host}. Their arrows start at the previous event.",
                "时钟引用了 {unlogged} 个日志中没有的事件，第一个是 {host} 的第 {number} 个事件；它们的箭头从前一个事件画起。"
            ),
        })
    }

    fn describe_orphans(&self) -> Option<LocalizedText> {
        let (service, name) = self.first_orphan.as_ref()?;
        let service = shorten(service);
        let name = shorten(name);
        Some(match self.orphans {
            1 => localized!(
                "The parent of span \"{name}\" in {service} is missing. Open the spans of \
                     all services together.",
                "{service} 的 span“{name}”缺少父 span。请同时打开所有服务的 span。"
            ),
            orphans => localized!(
                "{orphans} spans are missing their parents, starting with \"{name}\" in \
                     {service}. Open the spans of all services together.",
                "{orphans} 个 span 缺少父 span，第一个是 {service} 的“{name}”。\
                     请同时打开所有服务的 span。"
            ),
        })
    }

    fn describe_hosts(&self) -> Option<LocalizedText> {
        if self.hosts.is_empty() {
            return None;
        }
        let hosts: Vec<String> =
            self.hosts.iter().take(HOSTS_NAMED).map(|host| shorten(host)).collect();
        Some(LocalizedText::new(
            format!(
                "The clocks refer to events on {} that are not in this trace. Open the files of \
                 all hosts together.",
                hosts.join(", ")
            ),
            format!(
                "时钟引用了 {} 上的事件，但轨迹中没有这些事件。请同时打开所有主机的文件。",
                hosts.join("、")
            ),
        ))
    }
}
