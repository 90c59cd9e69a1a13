//! The disk array as a whole: what clients are told, what repairs cost, and what the picture shows.

use splitbrain_base::lang::Lang;
use splitbrain_catalog::PROTOCOLS;
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::topics::stripe::{ReadOutcome, Stripe};
use splitbrain_scenario::link;
use splitbrain_scenario_testkit::runs::{finished, open, violated, violated_in};
use splitbrain_sim::protocol::NodeId;

fn end(player: &dyn Player) -> Moment {
    Moment { applied: player.event_count(), time: player.progress().simulated }
}

fn stripe(link: &str) -> Stripe {
    let player = finished(&open(link));
    player.disks().stripe(end(&*player)).expect("a stripe")
}

fn outcomes(link: &str) -> Vec<ReadOutcome> {
    stripe(link).shards.iter().map(|shard| shard.outcome).collect()
}

fn answers(link: &str) -> Vec<String> {
    let timeline = finished(&open(link)).timeline();
    timeline.lines().filter_map(|line| Some(line.split_once("answers ")?.1.to_string())).collect()
}

/// The faults that replace the first disks with empty ones at 100 ms.
fn losses(count: u32) -> String {
    (1..=count).map(|disk| format!("100c{disk}.100w{disk}")).collect::<Vec<_>>().join(".")
}

const SHAPES: [(&str, u32, u32); 6] = [
    ("replicas", 1, 2),
    ("xor", 4, 1),
    ("rs", 4, 2),
    ("rs", 10, 4),
    ("rs", 17, 3),
    ("shamir", 3, 2),
];

#[test]
fn every_code_survives_m_losses_and_no_more() {
    for (code, k, m) in SHAPES {
        let array = format!("disks?code={code}&k={k}&m={m}&until=1100&q=5-0-wa9.110-0-ra.600-0-ra");
        let link = format!("{array}&f={}", losses(m));
        assert_eq!(answers(&link), ["a = 9 is written", "a = 9", "a = 9"], "{link}");
        assert_eq!(violated(&open(&link)), [""; 0], "{link}");
        assert!(outcomes(&link).iter().all(|it| *it == ReadOutcome::Correct), "{link}");
        let link = format!("{array}&f={}", losses(m + 1));
        assert_eq!(answers(&link)[2], "cannot read a: too few shards are readable", "{link}");
        assert_eq!(violated(&open(&link)), ["Durable"], "{link}");
    }
}

#[test]
fn a_repair_reads_k_shards_and_writes_one() {
    for (code, k, m) in SHAPES {
        let link = format!("disks?code={code}&k={k}&m={m}&q=none&until=400&f={}", losses(1));
        let player = finished(&open(&link));
        let works = player.simulation().costs(end(&*player)).works;
        let works: Vec<_> = works.iter().map(|work| (work.name.as_str(), work.messages)).collect();
        assert_eq!(works, [("1.1 rebuild D1", 2 * k + 2)], "{link}");
        assert_eq!(stripe(&link).costs[0].repair_reads, k);
    }
    let space = SHAPES.map(|(code, k, m)| stripe(&format!("disks?code={code}&k={k}&m={m}")));
    assert_eq!(space.map(|it| it.costs[0].space_percent), [300, 125, 150, 140, 118, 500]);
}

#[test]
fn the_picture_tells_what_a_disk_reads_from_what_it_should_hold() {
    use ReadOutcome::{Correct, Detected, SilentlyWrong, Unavailable};
    let link = "disks?q=none&f=1e2-6.1e3-3.1e3-6.1e3-9.1e4-3.1e4-10.1c5";
    assert_eq!(outcomes(link), [Correct, Correct, SilentlyWrong, Detected, Unavailable, Correct]);
    let Stripe { shards, columns, summary, .. } = stripe(link);
    let flipped = (0..).zip(&shards[3].bits).filter(|(_, bit)| bit.is_flipped);
    assert_eq!(flipped.map(|(place, _)| place).collect::<Vec<u32>>(), [3, 10]);
    let checks = columns.iter().filter(|column| column.is_check);
    assert_eq!(checks.map(|column| column.place).collect::<Vec<_>>(), [0, 1, 2, 4, 8]);
    assert_eq!(shards[1].reading.en, "101: the syndrome points to bit 6");
    assert_eq!(shards[2].expected, Some(108));
    assert_eq!(summary.en, "Good shards: 3 of 6. Needed: 4.");
    assert!(stripe("disks.hole?until=90").details[0].en.contains("disagree"));
    assert!(stripe("disks?k=17&m=3").details[1].en.contains("7.4e-12"));
}

