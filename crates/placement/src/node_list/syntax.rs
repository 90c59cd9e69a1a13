//! The forms of a node list: lines or comma-separated names, or a table with a header.

use std::borrow::Cow;
use std::net::Ipv6Addr;

use crate::node_list::servers::Server;
use crate::node_list::state::inactive_state;
use crate::node_list::{Layout, ListedNode, NodeListError, NodeListProblem};

/// The lower-case headings under which a table of servers may list their hosts. If a table has
/// several of them, the first in this list is taken.
pub const HOST_COLUMNS: [&str; 11] = [
    "host", "hostname", "address", "addr", "ip", "endpoint", "server", "node", "instance", "name",
    "backend",
];
/// The lower-case headings under which a table of servers may list their ports.
pub const PORT_COLUMNS: [&str; 1] = ["port"];
/// The lower-case headings under which a table of servers may list their weights.
pub const WEIGHT_COLUMNS: [&str; 1] = ["weight"];
/// The lower-case headings under which a table of servers may list their racks.
pub const RACK_COLUMNS: [&str; 3] = ["rack", "zone", "az"];
/// The weight of a server of nginx, and the parameters that move no key while it is up.
const PARAMETERS: [&str; 5] =
    ["weight=", "max_conns=", "max_fails=", "fail_timeout=", "slow_start="];

type Nodes = Result<(Vec<Server>, Layout), NodeListError>;

pub(crate) fn read(text: &str) -> Nodes {
    let text = with_ascii_signs(text);
    let lines = (1..).zip(text.trim_start_matches('\u{feff}').lines());
    // Excel may name the separator in a line of its own.
    let lines: Vec<(u32, &str)> = lines
        .filter(|(_, line)| !before(line, "#").trim().is_empty() && !line.starts_with("sep="))
        .collect();
    let uncommented = |from: usize, sign: &str| -> Vec<(u32, &str)> {
        lines[from..].iter().map(|(number, line)| (*number, before(line, sign))).collect()
    };
    match lines.first().and_then(|(_, first)| Header::of(before(first, "#"))) {
        // A cell such as #N/A is a spreadsheet's error, and no comment.
        Some(header) => header.read(&uncommented(1, " #")),
        None => read_items(&uncommented(0, "#")),
    }
}

/// The text with ordinary signs for full-width commas, and for full-width colons before a port or a
/// weight. Any other full-width colon ends a label, and must not become a part of an address.
pub fn with_ascii_signs(text: &str) -> Cow<'_, str> {
    if !text.contains(['，', '：']) {
        return Cow::Borrowed(text);
    }
    let mut parts = text.split('：');
    let mut plain = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let rest = part.trim_start_matches(|c: char| c.is_ascii_digit());
        let is_number = rest.len() < part.len() && !rest.starts_with('.');
        plain.push(if is_number { ':' } else { '：' });
        plain.push_str(part);
    }
    Cow::Owned(plain.replace('，', ","))
}

fn before<'a>(line: &'a str, sign: &str) -> &'a str {
    line.split_once(sign).map_or(line, |(start, _)| start)
}

struct Header {
    /// A space stands for any white space.
    separator: u8,
    names: Vec<String>,
    host: usize,
}

impl Header {
    fn of(line: &str) -> Option<Header> {
        let separator = b",;\t".iter().copied().find(|it| line.as_bytes().contains(it));
        let separator = separator.unwrap_or(b' ');
        let names: Vec<String> =
            cells(line, separator).iter().map(|it| it.to_lowercase()).collect();
        let host = column(&names, &HOST_COLUMNS)?;
        // "server 2" and "server 10.0.0.1:80;" are nodes.
        let is_data = |name: &String| name.contains(':') || whole_number(name).is_some();
        let is_alone = names.len() == 1 && !["host", "hostname"].contains(&&*names[0]);
        let knows_more = [&PORT_COLUMNS[..], &WEIGHT_COLUMNS, &RACK_COLUMNS]
            .iter()
            .any(|it| column(&names, it).is_some());
        let is_header = !is_alone && (separator != b' ' || names.len() == 1 || knows_more);
        (is_header && !names.iter().any(is_data)).then_some(Header { separator, names, host })
    }

