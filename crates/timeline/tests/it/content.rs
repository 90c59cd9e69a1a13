//! What the rows say.

use std::assert_matches;

use splitbrain_layout::Point;
use splitbrain_presentation::player::Hue;
use splitbrain_sim::protocol::NodeId;
use splitbrain_timeline::Timeline;
use splitbrain_timeline::rows::{RowKind, Tail};
use splitbrain_timeline::shape::{Fill, Font, Shape};
use splitbrain_timeline::step::{Bar, Kind, NEVER, Style, Tampering};

use crate::drawn;

/// The final texts in one font, from the top, with their hues.
fn tinted(timeline: &Timeline, wanted: Font) -> Vec<(&str, Hue)> {
    let items = timeline.layout.blocks.iter().flat_map(|block| &block.items);
    let texts =
        items.filter(|item| item.life.until == NEVER).filter_map(|item| match &item.shape {
            Shape::Text(_, words, font) if *font == wanted => Some((words.as_str(), item.hue)),
            _ => None,
        });
    texts.collect()
}

fn texts(link: &str, font: Font) -> Vec<String> {
    tinted(&drawn(link).1, font).iter().map(|(words, _)| words.replace('\u{a0}', " ")).collect()
}

#[test]
fn each_phase_of_paxos_has_one_label_in_the_colour_of_its_value() {
    let (_, timeline) = drawn("paxos.crash");
    let labels = tinted(&timeline, Font::Label);
    let wanted = [
        ("Prepare 1·P1", Hue::Ink),
        ("Promise 1·P1", Hue::Ink),
        ("Accept 1·P1 blue", Hue::Blue),
        ("dropped", Hue::Red),
        ("Accepted 1·P1 blue", Hue::Blue),
        ("Prepare 1·P2", Hue::Ink),
        ("Promise 1·P2 · accepted 1·P1 blue", Hue::Blue),
        ("Accept 1·P2 blue", Hue::Blue),
        ("Accepted 1·P2 blue", Hue::Blue),
        ("Learned blue", Hue::Blue),
    ];
    assert_eq!(labels, wanted);
    let chips = [("promised 1·P1", Hue::Ink), ("accepted blue (1·P1)", Hue::Blue)];
    assert_eq!(tinted(&timeline, Font::Chip)[..2], chips);
}

#[test]
fn a_count_has_a_chip_only_if_its_node_acts_on_the_shortfall() {
    assert_eq!(texts("paxos.first", Font::Act), ["propose “blue”"]);
    assert!(texts("paxos.crash", Font::Act).iter().all(|act| !act.starts_with("had")));
    let acts = texts("commit?n=2&until=300&f=2c2", Font::Act);
    assert!(acts.contains(&"had 1 of 2 votes".into()), "{acts:?}");
}

/// The final slants and elbows of a link, as their points.
fn long_lines(link: &str) -> Vec<Vec<Point>> {
    let (_, Timeline { layout, .. }) = drawn(link);
    let mut courses = Vec::new();
    for line in layout.blocks.iter().flat_map(|block| &block.lines) {
        if let (Shape::Line(points, _), NEVER) = (&line.shape, line.life.until) {
            courses.push(points.clone());
        }
    }
    courses
}

#[test]
fn messages_that_meet_a_fault_fan_out_from_one_dot() {
    // P1 crashes while its Accepts are in flight, and A3 is cut off while P2's Prepares are.
    let lines = long_lines("paxos.crash");
    assert!(lines.len() == 6 && lines.iter().all(|points| points.len() == 2), "{lines:?}");
    for fan in lines.chunks(3) {
        assert!(fan.iter().all(|points| points[0] == fan[0][0] && points[1].y > points[0].y));
    }
    // The votes are on their way when their receiver crashes.
    assert_eq!(long_lines("commit?n=2&until=40&f=20c0").len(), 2);
    assert!(long_lines("paxos.first").is_empty());
}

#[test]
fn a_fault_names_its_node() {
    assert_eq!(texts("paxos.crash", Font::Strong), ["P1 crashes"]);
    assert!(texts("raft.returns", Font::Solid).contains(&"S3 rejoins".into()));
}

#[test]
fn a_message_that_passes_its_senders_crash_is_named_above_it() {
    let (_, Timeline { rows, .. }) = drawn("paxos.crash");
    let crash = rows.rows.iter().position(|row| row.kind == RowKind::Barrier).expect("a crash");
    let accepts = rows.arrows.iter().filter(|it| it.message.label == "Accept 1·P1 blue");
    let tails: Vec<Tail> = accepts.map(|arrow| arrow.tail).collect();
    assert_eq!(tails, [Tail::Track { top: crash, is_named_there: true }; 3]);
}

