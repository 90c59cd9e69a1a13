//! Names the software that a configuration is for, if its placement is not modeled.

use splitbrain_placement::node_list::servers::read_servers;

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
}

/// The software to name in the error for a text that has failed to read as servers. One word is
/// enough for that, but a log may have it too.
pub fn software(text: &str) -> Option<Unmodeled> {
    let mut is_in_backend = false;
    (1..).zip(text.lines()).find_map(|(number, line)| {
        let line = directive(line);
        let words: Vec<&str> = line.split_whitespace().take(4).collect();
        is_in_backend |= opens_backend(&words);
        let name = match words[..] {
            ["server", _, target, ref rest @ ..] if !line.contains([';', '=']) => {
                let is_known = is_in_backend || matches!(rest, [] | ["check" | "weight"]);
                (is_known && target.contains([':', '.'])).then_some("HAProxy")?
            }
            _ => UNMODELED.iter().find(|(it, _)| words.first() == Some(it))?.1,
        };
        Some(Unmodeled { line: number, name })
    })
}

/// Whether a text has a backend of HAProxy, and the address of a server below it.
pub fn has_backend(text: &str) -> bool {
    let lines = text.lines().map(|line| Vec::from_iter(directive(line).split_whitespace().take(3)));
    lines.skip_while(|words| !opens_backend(words)).any(|words| match words[..] {
        ["server", _, target] => target.contains([':', '.']) && read_servers(target).is_ok(),
        _ => false,
    })
}

fn directive(line: &str) -> &str {
    line.split('#').next().unwrap_or(line).trim().trim_start_matches("- ")
}

fn opens_backend(words: &[&str]) -> bool {
    matches!(words, ["backend" | "listen", _])
}
