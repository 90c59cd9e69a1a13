//! The command `judge`: checks the history of a real system against a consistency model.

use std::fs::{self, File};
use std::io::{BufRead, BufReader, Read, Write};
use std::mem::ManuallyDrop;
use std::path::Path;
use std::time::Instant;

use clap::Args;
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use indicatif::HumanCount;
use serde_json::json;
use splitbrain::check::model_check::details::Caution;
use splitbrain::presentation::imported_history::judging::{Judging, Watch};
use splitbrain::presentation::imported_history::limits::{Cause, Limits};
use splitbrain::presentation::imported_history::model::Model;
use splitbrain::presentation::imported_history::verdicts::{Stage, Verdicts};
use splitbrain::presentation::imported_history::{Choices, ImportedHistory, Status};
use splitbrain::scenario::imported_history::{
    self, Field, FileReader, Files, Form, Format, HISTORY_BYTES_MAX, HistoryError, Keys, Options,
    Order, Outcomes, Recording, parse_function,
};
use splitbrain_import::history::read::in_order::OrderedReader;
use splitbrain_import::history::view::unused::unused_options;

use crate::choice::one_of;
use crate::error::{CliError, Outcome, file_error, invalid};
use crate::judge_json::Report;
use crate::judge_limits::{LimitArgs, is_exceeded};
use crate::memory::refuse_beyond_limit;
use crate::output::json_report_with;
use crate::progress::Progress;
use crate::{input, judge_text, warnings};

/// How much is parsed between two updates of the progress line.
const BYTES_AT_ONCE: usize = 1 << 20;
/// How much of a file that is read in order is held at a time. It fits in a processor's cache.
const LINES_BYTES: u64 = 1 << 16;
const OVERRIDES: &str = "Overriding what is inferred";

const EXAMPLES: &str = r#"Exit status:
  0 no violation, 1 a violation, 2 bad input or no operations, 3 undecided

Levels:
  registers     linearizability, sequential-consistency, causal-consistency, read-your-writes,
                monotonic-reads
  transactions  strict-serializable, strong-session-serializable, serializable,
                strong-snapshot-isolation, strong-session-snapshot-isolation, snapshot-isolation,
                prefix, causal, read-atomic, read-committed, read-uncommitted
  sets          no-stale-reads, no-lost-elements
  counters      counter-bounds, final-reads

Examples:
  splitbrain judge history.edn
  splitbrain judge history.edn --level monotonic-reads
  splitbrain judge history.jsonl --model register --initial 0 --json

Each line of history.jsonl is an event of type invoke, ok, fail or info:
  {"process": 1, "type": "invoke", "f": "write", "value": 1}"#;

