//! Looks up the names in a step: nodes, roles and messages.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::cluster::cluster_info::ClusterInfo;
use splitbrain_presentation::cluster::leader::{leader, term_led};
use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::text::writer_names::with_names_of;
use splitbrain_scenario::text::{Diagnostic, FINAL_MARKS, Word, as_sentence, most_like, words};
use splitbrain_scenario::validate::ScenarioError;
use splitbrain_scenario::writer_names::WriterNames;
use splitbrain_sim::protocol::{NodeId, Protocol};
use splitbrain_sim::world::World;
use splitbrain_sim::world::byzantine::twin_name;

pub type Message = <DynProtocol as Protocol>::Message;

/// The most pairs of nodes that one step may name.
const PAIRS_MAX: usize = 1_000;

/// Finds a name. Case counts only between names that differ in nothing else.
pub fn position(name: &str, known: &[&str]) -> Option<usize> {
    let mut alike = (0..known.len()).filter(|index| known[*index].eq_ignore_ascii_case(name));
    let exact = known.iter().position(|it| *it == name);
    exact.or_else(|| {
        let first = alike.next()?;
        alike.next().is_none().then_some(first)
    })
}

/// Whether `text` begins with the words of `first`.
pub fn begins_with(text: &str, first: &str) -> bool {
    let mut found = words(text);
    words(first).all(|word| found.next().is_some_and(|it| bare_word(it) == bare_word(word)))
}

/// A word in lower case, without the punctuation after it.
pub fn bare_word(word: &str) -> String {
    word.trim_end_matches(|it| it == ':' || FINAL_MARKS.contains(&it)).to_lowercase()
}

/// Returns a function for `map_err` that gives an error its place.
pub fn invalid(place: Word) -> impl Fn(ScenarioError) -> Diagnostic {
    move |error| place.error(as_sentence(error.message()))
}

/// A node, or any.
pub type NodePattern = Option<NodeId>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Leader,
    Follower,
}

/// The node that a role in a line has stood for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Casting {
    pub line: u32,
    pub role: Role,
    pub node: NodeId,
}

/// The nodes at a moment of a run.
#[derive(Clone, Copy)]
pub struct Nodes<'a> {
    pub protocol: &'a DynProtocol,
    pub cluster: &'a ClusterInfo,
    pub world: &'a World<DynProtocol>,
    pub names: &'a WriterNames,
}

