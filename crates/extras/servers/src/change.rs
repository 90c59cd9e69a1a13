//! A change of servers, and where each key is before and after it.

use std::collections::BTreeMap;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_placement::compare::least_moved;
use splitbrain_placement::error::NODES_MAX;
use splitbrain_placement::node_list::{self, LabelForm};
use splitbrain_placement::router::{Router, Routing};
use splitbrain_placement::{Algorithm, HashKind, Member, Placer};

use crate::error::{Error, of_list};
use crate::file::ServerFile;

/// The servers of two files under common ids. Each pair is before and after the change.
#[derive(Clone, Default)]
pub struct Membership {
    /// By id.
    pub addresses: Vec<String>,
    /// The servers that are up, in the order of their file.
    pub members: [Vec<Member>; 2],
}

/// The id of a key's server before and after; `None` where nginx falls back to round robin.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Owners {
    pub from: Option<u16>,
    pub to: Option<u16>,
}

/// A key's whole hash, and the number that it is divided by: of servers, or in twemproxy of their
/// weights.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Division {
    pub hash: u64,
    pub divisor: u64,
}

/// The placements before and after a change.
#[derive(Clone)]
pub struct Change {
    pub membership: Membership,
    placements: [Placement; 2],
}

#[derive(Clone)]
enum Placement {
    /// `ids` has the server of each line. Several lines may have the same address.
    Software {
        routing: Routing,
        router: Router,
        ids: Vec<u16>,
    },
    Algorithm(Algorithm, Placer),
}

impl Membership {
    /// Numbers the servers for an algorithm. `points` is the average number of virtual nodes.
    pub fn new(
        files: [&ServerFile; 2],
        label: LabelForm,
        points: u32,
    ) -> Result<Membership, Error> {
        let listed = files.map(ServerFile::up);
        let members = |at: usize| {
            let members = node_list::members(&listed[at], label, points);
            members.map_err(of_list).map_err(Error::in_file(at))
        };
        let mut members = [members(0)?, members(1)?];
        node_list::renumber(&mut members[1], &listed[1], &listed[0]).map_err(of_list)?;
        let up = files.iter().flat_map(|file| &file.servers).filter(|server| !server.is_down);
        let mut addresses = Vec::new();
        for (server, member) in up.zip(members.iter().flatten()) {
            if usize::from(member.id) == addresses.len() {
                addresses.push(server.address());
            }
        }
        Ok(Membership { addresses, members })
    }

    /// The address of a server, or `*` for round robin.
    pub fn address(&self, id: Option<u16>) -> &str {
        id.map_or("*", |id| &self.addresses[usize::from(id)])
    }

    /// The length of the longer list.
    pub fn nodes_max(&self) -> usize {
        self.members[0].len().max(self.members[1].len())
    }

    /// The share of keys that must move if all shares are fair: numerator and denominator.
    pub fn least_moved(&self) -> (u128, u128) {
        least_moved(&self.members[0], &self.members[1])
    }
}

impl Owners {
    pub fn is_round_robin(self) -> bool {
        self.from.is_none() || self.to.is_none()
    }

    /// Whether the key moves. With round robin it may do so on every request.
    pub fn moves(self) -> bool {
        self.from != self.to || self.is_round_robin()
    }
}

impl Change {
    pub fn of_algorithm(algorithm: Algorithm, membership: Membership) -> Result<Change, Error> {
        let [old, new] = &membership.members;
        let before = algorithm.build(old).map_err(LocalizedText::same)?;
        let after = algorithm.change(&before, new).map_err(LocalizedText::same)?;
        let placements = [before, after].map(|placer| Placement::Algorithm(algorithm, placer));
        Ok(Change { membership, placements })
    }

    /// The change in real software, where a key moves if the address of its server changes.
    pub fn of_software(files: [&ServerFile; 2], routings: [Routing; 2]) -> Result<Change, Error> {
        let (mut known, mut membership) = (BTreeMap::new(), Membership::default());
        let mut placement = |at: usize| -> Result<Placement, Error> {
            let (file, routing) = (files[at], routings[at]);
            let router = routing.router(&file.servers);
            let router = router.map_err(of_list).map_err(Error::in_file(at))?;
            let mut ids = Vec::new();
            for server in &file.servers {
                let id = known.entry(file.address(&server.node, routing.software));
                let id = *id.or_insert_with(|| {
                    membership.addresses.push(server.address());
                    membership.addresses.len() - 1
                });
                ids.push(u16::try_from(id).map_err(|_| {
                    localized!(
                        "the files have more than {NODES_MAX} servers",
                        "文件中的服务器超过 {NODES_MAX} 台"
                    )
                })?);
            }
            membership.members[at] = members_by_address(file, &ids);
            Ok(Placement::Software { routing, router, ids })
        };
        let placements = [placement(0)?, placement(1)?];
        Ok(Change { membership, placements })
    }

