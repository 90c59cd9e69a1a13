//! The log table at every moment of every story: its cells, counts and explanation agree.

use splitbrain_catalog as catalog;
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::topics::logs::explanation::explain;
use splitbrain_presentation::topics::logs::table::{CommitsAtCrashes, LogTable};
use splitbrain_presentation::topics::logs::{LogEntry, Share};
use splitbrain_scenario_testkit::runs::{finished, open};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

fn table_at(player: &dyn Player, time: Time) -> LogTable {
    let at = Moment { applied: player.events_until(time), time };
    LogTable::at(player, at, &mut CommitsAtCrashes::default()).expect("logs")
}

fn in_every_story(mut check: impl FnMut(&dyn Player, &LogTable, &str)) {
    let mut stories = 0;
    for entry in catalog::entries() {
        let scenario = (entry.make)();
        if !["raft", "multipaxos", "vr"].contains(&scenario.protocol) {
            continue;
        }
        stories += 1;
        let (player, mut crashes) = (finished(&scenario), CommitsAtCrashes::default());
        for applied in 0..=player.event_count() {
            let at = Moment { applied, time: Time::ZERO };
            let table = LogTable::at(&*player, at, &mut crashes).expect("logs");
            check(&*player, &table, &format!("{} after {applied} events", entry.id));
        }
    }
    assert!(stories >= 20, "{stories}");
}

#[test]
fn a_deposed_leaders_entry_is_explained_and_the_new_leaders_is_counted() {
    let player = finished(&open("raft.partition"));
    let table = table_at(&*player, Time(338_500));
    let why = explain(&table, player.cluster(), 1..=4, None).expect("an explanation");
    assert_eq!(why.headline.en, "Why isn’t x=2 committed?");
    assert_eq!(
        why.answer.en,
        "It is on 1 of 3 servers, and S2 knows that a different entry is committed at index 3."
    );
    assert_eq!((why.cell, &*why.brief.en), (Some((NodeId(2), 3)), "It is on 1 of 3 servers."));
    let stored = table.stored(3).expect("a column");
    assert_eq!(stored.name.as_deref(), Some("no-op"));
    assert_eq!(stored.shares, [(Share { copies: 2, servers: 3 }, true)]);
    // An entry counts as soon as its cell is filled, before it is on disk.
    let mut counts =
        (250_000..338_500).step_by(250).filter_map(|us| table_at(&*player, Time(us)).stored(3));
    assert!(counts.all(|stored| stored.shares[0].0.copies > 0));
}

#[test]
fn the_window_ends_at_the_latest_index() {
    let player = finished(&open("raft.figure7"));
    let table = table_at(&*player, Time::from_ms(1));
    assert_eq!(table.logs.longest(), 12);
    assert_eq!(
        [table.window(4, 0), table.window(4, 4), table.window(4, 11)],
        [9..=12, 5..=8, 1..=4]
    );
    assert_eq!(table.window(14, 0), 1..=14);
}

mod thorough {
    use super::*;

    #[test]
    fn a_cell_is_solid_exactly_when_its_servers_commit_index_covers_it() {
        // The latest commit index of each server, and how many cells of crashed servers were solid.
        let (mut latest, mut kept) = ([0; 32], 0);
        in_every_story(|_, table, when| {
            for server in &table.logs.servers {
                let known = &mut latest[server.node.index()];
                *known = server.commit_index.unwrap_or(*known);
                for index in 1..=server.length() {
                    let Some(cell) = table.cell(server, index) else { continue };
                    let is_committed = cell.entry.is_committed;
                    let expected = index <= *known && (server.is_up || is_committed);
                    assert_eq!(cell.is_solid, expected, "{when}: {server:?} at {index}");
                    assert_eq!(cell.is_wrong, expected && !is_committed, "{when}");
                    kept += u32::from(!server.is_up && cell.is_solid);
                }
            }
        });
        assert!(kept > 0);
    }

    #[test]
    fn stored_counts_the_cells_of_one_entry_and_names_it_if_the_column_differs() {
        let mut named = 0;
        in_every_story(|player, table, when| {
            let (logs, indexes) = (&table.logs, table.logs.folded() + 1..=table.logs.longest());
            let look = |it: &LogEntry| {
                (it.command.clone(), it.origin, logs.keeps_terms.then_some(it.term))
            };
            for index in indexes.clone() {
                let cells = logs
                    .servers
                    .iter()
                    .filter_map(|it| Some((it.node, look(table.cell(it, index)?.entry))));
                let cells: Vec<_> = cells.collect();
                let Some(stored) = table.stored(index) else {
                    assert_eq!(cells, [], "{when}");
                    continue;
                };
                let counted = look(table.counted(index).expect("an entry"));
                for (group, (share, is_enough)) in logs.groups.iter().zip(stored.shares) {
                    let same =
                        cells.iter().filter(|(node, it)| group.contains(node) && *it == counted);
                    let expected =
                        Share { copies: same.count() as u16, servers: group.len() as u16 };
                    assert_eq!(share, expected, "{when} at {index}");
                    assert!(!is_enough || share.is_majority(), "{when} at {index}");
                }
                let differs = cells.iter().any(|(_, it)| *it != counted);
                assert_eq!(stored.name.is_some(), differs, "{when} at {index}");
                assert!(stored.name.is_none_or(|name| name.starts_with(&counted.0)), "{when}");
                named += u32::from(differs);
            }
            let Some(why) = explain(table, player.cluster(), indexes, None) else { return };
            if why.headline.en.starts_with("Why") {
                let (node, index) = why.cell.expect("a cell");
                let entry = table.server(node).and_then(|it| it.entry(index)).expect("an entry");
                assert!(!entry.is_committed && why.headline.en.contains(&entry.command), "{when}");
            }
        });
        assert!(named > 0);
    }
}
