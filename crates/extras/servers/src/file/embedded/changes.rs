//! Finds what differs between two versions of settings or code, outside of the compared list, and
//! may be a server. The reader may have missed a list, or a statement that changes one.

use std::collections::{BTreeMap, BTreeSet};
use std::net::Ipv6Addr;

use splitbrain_placement::node_list::servers::Server;

use crate::file::embedded::names::Path;
use crate::file::embedded::runs::{has_cache_port, is_alike, is_certain, is_tagged_image};
use crate::file::embedded::{List, lists_of};
use crate::file::server::is_ip;
use crate::file::words::{QUOTES, Word, words};

/// The words that name a setting whose values are servers.
const SERVER_KEYS: [&str; 7] =
    ["server", "host", "hostname", "node", "addr", "address", "endpoint"];

/// One version of a text without comments. Its lists are numbered as by [`super::lists`].
#[derive(Clone, Copy)]
pub struct Compared<'a> {
    pub text: &'a str,
    /// The list that is compared.
    pub list: usize,
    /// The lists that are known not to matter.
    pub settled: &'a BTreeSet<usize>,
}

/// A changed word that may be a server.
pub struct Unaccounted {
    /// 0 is the text before the change, and 1 that after it.
    pub file: usize,
    pub line: usize,
    pub text: String,
}

impl Unaccounted {
    fn of(file: usize, word: &Word) -> Unaccounted {
        Unaccounted { file, line: word.line, text: word.text.to_string() }
    }
}

/// A word outside of the compared list that may be a server, or may change that list.
struct Suspect<'a> {
    word: &'a Word<'a>,
    /// What is equal in both versions if it has not changed: its setting and its value.
    identity: (String, String),
}

/// One version, split into words.
struct Version<'a> {
    compared: Compared<'a>,
    words: Vec<Word<'a>>,
    lists: Vec<List>,
    /// The indices of the addresses in the compared and the settled lists.
    accounted: BTreeSet<usize>,
}

impl<'a> Version<'a> {
    fn new(compared: Compared<'a>) -> Option<Version<'a>> {
        let words = words(compared.text);
        let lists = lists_of(&words);
        let mut accounted = BTreeSet::new();
        for list in compared.settled.iter().chain([&compared.list]) {
            accounted.extend(&lists.get(*list)?.run);
        }
        Some(Version { compared, words, lists, accounted })
    }

    fn list(&self) -> &List {
        &self.lists[self.compared.list]
    }

    fn has_host(&self, host: &str) -> bool {
        self.list().servers.iter().any(|server| server.node.host == host)
    }
}

/// The text before and after a change.
pub struct Versions<'a>([Version<'a>; 2]);

