//! One line of a list: `[explore] RUN [OPTIONS] holds`, or the same with `breaks PROPERTY [by T]`,
//! or an experiment with thresholds such as `p99 recovery below 600`.

use clap::{CommandFactory, Parser};
use splitbrain::check::model_check::details::Caution;
use splitbrain::experiment::goal::Threshold;
use splitbrain::experiment::link::is_experiment;
use splitbrain::experiment::statistics::Statistic;
use splitbrain::presentation::measures::Measure;
use splitbrain::scenario::text::Expectation;
use splitbrain_render::options::parse_time;

use crate::constants::Constants;
use crate::error::{CliError, invalid};
use crate::repeats;

#[derive(Debug, Default, PartialEq)]
pub struct Claim {
    /// The claim is about every interleaving, and not about the one run.
    pub explores: bool,
    pub options: Options,
    pub expected: Expectation,
    /// If there are any, they take the place of `expected`.
    pub thresholds: Vec<Threshold>,
    /// The warnings about its options.
    pub warnings: Vec<Caution>,
}

#[derive(Debug, Default, Parser, PartialEq)]
#[command(no_binary_name = true, disable_help_flag = true)]
pub struct Options {
    #[command(flatten)]
    pub constants: Constants,
    #[arg(long)]
    pub budget: Option<String>,
    #[arg(long)]
    pub safety: bool,
}

impl Claim {
    /// Returns the claim and the run that it is about.
    pub fn parse(line: &str) -> Result<(Claim, &str), CliError> {
        let (first, rest) = split_word(line);
        let explores = first == "explore";
        let (input, mut rest) = if explores { split_word(rest) } else { (first, rest) };

        let after_input = rest;
        if rest.starts_with("--") {
            while !matches!(split_word(rest).0, "holds" | "breaks" | "") && !is_threshold(rest) {
                rest = split_word(rest).1;
            }
        }
        let words = shlex::split(&after_input[..after_input.len() - rest.len()]);
        let words = words.ok_or_else(|| invalid("a quotation mark is not closed"))?;

        let warnings = repeats::among(Options::command(), words.iter().map(Into::into));
        let options = Options::try_parse_from(words).map_err(|error| {
            let message = error.to_string();
            let first = message.lines().next().unwrap_or_default().trim_start_matches("error: ");
            invalid(format!("{first} (a line takes --set, --budget and --safety)"))
        })?;

        let is_plain = matches!(split_word(rest).0, "holds" | "breaks");
        let (expected, thresholds) = if is_threshold(rest) || is_experiment(input) && !is_plain {
            let thresholds = rest.split(" and ").map(Threshold::parse);
            (Expectation::Holds, thresholds.collect::<Result<_, _>>().map_err(invalid)?)
        } else {
            (expectation(rest)?, Vec::new())
        };

        if explores && matches!(expected, Expectation::Breaks { by: Some(_), .. }) {
            return Err(invalid("\"by\" applies to one run, and not after \"explore\""));
        }
        if !explores && (options.budget.is_some() || options.safety) {
            return Err(invalid("--budget and --safety need \"explore\" at the start of the line"));
        }
        Ok((Claim { explores, options, expected, thresholds, warnings }, input))
    }
}

fn is_threshold(text: &str) -> bool {
    let word = split_word(text).0;
    Statistic::from_key(word).is_some() || Measure::from_key(word).is_some()
}

/// The first word, and the rest without leading spaces.
fn split_word(text: &str) -> (&str, &str) {
    text.split_once(char::is_whitespace)
        .map_or((text, ""), |(word, rest)| (word, rest.trim_start()))
}

fn expectation(text: &str) -> Result<Expectation, CliError> {
    let (property, by) = match split_word(text) {
        ("holds", "") => return Ok(Expectation::Holds),
        ("breaks", broken) if !broken.is_empty() => match broken.rsplit_once(" by ") {
            // The name of a property may have a "by", too.
            Some((property, by)) if by.trim().starts_with(|c: char| !c.is_alphabetic()) => {
                (property.trim(), Some(parse_time(by.trim()).map_err(invalid)?))
            }
            _ => (broken, None),
        },
        _ => return Err(invalid("expected \"holds\" or \"breaks PROPERTY by T\" after the run")),
    };
    Ok(Expectation::Breaks { property: property.to_string(), by })
}
