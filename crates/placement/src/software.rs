//! The rings of well-known clients and proxies, point for point. They differ in the text that they
//! hash for a node, in how they round weights, and in the hash of keys.

use std::net::IpAddr;

use crate::algorithm::Placed;
use crate::error::{POINTS_MAX, PlacementError};
use crate::hash::HashKind;
use crate::ketama;
use crate::node_list::servers::{Server, read_servers};
use crate::node_list::{ListedNode, NodeListError, NodeListProblem};

const MEMCACHED_PORT: u16 = 11_211;

/// A program or library whose placement can be reproduced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Software {
    /// libmemcached with `MEMCACHED_BEHAVIOR_KETAMA_WEIGHTED`.
    Libmemcached,
    /// The original ketama library.
    Libketama,
    /// spymemcached's `KetamaNodeLocator` with `KETAMA_HASH`.
    Spymemcached,
    /// twemproxy with `distribution: ketama`.
    Twemproxy {
        /// Whether keys are hashed with MD5, and not with the default, `fnv1a_64`.
        md5: bool,
    },
    /// nginx with `hash KEY consistent`.
    Nginx,
}

/// The ring that a [`Software`] builds from a node list.
#[derive(Clone, Debug)]
pub struct Continuum {
    software: Software,
    /// Positions in ascending order, each with the index of its node in the list.
    points: Vec<(u32, u16)>,
}

impl Software {
    /// Each with its default settings.
    pub const ALL: [Software; 5] = [
        Software::Libmemcached,
        Software::Libketama,
        Software::Spymemcached,
        Software::Twemproxy { md5: false },
        Software::Nginx,
    ];

    /// The name on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Software::Libmemcached => "libmemcached",
            Software::Libketama => "libketama",
            Software::Spymemcached => "spymemcached",
            Software::Twemproxy { .. } => "twemproxy",
            Software::Nginx => "nginx",
        }
    }

    /// Builds the ring. A node whose weight rounds to no point gets no keys, as in the original.
    ///
    /// A [`ListedNode`] can't say that twemproxy's name for it is its own address, which changes
    /// its points on port 11211. [`Software::parse_continuum`] covers that case.
    pub fn continuum(self, nodes: &[ListedNode]) -> Result<Continuum, NodeListError> {
        let server = |node: &ListedNode| {
            let server = Server::unnamed(node.clone());
            Server { is_named: node.port.is_some() && node.name != server.address(), ..server }
        };
        self.continuum_of(&nodes.iter().map(server).collect::<Vec<_>>())
    }

    /// Builds the ring from the text of a [node list](crate::node_list).
    pub fn parse_continuum(self, list: &str) -> Result<Continuum, NodeListError> {
        self.continuum_of(&read_servers(list)?.0)
    }

    pub(crate) fn continuum_of(self, servers: &[Server]) -> Result<Continuum, NodeListError> {
        let refused = |error| NodeListError { line: 0, problem: NodeListProblem::Placement(error) };
        let counts = self.point_counts(servers);
        match counts.iter().sum() {
            0 => return Err(refused(PlacementError::NoNodes)),
            count if count > POINTS_MAX => {
                return Err(refused(PlacementError::TooManyPoints { count }));
            }
            _ => {}
        }
        let mut points = Vec::new();
        for (index, (server, count)) in servers.iter().zip(counts).enumerate() {
            let positions = match self {
                Software::Nginx => nginx_points(&server.node, count as u32),
                _ => HashKind::Md5.points(&self.label(server)?, count as u32),
            };
            points.extend(positions.into_iter().map(|position| (position, index as u16)));
        }
        // Of equal positions, spymemcached's map keeps the last.
        if self == Software::Spymemcached {
            points.reverse();
        }
        points.sort_by_key(|(position, _)| *position);
        Ok(Continuum { software: self, points })
    }

    fn point_counts(self, servers: &[Server]) -> Vec<u64> {
        let nodes = servers.iter().map(|server| &server.node);
        let total = nodes.clone().map(|node| u64::from(node.weight)).sum();
        let is_weighted = nodes.clone().any(|node| node.weight != 1);
        let count = |node: &ListedNode| match self {
            Software::Nginx => u64::from(node.weight) * u64::from(ketama::POINTS),
            Software::Spymemcached if !is_weighted => ketama::POINTS.into(),
            Software::Libketama => ketama::libketama_share(node.weight, total, nodes.len()).into(),
            _ => ketama::share(node.weight, total, nodes.len(), ketama::POINTS).into(),
        };
        nodes.clone().map(count).collect()
    }

    /// The text from which a node's points are hashed.
    pub(crate) fn label(self, server: &Server) -> Result<String, NodeListError> {
        let node = &server.node;
        let ListedNode { name, host, .. } = node;
        let port = node.port.unwrap_or(MEMCACHED_PORT);
        let address = host.rsplit('/').next().unwrap_or(host);
        Ok(match self {
            Software::Twemproxy { .. } if server.is_named => name.clone(),
            // twemproxy keeps the colon after the path of a socket.
            Software::Twemproxy { .. } if node.port.is_none() && host.starts_with('/') => {
                format!("{host}:")
            }
            Software::Libmemcached | Software::Twemproxy { .. } if port == MEMCACHED_PORT => {
                host.clone()
            }
            Software::Libketama if node.port.is_none() => host.clone(),
            Software::Spymemcached if !address.parse().is_ok_and(|it: IpAddr| it.is_ipv4()) => {
                let problem = NodeListProblem::NoAddress { name: name.clone() };
                return Err(NodeListError { line: node.line, problem });
            }
            Software::Spymemcached => format!("{}:{port}", host.trim_start_matches('/')),
            _ => format!("{host}:{port}"),
        })
    }

    pub(crate) fn hash(self, key: &[u8]) -> u32 {
        match self {
            Software::Nginx => crc32fast::hash(key),
            Software::Twemproxy { md5: false } => twemproxy_fnv1a_64(key),
            _ => HashKind::Md5.key(key),
        }
    }
}

