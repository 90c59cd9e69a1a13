//! The options form of a test: each field's text, keyed by its command-line flag. An empty field
//! means the default.

use std::collections::BTreeMap;
use std::str::FromStr;

use splitbrain_base::lang::LocalizedText;
use splitbrain_maelstrom::{Nemesis, Options};
use splitbrain_runner::worker::Job;
use splitbrain_runner::{Invocation, command_line, intended_option, parse_decimal};

use crate::code::strings::{self as words, both};

pub const WORKLOAD: &str = "--workload";
pub const NEMESIS: &str = "--nemesis";
pub const ENV: &str = "--env";
/// The separator before the node's own arguments, and the key of the field that holds them.
pub const ARGS: &str = "--";
const NODE_COUNT: &str = "--node-count";
const DEFAULT_SEED: u64 = 1;

const FLAGS: [&str; 20] = [
    WORKLOAD,
    NODE_COUNT,
    "--concurrency",
    "--time-limit",
    "--rate",
    "--latency",
    "--latency-dist",
    NEMESIS,
    "--nemesis-interval",
    "--topology",
    "--availability",
    "--consistency-models",
    "--key-count",
    "--max-txn-length",
    "--max-writes-per-key",
    "--max-events",
    "--epoch",
    "--seed",
    "--plan",
    ENV,
];
/// Flags that don't affect a run and are ignored. These take a value, and [`SWITCHES`] don't.
const OTHER_OPTIONS: [&str; 5] = ["--seeds", "--test-count", "--shard", "--threads", "--record"];
const SWITCHES: [&str; 6] =
    ["--log", "--log-stderr", "--log-net-send", "--log-net-recv", "--no-shrink", "--json"];

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Form {
    texts: BTreeMap<&'static str, String>,
    /// The command line that the user entered to fill in the other fields.
    pub command: String,
    /// The parse error of `command` (`Err`), or a note that lists its ignored flags (`Ok`).
    pub command_note: Option<Result<LocalizedText, LocalizedText>>,
    pub mistake: Option<Mistake>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Mistake {
    /// The flag of the invalid field, if the error belongs to one.
    pub flag: Option<&'static str>,
    pub text: LocalizedText,
}

impl Form {
    /// Returns the form filled in with a job's options, without its plan.
    pub fn of(job: &Job) -> Form {
        let command = command_line(&job.program, &job.options, job.seed, None);
        read_command(&command).map(|(form, _)| form).unwrap_or_default()
    }

    pub fn text(&self, flag: &str) -> &str {
        self.texts.get(flag).map_or("", String::as_str)
    }

    /// The flags of the fields that were ever filled in.
    pub fn flags(&self) -> impl Iterator<Item = &'static str> {
        self.texts.keys().copied()
    }

    pub fn set(&mut self, flag: &'static str, text: String) {
        self.texts.insert(flag, text);
        self.mistake = None;
    }

    /// Replaces all fields with the options of `command`. A parse error leaves them unchanged.
    pub fn fill_in(&mut self, command: String) {
        match read_command(&command) {
            _ if command.trim().is_empty() => self.command_note = None,
            Ok((form, ignored)) => {
                let note = (!ignored.is_empty()).then(|| Ok(words::ignored(&ignored)));
                *self = Form { command_note: note, ..form };
            }
            Err(why) => self.command_note = Some(Err(why)),
        }
        self.command = command;
    }

    /// Parses the form into a job whose module is not set yet, or returns the first validation
    /// error.
    pub fn job(&self) -> Result<Job, Mistake> {
        let workload = self.read(WORKLOAD, name)?;
        let workload = workload.ok_or_else(|| mistake(WORKLOAD, both(words::NO_WORKLOAD)))?;
        let options = self.options(Options::new(workload))?;
        let args = self.read(ARGS, shell_words)?.unwrap_or_default();
        let env = self.read(ENV, variables)?.unwrap_or_default();
        let seed = self.read("--seed", parse_integer)?.unwrap_or(DEFAULT_SEED);
        let plan = self.read("--plan", |text| Ok(text.to_string()))?;
        let job =
            Job { program: Invocation { args, env, ..Invocation::default() }, options, seed, plan };
        job.to_plan().map_err(|why| {
            let named = FLAGS.into_iter().find(|flag| why.split(' ').next() == Some(flag));
            Mistake {
                flag: named.or(job.plan.as_ref().map(|_| "--plan")),
                text: words::invalid(&why),
            }
        })?;
        Ok(job)
    }

    fn options(&self, default: Options) -> Result<Options, Mistake> {
        let node_count: u16 = self.read(NODE_COUNT, parse_integer)?.unwrap_or(default.node_count);
        let clients = |text: &str| match text.strip_suffix('n') {
            Some(each) => parse_integer(each).map(|each: u16| each.saturating_mul(node_count)),
            None => parse_integer(text),
        };

        // As in Maelstrom, this is a set: the order must not change the run.
        let nemeses: Vec<Nemesis> = self.read(NEMESIS, names)?.unwrap_or_default();
        let nemeses =
            Nemesis::ALL.iter().copied().filter(|nemesis| nemeses.contains(nemesis)).collect();

        let scaled = |flag, or| Ok(self.read(flag, thousandths)?.unwrap_or(or));
        let count = |flag, or| Ok(self.read(flag, parse_integer)?.unwrap_or(or));
        let distribution = self.read("--latency-dist", name)?;
        let models = self.read("--consistency-models", names)?;

        Ok(Options {
            workload: default.workload,
            node_count,
            concurrency: self.read("--concurrency", clients)?,
            time_limit_ms: scaled("--time-limit", default.time_limit_ms)?,
            rate_millihertz: scaled("--rate", default.rate_millihertz)?,
            latency_ms: self.read("--latency", parse_integer)?.unwrap_or(default.latency_ms),
            latency_distribution: distribution.unwrap_or(default.latency_distribution),
            nemeses,
            nemesis_interval_ms: scaled("--nemesis-interval", default.nemesis_interval_ms)?,
            topology: self.read("--topology", name)?.unwrap_or(default.topology),
            availability_ppm: self.read("--availability", share)?,
            consistency_models: models.unwrap_or(default.consistency_models),
            key_count: self.read("--key-count", parse_integer)?,
            max_txn_length: count("--max-txn-length", default.max_txn_length)?,
            max_writes_per_key: count("--max-writes-per-key", default.max_writes_per_key)?,
            max_events: self.read("--max-events", parse_integer)?,
            epoch: self.read("--epoch", name)?.unwrap_or(default.epoch),
        })
    }

    /// Parses the field for `flag`. Returns `None` if it is empty.
    fn read<T>(
        &self,
        flag: &'static str,
        parse: impl Fn(&str) -> Result<T, LocalizedText>,
    ) -> Result<Option<T>, Mistake> {
        let text = Some(self.text(flag).trim()).filter(|text| !text.is_empty());
        text.map(parse).transpose().map_err(|why| mistake(flag, words::about(flag, &why)))
    }
}

