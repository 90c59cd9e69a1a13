//! Messages as arrows between lanes.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_presentation::player::{ClusterInfo, LossReason, MessageEnd, MessageView, Window};
use splitbrain_sim::time::Time;

use crate::Point;
use crate::axes::Axes;
use crate::diagram::Highlight;

/// The distance between an arrow's head and the lane, in px, for the dot of the delivery.
const BEFORE_LANE: f64 = 3.5;

#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    pub message: u32,
    pub kind: u8,
    /// The term that gives the message its colour, in a replicated log.
    pub term: Option<u32>,
    pub from: Point,
    pub to: Point,
    /// The width of the curve of a message to its own sender.
    pub bow: f64,
    pub end: ArrowEnd,
    pub sent: Time,
    pub ended: Time,
    pub delayed: bool,
    pub duplicate: bool,
    pub corrupt: bool,
    /// Neither a cause nor an effect of the selected event.
    pub unrelated: bool,
    /// The end of its wait in the receiver's inbox, drawn as a thin line along the lane.
    pub waited_to: Option<Point>,
    /// The text of the tooltip.
    pub tooltip: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowEnd {
    Delivered,
    Lost,
    /// The run is not simulated that far.
    Unknown,
}

pub(super) fn arrows(
    axes: &Axes,
    window: &Window,
    cluster: &ClusterInfo,
    highlight: &Highlight,
    lang: Lang,
) -> Vec<Arrow> {
    window.messages.iter().map(|message| arrow(axes, message, cluster, highlight, lang)).collect()
}

fn arrow(
    axes: &Axes,
    message: &MessageView,
    cluster: &ClusterInfo,
    highlight: &Highlight,
    lang: Lang,
) -> Arrow {
    let (from_lane, to_lane) = (message.name.from.index(), message.name.to.index());
    let from = axes.point(message.sent_at, from_lane);
    let (ended, end, event) = match message.end {
        MessageEnd::InFlight { due } => (due, ArrowEnd::Unknown, None),
        MessageEnd::Delivered { arrived, event, .. } => (arrived, ArrowEnd::Delivered, Some(event)),
        MessageEnd::Lost { at, event, .. } => (at, ArrowEnd::Lost, Some(event)),
    };
    let door = axes.point(ended, to_lane);
    let to = match message.end {
        MessageEnd::Lost { reach_permille, .. } => {
            let share = f64::from(reach_permille) / 1_000.0;
            let across = axes.across(from_lane)
                + (axes.across(to_lane) - axes.across(from_lane)) * share.min(0.93);
            axes.place(axes.along(ended), across)
        }
        _ => door.along(from.direction(door), -BEFORE_LANE),
    };
    let waited_to = match message.end {
        MessageEnd::Delivered { at, arrived, .. } if at > arrived => Some(axes.point(at, to_lane)),
        _ => None,
    };
    Arrow {
        message: message.id,
        kind: message.kind,
        term: message.term,
        from,
        to,
        bow: if from_lane == to_lane { (axes.lane_gap() * 0.3).min(16.0) } else { 0.0 },
        end,
        sent: message.sent_at,
        ended,
        delayed: message.delayed_us > 0,
        duplicate: message.duplicate,
        corrupt: message.corrupt,
        unrelated: highlight.is_unrelated(message.sent_by)
            || event.is_some_and(|event| highlight.is_unrelated(event)),
        waited_to,
        tooltip: tooltip_text(message, cluster, lang),
    }
}

/// The position of a message on its arrow while it is in flight.
pub fn arrow_at(arrow: &Arrow, time: Time) -> Option<Point> {
    if time <= arrow.sent || time >= arrow.ended {
        return None;
    }
    let whole = arrow.ended.since(arrow.sent).max(1) as f64;
    Some(arrow.from.towards(arrow.to, time.since(arrow.sent) as f64 / whole))
}

fn tooltip_text(message: &MessageView, cluster: &ClusterInfo, lang: Lang) -> String {
    let name = |index: usize| cluster.nodes.get(index).map_or("?", |node| node.name.as_str());
    let (from, to) = (name(message.name.from.index()), name(message.name.to.index()));
    let unit = cluster.unit.suffix();
    let mut text = format!("{} · {from} → {to} · {}{unit}", message.label, message.sent_at);
    match message.end {
        MessageEnd::Delivered { at, .. } => text.push_str(&format!(" → {at}{unit}")),
        MessageEnd::Lost { at, reason, .. } => {
            text.push_str(&format!(" ✕ {at} ms: {}", why(reason).get(lang)));
        }
        MessageEnd::InFlight { .. } => {}
    }
    if message.delayed_us > 0 {
        let late = Time(message.delayed_us);
        match lang {
            Lang::En => text.push_str(&format!(", {late} ms late")),
            Lang::Zh => text.push_str(&format!("，晚 {late} ms")),
        }
    }
    if message.duplicate {
        text.push_str(StaticText::new(", second copy", "，第二份").get(lang));
    }
    text
}

fn why(reason: LossReason) -> StaticText {
    match reason {
        LossReason::Chance => StaticText::new("lost by chance", "随机丢失"),
        LossReason::Cut => StaticText::new("the link was cut", "链路已切断"),
        LossReason::ReceiverDown => StaticText::new("the receiver was down", "接收者已崩溃"),
        LossReason::Dropped => StaticText::new("dropped", "被丢弃"),
        LossReason::Corrupt => StaticText::new("damaged, discarded", "损坏，被丢弃"),
    }
}
