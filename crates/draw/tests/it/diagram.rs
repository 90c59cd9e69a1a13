//! The layout of the space-time diagram in all stories.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_catalog as catalog;
use splitbrain_draw::lanes::layer_at;
use splitbrain_draw::spacetime::MARKS_MAX;
use splitbrain_draw::spacetime::laid_out::{LaidOut, Source};
use splitbrain_layout::axes::{Axes, View};
use splitbrain_layout::diagram::bars::{BAR_HALF, BarKind};
use splitbrain_layout::diagram::lanes::LanePlan;
use splitbrain_layout::diagram::scene::Marker;
use splitbrain_layout::diagram::texts::{Text, TextStyle};
use splitbrain_layout::diagram::{ArrowEnd, Detail, Highlight};
use splitbrain_layout::{Point, Rect, Size};
use splitbrain_presentation::events::diagram::content::{Content, Revealed};
use splitbrain_presentation::events::diagram::hideable::{Hideable, HideableSet};
use splitbrain_presentation::events::diagram::overview::Overview;
use splitbrain_presentation::player::{LossReason, MessageEnd, Moment, Player};
use splitbrain_scenario_testkit::runs::{finished, open};
use splitbrain_sim::time::Time;

/// How a story is looked at.
#[derive(Clone, Debug)]
struct Look {
    size: Size,
    down: bool,
    lang: Lang,
    view: View,
    revealed: Revealed,
}

impl Look {
    fn until(ms: u64) -> Look {
        let (size, view) = (Size::new(1_100.0, 184.0), View::all(Time::from_ms(ms)));
        Look { size, down: false, lang: Lang::En, view, revealed: Revealed::default() }
    }

    fn at(&self, player: &dyn Player) -> LaidOut {
        let (cluster, overview) = (player.cluster(), Overview::new(player, true));
        let times = (self.view.from_time(), self.view.to_time());
        let content = Content::new(player, &overview, &self.revealed, times, MARKS_MAX);
        let plan = LanePlan::new(cluster, &overview, &content.hidden_nodes);
        let end = Moment { applied: player.event_count(), time: player.progress().simulated };
        LaidOut::new(Source {
            hue: yew::Callback::from(|_| splitbrain_presentation::player::Hue::Ink),
            id: "test".into(),
            lang: self.lang,
            cluster: Rc::new(cluster.clone()),
            overview: Rc::new(overview),
            content: Rc::new(content),
            axes: Axes { view: self.view, ..plan.axes(cluster, self.size, self.down, 12.0) },
            plan,
            highlight: Highlight::default(),
            lanes: layer_at(player, end),
            held: None,
        })
    }
}

/// Tries a point in every pixel of the line, so it shares nothing with the layout's clipping.
pub fn crosses(line: &[Point], rect: &Rect) -> bool {
    line.array_windows().any(|&[a, b]| {
        let hull = Rect::around(a.towards(b, 0.5), (a.x - b.x).abs(), (a.y - b.y).abs());
        let steps = a.distance(b).ceil() as u32 + 1;
        let point = |step: u32| a.towards(b, f64::from(step) / f64::from(steps));
        hull.overlaps(rect)
            && (0..=steps).any(|at| Rect::around(point(at), 0.0, 0.0).overlaps(rect))
    })
}

