//! What the page shows of an imported history: read and judged in parts, drawn, and copied.

use std::fs;

use splitbrain_import::history::layout::TimeAxis;
use splitbrain_import::history::layout::close_up::draw;
use splitbrain_import::history::layout::faults::marks;
use splitbrain_import::history::layout::overview::{rows, shown_keys};
use splitbrain_import::history::read::{Form, Reading, is_history, read};
use splitbrain_import::history::view::lines::{lines_around, lines_of_file};
use splitbrain_import::history::view::request;
use splitbrain_import::history::view::{Choices, ImportedHistory, Status};
use splitbrain_layout::font::Font;
use splitbrain_layout::lane_bars::BarEnd;
use splitbrain_testkit::repo_path;

/// The first example of the page: a copy that lags while the network is cut.
fn example(name: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../screens/src/imported_history/examples");
    fs::read_to_string(format!("{folder}/{name}")).expect(name)
}

fn judged(text: &str) -> ImportedHistory {
    let history = read(text, None).expect("a history");
    ImportedHistory::new(history, &Choices::default()).expect("a model")
}

#[test]
fn a_history_that_is_read_in_parts_is_the_same() {
    let lines = example("history.edn");
    for text in [format!("[{lines}]"), lines, example("raft.log")] {
        let mut reading = Reading::new(&text);
        let mut parts = 1;
        while reading.read_on(&text, None, 1_000).expect("a part") {
            parts += 1;
        }
        assert!(parts > 50 || text.starts_with("INFO"), "{parts}");
        assert_eq!(reading.history(&text), read(&text, None));
    }
}

#[test]
fn histories_are_told_from_other_files() {
    assert!(is_history(&example("history.edn")) && is_history(&example("raft.log")));
    assert!(is_history("{\"process\": 0, \"type\": \"invoke\", \"f\": \"read\"}"));
    for other in ["", "ask\nc {\"c\":1}\n", "{\"scenario\": \"paxos.first\"}", "{\"states\": []}"] {
        assert!(!is_history(other), "{other}");
    }
}

/// Whoever copies the operations of a proof has a history that breaks for the same reason.
#[test]
fn the_lines_of_a_proof_break_by_themselves() {
    let mut broken = 0;
    for text in [example("history.edn"), format!("[{}]", example("history.edn"))] {
        let whole = judged(&text);
        for proof in whole.keys.iter().filter_map(|key| key.standing.proof()) {
            let alone = judged(&lines_of_file(&text, &whole, &proof.operations));
            assert_eq!(alone.history.operations.len(), proof.operations.len());
            let shorter = alone.status().proof().expect("broken, too");
            assert_eq!(shorter.steps.len(), proof.steps.len());
            broken += 1;
        }
    }
    assert_eq!(broken, 6);
}

/// A worker gets a text and answers with a text.
#[test]
fn levels_are_the_same_when_a_worker_judges_them() {
    let initial = Choices { initial: Form::Whole(0), ..Choices::default() };
    for (text, choices) in [
        (example("history.edn"), Choices::default()),
        (example("history.edn"), initial),
        (example("raft.log"), Choices::default()),
        (BACKWARDS.to_string(), Choices::default()),
    ] {
        let reply = request::reply(&request::request(&text, &choices)).expect("a history");
        let levels = request::levels(&reply, &request::heading(&text, &choices));
        let history = read(&text, None).expect("a history");
        let judged = ImportedHistory::new(history, &choices).expect("a model");
        assert_eq!(levels, Some(judged.levels));
        assert_eq!(request::levels(&reply, "another history"), None);
    }
}

/// Breaks more than the strongest level.
const BACKWARDS: &str = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :write 2\n0 :ok :write 2
1 :invoke :read nil\n1 :ok :read 2\n1 :invoke :read nil\n1 :ok :read 1";

