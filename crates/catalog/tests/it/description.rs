//! The description of the nodes: what each protocol shows, and that it is true of the run.

use std::assert_matches;

use splitbrain_base::lang::Lang;
use splitbrain_presentation::clients::ledger::Fate;
use splitbrain_presentation::cluster::description::{DescribedItem, Description};
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::shown::{ChipStyle, Item, Tone};
use splitbrain_presentation::topics::logs::shown::add_logs;
use splitbrain_presentation::topics::logs::table::{CommitsAtCrashes, LogTable};
use splitbrain_scenario_testkit::runs::{finished, open};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

fn described(player: &dyn Player, at: Moment) -> Description {
    let mut description = player.describe(at);
    if let Some(table) = LogTable::at(player, at, &mut CommitsAtCrashes::default()) {
        add_logs(&mut description, &table);
    }
    description
}

/// An item in short: `[square]` or `(round)` with `!` if decided, `?` if pending and `~` if gone,
/// a count with its sockets, a lease in ms, or a pointer.
fn short(player: &dyn Player, item: &DescribedItem, now: Time) -> String {
    let name = |node: &NodeId| player.cluster().nodes[node.index()].name.clone();
    let text = match &item.item {
        Item::Cell(cell) => {
            let tone = match cell.tone {
                Tone::Decided | Tone::Undone => "!",
                Tone::Pending => "?",
                _ => "",
            };
            let lock = if cell.lock.is_some() { " locked" } else { "" };
            let text = format!("{} {}", cell.text.en, cell.detail.en);
            let (open, close) = if item.is_on_disk { ("[", "]") } else { ("(", ")") };
            format!("{open}{}{tone}{lock}{close}", text.trim())
        }
        Item::Count(count) => {
            let mut sockets: Vec<String> = count.counted.iter().map(|(it, _)| name(it)).collect();
            sockets.resize(count.needed, String::from("_"));
            format!("{}:{}", count.noun.en, sockets.join(","))
        }
        Item::Lease(_) => format!("{}ms", item.drain.map_or(0, |it| it.left_us(now) / 1_000)),
        Item::Pointer(node) => format!("→{}", name(node)),
    };
    if item.is_gone { format!("~{text}") } else { text }
}

/// The items of the nodes that have any, and then the marks.
fn stage(link: &str, us: u64) -> Vec<String> {
    let (player, time) = (finished(&open(link)), Time(us));
    let description = described(&*player, Moment { applied: player.events_until(time), time });
    let mut lines = Vec::new();
    for (node, described) in player.cluster().nodes.iter().zip(&description.nodes) {
        let items = described.slots.slots.iter().flat_map(|slot| described.items_in(slot));
        let items: Vec<String> = items.map(|item| short(&*player, item, time)).collect();
        lines.extend((!items.is_empty()).then(|| format!("{} {}", node.name, items.join(" "))));
    }
    for mark in &description.marks {
        lines.push(format!("{} {}", if mark.is_violation { "✗" } else { "👁" }, mark.text.en));
    }
    lines
}

#[test]
fn a_proposer_shows_whose_promises_it_counted_and_a_crash_fades_them() {
    let expected = [
        "P1 ~(blue) ~promises:A1,A3 ~(blue?) ~accepts:_,_",
        "P2 (green) promises:A2,A1 (blue?) accepts:_,_",
        "A1 [1·P2] [blue 1·P1]",
        "A2 [1·P2] [blue 1·P1]",
        "A3 [1·P1] []",
        "👁 blue is chosen",
    ];
    assert_eq!(stage("paxos.crash", 132_000), expected);
}

#[test]
fn participants_in_doubt_keep_their_locks_and_are_blocked() {
    let expected = [
        "C1 ~votes:R1,_ []",
        "R1 [prepared] [?] [$100 Checking locked]",
        "R2 [prepared] [?] [$100 Savings locked]",
        "R3 [] [] [$100 Taxes]",
        "👁 blocked",
    ];
    assert_eq!(stage("commit?f=26c0", 29_100), expected);
}

#[test]
fn a_participant_that_has_committed_differs_from_one_that_has_aborted() {
    let lines = stage("threephase.partition", 356_000);
    assert_eq!(lines[1], "R1 [prepared] [precommit] [commit!] [$60 Checking]");
    assert_eq!(lines[3], "R3 [prepared] [] [abort!] [$100 Taxes]");
    assert_eq!(lines[4], "✗ R1 committed, R2 aborted");
}