impl Continuum {
    /// The node of a key, by its index in the list.
    pub fn place(&self, key: &[u8]) -> Placed {
        let hash = self.software.hash(key);
        self.point(hash, self.first_point(hash))
    }

    /// The points from the one that owns a hash on, around the ring without end.
    pub(crate) fn successors(&self, hash: u32) -> impl Iterator<Item = Placed> {
        (self.first_point(hash)..).map(move |index| self.point(hash, index))
    }

    fn first_point(&self, hash: u32) -> usize {
        self.points.partition_point(|(position, _)| *position < hash)
    }

    fn point(&self, hash: u32, index: usize) -> Placed {
        let (position, node) = self.points[index % self.points.len()];
        Placed { hash: hash.into(), point: Some(position), node }
    }
}

/// Each point is the CRC-32 of the host, a zero byte, the port as written, and the previous point.
fn nginx_points(node: &ListedNode, count: u32) -> Vec<u32> {
    let port = node.port.map_or_default(|port| port.to_string());
    let mut base = crc32fast::Hasher::new();
    base.update(format!("{}\0{port}", node.host).as_bytes());
    let next = |previous: &mut u32, _| {
        let mut hasher = base.clone();
        hasher.update(&previous.to_le_bytes());
        *previous = hasher.finalize();
        Some(*previous)
    };
    (0..count).scan(0, next).collect()
}

/// twemproxy computes FNV-1a with the 64-bit constants in 32 bits, over `char`, which is signed on
/// x86.
fn twemproxy_fnv1a_64(key: &[u8]) -> u32 {
    const OFFSET_BASIS: u32 = 0xcbf2_9ce4_8422_2325_u64 as u32;
    const PRIME: u32 = 0x100_0000_01b3_u64 as u32;
    key.iter().fold(OFFSET_BASIS, |hash, byte| (hash ^ *byte as i8 as u32).wrapping_mul(PRIME))
}
