//! The results of checks, and the forms in which CI systems read them.

use std::fmt::Write;

use serde::Serialize;
use splitbrain::check::model_check::assumptions::{budget_option, typed_budget};
use splitbrain::check::model_check::details::{Caution, Explanation};
use splitbrain::check::model_check::report::{PropertyResult, Unchecked, Verdict};
use splitbrain::check::model_check::verdict_line::Overall;
use splitbrain::lang::Lang;
use splitbrain_draw::figure::write;

use crate::model_check::{Findings, PrintedRuns};
use crate::printable::shortened;
use crate::searched::Searched;
use crate::verdict_json::{BoundsJson, ExplanationJson, SearchJson, VerdictJson, WarningJson};

/// The results for one file.
#[derive(Default)]
pub struct Suite {
    pub file: String,
    /// What a script's verdicts cover, if it was model-checked.
    pub scope: Option<Scope>,
    /// The verdict on a script, if it was model-checked.
    pub verdict_line: Option<String>,
    pub checks: Vec<Checked>,
    pub warnings: Vec<Caution>,
}

/// What was searched, and within which bounds.
#[derive(Serialize)]
pub struct Scope {
    pub searched: Searched,
    bounds: BoundsJson,
    /// The budget, as it follows a verdict.
    #[serde(skip)]
    pub budget: String,
    /// The lines below the verdict: what the search assumed although the script does not say so.
    #[serde(skip)]
    pub unstated: Vec<String>,
}

/// An error in a script.
pub struct Located {
    pub line: u32,
    pub column: u32,
    /// `4:13: division by zero`, and maybe the line with a mark below.
    pub text: String,
}

/// A line of a list, or a property of a script.
#[derive(Default)]
pub struct Checked {
    /// Its line in the file, from 1.
    pub line: usize,
    /// The run and what is expected of it, or the name of the property.
    pub name: String,
    pub is_property: bool,
    /// The verdict on the property or on the line's claim; `None` if its input is invalid, or if
    /// the claim is unconfirmed.
    pub verdict: Option<Verdict>,
    /// The script declares the property, so it needs a search.
    pub is_declared: bool,
    /// The runs neither confirm nor refute the claim.
    pub is_unconfirmed: bool,
    /// What the verdict rests on, or what is wrong.
    pub text: String,
    /// The model checker's result, if the verdict is its own.
    pub search: Option<PropertyResult>,
    /// The property is neither true nor false.
    pub is_unknown: bool,
    pub explanation: Explanation,
    /// What a line that begins with `explore` has searched.
    pub scope: Option<Scope>,
    pub error: Option<Located>,
}

impl Suite {
    /// Shortens the lines of the input that its checks are named after, or that its errors quote.
    pub fn shorten(&mut self) {
        for check in &mut self.checks {
            check.name = shortened(&check.name);
            // A verdict may end in a link, which has to stay whole.
            if check.verdict.is_none() && !check.is_unconfirmed {
                check.text = shortened(&check.text);
            }
        }
        for warning in &mut self.warnings {
            warning.text.en = shortened(&warning.text.en);
        }
    }

    /// The verdict on all its checks.
    pub fn overall(&self) -> Overall {
        if self.checks.iter().any(|check| check.verdict == Some(Verdict::Violated)) {
            Overall::Violated
        } else if self.checks.iter().any(Checked::fails) {
            Overall::NotChecked
        } else {
            Overall::Holds
        }
    }
}

impl Scope {
    pub fn new(searched: Searched, findings: &Findings) -> Scope {
        let report = &findings.report;
        let unstated = report.unstated(budget_option, Lang::En);
        Scope {
            searched,
            bounds: findings.into(),
            budget: report.scope(typed_budget, Lang::En),
            unstated,
        }
    }
}

impl Checked {
    /// The lines below its text: what was searched, and the counterexample.
    pub fn details<'a>(&'a self, printed: &mut PrintedRuns<'a>) -> Vec<String> {
        let scope = self.scope.iter().flat_map(|it| {
            [format!("searched {} with {}", it.searched, it.budget)]
                .into_iter()
                .chain(it.unstated.clone())
        });
        // Without steps, it would only repeat the text of a violation in the script's own run.
        let repeats_text = |steps: usize| steps == 0 && self.is_property && self.search.is_none();
        let found = self.explanation.run().filter(|it| !repeats_text(it.steps.len()));
        scope.chain(found.into_iter().flat_map(|run| printed.lines(&self.name, run))).collect()
    }

    /// A line of its report without the words of its error, which follow in a line of their own.
    pub fn without_error(&self, line: &str) -> String {
        let Some(Located { line: row, column, text }) = &self.error else { return line.into() };
        let placed = text.lines().next().unwrap_or_default();
        let words = placed.trim_start_matches(&format!("{row}:{column}: "));
        if line == words {
            return String::new();
        }
        line.replace(placed, "see below").replace(&format!(": {words}"), "")
    }

    /// The column of its error, if that is in its line.
    pub fn column(&self) -> Option<u32> {
        self.error
            .as_ref()
            .filter(|error| error.line as usize == self.line)
            .map(|error| error.column)
    }

    /// Its text with its details.
    pub fn message(&self) -> String {
        [vec![self.text.clone()], self.details(&mut PrintedRuns::default())].concat().join("\n")
    }

    /// Without a search, a property that the script does not declare neither fails nor passes.
    pub fn is_skipped(&self) -> bool {
        self.verdict == Some(Verdict::NotChecked(Unchecked::NoSearch)) && !self.is_declared
    }

    pub fn fails(&self) -> bool {
        self.verdict != Some(Verdict::Holds) && !self.is_skipped()
    }
}

