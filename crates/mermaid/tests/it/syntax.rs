//! What is read, and what is refused.

use std::assert_matches;

use splitbrain_mermaid::detect::{is_marked, is_mermaid};
use splitbrain_mermaid::diagram::{Arrow, Head, Kind, Side};
use splitbrain_mermaid::{link, parse};

use crate::parsed;

fn arrows(statements: &str) -> Vec<Arrow> {
    let arrow = |kind| if let Kind::Arrow(arrow) = kind { Some(arrow) } else { None };
    parsed(statements).diagram.statements.into_iter().filter_map(|it| arrow(it.kind)).collect()
}

fn refusal(text: &str) -> String {
    parse(text).error.unwrap_or_else(|| panic!("accepted: {text}")).to_string()
}

#[test]
fn every_arrow_has_its_head_and_its_line() {
    for (solid, dashed, head) in [
        ("->>", "-->>", Head::Filled),
        ("->", "-->", Head::None),
        ("-)", "--)", Head::Open),
        ("-x", "--x", Head::Cross),
        ("<<->>", "<<-->>", Head::BothEnds),
    ] {
        let both = arrows(&format!("a-1{solid}b (new): x\nb (new) {dashed} a-1 : y"));
        let read = both.iter().map(|it| (it.from, it.to, it.head, it.is_dashed, &it.label[..]));
        assert_eq!(Vec::from_iter(read), [(0, 1, head, false, "x"), (1, 0, head, true, "y")]);
    }
}

#[test]
fn a_label_is_as_it_was_written() {
    for (written, label) in [
        ("a: b -> c, \"d\"", "a: b -> c, \"d\""),
        ("one<br>two <BR /> three", "one\ntwo\nthree"),
        ("<token> & <b>x</b>", "<token> & <b>x</b>"),
        ("#35; #59; #quot; #9829; #hearts; #nothing;", "# ; \" ♥ ♥ #nothing;"),
        ("#60;br>", "<br>"),
        ("request #2 now; again", "request #2 now; again"),
        ("shown # a comment", "shown"),
        ("wrap: text;", "text"),
        ("a#0;b\u{1b}", "a\u{fffd}b\u{fffd}"),
        ("", ""),
    ] {
        assert_eq!(arrows(&format!("A->>B: {written}"))[0].label, label);
    }
}

#[test]
fn lanes_have_their_names_boxes_and_order() {
    let text = "box Aqua Front end\nactor U as The user\nparticipant W\nend\n\
                box rgb(1, 2, 3)\nparticipant end-user\nend\nbox Purple rain cloud\nend\n\
                box Disk\nparticipant D\nend\ncreate participant N as New\nend-user->>N: hi\n\
                destroy N\nNote left of X: n";
    let diagram = parsed(text).diagram;
    let names = Vec::from_iter(diagram.participants.iter().map(|it| &it.name[..]));
    assert_eq!(names, ["The user", "W", "end-user", "D", "New", "X"]);
    let boxes = Vec::from_iter(diagram.boxes.iter().map(|it| (&it.label[..], it.lanes.clone())));
    assert_eq!(boxes, [("Front end", 0..=1), ("", 2..=2), ("Disk", 3..=3)]);
    assert!(diagram.participants[0].is_actor);
    assert_matches!(&diagram.statements[3].kind, Kind::Note(note) if note.side == Side::Left);
}

#[test]
fn arrows_are_numbered_as_asked() {
    let text = "A->>B: a\nautonumber\nA->>B: b\nautonumber 10 5\nA->>B: c\nA->>B: d\n\
                autonumber off\nA->>B: e";
    let numbers = Vec::from_iter(arrows(text).iter().map(|it| it.number));
    assert_eq!(numbers, [None, Some(2), Some(10), Some(15), None]);
}

