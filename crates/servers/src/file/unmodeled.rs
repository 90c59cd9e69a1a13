//! Names the software that a configuration is for, if its placement is not modeled.

use splitbrain_placement::internal::read_servers;

/// First words among those of [`UNMODELED`] that a line of a log may have, too.
const ORDINARY_WORDS: [&str; 2] = ["Datacenter:", "vcl"];

/// Pairs of a directive and the software whose configuration has lines that begin with it.
/// Splitbrain does not know how any of these places keys.
const UNMODELED: [(&str, &str); 12] = [
    ("hash-type", "HAProxy"),
    ("lb_policy:", "Envoy"),
    ("lb_endpoints:", "Envoy"),
    ("vcl", "Varnish"),
    ("\"pools\":", "mcrouter"),
    ("{\"pools\":", "mcrouter"),
    ("Datacenter:", "Cassandra"),
    ("num_tokens:", "Cassandra"),
    ("seed_provider:", "Cassandra"),
    ("BalancerMember", "Apache httpd"),
    ("reverse_proxy", "Caddy"),
    ("loadBalancer:", "Traefik"),
];

/// The software that a text seems to configure, such as HAProxy, if Splitbrain does not know how it
/// places keys. `line` is the number of the first line that is typical of it.
pub struct Unmodeled {
    pub line: usize,
    pub name: &'static str,
    /// Whether the line proves that the text is a configuration. If a log could have it too, the
    /// software is named only in the error for a text that has failed to read as servers.
    pub is_certain: bool,
}

pub fn software(text: &str) -> Option<Unmodeled> {
    let mut is_in_backend = false;
    (1..).zip(text.lines()).find_map(|(number, line)| {
        let line = line.split('#').next().unwrap_or(line).trim().trim_start_matches("- ");
        let words: Vec<&str> = line.split_whitespace().take(4).collect();
        is_in_backend |= matches!(words[..], ["backend" | "listen", _]);
        let (name, is_certain) = match words[..] {
            ["server", _, target, ref rest @ ..] if !line.contains([';', '=']) => {
                let is_known = is_in_backend || matches!(rest, [] | ["check" | "weight"]);
                let is_certain = is_in_backend && read_servers(target).is_ok();
                (is_known && target.contains([':', '.'])).then_some(("HAProxy", is_certain))?
            }
            _ => {
                let (word, name) = UNMODELED.iter().find(|(it, _)| words.first() == Some(it))?;
                (*name, !ORDINARY_WORDS.contains(word))
            }
        };
        Some(Unmodeled { line: number, name, is_certain })
    })
}
