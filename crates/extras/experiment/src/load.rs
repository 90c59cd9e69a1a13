//! The key `load`: requests at a steady rate, in whatever form the protocol understands.

use std::collections::BTreeSet;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::request_form::{Entry, RequestForm};
use splitbrain_scenario::scenario::{Scenario, TimedRequest};
use splitbrain_scenario::validate::{self, ScenarioError};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::{RequestText, WORD_LEN_MAX};
use splitbrain_sim::scheduler::random::{Stream, draw, uniform};
use splitbrain_sim::time::Time;

use crate::error::ExperimentError;
use crate::limits::{Size, digits};
use crate::protocols::Protocols;

/// The share of writes unless the link has one.
pub const WRITES_PERCENT_DEFAULT: u8 = 50;
/// The load ends this long before the run, or a tenth of the run if that is less. Otherwise the
/// last requests would count as unanswered only because the run ends.
const DRAIN_US_MAX: u64 = 1_000_000;
/// The keys of its draws. Those of random faults have a kind of fault in their upper bits.
const IS_WRITE: u64 = 0;
const FIRST_PICK: u64 = 1;
const SECOND_PICK: u64 = 2;

/// A request every `every_ms`, from the clients in turn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Load {
    pub every_ms: u32,
    /// The chance that a request is a write.
    pub writes_percent: u8,
}

impl Load {
    /// The number of requests in a run that ends at `until`.
    pub fn count(self, until: Time) -> u64 {
        let end_us = until.us() - DRAIN_US_MAX.min(until.us() / 10);
        end_us.checked_div(self.every_us()).unwrap_or_default()
    }

    fn every_us(self) -> u64 {
        u64::from(self.every_ms) * 1_000
    }
}

/// The requests that a node understands.
#[derive(Clone, Debug, PartialEq)]
enum Requests {
    /// Reads and writes of one register: the word for a read, and the prefix of a written value.
    Register { read: Option<&'static str>, write: Option<&'static str> },
    /// Puts of new keys, and gets of earlier ones.
    Keys,
    /// Reads and writes of this many blocks, `a`, `b`, …, which hold one byte each.
    Blocks(u8),
    /// Transfers between these accounts, and reads of them.
    Accounts(Vec<String>),
    /// Any word. Each request is a new one: this prefix and a number.
    Values(&'static str),
    /// A few fixed words, such as those that a script tells apart.
    Commands(Vec<RequestText>),
    /// The named requests of a script's node, with new words and numbers as their arguments.
    Named(Vec<RequestForm>),
}

impl Requests {
    fn has_reads_and_writes(&self) -> bool {
        !matches!(self, Requests::Values(_) | Requests::Commands(_) | Requests::Named(_))
    }

    fn allows(&self, is_write: bool) -> bool {
        match self {
            Requests::Register { read, write } => if is_write { write } else { read }.is_some(),
            Requests::Accounts(accounts) => !is_write || accounts.len() > 1,
            _ => true,
        }
    }