    fn read(&self, rows: &[(u32, &str)]) -> Nodes {
        let [port, weight, rack] =
            [&PORT_COLUMNS[..], &WEIGHT_COLUMNS, &RACK_COLUMNS].map(|it| column(&self.names, it));
        let is_used = |at: &usize| [Some(self.host), port, weight, rack].contains(&Some(*at));

        let row = |line: u32, text: &str| {
            let cells = cells(text, self.separator);
            if cells.iter().all(String::is_empty) {
                return Ok(None);
            }
            if cells.len() != self.names.len() {
                let (found, expected) = (cells.len(), self.names.len());
                return Err(NodeListProblem::Columns { found, expected });
            }
            for at in (0..cells.len()).filter(|at| !is_used(at)) {
                if let Some(state) = inactive_state(&self.names[at], &cells[at]) {
                    return Err(NodeListProblem::Inactive { state });
                }
            }
            let cell = |at: Option<usize>| Some(&*cells[at?]).filter(|cell| !cell.is_empty());
            let name = match (&cells[self.host], cell(port)) {
                (host, Some(port)) if is_ipv6(host) => format!("[{host}]:{port}"),
                (host, Some(port)) if host.ends_with(&format!(":{port}")) => host.clone(),
                (host, Some(port)) if host.contains(':') && !host.ends_with(']') => {
                    return Err(NodeListProblem::BadPort { text: port.to_string() });
                }
                (host, Some(port)) => format!("{host}:{port}"),
                (host, None) => host.clone(),
            };
            node(line, &name, cell(weight), cell(rack)).map(Server::unnamed).map(Some)
        };

        let mut nodes = Vec::new();
        for &(line, text) in rows {
            nodes.extend(row(line, text).map_err(|problem| NodeListError { line, problem })?);
        }

        let names = |used: bool| {
            let columns = (0..self.names.len()).filter(|at| is_used(at) == used);
            columns.map(|at| self.names[at].clone()).collect()
        };
        Ok((nodes, Layout::Table { used: names(true), ignored: names(false) }))
    }
}

fn column(names: &[String], known: &[&str]) -> Option<usize> {
    known.iter().find_map(|known| names.iter().position(|name| name == known))
}

fn cells(line: &str, separator: u8) -> Vec<String> {
    if separator == b' ' {
        return line.split_whitespace().map(|cell| unquoted(cell).to_string()).collect();
    }
    let mut builder = csv::ReaderBuilder::new();
    let mut reader = builder.has_headers(false).delimiter(separator).from_reader(line.as_bytes());
    let record = reader.records().next().and_then(Result::ok).unwrap_or_default();
    record.iter().map(|cell| unquoted(cell).to_string()).collect()
}

fn unquoted(text: &str) -> &str {
    text.trim().trim_matches(['"', '\''])
}

/// Reads nodes that are separated by lines, commas or semicolons, perhaps in a JSON or YAML list.
fn read_items(lines: &[(u32, &str)]) -> Nodes {
    let is_json = lines.first().is_some_and(|(_, first)| {
        let rest = first.trim().strip_prefix('[').map(str::trim_start);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['"', '\'', ']']))
    });
    let (mut nodes, mut layout) = (Vec::new(), Layout::Lines);
    let is_nginx = lines.iter().flat_map(|(_, text)| text.split(';')).any(is_server);
    for &(line, text) in lines {
        let at = |problem| NodeListError { line, problem };
        let items = text.split([',', ';']).map(str::trim);
        let items = items.map(|item| if is_json { item.trim_matches(['[', ']']) } else { item });
        let items = items.map(|item| unquoted(item.trim_prefix("- ")));
        let items: Vec<&str> = items.filter(|item| !item.is_empty()).collect();
        let is_number = |item: &&str| whole_number(item).is_some();
        if items.iter().any(is_number) && !items.iter().all(is_number) {
            return Err(at(NodeListProblem::NoHeader { text: text.trim().to_string() }));
        }
        if items.len() > 1 || is_json {
            layout = Layout::Separated;
        }
        for item in items {
            // Among nginx's servers, `keepalive 32` is no node of weight 32.
            if is_nginx && !is_server(item) {
                return Err(at(NodeListProblem::BadHost { text: item.to_string() }));
            }
            nodes.push(read_item(line, item).map_err(at)?);
        }
    }
    Ok((nodes, layout))
}

/// Whether an item is a line of an upstream block of nginx. `server 2` is a node with a weight.
fn is_server(item: &str) -> bool {
    let mut words = item.split_whitespace();
    words.next() == Some("server") && words.next().is_some_and(|name| name.parse::<u32>().is_err())
}

