//! The geometry of a script's marks: cuts across the lanes, intervals beside them, and arrows
//! between bars. The scene places their labels.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_presentation::events::lanes::HeldSpan;
use splitbrain_presentation::player::{MessageEnd, MessageView};
use splitbrain_presentation::script::marks::{MarkedNote, Marks, NoteMark};
use splitbrain_sim::protocol::NodeId;

use crate::Point;
use crate::axes::Axes;
use crate::diagram::bars::{BAR_HALF, Bar, BarKind, BarLabel, Request};

/// The most strokes in view. The earliest are drawn.
const STROKES_MAX: usize = 60;
/// The distance of an interval from the middle of its lane, and half the length of its end marks.
const INTERVAL_OFFSET: f64 = BAR_HALF + 6.0;
const INTERVAL_END: f64 = 4.0;
/// The room after an interval that is kept free for its label.
const INTERVAL_LABEL: f64 = 60.0;
/// A script can draw arrows from one bar of the diagram to another. This is how far apart two of
/// them are along the time axis, in px.
const ARROWS_APART: f64 = 44.0;
/// The distance between such an arrow and the end of its bar, in px.
const ARROW_INSET: f64 = 8.0;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Annotations {
    /// In order of appearance.
    pub strokes: Vec<Stroke>,
    /// The messages that cross a cut, by id.
    pub crossings: Vec<(u32, Crossing)>,
    /// The words of the messages in view, sorted by id.
    pub words: Vec<(u32, String)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Stroke {
    pub kind: StrokeKind,
    pub points: Vec<Point>,
    /// The position of the playhead at which it appears, in px.
    pub since: f64,
    /// Empty if it has none.
    pub label: String,
    pub label_at: Point,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StrokeKind {
    Cut,
    Interval,
    /// From an event to its interval.
    Tether,
    Arrow,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Crossing {
    /// Sent before the cut, and not received before it.
    InFlight,
    /// Received before the cut but sent after it, so that the cut is inconsistent.
    Orphan,
}

/// The inputs of [`Annotations::new`].
struct Annotator<'a> {
    axes: &'a Axes,
    held: &'a [HeldSpan],
    messages: &'a [MessageView],
    lang: Lang,
    done: Annotations,
}

impl Annotations {
    /// `bars` are those of `held` that are in view. They get their outcomes here.
    pub fn new(
        axes: &Axes,
        marks: &Marks,
        held: &[HeldSpan],
        messages: &[MessageView],
        bars: &mut [Bar],
        lang: Lang,
    ) -> Annotations {
        let mut annotator = Annotator { axes, held, messages, lang, done: Annotations::default() };
        let mut cuts: Vec<&LocalizedText> = Vec::new();
        for note in &marks.notes {
            match &note.mark {
                NoteMark::Outcome { bar, is_done } => annotator.outcome(note, bar, *is_done, bars),
                _ if annotator.done.strokes.len() >= STROKES_MAX => {}
                NoteMark::Cut(name) if cuts.contains(&name) => {}
                NoteMark::Cut(name) => {
                    cuts.push(name);
                    annotator.cut(name, &marks.notes);
                }
                NoteMark::Interval { from, to, label } => {
                    annotator.interval(note, (axes.along(*from), axes.along(*to)), label);
                }
                NoteMark::Arrow { from, to, label } => annotator.arrow(note, [from, to], label),
            }
        }

        let mut done = annotator.done;
        for message in messages {
            if let Ok(index) = marks.words.binary_search_by_key(&message.id, |(id, _)| *id) {
                let place = done.words.partition_point(|(id, _)| *id < message.id);
                done.words.insert(place, (message.id, marks.words[index].1.get(lang).to_string()));
            }
        }
        done
    }
}

impl Annotator<'_> {
    /// The position of a node's lane; `None` if it is hidden.
    fn lane(&self, node: NodeId) -> Option<f64> {
        Some(self.axes.across(node.index())).filter(|across| *across >= 0.0)
    }

    fn is_in_view(&self, from: f64, to: f64) -> bool {
        from <= self.axes.end && to >= self.axes.start
    }

    /// Adds a stroke through these pairs of positions along and across the time axis.
    fn stroke(
        &mut self,
        kind: StrokeKind,
        note: &MarkedNote,
        course: &[(f64, f64)],
        (label, label_at): (&str, (f64, f64)),
    ) {
        let place = |(along, across): &(f64, f64)| self.axes.place(*along, *across);
        let before = course.iter().all(|(along, _)| *along < self.axes.start);
        let after = course.iter().all(|(along, _)| *along > self.axes.end);
        if before || after {
            return;
        }
        let stroke = Stroke {
            kind,
            points: course.iter().map(place).collect(),
            since: self.axes.along(note.at.time),
            label: label.to_string(),
            label_at: place(&label_at),
        };
        self.done.strokes.push(stroke);
    }

    /// A line through the first event of each node that has this cut, in the order of the lanes.
    fn cut(&mut self, name: &LocalizedText, notes: &[MarkedNote]) {
        let is_its = |note: &&MarkedNote| matches!(&note.mark, NoteMark::Cut(cut) if cut == name);
        let mut passed: Vec<(f64, &MarkedNote)> = Vec::new();
        for note in notes.iter().filter(is_its) {
            let is_first = passed.iter().all(|(_, known)| known.node != note.node);
            if is_first && let Some(lane) = self.lane(note.node) {
                passed.insert(passed.partition_point(|(other, _)| *other < lane), (lane, note));
            }
        }
        let mut course = Vec::new();
        for (lane, note) in &passed {
            let along = self.axes.along(note.at.time);
            course.extend([(along, lane - BAR_HALF - 3.0), (along, lane + BAR_HALF + 3.0)]);
        }
        let (Some(first), Some(top)) = (notes.iter().find(is_its), course.first()) else { return };
        self.stroke(StrokeKind::Cut, first, &course, (name.get(self.lang), *top));
        let event_of = |node: NodeId| {
            passed.iter().find(|(_, note)| note.node == node).map(|(_, note)| note.at.event)
        };
        for message in self.messages {
            let MessageEnd::Delivered { event, .. } = message.end else { continue };
            let cuts = event_of(message.name.from).zip(event_of(message.name.to));
            match cuts.map(|(sender, receiver)| (message.sent_by < sender, event < receiver)) {
                Some((true, false)) => self.done.crossings.push((message.id, Crossing::InFlight)),
                Some((false, true)) => self.done.crossings.push((message.id, Crossing::Orphan)),
                _ => {}
            }
        }
    }

    /// A bracket beside the lane, on its other side if the first is taken, tied to its event.
    fn interval(&mut self, note: &MarkedNote, (from, to): (f64, f64), label: &LocalizedText) {
        let Some(lane) = self.lane(note.node) else { return };
        let is_taken = self.done.strokes.iter().any(|other| {
            let is_beside = other.kind == StrokeKind::Interval
                && other.points[2]
                    == self.axes.place(self.axes.position(other.points[2]), lane - INTERVAL_OFFSET);
            is_beside
                && self.axes.position(other.points[2]) < to
                && from < self.axes.position(other.points[3]) + INTERVAL_LABEL
        });
        let side = if is_taken { lane + INTERVAL_OFFSET } else { lane - INTERVAL_OFFSET };
        let [near, far] = [side - INTERVAL_END, side + INTERVAL_END];
        let course = [(from, near), (from, far), (from, side), (to, side), (to, near), (to, far)];
        self.stroke(StrokeKind::Interval, note, &course, (label.get(self.lang), (to, side)));
        let now = self.axes.along(note.at.time);
        let tether = [(now, lane), (now, side), (now.max(from).min(to), side)];
        self.stroke(StrokeKind::Tether, note, &tether, ("", tether[0]));
    }

    /// The part of the time axis that a bar covers up to a note.
    fn extent(&self, span: &HeldSpan, note: &MarkedNote) -> (f64, f64) {
        let end = span.end().map_or(note.at.time, |end| end.min(note.at.time));
        (self.axes.along(span.from.time), self.axes.along(end))
    }

    /// An arrow across the lanes where both bars run, or else from one's end to the other's start.
    fn arrow(&mut self, note: &MarkedNote, names: [&str; 2], label: &LocalizedText) {
        let [Some(from), Some(to)] = names.map(|name| note.bar(self.held, name)) else { return };
        let (Some(start), Some(end)) = (self.lane(from.node), self.lane(to.node)) else { return };
        let [tail, tip] = [from, to].map(|span| self.extent(span, note));
        let mut along = tail.1.min(tip.1) - ARROW_INSET;
        let is_taken = |along: f64| {
            self.done.strokes.iter().any(|other| {
                let apart = (self.axes.position(other.points[0]) - along).abs();
                other.kind == StrokeKind::Arrow && apart < ARROW_INSET
            })
        };
        let step = ARROWS_APART.min((along - tail.0.max(tip.0)) / 2.0).max(ARROW_INSET);
        while is_taken(along) {
            along -= step;
        }
        let within = |(from, to): (f64, f64)| along.min(to).max(from);
        let [tail, tip] = [tail, tip].map(within);
        if !self.is_in_view(tail.min(tip), tail.max(tip)) {
            return;
        }
        let edge = if end < start { -BAR_HALF } else { BAR_HALF };
        let course =
            [(tail, start + edge), (tip, if end == start { end + edge } else { end - edge })];
        let middle = ((tail + tip) / 2.0, (course[0].1 + course[1].1) / 2.0);
        self.stroke(StrokeKind::Arrow, note, &course, (label.get(self.lang), middle));
    }

    /// Makes a bar that of a request, which gets a check or a cross when the playhead passes.
    fn outcome(&self, note: &MarkedNote, name: &str, is_done: bool, bars: &mut [Bar]) {
        let Some(span) = note.bar(self.held, name) else { return };
        let start = self.axes.along(span.from.time);
        let is_its = |bar: &&mut Bar| {
            bar.node == span.node
                && bar.along.0 == start
                && matches!(bar.kind, BarKind::Held { .. })
        };
        let Some(bar) = bars.iter_mut().find(is_its) else { return };
        let sign = if is_done { "✓" } else { "✗" };
        let forms = [span.holding.text.get(self.lang), name].map(|text| format!("{sign} {text}"));
        let forms = forms.into_iter().chain([sign.to_string()]).collect();
        bar.labels[0].forms.push(name.to_string());
        bar.labels.push(BarLabel { from: self.axes.along(note.at.time), forms });
        bar.kind = BarKind::Request(Request {
            events: [span.from.event, if is_done { note.at.event } else { span.from.event }],
            colour: 0,
            has_failed: !is_done,
            is_unjudged: false,
        });
    }
}

#[cfg(test)]
mod tests {
    use splitbrain_presentation::events::lanes::{At, Holding};
    use splitbrain_sim::fault::MessageName;
    use splitbrain_sim::time::Time;

    use super::*;
    use crate::Size;
    use crate::axes::View;

    fn axes() -> Axes {
        Axes::new(&["A", "B"], Size::new(600.0, 200.0), false, View::all(Time::from_ms(100)))
    }

    /// The event with this number, which happens at as many ms.
    fn at(event: u32) -> At {
        At { event, time: Time::from_ms(event.into()) }
    }

    fn marks(notes: Vec<(u32, u16, NoteMark)>) -> Marks {
        let note = |(event, node, mark)| MarkedNote { at: at(event), node: NodeId(node), mark };
        Marks { notes: notes.into_iter().map(note).collect(), ..Marks::default() }
    }

    fn message(id: u32, sent_by: u32, event: u32) -> MessageView {
        let time = at(event).time;
        MessageView {
            id,
            name: MessageName { from: NodeId(0), to: NodeId(1), nth: 1 },
            kind: 0,
            term: None,
            label: String::new(),
            sent_at: at(sent_by).time,
            sent_by,
            end: MessageEnd::Delivered { at: time, arrived: time, event },
            duplicate: false,
            delayed_us: 0,
            corrupt: false,
        }
    }

    #[test]
    fn a_cut_is_crossed_by_messages_in_flight_and_by_orphans_but_not_by_its_marker() {
        let cut = || NoteMark::Cut(LocalizedText::same("1"));
        let marks = marks(vec![(20, 0, cut()), (40, 1, cut()), (60, 1, cut())]);
        let messages =
            [message(0, 5, 10), message(1, 10, 50), message(2, 20, 40), message(3, 25, 30)];
        let found = Annotations::new(&axes(), &marks, &[], &messages, &mut [], Lang::En);
        assert_eq!(found.crossings, [(1, Crossing::InFlight), (3, Crossing::Orphan)]);
        let along: Vec<f64> = found.strokes[0].points.iter().map(|point| point.x).collect();
        assert_eq!(along, [20, 20, 40, 40].map(|event| axes().along(at(event).time)));
    }

    #[test]
    fn intervals_that_overlap_are_on_opposite_sides_of_their_lane() {
        let interval = |from, to| NoteMark::Interval {
            from: at(from).time,
            to: at(to).time,
            label: LocalizedText::default(),
        };
        let notes = [(10, 30), (20, 40), (50, 60)].map(|(from, to)| (from, 0, interval(from, to)));
        let found = Annotations::new(&axes(), &marks(notes.into()), &[], &[], &mut [], Lang::En);
        let intervals = found.strokes.iter().filter(|stroke| stroke.kind == StrokeKind::Interval);
        let above: Vec<bool> = intervals.map(|one| one.label_at.y < axes().across(0)).collect();
        assert_eq!(above, [true, false, true]);
    }

    #[test]
    fn arrows_and_outcomes_find_their_bars_by_name() {
        let axes = axes();
        let held = [(0, "T1 pays"), (1, "T10"), (1, "T2")].map(|(node, text)| HeldSpan {
            node: NodeId(node),
            holding: Holding::of_value(LocalizedText::same(text), None),
            from: at(10),
            to: Some(at(60)),
            expires: None,
        });
        let arrow = |from: &str, to: &str| NoteMark::Arrow {
            from: from.into(),
            to: to.into(),
            label: LocalizedText::default(),
        };
        let failed = NoteMark::Outcome { bar: "T1".into(), is_done: false };
        let notes = [arrow("T1", "T2"), arrow("T2", "T1"), arrow("T1", "T3"), failed];
        let marks = marks(notes.into_iter().map(|mark| (50, 1, mark)).collect());
        let kind = BarKind::Held { colour: 0, is_belief: false };
        let along = (axes.along(at(10).time), axes.along(at(60).time));
        let mut bars = [Bar::new(NodeId(0), kind, along, vec!["T1 pays".into()])];
        let found = Annotations::new(&axes, &marks, &held, &[], &mut bars, Lang::En);
        let [down, up] = &found.strokes[..] else { panic!("{found:?}") };
        assert!(down.points[0].y < down.points[1].y && up.points[0].y > up.points[1].y);
        assert!(down.points[0].x - up.points[0].x >= ARROWS_APART);
        assert_eq!([along.0, along.1].map(|now| bars[0].text(now)), ["T1 pays", "✗ T1 pays"]);
    }
}
