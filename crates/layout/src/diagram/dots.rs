//! Events as dots on their lanes, with labels.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_presentation::player::{BandKind, ClusterInfo, EventCategory, Mark, Window};

use crate::Point;
use crate::axes::Axes;
use crate::diagram::{Highlight, Note};
use crate::label_placer::{Anchor, Label, LabelPlacer};

const NOTE_PX: f64 = 11.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Dot {
    pub event: u32,
    pub at: Point,
    pub kind: EventCategory,
    pub shape: DotShape,
    /// The message kind of a delivery, for its colour.
    pub message_kind: Option<u8>,
    /// The term that gives the message its colour, in a replicated log.
    pub term: Option<u32>,
    pub selected: bool,
    pub culprit: bool,
    /// It matches the current search.
    pub found: bool,
    pub unrelated: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DotShape {
    /// A delivery.
    Full,
    /// A step without a message: a start or a timer.
    Open,
    /// A request of a client: an arrow from outside.
    Stub,
    /// A write reached the disk.
    Bar,
    /// A record of the protocol's log reached the disk.
    Record { forced: bool },
    /// An injected fault.
    Fault,
    /// No dot, because something else shows the event, for instance the end of an arrow.
    None,
}

pub(super) fn dots(axes: &Axes, window: &Window, highlight: &Highlight) -> Vec<Dot> {
    let marks = window.marks.iter().filter(|mark| mark.node.index() < axes.lanes.len());
    marks
        .map(|mark| Dot {
            event: mark.event,
            at: axes.point(mark.time, mark.node.index()),
            kind: mark.kind,
            shape: shape(mark),
            message_kind: mark.message_kind,
            term: mark.term,
            selected: highlight.selected == Some(mark.event),
            culprit: highlight.culprits.contains(&mark.event),
            found: highlight.found.binary_search(&mark.event).is_ok(),
            unrelated: highlight.is_unrelated(mark.event),
        })
        .collect()
}

fn shape(mark: &Mark) -> DotShape {
    match mark.kind {
        EventCategory::Deliver => DotShape::Full,
        EventCategory::Start
        | EventCategory::Timer
        | EventCategory::Choice
        | EventCategory::Logged => DotShape::Open,
        EventCategory::Request => DotShape::Stub,
        EventCategory::Synced => match mark.records.last() {
            Some(record) => DotShape::Record { forced: record.forced },
            None => DotShape::Bar,
        },
        EventCategory::Crash
        | EventCategory::Restart
        | EventCategory::Pause
        | EventCategory::Resume
        | EventCategory::Cut
        | EventCategory::Heal
        | EventCategory::Tamper => DotShape::Fault,
        EventCategory::Lost | EventCategory::Missed => DotShape::None,
    }
}

/// Places labels, those of faults first, because they matter more than notes of a protocol.
pub(super) fn notes(
    axes: &Axes,
    window: &Window,
    cluster: &ClusterInfo,
    placer: &mut LabelPlacer,
    highlight: &Highlight,
    lang: Lang,
) -> Vec<Note> {
    let mut notes = Vec::new();
    for mark in &window.marks {
        if let Some(word) = fault_word(mark.kind) {
            put(axes, placer, mark, word.get(lang), true, highlight, &mut notes);
        }
    }
    let marks = window.marks.iter();
    for mark in marks.filter(|mark| highlight.on_bars.binary_search(&mark.event).is_err()) {
        if let Some(label) = &mark.label {
            let text = match lang {
                Lang::En => &label.en,
                Lang::Zh => &label.zh,
            };
            put(axes, placer, mark, text, false, highlight, &mut notes);
        }
    }
    for mark in &window.marks {
        if let Some(text) = written(mark, cluster, lang) {
            put(axes, placer, mark, &text, false, highlight, &mut notes);
        }
    }
    notes
}

/// The records that reached the disk: `▪` forced, `▫` lazy.
fn written(mark: &Mark, cluster: &ClusterInfo, lang: Lang) -> Option<String> {
    let sign = |forced: bool| if forced { "▪" } else { "▫" };
    let names = mark.records.iter().map(|record| {
        let zh = cluster.state_value_zh(&record.name);
        let name = if lang == Lang::Zh && !zh.is_empty() { &zh } else { &record.name };
        format!("{} {name}", sign(record.forced))
    });
    let names: Vec<String> = names.collect();
    (!names.is_empty()).then(|| names.join("  "))
}

fn put(
    axes: &Axes,
    placer: &mut LabelPlacer,
    mark: &Mark,
    text: &str,
    fault: bool,
    highlight: &Highlight,
    notes: &mut Vec<Note>,
) {
    let at = axes.point(mark.time, mark.node.index());
    let room = (axes.lane_gap() - NOTE_PX * 1.3).max(0.0);
    let near = [
        (8.0, -6.0, Anchor::Start),
        (8.0, 15.0, Anchor::Start),
        (-8.0, -6.0, Anchor::End),
        (-8.0, 15.0, Anchor::End),
    ];
    // Farther away, but on the same side of the next lane.
    let far = [(8.0, -19.0, Anchor::Start), (8.0, 28.0, Anchor::Start)];
    let far = far.into_iter().filter(|_| room > 26.0 || axes.down);
    let places: Vec<_> = near.into_iter().chain(far).collect();
    let mut place = |text: &str| {
        placer.place(places.iter().map(|(dx, dy, anchor)| {
            Label::new(text, Point::new(at.x + dx, at.y + dy), *anchor, NOTE_PX)
        }))
    };
    // What follows a comma says why.
    let short = text.split([',', '，']).next().filter(|short| short.len() < text.len());
    if let Some(label) = place(text).or_else(|| place(short?)) {
        notes.push(Note { label, fault, unrelated: highlight.is_unrelated(mark.event) });
    }
}

fn fault_word(kind: EventCategory) -> Option<StaticText> {
    Some(match kind {
        EventCategory::Crash => StaticText::new("crash", "崩溃"),
        EventCategory::Restart => StaticText::new("restart", "重启"),
        EventCategory::Pause => StaticText::new("pause", "暂停"),
        EventCategory::Resume => StaticText::new("resume", "继续"),
        EventCategory::Cut => StaticText::new("cut", "切断"),
        EventCategory::Heal => StaticText::new("heal", "恢复"),
        EventCategory::Tamper => StaticText::new("fault", "故障"),
        _ => return None,
    })
}

/// The label of a band. A crash has it at its beginning, other bands at their end. `lane` is the
/// middle of the lane and half the width of the band.
pub(super) fn band_label(
    axes: &Axes,
    kind: BandKind,
    along: (f64, f64),
    lane: (f64, f64),
    placer: &mut LabelPlacer,
    lang: Lang,
) -> Option<Label> {
    let text = match kind {
        BandKind::CutOff => StaticText::new("cut off", "隔离"),
        BandKind::Paused => StaticText::new("paused", "已暂停"),
        BandKind::Blocked => StaticText::new("blocked", "阻塞"),
        BandKind::Crashed | BandKind::Writing => return None,
    };
    let text = text.get(lang);
    let (middle, half) = lane;
    let (first, last) = (along.0 + 6.0, along.1 - 6.0);
    let places = if axes.down {
        [
            (Point::new(middle + 6.0, last), Anchor::Start),
            (Point::new(middle + 6.0, first + 8.0), Anchor::Start),
            (Point::new(middle - 6.0, last), Anchor::End),
            (Point::new(middle + half + 4.0, last), Anchor::Start),
        ]
    } else {
        [
            (Point::new(last, middle - 5.0), Anchor::End),
            (Point::new(last, middle + half + 11.0), Anchor::End),
            (Point::new(first, middle - 5.0), Anchor::Start),
            (Point::new(first, middle + half + 11.0), Anchor::Start),
        ]
    };
    placer.place(places.map(|(at, anchor)| Label::new(text, at, anchor, NOTE_PX)))
}
