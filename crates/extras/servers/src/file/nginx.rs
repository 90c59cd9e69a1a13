//! Finds the upstreams in a configuration of nginx, or the servers in a fragment of one.

use std::collections::BTreeMap;
use std::mem::take;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_placement::node_list::servers::Server;

use crate::error::{at_line, not_modeled};
use crate::file::pool::{Pool, ServerLine};
use crate::file::server;

/// The directives of an upstream that move no key.
const HARMLESS: &str = "keepalive keepalive_requests keepalive_time keepalive_timeout zone \
    resolver resolver_timeout ntlm queue";
/// The methods of balancing besides round robin. Each replaces those above it.
const METHODS: [&str; 5] = ["hash", "ip_hash", "least_conn", "least_time", "random"];
/// The parameters of a server that move no key while it is up.
const HARMLESS_PARAMETERS: [&str; 4] = ["max_conns", "max_fails", "fail_timeout", "slow_start"];
const SOCKET: &str = "unix:";

/// Whether a text has a `server` directive, or a block that may hold one.
pub fn looks(text: &str) -> bool {
    let (mut rest, mut words) = (text, Vec::new());
    while let Some(token) = token(&mut rest) {
        match (token, &words[..]) {
            ("{", ["upstream" | "http" | "stream" | "events" | "server", ..]) => return true,
            (";", ["server", "=" | ":=", ..]) => words.clear(),
            (";", ["server", name, ..]) if name.contains([':', '.']) => return true,
            (";", ["server", _, ..]) if text.trim_end().ends_with(';') => return true,
            (";" | "{" | "}", _) => words.clear(),
            _ => words.push(token),
        }
    }
    false
}

/// Whether a text is nginx's, even if it might be a log: it opens a block for servers, or it can
/// be read and has a `server` directive without prose.
pub fn recognizes(text: &str) -> bool {
    let has_server = |pool: &Pool| pool.servers.iter().any(has_only_parameters);
    text.lines().any(opens_block_for_servers)
        || looks(text) && upstreams(text).is_ok_and(|pools| pools.iter().any(has_server))
}

/// Whether only parameters such as `weight=2` or `down` follow a server's address, and no prose as
/// in a log. A misspelt `wieght=2` counts too, so that the reader gets to report it.
fn has_only_parameters(server: &ServerLine) -> bool {
    let mut parameters = server.text.split(' ').skip(1);
    parameters.all(|word| word.contains('=') || ["down", "backup"].contains(&word))
}

fn opens_block_for_servers(mut line: &str) -> bool {
    let tokens: Vec<&str> = std::iter::from_fn(|| token(&mut line)).take(4).collect();
    match tokens[..] {
        ["upstream", _, "{", ref inside @ ..] | ["http" | "stream", "{", ref inside @ ..] => {
            // In a log, the brace may begin a vector clock.
            !inside.first().is_some_and(|first| first.starts_with('"'))
        }
        _ => false,
    }
}

/// Takes the next word with its quotes, semicolon or brace. As in `ngx_conf_read_token`, a closing
/// brace does not end a word.
fn token<'a>(rest: &mut &'a str) -> Option<&'a str> {
    let mut text = rest.trim_start();
    while text.starts_with('#') {
        text = text.split_once('\n')?.1.trim_start();
    }
    let mut chars = text.char_indices();
    let quote = text.chars().next().filter(|first| "\"'".contains(*first));
    let end = loop {
        match chars.next() {
            None => break text.len(),
            Some((_, '\\')) => _ = chars.next(),
            Some((at @ 1.., c)) if Some(c) == quote => break at + 1,
            Some(_) if quote.is_some() => {}
            Some((at, '{')) if text[..at].ends_with('$') => _ = chars.find(|(_, c)| *c == '}'),
            Some((0, ';' | '{' | '}')) => break 1,
            Some((at, c)) if c.is_whitespace() || ";{".contains(c) => break at,
            Some(_) => {}
        }
    };
    *rest = &text[end..];
    (end > 0).then(|| &text[..end])
}