#[test]
fn a_break_is_drawn_with_its_proof_on_the_first_lanes() {
    let judged = judged(&example("history.edn"));
    let key = &judged.keys[0];
    let proof = key.standing.proof();
    let span = judged.close_up(key).expect("a break").span;
    let axis = TimeAxis { span, left: 50.0, right: 850.0, has_times: true };
    let picture = draw(&judged, key, proof, None, &axis);
    let large = picture.lanes.iter().take_while(|lane| lane.is_large).count();
    let lanes = proof.map(|proof| {
        let lanes = proof.operations.iter().map(|at| judged.history.operations[*at].lane);
        lanes.collect::<std::collections::BTreeSet<u32>>().len()
    });
    assert_eq!((Some(large), picture.proof.len()), (lanes, 2));
    let culprits = picture.bars.iter().filter(|bar| bar.is_culprit);
    assert_eq!(
        culprits.map(|bar| Some(bar.operation)).collect::<Vec<_>>(),
        [proof.map(|p| p.operation)]
    );
    // Each bar is within the time that is shown, and on one of the lanes.
    for bar in &picture.bars {
        assert!(bar.rect.left >= 50.0 && bar.rect.right <= 854.0, "{bar:?}");
        assert!(picture.lanes.iter().any(|lane| lane.middle == bar.rect.centre().y));
        assert_ne!(bar.end, BarEnd::Failed);
    }
    // The whole time has more than can be told apart: all but the proof are bands.
    let whole = TimeAxis { span: judged.span(), ..axis };
    let picture = draw(&judged, key, proof, None, &whole);
    assert_eq!(Some(picture.bars.len()), proof.map(|proof| proof.operations.len()));
    assert!(picture.lanes.iter().any(|lane| !lane.crowded.is_empty()));
}

#[test]
fn all_keys_are_drawn_until_they_break() {
    let judged = judged(&example("history.edn"));
    let (keys, left_out) = shown_keys(&judged);
    assert_eq!((keys.len(), left_out), (8, 0));
    let axis = TimeAxis { span: judged.span(), left: 0.0, right: 400.0, has_times: true };
    for (row, key) in rows(&judged, &keys, &axis).iter().zip(&judged.keys) {
        let is_broken = matches!(key.standing, Status::Broken(_));
        assert_eq!((row.broken_at.is_some(), !row.unjudged.is_empty()), (is_broken, is_broken));
        assert!(!row.judged.is_empty());
    }
    let faults = judged.faults();
    assert_eq!(faults.len(), 2);
    assert!(faults.iter().all(|fault| fault.span.end > fault.span.start + 1_000_000_000));
}

#[test]
fn fault_labels_do_not_overlap_and_an_arrow_has_the_number_of_its_sentence() {
    let path = repo_path("tests/histories/cases/page-fault-labels.edn");
    let judged = judged(&fs::read_to_string(path).expect("the file"));
    let axis = TimeAxis { span: judged.span(), left: 0.0, right: 800.0, has_times: true };
    let [first, second] = &marks(judged.faults(), &axis)[..] else { panic!("two faults") };
    assert!(first.from + Font::system(12.0).width(&first.label) < second.from, "{first:?}");
    assert!(first.label.starts_with("sta") && first.label.ends_with('…'), "{first:?}");
    assert_eq!(second.label, "kill [\"b\" \"c\"]");

    let proof = judged.status().proof().expect("a violation");
    let [arrow] = &draw(&judged, &judged.keys[0], Some(proof), None, &axis).proof[..] else {
        panic!("one arrow")
    };
    assert!(proof.sentences[arrow.number - 1].en.contains("had already written 1"));
}

#[test]
fn lines_around_an_answer_are_those_of_the_file() {
    let text = example("history.edn");
    let judged = judged(&text);
    let proof = judged.keys[0].standing.proof().expect("a break");
    let place = judged.answered(proof).expect("an answer");
    let file: Vec<&str> = text.lines().collect();
    let lines = lines_around(&judged, place.event, 5);
    assert_eq!(lines.len(), 11);
    for line in lines {
        let written = file[line.at.line as usize - 1];
        let [kind, function, ..] = line.text.split(' ').collect::<Vec<_>>()[..] else { panic!() };
        assert!(written.contains(kind) && written.contains(function), "{written}: {line:?}");
    }
}