impl Nodes<'_> {
    /// What a sentence calls a node: the writer's name, or else its id.
    pub fn name(&self, node: NodeId) -> String {
        let id = self.id(node);
        self.names.of_node(&id).unwrap_or(id)
    }

    /// What a step calls it.
    pub fn word(&self, node: NodeId) -> String {
        word_for(self.id(node), self.names)
    }

    /// One of our sentences, with the writer's names.
    pub fn named(&self, text: &LocalizedText) -> LocalizedText {
        let [en, zh] = [&text.en, &text.zh].map(|it| with_names_of(it, self.cluster, self.names));
        LocalizedText::new(en, zh)
    }

    pub fn id(&self, node: NodeId) -> String {
        let original = self.world.original(node);
        let name = self.protocol.name(original);
        if original == node { name } else { twin_name(&name) }
    }

    pub fn leads(&self, node: NodeId) -> bool {
        term_led(self.protocol, self.world, node).is_some()
    }

    /// Whether a node is paused, or cut off from half of the nodes of its role or more.
    pub fn is_isolated(&self, node: NodeId) -> bool {
        let role = self.cluster.nodes[self.world.original(node).index()].role;
        let peers = self.cluster.nodes.iter().filter(|peer| peer.role == role);
        let cut = peers.clone().filter(|peer| self.world.is_cut(node, peer.id));
        self.world.node(node).paused || 2 * cut.count() >= peers.count()
    }

    /// Whether a word is the name of a node.
    pub fn has(&self, word: Word) -> bool {
        self.find(&[word]).is_ok()
    }

    /// The error of a word that is no node's name, but is very like one.
    pub fn misspelling(&self, word: Word) -> Option<Diagnostic> {
        self.find(&[word]).err().filter(|error| error.replacement.is_some())
    }

    /// Looks up a list, in which each `follower` is another one.
    pub fn find(&self, list: &[Word]) -> Result<Vec<NodeId>, Diagnostic> {
        let twins = Vec::from_iter(self.world.twins().iter().map(|twin| self.id(twin.id)));
        let ids = self.cluster.nodes.iter().map(|node| &node.name).chain(&twins);
        let ids: Vec<&str> = ids.map(String::as_str).collect();
        let given = Vec::from_iter(ids.iter().map(|id| self.names.of_node(id).unwrap_or_default()));
        let given: Vec<&str> = given.iter().map(String::as_str).collect();
        let named = Vec::from_iter(list.iter().map(|word| node_called(word.text, &ids, &given)));

        let mut taken: Vec<NodeId> = named.iter().flatten().copied().collect();
        let find = |(word, node): (&Word, Option<NodeId>)| match node {
            Some(node) => Ok(node),
            None if word.is("leader") => self.leader(word),
            None if word.is("follower") => {
                self.follower(word, &taken).inspect(|it| taken.push(*it))
            }
            None => Err(unknown_node(word, &ids, &given)),
        };
        list.iter().zip(named).map(find).collect()
    }

    /// The roles among some words, given the nodes that were found for them.
    pub fn castings(&self, list: &[Word], found: &[NodeId]) -> Vec<Casting> {
        let mut castings = Vec::new();
        for (word, &node) in list.iter().zip(found) {
            let role = match word {
                // A script may give a node such a name.
                _ if word.text.eq_ignore_ascii_case(&self.id(node)) => continue,
                _ if word.is("leader") => Role::Leader,
                _ if word.is("follower") => Role::Follower,
                _ => continue,
            };
            castings.push(Casting { line: word.line, role, node });
        }
        castings
    }

    /// Each node of one list with each of the other. A list that is empty or `any` matches all.
    pub fn pairs(&self, lists: [&[Word]; 2]) -> Result<Vec<[NodePattern; 2]>, Diagnostic> {
        if let Some(last) = lists.iter().find_map(|list| list.last())
            && lists[0].len().max(1).saturating_mul(lists[1].len().max(1)) > PAIRS_MAX
        {
            return Err(last.error(localized!(
                "A step names at most {PAIRS_MAX} pairs of nodes.",
                "一个步骤最多指定 {PAIRS_MAX} 对节点。"
            )));
        }
        let patterns = |list: &[Word]| match list {
            [] => Ok(vec![None]),
            [word] if word.is("any") => Ok(vec![None]),
            _ => self.find(list).map(|nodes| nodes.into_iter().map(Some).collect()),
        };
        let (ones, others) = (patterns(lists[0])?, patterns(lists[1])?);
        let pairs = ones.iter().flat_map(|one| others.iter().map(|other| [*one, *other]));
        // “from S1 S2 to S1 S2” means the messages between them.
        let is_single = ones.len() == 1 || others.len() == 1;
        Ok(pairs.filter(|[one, other]| is_single || one != other).collect())
    }

    fn leader(&self, word: &Word) -> Result<NodeId, Diagnostic> {
        leader(self.protocol, self.world).ok_or_else(|| {
            word.error(localized!(
                "No node leads at this step. Name a node, or put “wait until any leads” before it.",
                "执行这一步时没有领导者。请直接写节点名，或在前面加上“wait until any leads”。"
            ))
        })
    }

    fn follower(&self, word: &Word, taken: &[NodeId]) -> Result<NodeId, Diagnostic> {
        let role = self.cluster.nodes[self.leader(word)?.index()].role;
        let mut peers = self.cluster.nodes.iter().filter(|node| node.role == role).map(|it| it.id);
        let follows = |id: &NodeId| {
            let node = self.world.node(*id);
            node.is_up() && !node.paused && !self.leads(*id) && !taken.contains(id)
        };
        peers.find(follows).ok_or_else(|| {
            word.error(localized!("No running follower is left.", "没有其他正在运行的跟随者。"))
        })
    }
}

/// The node with this id or name. `given` has a writer's name, or nothing, for each of the `ids`.
fn node_called(word: &str, ids: &[&str], given: &[&str]) -> Option<NodeId> {
    let with_prime = word.replace(['\'', '’'], "′");
    let index =
        position(&with_prime, ids).or(position(word, given)).or(position(&with_prime, given));
    index.map(|index| NodeId(index as u16))
}

/// The word with which a step names a node: the writer's name if that is one word, or else the id.
pub fn word_for(id: String, names: &WriterNames) -> String {
    names.of_node(&id).filter(|name| is_one_word(name)).unwrap_or(id)
}