pub fn upstreams(text: &str) -> Result<Vec<Pool>, LocalizedText> {
    // The open blocks, each with its line and whether it is an upstream.
    let (mut pools, mut open) = (vec![Pool::default()], Vec::new());
    let (mut rest, mut words, mut line, mut counted) = (text, Vec::new(), 1, 0);

    while let Some(token) = token(&mut rest) {
        let start = text.len() - rest.len() - token.len();
        // A shell's prompt or the header of a ConfigMap may stand above an upstream.
        if token == "upstream" && open.is_empty() && is_at_line_start(&text[..start]) {
            words.clear();
        }
        if words.is_empty() {
            (line, counted) = (line + text[counted..start].matches('\n').count(), start);
        }
        if !matches!(token, ";" | "{" | "}") {
            words.push(unquoted(token));
            continue;
        }
        let pool = match open.last() {
            None => pools.first_mut(),
            Some((_, is_upstream)) if *is_upstream => pools.last_mut(),
            Some(_) => None,
        };
        let words = take(&mut words);
        match (token, &words[..], pool) {
            ("{", ["upstream", name], _) => pools.push(empty_pool(name)),
            ("}", [_, ..], Some(_)) => {
                return Err(localized!(
                    "line {line}: expected ; before }}",
                    "第 {line} 行：}} 之前缺少 ;"
                ));
            }
            (_, [_, rest @ ..], Some(_)) if rest.contains(&"server") => {
                return Err(localized!(
                    "line {line}: expected ; before the next server",
                    "第 {line} 行：下一个 server 之前缺少 ;"
                ));
            }
            (";", ["server", _, ..], Some(pool)) => pool.add_server(line, words[1..].join(" ")),
            (";", [], Some(_)) if rest.trim_start_matches(' ').starts_with("server ") => {
                return Err(at_line(line, localized!("comments begin with #", "注释应以 # 开头")));
            }
            (_, [name, rest @ ..], Some(pool)) => {
                pool.settings.push((line, name.to_string(), rest.join(" ")))
            }
            _ => {}
        }
        match token {
            "{" => open.push((line, matches!(words[..], ["upstream", _]))),
            "}" if open.pop().is_none() => {
                return Err(localized!("line {line}: unexpected }}", "第 {line} 行：多余的 }}"));
            }
            _ => {}
        }
    }

    if !words.is_empty() {
        return Err(localized!(
            "line {line}: the directive has no ; or an unclosed quote",
            "第 {line} 行：指令缺少 ; 或引号未闭合"
        ));
    }
    if let Some((line, _)) = open.last() {
        return Err(localized!(
            "line {line}: this block is never closed",
            "第 {line} 行：这个块没有闭合"
        ));
    }

    pools.retain(|pool| !pool.name.is_empty() || !pool.servers.is_empty());
    Ok(pools)
}

fn empty_pool(name: &str) -> Pool {
    Pool { name: name.to_string(), ..Pool::default() }
}

/// Whether only indentation follows the last line break of a text.
fn is_at_line_start(text: &str) -> bool {
    text.trim_end_matches([' ', '\t']).ends_with('\n')
}

/// A word without its quotes. One that has spaces keeps them, so that it can't pass for several.
fn unquoted(word: &str) -> &str {
    if word.contains(char::is_whitespace) { word } else { word.trim_matches(['"', '\'']) }
}

/// The servers that have points on the ring, which a backup has not.
pub fn servers(upstream: &Pool) -> Result<Vec<Server>, LocalizedText> {
    let mut settings = upstream.settings.iter();
    if let Some((line, name, value)) = settings.find(|it| it.1 == "include" || it.1 == "state") {
        return Err(not_modeled(*line, &format!("{name} {value}")));
    }

    let (mut servers, mut indices, mut backup) = (Vec::<Server>::new(), BTreeMap::new(), None);
    for line in &upstream.servers {
        let server = read_server(line)?;
        if line.text.split(' ').skip(1).any(|parameter| parameter == "backup") {
            check_backup(upstream, line)?;
            backup = Some(line.line);
            continue;
        }
        let at = *indices.entry(server.node.name.clone()).or_insert(servers.len());
        match servers.get_mut(at) {
            // Its points are the same again, and any of its lines that is up serves them all.
            Some(first) => {
                first.node.weight = first.node.weight.max(server.node.weight);
                first.is_down &= server.is_down;
            }
            None => servers.push(server),
        }
    }

    if let Some(line) = backup
        && servers.iter().all(|server| server.is_down)
    {
        let cause = localized!(
            "only backups are left, and nginx hashes no keys to them",
            "只剩下 backup 服务器，nginx 不会按哈希把键分给它们"
        );
        return Err(at_line(line, cause));
    }
    server::check_all(&servers)?;
    Ok(servers)
}

fn read_server(ServerLine { line, text, .. }: &ServerLine) -> Result<Server, LocalizedText> {
    let mut words = text.split(' ');
    let (address, mut weight, mut is_down) = (words.next().unwrap_or_default(), "1", false);
    for parameter in words {
        match parameter.split_once('=') {
            Some(("weight", value)) => weight = value,
            Some((name, _)) if HARMLESS_PARAMETERS.contains(&name) => {}
            None if parameter == "down" => is_down = true,
            None if parameter == "backup" => {}
            _ => return Err(not_modeled(*line, parameter)),
        }
    }
    let (host, port) = match address.split_at_checked(SOCKET.len()) {
        Some((scheme, path)) if scheme.eq_ignore_ascii_case(SOCKET) => (path, None),
        _ => server::split_host(address),
    };
    let mut server = server::build(*line, host, port, weight)?;
    (server.node.name, server.is_down) = (address.to_string(), is_down);
    Ok(server)
}