/// Check a real system's history for linearizability
///
/// On a violation, prints the first response that no valid order of operations produces, and the
/// lines that prove it. Registers and transactions are also checked against weaker models. Every
/// result lists what was assumed and what was left out.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct JudgeArgs {
    /// A history of Jepsen, Knossos, Elle or Porcupine, JSON lines, or the folder of an etcd
    /// robustness report; several files are merged by time; - reads standard input
    #[arg(value_name = "HISTORY", required = true)]
    files: Vec<String>,
    /// Print the verdict as JSON
    #[arg(long)]
    json: bool,
    /// The consistency model or isolation level to require, such as causal [default: the strongest]
    #[arg(long, value_name = "NAME")]
    level: Option<String>,
    /// The history to check, if the file has several
    #[arg(long, value_name = "NAME")]
    history: Option<String>,
    /// The data type; other operations are left out and counted
    #[arg(long, value_name = "NAME", value_parser = model(), help_heading = OVERRIDES)]
    model: Option<Model>,
    /// The initial value, in EDN or JSON; for a bank, its total or balances [default: nil]
    #[arg(long, value_name = "VALUE", help_heading = OVERRIDES)]
    initial: Option<String>,
    /// A result that means that nothing was found, such as :empty
    #[arg(long, value_name = "VALUE", help_heading = OVERRIDES)]
    empty: Option<String>,
    /// The format of the files
    #[arg(long, value_name = "NAME", help_heading = OVERRIDES)]
    #[arg(value_parser = one_of(Format::ALL, Format::name))]
    format: Option<Format>,
    /// Where the keys are: in a field, in the values as [key value], or nowhere
    #[arg(long, value_name = "WHERE", help_heading = OVERRIDES)]
    #[arg(value_parser = one_of(Keys::ALL, Keys::name))]
    keys: Option<Keys>,
    /// What gives the real-time order of events
    #[arg(long, value_name = "BY", help_heading = OVERRIDES)]
    #[arg(value_parser = one_of(Order::ALL, Order::name))]
    order: Option<Order>,
    /// The file's name for a field, such as value=val; may be repeated
    #[arg(long, value_name = "FIELD=NAME", help_heading = OVERRIDES)]
    #[arg(value_parser = Field::parse_renamed, value_delimiter = ',')]
    field: Vec<(Field, String)>,
    /// A field of writes that is not read, and does not change what they do; may be repeated
    #[arg(long, value_name = "NAME", value_delimiter = ',', help_heading = OVERRIDES)]
    ignore_field: Vec<String>,
    /// What a function of the file is, such as store=write; NAME=none leaves it out
    #[arg(long, value_name = "NAME=FUNCTION", help_heading = OVERRIDES)]
    #[arg(value_parser = parse_function, value_delimiter = ',')]
    function: Vec<(String, String)>,
    /// What an error in Porcupine's output means: ok, fail, unknown or missing, as in
    /// 'no leader=fail'; * stands for all other errors; FIELD=ignore leaves a field out
    #[arg(long, value_name = "VALUE=MEANING", help_heading = OVERRIDES)]
    #[arg(value_parser = |text: &str| text.parse::<Outcomes>().map(|_| text.to_string()))]
    outcome: Vec<String>,
    /// Treat a failed compare-and-set as proof that the register held a different value
    #[arg(long, help_heading = OVERRIDES)]
    cas_tells: bool,
    /// Accept any value in the response to a write
    #[arg(long, help_heading = OVERRIDES)]
    ignore_responses: bool,
    /// Only the process that holds a lock may release it
    #[arg(long, help_heading = OVERRIDES)]
    lock_owner: bool,
    /// The balances of a bank may be negative
    #[arg(long, help_heading = OVERRIDES)]
    allow_negative: bool,
    #[command(flatten)]
    limits: LimitArgs,
}

/// Parses a model by its own name, or by its name in another checker.
fn model() -> impl TypedValueParser<Value = Model> {
    let names = Model::ALL.map(|model| PossibleValue::new(model.name()).aliases(model.aliases()));
    PossibleValuesParser::new(names).try_map(|name| {
        let is_named = |model: &Model| model.name() == name || model.aliases().contains(&&*name);
        Model::ALL.into_iter().find(is_named).ok_or("not a possible value")
    })
}

impl JudgeArgs {
    /// The warnings about the options that had nothing to apply to.
    fn unused(&self, judged: &ImportedHistory) -> Vec<Caution> {
        let mut unused = unused_options(judged);
        if !self.outcome.is_empty() && judged.source().format != Some(Format::Porcupine) {
            unused.push(("--outcome".into(), "outside Porcupine's format"));
        }
        unused.iter().flat_map(|(name, why)| warnings::unused(&[(name, true)], why)).collect()
    }

    fn choices(&self) -> Result<Choices, CliError> {
        Ok(Choices {
            model: self.model,
            initial: value("--initial", self.initial.as_deref())?.unwrap_or(Form::Nil),
            failed_cas_found_another: self.cas_tells,
        })
    }

