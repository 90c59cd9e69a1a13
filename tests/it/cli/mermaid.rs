//! Mermaid diagrams on the command line. `crates/mermaid/tests/` has their syntax and their layout.

use html_escape::decode_html_entities;
use regex_lite::Regex;
use splitbrain::scenario::image_metadata;
use splitbrain_testkit::chance::Chance;

use super::commands::{in_folder, printed, refused, splitbrain};

const FAILOVER: &str = "tests/inputs/failover.mmd";

/// The words of an image, without the spaces at which lines may have been broken.
fn words(svg: &str) -> String {
    let texts = Regex::new("<(?:text|tspan)[^>]*>([^<]*)").expect("a pattern");
    let text = String::from_iter(texts.captures_iter(svg).map(|it| it[1].to_string()));
    decode_html_entities(&text).split_whitespace().collect()
}

#[test]
fn every_view_says_that_it_was_not_simulated_and_has_no_times() {
    let link = printed(&["link", "encode", "tests/inputs/retry.mmd"], "");
    let [stage, alone] = ["view=topology&step=5", "view=topology&ui=diagram"]
        .map(|query| format!("?{query}#{}", link.trim()));
    for arguments in [
        &[link.trim()][..],
        &[link.trim(), "--view", "cluster", "--at", "5"],
        &[link.trim(), "--view", "player", "--width", "360", "--theme", "dark"],
        &[&stage, "--view", "player"],
        &[&alone, "--view", "player"],
    ] {
        let svg = printed(&[&["render"], arguments].concat(), "");
        let words = words(&svg);
        assert!(words.contains("notsimulated") && words.contains("PaymentsAPI"), "{words}");
        assert!(!words.contains("participantCas") && !words.contains("lost"), "{words}");
        assert!(!svg.contains(" ms<") && !svg.contains(", lost"), "{arguments:?}");
    }
}

#[test]
fn an_animation_adds_a_step_with_each_frame() {
    let svg = printed(&["render", FAILOVER, "--animate"], "");
    let frames = Vec::from_iter(svg.split("<g id=\"frame").skip(1).map(words));
    assert_eq!(frames.len(), 13);
    assert!(frames[0].contains("norows") && frames[0].contains("step11"), "{}", frames[0]);
    assert!(!frames[8].contains("crashes") && frames[9].contains("crashes"));
    assert!(frames[12].contains("INSERTorder71"));
}

#[test]
fn a_link_keeps_the_text_and_an_image_leaves_out_its_comments() {
    let text = "sequenceDiagram\n%% secret\nA->>B: <script>alert(1)</script>\n";
    let link = printed(&["link", "encode", "-"], text);
    assert_eq!(printed(&["link", "decode", link.trim()], ""), text);

    let svg = printed(&["render", "-"], &format!("```mermaid\n{text}```\n"));
    assert!(!svg.contains("<script") && words(&svg).contains("<script>alert(1)</script>"));
    assert_eq!(printed(&["link", "decode", "-"], &svg), text.replace("%% secret\n", "").trim());
}

#[test]
fn what_cannot_be_done_is_refused() {
    for command in [&["run"][..], &["export", "mermaid"]] {
        assert!(refused(&[command, &[FAILOVER]].concat(), "").contains("not simulated"));
    }
    // As for any file that `check` can't read.
    let checked = splitbrain(&["check", FAILOVER], "");
    assert_eq!(checked.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&checked.stderr).contains("not simulated"));

    let message = refused(&["render", "-"], "flowchart TD\nA-->B\n");
    assert!(message.starts_with("standard input:1: This is a Mermaid “flowchart”"), "{message}");
    assert!(refused(&["render", FAILOVER, "--axis", "time"], "").contains("has steps"));
}

#[test]
fn check_links_checks_only_marked_blocks() {
    let block =
        |comment| format!("```mermaid\nsequenceDiagram\n%% {comment}\ncritical\nend\n```\n");
    let page = block("theirs") + &block("splitbrain");
    let (_, report, _) = in_folder("check-links a.md", &[("a.md", page.as_bytes())]);
    assert!(report.contains("a.md:10: critical") && report.contains("1 broken"), "{report}");
}

mod thorough {
    use super::*;

    #[test]
    fn an_image_and_a_figure_hold_a_diagram_that_is_too_long_for_a_link() {
        let (mut chance, letters) = (Chance::new(1), Vec::from_iter('A'..='Z'));
        let noise = String::from_iter((0..90_000).map(|_| *chance.pick(&letters)));
        let arrows =
            (0..noise.len()).step_by(500).map(|at| format!("\nA->>B: {}", &noise[at..at + 500]));
        let text = format!("sequenceDiagram{}", String::from_iter(arrows));
        assert!(refused(&["link", "encode", "-"], &text).contains("too long for a link"));

        let svg = printed(&["render", "-"], &text);
        assert!(printed(&["link", "decode", "-"], &svg) == text);
        let payload = image_metadata::payload(svg.as_bytes()).expect("a payload");
        let page = format!("<split-brain run=\"{payload}\"></split-brain>");
        let (status, report, _) = in_folder("check-links a.html", &[("a.html", page.as_bytes())]);
        assert_eq!((status, report.trim()), (0, "1 links, 0 broken"));
    }

    #[test]
    fn our_exports_are_drawn_with_every_label() {
        let entity = Regex::new(r"#(\d+);").expect("a pattern");
        for (input, text) in [
            ("commit.blocked", ""),
            ("paxos.crash?adopt=ignore", ""),
            ("raft.figure8", ""),
            ("ring.join", ""),
            ("-", "scenario commit n=2\ntitle a; #1 <b>\nnote wrap: %%{x}%% C:\\new &amp; a<br>b"),
        ] {
            let exported = printed(&["export", "mermaid", input, "--notes"], text);
            let drawn = words(&printed(&["render", "-", "--width", "360"], &exported));
            let mut rest = &drawn[..];
            for line in exported.lines().filter(|line| !line.trim().starts_with("title")) {
                let Some((_, label)) = line.split_once(": ") else { continue };
                let label = label.replace("<br/>", "");
                let label = entity.replace_all(&label, "&#$1;");
                let label = String::from_iter(decode_html_entities(&label).split_whitespace());
                rest = rest.split_once(&label).unwrap_or_else(|| panic!("{input}: {line}")).1;
            }
        }
    }
}
