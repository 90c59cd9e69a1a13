//! Pairs the pools, upstreams or lists of a text with their versions in another.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use splitbrain_placement::node_list::servers::{Server, read_servers};

use crate::file::pool::Pool;
use crate::file::{embedded, nginx, plain_text, settings_text, twemproxy};

/// The indices of a pool before and after a change. `None` is a text that lacks it.
pub type Pair = [Option<usize>; 2];

/// What places the keys of a pool.
pub struct Content {
    /// Empty for a plain list or a fragment.
    pub name: String,
    pub lines: Vec<String>,
    /// The line and the address of its first server.
    pub first_server: Option<(usize, String)>,
    /// Whether it can be chosen. A single address in settings, such as a database's, can't.
    pub is_choice: bool,
    pub addresses: Vec<String>,
}

impl Content {
    fn new(name: String, servers: &[Server], lines: Vec<String>) -> Content {
        let first_server = servers.first().map(|it| (it.node.line as usize, it.address()));
        let addresses = servers.iter().map(Server::address).collect();
        Content { name, lines, first_server, is_choice: true, addresses }
    }
}

/// The pools of a text. Upstreams that hash their keys, and long lists, come first.
pub fn contents(text: &str) -> Vec<Content> {
    if nginx::looks(text) {
        let mut upstreams = nginx::upstreams(text).unwrap_or_default();
        upstreams.sort_by_key(|upstream| nginx::key_expression(upstream).is_none());
        let read = |it| of_pool(it, nginx::servers(it).ok(), nginx::placing_settings(it));
        return upstreams.iter().map(read).collect();
    }
    if twemproxy::looks(text) {
        let pools = twemproxy::pools(text).unwrap_or_default();
        let read = |it| of_pool(it, twemproxy::servers(it).ok(), twemproxy::placing_settings(it));
        return pools.iter().map(read).collect();
    }
    let items = |servers: &[Server]| Vec::from_iter(servers.iter().map(twemproxy::item));
    let Some(settings) = settings_text(text) else {
        let list = read_servers(&plain_text(text).unwrap_or_default());
        return Vec::from_iter(list.map(|(all, _)| Content::new(String::new(), &all, items(&all))));
    };
    let mut contents = Vec::new();
    for list in embedded::lists(&settings) {
        let mut lines = items(&list.servers);
        // A list that has become doubtful has changed, and reading it says how.
        lines.extend(list.doubt.map(|doubt| doubt.cause.en));
        let content = Content::new(list.name, &list.servers, lines);
        contents.push(Content { is_choice: list.servers.len() > 1, ..content });
    }
    contents
}

/// Describes a pool without what moves no key, such as timeouts and the order of lines.
fn of_pool<'a>(
    pool: &Pool,
    servers: Option<Vec<Server>>,
    settings: impl Iterator<Item = &'a (usize, String, String)>,
) -> Content {
    let describe = |it: &Server| format!("{} {}", twemproxy::item(it), it.is_down);
    let mut lines: Vec<String> = match &servers {
        Some(servers) => servers.iter().map(describe).collect(),
        None => pool.servers.iter().map(|server| server.text.clone()).collect(),
    };
    lines.extend(settings.map(|(_, name, value)| format!("{name} {value}")));
    lines.sort_unstable();
    Content::new(pool.name.clone(), &servers.unwrap_or_default(), lines)
}

/// All pools, in the order of the first text. Two are versions of each other if their name is
/// certain, or else if they are equal, share addresses, or have the same place among their
/// namesakes. So are the only pools of both texts.
pub fn pairs(pools: &[Vec<Content>; 2]) -> Vec<Pair> {
    // Only their order tells `value` from `value#2`.
    let names = pools.iter().flatten().map(|pool| &pool.name);
    let repeated: BTreeSet<&str> = names.filter_map(|it| Some(it.split_once('#')?.0)).collect();
    let is_certain = |name: &str| !name.contains('#') && !repeated.contains(name);
    let mut pairing = Pairing { pools, partners: vec![None; pools[0].len()] };
    pairing.by_key(|pool| is_certain(&pool.name).then_some(&pool.name));
    pairing.by_key(|pool| Some(&pool.lines));
    pairing.by_addresses();
    pairing.by_key(|pool| Some(&pool.name));
    if pools.iter().all(|pools| pools.len() == 1) {
        pairing.partners = vec![Some(0)];
    }
    let old = pairing.partners.iter().enumerate().map(|(old, new)| [Some(old), *new]);
    old.chain(pairing.free().into_iter().map(|new| [None, Some(new)])).collect()
}

struct Pairing<'a> {
    pools: &'a [Vec<Content>; 2],
    /// For each old pool, the index of its new version.
    partners: Vec<Option<usize>>,
}

impl<'a> Pairing<'a> {
    /// The new pools that have no partner.
    fn free(&self) -> BTreeSet<usize> {
        let taken: BTreeSet<usize> = self.partners.iter().flatten().copied().collect();
        (0..self.pools[1].len()).filter(|new| !taken.contains(new)).collect()
    }

    fn by_key<K: Ord>(&mut self, key: impl Fn(&'a Content) -> Option<K>) {
        let [old, new] = self.pools;
        let mut waiting: BTreeMap<K, VecDeque<usize>> = BTreeMap::new();
        for index in self.free() {
            if let Some(key) = key(&new[index]) {
                waiting.entry(key).or_default().push_back(index);
            }
        }
        for (pool, partner) in old.iter().zip(&mut self.partners) {
            if partner.is_none() {
                *partner = key(pool).and_then(|key| waiting.get_mut(&key)?.pop_front());
            }
        }
    }

    /// Pairs the pools that share the most addresses first.
    fn by_addresses(&mut self) {
        /// The most pools that an address is looked up in, which keeps the work linear.
        const OWNERS_MAX: usize = 16;
        let ([old, new], mut free) = (self.pools, self.free());
        let mut owners: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for index in &free {
            for address in &new[*index].addresses {
                owners.entry(address).or_default().push(*index);
            }
        }
        let mut shared: BTreeMap<(usize, usize), usize> = BTreeMap::new();
        for (index, pool) in old.iter().enumerate() {
            for address in &pool.addresses {
                for owner in owners.get(address.as_str()).into_iter().flatten().take(OWNERS_MAX) {
                    *shared.entry((index, *owner)).or_default() += 1;
                }
            }
        }
        let mut ranked = Vec::from_iter(shared);
        ranked.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
        for ((old, new), _) in ranked {
            if self.partners[old].is_none() && free.remove(&new) {
                self.partners[old] = Some(new);
            }
        }
    }
}