    /// The length of the longest word, if no value has more than `value_len` digits.
    fn len_max(&self, value_len: u64) -> u64 {
        let len = |text: &str| text.len() as u64;
        match self {
            Requests::Register { read, write } => {
                len(read.unwrap_or_default()).max(len(write.unwrap_or_default()) + value_len)
            }
            Requests::Keys => len("pk") + value_len,
            Requests::Blocks(_) => len("wa255"),
            Requests::Accounts(all) => len("t1") + 2 * all.last().map_or(0, |last| len(last)),
            Requests::Values(prefix) => len(prefix) + value_len,
            Requests::Commands(words) => words.iter().map(|it| len(it.as_str())).max().unwrap_or(0),
            Requests::Named(_) => WORD_LEN_MAX as u64,
        }
    }
}

/// The clients of one setting, each with the requests that it understands.
#[derive(Clone, Debug)]
pub(crate) struct Clients(Vec<(NodeId, Requests)>);

impl Clients {
    /// Finds the clients of a scenario by offering sample requests to every node.
    pub fn of(scenario: &Scenario, protocols: &dyn Protocols) -> Result<Clients, ScenarioError> {
        let info = validate::well_formed(scenario, protocols.infos())?;
        let protocol = protocols.make(scenario)?;
        let cluster = &protocol.cluster();

        let forms = protocol.script().map_or_default(|script| script.forms_by_node());
        let accepts = (info.accepts)(&scenario.params);
        let script = &protocols.script(scenario).map_or_default(|script| script.text);
        let asked = &scenario.requests;
        let role = |node: NodeId| cluster.nodes[node.index()].role.en;

        let found = cluster.askable.iter().filter_map(|&node| {
            let takes =
                |text: &str| RequestText::new(text).is_some_and(|it| accepts(node, it).is_ok());
            let requests = if let Some(forms) = forms.own(node) {
                Requests::Named(forms.to_vec())
            } else if takes("v1") {
                let of_role = asked.iter().filter(|request| role(request.node) == role(node));
                any_word(of_role.map(|request| request.word).collect(), cluster, script)
            } else {
                reads_and_writes(takes).or_else(|| {
                    let offers = offers(cluster).filter(|offer| takes(offer.as_str()));
                    Some(Vec::from_iter(offers))
                        .filter(|all| !all.is_empty())
                        .map(Requests::Commands)
                })?
            };
            // A spare node has not joined the ring yet.
            (requests != Requests::Keys || role(node) == role(NodeId(0)))
                .then_some((node, requests))
        });
        let mut clients: Vec<(NodeId, Requests)> = found.collect();

        // Other nodes of a script may take an operator's requests.
        let mut prefer = |is_client: &dyn Fn(&(NodeId, Requests)) -> bool| {
            if clients.iter().any(is_client) {
                clients.retain(is_client);
            }
        };
        prefer(&|(_, requests)| requests.has_reads_and_writes());
        prefer(&|(node, _)| cluster.nodes[node.index()].is_client);
        Ok(Clients(clients))
    }

    /// Whether a load could contain such a request, unlike an operator's `join` or `timeout`.
    pub(crate) fn could_send(&self, request: &TimedRequest) -> bool {
        self.0.iter().any(|(node, requests)| {
            *node == request.node
                && (*requests != Requests::Keys || request.word.as_str().starts_with(['p', 'g']))
        })
    }

    /// Checks that the clients can generate the load.
    pub fn check(&self, load: Load, until: Time) -> Result<(), ExperimentError> {
        let error = |en: &str, zh: &str| Err(ExperimentError::new("load", en, zh));
        let allows = |is_write| self.0.iter().any(|(_, requests)| requests.allows(is_write));
        let Load { every_ms, writes_percent } = load;
        if self.0.is_empty() {
            return error(
                "\"load\" needs clients, but no node here takes requests",
                "“load”需要客户端，但这里没有接受请求的节点",
            );
        }
        if writes_percent > 0 && !allows(true) {
            let en = format!("no client here can write; use load={every_ms}-0");
            return error(&en, &format!("这里没有能写入的客户端；请使用 load={every_ms}-0"));
        }
        if writes_percent < 100 && !allows(false) {
            let en = format!("no client here can read; use load={every_ms}-100");
            return error(&en, &format!("这里没有能读取的客户端；请使用 load={every_ms}-100"));
        }
        if load.count(until) == 0 {
            let en = format!("a run of {until} ms is too short for a request every {every_ms} ms");
            return error(
                &en,
                &format!("运行只有 {until} 毫秒，不足以每 {every_ms} 毫秒发一个请求"),
            );
        }
        Ok(())
    }

