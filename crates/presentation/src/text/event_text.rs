//! Events and their effects as text, in both languages. Names of messages and of state stay in the
//! protocol's own English.

use std::fmt::Write;

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_sim::event::{Event, EventKind, LossReason, MessageId, Sent};
use splitbrain_sim::protocol::{Effect, NodeId, Protocol};
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::scheduler::SimulationConfig;
use splitbrain_sim::time::{Span, write_ms};
use splitbrain_sim::world::network::Link;

/// Of a choice with more options, only the first two and the last are printed.
const CHOICES_LISTED_MAX: usize = 128;

type Words<'a, P> = &'a dyn Fn(&<P as Protocol>::Message) -> String;

/// Describes an event in one line, without time and node.
pub fn summary<P: Protocol>(run: &Run<P>, event: &Event<P>, lang: Lang) -> String {
    summary_with(run, event, lang, &P::Message::to_string)
}

/// [`summary`], with `words` as the text of a message.
pub(crate) fn summary_with<P: Protocol>(
    run: &Run<P>,
    event: &Event<P>,
    lang: Lang,
    words: Words<P>,
) -> String {
    let is_by_link_layer = event.fault.is_none()
        && run.setup().protocol.hooks().and_then(|hooks| hooks.reliable_links()).is_some();
    match &event.kind {
        EventKind::Lost { id, reason: LossReason::Dropped } if is_by_link_layer => {
            text!(lang, "discard duplicate {}", "丢弃重复的 {}", message(run, *id, words))
        }
        EventKind::Duplicated { id } if event.is_retransmission() => {
            text!(lang, "retransmit {}", "重传 {}", message(run, *id, words))
        }
        _ => summary_of_kind(run, event, lang, words),
    }
}

fn summary_of_kind<P: Protocol>(
    run: &Run<P>,
    event: &Event<P>,
    lang: Lang,
    words: Words<P>,
) -> String {
    let name = |node: &NodeId| run.setup().name(*node);
    let message = |id: &MessageId| message(run, *id, words);

    match &event.kind {
        EventKind::Started { .. } => text!(lang, "start", "启动"),
        EventKind::Asked { request, .. } => text!(lang, "asked {request}", "请求 {request}"),
        EventKind::Refused { request, .. } => {
            text!(lang, "is down, refuses {request}", "已崩溃，拒绝请求 {request}")
        }
        EventKind::Delivered { id, .. } => text!(lang, "deliver {}", "送达 {}", message(id)),
        EventKind::Lost { id, reason } => {
            text!(lang, "lost {}: {}", "丢失 {}：{}", message(id), loss(*reason, lang))
        }
        EventKind::Fired { timer, .. } => text!(lang, "timer {timer}", "定时器 {timer}"),
        EventKind::Synced { forced: true, .. } => text!(lang, "disk done", "已落盘"),
        EventKind::Synced { forced: false, .. } => text!(lang, "disk synced", "磁盘已同步"),
        EventKind::Chose { choice, .. } => text!(lang, "chose {choice}", "选择 {choice}"),
        EventKind::Crashed { torn: false, .. } => text!(lang, "crash", "崩溃"),
        EventKind::Crashed { torn: true, .. } => {
            text!(lang, "crash, the write is torn", "崩溃，写入被撕裂")
        }
        EventKind::Restarted { disk_lost: true, .. } => {
            text!(lang, "restart, the disk is lost", "重启，磁盘丢失")
        }
        EventKind::Restarted { torn: true, .. } => text!(
            lang,
            "restart, torn record found by checksum, the one before it used",
            "重启，校验和发现撕裂的记录，改用前一条"
        ),
        EventKind::Restarted { .. } => text!(lang, "restart", "重启"),
        EventKind::Paused { .. } => text!(lang, "pause", "暂停"),
        EventKind::Resumed { .. } => text!(lang, "resume", "继续"),
        EventKind::Cut { links } => text!(lang, "cut {}", "切断 {}", link_list(run, links)),
        EventKind::Healed { links } => text!(lang, "heal {}", "恢复 {}", link_list(run, links)),
        EventKind::HealedEverything { .. } => text!(lang, "heal everything", "全部恢复"),
        EventKind::Delayed { id, by_us, .. } => {
            text!(lang, "delay {} by {}", "{} 延迟 {}", message(id), ms(*by_us))
        }
        EventKind::Duplicated { id } => text!(lang, "duplicate {}", "重复 {}", message(id)),
        EventKind::Corrupted { id } => text!(lang, "corrupt {}", "损坏 {}", message(id)),
        EventKind::ClockJumped { by_us, .. } => clock_jump(*by_us, lang),
        EventKind::ClockDrifted { rate_permille, .. } => {
            text!(lang, "clock runs at {rate_permille} ‰", "时钟速率变为 {rate_permille} ‰")
        }
        EventKind::NodeSlowed { step_us, .. } => {
            text!(lang, "each step takes {}", "每步耗时 {}", ms(*step_us))
        }
        EventKind::LinkSlowed { from, to, extra_us } => {
            let link = format!("{}→{}", name(from), name(to));
            text!(lang, "link {link} slower by {}", "链路 {link} 变慢 {}", ms(*extra_us))
        }
        EventKind::Twinned { node, side, is_new, .. } => {
            twin(&name(node), &side.iter().map(name).collect::<Vec<_>>(), *is_new, lang)
        }
        EventKind::Lied { id, truth, .. } => {
            text!(lang, "lie {} in place of {truth}", "谎报 {}，原为 {truth}", message(id))
        }
        EventKind::Rotted { place, .. } => {
            text!(lang, "bit rot at {place}", "位置 {place} 发生位衰减")
        }
        EventKind::Missed => {
            text!(lang, "the fault found nothing to act on", "故障没有可作用的对象")
        }
    }
}