impl<'a> Versions<'a> {
    /// `None` if a text has no list.
    pub fn new([old, new]: [Compared<'a>; 2]) -> Option<Versions<'a>> {
        Some(Versions([Version::new(old)?, Version::new(new)?]))
    }

    /// Whether the compared list is one address in both versions, which may be that of anything.
    pub fn is_lone_address(&self) -> bool {
        self.0.iter().all(|it| matches!(&it.list().servers[..], [one] if !has_cache_port(one)))
    }

    /// The first address outside of the list that has changed.
    pub fn changed_address(&self) -> Option<Unaccounted> {
        let [old, new] = &self.0;
        self.first_changed([addresses(old, new), addresses(new, old)])
    }

    /// The first changed name in a setting for a cache, if nothing says that the list is one. The
    /// list may then be that of another service.
    pub fn changed_cache(&self) -> Option<Unaccounted> {
        let list = self.0[1].list();
        if names_cache(&list.name) || list.servers.iter().any(has_cache_port) {
            return None;
        }
        self.first_changed(self.0.each_ref().map(|version| {
            let mut found = suspects(version, Beside::Anything);
            found.retain(|it| it.identity.0.rsplit('.').next().is_some_and(names_cache));
            found
        }))
    }

    /// The first use of the list's variable that has changed, such as `servers.pop()`.
    pub fn changed_use(&self) -> Option<Unaccounted> {
        self.first_changed(self.0.each_ref().map(|version| {
            let mut uses = Vec::new();
            for (at, word) in version.words.iter().enumerate() {
                // A bare mention, as in `len(servers)`, is too common to be worth a warning.
                if let Some(usage) = usage(version, at).filter(|usage| !usage.is_empty()) {
                    uses.push(Suspect { word, identity: (String::new(), usage) });
                }
            }
            uses
        }))
    }

    /// The first word that differs between the files and may name a server outside the list.
    pub fn changed_suspect(&self) -> Option<Unaccounted> {
        let is_cache = self.0.iter().any(|version| is_cache(version.list()));
        let beside = if is_cache { Beside::Cache } else { Beside::Anything };
        let [old, new] = self.0.each_ref().map(|version| suspects(version, beside));
        let has_suspects = !new.is_empty();
        if let Some(found) = self.first_changed([old, new]) {
            return Some(found);
        }

        // A single address beside names that were not read as a list may be that of anything.
        let [old, new] = self.0.each_ref().map(Version::list);
        let is_replaced = matches!((&old.servers[..], &new.servers[..]), ([old], [new])
            if old.address() != new.address());
        (is_replaced && has_suspects).then(|| Unaccounted::of(1, &self.0[1].words[new.run[0]]))
    }

    /// The first suspect of the new text that the old one lacks, or else the other way round.
    fn first_changed(&self, suspects: [Vec<Suspect>; 2]) -> Option<Unaccounted> {
        [1, 0].into_iter().find_map(|file| {
            let word = first_surplus(&suspects[file], &suspects[1 - file], &self.0[1 - file])?;
            Some(Unaccounted::of(file, word))
        })
    }
}

/// The first of `own` that the other text lacks, preferably a new word in a new line.
fn first_surplus<'a>(
    own: &[Suspect<'a>],
    others: &[Suspect],
    other: &Version,
) -> Option<&'a Word<'a>> {
    let mut surplus: BTreeMap<&(String, String), isize> = BTreeMap::new();
    for (suspects, sign) in [(own, 1), (others, -1)] {
        suspects.iter().for_each(|it| *surplus.entry(&it.identity).or_default() += sign);
    }
    let changed = own.iter().filter(|it| surplus[&it.identity] > 0).map(|it| it.word);
    let lines: BTreeSet<&str> = other.compared.text.lines().collect();
    let known: BTreeSet<&str> = other.words.iter().map(|word| word.text).collect();
    changed.min_by_key(|word| (known.contains(word.text), lines.contains(word.whole_line)))
}

/// The addresses outside of the list.
fn addresses<'a>(own: &'a Version, other: &Version) -> Vec<Suspect<'a>> {
    let listed: BTreeSet<usize> = own.lists.iter().flat_map(|list| list.run.clone()).collect();
    let first = &own.list().servers[0].node;
    let is_like_first = |Server { node, .. }: &Server| match node.port {
        Some(_) => node.port == first.port,
        None => is_alike(&node.host, &first.host),
    };

    let mut addresses = Vec::new();
    for (at, word) in own.words.iter().enumerate() {
        if own.accounted.contains(&at) {
            continue;
        }
        let value = match &word.server {
            // A host that joins or leaves the list is often declared elsewhere, too.
            Some(Server { node, .. })
                if node.port.is_none()
                    && !listed.contains(&at)
                    && own.has_host(&node.host)
                    && !other.has_host(&node.host) =>
            {
                continue;
            }
            Some(server)
                if listed.contains(&at) && !is_tagged_image(server)
                    || is_certain(server)
                    || is_ip(&server.node.host)
                    || is_like_first(server) =>
            {
                format!("{} {}", server.address(), server.node.weight)
            }
            None if begins_with_ipv6(word.text) => word.text.to_string(),
            _ => continue,
        };
        addresses.push(Suspect { word, identity: (String::new(), value) });
    }
    addresses
}

/// Whether a word is an IPv6 address without brackets, perhaps with a port and a weight.
fn begins_with_ipv6(word: &str) -> bool {
    let host_ends = word.rmatch_indices(':').take(2).map(|(at, _)| at);
    word.contains(|c: char| c.is_ascii_digit())
        && host_ends.chain([word.len()]).any(|end| word[..end].parse::<Ipv6Addr>().is_ok())
}

/// What is known of the list beside which suspects are looked for.
#[derive(Clone, Copy, PartialEq)]
enum Beside {
    Cache,
    Anything,
}

