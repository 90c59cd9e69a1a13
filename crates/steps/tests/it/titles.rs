//! A text may name a protocol or a setting by its title, so titles are a stored format.

use splitbrain_catalog::hints::titles;
use splitbrain_steps::vocabulary;
use splitbrain_testkit::repo_path;
use splitbrain_testkit::snapshot::assert_snapshot;

use crate::support::{attempt, resolved};

fn hyphenated(title: &str) -> String {
    let words = title.split(|letter: char| !letter.is_ascii_alphanumeric());
    Vec::from_iter(words.filter(|word| !word.is_empty())).join("-").to_lowercase()
}

/// A title that leaves the golden file has to stay readable under its old spelling.
#[test]
fn every_title_names_what_its_key_does() {
    let mut all = String::new();
    for (id, title) in titles() {
        let (name, by_id) = (hyphenated(title), resolved(&format!("scenario {id} until=1")));
        assert_eq!(resolved(&format!("scenario {name} until=1")).scenario, by_id.scenario, "{id}");
        all += &format!("{id} {name}\n");
        for setting in vocabulary(&by_id.scenario).expect(id).settings {
            let (key, word) = (&setting.key, hyphenated(&setting.meaning.en));
            if word.is_empty() {
                continue;
            }
            let value = setting.values.last().map_or(&setting.value, |last| &last.name);
            let with = |key: &str| {
                let text = format!("scenario {id} until=1 {key}={value}");
                attempt(&text).ok().map(|resolved| resolved.scenario)
            };
            assert_eq!(with(&word), with(key), "{id} {word}");
            all += &format!("  {key} {word}\n");
        }
    }
    assert_snapshot(repo_path("crates/steps/tests/titles.txt"), &all);
}
