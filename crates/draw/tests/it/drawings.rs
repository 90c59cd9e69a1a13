//! The drawings as SVG text, without a browser: hand-made scenes against golden files, real runs
//! against what must be so of any drawing.
//!
//! `UPDATE=1 cargo test --workspace --test draw drawings` rewrites the golden files; read the diff.

use std::any::Any;
use std::future::Future;
use std::pin::pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_catalog as catalog;
use splitbrain_draw::cluster::{ClusterProps, cluster, shown_messages};
use splitbrain_draw::memo::DrawQueueHandle;
use splitbrain_draw::scrubber::{ScrubberProps, scrubber};
use splitbrain_draw::spacetime::{FaultMark, SpacetimeProps, spacetime};
use splitbrain_draw::surface::{Local, Surface, SurfaceHandle};
use splitbrain_layout::axes::{Axes, View};
use splitbrain_layout::diagram::{Highlight, draw};
use splitbrain_layout::{Rect, Size};
use splitbrain_presentation::cluster::cluster_view::ClusterView;
use splitbrain_presentation::cluster::description::{DescribedItem, DescribedNode, Description};
use splitbrain_presentation::events::diagram::content::Content;
use splitbrain_presentation::player::*;
use splitbrain_presentation::shown::{Cell, ShownMessage, Slot, Slots};
use splitbrain_sim::fault::MessageName;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_testkit::repo_path;
use splitbrain_testkit::snapshot::assert_snapshot;
use yew::prelude::*;

use crate::diagram::crosses;
use crate::stage::plain_view;

/// Nothing can be measured here: drawings keep the size they are given.
struct Paper;

impl Surface for Paper {
    fn local(&self, _: &NodeRef, _: &MouseEvent) -> Local {
        Local::default()
    }

    fn capture(&self, _: &NodeRef, _: &PointerEvent) {}

    fn watch_size(&self, _: &NodeRef, _: Callback<(f64, f64)>) -> Box<dyn Any> {
        Box::new(())
    }
}

pub fn paper() -> SurfaceHandle {
    SurfaceHandle(Rc::new(Paper))
}

#[derive(Properties, PartialEq)]
struct SheetProps {
    drawing: Html,
}

#[component]
fn Sheet(props: &SheetProps) -> Html {
    props.drawing.clone()
}

/// A drawing as text, an element a line.
pub fn render(drawing: Html) -> String {
    let props = SheetProps { drawing };
    let renderer = yew::LocalServerRenderer::<Sheet>::with_props(props).hydratable(false);
    let mut rendering = pin!(renderer.render());
    let mut context = Context::from_waker(Waker::noop());
    for _ in 0..1_000 {
        if let Poll::Ready(text) = rendering.as_mut().poll(&mut context) {
            return text.replace("><", ">\n<");
        }
    }
    panic!("the rendering waits for something");
}

pub fn golden(name: &str, text: &str) {
    assert_snapshot(repo_path("tests/golden/drawings").join(name), text);
}

