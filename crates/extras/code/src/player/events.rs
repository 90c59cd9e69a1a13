//! The events of a trace in words.

use std::fmt::Write;

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_maelstrom::{FaultKind, Loss, NodeKind, Trace, TraceEffect, TraceStep, state_in};
use splitbrain_presentation::player::{EventCategory, EventView};
use splitbrain_sim::protocol::NodeId;

use crate::player::messages::message_of;
use crate::player::text::{is_echo, printable, short};
use crate::player::{TestPlayer, faults};
use crate::words;

/// The most lines of standard error, and the most messages, among the details of an event.
const DETAILS_MAX: usize = 300;
const NOTES_MAX: usize = 3;
const NOTE_CHARS_MAX: usize = 120;

pub fn category(trace: &Trace, step: TraceStep) -> EventCategory {
    let cuts_links = faults::kind_of(trace, step).is_some_and(FaultKind::cuts_links);
    match step {
        TraceStep::Started(_) => EventCategory::Start,
        TraceStep::Delivered(_) => EventCategory::Deliver,
        TraceStep::Lost(..) => EventCategory::Lost,
        TraceStep::Timer(_) | TraceStep::TimedOut(_) => EventCategory::Timer,
        TraceStep::Requested(_) => EventCategory::Request,
        TraceStep::Synced(_) | TraceStep::WrittenBack(_) => EventCategory::Synced,
        TraceStep::Crashed(_) => EventCategory::Crash,
        TraceStep::Restarted(_) | TraceStep::RestartedEmpty(_) => EventCategory::Restart,
        TraceStep::Paused(_) => EventCategory::Pause,
        TraceStep::Resumed(_) => EventCategory::Resume,
        TraceStep::FaultBegan(_) if cuts_links => EventCategory::Cut,
        TraceStep::FaultEnded(_) if cuts_links => EventCategory::Heal,
        TraceStep::FaultBegan(_) | TraceStep::FaultEnded(_) => EventCategory::Tamper,
        TraceStep::Printed(_) | TraceStep::FinalReads | TraceStep::End => EventCategory::Logged,
    }
}

impl TestPlayer {
    pub(super) fn event_view(&self, index: u32, lang: Lang) -> Option<EventView> {
        let step = self.trace.events.get(index as usize)?.step;
        Some(EventView {
            index,
            time: self.time(index),
            node: self.trace.node_of(step).map(NodeId),
            kind: category(&self.trace, step),
            fault: faults::cause(&self.trace, index),
            message: message_of(step),
            sent: self.sent_in(index).collect(),
            text: self.summary(index, step).get(lang).into(),
            details: self.details(index, step).iter().map(|it| it.get(lang).into()).collect(),
            notes: self.notes(index).take(NOTES_MAX).map(|it| it.get(lang).into()).collect(),
        })
    }

    fn node_name(&self, node: u16) -> &str {
        &self.trace.nodes[usize::from(node)].name
    }

    fn route(&self, id: u32) -> String {
        let message = &self.trace.messages[id as usize];
        format!(
            "{}→{} {}",
            self.node_name(message.from),
            self.node_name(message.to),
            self.label(id)
        )
    }

    fn summary(&self, index: u32, step: TraceStep) -> LocalizedText {
        let route = |id: u32| LocalizedText::same(self.route(id));
        let fault = |index: u32| words::fault(&self.trace.faults[index as usize].kind);
        match step {
            TraceStep::Delivered(id) if self.trace.messages[id as usize].is_copy => {
                localized!("deliver {} (duplicate)", "送达 {}（重复）", route(id))
            }
            TraceStep::Delivered(id) => localized!("deliver {}", "送达 {}", route(id)),
            TraceStep::Lost(id, loss) => {
                let cause = match loss {
                    Loss::Chance => StaticText::new(": by chance", "：随机丢失"),
                    Loss::Cut => StaticText::new(": the link is cut", "：链路已切断"),
                    Loss::ReceiverDown => {
                        StaticText::new(": the receiver is down", "：接收者已崩溃")
                    }
                };
                localized!("lost {}{}", "丢失 {}{}", route(id), cause)
            }
            TraceStep::Requested(_) => {
                let request = self.sent_in(index).next().map_or_default(route);
                localized!("send {}", "发送 {}", request)
            }
            TraceStep::FaultBegan(it) => localized!("fault: {}", "故障：{}", fault(it)),
            TraceStep::FaultEnded(it) => {
                localized!("fault ends: {}", "故障结束：{}", fault(it))
            }
            TraceStep::End => {
                let verdict = words::verdict_title(&self.trace.report.verdict);
                let verdict = LocalizedText::new(verdict.en.to_lowercase(), verdict.zh);
                let end = || localized!("end of the run: {}", "运行结束：{}", verdict);
                words::partial_note(&self.trace).unwrap_or_else(end)
            }
            TraceStep::Started(_) => LocalizedText::new("start", "启动"),
            TraceStep::Timer(_) => LocalizedText::new("timer", "定时器"),
            TraceStep::Printed(_) => LocalizedText::new("output", "输出"),
            TraceStep::TimedOut(_) => LocalizedText::new("give up waiting", "放弃等待"),
            TraceStep::Synced(_) => LocalizedText::new("fsync completes", "fsync 完成"),
            TraceStep::WrittenBack(_) => LocalizedText::new("write reaches the disk", "写入已落盘"),
            TraceStep::Crashed(_) => LocalizedText::new("crash", "崩溃"),
            TraceStep::Restarted(_) => LocalizedText::new("restart", "重启"),
            TraceStep::RestartedEmpty(_) => {
                LocalizedText::new("restart, the disk is lost", "重启，磁盘丢失")
            }
            TraceStep::Paused(_) => LocalizedText::new("pause", "暂停"),
            TraceStep::Resumed(_) => LocalizedText::new("resume", "继续"),
            TraceStep::FinalReads => LocalizedText::new("final reads begin", "开始最终读取"),
        }
    }