#[test]
fn a_heartbeat_that_a_fault_names_has_a_row() {
    let (player, Timeline { rows, .. }) = drawn("raft?until=600&q=none");
    let last = (0..).map_while(|id| player.message(id)).filter(|it| it.label.contains("eartbeat"));
    let beat = last.last().expect("a heartbeat");
    assert!(rows.arrows.iter().all(|arrow| arrow.message.id != beat.id));
    let (name, us) = (beat.name, beat.sent_at.us() + 1);
    let message = format!("{}-{}-{}", name.from.0, name.to.0, name.nth);
    for (fault, tampering) in [
        (format!("d{message}"), Tampering::Dropped),
        (format!("l{message}-9000"), Tampering::Delayed),
    ] {
        let (_, Timeline { rows, .. }) = drawn(&format!("raft?until=700&q=none&f={us}u{fault}"));
        let arrow = rows.arrows.iter().find(|it| it.message.id == beat.id).expect("an arrow");
        assert_eq!(arrow.message.tampering, Some(tampering));
        assert_eq!(rows.rows[arrow.row.expect("a row")].routine, None);
    }
}

#[test]
fn a_message_that_a_partition_takes_ends_at_the_crack() {
    let (_, Timeline { layout, .. }) = drawn("paxos.crash");
    let crack = (layout.columns.x(NodeId(3)) + layout.columns.x(NodeId(4))) / 2.0;
    let items = layout.blocks.iter().flat_map(|block| &block.items);
    let is_there = |shape: &&Shape| matches!(shape, Shape::Cross(at) if (at.x - crack).abs() < 1.0);
    assert_eq!(items.map(|item| &item.shape).filter(is_there).count(), 2);
}

#[test]
fn a_colour_is_a_transaction_and_not_a_kind_of_message() {
    let (_, timeline) = drawn("commit.blocked");
    for (label, hue) in tinted(&timeline, Font::Label) {
        assert_eq!(hue, if label.contains("U1") { Hue::Orange } else { Hue::Blue }, "{label}");
    }
    assert!(tinted(&drawn("disks.first").1, Font::Label).iter().all(|(_, hue)| *hue == Hue::Ink));
}

#[test]
fn blocked_participants_have_a_bar() {
    let (_, timeline) = drawn("commit.transfer?f=27c0&until=5000");
    assert_eq!(timeline.rows.spans.iter().filter(|span| span.bar == Bar::Blocked).count(), 2);
    assert!(tinted(&timeline, Font::Chip).contains(&("blocked", Hue::Red)));
}

#[test]
fn heartbeats_have_no_rows_but_explain_a_timeout() {
    let rows = |link| drawn(link).1.rows.rows.len();
    assert_eq!(rows("raft?until=1000"), rows("raft?until=5000"));
    assert!(texts("raft.partition", Font::RoutineLabel).contains(&"Heartbeat × 3".into()));
    assert!(texts("raft.partition", Font::Aside).contains(&"lost since 146".into()));
}

#[test]
fn only_a_prevote_that_challenges_a_leader_has_rows() {
    let mut labels = texts("raft.partition", Font::Label);
    labels.retain(|label| label.starts_with("PreVote"));
    assert_eq!(labels, ["PreVote · term 2"]);
}

#[test]
fn an_overwritten_entry_is_struck_out() {
    assert_eq!(texts("raft", Font::Chip), ["2: x=1", "2: x=1"]);
    assert!(texts("raft", Font::LostChip).is_empty());
    let lost = texts("raft.partition", Font::LostChip);
    assert_matches!(&lost[..], [entry] if entry.contains("3: x=2"), "{lost:?}");
}

#[test]
fn a_lease_expires_while_its_holder_is_paused() {
    let (_, Timeline { rows, .. }) = drawn("lock.pause");
    let mut steps = rows.rows.iter().flat_map(|row| &row.steps);
    let expiry = steps.find(|step| step.kind == Kind::Expiry).expect("an expiry");
    let bar = |bar| rows.spans.iter().find(|it| it.bar == bar).expect("a bar");
    assert_eq!(bar(Bar::Leader).to, expiry.at);
    assert!((bar(Bar::Paused).from..bar(Bar::Paused).to).contains(&expiry.at));
}

#[test]
fn a_delayed_message_is_named_where_it_lands() {
    let labels = texts("vr.amnesia", Font::Label);
    for wanted in ["DoViewChange · view 1 (delayed)", "RecoveryResponse · view 0"] {
        assert!(labels.contains(&wanted.into()), "{labels:?}");
    }
}

#[test]
fn a_phase_from_all_to_all_is_one_row() {
    let (_, Timeline { rows, .. }) = drawn("pbft.first");
    let mut counts: Vec<usize> = rows.rows.iter().map(|row| row.arrows.len()).collect();
    counts.retain(|count| *count > 0);
    assert_eq!(counts, [1, 3, 9, 12, 2, 2]);
}

#[test]
fn write_skew_has_both_dependencies() {
    let mut edges = texts("own.writeskew", Font::Strong);
    edges.retain(|text| text.contains('→'));
    assert_eq!(edges, ["T2 → T1 rw x", "T1 → T2 rw y"]);
}

#[test]
fn gossip_has_a_row_where_it_changes_a_belief() {
    let chips = texts("swim.first", Font::Chip);
    assert_eq!(chips.iter().filter(|chip| chip.ends_with("N1 dead")).count(), 7, "{chips:?}");
}

