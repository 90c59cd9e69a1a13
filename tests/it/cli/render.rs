//! `splitbrain render`.

use std::collections::BTreeSet;
use std::fs;

use serde_json::json;
use splitbrain::catalog::{self, PROTOCOLS};
use splitbrain::scenario::{image_metadata, link};
use splitbrain_render::options::{LANGS, Options, View};
use splitbrain_render::picture::Subject;
use splitbrain_render::run::Run;
use splitbrain_scenario_testkit::runs::{finished_sides, open};
use splitbrain_testkit::svg::elements;

use crate::cli::commands::{printed, refused, splitbrain};

#[test]
fn the_command_renders_what_can_be_opened_again() {
    let svg = printed(&["render", "paxos.duel?n=5", "--at", "60", "--view", "cluster"], "");
    let payload = image_metadata::payload(svg.as_bytes()).expect("a payload");
    let decoded = link::decode(&payload, PROTOCOLS).expect("a link");
    assert_eq!(decoded.scenario, open("paxos.duel?n=5"));
    assert!(decoded.provenance.is_some_and(|made| made.hash.is_some()));
    let zh = printed(&["render", "ring.join", "--lang", "zh", "--theme", "dark"], "");
    assert!(zh.contains("个键") || zh.contains("的键"), "{zh}");
    let part = ["render", "paxos.crash", "--from", "100", "--to", "150", "--width", "1200"];
    let part = printed(&[&part[..], &["--axis", "time"]].concat(), "");
    assert!(part.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"1200\""), "{part}");
    // Messages that were sent before it begins are cut off.
    assert!(elements(&part).contains("clipPath"), "{part}");
    assert!(refused(&["render", "paxos.duel", "--view", "ring"], "").contains("no ring"));
}

#[test]
fn a_picture_holds_no_imported_file() {
    let spans = include_str!("../../inputs/spans.json");
    for (input, drawn) in [(spans, "billing"), ("USER=me\nHOST=db\n", "HOST")] {
        for view in ["spacetime", "player"] {
            let svg = splitbrain(&["render", "-", "--view", view], input).stdout;
            assert_eq!(image_metadata::payload(&svg).as_deref(), Some(""));
            let svg = String::from_utf8_lossy(&svg);
            assert!(
                !svg.contains("EXAMPLE-") && (view == "player" || svg.contains(drawn)),
                "{svg}"
            );
        }
    }
}

#[test]
fn a_picture_holds_its_scripts_without_their_comments() {
    let script = "// Title\n// secret\nnode A { // secret\n  let x = \"a//b\"\n  caption x\n}";
    let bare = "// Title\n\nnode A {\n  let x = \"a//b\"\n  caption x\n}";
    // A translated title makes a packed link.
    for title in [json!({"en": ""}), json!({"en": "A", "zh": "甲"})] {
        let file = |script: &str| {
            let side = json!({"protocol": "own", "params": {"text": script.replace('x', "y")}});
            let params = json!({"text": script});
            let own = json!({
                "scenario": "own", "title": title, "params": params,
                "requests": [], "beside": [side]
            });
            own.to_string()
        };
        let svg = printed(&["render", "-"], &file(script));
        let payload = image_metadata::payload(svg.as_bytes()).expect("a payload");
        let expected = printed(&["link", "encode", "-"], &file(bare));
        let opened = |link: &str| link::decode(link.trim(), PROTOCOLS).expect(link);
        assert_eq!(opened(&payload), opened(&expected));
    }

    let plot = |script| {
        let link = printed(&["link", "encode", "-"], script);
        let (_, text) = link.split_once("text=").expect("a script");
        let text = text.split('&').next().unwrap_or_default();
        let experiment = format!("own?text={text}&q=none&runs=2&measure=messages");
        image_metadata::payload(&splitbrain(&["render", &experiment], "").stdout).expect("a link")
    };
    assert_eq!(plot(script), plot(bare));
}

#[test]
fn a_printed_counterexample_has_its_notes_and_its_labelled_steps() {
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/designs/edges/objects.sb");
    let report = splitbrain(&["check", script], "");
    let report = String::from_utf8_lossy(&report.stdout);
    let link = report.split('\'').nth(1).expect("a link");
    assert!(!link::decode(link, PROTOCOLS).expect("a run").scenario.story.notes.is_empty());
    let svg = printed(&["render", link], "");
    for text in ["dead timer fires", "stored = false", "✗", "line-through"] {
        assert!(svg.contains(text), "{text}");
    }
    assert!(svg.contains("crashes"));
}

