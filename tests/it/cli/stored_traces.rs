//! Links to traces that earlier releases wrote keep their events, lanes and arrows.

use std::fs;

use splitbrain::scenario::imported_trace::decode_with;

#[test]
fn stored_links_keep_their_lanes_and_arrows() {
    for release in ["82d3aa43", "5d208e98", "3cf06460", "4a9cc394"] {
        let table =
            fs::read_to_string(format!("tests/compat/{release}/traces.tsv")).expect(release);
        let rows: Vec<&str> = table.lines().filter(|row| !row.starts_with('#')).collect();
        assert!(rows.len() >= 20);
        for row in rows {
            let cells: Vec<&str> = row.split('\t').collect();
            let ([name, expected, link] | [name, _, link, expected, _]) = cells[..] else {
                panic!("{row}")
            };
            let (linked, options) = decode_with(link).expect(name);
            let trace = linked.source.read_with(&options).expect(name).trace;
            // The older tables don't count events.
            let counts = [trace.events.len(), trace.hosts.len(), trace.messages.len()];
            let first = usize::from(expected.split(' ').count() < counts.len());
            let drawn = counts.map(|count| count.to_string())[first..].join(" ");
            assert_eq!(drawn, expected, "{name} of {release}");
        }
    }
}
