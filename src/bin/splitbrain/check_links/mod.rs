//! The command `check-links`: checks whether links in documentation still show the runs they were
//! made from.

mod fences;
mod files;
mod finder;
mod html;
mod markdown;
mod rst;

use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::path::PathBuf;

use clap::Args;
use splitbrain::catalog;
use splitbrain::check::model_check::details::Caution;
use splitbrain::presentation::comparison::Played;
use splitbrain::scenario::scenario::Scenario;
use splitbrain::scenario::text::{Diagnostic, header};
use splitbrain_mermaid::detect::is_mermaid;
use splitbrain_render::run::{mismatch, text_error};
use splitbrain_renderer::input::{InputKind, classify};
use splitbrain_renderer::open::{Opened, named_file, open_file, open_link};
use splitbrain_steps::Resolved;

use crate::check_links::files::Findings;
use crate::check_links::finder::Found;
use crate::error::{CliError, Outcome, file_error, invalid};
use crate::output::{note, warn};
use crate::printable::shortened;
use crate::progress::Progress;
use crate::simulation::{Snapshots, simulate};
use crate::text_scenario::TextScenario;
use crate::warnings::{idle_faults, late_inputs, unused_by_all, unused_faults, unused_settings};

const EXAMPLES: &str = "\
Examples:
  splitbrain check-links docs/ README.md
  splitbrain check-links docs/ --base https://example.org/splitbrain/";

/// Check that the links in documentation still show the same runs
///
/// Lists the links that no longer open, whose text has an error, or whose run has changed since
/// they were made, and exits with 1 if there are any, or if a file with links can't be read. What
/// a code block or a comment holds is not checked.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct CheckLinksArgs {
    /// Documentation files and directories
    #[arg(value_name = "PATH", required = true)]
    paths: Vec<PathBuf>,
    /// Check exactly the links that start with this URL
    #[arg(long, value_name = "ADDRESS")]
    base: Option<String>,
}

/// A link, with its file and line.
struct Link {
    page: PathBuf,
    line: usize,
    payload: String,
    /// The script or scenario file that a figure names in place of a link.
    file: Option<PathBuf>,
}

impl Link {
    fn new((page, Found { line, payload }): (PathBuf, Found)) -> Link {
        let file = named_file(&payload).map(|file| page.with_file_name("").join(file));
        Link { page, line, payload, file }
    }

    /// The file and the line of this line of the payload, from 1.
    fn place(&self, line: u32) -> String {
        format!("{}:{}", self.page.display(), self.line + line as usize - 1)
    }

    /// Whether it is a block with a scenario's steps.
    fn is_text(&self) -> bool {
        self.payload.ends_with('\n')
    }
}

pub fn check_links(args: &CheckLinksArgs, out: &mut impl Write) -> Result<Outcome, CliError> {
    let progress = Progress::start("Checking links");
    let Findings { links, unreadable, .. } = files::find(&args.paths, args.base.as_deref())?;
    let links = Vec::from_iter(links.into_iter().map(Link::new));
    let total = links.len();
    let mut results = BTreeMap::new();
    let mut broken = Vec::new();
    for (index, link) in links.iter().enumerate() {
        progress.set(|| format!("{} of {total}: {}", index + 1, link.place(1)));
        if link.is_text() {
            broken.extend(check_text(link).err().map(|it| (link, it.line, it.message.en)));
            continue;
        }
        let result = results.entry((&link.payload, &link.file)).or_insert_with(|| check(link));
        broken.extend(result.as_ref().err().map(|error| (link, 1, error.to_string())));
    }
    drop(progress);
    for (link, line, error) in &broken {
        let content = link.payload.lines().nth(*line as usize - 1).unwrap_or_default();
        let (content, error) = (shortened(content.trim()), shortened(error));
        writeln!(out, "{}: {content}\n    {error}", link.place(*line))?;
    }
    for (path, invalid) in &unreadable {
        let (file, why) = (path.display(), invalid.refusal("").en);
        writeln!(out, "{file}:{}: not checked\n    {why}", invalid.line)?;
    }

    let unread = match unreadable.len() {
        0 => String::new(),
        1 => String::from(", 1 file not read"),
        count => format!(", {count} files not read"),
    };
    writeln!(out, "{total} links, {} broken{unread}", broken.len())?;
    if broken.is_empty() && unreadable.is_empty() {
        return Ok(Outcome::Success);
    }
    warn(Some(format!("{} of {total} links are broken{unread}", broken.len())), out)?;
    Ok(Outcome::Failure)
}