#[test]
fn a_participant_that_is_not_told_to_precommit_is_not_counted() {
    let lines = stage("threephase?all=some&q=10-0-t3a1a2b20&f=5c1&until=400", 165_000);
    assert!(lines[0].contains("acks:_,_ "), "{lines:#?}");
}

#[test]
fn every_other_protocol_shows_the_state_that_its_story_is_about() {
    for (link, ms, expected) in [
        ("paxoscommit.dead", 214, "👁 commit is chosen"),
        ("register.readers", 140, "C2 replies:S1,S2"),
        ("register.readers", 140, "S1 [x=2 2·C1]"),
        ("dynamo.cart", 472, "S3 [{book, pen} S1:1 S2:1]"),
        ("backup.github", 187, "S1 [x=1!] [x=2!] 0ms"),
        ("backup.github", 187, "✗ x=2 was acknowledged, but is lost"),
        ("chain.middle", 280, "S1 [x=1!] [y=1?] →S3"),
        ("lock.fencing", 139, "C1 (33) 0ms"),
        ("lock.fencing", 139, "👁 C1 has not noticed"),
        ("lock.fencing", 139, "✗ two holders"),
        ("pbft.first", 58, "S2 [x=1?] prepares:S1,S2,S3 commits:S2,_,_"),
        ("swim.first", 4_032, "N3 (suspect?) 3308ms"),
        ("disks.hole", 263, "✗ should be 101"),
        ("disks.hole", 263, "👁 stale: should be 96"),
    ] {
        let lines = stage(link, ms * 1_000);
        assert!(lines.iter().any(|line| line == expected), "{link}: {expected} in {lines:#?}");
    }
}

#[test]
fn a_commit_that_only_a_byzantine_node_knows_of_is_unknown_to_honest_ones() {
    let mark = |link, us| stage(link, us).pop().expect("a mark");
    assert_eq!(mark("raft.first", 70_000), "👁 committed, but no live node knows");
    assert_eq!(mark("multipaxos.first", 63_000), "👁 chosen, but no live node knows");
    assert_eq!(mark("pbft.three", 55_000), "👁 committed; no live honest node knows");
}

#[test]
fn a_rejection_fills_no_socket() {
    let player = finished(&open("paxos.duel"));
    let mut given_up = 0;
    for applied in 1..=player.event_count().min(300) {
        let (Some(message), _) = player.event_messages(applied - 1) else { continue };
        let message = player.message(message).unwrap();
        if message.label.starts_with("Reject") {
            let counted = |applied| {
                let node = &player.describe(Moment { applied, time: Time::ZERO }).nodes
                    [message.name.to.index()];
                let counts = node.items.iter().filter_map(|it| match &it.item {
                    Item::Count(count) => Some((count.counted.len(), it.is_gone)),
                    _ => None,
                });
                counts.collect::<Vec<_>>()
            };
            for ((before, _), (after, is_gone)) in
                counted(applied - 1).into_iter().zip(counted(applied))
            {
                assert_eq!(before, after);
                given_up += usize::from(is_gone);
            }
        }
    }
    assert!(given_up > 0);
}

#[test]
fn the_ledger_gives_each_request_its_fate() {
    let fates = |link: &str| {
        let player = finished(&open(link));
        let requests = player.clients().ledger().unwrap().requests.iter();
        requests.map(|request| request.fate(player.event_count())).collect::<Vec<Fate>>()
    };
    assert_eq!(fates("commit?f=26c0"), [Fate::Dropped]);
    assert_matches!(fates("commit.transfer")[..], [Fate::Answered { is_retried: false, .. }]);
    assert_eq!(fates("paxos?q=5-0-blue&f=1c2.1c3"), [Fate::Waiting { is_retried: false }]);
    let is_retried = |fate: &Fate| matches!(fate, Fate::Answered { is_retried: true, .. });
    assert!(fates("backup.failover").iter().any(is_retried));
}

