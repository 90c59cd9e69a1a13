//! The numbers of the ring's picture: they give each owner, and all tell of the same change.

use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::topics::ring_data::{
    Bars, DOTS_MAX, KeyPath, PlacedBy, RingChange, RingPicture,
};
use splitbrain_presentation::topics::ring_report::Subject;
use splitbrain_protocols::hash_ring::name;
use splitbrain_scenario_testkit::runs::{finished, open};
use splitbrain_sim::time::Time;
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::slow;

fn moment(player: &dyn Player, ms: u64) -> Moment {
    let time = Time::from_ms(ms);
    Moment { applied: player.events_until(time), time }
}

fn shown(link: &str, ms: u64) -> RingPicture {
    let player = finished(&open(link));
    let at = moment(&*player, ms);
    let picture = player.ring().picture(None, at).expect(link);
    (*picture).clone()
}

fn change(link: &str, ms: u64) -> RingChange {
    shown(link, ms).change.expect(link)
}

fn step<'a>(path: &'a KeyPath, label: &str) -> Option<&'a str> {
    let (_, value) = path.steps.iter().find(|(known, _)| known.en.starts_with(label))?;
    Some(value)
}

/// The owner that a reader finds with the printed numbers alone.
fn owner_by_pencil(path: &KeyPath, picture: &RingPicture) -> String {
    let read = |label| step(path, label).expect(label);
    let (digest, hash) = (path.steps[1].1.as_str(), read("hash"));
    let slot = u32::from_str_radix(&format!("{}{}", &digest[6..8], &digest[4..5]), 16);
    let slot = slot.expect("hex digits") as usize;
    assert!(hash.ends_with(&format!(" = {slot}")), "{path:?}");
    if !picture.has_points {
        let up = Vec::from_iter(picture.members.iter().filter(|member| member.up));
        let (remainder, owner) = (slot % up.len(), name(up[slot % up.len()].node));
        assert_eq!(read("remainder"), format!("{slot} mod {} = {remainder}", up.len()));
        assert!(read("nodes by").split(", ").any(|it| it == format!("{remainder} {owner}")));
        return owner;
    }
    let key = step(path, "with decimals").map_or(slot as f64, |it| it.parse().expect("a number"));
    let distance = |point: &str| {
        let (place, owner) = point.split_once(", ").expect("a position and a node");
        ((place.parse::<f64>().expect("a number") - key).rem_euclid(4_096.0), owner.to_string())
    };
    let [previous, next] = ["previous", "next"].map(|label| distance(read(label)));
    let mut all = picture.points.iter().map(|point| point.position.wrapping_sub(path.position));
    assert!(all.all(|ahead| f64::from(ahead >> 20) + 1.0 >= next.0.floor()), "{path:?}");
    if previous.0 < next.0 { previous.1 } else { next.1 }
}

#[test]
fn the_printed_numbers_give_every_owner() {
    for seed in slow::seeds(12) {
        let mut chance = Chance::new(seed);
        let algo = ["ring", "modulo"][seed as usize % 2];
        let hash =
            chance.pick::<&str>(&["md5", "sha1", "xxh64", "murmur3", "poorkeys"]).to_string();
        let (n, v) = (chance.between(2, 15), chance.between(1, 64));
        let link = format!(
            "ring?algo={algo}&hash={hash}&n={n}&v={v}&salt={seed}&q=5-{n}-join.9-1-leave&until=12"
        );
        let player = finished(&open(&link));
        for at in [2, 7, 12].map(|ms| moment(&*player, ms)) {
            let picture = player.ring().picture(None, at).expect("a ring");
            for dot in picture.dots.clone() {
                let path = player.ring().key_path(&dot.name, None, at).expect("a path");
                assert_eq!(owner_by_pencil(&path, &picture), name(dot.owner), "{link}: {path:?}");
                assert_eq!(step(&path, "owner"), Some(&*name(dot.owner)), "{link}");
            }
        }
    }
}

#[test]
fn modulo_divides_the_slot() {
    let eight = "ring?n=3&hash=xxh64&r=1&keys=8&algo=modulo&q=10-3-join&until=100";
    assert_eq!(change(eight, 100).moved, 7);
    let picture = shown("ring.modulo", 2_000);
    assert_eq!(picture.change.map(|it| (it.moved, it.modulo_ppm)), Some((784, 784_000)));
    assert_eq!((picture.placed_by, picture.former_members.len()), (PlacedBy::Remainder, 4));
    assert_eq!(picture.dots.len(), DOTS_MAX);
}

