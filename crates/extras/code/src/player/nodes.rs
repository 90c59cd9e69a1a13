//! The look and the state of a node at one moment.

use std::collections::BTreeSet;

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_maelstrom::{FaultKind, NodeKind, OperationOutcome, TraceOperation, TraceStep};
use splitbrain_presentation::player::{Fact, Moment, NodeLook, NodeView, Status};

use crate::player::TestPlayer;
use crate::player::lives::{Life, begun, line, reported_role};
use crate::player::messages::message_of;
use crate::player::text::{members, pairs, printable, short};

const CAPTION_CHARS_MAX: usize = 26;
const ROW_CHARS_MAX: usize = 400;
const ROWS_MAX: usize = 200;

const STATE: StaticText =
    StaticText::new("state (not JSON, or cut off)", "状态（不是 JSON 或已截断）");
const RECEIVED: StaticText = StaticText::new("last message", "最近的消息");
const STDERR: StaticText = StaticText::new("last stderr line", "最近的 stderr");
const REQUEST: StaticText = StaticText::new("request", "请求");
const RESPONSE: StaticText = StaticText::new("response", "响应");
const WRITES: StaticText = StaticText::new("completed writes", "已落盘的写入次数");

impl TestPlayer {
    pub(super) fn looks(&self, at: Moment) -> Vec<NodeLook> {
        let look = |(node, life): (usize, &Life)| {
            NodeLook::plain(life.status(at.applied), self.caption(node, at.applied))
        };
        let mut looks: Vec<NodeLook> = self.lives.iter().enumerate().map(look).collect();
        for kind in self.faults.active(&self.trace, at.applied) {
            match *kind {
                FaultKind::SlowNode(node, _) => looks[usize::from(node)].slow = true,
                FaultKind::ClockJump(node, _) | FaultKind::ClockDrift(node, _) => {
                    looks[usize::from(node)].clock_off = true;
                }
                _ => {}
            }
        }
        looks
    }

    /// A server's caption is the beginning of its state, and a client's is its latest operation.
    fn caption(&self, node: usize, applied: u32) -> Option<LocalizedText> {
        let cut = |text: &str| short(text, CAPTION_CHARS_MAX);
        if let Some(state) = self.lives[node].state(&self.trace, applied) {
            let in_role = reported_role(state).map_or(&[][..], |role| match role.term {
                Some(_) if self.commits.is_some() => {
                    &["role", "state", "term", "check", "commit", "first", "log"]
                }
                Some(_) => &["role", "state", "term"],
                None => &["role", "state"],
            });
            let text = pairs(members(state)?.filter(|(name, _)| !in_role.contains(&&**name)));
            return (!text.is_empty()).then(|| LocalizedText::same(cut(&text)));
        }
        if node == usize::from(self.trace.options.node_count) {
            return Some(LocalizedText::new("sends init", "发送 init"));
        }
        let operation = self.operation(node, applied)?;
        let request = self.payload(&self.trace.messages[operation.request as usize])?;
        let outcome = match operation.end {
            None => StaticText::new("waiting", "等待中"),
            Some((_, OperationOutcome::Ok)) => StaticText::new("ok", "成功"),
            Some((_, OperationOutcome::Failed)) => StaticText::new("failed", "失败"),
            Some((_, OperationOutcome::Unknown)) => StaticText::new("unknown", "结果未知"),
        };
        Some(localized!("{request}: {}", "{request}：{}", outcome))
    }

    /// Returns a client's latest operation, without an end that is still to come.
    fn operation(&self, node: usize, applied: u32) -> Option<TraceOperation> {
        let life = &self.lives[node];
        let operation = self.trace.operations[life.latest(&life.operations, applied)?.1];
        Some(TraceOperation { end: operation.end.filter(|end| end.0 < applied), ..operation })
    }

