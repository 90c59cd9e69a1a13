//! The index of the gallery and of the search, which build scripts write from the TOML files, agrees
//! with the protocols as they run.

use std::fs;

use splitbrain_base::lang::Lang;
use splitbrain_catalog::{self as catalog, PROTOCOLS};
use splitbrain_page::features::gallery::incidents::FEATURED;
use splitbrain_page::ui::strings::sentences;
use splitbrain_presentation::notes::reading;
use splitbrain_protocols::listing::{INCIDENTS, STORY_INDEX};
use splitbrain_testkit::repo_path;

/// Seconds in which a typical message arrives between two notes.
const BETWEEN_NOTES: f64 = 1.2;

#[test]
fn the_index_has_every_story_with_its_title_and_duration() {
    let rows = STORY_INDEX.lines().map(|line| Vec::from_iter(line.split('\t')));
    let (topics, stories): (Vec<_>, Vec<_>) = rows.partition(|row| row[1] == "topic");
    assert_eq!(topics.len(), PROTOCOLS.len() + catalog::own_scripts::TOPICS.len());
    assert_eq!(stories.len(), PROTOCOLS.iter().flat_map(|info| info.entries()).count());
    for row in stories {
        let scenario = (catalog::entry(row[0]).expect(row[0]).make)();
        assert_eq!(row[4..], [&scenario.story.title.en, &scenario.story.title.zh]);
        let player = catalog::open(&scenario).expect(row[0]);
        let notes = scenario.story.notes.iter();
        let played: f64 = notes
            .map(|note| reading::seconds(&note.text.en, player.cluster()) + BETWEEN_NOTES)
            .sum();
        let listed: f64 = row[3].parse().expect("seconds");
        assert!((listed - played).abs() <= 0.25 * played, "{}: {listed} s for {played} s", row[0]);
    }
}

#[test]
fn the_search_calls_a_sandbox_as_its_topic_or_its_script_does() {
    let entries = splitbrain_search::entries();
    for sandbox in catalog::sandboxes::sandboxes() {
        let id = format!("{}.sandbox", sandbox.name);
        let entry = entries.iter().find(|entry| entry.id == id).expect(&id);
        let of_script = catalog::open(&(sandbox.start)()).expect(&id).cluster().protocol;
        let name = if sandbox.stories.contains(&sandbox.topic) { entry.context } else { of_script };
        assert_eq!(entry.title.en, format!("{} sandbox", name.en));
        assert_eq!(entry.title.zh.strip_suffix("沙盒").map(str::trim_end), Some(name.zh));
    }
}

#[test]
fn the_front_page_dates_incidents_as_their_stories_do() {
    for incident in FEATURED {
        assert!(INCIDENTS.contains(&incident.story), "{}", incident.story);
        let story = (catalog::entry(incident.story).expect("a story").make)().story;
        let told = format!("{} {}", story.title.en, story.summary.en);
        for word in incident.system.split(' ').chain([incident.year]) {
            assert!(told.contains(word), "{} does not say {word}", incident.story);
        }
    }
}

/// Stories lead to their chapters by addresses that VitePress has to give them.
#[test]
fn the_page_knows_the_addresses_of_chapters() {
    let config = fs::read_to_string(repo_path("docs/.vitepress/config.mjs")).expect("the settings");
    assert!(config.contains("cleanUrls: false"), "addresses end with .html");
    let address = |lang| sentences::chapter("./docs/", "paxos#duels", lang);
    assert_eq!(address(Lang::En), "./docs/paxos.html#duels");
    assert_eq!(address(Lang::Zh), "./docs/zh/paxos.html#duels");
}