    fn options(&self) -> Result<Options, CliError> {
        Ok(Options {
            history: self.history.clone(),
            format: self.format,
            order: self.order,
            keys: self.keys,
            fields: self.field.clone(),
            ignored_fields: self.ignore_field.clone(),
            functions: self.function.clone(),
            empty: value("--empty", self.empty.as_deref())?,
            ignore_responses: self.ignore_responses,
            lock_has_owner: self.lock_owner,
            allows_negative: self.allow_negative,
            level: self.level.clone(),
        })
    }
}

fn value(flag: &str, text: Option<&str>) -> Result<Option<Form>, CliError> {
    text.map(Form::parse).transpose().map_err(|error| invalid(format!("{flag}: {error}")))
}

pub fn judge(args: &JudgeArgs, out: &mut impl Write) -> Result<Outcome, CliError> {
    let (choices, options) = (args.choices()?, args.options()?);
    let limits = args.limits.limits();

    let exhausted = undecided("the process ran out of memory.", args.json);
    refuse_beyond_limit(Outcome::Undecided as u8, exhausted);

    let mut progress = Progress::start("Checking");
    let judging = match read_in_order(&args.files, &options, &choices, limits, &progress) {
        Some(judging) => judging,
        None => {
            // Reading a file may print a note.
            drop(progress);
            let files = read_files(&args.files)?;
            let outcomes = args.outcome.join(",").parse().map_err(invalid)?;
            let reader = FileReader::new(&files, &options).with_outcomes(&outcomes);
            progress = Progress::start("Checking");
            let refused = |error| refusal(&files, &error);
            let Some(recording) =
                parse(reader, files.text(), limits, &progress).map_err(refused)?
            else {
                drop(progress);
                return too_large(args.json, out);
            };
            Judging::of(recording, &choices).map_err(refused)?
        }
    };
    let (judged, verdicts) = check(judging, limits, &progress);
    drop(progress);

    // The process is about to end, and freeing a long history takes a tenth of the time.
    let judged = ManuallyDrop::new(judged);
    let (status, _) = judged.verdict(judged.required()).unwrap_or((&Status::NotDecided, None));

    let unused = args.unused(&judged);
    warnings::print(&unused);
    if args.json {
        json_report_with(&Report::new(&judged, status), &unused, out)?;
    } else {
        judge_text::print(&judged, &verdicts, status, out)?;
    }

    Ok(match status {
        Status::Holds => Outcome::Success,
        Status::NotDecided => Outcome::Undecided,
        Status::Broken(_) => Outcome::Failure,
    })
}

/// Reads a single file without holding its text, if its events are in order. Otherwise, and after
/// any error, it has to be read again as a whole.
fn read_in_order(
    arguments: &[String],
    options: &Options,
    choices: &Choices,
    limits: Limits,
    progress: &Progress,
) -> Option<Judging> {
    let [argument] = arguments else { return None };
    let [path] = &paths(argument).ok()?[..] else { return None };
    // A pipe can't be read twice.
    let size = fs::metadata(path).ok().filter(|it| it.is_file() && path != "-")?.len() as usize;
    if size > HISTORY_BYTES_MAX {
        return None;
    }

    let may_be_register = choices.model.is_none_or(|model| model == Model::Register);
    let mut reader = OrderedReader::new(options, may_be_register)?;
    let mut file = BufReader::new(File::open(path).ok()?);

    let (mut lines, mut read) = (Vec::new(), 0);
    loop {
        lines.clear();
        file.by_ref().take(LINES_BYTES).read_to_end(&mut lines).ok()?;
        file.read_until(b'\n', &mut lines).ok()?;
        if lines.is_empty() {
            return Judging::of(reader.finish()?, choices).ok();
        }
        reader.read(&lines)?;
        let before = read;
        read += lines.len();
        if read / BYTES_AT_ONCE > before / BYTES_AT_ONCE {
            progress.set(|| format!("{} of {} MB read", read >> 20, size >> 20));
            if is_exceeded(limits) {
                return None;
            }
        }
    }
}