fn assert_readable(diagram: &LaidOut, case: &str) {
    let (scene, size) = (&diagram.scene, diagram.axes.size);
    let mut lines: Vec<Vec<Point>> = scene.shapes.arrows.iter().map(|it| it.course()).collect();
    lines.extend(diagram.overlay.proof.iter().map(|line| line.points.to_vec()));
    let fixed = scene
        .axis_labels
        .iter()
        .map(|text| &text.label)
        .chain(scene.names.iter().map(|(_, name)| name));
    let always = (f64::MIN, f64::INFINITY);
    let fixed = fixed.map(|it| Text { label: it.clone(), style: TextStyle::Note, shown: always });
    let texts: Vec<Text> = scene.texts.iter().cloned().chain(fixed).collect();
    for (index, Text { label, shown, .. }) in texts.iter().enumerate() {
        assert!(
            label.rect.is_inside(&Rect::new(0.0, 0.0, size.width, size.height)),
            "{case} {label:?}"
        );
        let is_together = |other: &&Text| other.shown.0 < shown.1 && shown.0 < other.shown.1;
        let mut others = texts[..index].iter().filter(is_together);
        let covered = others.find(|other| other.label.rect.overlaps(&label.rect));
        assert_eq!(covered, None, "{case} {label:?}");
    }
    for Text { label, style, .. } in &scene.texts {
        assert_eq!(lines.iter().find(|it| crosses(it, &label.rect)), None, "{case} {label:?}");
        let mut under = scene.pieces.iter().filter(|piece| piece.rect.overlaps(&label.rect));
        let is_placed = match style {
            TextStyle::InBar(bar) => {
                under.any(|it| it.bar == *bar && label.rect.is_inside(&it.rect))
            }
            _ => under.next().is_none(),
        };
        assert!(is_placed, "{case} {label:?}");
    }
    // Lanes close up rather than leave the box, but their names stay apart.
    assert!(diagram.axes.lane_gap() >= 17.0, "{case}");
}

fn texts(diagram: &LaidOut, ms: u64) -> Vec<&str> {
    let now = diagram.axes.along(Time::from_ms(ms));
    let shown = diagram.scene.texts.iter().filter(|text| text.is_shown(now));
    shown.map(|text| text.label.text.as_str()).collect()
}

#[test]
fn a_partitioned_leader_is_told_by_bars_and_a_zigzag() {
    let diagram = Look::until(400).at(&*finished(&open("raft.partition")));
    let (axes, scene) = (&diagram.axes, &diagram.scene);
    let names: Vec<&str> = scene.names.iter().map(|(_, name)| name.text.as_str()).collect();
    assert_eq!(names, ["C1", "S1", "S2", "S3", "C2"]);
    let shown = texts(&diagram, 338);
    for text in
        ["Leader · term 1", "write x=1: OK", "write x=2: no reply", "Partition", "election timeout"]
    {
        assert!(shown.contains(&text), "{text}: {shown:?}");
    }
    assert!(!texts(&diagram, 100).contains(&"write x=1: OK"), "the answer comes later");
    assert!(scene.markers.iter().any(|(_, marker)| *marker == Marker::Timeout));
    let quorums: Vec<_> = scene.tints.iter().map(|tint| tint.has_quorum).collect();
    assert_eq!(quorums, [Some(false), Some(true)]);
    let [crack] = scene.cracks[..] else { panic!("{:?}", scene.cracks) };
    let arrows = || scene.shapes.arrows.iter().zip(&diagram.content.window.messages);
    let is_cut = |end| matches!(end, MessageEnd::Lost { reason: LossReason::Cut, .. });
    let cut: Vec<_> = arrows().filter(|(_, message)| is_cut(message.end)).collect();
    assert!(
        cut.len() >= 5 && cut.iter().all(|(arrow, _)| (arrow.to.y - crack.across).abs() < 0.01)
    );
    let leader = scene.bars.iter().find(|bar| matches!(bar.kind, BarKind::Leader { .. }));
    let leader = leader.expect("a leader");
    let received = arrows().filter(|(arrow, message)| {
        let is_delivered = arrow.end == ArrowEnd::Delivered && arrow.to.x > leader.along.0;
        is_delivered && message.name.to == leader.node
    });
    let off: Vec<f64> =
        received.map(|(it, _)| it.to.y - axes.across(leader.node.index())).collect();
    assert!(
        !off.is_empty() && off.iter().all(|off| (off.abs() - BAR_HALF).abs() < 0.01),
        "{off:?}"
    );
}