    pub(super) fn node_view(&self, node: usize, at: Moment) -> NodeView {
        let life = &self.lives[node];
        let status = life.status(at.applied);
        let on_disk = &life.disk[..life.disk.partition_point(|event| *event < at.applied)];
        let is_write = |event: &&u32| {
            !matches!(self.trace.events[**event as usize].step, TraceStep::RestartedEmpty(_))
        };
        let writes = on_disk.iter().rev().take_while(is_write).count();
        let latest = if writes > 0 { on_disk.last() } else { None };
        NodeView {
            status,
            status_text: self.status_text(life, status, at.applied),
            memory: match self.trace.nodes[node].kind {
                NodeKind::Client => self.client_rows(node, at.applied),
                NodeKind::Server | NodeKind::Service => self.server_rows(life, at.applied),
            },
            locks: Vec::new(),
            disk: Vec::from_iter(
                latest.map(|it| row(WRITES, &writes.to_string(), *it, at.applied)),
            ),
            unsynced: Vec::new(),
            timers: Vec::new(),
            clock_us: self.faults.clock_us(&self.trace, node as u16, at.applied, at.time),
        }
    }

    fn status_text(&self, life: &Life, status: Status, applied: u32) -> LocalizedText {
        match (status, begun(&life.down, applied).last()) {
            (Status::Crashed, Some(crash)) => {
                let since = self.time(crash.start);
                localized!("crashed at {since} ms", "{since} ms 时崩溃")
            }
            (Status::Paused, _) => LocalizedText::new("paused", "已暂停"),
            (Status::Writing, _) => LocalizedText::new("waiting for fsync", "等待 fsync"),
            (_, Some(_)) => LocalizedText::new("up · restarted", "运行中 · 已重启"),
            (_, None) => LocalizedText::new("up", "运行中"),
        }
    }

    fn client_rows(&self, node: usize, applied: u32) -> Vec<Fact> {
        let Some(operation) = self.operation(node, applied) else { return Vec::new() };
        let request = &self.trace.messages[operation.request as usize];
        let response = operation.end.and_then(|(event, _)| {
            let message = message_of(self.trace.events[event as usize].step)?;
            Some(row(RESPONSE, &self.trace.messages[message as usize].body, event, applied))
        });
        [row(REQUEST, &request.body, request.sent_by, applied)]
            .into_iter()
            .chain(response)
            .collect()
    }

    /// A node that reports no state shows what it last read and logged instead.
    fn server_rows(&self, life: &Life, applied: u32) -> Vec<Fact> {
        if let Some(state) = life.state(&self.trace, applied) {
            let before = life.state(&self.trace, applied - 1);
            return state_rows(state, before.unwrap_or("{}"));
        }
        let received = life.latest(&life.received, applied);
        let received = received
            .map(|(event, id)| row(RECEIVED, &self.trace.messages[id].body, event, applied));
        let logged = life.latest(&life.stderr, applied);
        let logged = logged.map(|(event, it)| row(STDERR, line(&self.trace, it), event, applied));
        received.into_iter().chain(logged).collect()
    }
}

fn state_rows(state: &str, before: &str) -> Vec<Fact> {
    let Some(rows) = members(state) else {
        return vec![Fact { changed: state != before, ..row(STATE, state, 0, 0) }];
    };
    let before: Vec<_> = members(before).into_iter().flatten().take(ROWS_MAX).collect();
    let facts = rows.take(ROWS_MAX).map(|member| Fact {
        label: printable(&member.0).into(),
        label_zh: "",
        value: short(member.1.text(), ROW_CHARS_MAX),
        value_zh: String::new(),
        changed: !before.contains(&member),
    });
    // The inspector tells rows apart by their labels.
    let mut labels = BTreeSet::new();
    facts.filter(|fact| labels.insert(fact.label.clone())).collect()
}

/// Returns a row whose value was set in `event`.
fn row(label: StaticText, value: &str, event: u32, applied: u32) -> Fact {
    Fact {
        label: label.en.into(),
        label_zh: label.zh,
        value: short(value, ROW_CHARS_MAX),
        value_zh: String::new(),
        changed: event + 1 == applied,
    }
}
