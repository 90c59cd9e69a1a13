//! Details of an imported event, and the state of its host.

use std::borrow::Cow;

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_presentation::player::Fact;

use crate::trace::read::states::CHANGES_LISTED_MAX;
use crate::trace::read::{Event, Origin};
use crate::trace::view::{ImportedTracePlayer, LINE_CHARS_MAX, NOTE_CHARS, short};

impl ImportedTracePlayer {
    pub(super) fn details(&self, event: &Event, lang: Lang) -> Vec<String> {
        let mut details = Vec::new();
        if event.line > 0 {
            let (file, line) = self.trace.place(event.line);
            let file = file.map_or_default(|name| format!("{name} "));
            details.push(text!(lang, "{file}line {line}", "{file}第 {line} 行"));
        }
        for (name, value) in &event.fields {
            details.push(format!("{name}: {}", value.trim_end()));
        }
        let describe = |(host, count): &(u16, u64)| {
            format!("{} {count}", self.cluster.nodes[usize::from(*host)].name)
        };
        let clock: Vec<String> = event.clock.iter().map(describe).collect();
        if !clock.is_empty() {
            details.push(format!("{{{}}}", clock.join(", ")));
        }
        details.extend(changes(event, self.trace.origin == Origin::Tlc));
        details
    }

    /// The values to show beside the text of a model checker's step, unless that lists them all.
    pub(super) fn values(&self, event: &Event) -> Vec<String> {
        let has_action = match self.trace.origin {
            Origin::Tlc => true,
            // A state's only field is the variable that names its action.
            Origin::Itf => event.fields.iter().any(|(_, action)| !action.is_empty()),
            _ => return Vec::new(),
        };
        let values: Vec<String> = changes(event, true).collect();
        if has_action || values.len() > CHANGES_LISTED_MAX { values } else { Vec::new() }
    }

    /// The label of an event in a picture: its text and the values that it changes, shortened.
    pub(super) fn label(&self, event: &Event) -> String {
        let text = short(&self.gist(event), NOTE_CHARS);
        match self.values(event) {
            values if values.is_empty() || event.step == 0 => text,
            values => format!("{text} · {}", short(&values.join(", "), NOTE_CHARS)),
        }
    }

    /// The state after an event: for hosts with clocks, the clock and the fields of the event.
    pub(super) fn facts(&self, event: &Event) -> Vec<Fact> {
        if !event.facts.is_empty() {
            let facts = event.facts.iter().map(|fact| Fact {
                label: Cow::Owned(fact.label.clone()),
                label_zh: "",
                value: fact.value.clone(),
                value_zh: String::new(),
                changed: fact.changed,
            });
            return facts.collect();
        }
        let before = event.previous.and_then(|before| self.at(before));
        let was = |host: u16| {
            let clock = before.map_or(&[][..], |before| &before.clock);
            clock.iter().find(|(known, _)| *known == host).map_or(0, |(_, count)| *count)
        };
        let clock = event.clock.iter().map(|(host, count)| Fact {
            label: Cow::Owned(self.cluster.nodes[usize::from(*host)].name.clone()),
            label_zh: "",
            value: count.to_string(),
            value_zh: String::new(),
            changed: *count != was(*host),
        });
        let fields = event.fields.iter().map(|(name, value)| Fact {
            label: Cow::Owned(name.clone()),
            label_zh: "",
            value: short(value, LINE_CHARS_MAX),
            value_zh: String::new(),
            changed: false,
        });
        clock.chain(fields).collect()
    }
}

/// The variables that an event changes. With `has_initial`, the first state changes all of them.
fn changes(event: &Event, has_initial: bool) -> impl Iterator<Item = String> {
    let is_initial = has_initial && event.step == 0;
    let changed = event.facts.iter().filter(move |fact| fact.changed || is_initial);
    changed.map(|fact| match fact.change.as_str() {
        "" => format!("{} = {}", fact.label, fact.value),
        change => format!("{}: {change}", fact.label),
    })
}