#[test]
fn forced_writes_have_squares_only_if_a_fault_hits_a_disk() {
    assert!(squares("commit?n=2").is_empty());
    assert_eq!(squares("commit?n=2&until=300&f=200c1.210w1"), [0, 1, 1, 2, 2]);
}

/// The lanes of the squares, in order.
fn squares(link: &str) -> Vec<u16> {
    let (_, Timeline { layout, .. }) = drawn(link);
    let mut lanes = Vec::new();
    for item in layout.blocks.iter().flat_map(|block| &block.items) {
        if let Shape::Area(square, Fill::ForcedWrite) = item.shape {
            let is_on =
                |node: &u16| (square.left..square.right).contains(&layout.columns.x(NodeId(*node)));
            lanes.extend((0..3).find(is_on));
        }
    }
    lanes.sort();
    lanes
}

#[test]
fn a_scripts_leader_has_one_chip() {
    let mut chips = [texts("own.vote", Font::Chip), texts("own.vote", Font::Solid)].concat();
    chips.retain(|chip| chip.contains("Leader") || chip.contains("leader = true"));
    assert!(!chips.is_empty() && chips.iter().all(|chip| chip.contains("Leader")), "{chips:?}");
}

#[test]
fn a_decision_is_solid_and_stands_above_the_message_that_announces_it() {
    let (_, Timeline { rows, .. }) = drawn("commit?q=1-0-t1a2b30&until=120&f=26c2");
    let mut solid = Vec::new();
    for (index, row) in rows.rows.iter().enumerate() {
        let chips = row.steps.iter().flat_map(|step| step.chips.iter().chain(&step.findings));
        solid.extend(chips.filter(|chip| chip.style == Style::Solid).map(|it| (index, &it.words)));
    }
    let [(decided, words)] = solid[..] else { panic!("{solid:?}") };
    let commit = rows.arrows.iter().find(|it| it.message.label == "Commit").expect("a Commit");
    assert!(words.contains("commit") && Some(decided) < commit.row);
}

#[test]
fn an_unnamed_request_that_sends_has_no_chip() {
    assert!(!texts("own?q=5-0-go", Font::Act).contains(&"start".into()));
}

#[test]
fn replies_that_are_all_dropped_share_a_row() {
    let link = "paxos?until=30&q=0-0-blue&f=20164ud4-0-1.20335ud2-0-1.22968ud3-0-1";
    let (_, Timeline { rows, .. }) = drawn(link);
    let lost = rows.arrows.iter().filter(|arrow| arrow.is_lost());
    let lost = Vec::from_iter(lost.map(|arrow| arrow.row));
    assert_eq!(lost, [lost[0]; 3]);
}

#[test]
fn a_violation_adds_only_short_variables_to_the_rows() {
    assert!(texts("own.commitwait", Font::Chip).contains(&"stamps = {1: 111, 2: 93}".into()));
    assert!(texts("own.causal", Font::Chip).iter().all(|chip| !chip.contains("lacks")));
}

#[test]
fn a_step_has_its_authors_note_or_else_its_new_state() {
    let (_, Timeline { rows, .. }) = drawn("own.clients");
    let of_g1 = rows.rows.iter().flat_map(|row| &row.steps).filter(|it| it.node == Some(NodeId(2)));
    let chips = Vec::from_iter(of_g1.flat_map(|step| &step.chips).map(|chip| chip.words.as_str()));
    assert_eq!(chips, ["serves", "counts 1", "freezes the shard", "deletes its copy"]);

    // Several changes share the chip.
    let (_, Timeline { rows, .. }) = drawn("own.vote");
    let mut chips = rows.rows.iter().flat_map(|row| &row.steps).flat_map(|step| &step.chips);
    assert!(chips.any(|chip| chip.words == "term = 1\nvoted = N2"));
}

#[test]
fn a_timeline_without_sentences_has_no_margin() {
    assert!(!drawn("own?q=5-0-go").1.layout.columns.has_margin);
    assert!(drawn("paxos.duel").1.layout.columns.has_margin);
}

#[test]
fn a_ring_has_arrows_only_for_the_keys_that_move() {
    let labels = texts("ring?n=3&v=1&keys=8&q=200-3-join&until=1500", Font::Label);
    assert!(!labels.is_empty(), "no transfer");
    assert!(labels.iter().all(|label| label.starts_with("Transfer key")), "{labels:?}");
}

#[test]
fn a_later_fault_changes_no_earlier_row_of_a_ring() {
    let early = |faults: &str| {
        let (_, Timeline { layout, .. }) =
            drawn(&format!("ring?n=3&v=1&keys=8&q=200-3-join&until=5000&f={faults}"));
        let blocks = layout.blocks.iter().filter(|block| block.at.time.us() < 800_000);
        let rows = blocks.map(|block| (block.top, block.at.time, block.spoken.clone()));
        rows.collect::<Vec<_>>()
    };
    let peaceful = early("none");
    assert!(peaceful.len() > 2);
    for faults in ["800c0", "800c0.900w0"] {
        assert_eq!(early(faults), peaceful, "{faults}");
    }
}
