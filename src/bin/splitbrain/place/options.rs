//! The options of `place` and `moved` that choose an algorithm, or the real software to reproduce.

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, value_parser};
use splitbrain::placement::algorithm::{Algorithm, anchor_capacity};
use splitbrain::placement::hash::HashKind;
use splitbrain::placement::ketama;
use splitbrain::placement::node_list::{self, ListedNode};
use splitbrain::placement::ring::Member;
use splitbrain::placement::router::Routing;
use splitbrain::placement::software::Software;
use splitbrain_servers::change::Membership;
use splitbrain_servers::method::{configured_routings, routings_like};

use crate::error::{CliError, invalid};
use crate::output::note;
use crate::place::node_file::{NodeFile, contents, in_file, in_files};
use crate::warnings;

/// The value of `--hash` for keys that are decimal numbers and serve as their own hashes.
const NUMBER: &str = "number";
/// The names of the algorithm that real software has, unless it is configured otherwise.
const RINGS: [&str; 2] = ["ring", "ketama"];

#[derive(Args)]
#[command(next_help_heading = "Algorithm options")]
pub struct AlgorithmArgs {
    /// ring: place keys exactly as this software does [default: the proxy that the file configures]
    #[arg(long, value_name = "SOFTWARE", value_parser = software())]
    #[arg(conflicts_with_all = ["label", "points", "epsilon_permille", "size", "capacity", "seed"])]
    like: Option<Software>,
    /// The pool of twemproxy or the upstream of nginx, if the file has several
    #[arg(long, visible_alias = "upstream", value_name = "NAME")]
    pub pool: Option<String>,
    /// The text hashed for a node's points, such as '{host}' or '/{host}:{port}' [default: the
    /// node as written]
    #[arg(long, value_name = "FORM")]
    label: Option<String>,
    /// The hash function; number uses each key as its own hash, and combines with another
    #[arg(long, value_parser = hashes())]
    hash: Vec<String>,
    /// ring, bounded: virtual nodes per node of average weight [default: 160, as in ketama]
    #[arg(long, value_name = "N", value_parser = value_parser!(u32).range(1..))]
    points: Option<u32>,
    /// bounded: how far a node's load may exceed the mean [default: 0.25]
    #[arg(long = "epsilon", value_name = "E", value_parser = permille)]
    epsilon_permille: Option<u32>,
    /// maglev: the size of the table, a prime number [default: 65537]
    #[arg(long, value_name = "N", value_parser = value_parser!(u32).range(1..))]
    size: Option<u32>,
    /// anchor: the maximum number of nodes [default: twice the current number]
    #[arg(long, value_name = "N", value_parser = value_parser!(u32).range(1..))]
    capacity: Option<u32>,
    /// rendezvous: the seed of murmur3 [default: 0]
    #[arg(long, value_name = "N")]
    seed: Option<u32>,
}

fn hashes() -> PossibleValuesParser {
    PossibleValuesParser::new(HashKind::ALL.map(HashKind::name).into_iter().chain([NUMBER]))
}

fn software() -> impl TypedValueParser<Value = Software> {
    let named = |name: String| Software::ALL.into_iter().find(|it| it.name() == name);
    PossibleValuesParser::new(Software::ALL.map(Software::name))
        .try_map(move |name| named(name).ok_or("unknown software"))
}

/// A key as bytes, or as a known hash.
pub enum Key<'a> {
    Bytes(&'a [u8]),
    Hash(u64),
}

impl AlgorithmArgs {
    fn keys_are_numbers(&self) -> bool {
        self.hash.iter().any(|hash| hash == NUMBER)
    }

    /// Warns if `--hash` names several functions. It is a list, because `number` goes with one.
    pub fn warn_of_hashes(&self) {
        if self.hash.iter().filter(|hash| *hash != NUMBER).count() > 1 {
            warnings::print(&[warnings::repeated("--hash")]);
        }
    }