/// The stories' notes do the arithmetic of one key with the numbers of its lookup.
#[test]
fn the_notes_have_the_numbers_of_the_lookup() {
    for (story, ms, label) in [
        ("ring.modulo", 1, "remainder"),
        ("ring.modulo", 1_015, "remainder"),
        ("ring.first", 10, "next"),
        ("ring.first", 130, "previous"),
        ("ring.first", 130, "next"),
    ] {
        let scenario = open(story);
        let player = finished(&scenario);
        let path = player.ring().key_path("key4", None, moment(&*player, ms)).expect("a path");
        let number = step(&path, label).and_then(|it| it.split(", ").next()).expect(label);
        let note = scenario.story.notes.iter().find(|note| note.at == Time::from_ms(ms));
        let text = &note.expect("a note").text;
        for words in [number, &(path.position >> 20).to_string()] {
            assert!(text.en.contains(words) && text.zh.contains(words), "{story}: {words}");
        }
    }
}

#[test]
fn a_restart_ends_in_the_sum_of_all_changes_or_else_in_the_latest() {
    let link = "ring?until=5100&q=10-4-join&f=1500c1.5000r1";
    assert_eq!([1_000, 4_999, 5_001, 5_100].map(|ms| change(link, ms).moved), [56, 31, 56, 56]);
    assert_eq!(change(link, 5_001).text.en, "E joined since the start");

    // Back at its first placement, the ring has no sum to show.
    let link = "ring?until=5100&q=none&f=1500c1.5000r1";
    assert!(change(link, 5_001).text.en.starts_with("B rejoined"));
}

#[test]
fn nodes_that_fail_or_return_together_are_one_change() {
    let link = "ring.racks?until=6100&f=1000c0.1000c3.6000r0.6000r3";
    assert_eq!([5_900, 6_100].map(|ms| change(link, ms).moved), [106, 106]);
    assert_eq!(shown(link, 5_900).removed.len(), 16);
    // An anchor has no pooled view, and neither has a large ring.
    let own = change("ring.racks?algo=anchor&until=5000", 5_000);
    assert!(own.text.en.starts_with("A went down, D went down"), "{own:?}");
}

#[test]
fn moved_keys_are_awaited_until_they_arrive() {
    let awaited = |ms| {
        let picture = shown("ring.first", ms);
        let dots = picture.dots.iter().filter(|dot| picture.is_awaited(dot.position));
        (dots.count(), picture.awaited_keys)
    };
    assert_eq!([95, 102].map(awaited), [(3, vec![0, 0, 0, 3]), (0, vec![0; 4])]);
}

#[test]
fn every_story_draws_its_lesson() {
    for link in ["ring.hotkey", "ring.hotkey?reads=spread"] {
        assert_eq!(shown(link, 1).bars, Bars::Requests);
    }
    let plain = shown("ring.join", 1);
    assert_eq!((plain.bars, plain.has_racks), (Bars::Keys, false));
    assert!(shown("ring.racks", 1).has_racks && shown("ring.racks?apart=nodes", 1).has_racks);
    let members = shown("ring.skew", 1).members;
    assert!(members.iter().all(|member| member.arc_ppm > 200_000), "{members:?}");
    assert_eq!(Vec::from_iter(members.iter().map(|member| member.keys)), [240, 0, 0, 0]);
}

mod thorough {
    use super::*;

    /// Joins, leaves, crashes and restarts at random, some before the last one has been noticed.
    #[test]
    fn the_bars_the_count_and_the_notes_tell_of_one_change() {
        for seed in slow::seeds(12) {
            let mut chance = Chance::new(seed);
            let [join, leave, crash] = [(); 3].map(|()| chance.between(5, 900));
            let restart = crash + chance.between(1, 900);
            let mut requests = [(join, "4-join"), (leave, "2-leave")];
            requests.sort_unstable();
            let requests = requests.map(|(ms, request)| format!("{ms}-{request}")).join(".");
            let link =
                format!("ring?r=3&gossip=100&q={requests}&f={crash}c1.{restart}r1&until=2500");
            let player = finished(&open(&link));
            let moves = |event: &u32| {
                player.ring().reports(*event).iter().any(|it| it.subject == Subject::Move)
            };
            let last_move = (0..player.event_count()).rfind(moves).expect("a move");
            for applied in 1..=player.event_count() {
                let at = Moment { applied, time: Time::ZERO };
                let picture = player.ring().picture(None, at).expect("a ring");
                assert_eq!(picture.members.iter().map(|it| it.keys).sum::<u64>(), 240, "{link}");
                let Some(change) = &picture.change else { continue };
                let dots = picture.dots.clone();
                assert_eq!(dots.iter().filter(|dot| dot.moved).count() as u64, change.moved);
                assert_eq!(change.flows.iter().map(|(.., keys)| keys).sum::<u64>(), change.moved);
                let reports = player.ring().reports(applied - 1);
                let told = reports.iter().find(|it| it.subject == Subject::Move);
                let count = format!("{} of", change.moved);
                let agrees = told.is_none_or(|it| it.remark.text.en.starts_with(&count));
                let is_sum = change.text.en.ends_with("since the start");
                assert!(agrees || is_sum && applied > last_move, "{link} {applied}");
            }
        }
    }
}