    /// Says what is sent, if that had to be guessed.
    pub fn note(&self) -> Option<LocalizedText> {
        let mut samples: Vec<String> = Vec::new();
        for (_, requests) in &self.0 {
            let sample = match requests {
                Requests::Values(prefix) => format!("{prefix}1, {prefix}2, …"),
                Requests::Commands(words) => {
                    words.iter().map(RequestText::as_str).collect::<Vec<_>>().join(", ")
                }
                Requests::Named(forms) => {
                    let examples = forms.iter().filter_map(|form| form.offers.first());
                    examples.map(|word| format!("{word}, ")).collect::<String>() + "…"
                }
                _ => return None,
            };
            if !samples.contains(&sample) {
                samples.push(sample);
            }
        }
        let words = samples.join("; ");
        Some(localized!(
            "The load has no reads and writes here. Its requests are: {words}",
            "这里的负载不区分读写，发送的请求是：{words}"
        ))
    }

    /// The most that the load adds to a scenario with `others` requests.
    pub fn size(&self, load: Load, until: Time, others: usize) -> Size {
        let items = load.count(until);
        let value_len = digits(items + others as u64);
        let each = self.0.iter().map(|(node, it)| digits(node.0.into()) + it.len_max(value_len));
        let separators = "--.".len() as u64;
        let each = digits(until.us() / 1_000) + each.max().unwrap_or_default() + separators;
        Size { items, bytes: items.saturating_mul(each) }
    }

