//! Reads servers from a list, or from the configuration of a proxy.

pub mod choice;
mod comments;
mod embedded;
pub(crate) mod header;
pub(crate) mod list;
pub(crate) mod nginx;
mod pairing;
mod pool;
mod server;
mod shape;
#[cfg(test)]
mod tests;
pub(crate) mod twemproxy;
pub(crate) mod unchanged;
pub(crate) mod unmodeled;
mod words;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_placement::node_list::servers::{Server, read_servers};
use splitbrain_placement::node_list::syntax::with_ascii_signs;
use splitbrain_placement::node_list::{Layout, ListedNode, NodeListError, NodeListProblem};
use splitbrain_placement::router::Routing;
use splitbrain_placement::software::Software;

use crate::error::{at_line, of_list};
use crate::file::comments::without_comments;
use crate::file::embedded::{Doubt, Excerpt};
use crate::file::header::{is_header, title_error};
use crate::file::pool::Pool;
use crate::file::unmodeled::Unmodeled;

/// The servers in a file, and the settings around them.
pub struct ServerFile {
    /// Those that are down, too.
    pub servers: Vec<Server>,
    source: Source,
}

enum Source {
    List(Layout),
    Embedded(Excerpt),
    Nginx(Pool),
    Twemproxy(Pool),
}

impl ServerFile {
    /// Reads the servers. `pool` chooses among several pools, upstreams or lists.
    pub fn read(text: &str, pool: Option<&str>) -> Result<ServerFile, LocalizedText> {
        let file = parse(text, pool).map_err(|error| {
            let Some(Unmodeled { line, name, .. }) = unmodeled::software(text) else {
                return error;
            };
            let known = Software::ALL.map(Software::name).join(", ");
            let cause = localized!(
                "this configures {name}, which is not modeled (modeled: {known})",
                "这是 {name} 的配置，该软件未建模（已建模：{known}）"
            );
            at_line(line, cause)
        })?;
        if file.servers.iter().all(|server| server.is_down) {
            return Err(localized!("all servers are down", "所有服务器都标记为 down"));
        }
        Ok(file)
    }

    /// Says how many servers were read, and in which form.
    pub fn summary(&self) -> LocalizedText {
        let form = match &self.source {
            Source::Nginx(Pool { name, .. }) => {
                localized!(" from the nginx upstream {name}", "，来自 nginx upstream {name}")
            }
            Source::Twemproxy(Pool { name, .. }) => {
                localized!(" from the twemproxy pool {name}", "，来自 twemproxy pool {name}")
            }
            Source::List(Layout::Table { used, ignored }) => {
                let ignored = match &*ignored.join(", ") {
                    "" => LocalizedText::default(),
                    names => localized!("; ignored: {names}", "；已忽略：{names}"),
                };
                let used = used.join(", ");
                localized!(" from the columns {used}{}", "，来自 {used} 列{}", ignored)
            }
            Source::Embedded(excerpt) => excerpt.summary(),
            Source::List(Layout::Separated) => localized!(", separated by commas", "，以逗号分隔"),
            Source::List(_) => localized!(", one per line", "，每行一个"),
        };
        let form = LocalizedText::new(form.en.trim_end(), form.zh.trim_end());

        let down = match self.servers.iter().filter(|server| server.is_down).count() {
            0 => LocalizedText::default(),
            down => localized!(", {down} of them down", "，其中 {down} 个为 down"),
        };
        let unused = match &self.source {
            Source::Nginx(upstream) if upstream.servers.len() > self.servers.len() => localized!(
                "; backups and repeated servers are not counted",
                "；不计 backup 和重复的服务器"
            ),
            _ => LocalizedText::default(),
        };

        let count = self.servers.len();
        let s = if count == 1 { "" } else { "s" };
        localized!("{count} node{s}{}{}{}", "{count} 个节点{}{}{}", form, down, unused)
    }