pub fn is_one_word(name: &str) -> bool {
    words(name).count() == 1
}

/// The sentence for a step that uses a name of several words.
pub fn write_id(id: &str, name: &str) -> LocalizedText {
    localized!(
        "Steps take only names of one word, so write “{id}” for “{name}”.",
        "步骤只接受一个词的名称，请把“{name}”写成“{id}”。"
    )
}

fn unknown_node(word: &Word, ids: &[&str], given: &[&str]) -> Diagnostic {
    let error = word.error(localized!("There is no node “{word}”.", "没有“{word}”这个节点。"));
    let has_word = |name: &&str| words(name).any(|it| bare_word(it) == bare_word(word.text));
    if let Some(index) = given.iter().position(has_word) {
        return error.and(write_id(ids[index], given[index]));
    }

    let role = error.clone().among(word.text, &["leader", "follower"]);
    if role.replacement.is_some() {
        return role;
    }
    let pairs = ids.iter().zip(given);
    let known = Vec::from_iter(pairs.map(|(id, name)| if is_one_word(name) { *name } else { *id }));
    match most_like(word.text, &[ids, &known].concat()) {
        Some(meant) => error.suggesting(meant),
        None => error.listing(&known),
    }
}

/// The messages that some words name.
#[derive(Clone, Copy)]
pub enum MessagePattern<'a> {
    Any,
    Kind(usize),
    /// Those whose label begins with the words, and the kind if the words begin with its name.
    Label(Word<'a>, Option<usize>),
}

impl<'a> MessagePattern<'a> {
    pub fn new(name: Option<Word<'a>>, cluster: &ClusterInfo) -> MessagePattern<'a> {
        let Some(name) = name.filter(|it| it.text != "message") else { return MessagePattern::Any };
        let kinds = kinds(cluster);
        let begun = || kinds.iter().position(|kind| begins_with(name.text, kind));
        match position(name.text, &kinds) {
            Some(kind) => MessagePattern::Kind(kind),
            None if name.is("message") => MessagePattern::Any,
            None => MessagePattern::Label(name, position(name.first().text, &kinds).or_else(begun)),
        }
    }

    pub fn matches(&self, protocol: &DynProtocol, message: &Message) -> bool {
        let is_kind = |kind| usize::from(protocol.message_kind(message)) == kind;
        match *self {
            MessagePattern::Any => true,
            MessagePattern::Kind(kind) => is_kind(kind),
            MessagePattern::Label(name, kind) => {
                let begins = |label: &str| begins_with(label, name.text);
                let is_drawn_so =
                    |naming| begins(&protocol.show_message(message, naming).label(Lang::En));
                let exported =
                    || protocol.cost_view().message_text(message, Naming::ForPrograms, Lang::En);
                // A step may name the kind before a script's label, which is drawn without it.
                let is_after_kind = || {
                    let words = protocol.script()?.message_words(message, Lang::En)?;
                    let whole = message.to_string();
                    Some(begins(&format!("{} {}", whole.split(' ').next()?, words.payload)))
                };
                kind.is_none_or(is_kind)
                    && (begins(&message.to_string())
                        || is_drawn_so(Naming::WithId)
                        || is_drawn_so(Naming::WithoutId)
                        || is_after_kind() == Some(true)
                        || exported().is_some_and(|label| begins(&label)))
            }
        }
    }

    /// The pattern of the whole kind.
    pub fn widened(self) -> MessagePattern<'a> {
        match self {
            MessagePattern::Label(_, Some(kind)) => MessagePattern::Kind(kind),
            other => other,
        }
    }

    /// The error of words that have matched no label, if they name no kind either.
    pub fn misspelling(&self, cluster: &ClusterInfo) -> Option<Diagnostic> {
        let MessagePattern::Label(name, None) = self else { return None };
        let name = name.first();
        let lack = localized!(
            "{} has no message “{name}”.",
            "{} 没有“{name}”这种消息。",
            cluster.protocol
        );
        let known = [kinds(cluster), vec!["message"]].concat();
        Some(name.error(lack).among(name.text, &known))
    }
}

fn kinds(cluster: &ClusterInfo) -> Vec<&'static str> {
    cluster.message_kinds.iter().map(|kind| kind.name).collect()
}
