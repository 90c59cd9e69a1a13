//! What the view shows of a change, as plain data.

use std::cmp::Reverse;

use splitbrain_draw::ring_labels::ppm;
use splitbrain_draw::ring_shares::Share;
use splitbrain_layout::ring::Arc;
use splitbrain_servers::change::{Change, Division, Membership, Owners};
use splitbrain_servers::form::Reading;
use splitbrain_servers::tally::Tally;
use splitbrain_sim::protocol::NodeId;

/// The ring is drawn in sectors of about a pixel, each with the owner of its middle.
const SECTORS: u32 = 1 << 10;

pub struct Answer {
    pub membership: Membership,
    pub is_sample: bool,
    pub keys: u64,
    pub moved: u64,
    pub least_ppm: u32,
    pub moved_by_modulo: u64,
    /// Nobody has chosen the ring that the other numbers are for.
    pub is_method_open: bool,
    /// Whether `arcs` are those of a ring. Otherwise they are the servers' shares of the keys.
    pub has_arcs: bool,
    pub arcs: Vec<Arc>,
    /// Each server's share after the change, with that before it. The largest changes come first.
    pub shares: Vec<(Share, u32)>,
    /// The keys by old and new server, the most first.
    pub flows: Vec<(Owners, u64)>,
}

/// Where the key that was looked up is.
#[derive(Clone, Copy)]
pub struct Found {
    pub owners: Owners,
    pub position: Option<u32>,
    /// With `h(x) mod n`, before and after the change.
    pub divisions: Option<[Division; 2]>,
}

impl Answer {
    pub fn of(tally: &mut Tally, is_sample: bool, reading: &Reading) -> Answer {
        let membership = tally.change.membership.clone();
        let (keys, (least, of)) = (tally.keys(), membership.least_moved());
        let (mut shares, has_arcs) = (shares(tally), tally.change.has_arcs());
        let arcs = if has_arcs { arcs(&mut tally.change) } else { slices(&shares, keys) };
        shares.sort_by_key(|(share, _)| Reverse(share.gained.abs_diff(share.lost)));
        let mut flows: Vec<_> = tally.flows.iter().map(|(owners, keys)| (*owners, *keys)).collect();
        flows.sort_by_key(|(_, keys)| Reverse(*keys));
        Answer {
            membership,
            is_sample,
            keys,
            moved: tally.flows.values().sum(),
            least_ppm: (least * 1_000_000 / of) as u32,
            moved_by_modulo: tally.moved_by_modulo,
            is_method_open: reading.is_method_open,
            has_arcs,
            arcs,
            shares,
            flows,
        }
    }
}

fn shares(tally: &Tally) -> Vec<(Share, u32)> {
    let (mut weights, mut gains) = (vec![0; tally.loads.len()], vec![0; tally.loads.len()]);
    for member in &tally.change.membership.members[1] {
        weights[usize::from(member.id)] = u64::from(member.weight);
    }
    for (owners, keys) in &tally.flows {
        owners.to.into_iter().for_each(|id| gains[usize::from(id)] += keys);
    }
    let weight = weights.iter().sum();
    let share = |(id, &[before, after]): (usize, &[u64; 2])| {
        let share = Share {
            node: NodeId(id as u16),
            is_up: weights[id] > 0,
            ppm: ppm(after, tally.keys()),
            fair_ppm: ppm(weights[id], weight),
            keys: after,
            gained: gains[id],
            lost: before + gains[id] - after,
        };
        (share, ppm(before, tally.keys()))
    };
    tally.loads.iter().enumerate().map(share).collect()
}

/// The arcs after the change, of which the fresh ones move. Where nginx uses round robin there
/// is a gap.
fn arcs(change: &mut Change) -> Vec<Arc> {
    let width = (1 << u32::BITS) / u64::from(SECTORS);
    let mut arcs: Vec<Arc> = Vec::new();
    for sector in 0..SECTORS {
        let owners = change.place_hash(u64::from(sector) * width + width / 2);
        let (Some(owner), fresh) = (owners.to.map(NodeId), owners.moves()) else { continue };
        let [from, to] = [sector, sector + 1].map(|at| f64::from(at) / f64::from(SECTORS));
        match arcs.last_mut() {
            Some(last) if (last.to, last.owner, last.fresh) == (from, owner, fresh) => last.to = to,
            _ => arcs.push(Arc { from, to, owner, fresh }),
        }
    }
    arcs
}

/// A slice for the keys that each server keeps, and one for those that it gains.
fn slices(shares: &[(Share, u32)], keys: u64) -> Vec<Arc> {
    let mut slices: Vec<Arc> = Vec::new();
    for (share, _) in shares {
        for (count, fresh) in [(share.keys - share.gained, false), (share.gained, true)] {
            let from = slices.last().map_or(0.0, |last| last.to);
            let to = from + count as f64 / keys as f64;
            slices.extend((count > 0).then_some(Arc { from, to, owner: share.node, fresh }));
        }
    }
    slices
}
