//! The nodes that cut links isolate from the rest.

use crate::protocol::{NodeId, Protocol};
use crate::world::World;

/// The nodes outside the largest group that can talk in both directions. Of groups of equal size,
/// the one with the smallest node number counts as the largest.
pub fn isolated_nodes<P: Protocol>(world: &World<P>) -> Vec<NodeId> {
    let nodes: Vec<NodeId> = world.nodes().map(|(id, _)| id).collect();
    let mut group: Vec<Option<usize>> = vec![None; nodes.len()];
    let mut sizes = Vec::new();
    for start in 0..nodes.len() {
        if group[start].is_some() {
            continue;
        }
        let name = sizes.len();
        let mut size = 0;
        let mut stack = vec![start];
        group[start] = Some(name);
        while let Some(at) = stack.pop() {
            size += 1;
            for next in 0..nodes.len() {
                let (a, b) = (nodes[at], nodes[next]);
                if group[next].is_none() && !world.is_cut(a, b) && !world.is_cut(b, a) {
                    group[next] = Some(name);
                    stack.push(next);
                }
            }
        }
        sizes.push(size);
    }
    let largest = (0..sizes.len()).max_by_key(|name| (sizes[*name], std::cmp::Reverse(*name)));
    nodes.into_iter().zip(group).filter(|(_, name)| *name != largest).map(|(id, _)| id).collect()
}
