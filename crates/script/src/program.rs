//! A script that has been read and checked. All names are looked up, so that running it needs no
//! text but for errors.

use std::sync::Arc;

use crate::appearance::Appearance;
use crate::error::TextRange;
use crate::faults::Tolerance;
use crate::parts::Part;
use crate::requests::RequestHandler;
pub use crate::tree::{PropertyKind, Storage};
use crate::value::{Node, Value};

/// The largest number of nodes in a script.
pub const NODES_MAX: usize = 40;
/// The largest number of properties.
pub(crate) const PROPERTIES_MAX: usize = 32;
/// The word of a request for which the script gives none.
pub const REQUEST_WORD: &str = "go";
/// What can be allowed in a search of every schedule, by the names that the explorer has for it.
pub const SEARCH_KEYS: &[&str] =
    &["lose", "duplicate", "crash", "torn", "restart", "disk", "pause", "cut", "timer"];
/// How often each of them can be allowed.
pub(crate) const SEARCH_COUNT_MAX: u32 = 100;
/// The longest duration of a timer, in ms: a week.
pub(crate) const TIMER_MS_MAX: i64 = 604_800_000;
/// The greatest number that a client can write to a register.
pub const WRITTEN_MAX: i64 = 9_999;

#[derive(Debug, Default)]
pub struct Program {
    pub text: Arc<str>,
    /// The comment that the script begins with.
    pub title: String,
    pub roles: Vec<Role>,
    pub nodes: Vec<Node>,
    /// The role of each node.
    pub role_of: Vec<u16>,
    pub messages: Vec<MessageKind>,
    pub properties: Vec<Property>,
    /// Every `sometimes`, as the invariant that its condition is never true.
    pub examples: Vec<Property>,
    /// Every `limit`: the state constraints of a search.
    pub limits: Vec<Property>,
    pub assumptions: Assumptions,
    pub appearance: Appearance,
    pub requests: Vec<Request>,
    pub exercise: Option<Exercise>,
    /// The faults and timers that a search of every schedule allows, such as `crash=1,timer=2`.
    pub search: Option<String>,
    /// Whether a reaction reads the node's clock.
    pub reads_clock: bool,
    /// Whether a property looks at what clients were told.
    pub reads_answers: bool,
    /// Whether the script has an `answer` statement.
    pub has_answer: bool,
    /// Each role with a kind of message that it sends.
    pub(super) sends: Vec<(u16, u16)>,
    pub(super) functions: Vec<Body>,
    /// The choices of every `either`.
    pub(super) branches: Vec<Branch>,
    pub remembered: Vec<Remembered>,
    /// The names of [`Program::remembered`].
    pub remembered_names: Vec<String>,
    /// The [`Property::range`] of every `eventually always`.
    pub lasting_goals: Vec<TextRange>,
    /// Every name that stands behind a dot.
    pub(super) members: Vec<Member>,
    pub(super) constants: Vec<(String, Value)>,
    /// The handlers and functions of all nodes, in the order of the text.
    pub(super) handlers: Vec<Handler>,
    /// The nodes that the script picks by name or by index, one bit each.
    pub(super) singled_out: u64,
    pub(super) skews_ms: Vec<(u16, i64)>,
    /// The items of all `tolerate` lines. They are empty if the script states no fault model.
    pub tolerances: Vec<Tolerance>,
    /// The items of the `search` line that name nodes, each after a comma: `,crash=1 of Worker`.
    pub targeted_faults: String,
    /// The keys of `search` and `tolerate` that repeat an earlier one.
    pub(super) repeated_keys: Vec<TextRange>,
}

/// What a script assumes about its network and clocks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Assumptions {
    /// `network ordered`: links are connections, as in TCP.
    pub ordered: bool,
    /// `network reliable`: lost messages are retransmitted, and duplicates are removed.
    pub reliable: bool,
    /// `network delay 0..10`: the shortest and the longest delay of a message.
    pub delay_ms: Option<(u64, u64)>,
    /// `drift 10%`, in thousandths.
    pub drift_permille: u32,
    /// `search untimed`: timers may fire at any moment.
    pub untimed: bool,
    /// `search until=2000`.
    pub until_ms: Option<u64>,
    /// `search partition=1`.
    pub partitions: u32,
    /// `search heal=0`. Without it, every cut heals.
    pub heals: Option<u32>,
    /// `writes reordered`: a forced write leaves lazy variables as they are on disk. `None` if the
    /// script says neither that nor `writes ordered`.
    pub reordered_writes: Option<bool>,
}