/// A command that makes GitHub show a text beside the line. `level` is `error` or `warning`.
/// GitHub Docs, "Workflow commands for GitHub Actions".
pub fn annotation(
    level: &str,
    file: &str,
    (line, column): (usize, Option<u32>),
    title: &str,
    message: &str,
) -> String {
    let text = |text: &str| text.replace('%', "%25").replace('\r', "%0D").replace('\n', "%0A");
    let value = |value: &str| text(value).replace(':', "%3A").replace(',', "%2C");
    let (file, title) = (value(file), value(title));
    let column = column.map_or_default(|column| format!(",col={column}"));
    format!("::{level} file={file},line={line}{column},title={title}::{}", text(message))
}

/// A report as JUnit writes it, with one suite for each file.
pub fn junit(suites: &[Suite]) -> String {
    let mut xml = String::from("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    let all = counts(suites.iter().flat_map(|suite| &suite.checks));
    let _ = writeln!(xml, "<testsuites name=\"splitbrain check\" {all}>");

    for suite in suites {
        let file = escaped(&suite.file);
        let _ = writeln!(xml, "  <testsuite name=\"{file}\" {}>", counts(suite.checks.iter()));
        for check in &suite.checks {
            let (name, line, text) = (escaped(&check.name), check.line, escaped(&check.text));
            let all = Vec::from_iter(check.message().lines().map(escaped)).join("&#10;");
            let case =
                format!("name=\"{name}\" classname=\"{file}\" file=\"{file}\" line=\"{line}\"");
            let told = match check.verdict {
                Some(Verdict::Holds) if text.is_empty() => {
                    let _ = writeln!(xml, "    <testcase {case}/>");
                    continue;
                }
                Some(Verdict::Holds) => format!("<system-out>{all}</system-out>"),
                Some(Verdict::Violated) => format!("<failure message=\"{text}\">{all}</failure>"),
                _ if check.is_skipped() => format!("<skipped message=\"{text}\"/>"),
                _ => format!("<error message=\"{text}\">{all}</error>"),
            };
            let _ = writeln!(xml, "    <testcase {case}>{told}</testcase>");
        }
        if !suite.warnings.is_empty() {
            let lines = suite.warnings.iter().map(|it| escaped(&warning_line(&suite.file, it)));
            let _ =
                writeln!(xml, "    <system-err>{}</system-err>", Vec::from_iter(lines).join("\n"));
        }
        xml.push_str("  </testsuite>\n");
    }

    xml + "</testsuites>\n"
}

/// Failures begin with their place, and programs look for that, so a warning does not.
pub fn warning_line(file: &str, warning: &Caution) -> String {
    let line = warning.line.map_or_default(|line| format!(":{line}"));
    format!("warning: {file}{line}: {}", warning.text.en)
}

fn counts<'a>(checks: impl Iterator<Item = &'a Checked> + Clone) -> String {
    let count = |is: fn(&Checked) -> bool| checks.clone().filter(|check| is(check)).count();
    let failures = count(|check| check.verdict == Some(Verdict::Violated));
    let (tests, errors) = (count(|_| true), count(Checked::fails) - failures);
    let counts = format!("tests=\"{tests}\" failures=\"{failures}\" errors=\"{errors}\"");
    match count(Checked::is_skipped) {
        0 => counts,
        skipped => format!("{counts} skipped=\"{skipped}\""),
    }
}

/// The text for elements and attributes, in one line.
fn escaped(text: &str) -> String {
    write::escaped(&text.replace(['\n', '\t'], " "))
}

#[derive(Serialize)]
pub struct SuiteJson<'a> {
    file: &'a str,
    #[serde(flatten)]
    scope: Option<&'a Scope>,
    checks: Vec<CheckJson<'a>>,
    warnings: Vec<WarningJson<'a>>,
}

#[derive(Serialize)]
struct CheckJson<'a> {
    name: &'a str,
    line: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    column: Option<u32>,
    #[serde(flatten)]
    verdict: VerdictJson,
    text: &'a str,
    #[serde(flatten)]
    search: Option<SearchJson<'a>>,
    #[serde(flatten)]
    explanation: ExplanationJson<'a>,
    #[serde(flatten)]
    scope: Option<&'a Scope>,
}

impl<'a> From<&'a Suite> for SuiteJson<'a> {
    fn from(suite: &'a Suite) -> SuiteJson<'a> {
        let checks = suite.checks.iter().map(|check| CheckJson {
            name: &check.name,
            line: check.line,
            column: check.column(),
            verdict: match check.verdict {
                _ if check.is_unknown => VerdictJson::UNKNOWN,
                Some(verdict) => verdict.into(),
                None if check.is_unconfirmed => VerdictJson::NOT_CONFIRMED,
                None => VerdictJson::INVALID,
            },
            text: &check.text,
            search: check.search.as_ref().map(Into::into),
            explanation: (&check.explanation).into(),
            scope: check.scope.as_ref(),
        });
        SuiteJson {
            file: &suite.file,
            scope: suite.scope.as_ref(),
            checks: checks.collect(),
            warnings: suite.warnings.iter().map(Into::into).collect(),
        }
    }
}