#[test]
fn front_matter_directives_and_comments_draw_nothing_and_stay_out_of_pictures() {
    let text = "---\ntitle: \"A: title\"\nconfig:\n  title: secret\n---\n%%{init: {\n\"a\": \
                \"secret\"}}%%\n%% secret\nsequenceDiagram %% secret\n# secret\nloop x\n\
                A->>B: one; B->>A: two # secret\nend %% secret\n";
    let whole = parse(text);
    assert_eq!((&whole.error, &whole.diagram.title[..]), (&None, "A: title"));
    let lines = Vec::from_iter(whole.diagram.statements.iter().map(|it| it.line));
    assert_eq!(lines, [11, 12, 12, 13]);

    assert!(!whole.bare_text.contains("secret"), "{}", whole.bare_text);
    let bare = parse(&whole.bare_text).diagram;
    assert_eq!(bare.title, whole.diagram.title);
    let kinds = whole.diagram.statements.iter().map(|it| &it.kind);
    assert!(kinds.eq(bare.statements.iter().map(|it| &it.kind)));
}

#[test]
fn other_syntax_is_refused_with_its_line() {
    for (statements, expected) in [
        ("critical connect\nend", "3: Splitbrain does not draw Mermaid’s “critical”"),
        ("link A: Wiki @ https://example.org", "3: Splitbrain does not draw Mermaid’s “link”"),
        ("links A: {}", "3: Splitbrain does not draw Mermaid’s “links”"),
        ("participant C@{ \"type\": \"queue\" }", "3: Splitbrain does not draw Mermaid’s “@{"),
        ("A->>()B: central", "3: Splitbrain can’t read this"),
        ("A-|\\B: half", "3: Splitbrain can’t read this"),
        ("A->>B", "3: An arrow needs a colon"),
        ("A->>B: one; two", "3: A semicolon ends a statement"),
        ("Note A: x", "3: Write “Note over A: text”"),
        ("B-->>-A: x", "3: “B” is not active"),
        ("loop x\nelse y\nend", "4: “else” belongs directly inside “alt”"),
        ("alt x\nA->>B: y", "3: This block has no “end”"),
        ("end", "3: No block is open"),
        ("box\nA->>B: x\nend", "4: A box holds only participants"),
        ("autonumber 1.5", "3: “autonumber” takes"),
    ] {
        let message = refusal(&format!("sequenceDiagram\nA->>B: fine\n{statements}"));
        assert!(message.starts_with(expected), "{statements}: {message}");
    }
    assert!(refusal("sequenceDiagram").starts_with("1: The diagram is empty"));
    assert!(refusal("%% x\nflowchart TD\nA-->B").starts_with("2: This is a Mermaid “flowchart”"));
}

#[test]
fn each_limit_is_refused() {
    let repeated = |count, line: fn(usize) -> String| String::from_iter((0..count).map(line));
    for (statements, expected) in [
        (repeated(257, |nth| format!("participant p{nth}\n")), "256 participants"),
        (repeated(10_001, |_| "A->>B: x\n".into()), "10000 statements"),
        (repeated(17, |_| "loop\n".into()), "16 nested blocks"),
        (format!("A->>B: {}", "x".repeat(10_000)), "10000 bytes in one statement"),
        ("%%{\n".repeat(70_000), "262144 bytes"),
    ] {
        assert!(refusal(&format!("sequenceDiagram\n{statements}")).contains(expected));
    }
}

#[test]
fn only_mermaid_is_taken_for_it() {
    for text in ["\n sequenceDiagram;A->>B: x", "graph LR\nA-->B", "stateDiagram-v2\n[*] --> A"] {
        assert!(is_mermaid(text), "{text}");
    }
    for text in ["timeline", "graph loaded in 3 ms\nready", "block 7 written\nok", "---\na: b"] {
        assert!(!is_mermaid(text), "{text}");
    }
    assert!(is_marked("sequenceDiagram\n  %%splitbrain \n"));
    assert!(!is_marked("sequenceDiagram\n%% splitbrain is not wanted\nA->>B: %% splitbrain"));
}

#[test]
fn a_link_holds_the_text_and_notices_damage() {
    let text = "sequenceDiagram\n%% 注释\nA->>B: x";
    let payload = link::encode(text).unwrap();
    assert_eq!(link::decode(&format!("See https://example.org/#{payload}.")).unwrap(), text);
    assert!(link::decode(&payload[..payload.len() - 12]).is_err());
}
