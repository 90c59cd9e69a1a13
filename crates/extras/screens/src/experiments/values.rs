//! Parses, prints and suggests the values of a varied parameter.

use splitbrain_base::lang::StaticText;
use splitbrain_experiment::goal::Bound;
use splitbrain_experiment::vary::{Variable, VariableKind};
use splitbrain_page::state::options::parse_ms;
use splitbrain_scenario::link::syntax::print_time;
use splitbrain_sim::params::ParamKind;

use crate::experiments::strings as words;

/// Millionths of a percent in one part per million.
const PER_PPM: u64 = 100;
const LOSSES_PPM: [u32; 4] = [0, 10_000, 50_000, 100_000];
/// A value up to this is taken to be a count, so its neighbors are suggested instead of its
/// multiples.
const COUNT_MAX: u64 = 9;

/// Reads a list such as `20, 100, 450`. Latencies are in milliseconds, and losses in percent.
pub fn parse(kind: Option<&VariableKind>, text: &str) -> Result<Vec<String>, StaticText> {
    let is_separator = |letter: char| letter.is_whitespace() || ",;，、；".contains(letter);
    let items = text.split(is_separator).filter(|item| !["", "ms", "%"].contains(item));
    let parse = |item: &str| match kind {
        Some(VariableKind::Latency) => parse_ms(item).map(print_time).ok_or(words::NOT_LATENCIES),
        Some(VariableKind::Loss) => {
            let millionths = Bound::parse(item.trim_end_matches('%')).map(|bound| bound.millionths);
            let fits =
                |millionths: &u64| millionths.is_multiple_of(PER_PPM) && *millionths <= 100_000_000;
            millionths
                .filter(fits)
                .map(|millionths| (millionths / PER_PPM).to_string())
                .ok_or(words::NOT_LOSSES)
        }
        _ => Ok(item.to_string()),
    };
    items.map(parse).collect()
}

/// Writes the values of a link as [`parse`] reads them.
pub fn print(kind: Option<&VariableKind>, values: &[String]) -> String {
    let print = |value: &String| {
        let millionths = match kind {
            Some(VariableKind::Latency) => scaled(value.strip_suffix('u'), 1_000),
            Some(VariableKind::Loss) => scaled(Some(value), PER_PPM),
            _ => None,
        };
        millionths.map_or(value.clone(), |millionths| Bound { millionths }.to_string())
    };
    values.iter().map(print).collect::<Vec<_>>().join(", ")
}

fn scaled(number: Option<&str>, by: u64) -> Option<u64> {
    number?.parse::<u64>().ok()?.checked_mul(by)
}

/// Suggests values to try: nearby numbers, or a fixed list for loss, choices and quorums. Some may
/// be invalid with the other parameters.
pub fn suggested(variable: &Variable) -> Vec<String> {
    let around = |present: u64| match present {
        0..=COUNT_MAX => vec![present.saturating_sub(2), present, present + 2, present + 4],
        _ => vec![present / 4, present / 2, present, present.saturating_mul(2)],
    };

    let mut values: Vec<String> = match (&variable.kind, variable.present.parse::<u64>()) {
        (VariableKind::Loss, _) => LOSSES_PPM.iter().map(u32::to_string).collect(),
        (VariableKind::Latency, _) => {
            let us = scaled(variable.present.strip_suffix('u'), 1);
            let ms = us.map(|us| us / 1_000).or(variable.present.parse().ok()).unwrap_or(0).max(2);
            [ms / 2, ms, ms * 2, ms * 4].iter().map(u64::to_string).collect()
        }
        (VariableKind::Param(spec), present) => match (spec.kind, present) {
            (ParamKind::Choice(choices), _) => choices.iter().map(ToString::to_string).collect(),
            (ParamKind::Quorum { max }, _) => {
                (1..=u64::from(max).min(COUNT_MAX)).map(|size| size.to_string()).collect()
            }
            (ParamKind::Number { min, max }, Ok(present)) => {
                let within = |value: u64| value.clamp(min.into(), max.into()).to_string();
                around(present).into_iter().map(within).collect()
            }
            _ => vec![variable.present.clone()],
        },
        (VariableKind::Constant(_), Ok(present)) => {
            around(present).iter().map(|value| value.max(&present.min(1)).to_string()).collect()
        }
        (VariableKind::Constant(_), _) if ["true", "false"].contains(&&*variable.present) => {
            vec!["true".to_string(), "false".to_string()]
        }
        (VariableKind::Constant(_), _) => vec![variable.present.clone()],
    };

    values.dedup();
    values
}