#[test]
fn routine_messages_are_hidden_unless_asked_for_or_named() {
    let player = finished(&open("raft.partition"));
    let ids = |revealed: Revealed| -> Vec<u32> {
        let diagram = Look { revealed, ..Look::until(400) }.at(&*player);
        diagram.content.window.messages.iter().map(|message| message.id).collect()
    };
    let part = |id: &u32| Hideable::of(player.message_class(*id));
    let all = player.window(Time::ZERO, Time::from_ms(400), MARKS_MAX).messages;
    let with = |shown: Option<Hideable>| -> Vec<u32> {
        all.iter().map(|it| it.id).filter(|id| part(id).is_none() || part(id) == shown).collect()
    };
    assert_eq!(ids(Revealed::default()), with(None));
    for shown in [Hideable::Heartbeats, Hideable::PreVotes] {
        let parts = HideableSet::default().with(shown);
        assert_eq!(ids(Revealed { parts, ..Revealed::default() }), with(Some(shown)));
        assert!(with(Some(shown)).len() > with(None).len());
    }
    let heartbeat = all.iter().find(|it| part(&it.id) == Some(Hideable::Heartbeats));
    let heartbeat = heartbeat.expect("a heartbeat");
    let by_message = Revealed { messages: vec![heartbeat.id], ..Revealed::default() };
    let by_event = Revealed { events: vec![heartbeat.sent_by], ..Revealed::default() };
    assert!([by_message, by_event].into_iter().all(|it| ids(it).contains(&heartbeat.id)));
}

#[test]
fn hidden_heartbeats_and_idle_clients_take_no_room() {
    let player = finished(&open("raft?n=5&until=30000"));
    assert!(player.window(Time::ZERO, Time::from_ms(30_000), MARKS_MAX).crowded);
    assert_eq!(Look::until(30_000).at(&*player).scene.shapes.detail, Detail::Full);
    let player = finished(&open("raft?n=5&q=none"));
    let lanes = |parts| {
        let revealed = Revealed { parts, ..Revealed::default() };
        Look { revealed, ..Look::until(200) }.at(&*player).scene.names.len()
    };
    assert_eq!(lanes(HideableSet::default()), 5);
    assert_eq!(
        lanes(HideableSet::default().with(Hideable::IdleClients)),
        player.cluster().nodes.len()
    );
}

#[test]
fn arrows_show_what_they_carry_if_all_are_of_one_kind() {
    let labels = |id, look: &Look, kind: &str| -> Vec<String> {
        let texts = look.at(&*finished(&open(id))).scene.texts.clone().into_iter();
        texts.map(|text| text.label.text).filter(|text| text.starts_with(kind)).collect()
    };
    let phone = Look { size: Size::new(360.0, 420.0), down: true, ..Look::until(140) };
    for look in [Look::until(140), phone] {
        assert_eq!(labels("own.lamport", &look, "Msg"), ["Msg 2", "Msg 4"]);
        assert_eq!(labels("own.vector", &look, "Msg"), ["Msg [2, 0, 0]", "Msg [2, 2, 0]"]);
        let names = labels("own.paxos", &look, "Prepare");
        assert!(names.iter().all(|name| name == "Prepare"), "only the kind: {names:?}");
    }
    assert!(labels("commit.transfer", &Look::until(60), "Prepare").contains(&"Prepare".into()));
}

mod thorough {
    use super::*;

    #[test]
    fn no_arrow_crosses_a_label_and_no_labels_overlap() {
        let everything: HideableSet = Hideable::ALL.into_iter().collect();
        let sizes = [(1_280.0, 184.0, false), (700.0, 400.0, false), (360.0, 420.0, true)];
        let mut labels = 0;
        for (index, entry) in catalog::entries().enumerate() {
            let scenario = (entry.make)();
            let player = finished(&scenario);
            let halves = [(0, 2), (1, 2), (0, 1)].map(|(from, to)| {
                View::between(
                    Time(scenario.until.us() * from / 2),
                    Time(scenario.until.us() * to / 2),
                )
            });
            for (nth, (width, height, down)) in sizes.into_iter().enumerate() {
                for (lang, turn) in [(Lang::En, index + nth), (Lang::Zh, index + nth + 1)] {
                    let parts = if turn % 2 == 0 { everything } else { HideableSet::default() };
                    let revealed = Revealed { parts, ..Revealed::default() };
                    let size = Size::new(width, height);
                    let look = Look { size, down, lang, view: halves[turn % 3], revealed };
                    let diagram = look.at(&*player);
                    assert_readable(&diagram, &format!("{} {look:?}", entry.id));
                    labels += diagram.scene.texts.len();
                }
            }
        }
        assert!(labels > 3_000, "only {labels} labels found a place");
    }
}