#[test]
fn a_picture_is_the_same_whether_it_is_played_to_or_sought() {
    let scenario = open("raft.election");
    let (played, sought) = (finished(&scenario), finished(&scenario));
    let at = |applied| Moment { applied, time: Time::ZERO };
    let forward: Vec<Description> = (0..150).map(|applied| played.describe(at(applied))).collect();
    for applied in (0..150).rev().step_by(7) {
        assert_eq!(sought.describe(at(applied)), forward[applied as usize]);
    }
}

mod thorough {
    use splitbrain_catalog::{PROTOCOLS, entries};
    use splitbrain_presentation::cluster::grid::has_grid;
    use splitbrain_presentation::player::EventCategory;
    use splitbrain_scenario::scenario::Scenario;
    use splitbrain_scenario_testkit::generate::{anything, scenario};
    use splitbrain_scenario_testkit::runs::link_of;
    use splitbrain_testkit::slow::seeds;

    use super::*;

    const EVENTS_MAX: u32 = 120;

    /// Checks the first events of a run, and returns how many counts and crashes it has seen.
    fn check(scenario: &Scenario) -> [usize; 2] {
        let scenario =
            Scenario { until: scenario.until.min(Time::from_ms(1_500)), ..scenario.clone() };
        let (player, link) = (finished(&scenario), link_of(&scenario));
        let (mut heard, mut seen) = (Vec::new(), [0, 0]);
        let original = |node| player.cluster().original_of(node).unwrap_or(node);
        let mut before = player.describe(Moment::default());
        let events = if has_grid(player.cluster()) { 0 } else { player.event_count() };
        for event in 0..events.min(EVENTS_MAX) {
            let outline = player.outline(event).unwrap();
            let now = player.describe(Moment { applied: event + 1, time: outline.time });
            let case = format!("{link} after event {event}");
            if let (EventCategory::Deliver, (Some(id), _)) =
                (outline.kind, player.event_messages(event))
            {
                let (from, to) = player.message_ends(id).unwrap();
                heard.push((original(from), original(to)));
            }
            let Some(id) = outline.node.filter(|id| id.index() < before.nodes.len()) else {
                before = now;
                continue;
            };
            let node = &now.nodes[id.index()];
            for item in &node.items {
                let Item::Count(count) = &item.item else { continue };
                seen[0] += 1;
                // PBFT relays signatures, and a disk that needs no write is up to date.
                if !["pbft", "disks"].contains(&scenario.protocol) {
                    for (counted, _) in &count.counted {
                        let has_replied =
                            *counted == original(id) || heard.contains(&(*counted, original(id)));
                        assert!(has_replied, "{case}: {count:?}");
                    }
                }
            }
            if outline.kind == EventCategory::Crash && player.script().is_none() {
                for square in before.nodes[id.index()].items.iter().filter(|it| it.is_on_disk) {
                    let texts = [Some(square), node.item(square.place)].map(|it| {
                        match it.map(|it| &it.item) {
                            Some(Item::Cell(cell)) => Some(cell.text.en.clone()),
                            _ => None,
                        }
                    });
                    assert_eq!(texts[0], texts[1], "{case}: a crash changed a square cell");
                    seen[1] += 1;
                }
            }
            let mut texts = node.item_texts(player.cluster(), Lang::En).concat().to_lowercase();
            for slot in &node.slots.slots {
                if let ChipStyle::OnceDecided(verb) = slot.chips {
                    texts.push_str(verb.en);
                }
            }
            for chip in player.simulation().lane_state(id, event + 1, Lang::En).values {
                let words = chip.text.to_lowercase().replace(['(', ')'], " ");
                let is_shown = words.split(' ').all(|word| texts.contains(word));
                assert!(is_shown, "{case}: the chip {chip:?} is not in {texts}");
            }
            before = now;
        }
        seen
    }

    #[test]
    fn counts_crashes_and_chips_are_true_to_the_stories() {
        let seen = entries().map(|entry| check(&(entry.make)()));
        let [counts, squares] = seen.fold([0, 0], |[a, b], [c, d]| [a + c, b + d]);
        assert!(counts > 2_000 && squares > 30, "{counts} counts, {squares} square cells");
    }

    #[test]
    fn counts_crashes_and_chips_are_true_whatever_the_faults() {
        for seed in seeds(150) {
            check(&scenario(seed, &anything(&PROTOCOLS[seed as usize % PROTOCOLS.len()])));
        }
    }
}