    /// Warns of options that have no effect on these inputs.
    pub fn warn_of_unused(&self, algorithm: Option<&str>, files: &[&NodeFile], has_keys: bool) {
        let warn = |name, is_unused, here: &str| {
            warnings::print(&warnings::unused(&[(name, is_unused)], here))
        };
        let is_read = |name: &str| files.iter().any(|file| file.content.is_pool(name));
        let is_unused = self.pool.as_deref().is_some_and(|name| !is_read(name));
        warn("--pool", is_unused, "on a list without pools or upstreams");
        warn("--hash number", self.keys_are_numbers() && !has_keys, "without --keys");
        if let Some(name @ ("jump" | "anchor" | "modulo")) = algorithm {
            warn("--label", self.label.is_some(), &format!("on {name}, which numbers its nodes"));
        }
    }

    /// Refuses an algorithm that no software of `--like` has.
    pub fn check_like(&self, algorithm: Option<&str>) -> Result<(), CliError> {
        match algorithm.filter(|name| self.like.is_some() && !may_be_of_software(name)) {
            Some(name) => Err(not_like(name)),
            None => Ok(()),
        }
    }

    /// How real software places the keys of each file, if `--like` or a file names such software.
    pub fn routings<const N: usize>(
        &self,
        algorithm: Option<&str>,
        files: [&NodeFile; N],
    ) -> Result<Option<[Routing; N]>, CliError> {
        let routings = match self.like {
            Some(software) => Some(self.given_routings(software, algorithm, files)?),
            None => self.implied_routings(algorithm, files)?,
        };
        for (at, file) in files.iter().enumerate() {
            if let Some(caveat) = file.content.caveat(routings.map(|all| all[at])) {
                note(format!("{}: {}", file.path, caveat.en));
            }
        }
        Ok(routings)
    }

    /// The routings of `--like`, if the algorithm and the hash fit it.
    fn given_routings<const N: usize>(
        &self,
        software: Software,
        algorithm: Option<&str>,
        files: [&NodeFile; N],
    ) -> Result<[Routing; N], CliError> {
        let software = match (software, &self.hash[..]) {
            (_, []) => software,
            (Software::Twemproxy { .. }, [hash]) if hash == HashKind::Md5.name() => {
                Software::Twemproxy { md5: true }
            }
            _ => return Err(invalid("--like sets the hash; only twemproxy also takes --hash md5")),
        };
        let routings = routings_like(software, contents(files)).map_err(in_files(files))?;
        match algorithm.filter(|name| !is_of(name, &routings)) {
            Some(name) => Err(not_like(name)),
            None => Ok(routings),
        }
    }

    /// The routings that the files configure, unless the user asks what another algorithm would
    /// do with their servers.
    fn implied_routings<const N: usize>(
        &self,
        algorithm: Option<&str>,
        files: [&NodeFile; N],
    ) -> Result<Option<[Routing; N]>, CliError> {
        let numbers = [self.points, self.epsilon_permille, self.size, self.capacity, self.seed];
        let is_tuned =
            self.label.is_some() || !self.hash.is_empty() || numbers.iter().any(Option::is_some);
        let may_be_proxy = algorithm.is_none_or(may_be_of_software);
        if is_tuned || !may_be_proxy {
            return Ok(None);
        }
        let routings = match configured_routings(contents(files)) {
            Err(_) if algorithm == Some("modulo") => None,
            found => found.map_err(in_files(files))?,
        };
        Ok(routings.filter(|routings| algorithm.is_none_or(|name| is_of(name, routings))))
    }

    pub fn membership(&self, files: [&NodeFile; 2]) -> Result<Membership, CliError> {
        let points = self.points.unwrap_or(ketama::POINTS);
        Membership::new(contents(files), self.label.as_deref(), points).map_err(in_files(files))
    }