    /// Returns what is worth a glance: a timeout, a stale answer, and what the node logged.
    pub(super) fn notes(&self, index: u32) -> impl Iterator<Item = LocalizedText> {
        let step = self.trace.events.get(index as usize).map(|event| event.step);
        let own = match step {
            Some(TraceStep::TimedOut(_)) => Some(LocalizedText::new("no response", "无响应")),
            Some(TraceStep::Delivered(id)) if self.is_stale(id) => Some(stale()),
            _ => None,
        };
        own.into_iter().chain(self.trace.effects_of(index).filter_map(|effect| match effect {
            TraceEffect::Stale => Some(stale()),
            TraceEffect::Stderr(line) if line.is_empty() || is_echo(line) => None,
            TraceEffect::Stderr(line) if state_in(line).is_none() => {
                Some(LocalizedText::same(short(line, NOTE_CHARS_MAX)))
            }
            _ => None,
        }))
    }

    fn is_stale(&self, id: u32) -> bool {
        let message = &self.trace.messages[id as usize];
        self.trace.nodes[usize::from(message.from)].kind == NodeKind::Service
            && self.trace.effects_of(message.sent_by).any(|effect| *effect == TraceEffect::Stale)
    }

    fn details(&self, index: u32, step: TraceStep) -> Vec<LocalizedText> {
        let mut lines = Vec::new();
        if let Some(message) = message_of(step).map(|id| &self.trace.messages[id as usize]) {
            let (from, body) = (self.node_name(message.from), printable(&message.body));
            lines.push(LocalizedText::same(format!("← {from} {body}")));
            lines.extend(message.request.map(|id| {
                let sent_at = self.time(self.trace.messages[id as usize].sent_by);
                let request = self.route(id);
                localized!(
                    "in reply to {request}, sent at {sent_at} ms",
                    "回复 {sent_at} ms 时发送的 {request}"
                )
            }));
        }
        lines.extend(limited(self.trace.effects_of(index), effect_text));
        lines.extend(limited(self.sent_in(index), |id| {
            let message = &self.trace.messages[id as usize];
            let line = format!("→ {} {}", self.node_name(message.to), printable(&message.body));
            match message.is_copy {
                true => {
                    localized!("{line} (duplicate)", "{line}（重复）")
                }
                false => LocalizedText::same(line),
            }
        }));
        lines
    }

    /// Writes every event with its details indented below, and then the report.
    pub(super) fn events_as_text(&self) -> String {
        let mut text = String::new();
        for (index, event) in (0..).zip(&self.trace.events) {
            let node = self.trace.node_of(event.step).map_or("–", |node| self.node_name(node));
            let (time, summary) = (self.time(index).to_string(), self.summary(index, event.step));
            let _ = writeln!(text, "{time:>10}  {node:<7} {}", summary.en);
            for detail in self.details(index, event.step) {
                let _ = writeln!(text, "{:22}{}", "", detail.en);
            }
        }
        format!("{text}\n{}\n", self.trace.report)
    }
}

fn stale() -> LocalizedText {
    LocalizedText::new("stale answer", "过期的响应")
}

fn effect_text(effect: &TraceEffect) -> LocalizedText {
    match effect {
        TraceEffect::Stderr(line) => LocalizedText::same(format!("stderr: {}", printable(line))),
        TraceEffect::Setup(body) => LocalizedText::same(format!("← c0 {body}")),
        TraceEffect::Fsync => LocalizedText::new("calls fsync and waits", "调用 fsync 并等待"),
        TraceEffect::Write => LocalizedText::new("writes without fsync", "写入，未调用 fsync"),
        TraceEffect::Stale => LocalizedText::new(
            "answers from an old state, which this service is allowed to do",
            "根据旧状态作出响应，该服务允许这样做",
        ),
    }
}

/// Describes the first items, and counts the rest.
fn limited<T>(
    mut items: impl Iterator<Item = T>,
    describe: impl Fn(T) -> LocalizedText,
) -> Vec<LocalizedText> {
    let mut lines: Vec<LocalizedText> = items.by_ref().take(DETAILS_MAX).map(describe).collect();
    let more = items.count();
    if more > 0 {
        lines.push(localized!("… and {more} more", "……还有 {more} 条"));
    }
    lines
}