/// Refuses a backup below a method that has none, as nginx does.
fn check_backup(upstream: &Pool, backup: &ServerLine) -> Result<(), LocalizedText> {
    let above = &upstream.settings[..backup.settings_above];
    match last_method(above).map(|at| above[at].1.as_str()) {
        Some(method @ ("hash" | "ip_hash" | "random")) => {
            let cause = localized!(
                "nginx refuses a backup below {method}: move it above, or remove it",
                "nginx 不允许 backup 出现在 {method} 之后：请移到它之前，或删除"
            );
            Err(at_line(backup.line, cause))
        }
        _ => Ok(()),
    }
}

fn last_method(settings: &[(usize, String, String)]) -> Option<usize> {
    settings.iter().rposition(|(_, name, _)| METHODS.contains(&name.as_str()))
}

/// The method in force, and the directives that may be one.
pub fn placing_settings(upstream: &Pool) -> impl Iterator<Item = &(usize, String, String)> {
    let method = last_method(&upstream.settings).map(|at| &upstream.settings[at]);
    let is_unknown = |name: &str| !is_harmless(name) && !METHODS.contains(&name);
    method.into_iter().chain(upstream.settings.iter().filter(move |(_, name, _)| is_unknown(name)))
}

fn is_harmless(directive: &str) -> bool {
    HARMLESS.split(' ').any(|known| known == directive)
}

/// Whether an upstream names a method of balancing, or has a directive that may be one.
pub fn has_method(upstream: &Pool) -> bool {
    placing_settings(upstream).next().is_some()
}

/// The `KEY` of `hash KEY consistent`.
pub fn key_expression(upstream: &Pool) -> Option<&str> {
    let (_, _, value) = placing_settings(upstream).find(|(_, name, _)| name == "hash")?;
    value.strip_suffix(" consistent")
}

/// Refuses other methods than consistent hashing. A fragment need not name its method.
pub fn check_method(upstream: &Pool) -> Result<(), LocalizedText> {
    for (line, name, value) in placing_settings(upstream) {
        let is_consistent = name == "hash" && value.ends_with(" consistent");
        if !is_consistent {
            return Err(not_modeled(*line, &format!("{name} {value}")));
        }
    }
    let name = &upstream.name;
    if !name.is_empty() && key_expression(upstream).is_none() {
        return Err(localized!(
            "upstream {name} uses round robin: it has no \"hash KEY consistent\"",
            "upstream {name} 使用轮询：它没有 \"hash KEY consistent\""
        ));
    }
    Ok(())
}

/// An expression with each `$name` written as `${name}`.
pub fn with_braces(expression: &str) -> String {
    let mut parts = expression.trim_matches(['"', '\'']).split('$');
    let mut written = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let rest = part.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '_');
        match &part[..part.len() - rest.len()] {
            "" => written.extend(["$", rest]),
            name => written.extend(["${", name, "}", rest]),
        }
    }
    written
}

/// Writes an upstream with only its method and its servers.
pub fn write(upstream: &Pool, servers: &[Server]) -> String {
    let mut lines = Vec::new();
    for (_, name, value) in placing_settings(upstream) {
        match (name.as_str(), value.strip_suffix(" consistent")) {
            ("hash", Some(key)) => lines.push(format!("hash {} consistent;", unsalted(key))),
            ("hash", None) => lines.push(format!("hash {};", unsalted(value))),
            (name, _) if METHODS.contains(&name) || name == "sticky" => {
                lines.push(format!("{name};"))
            }
            _ => {}
        }
    }
    for Server { node, is_down, .. } in servers {
        let weight = if node.weight == 1 { "" } else { &format!(" weight={}", node.weight) };
        lines.push(format!("server {}{weight}{};", node.name, if *is_down { " down" } else { "" }));
    }
    if upstream.name.is_empty() {
        return lines.join("\n");
    }
    format!("upstream {} {{\n  {}\n}}", upstream.plain_name(), lines.join("\n  "))
}

/// The expression if it has only variables, or else `$key`: literal text may be a secret salt.
fn unsalted(expression: &str) -> String {
    let braced = with_braces(expression);
    let is_name = |name: &str| name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    let is_variable = |part: &str| part.strip_prefix("${").is_some_and(is_name);
    let has_no_text = !braced.is_empty() && braced.split_terminator('}').all(is_variable);
    if has_no_text { braced.replace(['{', '}'], "") } else { "$key".to_string() }
}