const SAME: fn(&'static str) -> StaticText = |text| StaticText::new(text, text);

/// Two proposers and so many acceptors, as in the design.
pub fn cluster_info(acceptors: u16) -> ClusterInfo {
    let node = |id, name, role| ClusterNode::new(NodeId(id), name, SAME(role), Hue::Blue);
    let mut nodes = vec![node(0, "P1".into(), "proposer"), node(1, "P2".into(), "proposer")];
    nodes.extend((1..=acceptors).map(|number| node(number + 1, format!("A{number}"), "acceptor")));
    let acceptor_ids = || (2..acceptors + 2).map(NodeId);
    let links = (0..2).flat_map(|p| acceptor_ids().map(move |a| (NodeId(p), a))).collect();
    let kind = MessageKind::new;
    ClusterInfo {
        nodes,
        links,
        message_kinds: vec![
            kind("Prepare", Hue::Blue, Glyph::Disc),
            kind("Promise", Hue::Sky, Glyph::Square),
            kind("Accept", Hue::Pink, Glyph::Diamond),
            kind("Accepted", Hue::Green, Glyph::Triangle),
            kind("Refusal", Hue::Orange, Glyph::Ring),
        ],
        protocol: SAME("Paxos"),
        ..ClusterInfo::default()
    }
}

fn prose(text: &str) -> LocalizedText {
    LocalizedText { en: text.into(), zh: text.into() }
}

pub fn up(value: Option<&str>) -> NodeLook {
    NodeLook::plain(Status::Up, value.map(prose))
}

pub fn flying(
    message: u32,
    from: u16,
    to: u16,
    kind: u8,
    label: &str,
    fraction: f32,
) -> InFlightMessage {
    InFlightMessage {
        message,
        from: NodeId(from),
        to: NodeId(to),
        kind,
        term: None,
        label: label.into(),
        fraction,
        lost: false,
        duplicate: false,
        delayed: false,
        corrupt: false,
        waiting: false,
        delivered: false,
    }
}

/// The moment the design shows, and one of everything that can befall a node or a message.
pub fn picture() -> Picture {
    let crashed = NodeLook { status: Status::Crashed, ..up(None) };
    let standing = NodeLook { timer: Some(0.62), ..up(Some("wants “green”")) };
    let fresh = up(Some("“blue”"));
    let paused = NodeLook { status: Status::Paused, slow: true, ..up(Some("“blue”")) };
    let writing = NodeLook { status: Status::Writing, clock_off: true, ..up(None) };
    Picture {
        nodes: vec![crashed, standing, fresh, paused, writing],
        flying: vec![
            InFlightMessage { lost: true, ..flying(1, 1, 4, 0, "Prepare 2", 0.62) },
            flying(2, 1, 3, 0, "Prepare 2", 0.55),
            flying(3, 2, 1, 1, "Promise 2 · accepted 1 “blue”", 0.35),
            InFlightMessage { duplicate: true, ..flying(4, 1, 2, 2, "Accept 2", 0.3) },
            InFlightMessage { delayed: true, ..flying(5, 3, 1, 3, "Accepted", 0.4) },
            InFlightMessage { corrupt: true, ..flying(6, 0, 2, 4, "Refusal", 0.5) },
            InFlightMessage { waiting: true, ..flying(7, 0, 3, 0, "Prepare 1", 1.0) },
            InFlightMessage { waiting: true, ..flying(8, 0, 3, 2, "Accept 1", 1.0) },
        ],
        cuts: (0..4)
            .flat_map(|other| [(other, 4), (4, other)])
            .chain([(1, 2)])
            .map(|(from, to)| (NodeId(from), NodeId(to)))
            .collect(),
        partition: Some((Time::from_ms(120), vec![NodeId(4)])),
    }
}

/// Each node with its detail as its one cell.
fn description() -> Description {
    let slot = Slot::ranked(0, StaticText::same("Value"));
    let node = |(id, look): (usize, NodeLook)| {
        let slots = Slots::new(&[slot]);
        let cell =
            |text| DescribedItem::at(slot.place(), Default::default(), Cell::new(text).into());
        DescribedNode {
            name: None,
            slots: Rc::new(if id < 2 { slots.on_left() } else { slots.on_right() }),
            status: None,
            detail: None,
            fate: None,
            hue: Hue::Ink,
            is_down: look.status == Status::Crashed,
            items: Vec::from_iter(look.shown.detail.clone().map(cell)),
        }
    };
    Description {
        nodes: picture().nodes.into_iter().enumerate().map(node).collect(),
        marks: Vec::new(),
    }
}

fn cluster_props(size: (f64, f64)) -> ClusterProps {
    ClusterProps {
        glide: None,
        back: 0,
        asked: None,
        hidden: Default::default(),
        is_compared: false,
        told: None,
        place_marks: None,
        cells: None,
        on_cell: None,
        arrangement: Default::default(),
        messages: Rc::new(picture().flying.iter().map(|it| ShownMessage::new(&it.label)).collect()),
        description: Rc::new(description()),
        named: Rc::default(),
        surface: paper(),
        lang: Lang::En,
        cluster: Rc::new(cluster_info(3)),
        picture: Rc::new(picture()),
        view: Rc::new(plain_view(&cluster_info(3), &picture())),
        selected_node: Some(NodeId(2)),
        selected_message: Some(2),
        cutting: None,
        playing: false,
        still: false,
        size,
        on_node: Callback::noop(),
        on_node_pointed: None,
        on_message: Callback::noop(),
        on_cut: Callback::noop(),
        on_cut_link: Callback::noop(),
        on_ground: Callback::noop(),
    }
}

#[test]
fn the_cluster_is_drawn_as_it_was() {
    golden("cluster.html", &render(cluster(cluster_props((860.0, 420.0)))));
    let narrow = ClusterProps { lang: Lang::Zh, still: true, ..cluster_props((360.0, 262.0)) };
    golden("cluster-narrow.html", &render(cluster(narrow)));
}

#[test]
fn every_state_is_told_in_words() {
    let text = render(cluster(cluster_props((860.0, 420.0))));
    for words in [
        "P1, Crashed, was proposer",
        "A2, Acceptor, paused, slow; Value: “blue”",
        "A3, Acceptor, writing to disk, clock skewed",
        "Prepare 2, P2 → A3, lost",
        "Accept 2, P2 → A1, duplicate",
        "cut at 120 ms",
        "2 of 5 nodes (P1 P2 A1 A2)",
        "A1 to P2 only",
    ] {
        assert!(text.contains(words), "{words}");
    }
    assert_eq!(text.matches("aria-pressed=\"true\"").count(), 2);
}

fn message(id: u32, from: u16, to: u16, kind: u8, sent: u64, end: MessageEnd) -> MessageView {
    MessageView {
        id,
        name: MessageName { from: NodeId(from), to: NodeId(to), nth: 1 },
        kind,
        term: None,
        label: "Prepare 1".into(),
        sent_at: Time::from_ms(sent),
        sent_by: 0,
        end,
        duplicate: false,
        delayed_us: 0,
        corrupt: false,
    }
}

fn delivered(at: u64, event: u32) -> MessageEnd {
    MessageEnd::Delivered { at: Time::from_ms(at), arrived: Time::from_ms(at), event }
}

fn lost(at: u64, event: u32, reason: LossReason, reach_permille: u16) -> MessageEnd {
    MessageEnd::Lost { at: Time::from_ms(at), event, reason, reach_permille }
}

fn mark(event: u32, ms: u64, node: u16, kind: EventCategory, note: Option<&str>) -> Mark {
    Mark {
        event,
        time: Time::from_ms(ms),
        node: NodeId(node),
        kind,
        term: None,
        message_kind: (kind == EventCategory::Deliver).then_some(0),
        label: note.map(prose),
        records: Vec::new(),
    }
}

fn window() -> Window {
    let late =
        MessageEnd::Delivered { at: Time::from_ms(90), arrived: Time::from_ms(74), event: 6 };
    let messages = vec![
        message(0, 0, 2, 0, 5, delivered(15, 1)),
        message(1, 0, 3, 0, 5, delivered(17, 2)),
        message(2, 2, 0, 1, 15, delivered(27, 3)),
        message(3, 0, 4, 2, 37, lost(49, 4, LossReason::Dropped, 450)),
        MessageView { duplicate: true, ..message(4, 0, 2, 2, 37, delivered(52, 5)) },
        MessageView { delayed_us: 30_000, ..message(5, 0, 3, 2, 37, late) },
        message(6, 1, 4, 0, 108, lost(150, 9, LossReason::Cut, 850)),
        message(7, 1, 1, 0, 108, delivered(118, 10)),
        message(8, 1, 3, 0, 250, MessageEnd::InFlight { due: Time::from_ms(310) }),
    ];
    let marks = vec![
        mark(0, 5, 0, EventCategory::Request, None),
        mark(1, 15, 2, EventCategory::Deliver, Some("promises 1·P1")),
        mark(2, 17, 3, EventCategory::Deliver, Some("promises 1·P1")),
        mark(3, 27, 0, EventCategory::Deliver, None),
        mark(7, 38, 0, EventCategory::Crash, None),
        mark(5, 52, 2, EventCategory::Deliver, Some("accepts 1·P1 “blue”")),
        mark(6, 90, 3, EventCategory::Deliver, Some("accepts 1·P1 “blue”")),
        mark(8, 108, 1, EventCategory::Timer, None),
        mark(11, 200, 0, EventCategory::Restart, None),
    ];
    let band = |node: u16, kind, from: u64, to: Option<u64>| Band {
        node: NodeId(node),
        kind,
        from: Time::from_ms(from),
        to: to.map(Time::from_ms),
    };
    Window {
        messages,
        marks,
        bands: vec![
            band(0, BandKind::Crashed, 38, Some(200)),
            band(4, BandKind::CutOff, 120, None),
            band(3, BandKind::Paused, 60, Some(90)),
            band(2, BandKind::Writing, 52, Some(54)),
        ],
        crowded: false,
        density: vec![1, 4, 2, 0, 7],
    }
}

fn spacetime_props(size: (f64, f64), down: bool) -> SpacetimeProps {
    let shown = Rc::new(Content::from(window()));
    let fault =
        |ms: u64, word: &str| FaultMark { at: Time::from_ms(ms), node: None, word: word.into() };
    SpacetimeProps {
        hue: Callback::from(|id| [Hue::Blue, Hue::Green][id as usize % 2]),
        editing: None,
        noted: None,
        glide: None,
        clock: None,
        flight_us: 10_000,
        dead_end: None,
        held: None,
        draw_queue: DrawQueueHandle::default(),
        overview: Rc::default(),
        revealed: Default::default(),
        scale: Default::default(),
        hides_future: false,
        named: Rc::default(),
        told: None,
        surface: paper(),
        lang: Lang::En,
        cluster: Rc::new(cluster_info(3)),
        until: Time::from_ms(300),
        time: Time::from_ms(132),
        window: Callback::from(move |_| shown.clone()),
        revision: 1,
        selected: None,
        selected_message: None,
        cone: None,
        culprits: Rc::new(vec![5, 6]),
        violation: None,
        found: Rc::default(),
        faults: Rc::new(vec![fault(38, "crash P1"), fault(120, "cut {A3}")]),
        lanes: None,
        down,
        starts_whole: false,
        first_span_us: None,
        size,
        id: "spacetime".into(),
        on_event: Callback::noop(),
        on_message: Callback::noop(),
        on_seek: Callback::noop(),
    }
}

#[test]
fn the_diagram_is_drawn_as_it_was() {
    golden("spacetime.html", &render(spacetime(spacetime_props((860.0, 300.0), false))));
    golden("spacetime-down.html", &render(spacetime(spacetime_props((360.0, 420.0), true))));
    let selected = SpacetimeProps {
        selected: Some(1),
        cone: Some(Rc::new(Cone { past: vec![0], future: vec![3, 5] })),
        ..spacetime_props((860.0, 300.0), false)
    };
    golden("spacetime-cone.html", &render(spacetime(selected)));
}

#[test]
fn an_arrow_says_why_it_ended() {
    let text = render(spacetime(spacetime_props((860.0, 300.0), false)));
    for words in ["✕ 49 ms: dropped", "the link was cut", "delayed 30 ms", "duplicate"] {
        assert!(text.contains(words), "{words}");
    }
}

#[test]
fn the_present_moves_without_the_rest() {
    let at = |ms: u64| {
        let props =
            SpacetimeProps { time: Time::from_ms(ms), ..spacetime_props((860., 300.), false) };
        render(spacetime(props))
    };
    let (before, after) = (at(132), at(140));
    let moved = after.lines().filter(|line| !before.contains(line)).count();
    assert!((1..12).contains(&moved), "{moved} lines of {}", before.lines().count());
}

#[test]
fn notes_keep_clear_of_each_other_and_of_arrows() {
    for down in [false, true] {
        let size = if down { Size::new(360.0, 420.0) } else { Size::new(860.0, 300.0) };
        let view = View::first(Time::from_ms(300), 700.0, down, Unit::Ms);
        let axes = Axes::new(&["P1", "P2", "A1", "A2", "A3"], size, down, view);
        let diagram = draw(&axes, &window(), &cluster_info(3), &Highlight::default(), Lang::En);
        let rects: Vec<Rect> = diagram.notes.iter().map(|note| note.label.rect).collect();
        for (index, rect) in rects.iter().enumerate() {
            assert!(!rects[..index].iter().any(|other| other.overlaps(rect)), "{rects:?}");
            assert!(rect.right <= size.width && rect.bottom <= size.height);
            assert!(!diagram.arrows.iter().any(|arrow| crosses(&arrow.course(), rect)));
        }
        assert!(rects.len() >= if down { 2 } else { 3 }, "{}", rects.len());
    }
}

#[test]
fn many_arrows_are_a_few_paths_with_the_same_lines() {
    let drawn = |times: usize, acceptors| {
        let mut shown = window();
        let count = shown.messages.len();
        shown.messages = vec![shown.messages; times].concat();
        let ids = shown.messages.iter_mut().zip(0..);
        ids.for_each(|(message, id)| message.id = id);
        let shown = Rc::new(Content::from(shown));
        let window = Callback::from(move |_| shown.clone());
        let (cluster, hides_future) = (Rc::new(cluster_info(acceptors)), true);
        let props = SpacetimeProps {
            window,
            cluster,
            hides_future,
            hue: Callback::from(move |id| [Hue::Blue, Hue::Green][id as usize % count % 2]),
            ..spacetime_props((2_000.0, 300.0), false)
        };
        let text = render(spacetime(props));
        let arrows = &text[text.find("class=\"arrows\"").expect("arrows")..];
        arrows[..arrows.find("</svg>").expect("their end")].to_string()
    };
    let (few, many) = (drawn(1, 3), drawn(10, 3));
    assert!(drawn(10, 11).matches("<path").count() < few.matches("<path").count());
    let outlines: Vec<&str> =
        few.split(" d=\"").skip(1).filter_map(|d| d.split('"').next()).collect();
    assert!(outlines.len() > 10);
    for outline in outlines {
        assert_eq!(many.matches(outline).count(), 10 * few.matches(outline).count(), "{outline}");
    }
}

#[test]
fn a_crowded_window_is_density() {
    let shown = Rc::new(Content::from(Window { crowded: true, ..window() }));
    let props = SpacetimeProps {
        window: Callback::from(move |_| shown.clone()),
        ..spacetime_props((860.0, 300.0), false)
    };
    let text = render(spacetime(props));
    assert!(text.contains("Zoom in to see messages"));
    assert!(!text.contains("class=\"arrow "));
}

#[test]
fn the_scrubber_is_a_slider_with_its_ticks() {
    let ms = |list: &[u64]| Rc::new(list.iter().map(|ms| Time::from_ms(*ms)).collect::<Vec<_>>());
    let text = render(scrubber(ScrubberProps {
        glide: None,
        endless: false,
        scale: Default::default(),
        strip: yew::Html::default(),
        surface: paper(),
        lang: Lang::En,
        until: Time::from_ms(300),
        time: Time::from_ms(132),
        unit: Unit::Ms,
        simulated: Time::from_ms(300),
        faults: ms(&[38, 41, 120]),
        notes: ms(&[18, 27, 60, 87, 99]),
        violations: ms(&[214]),
        on_seek: Callback::noop(),
        on_faults: None,
    }));
    assert!(text.contains("role=\"slider\"") && text.contains("aria-valuetext=\"132 of 300 ms\""));
    golden("scrubber.html", &text);
}

mod thorough {
    use super::*;

    #[test]
    fn every_gallery_run_is_drawn_at_every_size() {
        for entry in splitbrain_catalog::entries() {
            let scenario = (entry.make)();
            let mut player = catalog::open(&scenario).expect("the gallery opens");
            while !player.advance(10_000).finished {}
            let info = Rc::new(player.cluster().clone());
            let player: Rc<dyn Player> = player.into();
            for percent in [0, 20, 45, 70, 100] {
                let time = Time(scenario.until.us() * percent / 100);
                let at = Moment { applied: player.events_until(time), time };
                for size in [(860.0, 420.0), (360.0, 262.0)] {
                    let picture = player.picture(at);
                    let props = ClusterProps {
                        cluster: info.clone(),
                        description: Rc::new(player.describe(at)),
                        messages: Rc::new(shown_messages(&*player, &picture, at)),
                        view: Rc::new(ClusterView::new(&*player, &picture, at)),
                        picture: Rc::new(picture),
                        ..cluster_props(size)
                    };
                    let text = render(cluster(props));
                    assert!(!text.contains("NaN") && !text.contains("inf"), "{} {time}", entry.id);
                }
                let asked = player.clone();
                let fetch = move |wanted: splitbrain_draw::spacetime::WindowRequest| {
                    Rc::new(wanted.answer(&*asked))
                };
                let props = SpacetimeProps {
                    cluster: info.clone(),
                    until: scenario.until,
                    time,
                    window: Callback::from(fetch),
                    ..spacetime_props((860.0, 300.0), false)
                };
                let text = render(spacetime(props));
                assert!(!text.contains("NaN") && text.contains("class=\"arrow "), "{}", entry.id);
            }
        }
    }
}