/// A handler or a function of a node.
#[derive(Debug)]
pub(super) struct Handler {
    pub role: u16,
    pub on: On,
    /// The place of its name.
    pub range: TextRange,
}

/// What makes a [`Handler`] run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum On {
    Start,
    Request,
    Read,
    Write,
    Message(u16),
    Timer(u16),
    Call(u16),
}

/// A script with a mistake to fix. Texts are in English and in Chinese.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exercise {
    pub question: [String; 2],
    /// Empty if there is none.
    pub hint: [String; 2],
    /// The place of the word `exercise`: what follows judges the solution, and is not shown.
    pub start: u32,
}

/// A kind of node, such as `Acceptor`, and what its nodes do.
#[derive(Debug, Default)]
pub struct Role {
    pub name: String,
    /// The first of its nodes, and how many there are.
    pub first: u16,
    pub count: u16,
    /// Whether it was declared with a number, so that its name is a list.
    pub is_list: bool,
    pub variables: Vec<Variable>,
    pub timers: Vec<Timer>,
    pub(super) on_start: Option<Body>,
    pub(super) on_request: Option<Body>,
    pub(super) requests: Vec<RequestHandler>,
    /// Whether its code has an `answer` statement.
    pub(super) has_answer: bool,
    /// Whether its named requests may overlap.
    pub(super) is_concurrent: bool,
    pub(super) on_read: Option<Body>,
    pub(super) on_write: Option<Body>,
    /// By kind of message.
    pub(super) on_message: Vec<Option<Body>>,
    pub badge: Option<Formula>,
    pub caption: Option<Formula>,
    /// Whether the node is drawn as a leader.
    pub leads: Option<Formula>,
    /// The bar on the node's lane.
    pub holding: Option<Formula>,
    /// The variable with the name of each of [`Program::members`].
    pub(super) variable_of: Vec<Option<u16>>,
}

#[derive(Debug)]
pub struct Variable {
    pub name: String,
    pub storage: Storage,
    pub(super) first: Formula,
}

#[derive(Debug)]
pub struct Timer {
    pub name: String,
    /// Whether it starts itself again.
    pub repeats: bool,
    /// Whether it is declared as `background`.
    pub is_background: bool,
    /// Whether `span.min` is a reading that the clock has to pass, and not a duration.
    pub(super) is_deadline: bool,
    /// The longest of its durations that are known before the run.
    pub(super) longest_ms: u64,
    pub(super) span: Span<Formula>,
    pub(super) body: Body,
}

/// A duration in milliseconds, or the least and the greatest.
#[derive(Debug)]
pub struct Span<T> {
    pub min: T,
    pub max: Option<T>,
}

#[derive(Debug)]
pub struct MessageKind {
    pub name: String,
    /// The names of what it carries, by the first reaction to it.
    pub parameters: Vec<String>,
}

#[derive(Debug)]
pub struct Property {
    pub kind: PropertyKind,
    /// The part of the text before the dash, by which searches know it.
    pub name: String,
    pub text: String,
    pub range: TextRange,
    pub condition: Formula,
}

/// A value that is computed again after each step of a run.
#[derive(Debug)]
pub struct Remembered {
    pub first: Formula,
    pub next: Formula,
}

/// An expression outside of all bodies, and the room that is needed for the items of its functions.
#[derive(Debug)]
pub struct Formula {
    pub value: Expr,
    pub locals: u16,
}

/// What a client asks for, from `ask`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    pub at_ms: u64,
    pub node: Node,
    /// Letters a–z and digits, at most 12: `read` and `write3` for a client of a register.
    pub word: String,
}

/// The statements of a reaction or function.
#[derive(Debug, Default)]
pub struct Body {
    pub parameters: u16,
    /// The room for parameters and everything that is declared in it.
    pub locals: u16,
    pub statements: Vec<Statement>,
}

#[derive(Debug)]
pub struct Branch {
    pub name: String,
    /// Its parameters are all that the reaction knew when it came to the choice.
    pub body: Body,
}

#[derive(Debug)]
pub struct Member {
    pub name: Arc<str>,
    pub part: Option<Part>,
    /// Whether the script writes the name as the key of a map.
    pub is_key: bool,
}

