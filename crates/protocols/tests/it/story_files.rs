//! Story files: the errors of the build script, and what it cannot check without the protocols.

use std::fs;
use std::path::Path;

use splitbrain_catalog::{self as catalog, PROTOCOLS, own_scripts};
use splitbrain_protocol_files::stories::value::{Result, Value};
use splitbrain_protocol_files::stories::{Folder, INDEX, paths_below};
use splitbrain_protocols::listing::{Cue, STORY_CUES};
use splitbrain_scenario::fault_table::FAULTS;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::{constants, registry};
use splitbrain_scenario_testkit::runs::valid;
use splitbrain_sim::params::{ParamSpec, Params};
use splitbrain_sim::request_text::RequestText;
use splitbrain_testkit::repo_path;

/// Checks the names of nodes, which become numbers, and the values that a scenario would drop.
fn check_against_protocol(folder: &Folder) -> Result<()> {
    let info = registry::find(PROTOCOLS, &folder.protocol).expect("a protocol of the catalog");
    for story in &folder.stories {
        let entry = catalog::entry(&format!("{}.{}", info.id, story.name));
        let entry = entry.ok_or(story.file.error("its list is not in `Gallery::ENTRIES`"))?;
        let scenario = (entry.make)();
        let rules = own_scripts::script_of(&scenario).map_or_default(own_scripts::rules);
        let rules: Vec<&str> = rules.iter().map(|rule| rule.name.as_str()).collect();
        check_values(&story.file, info.specs, &rules)?;
        for table in [Some(&story.file), story.file.get("experiment")].into_iter().flatten() {
            check_constants(table, &scenario, info.specs)?;
        }
        if let Some(replace) = story.file.get("experiment").and_then(|table| table.get("replace")) {
            let old = replace.list()?[0].string()?;
            if !own_scripts::text(&scenario).contains(old) {
                return Err(replace.error(format!("the script does not contain {old:?}")));
            }
        }
        check_messages(&story.file, &scenario)?;
        let names = (info.names)(&scenario.params).map_err(|it| story.file.error(it))?;
        if let Some(nodes) = &story.nodes
            && nodes.strings()? != names
        {
            let at = story.file.get("nodes").unwrap_or(&story.file);
            return Err(at.error(format!("expected `nodes = {names:?}`")));
        }
    }
    for (sandbox, _) in folder.topics.as_ref().map_or(Ok(vec![]), |topics| topics.sandboxes())? {
        let scenario = catalog::sandbox(sandbox.require("name")?.string()?).expect("a sandbox");
        check_values(sandbox, info.specs, &[])?;
        check_constants(sandbox, &scenario, info.specs)?;
        let names = (info.names)(&scenario.params).map_err(|error| sandbox.error(error))?;
        let nodes = sandbox.require("nodes")?;
        if nodes.strings()? != names {
            return Err(nodes.error(format!("expected `nodes = {names:?}`")));
        }
    }
    Ok(())
}

fn check_constants(table: &Value, scenario: &Scenario, specs: &[ParamSpec]) -> Result<()> {
    for item in table.get("set").map_or(Ok(&[][..]), Value::table)? {
        constants::set(&mut scenario.clone(), specs, &[(&item.key, &item.setting()?)], &[])
            .map_err(|(_, error)| item.error(error))?;
    }
    Ok(())
}

/// Checks that each item of a note's `messages` is a kind of message or a node, on some side.
fn check_messages(file: &Value, scenario: &Scenario) -> Result<()> {
    let sides = catalog::open_sides(&valid(scenario)).expect("a valid story");
    let mut known = Vec::new();
    for cluster in sides.iter().map(|side| side.player.cluster()) {
        known.extend(cluster.message_kinds.iter().map(|kind| kind.name));
        known.extend(cluster.nodes.iter().map(|node| node.name.as_str()));
    }
    for note in file.get("notes").map_or(Ok(&[][..]), Value::table)? {
        for item in note.get("messages").map_or(Ok(&[][..]), Value::list)? {
            let name = item.string()?.trim_start_matches("from ").trim_start_matches("to ");
            if !known.contains(&name) {
                return Err(item.unknown("message or node", item.string()?, &known));
            }
        }
    }
    Ok(())
}

fn check_values(value: &Value, specs: &[ParamSpec], rules: &[&str]) -> Result<()> {
    for item in value.table().or(value.list()).unwrap_or_default() {
        if value.key == "params" {
            Params::default()
                .set(specs, &item.key, &item.setting()?)
                .map_err(|it| item.error(it))?;
        } else if value.key == "requests" {
            let word = RequestText::new(item.list()?[2].string()?);
            word.ok_or(item.expected("a short word of lower-case letters and digits"))?;
        } else if value.key == "off" && !rules.contains(&item.string()?) {
            return Err(item.unknown("rule", item.string()?, rules));
        } else {
            check_values(item, specs, rules)?;
        }
    }
    Ok(())
}

#[test]
fn stories_name_the_nodes_and_parameters_of_their_protocol() -> Result<()> {
    let mut indexes = paths_below(&repo_path("crates/protocols/src"))?;
    indexes.retain(|path| path.ends_with(INDEX));
    assert!(!indexes.is_empty());
    indexes.iter().try_for_each(|index| check_against_protocol(&Folder::read(index)?))
}

