//! The command `moved`, which counts or lists the keys that a change of nodes moves.

use std::io::{self, IsTerminal, Write};

use clap::Args;
use indicatif::HumanCount;
use splitbrain::placement::algorithm::Algorithm;
use splitbrain_servers::change::{Change, Membership, Owners, round_robin_note};
use splitbrain_servers::keys::{SAMPLE_KEYS, cell, sample};
use splitbrain_servers::method::ignored_weights;

use crate::error::{CliError, invalid};
use crate::keys;
use crate::output::note;
use crate::place::node_file::{NodeFile, contents, in_files};
use crate::place::options::{AlgorithmArgs, Key};
use crate::progress::Progress;

/// The number of keys between two updates of the progress line.
const KEYS_AT_ONCE: u64 = 1 << 12;

const MOVED_EXAMPLES: &str = "\
Examples:
  splitbrain moved before.txt after.txt
  splitbrain moved nginx.conf nginx-new.conf --upstream cache
  splitbrain moved before.txt after.txt --like libmemcached --keys keys.txt --list
  splitbrain moved before.txt after.txt maglev --size 251 --keys keys.txt";

/// Count the keys that move when the list of nodes changes
///
/// Each line has an algorithm, the keys moved, the total keys and their ratio, separated by tabs.
/// The last line has the theoretical minimum.
#[derive(Args)]
#[command(after_help = MOVED_EXAMPLES)]
pub struct MovedArgs {
    /// The file with the nodes before the change, as for `place --nodes`
    before: String,
    /// The file with the nodes after the change
    after: String,
    /// ring, bounded, rendezvous, jump, maglev, anchor or modulo [default: all, or what the
    /// proxy's configuration or --like says]
    algorithm: Option<String>,
    /// One key per line; - reads standard input [default: key-0 to key-99999]
    #[arg(long, value_name = "FILE")]
    keys: Option<String>,
    /// Print each moved key with the addresses of its old and new node, separated by tabs, and the
    /// counts on standard error. By default the keys are those of ring, and modulo is counted too
    #[arg(long)]
    list: bool,
    #[command(flatten)]
    options: AlgorithmArgs,
}

pub fn moved(args: &MovedArgs, out: &mut impl Write) -> Result<(), CliError> {
    let mut changes = changes(args)?;
    // Keys may be typed or listed on the same terminal.
    let is_typed = args.keys.as_deref() == Some("-") && io::stdin().is_terminal();
    let is_quiet = is_typed || args.list;
    let progress = if is_quiet { Progress::hidden() } else { Progress::start("Placing keys") };

    let (mut moved, mut unplaced, mut total) = (vec![0; changes.len()], 0, 0_u64);
    let mut add = |written: &[u8], key: Key| {
        total += 1;
        if total.is_multiple_of(KEYS_AT_ONCE) {
            progress.set(|| HumanCount(total).to_string());
        }
        for (index, (change, moved)) in changes.iter_mut().zip(&mut moved).enumerate() {
            let owners = match key {
                Key::Bytes(key) => change.place(key),
                Key::Hash(hash) => change.place_hash(hash),
            };
            unplaced += u64::from(owners.is_round_robin());
            *moved += u128::from(owners.moves());
            if args.list && index == 0 && owners.moves() {
                print_moved(written, owners, &change.membership, out)?;
            }
        }
        Ok(())
    };
    match &args.keys {
        Some(path) => keys::each(path, |line, key| add(key, args.options.key(line, key)?))?,
        None => sample().try_for_each(|key| add(key.as_bytes(), Key::Bytes(key.as_bytes())))?,
    }

    drop(progress);
    round_robin_note(unplaced).into_iter().for_each(|text| note(text.en));

    if args.list {
        out.flush()?;
        for (change, moved) in changes.iter().zip(moved) {
            let share = percent(moved, total.into());
            note(format!("{} moves {moved} of {total} keys ({share})", change.name()));
        }
        return Ok(());
    }
    for (change, moved) in changes.iter().zip(moved) {
        writeln!(out, "{}\t{moved}\t{total}\t{}", change.name(), percent(moved, total.into()))?;
    }
    let (least, of) = changes[0].membership.least_moved();
    Ok(writeln!(out, "least\t\t\t{}", percent(least, of))?)
}

/// The change under each algorithm that is asked for. There is at least one.
fn changes(args: &MovedArgs) -> Result<Vec<Change>, CliError> {
    let MovedArgs { before, after, algorithm, keys, list, options } = args;
    options.warn_of_hashes();
    options.check_like(algorithm.as_deref())?;

    let files = NodeFile::read_both([before, after], options.pool.as_deref())?;
    let files = files.each_ref();
    options.warn_of_unused(algorithm.as_deref(), &files, keys.is_some());

    let routings = options.routings(algorithm.as_deref(), files)?;
    if let Some((old, new)) = files[0].content.differing_keys(&files[1].content) {
        return Err(invalid(format!(
            "{before} hashes {old}, but {after} hashes {new}, so any key may move; to count them, \
             run place on each file with the values of its expression"
        )));
    }
    if let Some(routings) = routings {
        return Ok(vec![Change::of_software(contents(files), routings).map_err(in_files(files))?]);
    }

    let only = algorithm.as_deref().or(list.then_some("ring"));
    let mut names = only.map_or(Algorithm::NAMES.to_vec(), |name| vec![name]);
    // Nobody has said that the client uses a ring, so the counts have both.
    names.extend((*list && algorithm.is_none()).then_some("modulo"));
    let membership = options.membership(files)?;
    let key_count = match keys {
        Some(keys) if names.contains(&"bounded") => keys::count(keys)?,
        _ => SAMPLE_KEYS,
    };

    let change = |name| {
        let algorithm =
            options.algorithm(name, membership.nodes_max(), key_count, only == Some(name))?;
        ignored_weights(&algorithm, &membership.members).into_iter().for_each(|it| note(it.en));
        Change::of_algorithm(algorithm, membership.clone()).map_err(in_files(files))
    };
    names.into_iter().map(change).collect()
}

fn print_moved(
    key: &[u8],
    owners: Owners,
    membership: &Membership,
    out: &mut impl Write,
) -> io::Result<()> {
    out.write_all(&cell(key))?;
    writeln!(out, "\t{}\t{}", membership.address(owners.from), membership.address(owners.to))
}

/// A percentage, rounded to three decimals.
fn percent(part: u128, whole: u128) -> String {
    let whole = whole.max(1);
    let thousandths = (part * 100_000 + whole / 2) / whole;
    format!("{}.{:03}%", thousandths / 1_000, thousandths % 1_000)
}
