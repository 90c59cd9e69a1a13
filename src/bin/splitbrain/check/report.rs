//! Reports of checked runs in the forms that CI systems read.

use std::fmt::Write;

use splitbrain_draw::figure::write;

/// A run that was checked, or a property of a script.
pub struct Checked {
    pub file: String,
    /// Its line in the file, from 1.
    pub line: usize,
    /// The run and what is expected of it.
    pub name: String,
    /// Whether it is a property of a script, and not a run of a list.
    pub is_property: bool,
    pub problem: Option<Problem>,
}

pub struct Problem {
    /// Whether it shows something else than expected. Otherwise it could not be run.
    pub was_run: bool,
    pub text: String,
}

/// A command that makes GitHub show an error beside the line.
/// GitHub Docs, "Workflow commands for GitHub Actions".
pub fn annotation(run: &Checked, problem: &Problem) -> String {
    let text = |text: &str| text.replace('%', "%25").replace('\r', "%0D").replace('\n', "%0A");
    let value = |value: &str| text(value).replace(':', "%3A").replace(',', "%2C");
    let Checked { file, line, name, .. } = run;
    let (file, title) = (value(file), value(name));
    format!("::error file={file},line={line},title={title}::{}", text(&problem.text))
}

/// A report as JUnit writes it, with one suite for each file.
pub fn junit(runs: &[Checked]) -> String {
    let mut xml = String::from("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    let _ = writeln!(xml, "<testsuites name=\"splitbrain check\" {}>", counts(runs));
    for suite in runs.chunk_by(|run, next| run.file == next.file) {
        let file = escaped(&suite[0].file);
        let _ = writeln!(xml, "  <testsuite name=\"{file}\" {}>", counts(suite));
        for Checked { line, name, problem, .. } in suite {
            let name = escaped(name);
            let case =
                format!("name=\"{name}\" classname=\"{file}\" file=\"{file}\" line=\"{line}\"");
            let _ = match problem {
                None => writeln!(xml, "    <testcase {case}/>"),
                Some(problem) => {
                    let kind = if problem.was_run { "failure" } else { "error" };
                    let text = escaped(&problem.text);
                    let told = format!("<{kind} message=\"{text}\">{text}</{kind}>");
                    writeln!(xml, "    <testcase {case}>{told}</testcase>")
                }
            };
        }
        xml.push_str("  </testsuite>\n");
    }
    xml + "</testsuites>\n"
}

fn counts(runs: &[Checked]) -> String {
    let problems = || runs.iter().filter_map(|run| run.problem.as_ref());
    let failures = problems().filter(|problem| problem.was_run).count();
    let errors = problems().count() - failures;
    format!("tests=\"{}\" failures=\"{failures}\" errors=\"{errors}\"", runs.len())
}

/// The text for elements and attributes, in one line.
fn escaped(text: &str) -> String {
    write::escaped(&text.replace(['\n', '\t'], " "))
}
