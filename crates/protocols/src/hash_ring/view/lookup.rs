//! The arithmetic from a key's name to its owner, in the numbers that the picture prints.

use splitbrain_base::localized;
use splitbrain_placement::ring::Ring;
use splitbrain_presentation::player::LocalizedText;
use splitbrain_presentation::topics::ring_data::KeyPath;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world_view::WorldView;

use crate::hash_ring::messages::names;
use crate::hash_ring::table::{Placement, SLOTS, slot_of};
use crate::hash_ring::view::picture::shown;
use crate::hash_ring::{Algorithm, HashRing, name};

/// The most members that are listed with their remainders.
const LISTED_MAX: usize = 12;
/// The decimals of a slot that tell any two positions apart.
const DECIMALS_MAX: u32 = 7;

type LookupStep = (LocalizedText, String);

pub fn key_path(
    ring: &HashRing,
    world: &dyn WorldView<HashRing>,
    wanted: Option<NodeId>,
    key: &str,
) -> Option<KeyPath> {
    let placing = &shown(ring, world, wanted)?.placing;
    let digest = ring.hash.digest(key.as_bytes());
    let position = digest.word(0);
    let (hash, slot) = (ring.hash.name(), slot_of(position));
    let hex: String = digest.bytes().iter().map(|byte| format!("{byte:02x}")).collect();

    let mut steps = vec![
        (localized!("key", "键"), key.to_string()),
        (localized!("{hash} digest", "{hash} 摘要"), hex),
        (
            localized!("first four bytes, little-endian", "前四个字节（小端序）"),
            format!("{position:08x}"),
        ),
        (
            localized!("hash: their top 12 bits", "哈希值：取高 12 位"),
            format!("0x{slot:03x} = {slot}"),
        ),
    ];
    if ring.passes_keys_on() {
        let (low, high, _) = placing.segment_of(position);
        steps.push((localized!("arc", "区间"), format!("{}–{}", slot_of(low), slot_of(high))));
    } else if let Some(points) = &placing.ring {
        steps.extend(successor_steps(points, position));
    } else if ring.algorithm == Algorithm::Modulo {
        steps.extend(remainder_steps(placing, slot));
    }

    let replicas = placing.list(position);
    let (owner, others) = replicas.split_at(replicas.len().min(1));
    steps.push((localized!("owner", "归属节点"), names(owner)));
    steps.push((localized!("other replicas", "其他副本"), names(others)));

    Some(KeyPath { name: key.to_string(), steps, position, replicas })
}

/// The virtual nodes on either side of a position.
fn successor_steps(ring: &Ring, position: u32) -> Vec<LookupStep> {
    let (points, next) = (ring.points(), ring.point(position));
    let passed = points.partition_point(|point| point.position < position);
    let previous = points[(passed + points.len() - 1) % points.len()];
    let decimals = decimals_between(position, previous.position)
        .max(decimals_between(position, next.position));
    let mut steps = Vec::new();
    if decimals > 0 {
        steps.push((localized!("with decimals", "精确值"), slot_text(position, decimals)));
    }
    for (label, point) in [
        (localized!("previous virtual node", "上一个虚拟节点"), previous),
        (localized!("next virtual node clockwise", "顺时针下一个虚拟节点"), next),
    ] {
        let (slot, owner) = (slot_text(point.position, decimals), name(NodeId(point.owner)));
        steps.push((label, format!("{slot}, {owner}")));
    }
    steps
}

/// The fewest decimals with which two positions read differently, if they differ.
fn decimals_between(one: u32, other: u32) -> u32 {
    let differ = |decimals: &u32| slot_text(one, *decimals) != slot_text(other, *decimals);
    (0..=DECIMALS_MAX).find(differ).unwrap_or(0)
}

/// A position in slots, rounded down.
fn slot_text(position: u32, decimals: u32) -> String {
    let scale = 10_u128.pow(decimals);
    let scaled = (u128::from(position) * u128::from(SLOTS) * scale) >> u32::BITS;
    match decimals as usize {
        0 => scaled.to_string(),
        width => format!("{}.{:0width$}", scaled / scale, scaled % scale),
    }
}

/// The division, and the members with the remainders around its own.
fn remainder_steps(placing: &Placement, slot: u32) -> Vec<LookupStep> {
    let count = placing.members.len();
    let Some(remainder) = (slot as usize).checked_rem(count) else { return Vec::new() };
    let first = remainder - remainder % LISTED_MAX;
    let mut listed = Vec::new();
    for (number, member) in placing.members.iter().enumerate().skip(first).take(LISTED_MAX) {
        listed.push(format!("{number} {}", name(member.node)));
    }
    vec![
        (localized!("remainder", "余数"), format!("{slot} mod {count} = {remainder}")),
        (localized!("nodes by remainder", "余数对应的节点"), listed.join(", ")),
    ]
}
