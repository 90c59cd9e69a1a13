//! Finds the pools in a configuration of twemproxy.

use saphyr_parser::{Event, Parser};
use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_placement::node_list::servers::Server;
use splitbrain_placement::router::Routing;
use splitbrain_placement::software::Software;

use crate::error::{at_line, not_modeled};
use crate::file::pool::{Pool, ServerLine};
use crate::file::server;

/// The settings that move no key while all servers are up.
const HARMLESS: &str = "listen timeout backlog client_connections redis redis_auth redis_db \
    preconnect tcpkeepalive auto_eject_hosts server_connections server_retry_timeout \
    server_failure_limit reuseport";

/// Whether a text has `servers` with weights, which twemproxy requires and clients omit.
pub fn looks(text: &str) -> bool {
    let lines = text.lines().flat_map(|line| line.split('#').take(1));
    let words = lines.flat_map(|line| line.split([' ', '\t', ',', '{', '}', '[']));
    let mut has_servers = false;
    for word in words.map(|word| word.replace(['"', '\''], "")) {
        has_servers |= word == "servers:";
        let numbers = word
            .trim_end_matches(']')
            .rsplit(':')
            .take_while(|part| part.parse::<u32>().is_ok())
            .count();
        let has_weight =
            numbers >= if word.starts_with('/') { 1 } else { 2 } && !word.starts_with("//");
        if has_servers && has_weight {
            return true;
        }
    }
    false
}

/// Whether a text is a pool's YAML, even if it might be a log: it has the key `servers`, and its
/// servers have weights or it has the key `listen`.
pub fn recognizes(text: &str) -> bool {
    let has_key = |key: &str| text.lines().any(|line| line.trim_start().starts_with(key));
    has_key("servers:") && (has_key("listen:") || looks(text))
}

pub fn pools(text: &str) -> Result<Vec<Pool>, LocalizedText> {
    let mut pools = vec![Pool::default()];
    let (mut key, mut depth, mut is_in_servers) = (None::<String>, 0, false);
    for event in Parser::new_from_str(text) {
        let (event, span) = event.map_err(|error| {
            let cause = error.info();
            at_line(error.marker().line(), localized!("{cause}", "YAML 有误（{cause}）"))
        })?;
        let (line, at) = (span.start.line(), if depth == 2 { pools.len() - 1 } else { 0 });
        match (event, key.take()) {
            (Event::Scalar(server, ..), _) if is_in_servers && server.contains(':') => {
                pools[at].add_server(line, server.into());
            }
            (Event::Scalar(name, ..), None) if !is_in_servers => key = Some(name.into()),
            (Event::Scalar(value, ..), Some(name)) => {
                pools[at].settings.push((line, name, value.into()))
            }
            (Event::MappingStart(..), None) if depth == 0 => depth = 1,
            (Event::MappingStart(..), Some(name)) if depth == 1 => {
                pools.push(Pool { name, ..Pool::default() });
                depth = 2;
            }
            (Event::MappingEnd, _) => depth -= 1,
            (Event::SequenceStart(..), Some(name)) if name == "servers" => is_in_servers = true,
            (Event::SequenceEnd, _) => is_in_servers = false,
            (Event::Alias(_), _) => {
                return Err(localized!(
                    "line {line}: twemproxy allows no aliases",
                    "第 {line} 行：twemproxy 不允许 YAML 别名"
                ));
            }
            (Event::Scalar(..) | Event::MappingStart(..) | Event::SequenceStart(..), _) => {
                return Err(localized!(
                    "line {line}: expected a setting, or host:port:weight under servers",
                    "第 {line} 行：应为设置项，或 servers 下的 host:port:weight"
                ));
            }
            _ => {}
        }
    }
    pools.retain(|pool| !pool.servers.is_empty());
    Ok(pools)
}

pub fn servers(pool: &Pool) -> Result<Vec<Server>, LocalizedText> {
    let servers = pool.servers.iter().map(read_server).collect::<Result<Vec<_>, _>>()?;
    server::check_all(&servers)?;
    Ok(servers)
}