fn suspects<'a>(version: &'a Version, beside: Beside) -> Vec<Suspect<'a>> {
    let Version { words, accounted, .. } = version;
    let servers = &version.list().servers;
    let is_cache = beside == Beside::Cache;
    let mut series: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for word in words {
        series.entry(stem(word.text)).or_default().insert(word.text);
    }

    let (mut suspects, mut path) = (Vec::new(), Path::default());
    let mut is_in_setting = false;
    for (at, word) in words.iter().enumerate() {
        path.follow(word);
        // A line that begins with another word, such as `import`, is not part of the last setting.
        is_in_setting = word.is_key() || is_in_setting && !word.prefix.is_empty();
        if accounted.contains(&at) {
            continue;
        }

        let is_value = !word.is_key() || word.server.is_some();
        // One address is little evidence of a list, so even words in a row may be the real one.
        let is_in_row = servers.len() == 1 && word.gap == " " && !word.is_first();
        let is_among_names = is_in_row || series[stem(word.text)].len() > 1;
        let is_numbered =
            word.text.contains(|c: char| c.is_ascii_digit()) && series[stem(word.text)].len() > 1;
        // Beside a list that is plainly a cache's, a rival needs more than its place in a list.
        let is_named = is_in_setting && (names_cache(path.key()) || names_list(path.key()));
        let may_rival = !is_cache || is_numbered || is_named;
        let is_tag = |server: &Server| is_cache && is_tagged_image(server);

        let identity = if let Some(usage) = usage(version, at) {
            (String::new(), usage)
        } else if word.is_number() && word.gap.ends_with("}:") {
            // The port after a placeholder, which anything on its line may fill.
            (path.name(), start_of(word.whole_line.trim()))
        } else if let Some(server) = &word.server
            && (server.node.port.is_some() && !is_tag(server) || is_ip(&server.node.host))
        {
            (path.name(), format!("{} {}", server.address(), server.node.weight))
        } else if is_value && may_rival && may_be_host(words, at, path.key(), is_among_names) {
            (path.name(), word.text.to_string())
        } else {
            continue;
        };
        suspects.push(Suspect { word, identity });
    }
    suspects
}

/// Whether a list has the name of a cache, or its port and the name of servers or a client.
fn is_cache(List { name, servers, .. }: &List) -> bool {
    if servers.iter().all(has_cache_port) {
        names_cache(name) || names_servers(name) || name.to_ascii_lowercase().contains("client")
    } else {
        servers.len() > 1 && names_cache(name)
    }
}

fn names_cache(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    name.contains("cache") || name.contains("redis")
}

fn names_list(key: &str) -> bool {
    let key = key.to_ascii_lowercase();
    key.contains("servers") || key.contains("nodes") || key == "hosts"
}

/// What a word does with the list's variable, if it names that: `.pop()`, `[:2]`. The variable
/// itself may have been renamed.
fn usage(version: &Version, at: usize) -> Option<String> {
    let (word, list) = (&version.words[at], version.list());
    let variable = list.name.rsplit('.').next().unwrap_or_default();
    let is_use = !word.is_key() || word.next == Some('(');
    // A list that is an argument has the name of the function, whose operand is the list itself.
    let takes_list = list.run.binary_search(&(at + 1)).is_ok();
    if !is_use || takes_list || word.text.split('.').all(|part| part != variable) {
        return None;
    }
    let has_operands = matches!(word.next, Some('(' | '[' | '+' | '-'));
    let after = word.whole_line.get(word.prefix.len() + word.text.len()..).unwrap_or_default();
    let operands = if has_operands { start_of(after) } else { String::new() };
    Some(word.text.replace(variable, "") + &operands)
}

/// As much of a line as is compared, since a whole file may be one line.
fn start_of(line: &str) -> String {
    line.chars().take(200).collect()
}

/// A word without the number at its end.
fn stem(word: &str) -> &str {
    word.trim_end_matches(|c: char| c.is_ascii_digit())
}

/// Whether a value of the setting `key` is written or placed like a host or a socket.
fn may_be_host(words: &[Word], at: usize, key: &str, is_among_names: bool) -> bool {
    let word = &words[at];
    let is_name = word.text.starts_with(char::is_alphabetic) && !word.text.contains([':', '/']);
    if word.is_literal() || !is_name && !word.text.starts_with('/') && !word.text.contains("://") {
        return false;
    }
    let tag = words[..at].last().filter(|before| before.gap.ends_with('<') && word.gap == ">");
    let has_domain = word.text.rsplit_once('.').is_some_and(|(start, end)| {
        start.contains(['.', '-']) && end.chars().all(char::is_alphabetic)
    });
    names_servers(tag.map_or(key, |tag| tag.text))
        || is_name && (is_among_names || has_domain)
        || is_item(word, words.get(at + 1))
}

/// Whether a setting is named like `cache_host` or `servers_eu`, and not like `NODE_ENV`.
fn names_servers(key: &str) -> bool {
    let key = key.to_ascii_lowercase();
    let names = |word: &&str| stem(&key).ends_with(*word) || key.contains(&format!("{word}s"));
    SERVER_KEYS.iter().any(names)
}

/// Whether a word stands in a list: beside a comma, alone in brackets, or after a dash.
fn is_item(word: &Word, after: Option<&Word>) -> bool {
    let is_field = word.gap.contains([':', '=']) && !word.gap.contains(['[', '(']);
    let is_listed = word.gap.contains([',', '[']) || word.prefix.trim_start().starts_with("- ");
    // A comma also follows the value of a field, but then the next word is a key.
    let has_next =
        after.is_some_and(|it| !it.is_key() && it.gap.trim_matches(QUOTES).trim() == ",");
    !is_field && is_listed || has_next
}
