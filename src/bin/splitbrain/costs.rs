//! Costs of runs as text and as JSON.

use std::io::{self, Write};

use serde::{Serialize, Serializer};
use splitbrain::presentation::player::{ClusterInfo, Moment, Player};
use splitbrain::presentation::topics::costs::{Costs, Path, Writes};
use splitbrain::sim::time::Time;

/// The costs of the whole run.
pub fn of(player: &dyn Player) -> Costs {
    let time = player.progress().simulated;
    player.simulation().costs(Moment { applied: player.event_count(), time })
}

/// Prints one line for the totals and one for each unit of work.
pub fn print(cluster: &ClusterInfo, costs: &Costs, out: &mut impl Write) -> io::Result<()> {
    write!(out, "messages {}", costs.sent())?;
    let kinds = cluster.message_kinds.iter().zip(&costs.messages).filter(|(_, count)| **count > 0);
    for (index, (kind, count)) in kinds.enumerate() {
        write!(out, "{} {} {count}", if index == 0 { ":" } else { "," }, kind.name)?;
    }
    writeln!(out)?;
    for (role, writes) in costs.by_role(cluster) {
        writeln!(out, "writes, {}: {}", role.en, forced_and_lazy(writes))?;
    }
    if costs.locked_us > 0 {
        writeln!(out, "locks held {} ms in total", Time(costs.locked_us))?;
    }
    for work in &costs.works {
        let (writes, locked) = (forced_and_lazy(work.writes), Time(work.locked_us));
        let plural = if work.messages == 1 { "" } else { "s" };
        write!(out, "{}: {} message{plural}, {writes}", work.name, work.messages)?;
        for (what, path) in [("the response", work.to_answer), ("completion", work.to_end)] {
            if let Some(Path { message_delays, write_delays, .. }) = path {
                write!(
                    out,
                    ", {message_delays} message and {write_delays} write delays to {what}"
                )?;
            }
        }
        writeln!(out, ", locks held {locked} ms")?;
    }
    Ok(())
}

fn forced_and_lazy(writes: Writes) -> String {
    format!("{} forced, {} lazy", writes.forced, writes.lazy)
}

/// The field `costs` of `run --json`.
#[derive(Serialize)]
pub struct CostsJson<'a> {
    #[serde(serialize_with = "as_object")]
    messages: Vec<(&'a str, u32)>,
    nodes: Vec<NodeJson<'a>>,
    locked_us: u64,
    works: Vec<WorkJson<'a>>,
}

#[derive(Serialize)]
struct NodeJson<'a> {
    node: &'a str,
    role: &'a str,
    sent: u32,
    forced_writes: u32,
    lazy_writes: u32,
}

#[derive(Serialize)]
struct WorkJson<'a> {
    name: &'a str,
    messages: u32,
    forced_writes: u32,
    lazy_writes: u32,
    to_answer: Option<PathJson>,
    to_end: Option<PathJson>,
    locked_us: u64,
}

#[derive(Serialize)]
struct PathJson {
    message_delays: u32,
    write_delays: u32,
}

impl<'a> CostsJson<'a> {
    pub fn new(cluster: &'a ClusterInfo, costs: &'a Costs) -> CostsJson<'a> {
        let kinds = cluster.message_kinds.iter().zip(&costs.messages);
        let nodes = cluster.nodes.iter().zip(&costs.nodes).map(|(node, spent)| NodeJson {
            node: &node.name,
            role: node.role.en,
            sent: spent.sent,
            forced_writes: spent.writes.forced,
            lazy_writes: spent.writes.lazy,
        });
        let path =
            |Path { message_delays, write_delays, .. }| PathJson { message_delays, write_delays };
        let works = costs.works.iter().map(|work| WorkJson {
            name: &work.name,
            messages: work.messages,
            forced_writes: work.writes.forced,
            lazy_writes: work.writes.lazy,
            to_answer: work.to_answer.map(path),
            to_end: work.to_end.map(path),
            locked_us: work.locked_us,
        });
        CostsJson {
            messages: kinds.map(|(kind, count)| (kind.name, *count)).collect(),
            nodes: nodes.collect(),
            locked_us: costs.locked_us,
            works: works.collect(),
        }
    }
}

/// Keeps the protocol's order of message kinds, which a map would lose.
fn as_object<S: Serializer>(counts: &[(&str, u32)], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(counts.iter().copied())
}