fn read_item(line: u32, item: &str) -> Result<Server, NodeListProblem> {
    let words: Vec<&str> = item.split_whitespace().collect();
    let extra = |at: usize| NodeListProblem::TooManyWords { text: words[at].to_string() };
    let unnamed = match words[..] {
        ["server", name, ref options @ ..] if is_server(item) => {
            if let Some(state) = options.iter().find(|it| ["down", "backup"].contains(it)) {
                return Err(NodeListProblem::Inactive { state: state.to_string() });
            }
            let is_known = |option: &&str| PARAMETERS.iter().any(|it| option.starts_with(it));
            if let Some(at) = options.iter().position(|option| !is_known(option)) {
                return Err(extra(2 + at));
            }
            node(line, name, options.iter().rev().find_map(|it| it.strip_prefix("weight=")), None)
        }
        [first, ref rest @ ..] => match (with_weight(first), rest) {
            (Some((name, weight)), []) => node(line, name, Some(weight), None),
            // twemproxy hashes the name in place of the address.
            (Some((name, weight)), [alias]) => {
                let node = node(line, name, Some(weight), None)?;
                let node = ListedNode { name: alias.to_string(), ..node };
                return Ok(Server { node, is_named: true, is_down: false });
            }
            (Some(_), _) => Err(extra(2)),
            (None, [_, _, _, ..]) => Err(extra(3)),
            (None, _) => {
                let node = node(line, first, rest.first().copied(), rest.get(1).copied())?;
                match node.port.is_none() && may_be_port(node.weight) {
                    true => Err(NodeListProblem::PortOrWeight { number: node.weight }),
                    false => Ok(node),
                }
            }
        },
        [] => Err(NodeListProblem::NoHost { text: item.to_string() }),
    };
    unnamed.map(Server::unnamed)
}

/// Large weights are usually round, such as megabytes of memory.
fn may_be_port(number: u32) -> bool {
    (1_024..=65_535).contains(&number) && !number.is_multiple_of(50) && !number.is_multiple_of(128)
}

/// Splits `host:port:weight` at its last colon.
fn with_weight(word: &str) -> Option<(&str, &str)> {
    let (name, weight) = word.rsplit_once(':')?;
    let (host, _) = name.rsplit_once(':')?;
    let is_host = !host.contains([':', '[']) || host.ends_with(']');
    (is_host && !is_ipv6(word) && !word.contains("://")).then_some((name, weight))
}

fn node(
    line: u32,
    name: &str,
    weight: Option<&str>,
    rack: Option<&str>,
) -> Result<ListedNode, NodeListProblem> {
    let (host, port) = host_and_port(name)?;
    let weight = match weight.map(|text| (text, whole_number(text))) {
        None => 1,
        Some((_, Some(0))) => return Err(NodeListProblem::ZeroWeight { name: name.to_string() }),
        Some((_, Some(weight))) => weight,
        Some((text, None)) => return Err(NodeListProblem::BadWeight { text: text.to_string() }),
    };
    let (name, host, rack) = (name.to_string(), host.to_string(), rack.map(str::to_string));
    Ok(ListedNode { line, name, host, port, weight, rack })
}

/// A spreadsheet may write 3 as 3.0.
fn whole_number(text: &str) -> Option<u32> {
    let whole = text.split_once('.').filter(|(_, fraction)| *fraction == "0");
    whole.map_or(text, |(whole, _)| whole).parse().ok()
}

/// Splits a name at the colon before the port. An IPv6 address has a port only after brackets.
fn host_and_port(name: &str) -> Result<(&str, Option<u16>), NodeListProblem> {
    let is_bracketed = |host: &str| host.strip_circumfix('[', ']').is_some_and(is_ipv6);
    if is_ipv6(name) || is_bracketed(name) {
        return Ok((name, None));
    }
    let (host, port) = name.rsplit_once(':').map_or((name, None), |(host, it)| (host, Some(it)));
    if host.is_empty() {
        return Err(NodeListProblem::NoHost { text: name.to_string() });
    }
    // A slash is for paths of sockets, and for Java's name/address.
    let is_name = host.chars().all(|c| c.is_alphanumeric() || "._-/@".contains(c));
    if !(is_bracketed(host) || is_name && host.contains(char::is_alphanumeric)) {
        return Err(NodeListProblem::BadHost { text: name.to_string() });
    }
    let bad = |text: &str| NodeListProblem::BadPort { text: text.to_string() };
    let port = port.map(|text| text.parse().ok().filter(|port| *port > 0).ok_or_else(|| bad(text)));
    Ok((host, port.transpose()?))
}

fn is_ipv6(text: &str) -> bool {
    let address = text.split_once('%').map_or(text, |(address, _zone)| address);
    address.parse::<Ipv6Addr>().is_ok()
}
