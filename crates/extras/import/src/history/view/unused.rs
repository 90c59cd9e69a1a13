//! The options that a history was checked with in vain.

use crate::history::read::unread::is_same_name;
use crate::history::read::{Form, Omitted, Operation};
use crate::history::view::ImportedHistory;
use crate::history::view::model::Model;

/// The options that had nothing to apply to, each with words that follow “has no effect”.
pub fn unused_options(judged: &ImportedHistory) -> Vec<(String, &'static str)> {
    let (source, choices) = (judged.source(), &judged.setup.choices);
    let options = &source.options;
    let is_failed_cas = |it: &Operation| it.function == "cas" && it.output == Form::Bool(false);
    let ignores = source.left_out.iter().any(|it| matches!(it.what, Omitted::Responses(_)));
    let mut initials =
        judged.keys.iter().map(|key| choices.initial_of(&judged.history, key.name.as_ref()));

    let flags = [
        ("--lock-owner", options.lock_has_owner && judged.model != Model::Lock, "without a lock"),
        (
            "--allow-negative",
            options.allows_negative && judged.model != Model::Bank,
            "without a bank",
        ),
        (
            "--cas-tells",
            choices.failed_cas_found_another
                && !judged.history.operations.iter().any(is_failed_cas),
            "without a failed compare-and-set",
        ),
        (
            "--ignore-responses",
            options.ignore_responses && !ignores,
            "without a response to ignore",
        ),
        ("--empty", options.empty.is_some() && !source.has_empty, "without such a result"),
        (
            "--initial",
            choices.initial != Form::Nil && initials.all(|it| *it != choices.initial),
            "when the file states the initial values",
        ),
    ];
    let flags = flags.into_iter().filter(|(_, is_unused, _)| *is_unused);
    let mut unused = Vec::from_iter(flags.map(|(name, _, why)| (name.to_string(), why)));

    for (index, (own, function)) in options.functions.iter().enumerate() {
        if !source.renamed.contains(&index) {
            unused.push((format!("--function {own}={function}"), "without such a function"));
        }
    }

    for name in &options.ignored_fields {
        let mut fields = source.left_out.iter().filter_map(|it| match &it.what {
            Omitted::Field(field) => Some(field),
            _ => None,
        });
        if !fields.any(|field| is_same_name(field, name)) {
            unused.push((format!("--ignore-field {name}"), "without such an unread field"));
        }
    }
    unused
}