/// Compiles and checks a folder with `duel.toml`, in which `more` starts at line 4.
fn compile(test: &str, listed: &str, more: &str) -> Result<String> {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(test).join("stories");
    let index = "protocol = 'paxos'\nnodes = ['P1', 'P2', 'A1', 'A2', 'A3']\nstories = ";
    let story = "title.en = 'Title'\nsummary.en = 'Summary'\nlesson.chapter = 'paxos'\n";
    fs::create_dir_all(&path).expect("a folder");
    fs::write(path.join("index.toml"), [index, listed].concat()).expect("written");
    fs::write(path.join("duel.toml"), [story, more].concat()).expect("written");
    let folder = Folder::read(&path.join("index.toml"))?;
    let code = folder.compile()?;
    check_against_protocol(&folder).map(|()| code)
}

#[test]
fn a_mistake_in_a_story_is_reported_with_file_line_and_cause() {
    let cases = [
        ("seed = 1\nseed = 2", "5: duplicate key"),
        ("until = 5", "4: unknown key \"until\" (known: title, "),
        ("until_ms = -5", "4: expected a whole number"),
        ("until_ms = 99999999999999999999", "4: expected a whole number"),
        ("faults = [\n[1, 'crash P1'],\n[2, 'crash P9']]", "6: \"P9\" is not in `nodes`"),
        ("faults = [[1, 'kill P1']]", "4: unknown fault \"kill\""),
        ("faults = [[1, 'crash P1 P2']]", "4: expected \"crash NODE\""),
        ("faults = [[1, 'drop P1 A1 #0']]", "4: expected \"drop FROM TO #N\""),
        ("faults = [[1, 'slow_node P1 -5ms']]", "4: expected \"slow_node NODE Nms\""),
        ("requests = [[1, 'P1']]", "4: expected [ms, node, word]"),
        ("requests = [[1, 'P1', 'Blue']]", "4: expected a short word"),
        ("network.links = ['P1 A1 5ms']", "4: expected \"FROM -> TO Nms\""),
        ("network.latency_ms.min = 1", "4: expected `max` or `mean`"),
        ("network.lossy_links = [['P1', 'A1']]", "4: expected [from, to, ppm]"),
        ("[experiment]\nquestion.en = 'A'\nreplace = ['a', 'b']", "6: `replace` is for scripts"),
        ("extends = 'duel'", "4: expected a story that comes earlier"),
        ("script = 'none.sb'", "4: there is no script"),
        ("off = ['adopt']", "4: `off` is for scripts"),
        ("set.adopt = false", "4: `set` is for scripts"),
        ("lesson.safety = 'A'\nlesson.liveness = 'B'", "5: `liveness` excludes `safety`"),
        ("[notes]\nsoon.en = 'A'", "5: \"soon\" is not a time"),
        ("[notes]\n5 = 'A'", "5: write a text as `5.en`"),
        ("[notes]\n5.zh = '甲'", "5: `en` is missing"),
        ("[experiment]\nquestion.en = 'A'", "4: the experiment changes nothing"),
        ("params.backof = 'fixed'", "4: unknown parameter \"backof\""),
        ("compared_with = [{ params.n = 0 }]", "4: n is \"0\", expected"),
        ("nodes = ['P2', 'P1']", "4: expected `nodes = [\"P1\", \"P2\", \"A1\""),
    ];
    for (more, expected) in cases {
        let error = compile("story-mistakes", "['duel']", more).expect_err(more);
        assert!(error.contains(&format!("duel.toml:{expected}")), "{more}: {error}");
    }
}

#[test]
fn the_index_lists_each_file_once() {
    for (listed, expected) in [
        ("[]", "duel.toml:1: not listed"),
        ("['duel',\n'other']", "index.toml:4: there is no file other.toml"),
        ("['duel', 'more/duel']", "index.toml:3: two stories are named \"duel\""),
        ("['my-duel']", "index.toml:3: \"my-duel\" must consist of"),
    ] {
        let error = compile("story-index", listed, "").expect_err(listed);
        assert!(error.contains(expected), "{listed}: {error}");
    }
}

#[test]
fn notes_are_sorted_by_time_and_fall_back_to_english() {
    let notes = "[notes]\n10b.en = 'C'\n10.en = 'B'\n9.en = 'A'\n9.zh = '甲'";
    let code = compile("story-notes", "['duel']", notes).expect("a story");
    assert!(code.contains(r#"[(9, "A", "甲"), (10, "B", "B"), (10, "C", "C")]"#), "{code}");
}

#[test]
fn stories_have_the_faults_of_scenario_files() {
    let error = compile("story-faults", "['duel']", "faults = [[1, '']]").expect_err("no fault");
    let keys: Vec<&str> = FAULTS.iter().map(|spec| spec.key).collect();
    assert!(error.ends_with(&format!("(known: {})", keys.join(", "))), "{error}");
}

#[test]
fn the_keys_of_notes_reach_the_catalog() {
    let cue = |story: &str, note: u8| {
        let cues = STORY_CUES.iter().find(|cues| cues.story == story).expect(story);
        cues.notes.iter().find(|(index, _)| *index == note).expect(story).1
    };
    assert_eq!(cue("paxos.first", 1), Cue { messages: Some(&["Prepare"]), ..Cue::default() });
    assert!(cue("paxos.all", 0).needs_broken_rule);
}