/// Reads a server from its end, as twemproxy does. The name is all that follows the last space,
/// quotes included.
fn read_server(ServerLine { line, text, .. }: &ServerLine) -> Result<Server, LocalizedText> {
    let malformed = || {
        let cause = localized!(
            "twemproxy needs \"host:port:weight [name]\" or \"/path:weight [name]\", not {text:?}",
            "twemproxy 需要“host:port:weight [name]”或“/path:weight [name]”，而不是 {text:?}"
        );
        at_line(*line, cause)
    };
    let (rest, name) = text.rsplit_once(' ').map_or((&**text, None), |(rest, it)| (rest, Some(it)));
    let (address, weight) = rest.rsplit_once(':').ok_or_else(malformed)?;
    let (host, port) = match (address.starts_with('/'), address.rsplit_once(':')) {
        _ if rest.contains(' ') || name == Some("") => return Err(malformed()),
        (true, None) => (address, None),
        (false, Some((host, port))) => (host, Some(port)),
        _ => return Err(malformed()),
    };
    let mut server = server::build(*line, host, port, weight)?;
    if let Some(name) = name {
        (server.node.name, server.is_named) = (name.to_string(), true);
    }
    Ok(server)
}

/// The settings that may move keys.
pub fn placing_settings(pool: &Pool) -> impl Iterator<Item = &(usize, String, String)> {
    pool.settings.iter().filter(|(_, name, _)| !HARMLESS.split(' ').any(|known| known == name))
}

/// The settings of a pool; `--hash` may have asked for MD5. Refuses those that are not modeled.
pub fn routing(pool: &Pool, md5: bool) -> Result<Routing, LocalizedText> {
    let mut routing = Routing::of(Software::Twemproxy { md5 });
    for (line, name, value) in placing_settings(pool) {
        match (name.as_str(), value.as_str()) {
            ("hash", "md5") => routing.software = Software::Twemproxy { md5: true },
            ("hash", _) if md5 => {
                return Err(localized!(
                    "line {line}: {value} contradicts the chosen hash, md5",
                    "第 {line} 行：{value} 与所选的哈希函数 md5 矛盾"
                ));
            }
            ("hash", "fnv1a_64") | ("distribution", "ketama") => {}
            ("distribution", "modula") => routing.is_modula = true,
            ("hash_tag", tag) => {
                let wrong = |_| {
                    localized!(
                        "line {line}: hash_tag needs two characters, such as \"{{}}\"",
                        "第 {line} 行：hash_tag 需要两个字符，如 \"{{}}\""
                    )
                };
                routing.hash_tag = Some(tag.as_bytes().try_into().map_err(wrong)?);
            }
            _ => return Err(not_modeled(*line, &format!("{name}: {value}"))),
        }
    }
    Ok(routing)
}

/// Writes a pool with only its servers and the settings that place keys.
pub fn write(pool: &Pool, servers: &[Server]) -> String {
    let name = if pool.name.is_empty() { "pool".to_string() } else { pool.plain_name() };
    let mut lines = vec![format!("{name}:")];
    for (_, name, value) in &pool.settings {
        if ["hash", "hash_tag", "distribution"].contains(&name.as_str()) {
            lines.push(format!("  {name}: {}", scalar(value)));
        }
    }
    lines.push("  servers:".to_string());
    lines.extend(servers.iter().map(|server| format!("   - {}", scalar(&item(server)))));
    lines.join("\n")
}

/// Writes a server as `address:weight [name]`.
pub fn item(server: &Server) -> String {
    let item = format!("{}:{}", server.address(), server.node.weight);
    if server.is_named { format!("{item} {}", server.node.name) } else { item }
}

/// Quotes a text if YAML might read it otherwise.
fn scalar(text: &str) -> String {
    let is_plain = text.starts_with(char::is_alphanumeric)
        && text.ends_with(char::is_alphanumeric)
        && text.chars().all(|c| c.is_alphanumeric() || "._-: ".contains(c));
    if is_plain { text.to_string() } else { format!("{text:?}") }
}