    pub fn members(&self, file: &NodeFile) -> Result<(Vec<ListedNode>, Vec<Member>), CliError> {
        let listed = file.content.up();
        let (label, points) = (self.label.as_deref(), self.points.unwrap_or(ketama::POINTS));
        let members = node_list::members(&listed, label, points).map_err(in_file(&file.path))?;
        Ok((listed, members))
    }

    /// The algorithm with this name and the given options. If it is the only one, options that
    /// don't apply to it are errors.
    pub fn algorithm(
        &self,
        name: &str,
        nodes: usize,
        keys: u64,
        is_alone: bool,
    ) -> Result<Algorithm, CliError> {
        let usual = Algorithm::usual(name, nodes, keys).ok_or_else(|| {
            invalid(format!(
                "unknown algorithm \"{name}\" (known: {})",
                Algorithm::NAMES.join(", ")
            ))
        })?;
        let hash = self.hash.iter().rev().find_map(|name| HashKind::from_name(name));
        let mut algorithm = hash.map_or(usual, |hash| usual.with_hash(hash));

        let mut used = algorithm.has_points().then_some("--points").into_iter().collect::<Vec<_>>();
        match &mut algorithm {
            Algorithm::Bounded { epsilon_permille, .. } => {
                *epsilon_permille = self.epsilon_permille.unwrap_or(*epsilon_permille);
                used.push("--epsilon");
            }
            Algorithm::Rendezvous { seed, .. } => {
                *seed = self.seed.unwrap_or(*seed);
                used.push("--seed");
            }
            Algorithm::Maglev { size, .. } => {
                *size = self.size.unwrap_or(*size);
                used.push("--size");
            }
            Algorithm::Anchor { capacity, .. } => {
                *capacity = self.capacity.unwrap_or_else(|| anchor_capacity(nodes));
                used.push("--capacity");
            }
            _ => {}
        }

        let given = [
            ("--points", self.points.is_some()),
            ("--epsilon", self.epsilon_permille.is_some()),
            ("--seed", self.seed.is_some()),
            ("--size", self.size.is_some()),
            ("--capacity", self.capacity.is_some()),
        ];
        match given.iter().find(|(option, given)| *given && !used.contains(option)) {
            Some((option, _)) if is_alone => {
                Err(invalid(format!("{option} does not apply to {}", algorithm.name())))
            }
            _ if self.keys_are_numbers() && algorithm.name() == "rendezvous" => Err(invalid(
                "--hash number does not apply to rendezvous, which hashes the node and the key \
                 together",
            )),
            _ => Ok(algorithm),
        }
    }

    pub fn key<'k>(&self, line: u64, key: &'k [u8]) -> Result<Key<'k>, CliError> {
        if !self.keys_are_numbers() {
            return Ok(Key::Bytes(key));
        }
        let text = std::str::from_utf8(key).unwrap_or("?");
        let hash = text.parse().map_err(|_| {
            invalid(format!("the key on line {line}, \"{text}\", is not a number below 2^64"))
        })?;
        Ok(Key::Hash(hash))
    }
}

fn not_like(algorithm: &str) -> CliError {
    invalid(format!("--like does not apply to {algorithm}, only to ring"))
}

fn may_be_of_software(algorithm: &str) -> bool {
    RINGS.contains(&algorithm) || algorithm == "modulo"
}

/// Whether the name of an algorithm can stand for these routings.
fn is_of(algorithm: &str, routings: &[Routing]) -> bool {
    RINGS.contains(&algorithm) || algorithm == "modulo" && routings.iter().all(|it| it.is_modula)
}

/// Parses a decimal number with at most three decimals, in thousandths.
fn permille(text: &str) -> Result<u32, &'static str> {
    let (whole, places) = text.split_once('.').unwrap_or((text, "0"));
    let is_number = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let digits = if places.len() <= 3 && is_number(whole) && is_number(places) {
        format!("{whole}{places:0<3}").parse().ok()
    } else {
        None
    };
    digits.ok_or("expected a number such as 0.25, with at most three decimals")
}