    /// Says how to take the results of a routing, or with `None` those of an algorithm.
    pub fn caveat(&self, routing: Option<Routing>) -> Option<LocalizedText> {
        let configured = self.software()?.name();
        if routing.map(|routing| routing.software.name()) != Some(configured) {
            return Some(localized!(
                "only its servers are used; this is not how {configured} places keys",
                "只使用了其中的服务器；这不是 {configured} 放置键的方式"
            ));
        }
        let key = self.key_expression()?;
        Some(localized!("each key stands for a value of {key}", "每个键代表 {key} 的一个取值"))
    }

    /// Whether the servers are those of a proxy's pool, or of the list with this name.
    pub fn is_pool(&self, name: &str) -> bool {
        match &self.source {
            Source::Nginx(_) | Source::Twemproxy(_) => true,
            Source::Embedded(excerpt) => excerpt.name == name,
            Source::List(_) => false,
        }
    }

    /// The nodes that are not down.
    pub fn up(&self) -> Vec<ListedNode> {
        self.servers.iter().filter(|it| !it.is_down).map(|it| it.node.clone()).collect()
    }

    /// The software that the file configures.
    pub fn software(&self) -> Option<Software> {
        match self.source {
            Source::Nginx(_) => Some(Software::Nginx),
            Source::Twemproxy(_) => Some(Software::Twemproxy { md5: false }),
            Source::List(_) | Source::Embedded(_) => None,
        }
    }

    /// Whether the file says how servers are chosen. An upstream may only list them.
    pub(crate) fn chooses_servers(&self) -> bool {
        match &self.source {
            Source::Nginx(upstream) => nginx::has_method(upstream),
            Source::Twemproxy(_) => true,
            Source::List(_) | Source::Embedded(_) => false,
        }
    }

    /// The file's settings for a software; `None` if it does not configure that software.
    pub(crate) fn routing(&self, software: Software) -> Result<Option<Routing>, LocalizedText> {
        let routing = match (&self.source, software) {
            (Source::Nginx(upstream), Software::Nginx) => {
                nginx::check_method(upstream).map(|()| Routing::of(software))
            }
            (Source::Twemproxy(pool), Software::Twemproxy { md5 }) => twemproxy::routing(pool, md5),
            _ => return Ok(None),
        };
        routing.map(Some)
    }

    /// The expression that nginx hashes.
    pub(crate) fn key_expression(&self) -> Option<&str> {
        let Source::Nginx(upstream) = &self.source else { return None };
        nginx::key_expression(upstream)
    }

    /// The expressions of two upstreams that hash different things, which no list of keys can
    /// stand for.
    pub fn differing_keys<'a>(&'a self, after: &'a ServerFile) -> Option<(&'a str, &'a str)> {
        let both = self.key_expression().zip(after.key_expression());
        both.filter(|(old, new)| nginx::with_braces(old) != nginx::with_braces(new))
    }

    /// What identifies a server, whatever its name and however its default port is written.
    pub(crate) fn address(&self, node: &ListedNode, software: Software) -> (String, u16) {
        let is_http = self.software().unwrap_or(software) == Software::Nginx;
        let is_path = node.host.starts_with('/');
        let host = if is_path { node.host.clone() } else { node.host.to_lowercase() };
        (host, node.port.unwrap_or(if is_http { 80 } else { 11_211 }))
    }

    /// Writes a file that places keys like this one and has nothing else, such as a password.
    pub(crate) fn write(&self) -> String {
        match &self.source {
            Source::Nginx(upstream) => nginx::write(upstream, &self.servers),
            Source::Twemproxy(pool) => twemproxy::write(pool, &self.servers),
            Source::List(_) | Source::Embedded(_) => write_list(&self.servers),
        }
    }
}