fn mistake(flag: &'static str, text: LocalizedText) -> Mistake {
    Mistake { flag: Some(flag), text }
}

fn parse_integer<T: FromStr>(text: &str) -> Result<T, LocalizedText> {
    text.parse().map_err(|_| both(words::BAD_WHOLE))
}

fn thousandths(text: &str) -> Result<u64, LocalizedText> {
    parse_decimal(text, 3).map_err(|_| both(words::BAD_DECIMAL))
}

/// Parses a fraction such as `0.99`, or `total` for 1, into parts per million.
fn share(text: &str) -> Result<u32, LocalizedText> {
    let ppm = parse_decimal(if text == "total" { "1" } else { text }, 6).ok();
    ppm.and_then(|ppm| u32::try_from(ppm).ok()).ok_or_else(|| both(words::BAD_SHARE))
}

fn name<T: FromStr<Err = String>>(text: &str) -> Result<T, LocalizedText> {
    text.trim().parse().map_err(|why: String| words::invalid(&why))
}

fn names<T: FromStr<Err = String>>(text: &str) -> Result<Vec<T>, LocalizedText> {
    text.split(',').map(name).collect()
}

fn shell_words(text: &str) -> Result<Vec<String>, LocalizedText> {
    shlex::split(text).ok_or_else(|| both(words::BAD_QUOTES))
}

fn variables(text: &str) -> Result<Vec<(String, String)>, LocalizedText> {
    let variable = |word: &String| match word.split_once('=') {
        Some((name, value)) if !name.is_empty() => Ok((name.into(), value.into())),
        _ => Err(both(words::BAD_VARIABLE)),
    };
    shell_words(text)?.iter().map(variable).collect()
}

/// Parses a Maelstrom or `splitbrain test` command into a form and the flags that it ignored.
fn read_command(command: &str) -> Result<(Form, Vec<String>), LocalizedText> {
    // `shlex` reads a line continuation between two spaces as an empty word.
    let all = shell_words(&command.replace(" \\\n", " "))?;
    let mut program = all.iter().take_while(|word| !word.starts_with('-'));
    let start = program.position(|word| word == "test").map_or(0, |at| at + 1);
    let mut rest = all[start..].iter();

    let mut form = Form::default();
    let mut ignored = Vec::new();
    while let Some(word) = rest.next() {
        if word == ARGS {
            rest.by_ref().for_each(|word| form.append(ARGS, word));
        } else if let Some(option) = intended_option(word) {
            return Err(words::about(word, &words::not_a_hyphen(&option)));
        } else if !word.starts_with('-') {
            form.append(ARGS, word);
        } else if SWITCHES.contains(&word.as_str()) {
            ignored.push(word.clone());
        } else {
            let (flag, value) = match word.split_once('=') {
                Some((flag, value)) => (flag, Some(value)),
                None => (word.as_str(), rest.next().map(String::as_str)),
            };
            if OTHER_OPTIONS.contains(&flag) {
                ignored.push(flag.into());
            } else {
                form.take(flag, value)?;
            }
        }
    }

    Ok((form, ignored))
}

impl Form {
    /// Stores one flag of a command in its field. An unknown flag or a missing value is an error.
    fn take(&mut self, flag: &str, value: Option<&str>) -> Result<(), LocalizedText> {
        let flag = if flag == "-w" { WORKLOAD } else { flag };
        let mut known = FLAGS.into_iter().chain(["--bin", "--nodes"]);
        let known = known.find(|known| *known == flag);
        let flag = known.ok_or_else(|| words::about(flag, &both(words::UNKNOWN_FLAG)))?;
        let value = value.ok_or_else(|| words::about(flag, &both(words::NO_VALUE)))?;
        match flag {
            // The open module replaces the command's binary.
            "--bin" => {}
            "--nodes" => {
                self.texts.entry(NODE_COUNT).or_insert(value.split(',').count().to_string());
            }
            ENV => self.append(ENV, value),
            NEMESIS | "--consistency-models" if !self.text(flag).is_empty() => {
                self.set(flag, format!("{},{value}", self.text(flag)));
            }
            _ => self.set(flag, value.into()),
        }
        Ok(())
    }

    /// Appends a shell-quoted word to a field that holds a list of shell words.
    fn append(&mut self, flag: &'static str, word: &str) {
        let quoted = shlex::Quoter::new().allow_nul(true).quote(word).unwrap_or_default();
        self.set(flag, format!("{} {quoted}", self.text(flag)).trim_start().into());
    }
}