#[derive(Debug)]
pub struct Statement {
    pub range: TextRange,
    pub kind: StatementKind,
}

#[derive(Debug)]
pub enum StatementKind {
    Let(u16, Expr),
    Change {
        place: Place,
        change: Change,
        value: Expr,
    },
    If {
        condition: Expr,
        then: Vec<Statement>,
        otherwise: Vec<Statement>,
    },
    For {
        item: u16,
        list: Expr,
        body: Vec<Statement>,
    },
    Return(Option<Expr>),
    /// Without `to` it goes to the sender.
    Send {
        message: u16,
        arguments: Vec<Expr>,
        to: Option<Expr>,
    },
    Answer(Expr),
    Note(Expr),
    Start(u16, Option<Span<Expr>>),
    Stop(u16),
    Choose(Vec<u16>),
    Call(Expr),
}

/// Something that can be changed: a variable, or a part of what it holds.
#[derive(Debug)]
pub struct Place {
    pub range: TextRange,
    pub root: Root,
    pub keys: Vec<Expr>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Root {
    Local(u16),
    Variable(u16),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    Set,
    /// `+=`
    Plus,
    /// `-=`
    Minus,
    Push,
    Add,
    Remove,
}

#[derive(Debug)]
pub struct Expr {
    pub range: TextRange,
    pub kind: ExprKind,
}

#[derive(Debug)]
pub enum ExprKind {
    Constant(Value),
    Local(u16),
    Variable(u16),
    Remembered(u16),
    Me,
    Sender,
    Clock,
    /// The other nodes of the same role.
    Others,
    /// What clients were told, by whom.
    Answers,
    List(Vec<Expr>),
    Set(Vec<Expr>),
    Map(Vec<(Expr, Expr)>),
    Not(Box<Expr>),
    Negate(Box<Expr>),
    Operation(Operator, Box<Expr>, Box<Expr>),
    And(Box<Expr>, Box<Expr>),
    Or(Box<Expr>, Box<Expr>),
    /// `a ?? b`: b if a is none
    Default(Box<Expr>, Box<Expr>),
    Conditional(Box<[Expr; 3]>),
    Index(Box<Expr>, Box<Expr>),
    /// `value.name`, with an index into `Program::members`
    Member(Box<Expr>, u16),
    /// `value.has(x)` and the like
    Method(Box<Expr>, Part, Box<Expr>),
    /// `value.filter(x => …)` and the like, with the place of the item
    Each {
        of: Box<Expr>,
        part: Part,
        item: u16,
        value: Box<Expr>,
    },
    Call(u16, Vec<Expr>),
    Max(Vec<Expr>),
    Min(Vec<Expr>),
    Majority(Box<Expr>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operator {
    Equal,
    Unequal,
    Less,
    Greater,
    LessOrEqual,
    GreaterOrEqual,
    Plus,
    Minus,
    Times,
    Divided,
    Modulo,
}

impl Operator {
    pub const ALL: &[(&str, Operator)] = &[
        ("==", Operator::Equal),
        ("!=", Operator::Unequal),
        ("<", Operator::Less),
        (">", Operator::Greater),
        ("<=", Operator::LessOrEqual),
        (">=", Operator::GreaterOrEqual),
        ("+", Operator::Plus),
        ("-", Operator::Minus),
        ("*", Operator::Times),
        ("/", Operator::Divided),
        ("%", Operator::Modulo),
    ];

    pub(crate) fn compares(self) -> bool {
        use Operator::{Divided, Minus, Modulo, Plus, Times};
        !matches!(self, Plus | Minus | Times | Divided | Modulo)
    }

    pub fn sign(self) -> &'static str {
        Operator::ALL.iter().find(|(_, known)| *known == self).map_or("", |(sign, _)| sign)
    }
}

impl Expr {
    /// The expressions that it consists of, in the order of the text.
    pub(crate) fn operands(&self) -> Vec<&Expr> {
        use ExprKind::*;
        match &self.kind {
            Not(of) | Negate(of) | Member(of, _) | Majority(of) => vec![of],
            Operation(_, left, right)
            | And(left, right)
            | Or(left, right)
            | Default(left, right)
            | Index(left, right)
            | Method(left, _, right)
            | Each { of: left, value: right, .. } => vec![left, right],
            Conditional(parts) => parts.iter().collect(),
            List(items) | Set(items) | Call(_, items) | Max(items) | Min(items) => {
                items.iter().collect()
            }
            Map(entries) => entries.iter().flat_map(|(key, value)| [key, value]).collect(),
            _ => Vec::new(),
        }
    }
}

impl Role {
    /// Whether its nodes read or write a register, so that their answers are judged.
    pub fn is_client(&self) -> bool {
        self.on_read.is_some() || self.on_write.is_some()
    }

