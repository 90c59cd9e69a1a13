//! Node lists as text: one node per line, `host[:port] [weight] [rack]`, with comments after `#`.
//! [`Layout`] has the other forms.

pub mod servers;
pub mod state;
pub mod syntax;

use std::collections::BTreeMap;
use std::fmt;

use crate::error::{NODES_MAX, PlacementError};
use crate::ketama;
use crate::ring::Member;

/// The size limit of a node list.
pub const BYTES_MAX: usize = 1 << 24;

/// One line of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedNode {
    /// The line number, from 1.
    pub line: u32,
    /// The name as written: the host, with its port if there is one, or twemproxy's name for it.
    pub name: String,
    /// The name without its port.
    pub host: String,
    /// The port, if the name has one.
    pub port: Option<u16>,
    /// The weight; 1 if the line gives none.
    pub weight: u32,
    /// The rack, if the line gives one.
    pub rack: Option<String>,
}

/// The form in which a list is written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Layout {
    /// One node per line: `host[:port] [weight] [rack]`, twemproxy's `host:port:weight [name]`, or
    /// nginx's `server host:port weight=N;`.
    Lines,
    /// The same, separated by commas or semicolons, or as a JSON list.
    Separated,
    /// A table with a header.
    Table {
        /// The columns for host, port, weight and rack, in lower case.
        used: Vec<String>,
        /// The other columns.
        ignored: Vec<String>,
    },
}

/// Why a node list is invalid, and in which line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeListError {
    /// The line number, from 1; 0 if the problem concerns the whole list.
    pub line: u32,
    /// What is wrong.
    pub problem: NodeListProblem,
}

/// What is wrong with a node list.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NodeListProblem {
    /// The list has no nodes.
    #[error("the node list is empty")]
    Empty,
    /// The text has more than [`BYTES_MAX`] bytes.
    #[error("the node list is larger than {BYTES_MAX} bytes")]
    TooLong,
    /// A port is not a number from 1 to 65535.
    #[error("\"{text}\" is not a port from 1 to 65535")]
    BadPort {
        /// The port as written.
        text: String,
    },
    /// A name has no host before its port.
    #[error("\"{text}\" has no host")]
    NoHost {
        /// The name as written.
        text: String,
    },
    /// A weight is not a whole number that fits 32 bits.
    #[error("\"{text}\" is not a weight: expected a positive integer")]
    BadWeight {
        /// The weight as written.
        text: String,
    },
    /// A weight is 0.
    #[error("\"{name}\" has weight 0, but the minimum is 1")]
    ZeroWeight {
        /// The name of the node.
        name: String,
    },
    /// Something follows the rack.
    #[error("unexpected \"{text}\" after host, weight and rack")]
    TooManyWords {
        /// The first extra word.
        text: String,
    },
    /// A name appears twice.
    #[error("\"{name}\" already appears on line {first}")]
    Duplicate {
        /// The repeated name.
        name: String,
        /// The line of its first appearance.
        first: u32,
    },
    /// The label pattern has `{port}`, and a node has no port.
    #[error("\"{name}\" has no port, but the label {label} needs one")]
    NoPortForLabel {
        /// The name of the node.
        name: String,
        /// The label pattern.
        label: String,
    },
    /// The label pattern has a field other than `{host}` and `{port}`.
    #[error("the label {label} can use {{host}} and {{port}}, but not {{{field}}}")]
    UnknownField {
        /// The label pattern.
        label: String,
        /// The unknown field.
        field: String,
    },
    /// The label pattern gives two nodes the same label.
    #[error("\"{name}\" has the same label as an earlier node: {label}")]
    SameLabel {
        /// The name of the second node.
        name: String,
        /// The label that both get.
        label: String,
    },
    /// There are more than [`NODES_MAX`] nodes.
    #[error("too many nodes: {count} (at most {NODES_MAX})")]
    TooMany {
        /// The number of nodes.
        count: usize,
    },
    /// The weights cannot be turned into points.
    #[error(transparent)]
    Placement(PlacementError),
    /// A name is neither a host nor an address.
    #[error("\"{text}\" is not a host or an address: expected host, host:port or host:port:weight")]
    BadHost {
        /// The name as written.
        text: String,
    },
    /// A line has names and numbers with commas between them.
    #[error("\"{text}\" looks like a row of a table: add a header, such as host,port,weight")]
    NoHeader {
        /// The line as written.
        text: String,
    },
    /// A host without a port is followed by a number that looks like one.
    #[error(
        "{number} could be a port or a weight: write host:{number}, or add a header such as \
         \"host port\" or \"host weight\""
    )]
    PortOrWeight {
        /// The number.
        number: u32,
    },
    /// A row does not match the header.
    #[error("expected {expected} columns, as in the header, but found {found}")]
    Columns {
        /// The number of cells in the row.
        found: usize,
        /// The number of cells in the header.
        expected: usize,
    },
    /// A server is marked as one that takes no keys.
    #[error("the server is marked \"{state}\", which is not modeled: remove the line")]
    Inactive {
        /// The mark, such as `down` or `enabled: false`.
        state: String,
    },
    /// spymemcached hashes the address that a name resolves to.
    #[error("spymemcached hashes the IPv4 address of \"{name}\", too: write name/address:port")]
    NoAddress {
        /// The name of the node.
        name: String,
    },
}