#[test]
fn without_check_bits_a_repair_spreads_the_damage() {
    let link = |check| format!("disks?check={check}&q=none&until=400&f=1e2-3.{}", losses(1));
    assert_eq!(violated(&open(&link("none"))), ["Intact"]);
    assert_eq!(outcomes(&link("none"))[..2], [ReadOutcome::SilentlyWrong; 2]);
    for check in ["parity", "secded", "crc"] {
        assert_eq!(outcomes(&link(check)), [ReadOutcome::Correct; 6], "{check}");
    }
}

#[test]
fn a_disk_that_missed_a_write_is_not_read_until_it_is_rebuilt() {
    let link = "disks?code=replicas&m=1&q=5-0-wa9.200-0-ra&f=2c1.150r1";
    assert_eq!(answers(link), ["a = 9 is written", "a = 9"]);
    assert_eq!(stripe(link).shards[0].reading.en, "stale: missed a write");
    assert_eq!(stripe(&format!("{link}&until=900")).shards[0].reading.en, "9");
}

#[test]
fn resync_closes_the_write_hole_only_if_no_disk_is_lost_before_the_restart() {
    let early_loss = "f=33d0-3-1.33c0.40c2.50w2.60r0";
    for (settings, expected) in [
        (String::from("hole=off"), &["Intact"][..]),
        (String::from("hole=resync"), &[]),
        (format!("hole=resync&{early_loss}"), &["Intact"]),
        (format!("hole=journal&{early_loss}"), &[]),
    ] {
        assert_eq!(violated(&open(&format!("disks.hole?{settings}"))), expected, "{settings}");
    }
}

#[test]
fn shares_hide_the_secret_unless_coefficients_are_reused() {
    let player = finished(&open("disks.secret?until=50"));
    let possible = |disks: &[u16]| {
        let disks: Vec<NodeId> = disks.iter().copied().map(NodeId).collect();
        player.disks().possible_secrets(&disks, end(&*player))
    };
    assert_eq!([possible(&[]).len(), possible(&[2]).len()], [256, 256]);
    assert_eq!([possible(&[1, 3]), possible(&[1, 2, 3])], [[42], [42]]);
    let share = |settings: &str| stripe(&format!("disks.secret?{settings}")).shards[1].expected;
    let difference = |settings: &str| Some(share("until=1")? ^ share(settings)?);
    assert_eq!(difference("fresh=off"), Some(72 ^ 42));
    let fresh: Vec<_> = (1..=8).map(|seed| difference(&format!("seed={seed}"))).collect();
    assert!(fresh.iter().any(|it| *it != fresh[0]), "{fresh:?}");
}

#[test]
fn check_bits_do_not_catch_a_lying_disk() {
    let player = finished(&open("disks?net=f10000&q=5-0-ra&f=20v1-0-1-0"));
    assert_eq!(violated_in(&*player), ["Intact"]);
}

#[test]
fn a_disk_can_have_a_twin() {
    // The controller talks to the twin, node 7, on which three bits flip.
    let player = finished(&open("disks?q=20-0-ra&f=5y1-0.10e7-3.10e7-6.10e7-9"));
    assert_eq!(violated_in(&*player), ["Intact"]);
    let twin = player.picture(end(&*player)).nodes.swap_remove(7);
    assert_eq!(twin.shown.summary(Lang::En).as_deref(), Some("block a = 221 · fixes bit 12"));
}

#[test]
fn bad_input_is_refused_with_its_reason() {
    for (settings, reason) in [
        ("q=5-0-re", "blocks are a to d"),
        ("q=5-0-wa256", "0 to 255"),
        ("q=5-0-r", "a read like"),
        ("q=5-0-wa", "a write like"),
        ("q=5-1-ra", "go to the controller"),
        ("code=shamir&q=5-0-rb", "the only block is a"),
        ("code=shamir&k=1", "every share is the secret"),
    ] {
        let error = link::decode(&format!("disks?{settings}"), PROTOCOLS).expect_err(settings);
        assert!(error.to_string().contains(reason), "{settings}: {error}");
    }
}
