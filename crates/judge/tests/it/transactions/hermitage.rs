//! The judge against Hermitage's table of the anomalies that real databases prevent.

use splitbrain_judge::transactions::level::Level;
use splitbrain_judge::transactions::transaction::VersionOrder;
use splitbrain_judge::transactions::{BUDGET, judge};
use splitbrain_testkit::corpus::Corpus;

use crate::transactions::{holds, read_transactions};

/// Each anomaly with a history that shows it. There is none of OTV.
const ANOMALIES: [(&str, &str); 9] = [
    ("G0", "hermitage-g0"),
    ("G1a", "hermitage-g1a"),
    ("G1b", "hermitage-g1b"),
    ("G1c", "hermitage-g1c"),
    ("PMP", "hermitage-pmp"),
    ("P4", "rw-lost-update"),
    ("G-single", "hermitage-g-single"),
    ("G2-item", "hermitage-g2-item"),
    ("G2", "hermitage-g2"),
];

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn levels_forbid_the_anomalies_that_databases_prevent() {
    let corpus = Corpus::open();
    let table = corpus.json("histories/hermitage.json");
    let file = corpus.json("histories/transactions.json");
    let histories = file["histories"].as_array().expect("histories");
    let mut compared = 0;
    for row in table["levels"].as_array().expect("levels") {
        let (level, untold): (Level, &[&str]) = match row["is"].as_str().expect("a level") {
            "serializable" => (Level::Serializable, &[]),
            "snapshot isolation" => (Level::SnapshotIsolation, &[]),
            // This is read committed without OTV. Clients alone cannot tell G0 from read skew.
            "monotonic atomic view" => (Level::ReadCommitted, &["G0"]),
            // The database of this row prevents lost updates, which its level does not demand.
            "read committed" => (Level::ReadCommitted, &["G0", "P4"]),
            // The judge does not have these levels.
            "read uncommitted" | "repeatable read" => continue,
            other => panic!("{other}"),
        };
        for (anomaly, name) in ANOMALIES.into_iter().filter(|(it, _)| !untold.contains(it)) {
            let history = histories.iter().find(|history| history["name"] == name).expect(name);
            let verdict = judge(&read_transactions(history), VersionOrder::Unknown, level, BUDGET);
            let is_possible = row["anomalies"][anomaly] != "prevented";
            assert_eq!(holds(&verdict), Some(is_possible), "{anomaly}: {row}");
            compared += 1;
        }
    }
    assert_eq!(compared, 179);
}