#[test]
fn a_request_has_its_name_and_its_value_apart() {
    let script =
        "node A { let x = none; on request propose(value) { x = value } }\nask A propose(\"blue\")";
    assert!(printed(&["render", "-"], script).contains(">propose “blue”<"));
}

#[test]
fn a_message_has_no_effect_only_if_it_changes_nothing_at_all() {
    let has_no_effect = |handler: &str| {
        let long = "x".repeat(300);
        let script = format!(
            "node A {{ on request {{ send Hi() to B }} }}
             node B {{
               let count = 0, items = [\"{long}\"]
               on Hi() {{ {handler} }}
               timer later(900) {{ }}
             }}
             ask A"
        );
        printed(&["render", "-"], &script).contains(">no effect<")
    };
    assert!(has_no_effect("") && has_no_effect("count = 0"));
    for handler in ["count = 1", "start later", "items.push(1)"] {
        assert!(!has_no_effect(handler), "{handler}");
    }
}

#[test]
fn a_diagram_names_the_rules_that_are_off() {
    let diagram = |link| printed(&["render", link], "");
    assert!(diagram("paxos.late?promise=break").contains("The rule “Honor promises” is off."));
    assert!(!diagram("paxos.late").contains("The rule “"));
}

#[test]
fn only_a_poor_hash_function_is_a_changed_rule() {
    let is_changed = |hash: &str| {
        let link = format!("ring.first?hash={hash}");
        printed(&["render", &link, "--view", "spacetime"], "").contains("is set to")
    };
    assert!(is_changed("poor"));
    for hash in ["md5", "sha1", "xxh64", "murmur3"] {
        assert!(!is_changed(hash), "{hash}");
    }
}

#[test]
fn the_reason_for_a_loss_stands_once_in_the_margin() {
    let scenario = "scenario commit n=2\nC1: transfer 150 from Checking to Savings";
    let svg = printed(&["render", "-"], scenario);
    let texts = crate::cli::timeline::texts(&svg).join(" ");
    assert_eq!(texts.matches("insufficient").count(), 1, "{texts}");
}

#[test]
fn two_messages_on_one_way_have_two_arrows() {
    let script = "node A { on start { send Hi() to B; send Hi() to B } }\nnode B { on Hi() { } }\nnetwork delay 10..10";
    assert_eq!(printed(&["render", "-"], script).matches(">Hi<").count(), 2);
    let svg = printed(&["render", "-", "--axis", "time"], script);
    let paths = svg.split(" d=\"").filter_map(|rest| rest.split('"').next());
    let is_curve = |path: &&str| path.matches('M').count() == 1 && path.matches('L').count() == 8;
    assert_eq!(paths.filter(is_curve).count(), 1, "one is curved");
}

#[test]
fn an_image_shows_the_view_of_its_link() {
    let image = |link| printed(&["render", link, "--view", "player"], "");
    assert!(image("?view=table#ring.classic").contains("peak / mean"));
    assert!(image("?view=table&t=30#paxos.crash").contains("deliver P1→A1"));
    assert!(printed(&["render", "?view=spacetime#ring.join"], "").contains(">Transfer "));
}

#[test]
fn heartbeats_are_drawn_when_asked_for() {
    let lines = |more: &[&str]| {
        printed(&[&["render", "raft.partition"], more].concat(), "").matches('M').count()
    };
    assert!(lines(&[]) < lines(&["--show", "heartbeats"]));
    assert!(lines(&[]) < lines(&["--show", "prevotes"]));
    let to_scale = |parts| lines(&["--axis", "time", "--show", parts]);
    assert!(to_scale("heartbeats") < to_scale("heartbeats,prevotes"));
}

#[test]
fn one_command_renders_the_posters_of_both_themes() {
    let name = format!("{}/poster", env!("CARGO_TARGET_TMPDIR"));
    let picture = ["render", "paxos.duel", "--at", "60"];
    let posters = ["--theme", "both", "-o", &format!("{name}.svg")];
    assert_eq!(printed(&[&picture[..], &posters[..]].concat(), ""), "");
    for (theme, file) in [("light", "poster.svg"), ("dark", "poster-dark.svg")] {
        let file = format!("{}/{file}", env!("CARGO_TARGET_TMPDIR"));
        let alone = printed(&[&picture[..], &["--theme", theme]].concat(), "");
        assert_eq!(fs::read_to_string(file).expect("a poster"), alone, "{theme}");
    }
    assert!(refused(&["render", "paxos.duel", "--theme", "both"], "").contains("-o"));
}

#[test]
fn a_picture_is_run_like_its_link() {
    let svg = printed(&["render", "paxos.crash?adopt=ignore"], "");
    assert_eq!(printed(&["run", "-"], &svg), printed(&["run", "paxos.crash?adopt=ignore"], ""));
    assert_eq!(
        refused(&["run", "-"], "<svg/>"),
        "standard input is a picture with no embedded link"
    );
}

fn player(arguments: &[&str]) -> String {
    let svg = printed(&[&["render", "--view", "player"], arguments].concat(), "");
    elements(&svg);
    svg
}

/// The words of a picture, without the breaks of its lines.
fn words(svg: &str) -> String {
    let svg = svg.replace("</tspan></text>", "</text>").replace("</tspan>", "</text>");
    let texts = svg.split("</text>").filter_map(|before| before.rsplit('>').next());
    texts.collect::<Vec<_>>().join(" ")
}

#[test]
fn without_a_time_the_player_shows_the_last_note_before_the_violation() {
    let told = words(&player(&["paxos.crash?adopt=ignore"]));
    assert!(!told.contains("Agreement violated") && !told.contains(" 0 ms"), "{told}");
    let end = words(&player(&["paxos.crash?adopt=ignore", "--at", "1s"]));
    assert!(end.contains("✗ Stability violated at"), "{end}");
}

#[test]
fn without_a_violation_it_shows_the_answer_or_else_the_last_note() {
    for (link, said) in [
        ("raft?until=900&f=300c2", "survives: S2, which now leads, has it."),
        ("raft.first?until=1220&f=300c2", "election timeout fires"),
    ] {
        let told = words(&player(&[link]));
        assert!(told.contains(said), "{told}");
    }
    let last = open("paxos.peace").story.notes.last().expect("notes").text.en.clone();
    assert!(words(&player(&["paxos.peace"])).contains(&last));
}

#[test]
fn an_animation_with_two_notes_has_only_those_and_loops_within_40_seconds() {
    for (name, written, generated) in [
        ("stale-leader", "stuck on two", "election timeout fires"),
        ("lost-vote", "No money moved", "R1 aborts"),
    ] {
        let file = format!("{}/tests/figures/{name}.scenario", env!("CARGO_MANIFEST_DIR"));
        let svg = printed(&["render", &file, "--animate"], "");
        let told = words(&svg);
        assert!(told.contains(written) && !told.contains(generated), "{told}");
        let (before, _) = svg.split_once("ms step-end").expect("an animation");
        let loop_ms: u32 = before.rsplit(' ').next().and_then(|ms| ms.parse().ok()).expect("ms");
        assert!((15_000..=40_000).contains(&loop_ms), "{name}: {loop_ms}");
    }
}

#[test]
fn an_image_at_a_note_has_its_messages_as_named_arrows() {
    let told = words(&printed(&["render", "paxos.first", "--view", "cluster", "--at", "21"], ""));
    assert_eq!(told.matches("Promise 1·P1").count(), 3, "{told}");
}

#[test]
fn nobody_is_blocked_while_the_decision_is_on_its_way_and_no_unsent_request_is_counted() {
    let drawn = |name: &str, view: &str| {
        let file = format!("{}/tests/figures/{name}.scenario", env!("CARGO_MANIFEST_DIR"));
        words(&printed(&["render", &file, "--view", view], ""))
    };
    for view in ["spacetime", "cluster"] {
        assert!(!drawn("commit-under-way", view).contains("blocked"), "{view}");
        let told = drawn("crash-before-sending", view);
        assert!(told.contains("blocked") && !told.contains("acks"), "{view}: {told}");
    }
}

#[test]
fn the_player_follows_the_display_options_of_its_link() {
    let shown = |query: &str| player(&[&format!("https://example.org/?{query}#paxos.crash")]);
    assert!(words(&shown("step=1")).ends_with(" 0 ms \n"));
    assert!(!words(&shown("ui=diagram")).contains(" ms"));
    assert_ne!(shown("view=spacetime"), shown(""));
    assert_eq!(shown("t=soon&view=none&utm_source=x"), shown(""));
}

#[test]
fn a_player_names_the_rules_that_are_off_and_the_sides_of_a_comparison() {
    assert!(words(&player(&["paxos.duel"])).contains("“Randomized backoff” is off"));
    assert!(words(&player(&["ring.racks"])).contains("is set to “in distinct racks”"));
    let sides = words(&player(&["commit.blocked?beside=threephase"]));
    assert!(sides.contains("Two-phase commit") && sides.contains("Three-phase commit"), "{sides}");
}

#[test]
fn many_sides_are_rows_with_their_verdicts() {
    for width in ["720", "360"] {
        let rows = words(&player(&["backup.partition", "--at", "800", "--width", width]));
        for said in ["Asynchronous backup", "Majority backup", "Linearizable"] {
            assert!(rows.contains(said), "{said} in {rows}");
        }
    }
}

#[test]
fn the_note_of_an_experiment_is_its_result() {
    let link = "raft?q=none&runs=20&vary=spread-20-150";
    assert!(words(&player(&[link])).contains("spread=150 has the lowest median"));
}

mod thorough {
    use super::*;

    #[test]
    fn every_story_has_a_player_with_a_note_in_any_size() {
        let sizes = [(720, None), (360, None), (200, Some(120)), (1_600, Some(300))];
        for (index, entry) in catalog::entries().enumerate() {
            let scenario = catalog::built_in(entry.id).expect("a story");
            let has_notes = !scenario.story.notes.is_empty();
            let sides = finished_sides(&scenario);
            let subject = Run::new(scenario, sides).expect("a run");
            let (width, height) = sizes[index % sizes.len()];
            let lang = LANGS[index / sizes.len() % LANGS.len()];
            let options =
                Options { view: Some(View::Player), width, height, lang, ..Options::default() };
            let picture = subject.draw(&options).expect(entry.id);
            elements(&picture.svg);
            assert_eq!(picture.size().0, width, "{}", entry.id);
            assert!(
                !picture.svg.contains("NaN") && !picture.svg.contains("=\"-inf"),
                "{}",
                entry.id
            );
            assert!(!has_notes || !picture.description.is_empty(), "{}", entry.id);
        }
    }

    #[test]
    fn the_player_has_the_picture_the_logs_and_the_note_of_the_links_time() {
        let svg = player(&["https://example.org/?t=720#raft.figure8"]);
        for part in ["Crashed", "committed", "y=3", "Then S5 restarts", "violated at", "720 ms"] {
            assert!(words(&svg).contains(part), "{part}: {}", words(&svg));
        }
        assert_eq!(svg, player(&["raft.figure8", "--at", "720"]));
        assert_eq!(svg, player(&["https://example.org/?t=5#raft.figure8", "--at", "720"]));
        assert!(words(&player(&["paxos.crash"])).contains("Promised"));
    }

    #[test]
    fn a_change_of_members_is_whole_in_the_logs() {
        for width in ["360", "720"] {
            let svg = printed(&["render", "raft.joint", "--animate", "--width", width], "");
            let told = words(&svg);
            assert!(told.contains("{S1 S2 S3} and {S4 S5 S6}"), "{width}");
            let mut labels = svg.split(['<', '>']);
            assert_eq!(labels.find(|label| label.starts_with("{S") && label.ends_with('…')), None);
        }
    }

    #[test]
    fn an_animation_starts_at_the_key_moment_and_moves_between_its_notes() {
        let svg = printed(&["render", "paxos.crash", "--animate"], "");
        let first = svg.split("<g id=\"frame1-").next().expect("a frame");
        assert_eq!(words(first).trim(), words(&player(&["paxos.crash"])).trim());
        let rule = svg.split("animation:frame0-").nth(1).and_then(|rest| rest.split(' ').nth(1));
        let total_ms = rule.and_then(|duration| duration.strip_suffix("ms"));
        let total_ms: usize = total_ms.and_then(|ms| ms.parse().ok()).expect("a duration");
        assert!(total_ms > 30_000, "{total_ms}");
        assert!(svg.matches("@keyframes").count() > 4 * open("paxos.crash").story.notes.len());
    }

    #[test]
    fn an_animation_has_every_note_and_no_script() {
        let svg = printed(&["render", "paxos.crash", "--animate"], "");
        elements(&svg);
        for note in &open("paxos.crash").story.notes {
            assert!(words(&svg).contains(&note.text.en), "{}", note.text.en);
        }
        let ids: Vec<&str> =
            svg.split(" id=\"").skip(1).filter_map(|it| it.split('"').next()).collect();
        assert_eq!(ids.iter().collect::<BTreeSet<_>>().len(), ids.len());
        let used = svg.split("url(#").skip(1).filter_map(|rest| rest.split(')').next());
        assert!(used.into_iter().all(|id| ids.contains(&id)));
        assert!(svg.contains("prefers-reduced-motion") && !svg.contains("<script"));
        assert_eq!(printed(&["run", "-"], &svg), printed(&["run", "paxos.crash"], ""));
        assert!(
            refused(&["render", "paxos", "--animate", "--view", "cluster"], "").contains("player")
        );
    }
}