    /// Returns the requests of one run. No value is written twice, nor is one of `others`, unless
    /// values are single bytes.
    pub fn requests(
        &self,
        load: Load,
        (until, seed): (Time, u64),
        others: &[TimedRequest],
    ) -> Vec<TimedRequest> {
        let taken = others.iter().map(|request| request.word.to_string()).collect();
        let mut words = Words { seed, taken, value: 0 };
        let mut turns = self.0.iter().cycle();
        let requests = (0..load.count(until)).filter_map(|nth| {
            let percent = uniform(draw(seed, Stream::Tool, IS_WRITE, nth), 0, 99);
            let is_write = percent < load.writes_percent.into();
            let mut round = turns.by_ref().take(self.0.len());
            let (node, requests) = round.find(|(_, requests)| requests.allows(is_write))?;
            let word = RequestText::new(&words.next(requests, is_write, nth))?;
            Some(TimedRequest { at: Time((nth + 1) * load.every_us()), node: *node, word })
        });
        requests.collect()
    }
}

fn reads_and_writes(takes: impl Fn(&str) -> bool) -> Option<Requests> {
    for (read, write) in [("rx", "wx"), ("read", "write")] {
        let (read, write) =
            (takes(read).then_some(read), takes(&format!("{write}1")).then_some(write));
        if read.or(write).is_some() {
            return Some(Requests::Register { read, write });
        }
    }
    if takes("pk1") && takes("gk1") {
        return Some(Requests::Keys);
    }
    let blocks = ('a'..='z').take_while(|block| takes(&format!("w{block}255"))).count();
    if blocks > 0 && takes("ra") {
        return Some(Requests::Blocks(blocks as u8));
    }
    let exists = |account: &String| takes(&format!("r{account}"));
    let accounts_at = |participant: u16| -> Vec<String> {
        ('a'..='z').map(|letter| format!("{participant}{letter}")).take_while(exists).collect()
    };
    let accounts = (1..u16::MAX).map(accounts_at).take_while(|accounts| !accounts.is_empty());
    Some(accounts.flatten().collect::<Vec<_>>())
        .filter(|all| !all.is_empty())
        .map(Requests::Accounts)
}

/// The requests that the page offers for the protocol's most general form.
fn offers(cluster: &ClusterInfo) -> impl Iterator<Item = RequestText> {
    let offers = cluster.requests.last().into_iter().flat_map(|form| &form.offers);
    offers.filter_map(|offer| RequestText::new(offer))
}

/// Decides what to send to a node that takes any word, from the words that it is already sent. If
/// the script compares requests with one of them, new words would do nothing.
fn any_word(mut words: Vec<RequestText>, cluster: &ClusterInfo, script: &str) -> Requests {
    if words.is_empty() {
        words = offers(cluster).collect();
    }
    let mut seen = BTreeSet::new();
    words.retain(|word| seen.insert(*word));
    let code = || script.lines().filter(|line| line.split_whitespace().next() != Some("ask"));
    let is_command = |word: &RequestText| {
        let literals = [format!("\"{word}\""), format!("'{word}'")];
        code().any(|line| literals.iter().any(|literal| line.contains(literal)))
    };
    let is_number = |word: &RequestText| word.as_str().bytes().all(|byte| byte.is_ascii_digit());
    if words.iter().any(is_command) {
        Requests::Commands(words)
    } else if !words.is_empty() && words.iter().all(is_number) {
        Requests::Values("")
    } else {
        Requests::Values("v")
    }
}

/// Makes the words of one run's requests.
struct Words {
    seed: u64,
    taken: BTreeSet<String>,
    /// The latest value written.
    value: u64,
}

impl Words {
    fn next(&mut self, requests: &Requests, is_write: bool, nth: u64) -> String {
        let seed = self.seed;
        let pick =
            |key, count: u64| uniform(draw(seed, Stream::Tool, key, nth), 0, count.max(1) - 1);
        match requests {
            Requests::Register { write: Some(prefix), .. } if is_write => self.fresh(prefix),
            Requests::Register { read, .. } => read.unwrap_or_default().to_string(),
            Requests::Keys if is_write => self.fresh("pk"),
            Requests::Keys => format!("gk{}", 1 + pick(FIRST_PICK, self.value)),
            Requests::Blocks(count) => {
                let block = char::from(b'a' + pick(FIRST_PICK, (*count).into()) as u8);
                if is_write { format!("w{block}{}", nth % 255 + 1) } else { format!("r{block}") }
            }
            Requests::Accounts(accounts) => {
                let count = accounts.len() as u64;
                let first = pick(FIRST_PICK, count);
                let second = (first + 1 + pick(SECOND_PICK, count - 1)) % count;
                let (from, to) = (&accounts[first as usize], &accounts[second as usize]);
                match is_write {
                    true => format!("t{from}{to}1"),
                    false if from == to => format!("r{from}"),
                    false => format!("r{from}{to}"),
                }
            }
            Requests::Values(prefix) => self.fresh(prefix),
            // By chance, so that a client doesn't always get the same word.
            Requests::Commands(words) => {
                words[pick(FIRST_PICK, words.len() as u64) as usize].to_string()
            }
            Requests::Named(forms) => {
                let form = &forms[pick(FIRST_PICK, forms.len() as u64) as usize];
                self.named(form, pick(SECOND_PICK, u16::MAX.into()) as usize)
            }
        }
    }

    /// Fills a form in. Its choices differ from one argument to the next, as in the request dialog.
    fn named(&mut self, form: &RequestForm, first_choice: usize) -> String {
        let mut word = form.text.split('{').next().unwrap_or_default().to_string();
        for (index, field) in (first_choice..).zip(&form.fields) {
            let Entry::Choice(choices) = &field.entry else {
                // Only the last argument is a word or a number. It repeats if it has no more room.
                let fresh = self.fresh(&word);
                let count = 10_u64.pow((WORD_LEN_MAX - word.len()) as u32) - 1;
                let repeated = || format!("{word}{}", (self.value - 1) % count + 1);
                return if fresh.len() <= WORD_LEN_MAX { fresh } else { repeated() };
            };
            word += &choices[index % choices.len()].0;
        }
        word
    }

    fn fresh(&mut self, prefix: &str) -> String {
        loop {
            self.value += 1;
            let word = format!("{prefix}{}", self.value);
            if !self.taken.contains(&word) {
                return word;
            }
        }
    }
}
