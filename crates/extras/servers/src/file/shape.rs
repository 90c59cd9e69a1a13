//! Refuses a line of a list that would pass for a server, but is unlike the others: a heading, a
//! total, or a remark.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_placement::node_list::NodeListProblem;
use splitbrain_placement::node_list::servers::Server;
use splitbrain_placement::node_list::state::is_inactive;

use crate::error::{at_line, of_line};
use crate::file::server::is_ip;

/// Checks the servers. In a table, the header says what follows the weight.
pub fn check(servers: &[Server], is_table: bool) -> Result<(), LocalizedText> {
    for server in servers {
        let line = server.node.line as usize;
        if is_mistyped(&server.node.host) {
            return Err(of_line(line, NodeListProblem::BadHost { text: server.address() }));
        }
        // Such a remark would pass for a rack or a name.
        if !is_table && let Some(state) = last_word(server).filter(|word| is_inactive(word)) {
            return Err(of_line(line, NodeListProblem::Inactive { state: state.to_string() }));
        }
    }

    let lacks_port = |it: &Server| it.node.port.is_none() && !it.node.host.starts_with('/');
    // As in `Total:3`, or after half of the sign of a comment.
    let is_odd =
        |it: &Server| it.node.port.is_some_and(|port| port < 20 || it.node.host.starts_with('/'));
    let has_last_word = |it: &Server| !is_table && last_word(it).is_some();
    // A word with a number, such as `r1`, is a rack even if no other server has one.
    let may_be_remark =
        |it: &&Server| last_word(it).is_some_and(|word| !word.contains(char::is_numeric));

    let (server, cause) = if let Some(server) = heading(servers).or_else(|| only(servers, is_odd)) {
        (server, localized!("is unlike the other servers", "与其他服务器的写法不同"))
    } else if let Some(server) = only(servers, lacks_port) {
        (server, localized!("is the only server without a port", "是唯一没有端口的服务器"))
    } else if let Some(server) = only(servers, has_last_word).filter(may_be_remark) {
        (server, localized!("is the only server with a rack or name", "是唯一带机架或名字的服务器"))
    } else {
        return Ok(());
    };

    let name = server.address();
    let text = localized!(
        "\"{name}\" {}: write it like the others, or put # before it",
        "“{name}”{}：请改成一致的写法，或在行首加 #",
        cause
    );
    Err(at_line(server.node.line as usize, text))
}

fn is_mistyped(host: &str) -> bool {
    let is_numeric = host.contains('.') && host.chars().all(|c| c.is_ascii_digit() || c == '.');
    host.starts_with('-') || is_numeric && host.split('.').count() != 4
}

/// The rack or the name after the weight.
fn last_word(server: &Server) -> Option<&str> {
    server.node.rack.as_deref().or(server.is_named.then_some(&server.node.name))
}

/// The server that is odd, if two or more others are not.
fn only(servers: &[Server], is_odd: impl Fn(&Server) -> bool) -> Option<&Server> {
    let mut odd = servers.iter().filter(|server| is_odd(server));
    match (odd.next(), odd.next()) {
        (first, None) if servers.len() > 2 => first,
        _ => None,
    }
}

/// A mere word among addresses, or among numbered hosts that don't begin with it.
fn heading(servers: &[Server]) -> Option<&Server> {
    let is_bare =
        |it: &Server| !it.address().contains(['.', ':', '/']) && it.node.host != "localhost";
    let is_word = |it: &Server| is_bare(it) && !it.node.host.contains(|c: char| c.is_ascii_digit());
    if servers.iter().any(|it| is_ip(&it.node.host)) {
        return servers.iter().find(|it| is_word(it)).or_else(|| only(servers, is_bare));
    }
    if servers.iter().filter(|it| !is_bare(it)).count() * 2 > servers.len() {
        return servers.iter().find(|it| is_bare(it));
    }
    let word = only(servers, is_word)?;
    only(servers, |it| it.node.host.starts_with(&word.node.host))
}