/// The pattern that makes a node's label from its name; its points are hashed from the label.
/// `None` uses the name as written.
pub type LabelForm<'a> = Option<&'a str>;

/// Parses a node list.
pub fn parse(text: &str) -> Result<Vec<ListedNode>, NodeListError> {
    read(text).map(|(nodes, _)| nodes)
}

/// Parses a node list, and tells which form it has.
pub fn read(text: &str) -> Result<(Vec<ListedNode>, Layout), NodeListError> {
    let (servers, layout) = servers::read_servers(text)?;
    Ok((servers.into_iter().map(|server| server.node).collect(), layout))
}

/// The nodes as members of an algorithm, numbered in the order of the list. `points` is the average
/// number of points.
pub fn members(
    nodes: &[ListedNode],
    label: LabelForm,
    points: u32,
) -> Result<Vec<Member>, NodeListError> {
    // A node without a rack counts as a rack of its own.
    let rack_of = |node: &ListedNode| node.rack.clone().unwrap_or_else(|| node.name.clone());
    let mut racks: Vec<String> = nodes.iter().map(rack_of).collect();
    racks.sort_unstable();
    racks.dedup();
    let mut members: Vec<Member> = Vec::with_capacity(nodes.len());
    for node in nodes {
        let at = |problem| NodeListError { line: node.line, problem };
        members.push(Member {
            id: members.len() as u16,
            label: label_of(node, label).map_err(at)?,
            rack: racks.partition_point(|rack| *rack < rack_of(node)) as u16,
            weight: node.weight,
            points,
            moved: Vec::new(),
        });
    }
    let mut by_label: Vec<usize> = (0..members.len()).collect();
    by_label.sort_by(|a, b| (&members[*a].label, a).cmp(&(&members[*b].label, b)));
    let twice = by_label.array_windows().find(|&&[a, b]| members[a].label == members[b].label);
    if let Some(&[_, second]) = twice {
        let (name, label) = (nodes[second].name.clone(), members[second].label.clone());
        let problem = NodeListProblem::SameLabel { name, label };
        return Err(NodeListError { line: nodes[second].line, problem });
    }
    let refused = |error| NodeListError { line: 0, problem: NodeListProblem::Placement(error) };
    ketama::weigh(&mut members, points).map_err(refused)?;
    Ok(members)
}

fn label_of(node: &ListedNode, form: LabelForm) -> Result<String, NodeListProblem> {
    let Some(form) = form else { return Ok(node.name.clone()) };
    let (mut label, mut rest) = (String::new(), form);
    while let Some((before, after)) = rest.split_once('{') {
        let (field, after) = after.split_once('}').unwrap_or((after, ""));
        label.push_str(before);
        match (field, node.port) {
            ("host", _) => label.push_str(&node.host),
            ("port", Some(port)) => label.push_str(&port.to_string()),
            ("port", None) => {
                let (name, label) = (node.name.clone(), form.to_string());
                return Err(NodeListProblem::NoPortForLabel { name, label });
            }
            _ => {
                let (label, field) = (form.to_string(), field.to_string());
                return Err(NodeListProblem::UnknownField { label, field });
            }
        }
        rest = after;
    }
    label.push_str(rest);
    Ok(label)
}

/// Renumbers the nodes of a second list: nodes whose address is in the first list keep their
/// numbers, the others get new ones. twemproxy's names only tell apart nodes that share an address.
pub fn renumber(
    members: &mut [Member],
    names: &[ListedNode],
    first: &[ListedNode],
) -> Result<(), NodeListError> {
    let mut free: BTreeMap<_, BTreeMap<&str, u16>> = BTreeMap::new();
    for (id, node) in first.iter().enumerate() {
        free.entry((&node.host, node.port)).or_default().insert(&node.name, id as u16);
    }
    let kept: Vec<Option<u16>> = names
        .iter()
        .map(|node| free.get_mut(&(&node.host, node.port))?.remove(node.name.as_str()))
        .collect();
    let mut count = first.len();
    for ((member, node), kept) in members.iter_mut().zip(names).zip(kept) {
        let renamed = || Some(free.get_mut(&(&node.host, node.port))?.pop_first()?.1);
        member.id = kept.or_else(renamed).unwrap_or_else(|| {
            count += 1;
            (count - 1) as u16
        });
    }
    if count > NODES_MAX {
        return Err(NodeListError { line: 0, problem: NodeListProblem::TooMany { count } });
    }
    Ok(())
}

impl fmt::Display for NodeListError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.line > 0 {
            write!(f, "line {}: ", self.line)?;
        }
        write!(f, "{}", self.problem)
    }
}

impl std::error::Error for NodeListError {}
