//! Reads a scenario that is written as text, with the script that it names.

use std::path::Path;

use splitbrain::catalog::PROTOCOLS;
use splitbrain::check::model_check::details::Caution;
use splitbrain::lang::LocalizedText;
use splitbrain::scenario::link::{self, Decoded};
use splitbrain::scenario::settings::settings_between;
use splitbrain::scenario::text;
use splitbrain::scenario::text::{BYTES_MAX, Diagnostic};
use splitbrain_experiment_runs::asks_for_experiment;
use splitbrain_steps::{Resolved, Source};

use crate::error::{CliError, invalid};
use crate::input::{label, read_text};
use crate::output::note;
use crate::warnings::{self, warning};

/// Applies a command's options to a scenario.
pub type Change<'a> = &'a dyn Fn(Decoded) -> Result<Decoded, CliError>;

pub struct TextScenario<'a> {
    /// The file that has the text, or `-`. A script is named relative to it.
    pub path: &'a str,
    pub text: &'a str,
    /// The pairs after the name of the file.
    pub keys: &'a str,
}

impl TextScenario<'_> {
    /// Resolves the steps. `change` goes first, because another seed has other times.
    pub fn resolve(&self, change: Change) -> Result<Resolved, Diagnostic> {
        let name = text::header(self.text)?.name;
        let in_header = |error: CliError| name.error(LocalizedText::same(error));
        let script = self.script().map_err(in_header)?;
        let source = Source { text: self.text, script: script.as_deref(), keys: self.keys };
        let base = splitbrain_steps::base(source)?;
        let changed = change(Decoded { scenario: base.clone(), provenance: None });
        let changes = settings_between(&base, &changed.map_err(in_header)?.scenario, PROTOCOLS);
        let keys = format!("{}&{}", self.keys, changes.join("&"));
        splitbrain_steps::resolve(Source { keys: &keys, ..source }).map_err(|failure| failure.error)
    }

    /// The script that the first line names, if any.
    fn script(&self) -> Result<Option<String>, CliError> {
        let script = text::script_file(self.text).map(|file| {
            read_text(&Path::new(self.path).with_file_name(file).to_string_lossy(), BYTES_MAX)
        });
        script.transpose()
    }

    /// The link of the experiment that repeats the steps.
    pub fn experiment_link(&self) -> Result<String, CliError> {
        let script = self.script()?;
        let source = Source { text: self.text, script: script.as_deref(), keys: self.keys };
        repeat(label(self.path), source)
    }

    /// Like [`TextScenario::resolve`], but a step after the end of the run is an error.
    pub fn resolve_whole(&self, change: Change) -> Result<Resolved, Diagnostic> {
        let resolved = self.resolve(change)?;
        resolved.late_step.clone().map_or(Ok(resolved), Err)
    }

    /// The run and its warnings, which name their file and line as an error does.
    pub fn read(&self, change: Change) -> Result<(Decoded, Vec<Caution>), CliError> {
        let placed = |diagnostic| format!("{}:{diagnostic}", label(self.path));
        let resolved = self.resolve(change).map_err(|error| invalid(placed(error)))?;
        let warnings = resolved.warnings.into_iter().map(|it| {
            let id = if resolved.late_step.as_ref() == Some(&it) {
                LATE_STEP
            } else if resolved.untested.as_ref() == Some(&it) {
                NOTHING_CHECKED
            } else {
                STEP_WARNING
            };
            warning(id, placed(it))
        });
        Ok((Decoded { scenario: resolved.scenario, provenance: None }, warnings.collect()))
    }

    /// The payload of the link of the run, or of the experiment that the keys ask for. It prints
    /// the warnings.
    pub fn link(&self) -> Result<String, CliError> {
        if asks_for_experiment(self.keys) {
            return self.experiment_link();
        }
        let (run, cautions) = self.read(&Ok)?;
        warnings::print(&cautions);
        link::encode(&run.scenario, None, PROTOCOLS).map_err(invalid)
    }
}

/// Returns the link of the experiment that repeats the text in `file`, and prints its notes.
pub fn repeat(file: &str, source: Source) -> Result<String, CliError> {
    let placed = |diagnostic| format!("{file}:{diagnostic}");
    let repetition =
        splitbrain_experiment_runs::repeat(source).map_err(|error| invalid(placed(error)))?;
    repetition.notes.into_iter().map(placed).for_each(note);
    Ok(repetition.link)
}

/// The id of a warning about a step.
pub const STEP_WARNING: &str = "step";
/// The id of the warning about a run that puts no property to the test.
pub const NOTHING_CHECKED: &str = "nothing-checked";
/// The id of the warning about a step after the end of the run, which fails a check.
pub const LATE_STEP: &str = "late-step";
