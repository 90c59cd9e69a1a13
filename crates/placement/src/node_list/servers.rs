//! The nodes of a list, with what a proxy knows of them besides.

use crate::error::NODES_MAX;
use crate::node_list::{BYTES_MAX, Layout, ListedNode, NodeListError, NodeListProblem, syntax};

/// A node as a server of a proxy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Server {
    /// Its line of the list.
    pub node: ListedNode,
    /// Whether a name follows the address. twemproxy hashes it, even if it equals the address.
    pub is_named: bool,
    /// Whether nginx has it marked `down`.
    pub is_down: bool,
}

impl Server {
    /// A server that is up, and has no name besides its address.
    pub fn unnamed(node: ListedNode) -> Server {
        Server { node, is_named: false, is_down: false }
    }

    /// Returns the host, with its port if it has one.
    pub fn address(&self) -> String {
        let ListedNode { host, port, .. } = &self.node;
        port.map_or_else(|| host.clone(), |port| format!("{host}:{port}"))
    }
}

/// Parses a node list, and tells which form it has.
pub fn read_servers(text: &str) -> Result<(Vec<Server>, Layout), NodeListError> {
    let not_a_line = |problem| NodeListError { line: 0, problem };
    if text.len() > BYTES_MAX {
        return Err(not_a_line(NodeListProblem::TooLong));
    }
    let (servers, layout) = syntax::read(text)?;
    if servers.is_empty() {
        return Err(not_a_line(NodeListProblem::Empty));
    }
    if servers.len() > NODES_MAX {
        return Err(not_a_line(NodeListProblem::TooMany { count: servers.len() }));
    }
    let mut by_name: Vec<&ListedNode> = servers.iter().map(|server| &server.node).collect();
    by_name.sort_by(|a, b| (&a.name, a.line).cmp(&(&b.name, b.line)));
    let twice = by_name.array_windows().filter(|[a, b]| a.name == b.name);
    if let Some([first, second]) = twice.min_by_key(|[_, second]| second.line) {
        let name = second.name.clone();
        let problem = NodeListProblem::Duplicate { name, first: first.line };
        return Err(NodeListError { line: second.line, problem });
    }
    Ok((servers, layout))
}