    /// Whether clients can ask its nodes for anything.
    pub fn takes_words(&self) -> bool {
        self.on_request.is_some() || !self.requests.is_empty()
    }

    pub fn can_read(&self) -> bool {
        self.on_read.is_some()
    }

    pub fn can_write(&self) -> bool {
        self.on_write.is_some()
    }
}

impl Program {
    /// The role of a node of this program.
    pub fn role(&self, node: u16) -> &Role {
        &self.roles[usize::from(self.role_of[usize::from(node)])]
    }

    pub fn node(&self, id: u16) -> Node {
        self.nodes[usize::from(id)]
    }

    /// Whether the property is an `eventually always`.
    pub fn is_lasting_goal(&self, property: &Property) -> bool {
        self.lasting_goals.contains(&property.range)
    }

    /// How far a node's clock is ahead by `skew`.
    pub fn skew_ms(&self, node: u16) -> i64 {
        self.skews_ms.iter().find(|(of, _)| *of == node).map_or(0, |(_, ms)| *ms)
    }

    /// The built-in part that a name behind a dot stands for, unless a variable or a key has it.
    pub(crate) fn part_of(&self, member: u16) -> Option<Part> {
        let index = usize::from(member);
        let is_variable = self.roles.iter().any(|role| role.variable_of[index].is_some());
        if is_variable || self.members[index].is_key { None } else { self.members[index].part }
    }

    /// The expression of a function that does nothing but return it.
    pub(crate) fn returned_by(&self, function: u16) -> Option<&Expr> {
        match &self.functions[usize::from(function)].statements[..] {
            [Statement { kind: StatementKind::Return(value), .. }] => value.as_ref(),
            _ => None,
        }
    }

    /// The nodes of a role.
    pub fn nodes_of(&self, role: &Role) -> &[Node] {
        &self.nodes[usize::from(role.first)..usize::from(role.first + role.count)]
    }

    /// The names of the choices of every `either`.
    pub fn branch_names(&self) -> impl Iterator<Item = &str> {
        self.branches.iter().map(|branch| branch.name.as_str())
    }

    /// Whether a node has a reaction to a kind of message.
    pub fn reacts_to(&self, node: u16, message: u16) -> bool {
        self.role(node).on_message[usize::from(message)].is_some()
    }

    /// Whether nodes of the first role send messages to which those of the second react.
    pub fn talks_to(&self, from: usize, to: usize) -> bool {
        let reacts = |kind: u16| self.roles[to].on_message[usize::from(kind)].is_some();
        self.sends.iter().any(|(role, kind)| usize::from(*role) == from && reacts(*kind))
    }

    /// Whether clients can ask a node for something.
    pub fn takes_requests(&self, node: u16) -> bool {
        self.role(node).takes_words() || self.role(node).is_client()
    }

    /// Whether a reaction or a property looks at a clock.
    pub fn uses_clocks(&self) -> bool {
        let mut members = 0..self.members.len() as u16;
        self.reads_clock || members.any(|member| self.part_of(member) == Some(Part::Clock))
    }

    /// Whether any node declares a timer.
    pub fn has_timers(&self) -> bool {
        self.roles.iter().any(|role| !role.timers.is_empty())
    }

    /// The place of the first handler of requests, if the script has one but no `ask`.
    pub fn unasked(&self) -> Option<TextRange> {
        let takes_requests = |one: &&Handler| matches!(one.on, On::Request | On::Read | On::Write);
        let first = self.handlers.iter().find(takes_requests)?;
        self.requests.is_empty().then_some(first.range)
    }

    /// Whether some node looks at the word of a request.
    pub fn reads_requests(&self) -> bool {
        let mut reactions = self.roles.iter().filter_map(|role| role.on_request.as_ref());
        reactions.any(|reaction| reaction.parameters > 0)
    }
}
