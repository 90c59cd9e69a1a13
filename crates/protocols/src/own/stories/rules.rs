//! The rules of a script, which are switched by rewriting its text.

use splitbrain_base::lang::LocalizedText;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_script::literals::literal;

use crate::own::program::read;
use crate::own::stories::{followed, shown, text};

/// A `rule` of a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rule {
    pub name: String,
    pub title: LocalizedText,
    pub meaning: LocalizedText,
    pub is_on: bool,
    /// Its present value: `true`, `false` or one of `values`. The English text is its spelling.
    pub value: LocalizedText,
    /// The values that it lists, of which the first turns it on; empty if it is true or false.
    pub values: Vec<LocalizedText>,
}

/// Returns the rules of a script. Those that grade an exercise are left out.
pub fn rules(text: &str) -> Vec<Rule> {
    let Ok(program) = read(text) else { return Vec::new() };
    let (rules, end) = (program.script.appearance.rules.iter(), shown(text).len());
    let rules = rules.filter(|rule| rule.range.end as usize <= end).map(|rule| {
        let [title, meaning] = program.title_and_description(&rule.text);
        let translated = |value: &String| program.translated(value.clone());
        let value = translated(&rule.value);
        let values = rule.values.iter().map(translated).collect();
        Rule { name: rule.name.clone(), title, meaning, is_on: rule.is_on, value, values }
    });
    rules.collect()
}

/// Turns these rules of the scenario's script off, and all others on. A rule that lists its
/// values is turned off by the second.
pub fn switch(scenario: &mut Scenario, off: &[&str]) {
    let mut changed = text(scenario).to_string();
    let Ok(program) = read(&changed) else { return };
    for rule in program.script.appearance.rules.iter().rev() {
        let is_off = off.contains(&rule.name.as_str());
        let listed = rule.values.get(usize::from(is_off));
        let value = listed.map_or_else(|| (!is_off).to_string(), |value| literal(value));
        changed.replace_range(rule.range.start as usize..rule.range.end as usize, &value);
    }
    if let Ok(changed) = followed(scenario, &changed) {
        *scenario = changed;
    }
}

/// Whether a script adds marks or the words of its messages to the space-time diagram.
pub fn annotates_diagram(scenario: &Scenario) -> bool {
    read(text(scenario)).is_ok_and(|program| {
        let declared = &program.script.appearance.shown;
        declared.has_marks || !declared.messages.is_empty()
    })
}

/// Whether a script is shown like a built-in protocol, with its table in place of its text.
pub fn is_lesson(text: &str) -> bool {
    read(text).is_ok_and(|it| it.script.appearance.table.is_some() && it.script.exercise.is_none())
}
