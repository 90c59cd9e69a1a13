//! Connected groups, against a naive transitive closure.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::cluster::groups::{components, groups};
use splitbrain_presentation::cluster::roles::{NodeRole, Quorum, RoleStyle};
use splitbrain_presentation::player::{NodeLook, Picture, Status};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::scheduler::random::{Stream, draw};

fn ids(indices: impl IntoIterator<Item = usize>) -> Vec<NodeId> {
    indices.into_iter().map(|index| NodeId(index as u16)).collect()
}

#[test]
fn components_are_the_nodes_that_reach_each_other() {
    let mut divided = 0;
    for seed in 0..1_000 {
        let number = |key: usize, below: u64| draw(seed, Stream::Tool, key as u64, below) % below;
        let (count, percent) = (1 + number(0, 10) as usize, 30 + number(0, 70));
        let pairs = || (0..count).flat_map(|from| (0..count).map(move |to| (from, to)));
        let is_cut =
            |&(from, to): &(usize, usize)| from != to && number(from * 16 + to, 100) < percent;
        let mut reaches: Vec<bool> = pairs().map(|pair| !is_cut(&pair)).collect();
        for via in 0..count {
            for (from, to) in pairs() {
                reaches[from * count + to] |=
                    reaches[from * count + via] && reaches[via * count + to];
            }
        }
        let with = |a: usize| {
            (0..count).filter(|b| reaches[a * count + b] && reaches[b * count + a]).collect()
        };
        let all = (0..count).map(|node| (node, with(node)));
        let expected: Vec<Vec<NodeId>> = all
            .filter(|(node, own): &(usize, Vec<usize>)| own[0] == *node)
            .map(|(_, own)| ids(own))
            .collect();
        let cuts =
            pairs().filter(is_cut).map(|(from, to)| (NodeId(from as u16), NodeId(to as u16)));
        assert_eq!(components(count, &cuts.collect::<Vec<_>>()), expected, "seed {seed}");
        divided += usize::from(expected.len() > 1 && expected.len() < count);
    }
    assert!(divided > 100, "{divided}");
}

/// The labels of a client and three servers.
fn labels(cuts: &[(u16, u16)], crashed: Option<usize>) -> Vec<String> {
    let look = |index| {
        NodeLook::plain(if crashed == Some(index) { Status::Crashed } else { Status::Up }, None)
    };
    let cuts = cuts.iter().map(|(from, to)| (NodeId(*from), NodeId(*to))).collect();
    let picture =
        Picture { nodes: (0..4).map(look).collect(), flying: vec![], cuts, partition: None };
    let styles = [RoleStyle::Client, RoleStyle::Member, RoleStyle::Member, RoleStyle::Member];
    let roles = styles.map(|style| NodeRole::new(style, "", ""));
    let groups = groups(&picture, &roles, &[Quorum::majority(ids(1..4))]);
    groups.iter().map(|group| group.label(Lang::En)).collect()
}

#[test]
fn a_majority_needs_running_voters_with_two_way_links() {
    assert_eq!(labels(&[], Some(1)), ["2 of 3: majority"]);
    let deaf = [(0, 1), (2, 1), (3, 1)];
    assert_eq!(labels(&deaf, None), ["1 of 3: no majority", "2 of 3: majority"]);
    assert_eq!(labels(&deaf, Some(3)), ["1 of 3: no majority", "1 of 3: no majority"]);
    assert_eq!(labels(&[(1, 2), (2, 3), (3, 1)], None), ["3 of 3: no majority"]);
}