fn clock_jump(by_us: i64, lang: Lang) -> String {
    let by = ms(by_us.unsigned_abs());
    if by_us < 0 {
        text!(lang, "clock jumps back by {by}", "时钟回拨 {by}")
    } else {
        text!(lang, "clock jumps ahead by {by}", "时钟前跳 {by}")
    }
}

fn twin(original: &str, side: &[String], is_new: bool, lang: Lang) -> String {
    let side = if side.is_empty() { text!(lang, "nobody", "无") } else { side.join(" ") };
    if is_new {
        text!(
            lang,
            "twin of {original}, talks to {side}",
            "{original} 的孪生节点，通信对象：{side}"
        )
    } else {
        text!(lang, "now talks to {side}", "通信对象改为：{side}")
    }
}

/// Describes the effects of an event, one line each. `note` is the text of a protocol's note.
pub fn details<P: Protocol>(
    run: &Run<P>,
    event: &Event<P>,
    lang: Lang,
    note: &dyn Fn(&P::Note) -> String,
) -> Vec<String> {
    details_with(run, event, lang, note, &P::Message::to_string)
}

/// [`details`], with `words` as the text of a message.
pub(crate) fn details_with<P: Protocol>(
    run: &Run<P>,
    event: &Event<P>,
    lang: Lang,
    note: &dyn Fn(&P::Note) -> String,
    words: Words<P>,
) -> Vec<String> {
    let setup = run.setup();
    let protocol = &run.setup().protocol;
    let me = setup.original(event.kind.node().unwrap_or(NodeId(0)));
    let mut originals = event.sent.iter().filter(|sent| !sent.is_copy);

    let mut lines: Vec<String> = Vec::new();
    for effect in &event.effects {
        lines.push(match effect {
            Effect::Send { .. } => {
                let Some(sent) = originals.next() else { continue };
                send(setup, sent, words)
            }
            Effect::SetTimer { timer, span } => {
                let span = span_text(span);
                text!(lang, "timer {timer} set, {span}", "设定时器 {timer}，{span}")
            }
            Effect::CancelTimer { timer } => text!(lang, "timer {timer} off", "取消定时器 {timer}"),
            Effect::Persist(record) => {
                text!(lang, "forces {}", "强制写盘 {}", record_text(protocol, me, record))
            }
            Effect::Write(record) => {
                text!(lang, "writes {}", "写入（未同步） {}", record_text(protocol, me, record))
            }
            Effect::Choose(choices) => {
                let mut choices: Vec<String> = choices.iter().map(P::Choice::to_string).collect();
                if choices.len() > CHOICES_LISTED_MAX {
                    choices.splice(2..choices.len() - 1, [String::from("…")]);
                }
                text!(lang, "chooses among {}", "待选 {}", choices.join(", "))
            }
            Effect::Reply(response) => text!(lang, "answers {response}", "响应 {response}"),
            Effect::Note(text) => format!("* {}", note(text)),
        });
    }

    for sent in event.sent.iter().filter(|sent| sent.is_copy) {
        let sent = send(setup, sent, words);
        lines.push(if event.is_retransmission() {
            text!(lang, "{sent} (sent again)", "{sent}（重传）")
        } else {
            text!(lang, "{sent} (copy)", "{sent}（重复）")
        });
    }
    lines
}

fn send<P: Protocol>(setup: &SimulationConfig<P>, sent: &Sent<P>, words: Words<P>) -> String {
    format!("→ {} #{} {}", setup.name(sent.to), sent.nth, words(&sent.message))
}

fn record_text<P: Protocol>(protocol: &P, me: NodeId, record: &P::Durable) -> String {
    let rows = protocol.disk(me, record).into_iter();
    rows.map(|(label, value)| format!("{label} {value}")).collect::<Vec<_>>().join(", ")
}

/// Describes a message, for instance `P1→A2 #1 Prepare 1·P1`.
fn message<P: Protocol>(run: &Run<P>, id: MessageId, words: Words<P>) -> String {
    let Some(record) = run.trace().messages.get(id as usize) else {
        return String::new();
    };
    let from = run.setup().name(record.from);
    let to = run.setup().name(record.to);
    format!("{from}→{to} #{} {}", record.nth, words(&record.message))
}

pub fn loss(reason: LossReason, lang: Lang) -> String {
    match reason {
        LossReason::Chance => text!(lang, "by chance", "随机丢失"),
        LossReason::Cut => text!(lang, "the link is cut", "链路已切断"),
        LossReason::ReceiverDown => text!(lang, "the receiver is down", "接收者已崩溃"),
        LossReason::Dropped => text!(lang, "dropped", "被丢弃"),
        LossReason::Corrupt => text!(lang, "found corrupt by checksum", "校验和发现损坏"),
    }
}

fn link_list<P: Protocol>(run: &Run<P>, links: &[Link]) -> String {
    let name = |node: NodeId| run.setup().name(node);
    let links: Vec<String> =
        links.iter().map(|(from, to)| format!("{}→{}", name(*from), name(*to))).collect();
    links.join(" ")
}

fn ms(us: u64) -> String {
    let mut text = String::new();
    let _ = write_ms(&mut text, us);
    text.push_str(" ms");
    text
}

fn span_text(span: &Span) -> String {
    if span.min_us == span.max_us {
        return ms(span.min_us);
    }
    let mut text = String::new();
    let _ = write_ms(&mut text, span.min_us);
    let _ = write!(text, "–{}", ms(span.max_us));
    text
}