fn parse(text: &str, name: Option<&str>) -> Result<ServerFile, LocalizedText> {
    if nginx::looks(text) {
        let upstream = Pool::choose(nginx::upstreams(text)?, name, "upstream")?;
        let servers = nginx::servers(&upstream)?;
        return Ok(ServerFile { servers, source: Source::Nginx(upstream) });
    }
    if twemproxy::looks(text) {
        let pool = Pool::choose(twemproxy::pools(text)?, name, "pool")?;
        let servers = twemproxy::servers(&pool)?;
        return Ok(ServerFile { servers, source: Source::Twemproxy(pool) });
    }
    let text = plain_text(text)?;
    let file = read_list(&text, name).map_err(|error| title_error(&text).unwrap_or(error))?;
    if let (Source::List(Layout::Separated), Some(error)) = (&file.source, title_error(&text)) {
        return Err(error);
    }
    shape::check(&file.servers, matches!(file.source, Source::List(Layout::Table { .. })))?;
    Ok(file)
}

/// A list of servers without its comments, and with ordinary colons and commas.
pub(crate) fn plain_text(text: &str) -> Result<String, LocalizedText> {
    let unclosed = |line| at_line(line, localized!("this comment is never closed", "注释没有闭合"));
    Ok(with_ascii_signs(&without_comments(text).map_err(unclosed)?).into_owned())
}

fn failed_line<'a>(text: &'a str, error: &NodeListError) -> &'a str {
    text.lines().nth((error.line as usize).saturating_sub(1)).unwrap_or_default()
}

fn is_setting(line: &str) -> bool {
    line.contains(['=', '{', '(', '<']) || line.trim_end().ends_with(':')
}

/// Whether a text with this error may be settings or code, rather than a list with a mistake.
fn may_embed(text: &str, error: &NodeListError) -> bool {
    let is_table = text.lines().any(is_header) && !is_setting(failed_line(text, error))
        || matches!(error.problem, NodeListProblem::Inactive { .. });
    error.line > 0 && !is_table && unmodeled::software(text).is_none()
}

/// The text without comments, if it is settings or code: neither a list nor a proxy's.
fn settings_text(text: &str) -> Option<String> {
    if nginx::looks(text) || twemproxy::looks(text) {
        return None;
    }
    let text = plain_text(text).ok()?;
    read_servers(&text).is_err_and(|error| may_embed(&text, &error)).then_some(text)
}

/// Reads a text without comments as a list, or else the list inside it that has this name or is the
/// longest.
fn read_list(text: &str, name: Option<&str>) -> Result<ServerFile, LocalizedText> {
    let error = match read_servers(text) {
        Ok((servers, layout)) => return Ok(ServerFile { servers, source: Source::List(layout) }),
        Err(error) => error,
    };
    if !may_embed(text, &error) {
        return Err(of_list(error));
    }

    let failed = failed_line(text, &error);
    let is_setting = is_setting(failed);
    let is_item = !is_setting
        && !failed.contains(") \"")
        && !failed.split(": ").nth(1).is_some_and(|value| value.starts_with(char::is_alphabetic))
        && failed.split(' ').filter(|word| word.contains(':')).count() < 2;

    match embedded::find(text, name) {
        Ok(Some((servers, excerpt))) => {
            server::check_all(&servers)?;
            Ok(ServerFile { servers, source: Source::Embedded(excerpt) })
        }
        Ok(None) if is_setting => {
            let cause = localized!(
                "this is no server, and no list of host:port was found in the text",
                "这一行不是服务器，文本中也没有找到 host:port 列表"
            );
            Err(at_line(error.line as usize, cause))
        }
        Err(Doubt { line, cause }) if !is_item || line != error.line as usize => {
            Err(at_line(line, cause))
        }
        _ => Err(of_list(error)),
    }
}

fn write_list(servers: &[Server]) -> String {
    let lines =
        |write: fn(&Server) -> String| servers.iter().map(write).collect::<Vec<_>>().join("\n");
    let list = lines(|server| match (server.is_named, server.node.weight) {
        (false, 1) => server.node.name.clone(),
        (_, weight) if server.node.port.is_none() => format!("{} {weight}", server.node.name),
        _ => twemproxy::item(server),
    });
    if matches!(read_servers(&list), Ok((_, Layout::Lines))) {
        return list;
    }
    // A weight could be taken for a port, or the first host for a header.
    format!("host,weight\n{}", lines(|it| format!("{},{}", it.node.name, it.node.weight)))
}
