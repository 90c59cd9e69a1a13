//! What is pasted, and what is copied for other tools.

use splitbrain_sim::time::Time;

use crate::shell::tests::{fresh, opened, run, story, update};
use crate::state::model::Model;
use crate::state::msg::{Cmd, Msg};
use crate::state::options::Options;
use crate::state::playback::PlaybackMsg;
use crate::state::sharing::ExportMsg;

fn paste(model: &mut Model, text: &str) {
    update(model, Msg::FileRead { name: String::new(), bytes: text.as_bytes().to_vec() });
}

#[test]
fn a_link_is_found_in_pasted_text() {
    let mut model = fresh(Options::default());
    paste(&mut model, "See [a duel](https://x.org/p/#paxos.duel), it goes on for ever!");
    assert_eq!(run(&model).scenario.base, Some("paxos.duel"));
    let mail = "> https://x.org/p/?t=3#paxos.crash?c=O.1XWGNRW&\n> e=2.e0c67271\n\nA { and a }.";
    paste(&mut model, mail);
    assert_eq!(run(&model).scenario.base, Some("paxos.crash"));
    paste(&mut model, "nothing to open");
    assert!(model.notices.problem.is_some());
}

#[test]
fn a_file_opens_by_its_content_whatever_its_name_and_encoding() {
    let dropped = |text: &str| {
        let bytes = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
        let mut model = fresh(Options::default());
        update(&mut model, Msg::FileRead { name: "a.txt".to_string(), bytes });
        assert!(model.notices.problem.is_none(), "{text}");
        model
    };
    for text in ["https://x.org/#paxos.duel\r\n", "{\"scenario\": \"paxos.duel\"}"] {
        assert_eq!(run(&dropped(text)).scenario.base, Some("paxos.duel"));
    }
    assert!(run(&dropped("// Empty.\r\nnode A { }\r\n")).script().is_some());
}

#[test]
fn the_diagram_in_view_is_copied_for_mermaid() {
    let mut model = opened("paxos.crash");
    story::update(&mut model, Msg::Playback(PlaybackMsg::Paused));
    let copied = |model: &mut Model| match &update(model, Msg::Export(ExportMsg::DiagramCopied))[..]
    {
        [Cmd::Copy { text, .. }] => text.clone(),
        other => panic!("{other:?}"),
    };
    let whole = copied(&mut model);
    run(&model).in_view.set((Time::from_ms(100), Time::from_ms(150)));
    let part = copied(&mut model);
    assert!(part.starts_with("sequenceDiagram\n") && part.len() < whole.len(), "{part}");
    let first_note = run(&model).scenario.story.notes[0].text.en.as_str();
    let has_note = |text: &str| text.replace("<br/>", " ").contains(first_note);
    assert!(has_note(&whole) && !has_note(&part), "{whole}");
    assert!(part.contains("\n    title A proposer crashes"), "{part}");
    let request = "asks P1 to propose “blue”";
    assert!(whole.contains(request) && part.contains("P2") && !part.contains(request), "{part}");
}
