//! Finds the options that a later one overrides. Released programs may repeat an option, so that
//! is a warning and no error.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::sync::LazyLock;

use clap::{Arg, ArgAction, ArgMatches, Command};
use splitbrain::check::model_check::details::Caution;

use crate::{args, warnings};

/// The warnings about the program's own arguments.
pub static OF_PROGRAM: LazyLock<Vec<Caution>> =
    LazyLock::new(|| among(args::command(), std::env::args_os()));

/// A warning for each option and each `NAME=VALUE` that is given more than once.
pub fn among(command: Command, arguments: impl Iterator<Item = OsString>) -> Vec<Caution> {
    let matches = collecting(command.clone()).try_get_matches_from(arguments);
    let names = matches.map_or_default(|matches| repeated(&command, &matches));
    names.iter().map(|name| warnings::repeated(name)).collect()
}

/// Whether an option keeps only its last value.
fn is_single(arg: &Arg) -> bool {
    !arg.is_positional() && matches!(arg.get_action(), ArgAction::Set)
}

/// The same command, whose options keep all their values.
fn collecting(command: Command) -> Command {
    command
        .mut_args(|arg| if is_single(&arg) { arg.action(ArgAction::Append) } else { arg })
        .mut_subcommands(collecting)
}

fn repeated(command: &Command, matches: &ArgMatches) -> BTreeSet<String> {
    if let Some((name, matches)) = matches.subcommand()
        && let Some(command) = command.find_subcommand(name)
    {
        return repeated(command, matches);
    }
    let mut seen = BTreeSet::new();
    let names = command.get_arguments().flat_map(|arg| settings(arg, matches));
    names.filter(|name| !seen.insert(name.clone())).collect()
}

/// What each occurrence of an argument sets, such as `--budget` or `--set fixed`. The items of a
/// plain list all count, and are left out.
fn settings(arg: &Arg, matches: &ArgMatches) -> Vec<String> {
    let option = arg.get_long().map_or_default(|long| format!("--{long}"));
    let occurrences = matches.get_raw_occurrences(arg.get_id().as_str()).into_iter().flatten();
    if is_single(arg) {
        return occurrences.map(|_| option.clone()).collect();
    }
    let has_keys = arg.get_value_names().unwrap_or_default().iter().any(|it| it.contains('='));
    if !has_keys {
        return Vec::new();
    }
    let values = occurrences.flatten();
    let keys = values.filter_map(|value| Some(value.to_str()?.split_once('=')?.0.trim()));
    keys.map(|key| format!("{option} {key}").trim_start().to_string()).collect()
}

#[cfg(test)]
mod tests {
    use clap::builder::{Resettable, ValueParser};

    use super::*;

    /// The options whose values add up. `--hash` takes a function and `number`, and warns itself.
    const LISTS: [&str; 6] =
        ["consistency-models", "hash", "ignore-field", "nemesis", "nodes", "show"];

    /// The command with options that take any text, and need no other.
    fn lenient(command: Command) -> Command {
        let relaxed = |arg: Arg| match arg.get_action().takes_values() {
            true => arg.value_parser(ValueParser::string()).default_value(Resettable::Reset),
            false => arg,
        };
        command.ignore_errors(true).mut_args(relaxed).mut_subcommands(lenient)
    }

    /// Checks the options of the command at `path` and of its subcommands, and counts them.
    fn walk(root: &Command, command: &Command, path: &str) -> usize {
        let options = command.get_arguments().filter(|it| it.get_action().takes_values());
        let mut count = 0;
        for arg in options.filter(|it| !it.is_positional()) {
            let long = arg.get_long().expect("a long name");
            let again = arg.get_short().map_or(format!("--{long}"), |short| format!("-{short}"));
            let warned = |line: &str| among(root.clone(), line.split(' ').map(Into::into));
            let once = format!("{path} --{long}=a=1");
            assert_eq!(warned(&once), [], "{once}");
            match &warned(&format!("{once} {again} a=2"))[..] {
                [warning] => assert!(warning.text.en.starts_with(&format!("--{long} ")), "{once}"),
                _ => assert!(!is_single(arg) && LISTS.contains(&long), "{once}"),
            }
            count += 1;
        }
        let inner = |it: &Command| walk(root, it, &format!("{path} {}", it.get_name()));
        count + command.get_subcommands().map(inner).sum::<usize>()
    }

    #[test]
    fn every_option_adds_up_or_warns_when_it_is_repeated() {
        let root = lenient(args::command());
        assert!(walk(&root, &root, "splitbrain") > 100);
    }
}
