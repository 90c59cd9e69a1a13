//! What every line of the catalog and every entry of the gallery must keep to.

use std::collections::BTreeSet;

use splitbrain_base::lang::Lang;
use splitbrain_catalog::{self as catalog, PROTOCOLS};
use splitbrain_presentation::player::PropertyText;
use splitbrain_protocols::listing::COURSE;
use splitbrain_scenario::link::KERNEL_KEYS;
use splitbrain_scenario::validate;
use splitbrain_sim::params::{ParamKind, Params};
use splitbrain_sim::protocol::PropertyKind;

#[test]
fn entries_are_well_formed_and_told_in_both_languages() {
    for entry in catalog::entries() {
        let scenario = (entry.make)();
        validate::well_formed(&scenario, PROTOCOLS).unwrap_or_else(|e| panic!("{}: {e}", entry.id));
        assert_eq!((scenario.base, scenario.protocol), (Some(entry.id), entry.protocol));
        let word = entry.id.strip_prefix(&format!("{}.", entry.protocol)).unwrap_or_default();
        assert!(
            !word.is_empty() && word.chars().all(|c| matches!(c, 'a'..='z' | '0'..='9')),
            "{}",
            entry.id
        );
        let story = &scenario.story;
        let notes = Vec::from_iter(story.notes.iter().flat_map(|note| note.spelled_out()));
        let notes = notes.iter().map(|note| &note.text);
        // What to try in an exercise is its question, which stands in the script. A lesson of the
        // course has its prediction instead.
        let is_lesson = COURSE.iter().any(|part| part.lessons.contains(&entry.id));
        let try_this = (!entry.is_exercise && !is_lesson).then_some(&story.try_this);
        for prose in [&story.title, &story.summary].into_iter().chain(try_this).chain(notes) {
            assert!(!prose.en.is_empty() && !prose.zh.is_empty(), "{}: {prose:?}", entry.id);
        }
        assert!(!story.notes.is_empty(), "{} has no notes", entry.id);
    }
}

#[test]
fn protocols_fit_into_links() {
    for info in PROTOCOLS {
        let scenario = (info.plain)();
        validate::well_formed(&scenario, PROTOCOLS).unwrap_or_else(|e| panic!("{}: {e}", info.id));
        assert_eq!((scenario.protocol, scenario.base), (info.id, None));
        let mut keys: BTreeSet<&str> = KERNEL_KEYS.iter().copied().collect();
        for spec in info.specs {
            let (key, first) = (spec.key, spec.key.chars().next());
            assert!(keys.insert(key), "{key} is taken");
            assert!(first.is_some_and(|c| c.is_ascii_lowercase()), "{key}");
            assert!(fits(key), "{key}");
            assert!(spec.check(spec.default).is_ok(), "{key}: default {}", spec.default);
            if let ParamKind::Choice(choices) = spec.kind {
                assert!(choices.iter().all(|choice| fits(choice)), "{key}: {choices:?}");
            }
        }
        let names = (info.names)(&Params::default()).expect(info.id);
        let distinct: BTreeSet<&String> = names.iter().collect();
        assert_eq!(distinct.len(), names.len(), "{}: {names:?}", info.id);
        assert!(names.iter().all(|name| name.chars().all(|c| c.is_ascii_alphanumeric())));
        catalog::open(&scenario).unwrap_or_else(|e| panic!("{}: {e}", info.id));
    }
}

/// A protocol that reads a parameter by a key that it does not have, or that knows no meaning for
/// one of its values, panics here and not on the page.
#[test]
fn every_value_of_every_parameter_is_read() {
    for info in PROTOCOLS {
        for spec in info.specs {
            let values: Vec<String> = match spec.kind {
                ParamKind::Choice(values) => values.iter().map(|value| value.to_string()).collect(),
                ParamKind::Number { min, max } => vec![min.to_string(), max.to_string()],
                ParamKind::Quorum { .. } => vec![String::from("all"), String::from("1")],
                ParamKind::Text => vec![spec.default.to_string()],
            };
            for value in values {
                let mut params = Params::default();
                params.set(info.specs, spec.key, &value).expect("a value of the table");
                // Whether it goes together with the others is the protocol's to say.
                let _ = (info.names)(&params);
            }
        }
    }
}

/// The command line accepts the name of a property and its title, so neither may be another's.
#[test]
fn properties_have_distinct_names_and_the_liveness_goal_is_the_last() {
    for info in PROTOCOLS {
        let player = catalog::open(&(info.plain)()).expect(info.id);
        let properties = &player.cluster().properties;
        for known in properties {
            for name in [known.property.name, known.title(Lang::En)] {
                let called = properties.iter().filter(|other| other.is_called(name));
                assert_eq!(called.count(), 1, "{}: {name}", info.id);
            }
        }
        let is_goal = |known: &PropertyText| known.property.kind == PropertyKind::Liveness;
        let goal = properties.iter().position(is_goal);
        assert_eq!(goal, properties.len().checked_sub(1), "{}: its one liveness goal", info.id);
    }
}

fn fits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit())
}
