//! The commands `place` and `moved`, which map keys to nodes.

mod moved;
mod node_file;
mod options;

use std::io::Write;

use clap::Args;
use splitbrain::placement::algorithm::{Algorithm, Placed};
use splitbrain::placement::node_list::ListedNode;
use splitbrain::placement::router::Routing;
use splitbrain_servers::change::round_robin_note;
use splitbrain_servers::keys::cell;
use splitbrain_servers::method::ignored_weights;

use crate::error::{CliError, invalid};
use crate::keys;
use crate::output::note;
pub use crate::place::moved::{MovedArgs, moved};
use crate::place::node_file::{NodeFile, in_file};
use crate::place::options::{AlgorithmArgs, Key};

const PLACE_EXAMPLES: &str = "\
Examples:
  splitbrain place ring --nodes nodes.txt --keys keys.txt --label '{host}'
  splitbrain place --nodes nutcracker.yml --keys keys.txt
  seq 100 | splitbrain place jump --hash number --nodes nodes.txt --keys -";

/// Print the node that stores each key
///
/// Each line has the key, its hash, its point on the ring and its node, separated by tabs.
#[derive(Args)]
#[command(after_help = PLACE_EXAMPLES)]
pub struct PlaceArgs {
    /// ring, bounded, rendezvous, jump, maglev, anchor or modulo [default: what the proxy's
    /// configuration or --like says]
    algorithm: Option<String>,
    /// Nodes as `host[:port] [weight] [rack]` or `host:port:weight`, by lines or commas; CSV with a
    /// header; or a configuration of nginx or twemproxy
    #[arg(long, value_name = "FILE")]
    nodes: String,
    /// One key per line; - reads standard input
    #[arg(long, value_name = "FILE")]
    keys: String,
    #[command(flatten)]
    options: AlgorithmArgs,
}

pub fn place(args: &PlaceArgs, out: &mut impl Write) -> Result<(), CliError> {
    let PlaceArgs { algorithm, nodes, keys, options } = args;
    options.warn_of_hashes();
    options.check_like(algorithm.as_deref())?;
    let file = NodeFile::read(nodes, options.pool.as_deref())?;
    options.warn_of_unused(algorithm.as_deref(), &[&file], true);
    if let Some([routing]) = options.routings(algorithm.as_deref(), [&file])? {
        return place_like(&file, routing, keys, out);
    }
    let name = algorithm.as_deref().ok_or_else(|| {
        invalid(format!("name an algorithm ({}), or pass --like", Algorithm::NAMES.join(", ")))
    })?;
    let (listed, members) = options.members(&file)?;
    let key_count = if name == "bounded" { keys::count(keys)? } else { 0 };
    let algorithm = options.algorithm(name, members.len(), key_count, true)?;
    let mut placer = algorithm.build(&members).map_err(invalid)?;
    ignored_weights(&algorithm, &[members]).into_iter().for_each(|text| note(text.en));
    keys::each(keys, |line, key| {
        let placed = match options.key(line, key)? {
            Key::Bytes(key) => placer.place(key),
            Key::Hash(hash) => placer.place_hash(hash),
        };
        print_placed(key, placed, &listed[usize::from(placed.node)], out)
    })
}

fn print_placed(
    key: &[u8],
    placed: Placed,
    node: &ListedNode,
    out: &mut impl Write,
) -> Result<(), CliError> {
    out.write_all(&cell(key))?;
    let point = placed.point.map_or_default(|point| point.to_string());
    write!(out, "\t{}\t{point}\t", placed.hash)?;
    out.write_all(&cell(node.name.as_bytes()))?;
    Ok(writeln!(out)?)
}

/// Places keys as real software does.
fn place_like(
    file: &NodeFile,
    routing: Routing,
    keys: &str,
    out: &mut impl Write,
) -> Result<(), CliError> {
    let servers = &file.content.servers;
    let router = routing.router(servers).map_err(in_file(&file.path))?;
    let mut unplaced = 0;
    keys::each(keys, |_, key| match router.place(key) {
        Some(placed) => print_placed(key, placed, &servers[usize::from(placed.node)].node, out),
        None => {
            unplaced += 1;
            out.write_all(&cell(key))?;
            Ok(writeln!(out, "\t\t\t*")?)
        }
    })?;
    round_robin_note(unplaced).into_iter().for_each(|text| note(text.en));
    Ok(())
}
