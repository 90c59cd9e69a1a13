//! Recognizes a list of servers. Its reader takes any word for a host, so that a text counts only
//! if most of its lines are read as addresses.

use splitbrain_placement::node_list::ListedNode;
use splitbrain_placement::node_list::servers::{Server, read_servers};

use crate::file::server::is_ip;
use crate::file::words::words;

/// The schemes of URLs that name a server of a cache.
const SCHEMES: [&str; 5] = ["redis", "rediss", "memcache", "memcached", "tcp"];
/// How many lines are read. Every log that is opened pays for them.
const LINES_READ: usize = 50;
/// The lowest port of a service. Keys such as `user:1` have lower numbers.
pub(super) const PORT_MIN: u16 = 80;
/// How many of a list's first names are compared to tell servers (`a:6379`, `b:6379`) from keys
/// (`user:1001`, `user:1002`), which repeat the name before the colon.
const HOSTS_COMPARED: usize = 20;

/// Whether a text without comments is a list of addresses, perhaps with a few mistakes, or has
/// one under the key `servers`.
pub fn recognizes(text: &str) -> bool {
    let lines = text.lines().map(str::trim).filter(|line| !["", "[", "]"].contains(line));
    let after_key = lines.clone().skip_while(|line| *line != "servers:").nth(1);
    if after_key.and_then(addresses).is_some() {
        return true;
    }
    let (mut nodes, mut listed, mut others) = (Vec::new(), 0, 0);
    for line in lines.take(LINES_READ) {
        match addresses(line) {
            Some(servers) => {
                nodes.extend(servers.into_iter().map(|server| server.node));
                listed += 1;
            }
            None => others += 1,
        }
    }
    listed > others && (nodes.iter().any(is_surely_host) || are_unlike_keys(&nodes))
}

/// The servers on a line that has nothing else: as items of a list, or as words, such as URLs.
fn addresses(line: &str) -> Option<Vec<Server>> {
    if let Ok((servers, _)) = read_servers(line) {
        return servers.iter().all(is_address).then_some(servers);
    }
    let mut servers = Vec::new();
    for word in words(line) {
        let is_cache = word.text.split_once("://").is_none_or(|(it, _)| SCHEMES.contains(&it));
        if !is_cache || word.gap.contains(['=', '(', '{']) {
            return None;
        }
        servers.push(word.server?);
    }
    if servers.is_empty() { None } else { Some(servers) }
}

/// Whether a server has an IP address, a port or a domain, which a word or a time has not.
fn is_address(server: &Server) -> bool {
    let ListedNode { host, port, .. } = &server.node;
    is_ip(host)
        || host.starts_with(char::is_alphabetic)
            && !host.contains('@')
            && (port.is_some() || host.matches('.').count() > 1)
}

fn is_surely_host(ListedNode { host, port, .. }: &ListedNode) -> bool {
    is_ip(host) || port.is_some() && (host.contains('.') || host == "localhost")
}

/// Whether the nodes differ in their names. Keys such as `user:1001` differ in their numbers.
fn are_unlike_keys(nodes: &[ListedNode]) -> bool {
    let is_service = |node: &ListedNode| node.port.is_none_or(|port| port >= PORT_MIN);
    let is_new = |at: usize| nodes[..at].iter().all(|other| other.host != nodes[at].host);
    nodes.len() > 1
        && nodes.iter().all(is_service)
        && (0..nodes.len().min(HOSTS_COMPARED)).all(is_new)
}
