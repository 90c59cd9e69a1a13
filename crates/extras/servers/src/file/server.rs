//! The parts of a server that all readers check alike.

use std::collections::BTreeMap;
use std::net::{Ipv4Addr, Ipv6Addr};

use splitbrain_base::lang::LocalizedText;
use splitbrain_placement::error::NODES_MAX;
use splitbrain_placement::node_list::servers::Server;
use splitbrain_placement::node_list::{ListedNode, NodeListProblem};

use crate::error::of_line;

/// A server that is named by its address. The host of a socket is its path.
pub fn build(
    line: usize,
    host: &str,
    port: Option<&str>,
    weight: &str,
) -> Result<Server, LocalizedText> {
    use NodeListProblem::{BadHost, BadPort, BadWeight, ZeroWeight};
    let name = port.map_or_else(|| host.to_string(), |port| format!("{host}:{port}"));
    let is_name = host.chars().all(|c| c.is_alphanumeric() || "._-/@+~".contains(c));
    if host.is_empty() || !is_name && !is_ip(host) {
        return Err(of_line(line, BadHost { text: name }));
    }
    // Proxies hash a port as it is written, so 080 is not 80.
    let number = |text: &str| match text.parse() {
        Ok(port) if !text.starts_with(['0', '+']) => Ok(port),
        _ => Err(of_line(line, BadPort { text: text.to_string() })),
    };
    let port = port.map(number).transpose()?;
    let weight = match weight.parse() {
        Ok(0) => return Err(of_line(line, ZeroWeight { name })),
        Ok(number) if !weight.starts_with('+') => number,
        _ => return Err(of_line(line, BadWeight { text: weight.to_string() })),
    };
    let (line, host) = (line as u32, host.to_string());
    Ok(Server::unnamed(ListedNode { line, name, host, port, weight, rack: None }))
}

/// Splits an address at the first colon after its host, which may be in brackets.
pub fn split_host(address: &str) -> (&str, Option<&str>) {
    let start = address.find(']').unwrap_or(0);
    match address[start..].find(':') {
        Some(at) => (&address[..start + at], Some(&address[start + at + 1..])),
        None => (address, None),
    }
}

pub fn is_ip(host: &str) -> bool {
    host.parse::<Ipv4Addr>().is_ok() || host.trim_matches(['[', ']']).parse::<Ipv6Addr>().is_ok()
}

/// Refuses no servers, too many, and two of the same name.
pub fn check_all(servers: &[Server]) -> Result<(), LocalizedText> {
    let mut lines = BTreeMap::new();
    for Server { node, .. } in servers {
        if let Some(first) = lines.insert(&node.name, node.line) {
            let name = node.name.clone();
            return Err(of_line(node.line as usize, NodeListProblem::Duplicate { name, first }));
        }
    }
    match servers.len() {
        0 => Err(of_line(0, NodeListProblem::Empty)),
        1..=NODES_MAX => Ok(()),
        count => Err(of_line(0, NodeListProblem::TooMany { count })),
    }
}
