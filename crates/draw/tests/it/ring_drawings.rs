//! The hash ring as SVG text: hand-made pictures against golden files, and what must be so of any.
//!
//! `UPDATE=1 cargo test --workspace --test draw ring_drawings` rewrites the golden files; read the diff.

use std::rc::Rc;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_draw::ring::view::RingView;
use splitbrain_draw::ring::{RingProps, ring};
use splitbrain_draw::ring_labels;
use splitbrain_layout::label_placer::{Anchor, Label};
use splitbrain_layout::ring::Hit;
use splitbrain_layout::ring_nodes::RingNodes;
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::player::*;
use splitbrain_presentation::ring_data::*;
use splitbrain_presentation::roles::unnamed_role;
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::drawings::{golden, paper, render};

const SAME: fn(&'static str) -> StaticText = |text| StaticText::new(text, text);

fn cluster_info(nodes: u16) -> ClusterInfo {
    let node = |index: u16| ClusterNode {
        id: NodeId(index),
        name: if nodes <= 26 {
            char::from(b'A' + index as u8).to_string()
        } else {
            format!("n{index}")
        },
        role: SAME("cache"),
        hue: Hue::Blue,
        place: (0.5, 0.5),
    };
    ClusterInfo {
        nodes: (0..nodes).map(node).collect(),
        links: Vec::new(),
        message_kinds: Vec::new(),
        params: Vec::new(),
        properties: Vec::new(),
        protocol: SAME("ring"),
        caveats: Vec::new(),
        askable: (0..nodes).map(NodeId).collect(),
        requests: Vec::new(),
        state_labels: &[],
        unit: Unit::Ms,
    }
}

/// Scattered, and the same everywhere.
fn scatter(index: u32) -> u32 {
    let mut x = index.wrapping_mul(0x9e37_79b9) ^ 0x5bd1_e995;
    for _ in 0..3 {
        x ^= x >> 16;
        x = x.wrapping_mul(0x85eb_ca6b);
        x ^= x >> 13;
    }
    x
}

fn owner_of(points: &[RingPoint], position: u32) -> NodeId {
    let next = points.partition_point(|point| point.position < position);
    points[next % points.len()].owner
}

/// So many nodes with so many points each; the last one has just joined.
fn picture(nodes: u16, points_each: u32, keys: u32) -> RingPicture {
    let fresh = nodes - 1;
    let mut points: Vec<RingPoint> = (0..u32::from(nodes) * points_each)
        .map(|index| {
            let owner = NodeId((index / points_each) as u16);
            RingPoint {
                position: scatter(index),
                owner,
                fresh: owner.0 == fresh,
                number: Some(index % points_each),
            }
        })
        .collect();
    points.sort_by_key(|point| point.position);
    let mut counts = vec![0_u64; usize::from(nodes)];
    let marks: Vec<KeyMark> = (0..keys)
        .map(|index| {
            let position = scatter(index + 1_000_000);
            let owner = owner_of(&points, position);
            counts[owner.index()] += 1;
            KeyMark { name: format!("key{index}"), position, owner, moved: owner.0 == fresh }
        })
        .collect();
    let moved = counts[usize::from(fresh)];
    let keys = if marks.len() <= KEYS_DRAWN_MAX {
        RingKeys::Each(marks)
    } else {
        let mut slots = vec![(0, 0); DENSITY_SLOTS];
        for key in &marks {
            let slot = (u64::from(key.position) * DENSITY_SLOTS as u64) >> 32;
            let slot: &mut (u32, u32) = &mut slots[slot as usize];
            slot.0 += 1;
            slot.1 += u32::from(key.moved);
        }
        RingKeys::Density(slots)
    };
    let total: u64 = counts.iter().sum();
    let members = counts.iter().enumerate().map(|(index, count)| MemberLook {
        node: NodeId(index as u16),
        up: index != 1,
        points: points_each,
        weight: 1,
        rack: 0,
        keys: *count,
        arc_ppm: 1_000_000 / u32::from(nodes),
        served: 0,
    });
    let text = LocalizedText { en: "E joined at 2.0 s".into(), zh: "2.0 s 时 E 加入".into() };
    RingPicture {
        viewer: NodeId(0),
        disagreeing: vec![NodeId(2)],
        has_points: true,
        members: members.collect(),
        points,
        keys,
        bound_keys: None,
        change: Some(RingChange {
            text,
            moved,
            keys: total,
            ideal_ppm: 1_000_000 / u32::from(nodes),
            modulo_ppm: 792_000,
            flows: vec![(NodeId(0), NodeId(fresh), moved)],
        }),
    }
}

fn props(picture: RingPicture, nodes: u16, size: (f64, f64)) -> RingProps {
    let path = KeyPath {
        name: "key7".into(),
        steps: Vec::new(),
        position: scatter(1_000_007),
        replicas: vec![NodeId(1), NodeId(2), NodeId(0)],
    };
    let cluster = cluster_info(nodes);
    let looks = cluster.nodes.iter().map(|node| (unnamed_role(node), Status::Up)).collect();
    RingProps {
        unavailable: None,
        surface: paper(),
        lang: Lang::En,
        cluster: Rc::new(cluster),
        nodes: Rc::new(RingNodes { looks, ..RingNodes::default() }),
        view: Rc::new(RingView::plain(Rc::new(picture))),
        sides: Rc::default(),
        tells_views: true,
        selected: None,
        lookups: Rc::new(vec![path]),
        still: false,
        size,
        on_node: Callback::noop(),
        on_key: Callback::noop(),
        on_ground: Callback::noop(),
        on_move: Some(Callback::noop()),
    }
}

#[test]
fn the_ring_is_drawn_as_it_was() {
    golden("ring.html", &render(ring(props(picture(5, 8, 240), 5, (860.0, 470.0)))));
    let narrow = RingProps {
        lang: Lang::Zh,
        still: true,
        selected: Some(NodeId(1)),
        ..props(picture(5, 8, 40), 5, (344.0, 330.0))
    };
    golden("ring-narrow.html", &render(ring(narrow)));
}

#[test]
fn it_is_told_in_words_and_numbers() {
    let text = render(ring(props(picture(5, 8, 240), 5, (860.0, 470.0))));
    for words in [
        "keys move",
        "This is A’s view.",
        "C’s member list differs",
        ">key7 → B<",
        "class=\"zero\"",
        "<th scope=\"row\">",
    ] {
        assert!(text.contains(words), "{words}");
    }
    assert!(text.contains(">also on C, A<"));
    let agreed = RingPicture { disagreeing: Vec::new(), ..picture(5, 8, 240) };
    assert!(render(ring(props(agreed, 5, (860.0, 470.0)))).contains("h(x) mod n: 191 of 240"));
    let chinese =
        render(ring(RingProps { lang: Lang::Zh, ..props(picture(5, 8, 240), 5, (860.0, 470.0)) }));
    assert!(chinese.contains("个键迁移") && chinese.contains("A 的视图"));
    assert!(!chinese.contains("keys move"));
}

#[test]
fn what_is_under_the_pointer_is_told() {
    let (cluster, picture) = (cluster_info(5), picture(5, 8, 240));
    let told = |hit: Hit| ring_labels::hit(&cluster, &picture, hit, Lang::En);
    assert_eq!(told(Hit::Nothing), "");
    let RingKeys::Each(keys) = &picture.keys else { panic!("240 keys are drawn one by one") };
    let owner = |node: NodeId| &cluster.nodes[node.index()].name;
    let whole: usize = (0..picture.points.len())
        .map(|index| {
            let text = told(Hit::Arc(index));
            let point = picture.points[index];
            assert!(text.starts_with(owner(point.owner).as_str()), "{text}");
            assert!(text.contains(&format!("– {:08x}", point.position)), "{text}");
            let count = text.split(" · ").last().and_then(|keys| keys.split(' ').next());
            count.and_then(|count| count.parse::<usize>().ok()).expect("a count")
        })
        .sum();
    assert_eq!(whole, 240, "every key lies in one arc");
    let moved = keys.iter().position(|key| key.moved).expect("a moved key");
    assert!(told(Hit::Key(moved)).ends_with("→ E, moved"), "{}", told(Hit::Key(moved)));
}

#[test]
fn without_change_the_middle_counts_keys_and_who_is_up() {
    let mut calm = picture(5, 8, 240);
    calm.change = None;
    calm.disagreeing = Vec::new();
    let text = render(ring(props(calm, 5, (860.0, 470.0))));
    assert!(text.contains("keys on 4 nodes") && !text.contains("differ"));
}

#[test]
fn an_empty_ring_is_drawn_too() {
    let mut empty = picture(5, 8, 0);
    empty.points = Vec::new();
    empty.members = Vec::new();
    empty.change = None;
    let text = render(ring(props(empty, 5, (860.0, 470.0))));
    assert!(text.contains("keys on 0 nodes"));
}

/// The boxes of the names of keys that are looked up at these positions, in a ring of this size.
fn names_of_keys(positions: &[u32], size: (f64, f64)) -> Vec<Rect> {
    let path = |(index, position): (usize, &u32)| KeyPath {
        name: format!("account-{index}"),
        steps: Vec::new(),
        position: *position,
        replicas: vec![NodeId(0)],
    };
    let lookups = Rc::new(positions.iter().enumerate().map(path).collect());
    let svg = render(ring(RingProps { lookups, ..props(picture(5, 1, 240), 5, size) }));
    assert_eq!(svg.matches("class=\"named-key").count(), positions.len(), "each has its dot");
    let mut names = Vec::new();
    for line in svg.lines().filter(|line| line.starts_with("<text") && line.contains(">account-")) {
        let values: Vec<&str> = line.split('"').collect();
        let at = Point::new(values[1].parse().expect("x"), values[3].parse().expect("y"));
        let words = line.split(['>', '<']).nth(2).expect("a text");
        names.push(Label::new(words, at, Anchor::Middle, 14.0).rect);
    }
    names
}

#[test]
fn in_a_small_ring_the_names_of_keys_never_cover_each_other() {
    let mut counts = Vec::new();
    for case in 0..40 {
        let positions: Vec<u32> = (0..6).map(|index| scatter(6 * case + index)).collect();
        let names = names_of_keys(&positions, (344.0, 220.0));
        for (index, name) in names.iter().enumerate() {
            // Coordinates are written to a tenth of a pixel.
            let inner = Rect::around(name.centre(), name.width() - 0.2, name.height() - 0.2);
            assert!(!names[..index].iter().any(|other| other.overlaps(&inner)), "{positions:?}");
        }
        counts.push(names.len());
    }
    assert!(counts.iter().all(|count| *count > 0), "{counts:?}");
    assert!(counts.iter().any(|count| *count < 6), "no case lacks room: {counts:?}");
}

#[test]
fn a_single_key_has_its_name_in_any_ring() {
    for size in [(344.0, 330.0), (344.0, 220.0), (120.0, 160.0)] {
        for case in 0..20 {
            assert_eq!(names_of_keys(&[scatter(case)], size).len(), 1, "{size:?}, case {case}");
        }
    }
}

#[test]
fn a_removed_point_is_a_dash_if_its_disc_would_cover_another() {
    let discs_and_dashes = |positions: [u32; 2]| {
        let mut view = RingView::plain(Rc::new(picture(5, 16, 240)));
        let point = |position| RingPoint { position, owner: NodeId(3), fresh: false, number: None };
        view.details.removed = positions.map(point).to_vec();
        let props = props(picture(5, 16, 240), 5, (344.0, 330.0));
        let svg = render(ring(RingProps { view: Rc::new(view), ..props }));
        let group = svg.split("<g class=\"removed\">").nth(1).expect("removed points");
        let group = group.split("</g>").next().unwrap_or_default();
        ["shape", "dash"].map(|class| group.matches(&format!("class=\"{class}\"")).count())
    };
    assert_eq!(discs_and_dashes([0, 1 << 30]), [2, 0]);
    assert_eq!(discs_and_dashes([0, 1 << 24]), [1, 1]);
}

mod thorough {
    use super::*;

    #[test]
    fn a_large_ring_is_few_elements() {
        for (nodes, points, keys) in [(100, 8, 2_000), (1_000, 128, 50_000), (1_000, 256, 50_000)] {
            let text = render(ring(props(picture(nodes, points, keys), nodes, (860.0, 470.0))));
            let drawn = text.split("<table").next().unwrap_or_default();
            let elements = drawn.matches("<path").count() + drawn.matches("<text").count();
            assert!(elements < 260, "{nodes} × {points}: {elements}");
            assert!(text.len() < 500_000, "{nodes} × {points}: {} bytes", text.len());
        }
    }
}
