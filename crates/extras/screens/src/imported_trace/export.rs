//! Exports a trace as the command line does: all of it, and not the window that the page shows.

use splitbrain_base::lang::LocalizedText;
use splitbrain_import::trace::read::TraceLink;
use splitbrain_page::features::notices::problems::sentence;
use splitbrain_page::features::sharing::exports::check_length;
use splitbrain_presentation::export::Format;
use splitbrain_presentation::player::Player;
use splitbrain_renderer::trace::{self, Purpose};

use crate::imported_trace::state::ImportedTrace;

pub fn export(opened: &ImportedTrace, format: Format) -> Result<String, LocalizedText> {
    let reading = opened.source.read_with(&opened.options).map_err(|it| sentence(&it.message()))?;
    let mut link = TraceLink { from: 0, ..opened.linked() };
    // The page filters nothing by a search that is invalid.
    if opened.search.problem.is_some() {
        link.find.clear();
    }
    let player = trace::player(&link, reading, Purpose::of_export(format))
        .map_err(|why| LocalizedText::new(why.clone(), why))?;

    check_length(format, player.event_count(), || arguments(opened))?;
    Ok(format.write(&player, 0..u32::MAX))
}

/// The files and flags with which the command line reads the trace as the page has.
fn arguments(ImportedTrace { source, options, whole, .. }: &ImportedTrace) -> String {
    let mut words = Vec::from_iter(source.files.iter().map(|file| file.name.clone()));
    if words.is_empty() {
        words.push(if source.name.is_empty() { "FILE".to_string() } else { source.name.clone() });
    }

    let mut flags = Vec::from_iter(options.iter().map(|(setting, value)| (setting.name(), value)));
    if let Some(rule) = &source.rule {
        flags.extend([("pattern", &*rule.expression), ("delimiter", &*rule.delimiter)]);
    }
    if let Some(part) = &source.part {
        flags.push((if whole.origin.has_states() { "host" } else { "execution" }, part));
    }
    for (name, value) in flags.into_iter().filter(|(_, value)| !value.is_empty()) {
        words.push(format!("--{name}={value}"));
    }

    // Only a NUL can't be quoted.
    shlex::try_join(words.iter().map(String::as_str)).unwrap_or_else(|_| "FILE".to_string())
}
