//! Messages as arrows between lanes.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_base::text;
use splitbrain_presentation::events::diagram::overview::Partition;
use splitbrain_presentation::player::{ClusterInfo, LossReason, MessageEnd, MessageView, Window};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::Point;
use crate::axes::Axes;
use crate::diagram::Highlight;
use crate::diagram::bars::Occupied;
use crate::diagram::partitions::crack_positions;

/// The gap between an arrowhead and its lane, in px, which leaves room for the delivery's dot.
const BEFORE_LANE: f64 = 3.5;
/// The gap between a lost message's cross and the receiver's lane or bar, in px.
const BEFORE_EDGE: f64 = 5.5;
/// The least length of a lost message along the time axis, in px.
const LOST_MIN: f64 = 14.0;
/// Arrows that stay within this distance in px look like one, so the later one is bent by `BOW`.
const APART_MIN: f64 = 3.0;
const BOW: f64 = 9.0;
/// The number of earlier arrows that one is kept apart from.
const NEIGHBOURS: usize = 8;

#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    pub message: u32,
    pub kind: u8,
    /// The term that gives the message its colour, in a replicated log.
    pub term: Option<u32>,
    pub from: Point,
    pub to: Point,
    /// The width of the curve of a message to its own sender, or of one that would cover another.
    pub bow: f64,
    pub end: ArrowEnd,
    pub sent: Time,
    pub ended: Time,
    pub delayed: bool,
    pub duplicate: bool,
    pub corrupt: bool,
    /// Neither a cause nor an effect of the selected event.
    pub unrelated: bool,
    /// The end of its wait in the receiver's inbox, drawn as a thin line along the lane. For a
    /// message that a partition stops, the place at its receiver that it was heading for.
    pub waited_to: Option<Point>,
    /// The text of the tooltip.
    pub tooltip: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowEnd {
    Delivered,
    Lost,
    /// The message is still in flight where the simulation ends.
    Unknown,
}

impl Arrow {
    /// The point at this share of the arrow's way.
    pub fn at(&self, share: f64) -> Point {
        let aside = self.from.direction(self.to).turned();
        self.from.towards(self.to, share).along(aside, -4.0 * self.bow * share * (1.0 - share))
    }

    /// Whether both ends of `other` lie on the straight line between those of this arrow.
    fn covers(&self, other: &Arrow) -> bool {
        let (forward, length) = (self.from.direction(self.to), self.from.distance(self.to));
        [other.from, other.to].iter().all(|end| {
            self.from.along(forward, self.from.distance(*end).min(length)).distance(*end)
                < APART_MIN
        })
    }

    /// The arrow as a polyline, including the message's wait in the receiver's inbox.
    pub fn course(&self) -> Vec<Point> {
        let steps = if self.bow == 0.0 { 1 } else { 8 };
        let course = (0..=steps).map(|step| self.at(f64::from(step) / f64::from(steps)));
        course.chain(self.waited_to).collect()
    }
}

/// Bends the arrows that would look like one with an earlier arrow.
pub(super) fn separate(arrows: &mut [Arrow]) {
    for index in 0..arrows.len() {
        let arrow = &arrows[index];
        let earlier = arrows[index.saturating_sub(NEIGHBOURS)..index].iter();
        let alike = earlier.filter(|other| other.covers(arrow) || arrow.covers(other));
        arrows[index].bow = alike.fold(arrow.bow, |bow, other| bow.max(other.bow + BOW));
    }
}

