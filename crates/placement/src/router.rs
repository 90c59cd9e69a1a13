//! Where a proxy sends each key: its ring, and the settings that change how the ring is used.

use crate::algorithm::Placed;
use crate::node_list::NodeListError;
use crate::node_list::servers::Server;
use crate::software::{Continuum, Software};

/// nginx looks at this many points for a server that is up, and then falls back to round robin.
const NGINX_TRIES: usize = 21;

/// The settings of a client or proxy that decide where keys go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Routing {
    /// The software, with its hash of keys.
    pub software: Software,
    /// twemproxy's `hash_tag`: only the part of a key between these two bytes is hashed.
    pub hash_tag: Option<[u8; 2]>,
    /// twemproxy's `distribution: modula`.
    pub is_modula: bool,
}

/// A [`Routing`] applied to a list of servers.
#[derive(Clone, Debug)]
pub struct Router {
    routing: Routing,
    table: Table,
}

#[derive(Clone, Debug)]
enum Table {
    Ring {
        continuum: Continuum,
        is_down: Vec<bool>,
        only_up: Option<u16>,
    },
    /// Each server after the sum of the weights up to and including its own.
    Modula(Vec<(u64, u16)>),
}

impl Routing {
    /// The default settings of a software.
    pub fn of(software: Software) -> Routing {
        Routing { software, hash_tag: None, is_modula: false }
    }

    /// Builds the router.
    pub fn router(self, servers: &[Server]) -> Result<Router, NodeListError> {
        if self.is_modula && !servers.is_empty() {
            return Ok(Router { routing: self, table: Table::Modula(self.slots(servers)?) });
        }
        let is_down: Vec<bool> = servers.iter().map(|server| server.is_down).collect();
        let mut up = (0..servers.len()).filter(|node| !is_down[*node]);
        let only_up = match (up.next(), up.next()) {
            (Some(node), None) => Some(node as u16),
            _ => None,
        };
        let continuum = self.software.continuum_of(servers)?;
        let table = Table::Ring { continuum, is_down, only_up };
        Ok(Router { routing: self, table })
    }

    /// twemproxy sorts its servers by name, the shorter names first.
    fn slots(self, servers: &[Server]) -> Result<Vec<(u64, u16)>, NodeListError> {
        let mut named = Vec::with_capacity(servers.len());
        for (index, server) in servers.iter().enumerate() {
            let name = self.software.label(server)?;
            named.push((name.len(), name, index));
        }
        named.sort_unstable();
        let mut end = 0;
        let slots = named.into_iter().map(|(_, _, index)| {
            end += u64::from(servers[index].node.weight);
            (end, index as u16)
        });
        Ok(slots.collect())
    }

    /// Returns the hash of a key, which is its position if there is a ring.
    pub fn hash(self, key: &[u8]) -> u32 {
        self.software.hash(self.hashed(key))
    }

    /// Whether [`Routing::hash`] is the MD5 of the whole key.
    pub fn hashes_with_md5(self) -> bool {
        self.hash_tag.is_none()
            && !matches!(self.software, Software::Nginx | Software::Twemproxy { md5: false })
    }

    /// The part of a key that is hashed. An empty or unclosed tag does not count.
    fn hashed(self, key: &[u8]) -> &[u8] {
        let tagged = self.hash_tag.and_then(|[open, close]| {
            let rest = &key[key.iter().position(|byte| *byte == open)? + 1..];
            Some(&rest[..rest.iter().position(|byte| *byte == close)?])
        });
        tagged.filter(|tag| !tag.is_empty()).unwrap_or(key)
    }
}

impl Router {
    /// The node of a key, by its index in the list. `None` if nginx balances the key by round
    /// robin, because too many of the points after its hash are of servers that are down.
    pub fn place(&self, key: &[u8]) -> Option<Placed> {
        self.place_hash(self.routing.hash(key))
    }

    /// The same for a key with a known hash.
    pub fn place_hash(&self, hash: u32) -> Option<Placed> {
        let without_point = |node| Placed { hash: hash.into(), point: None, node };
        match &self.table {
            Table::Ring { continuum, is_down, only_up } => {
                let mut tried = continuum.successors(hash).take(NGINX_TRIES);
                tried
                    .find(|placed| !is_down[usize::from(placed.node)])
                    .or(only_up.map(without_point))
            }
            Table::Modula(slots) => {
                let slot = u64::from(hash).checked_rem(slots.last()?.0)?;
                Some(without_point(slots[slots.partition_point(|(end, _)| *end <= slot)].1))
            }
        }
    }
}