fn read_files(arguments: &[String]) -> Result<Files, CliError> {
    let (mut files, mut bytes) = (Vec::new(), 0);
    for argument in arguments {
        for path in paths(argument)? {
            let text = input::read_text(&path, HISTORY_BYTES_MAX)?;
            bytes += text.len();
            if bytes > HISTORY_BYTES_MAX {
                let megabytes = HISTORY_BYTES_MAX >> 20;
                return Err(invalid(format!(
                    "the files are larger than the limit of {megabytes} MB"
                )));
            }
            files.push((input::label(&path).to_string(), text));
        }
    }
    Ok(Files::new(files))
}

/// A file, or the history in the folder of a Jepsen test or of etcd's robustness report.
fn paths(argument: &str) -> Result<Vec<String>, CliError> {
    let folder = Path::new(argument);
    if !folder.is_dir() {
        return Ok(vec![argument.to_string()]);
    }
    let mut paths = vec![folder.join("history.edn")];
    for entry in fs::read_dir(folder).map_err(file_error(argument))? {
        paths.push(entry.map_err(file_error(argument))?.path().join("operations.json"));
    }
    paths.retain(|path| path.is_file());
    paths.sort();
    if paths.is_empty() {
        return Err(invalid(format!(
            "{argument} is a folder with neither history.edn nor client-*/operations.json"
        )));
    }
    Ok(paths.iter().map(|path| path.to_string_lossy().into_owned()).collect())
}

/// Parses in steps, to show the progress. Returns nothing if that takes too much memory.
fn parse(
    mut reader: FileReader,
    text: &str,
    limits: Limits,
    progress: &Progress,
) -> Result<Option<Recording>, HistoryError> {
    while reader.read_on(text, BYTES_AT_ONCE)? {
        progress.set(|| format!("{} of {} MB read", reader.bytes_read() >> 20, text.len() >> 20));
        if is_exceeded(limits) {
            return Ok(None);
        }
    }
    reader.finish(text).map(Some)
}

/// The verdict on a history that could not be read within the memory limit.
fn too_large(is_json: bool, out: &mut impl Write) -> Result<Outcome, CliError> {
    let text = "the memory limit was reached while reading the history (--memory raises it).";
    out.write_all(undecided(text, is_json).as_bytes())?;
    Ok(Outcome::Undecided)
}

/// The line that reports a lack of memory which leaves no verdict on any key.
fn undecided(text: &str, is_json: bool) -> String {
    if is_json {
        let undecided = json!({ "cause": Cause::Memory.id(), "explained": null, "text": text });
        format!("{}\n", json!({ "verdict": "not decided", "undecided": undecided }))
    } else {
        format!("Undecided: {text}\n")
    }
}

fn refusal(files: &Files, error: &HistoryError) -> CliError {
    let is_other = error.line > 0 && !imported_history::is_history(files.text());
    let hint = if is_other { " (to open an event log, use splitbrain run)" } else { "" };
    let message = files.message(error).en;
    match files.names().collect::<Vec<_>>()[..] {
        [name] => invalid(format!("{name}: {message}{hint}")),
        _ => invalid(format!("{message}{hint}")),
    }
}

fn check(judging: Judging, limits: Limits, progress: &Progress) -> (ImportedHistory, Verdicts) {
    let (began, operations) = (Instant::now(), HumanCount(judging.operations() as u64));
    let report = |verdicts: &Verdicts| {
        progress.set(|| match verdicts.stage {
            Stage::Keys => format!("{operations} operations, {} %", verdicts.percent),
            Stage::Levels | Stage::Done => format!("{operations} operations, weaker levels"),
        });
    };
    let now_ms = || began.elapsed().as_millis() as u64;
    let verdicts = judging.check(limits, Watch { now_ms: &now_ms, report: &report });
    (judging.finish_with(&verdicts), verdicts)
}