fn check_text(link: &Link) -> Result<(), Diagnostic> {
    if is_mermaid(&link.payload) {
        return splitbrain_mermaid::parse(&link.payload).error.map_or(Ok(()), Err);
    }
    let path = link.page.to_string_lossy();
    for warning in resolve(&TextScenario { path: &path, text: &link.payload, keys: "" })? {
        note(format!("{}: {}", link.place(warning.line), warning.message.en));
    }
    Ok(())
}

/// Returns the warnings of a text. A run that contradicts an `expect` line is an error here.
fn resolve(text: &TextScenario) -> Result<Vec<Diagnostic>, Diagnostic> {
    let Resolved { scenario, mut warnings, unmet, .. } = text.resolve_whole(&Ok)?;
    let name = header(text.text)?.name;
    warnings.extend(unused_settings(&scenario).into_iter().map(|it| name.error(it.text)));
    unmet.into_iter().next().map_or(Ok(warnings), Err)
}

/// The warnings about the runs of a link. One that changes a story's rule is often meant to show
/// that the story's faults then find nothing.
fn warnings_of(scenario: &Scenario, sides: &[Played]) -> Vec<Caution> {
    let story = scenario.base.and_then(catalog::built_in);
    let mut idle = idle_faults(sides);
    idle.retain(|at, _| story.as_ref().is_none_or(|it| !it.faults.contains(&scenario.faults[*at])));

    let mut warnings = [late_inputs(sides), unused_by_all(sides)].concat();
    warnings.extend(unused_faults(idle.into_values()));
    warnings
}

fn check(link @ Link { payload, file, .. }: &Link) -> Result<(), CliError> {
    let place = link.place(1);
    let opened = match file {
        Some(file) => {
            let (path, bytes) = (file.to_string_lossy(), fs::read(file).map_err(file_error(file))?);
            if let InputKind::Steps(text) = classify(&path, &bytes) {
                let keys = payload.split_once('?').unwrap_or_default().1;
                let warnings = resolve(&TextScenario { path: &path, text: &text, keys });
                let warnings = warnings.map_err(|error| invalid(format!("{path}:{error}")))?;
                warnings.iter().for_each(|warning| note(format!("{path}:{warning}")));
                return Ok(());
            }
            open_file(payload, &bytes)
        }
        None => open_link(payload),
    };
    match opened.map_err(invalid)? {
        Opened::Run(decoded) => {
            if let Some(error) = text_error(payload, &decoded.scenario) {
                return Err(invalid(error));
            }
            let sides = simulate(&decoded.scenario, Snapshots::Few, &Progress::hidden())?;
            let warnings = warnings_of(&decoded.scenario, &sides);
            warnings.iter().for_each(|it| note(format!("{place}: {}", it.text.en)));
            let warning =
                decoded.provenance.and_then(|made| mismatch(made, &decoded.scenario, &sides));
            warning.map_or(Ok(()), |warning| Err(invalid(warning)))
        }
        Opened::Trace(link, options) => link.source.read_with(&options).map(drop).map_err(invalid),
        // An experiment's link has no hash, and a test's run can't be checked without its module.
        Opened::Diagram(_) | Opened::Experiment(_) | Opened::Page => Ok(()),
    }
}
