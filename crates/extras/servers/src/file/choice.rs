//! Chooses the pool, upstream or list to compare, and checks it against what else has changed.

use std::collections::BTreeSet;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;

use crate::error::{Error, at_line};
use crate::file::embedded::changes::{Compared, Unaccounted, Versions};
use crate::file::pairing::{Content, Pair, contents, pairs};
use crate::file::unchanged::Unchanged;
use crate::file::{ServerFile, settings_text};

/// The pools of the texts before and after a change.
pub struct Choice<'a> {
    texts: [&'a str; 2],
    pools: [Vec<Content>; 2],
    /// Each pool with its other version, if it has one.
    pairs: Vec<Pair>,
    /// The pairs to choose from. Upstreams that hash their keys, and long lists, come first.
    options: Vec<Pair>,
    /// The pair that was asked for, or else the first that differs, or else the first.
    chosen: Option<Pair>,
    /// Whether a pair has the name that was asked for.
    pub is_asked: bool,
}

impl<'a> Choice<'a> {
    pub fn new(texts: [&'a str; 2], asked: Option<&str>) -> Choice<'a> {
        let pools = texts.map(contents);
        let pairs = pairs(&pools);
        let mut choice =
            Choice { texts, pools, pairs, options: Vec::new(), chosen: None, is_asked: false };
        choice.options = choice.find_options();
        let named = |name: &str, at: usize| {
            // A single address is not offered, but it can be asked for.
            let paired = choice.pairs.iter().filter(|pair| is_paired(**pair));
            let mut all = choice.options.iter().chain(paired);
            all.find(|pair| !name.is_empty() && choice.name_in(**pair, at) == Some(name))
        };
        let asked = asked.and_then(|name| named(name, 1).or(named(name, 0)));
        let mut paired = choice.options.iter().filter(|pair| is_paired(**pair));
        let differing = paired.clone().find(|pair| choice.differs(**pair));
        let chosen = asked.or(differing).or(paired.next()).copied();
        (choice.is_asked, choice.chosen) = (asked.is_some(), chosen);
        choice
    }

    fn find_options(&self) -> Vec<Pair> {
        // A plain list or a fragment has no name, and may be a version of any pool.
        let is_open = |at: usize| self.pools[at].iter().all(|pool| pool.name.is_empty());
        let mut options = Vec::new();
        for pair in &self.pairs {
            if self.is_choice(*pair) && (0..2).all(|at| pair[at].is_some() || is_open(at)) {
                options.push(*pair);
            }
        }
        options.retain(|pair| !self.name(*pair).is_empty());
        options
    }

    /// Chooses the first pool if nothing else has decided.
    pub(crate) fn or_first(mut self) -> Choice<'a> {
        self.chosen = self.chosen.or(self.options.first().copied());
        self
    }

    /// The names to choose from.
    pub fn names(&self) -> Vec<String> {
        self.options.iter().map(|pair| self.name(*pair).to_string()).collect()
    }

    /// The name of the chosen pool.
    pub fn chosen(&self) -> Option<&str> {
        self.chosen.map(|pair| self.name(pair))
    }

    /// The name of the chosen pool in one text.
    pub fn in_text(&self, at: usize) -> Option<&str> {
        self.name_in(self.chosen?, at).filter(|name| !name.is_empty())
    }

    /// The error for a text that can't be read only because none of its pools is chosen.
    pub fn undecided(&self, at: usize) -> Option<LocalizedText> {
        let (None, [first, second, ..]) = (self.chosen, &self.pools[at][..]) else { return None };
        ServerFile::read(self.texts[at], Some(&first.name)).ok()?;
        let (line, _) = second.first_server.as_ref()?;
        let cause = localized!(
            "a second list of servers: keep only one",
            "这里还有一个服务器列表：请只保留一个"
        );
        Some(at_line(*line, cause))
    }

    /// Says what else has changed that the answer leaves out: other pools, or a use of the list.
    pub fn note(&self) -> Option<LocalizedText> {
        let chosen = self.name(self.compared()?);
        let others: BTreeSet<&str> = self.other_changes().map(|pair| self.name(pair)).collect();
        let others = Vec::from_iter(others).join(", ");
        if !others.is_empty() && self.chosen.is_some() && self.are_both_named() {
            return Some(localized!(
                "Only \"{chosen}\" is counted. There are changes in: {others}",
                "只统计了“{chosen}”。以下各项有变更：{others}"
            ));
        }

        let Unaccounted { line, text, .. } = self.in_settings(|it| it.changed_use())?;
        Some(localized!(
            "\"{chosen}\" is counted as it is written. \"{text}\" on line {line} has changed, and \
             is not evaluated",
            "“{chosen}”按字面内容统计。第 {line} 行的“{text}”有变更，但不会被求值"
        ))
    }

    /// Says that the texts differ only outside of the compared pool, so that the change may
    /// concern servers that were not read.
    pub fn unchanged(&self) -> Option<Unchanged> {
        let pair = self.compared()?;
        let [Some(old), Some(new)] = self.versions(pair) else { return None };
        // A plain list has no name, and nothing outside of it.
        let is_whole = old.name.is_empty() || new.name.is_empty();
        if is_whole || self.differs(pair) || old.addresses != new.addresses {
            return None;
        }
        Unchanged::new(&new.name, self.texts)
    }

    /// Refuses a change that may concern a server, and that the chosen pool doesn't account for.
    /// A pool that was asked for is always answered.
    pub fn check(&self) -> Result<(), Error> {
        if self.is_asked {
            return Ok(());
        }
        let found = if self.texts.iter().all(|text| settings_text(text).is_some()) {
            self.in_settings(|versions| self.unaccounted_in(versions))
        } else {
            self.unaccounted_pool()
        };
        let Some(Unaccounted { file, line, text }) = found else { return Ok(()) };
        let cause = localized!(
            "\"{text}\" has changed and may be a server, but the list that was read doesn't \
             account for it: give the list of servers alone",
            "“{text}”有变更，且可能是服务器，但读到的列表无法解释这处变更：请只提供服务器列表"
        );
        Err(Error::in_file(file)(at_line(line, cause)))
    }

    fn unaccounted_in(&self, versions: &Versions) -> Option<Unaccounted> {
        if !self.compared().is_some_and(|pair| self.differs(pair)) {
            return versions.changed_suspect();
        }

        // A list that has changed is good evidence, so most words cast no doubt on it.
        versions.changed_address().or_else(|| {
            if versions.is_lone_address() {
                versions.changed_suspect()
            } else {
                versions.changed_cache()
            }
        })
    }

    /// Looks at both texts, if they are settings or code with a list.
    fn in_settings(&self, look: impl Fn(&Versions) -> Option<Unaccounted>) -> Option<Unaccounted> {
        let texts = [settings_text(self.texts[0])?, settings_text(self.texts[1])?];
        let read = self.chosen.unwrap_or_default().map(Option::unwrap_or_default);
        let lines = |pair: Pair| self.versions(pair).map(|pool| pool.map(|pool| &pool.lines));

        let mut settled = [BTreeSet::new(), BTreeSet::new()];
        for pair in &self.pairs {
            // A copy of the compared list would get the same answer.
            if !self.differs(*pair) || self.compared().map(lines) == Some(lines(*pair)) {
                (0..2).for_each(|at| settled[at].extend(pair[at]));
            }
        }
        let compared =
            [0, 1].map(|at| Compared { text: &texts[at], list: read[at], settled: &settled[at] });
        look(&Versions::new(compared)?)
    }

    /// The pools that are read, if they are versions of each other. Without a choice, the first
    /// ones are read.
    fn compared(&self) -> Option<Pair> {
        let firsts = [Some(0), Some(0)];
        self.chosen.or(self.pairs.contains(&firsts).then_some(firsts))
    }

    /// A proxy's pool that was added or removed, if that is all that has changed: it may have taken
    /// the place of the chosen one.
    fn unaccounted_pool(&self) -> Option<Unaccounted> {
        if self.differs(self.chosen?) || !self.are_both_named() {
            return None;
        }
        let [old, new] = self.versions(self.other_changes().next()?);
        let (line, text) = new.or(old)?.first_server.clone()?;
        Some(Unaccounted { file: usize::from(new.is_some()), line, text })
    }

    fn are_both_named(&self) -> bool {
        self.pools.iter().all(|pools| pools.iter().any(|pool| !pool.name.is_empty()))
    }

    fn other_changes(&self) -> impl Iterator<Item = Pair> {
        let others = self.pairs.iter().copied().filter(|pair| Some(*pair) != self.chosen);
        others.filter(|pair| self.differs(*pair) && !self.name(*pair).is_empty())
    }

    fn versions(&self, pair: Pair) -> [Option<&Content>; 2] {
        [0, 1].map(|at| pair[at].map(|index| &self.pools[at][index]))
    }

    fn is_choice(&self, pair: Pair) -> bool {
        self.versions(pair).iter().flatten().any(|pool| pool.is_choice)
    }

    fn differs(&self, pair: Pair) -> bool {
        let [old, new] = self.versions(pair).map(|pool| pool.map(|pool| &pool.lines));
        old != new
    }

    fn name_in(&self, pair: Pair, at: usize) -> Option<&str> {
        self.versions(pair)[at].map(|pool| pool.name.as_str())
    }

    /// The latest name of a pool.
    fn name(&self, pair: Pair) -> &str {
        let new = self.name_in(pair, 1).filter(|name| !name.is_empty());
        new.or(self.name_in(pair, 0)).unwrap_or_default()
    }
}

fn is_paired(pair: Pair) -> bool {
    pair.iter().all(Option::is_some)
}
