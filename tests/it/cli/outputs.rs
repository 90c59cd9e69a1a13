//! No output replaces an input.

use std::fs;

use super::commands::in_folder;

const FILES: [(&str, &[u8]); 7] = [
    ("a.scenario", b"scenario paxos\nwait 1ms\n"),
    ("b.scenario", b"scenario b.sb\nwait 1ms\n"),
    ("b.sb", b"node A { on start { note \"up\" } }\n"),
    ("runs.txt", b"b.sb holds\n"),
    ("a-dark.svg", b"<svg><metadata id=\"splitbrain\">paxos.duel</metadata></svg>"),
    ("link.txt", b"paxos?runs=2\n"),
    ("old.svg", b"an earlier picture"),
];

#[test]
fn an_output_that_is_an_input_is_refused_by_name() {
    for (arguments, file) in [
        ("render a.scenario -o ./a.scenario", "a.scenario"),
        ("render b.scenario -o b.sb", "b.sb"),
        ("render a-dark.svg --theme both -o a.svg", "a-dark.svg"),
        ("open a.scenario --no-browser -o a.scenario", "a.scenario"),
        ("check runs.txt --junit runs.txt", "runs.txt"),
        ("check runs.txt --junit b.sb", "b.sb"),
        ("sweep link.txt --csv link.txt", "link.txt"),
        ("test --workload echo --bin b.sb --record b.sb", "b.sb"),
    ] {
        let (status, printed, folder) = in_folder(arguments, &FILES);
        assert!(status != 0 && printed.contains(&format!("{file} is an input")), "{printed}");
        for (name, bytes) in FILES {
            assert_eq!(fs::read(folder.path().join(name)).expect(name), bytes, "{arguments}");
        }
        assert_eq!(fs::read_dir(&folder).expect("a folder").count(), FILES.len(), "{arguments}");
    }
}

#[test]
fn an_earlier_output_is_replaced() {
    let (status, printed, folder) = in_folder("render a.scenario -o old.svg", &FILES);
    assert_eq!(status, 0, "{printed}");
    assert!(fs::read(folder.path().join("old.svg")).expect("a picture").starts_with(b"<svg"));
}