    /// The algorithm, unless the change is in real software.
    pub(crate) fn algorithm(&self) -> Option<Algorithm> {
        match self.placements[0] {
            Placement::Algorithm(algorithm, _) => Some(algorithm),
            Placement::Software { .. } => None,
        }
    }

    /// The name of the algorithm, or of the one that the software uses.
    pub fn name(&self) -> &'static str {
        let is_modula =
            |it: &Placement| matches!(it, Placement::Software { routing, .. } if routing.is_modula);
        let of_software = if self.placements.iter().all(is_modula) { "modulo" } else { "ring" };
        self.algorithm().map_or(of_software, |algorithm| algorithm.name())
    }

    /// Places a key. With bounded loads, that affects the keys after it.
    pub fn place(&mut self, key: &[u8]) -> Owners {
        self.owners(|placement| placement.place(key))
    }

    /// Places a key by its hash, which on a ring is its position.
    pub fn place_hash(&mut self, hash: u64) -> Owners {
        self.owners(|placement| placement.place_hash(hash))
    }

    /// Places a key whose MD5 is known, and hashes it again only if another hash is needed.
    pub(crate) fn place_with_md5(&mut self, key: &[u8], md5: u64) -> Owners {
        self.owners(|it| if it.hashes_with_md5() { it.place_hash(md5) } else { it.place(key) })
    }

    /// Whether keys move by arcs: a key keeps its position on a ring, which alone decides its
    /// server.
    pub fn has_arcs(&self) -> bool {
        match &self.placements {
            [
                Placement::Software { routing: old, .. },
                Placement::Software { routing: new, .. },
            ] => old == new && !new.is_modula,
            _ => matches!(self.algorithm(), Some(Algorithm::Ring { .. })),
        }
    }

    /// The position of a key, if the change has arcs.
    pub fn position(&self, key: &[u8]) -> Option<u32> {
        self.has_arcs().then(|| match &self.placements[1] {
            Placement::Software { routing, .. } => routing.hash(key),
            Placement::Algorithm(algorithm, _) => algorithm.hash().key(key),
        })
    }

    /// How `h(x) mod n` places a key before and after the change; `None` with another algorithm.
    pub fn divisions(&self, key: &[u8]) -> Option<[Division; 2]> {
        let division = |at: usize| {
            let members = &self.membership.members[at];
            match &self.placements[at] {
                Placement::Algorithm(Algorithm::Modulo { hash }, _) => {
                    Some(Division { hash: hash.key64(key), divisor: members.len() as u64 })
                }
                Placement::Software { routing, .. } if routing.is_modula => Some(Division {
                    hash: routing.hash(key).into(),
                    divisor: members.iter().map(|member| u64::from(member.weight)).sum(),
                }),
                _ => None,
            }
        };
        Some([division(0)?, division(1)?])
    }

    fn owners(&mut self, place: impl Fn(&mut Placement) -> Option<u16>) -> Owners {
        Owners { from: place(&mut self.placements[0]), to: place(&mut self.placements[1]) }
    }
}

impl Placement {
    fn place(&mut self, key: &[u8]) -> Option<u16> {
        Some(match self {
            Placement::Software { router, ids, .. } => ids[usize::from(router.place(key)?.node)],
            Placement::Algorithm(_, placer) => placer.place(key).node,
        })
    }

    fn place_hash(&mut self, hash: u64) -> Option<u16> {
        Some(match self {
            Placement::Software { router, ids, .. } => {
                ids[usize::from(router.place_hash(hash as u32)?.node)]
            }
            Placement::Algorithm(_, placer) => placer.place_hash(hash).node,
        })
    }

    fn hashes_with_md5(&self) -> bool {
        match self {
            Placement::Software { routing, .. } => routing.hashes_with_md5(),
            Placement::Algorithm(Algorithm::Rendezvous { .. }, _) => false,
            Placement::Algorithm(algorithm, _) => algorithm.hash() == HashKind::Md5,
        }
    }
}

/// Says that nginx has no fixed server for some keys, unless there are none.
pub fn round_robin_note(keys: u64) -> Option<LocalizedText> {
    (keys > 0).then(|| {
        localized!(
            "so many servers are down that nginx balances {keys} of the keys by round robin; they \
             have * as their node, and count as moved",
            "标记为 down 的服务器太多，nginx 会对 {keys} 个键使用轮询；它们的节点显示为 *，并计为迁移"
        )
    })
}

/// The servers that are up, each with the weight of all its lines.
fn members_by_address(file: &ServerFile, ids: &[u16]) -> Vec<Member> {
    let mut weights: BTreeMap<u16, u32> = BTreeMap::new();
    for (server, id) in file.servers.iter().zip(ids).filter(|(server, _)| !server.is_down) {
        let weight = weights.entry(*id).or_default();
        *weight = weight.saturating_add(server.node.weight);
    }
    let member = |&id: &u16| {
        let weight = weights.remove(&id)?;
        Some(Member { id, weight, label: String::new(), rack: 0, points: 0, moved: Vec::new() })
    };
    ids.iter().filter_map(member).collect()
}