/// Trims an arrow to the edges of the bars on its lanes. A lost message ends just before its
/// receiver, or at the first partition boundary on its way, from where it points at its receiver.
pub(super) fn fit(
    axes: &Axes,
    arrow: &mut Arrow,
    message: &MessageView,
    occupied: &Occupied,
    order: &[NodeId],
    partitions: &[Partition],
) {
    let (sender, receiver) = (message.name.from, message.name.to);
    let sent = axes.along(arrow.sent);
    let least = if arrow.end == ArrowEnd::Lost { LOST_MIN } else { 0.0 };
    let ended = axes.along(arrow.ended).max(sent + least);

    let (from_lane, to_lane) = (axes.across(sender.index()), axes.across(receiver.index()));
    let edge = |node, along: f64| occupied.edge(node, along.clamp(axes.start, axes.end));
    let towards = if to_lane > from_lane { 1.0 } else { -1.0 };

    // A message to its own sender leaves and returns on the side of its curve.
    let (leaves, arrives) = if sender != receiver {
        (towards, -towards)
    } else if axes.down {
        (1.0, 1.0)
    } else {
        (-1.0, -1.0)
    };
    let start = from_lane + leaves * edge(sender, sent);
    let mut end = to_lane + arrives * edge(receiver, ended);

    arrow.waited_to = arrow.waited_to.map(|to| axes.place(axes.position(to), end));

    if let MessageEnd::Lost { reason, .. } = message.end {
        let stops = |one: &&Partition| one.covers(arrow.ended) && one.separates(sender, receiver);
        let partition =
            if reason == LossReason::Cut { partitions.iter().rfind(stops) } else { None };
        let cracks = partition.map_or_default(|one| crack_positions(axes, order, one));
        let ahead = cracks.into_iter().map(|crack| (crack - from_lane) * towards);
        end = match ahead.filter(|way| *way > 0.0).reduce(f64::min) {
            Some(way) => {
                arrow.waited_to = Some(axes.place(ended + LOST_MIN, end));
                from_lane + way * towards
            }
            None => end + arrives * BEFORE_EDGE,
        };
    }
    (arrow.from, arrow.to) = (axes.place(sent, start), axes.place(ended, end));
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
    let arrival = axes.point(ended, to_lane);
    let to = match message.end {
        MessageEnd::Lost { reach_permille, .. } => {
            let share = f64::from(reach_permille) / 1_000.0;
            let across = axes.across(from_lane)
                + (axes.across(to_lane) - axes.across(from_lane)) * share.min(0.93);
            axes.place(axes.along(ended), across)
        }
        _ => arrival.along(from.direction(arrival), -BEFORE_LANE),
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
        // A lost message causes nothing, which may be just what matters.
        unrelated: end != ArrowEnd::Lost
            && !highlight.is_culprit(message)
            && [message.sent_by].into_iter().chain(event).any(|id| highlight.is_unrelated(id)),
        waited_to,
        tooltip: tooltip_text(message, cluster, lang),
    }
}

fn tooltip_text(message: &MessageView, cluster: &ClusterInfo, lang: Lang) -> String {
    let name = |index: usize| cluster.nodes.get(index).map_or("?", |node| node.name.as_str());
    let (from, to) = (name(message.name.from.index()), name(message.name.to.index()));
    let unit = cluster.unit.suffix();
    let mut text = format!("{} · {from} → {to} · {}{unit}", message.label, message.sent_at);
    match message.end {
        MessageEnd::Delivered { at, .. } => text.push_str(&format!(" → {at}{unit}")),
        MessageEnd::Lost { at, reason, .. } => {
            text.push_str(&format!(" ✕ {at} ms: {}", loss_text(reason).get(lang)));
        }
        MessageEnd::InFlight { .. } => {}
    }
    if message.delayed_us > 0 {
        let late = Time(message.delayed_us);
        text.push_str(&text!(lang, ", delayed {late} ms", "，延迟 {late} ms"));
    }
    if message.duplicate {
        text.push_str(StaticText::new(", duplicate", "，重复消息").get(lang));
    }
    text
}

fn loss_text(reason: LossReason) -> StaticText {
    match reason {
        LossReason::Chance => StaticText::new("lost at random", "随机丢失"),
        LossReason::Cut => StaticText::new("the link was cut", "链路已切断"),
        LossReason::ReceiverDown => StaticText::new("the receiver was down", "接收者已崩溃"),
        LossReason::Dropped => StaticText::new("dropped", "被丢弃"),
        LossReason::Corrupt => StaticText::new("corrupted and discarded", "损坏，被丢弃"),
    }
}
