//! The syntax tree of a script, as it is written. Names are not looked up yet.

use crate::error::TextRange;
use crate::faults::FaultKind;

/// A name with its place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Name<'a> {
    pub text: &'a str,
    pub range: TextRange,
}

/// A declaration outside of all nodes.
#[derive(Debug)]
pub enum Declaration<'a> {
    Node(NodeKind<'a>),
    Constants(Vec<Binding<'a>>),
    Function(Function<'a>),
    Property(Property<'a>),
    /// `sometimes "name": condition`
    Example(Property<'a>),
    /// `limit "name": condition`
    Limit(Property<'a>),
    /// `remember name = first: next`
    Remember {
        name: Name<'a>,
        first: Expr<'a>,
        next: Expr<'a>,
    },
    Ask(Vec<Ask<'a>>),
    /// `exercise "question"`. Nobody who solves it sees what follows.
    Exercise {
        range: TextRange,
        question: Translated<'a>,
    },
    Hint {
        range: TextRange,
        text: Translated<'a>,
    },
    /// `search crash=1 of Worker or S1, timer=2, untimed`. Each `of` and `or` is an item, too.
    Search {
        range: TextRange,
        budget: Vec<(Name<'a>, Option<Expr<'a>>)>,
    },
    /// `network ordered, delay 0..10` or `drift 10%`
    Assumptions(Vec<Assumption<'a>>),
    /// `skew S1 40, S2 -40`
    Skews(Vec<(Name<'a>, Expr<'a>)>),
    /// `tolerate crash 1 of Broker, lose`
    Tolerances(Vec<Tolerance<'a>>),
    /// `table "title": rows`
    Table(Property<'a>),
    /// `draw Get, Put as request "text"`, with an index into the shapes, a text, or both
    Draw {
        names: Vec<Name<'a>>,
        shape: Option<usize>,
        text: Option<Template<'a>>,
    },
    /// `ending "text"`
    Ending(Template<'a>),
    /// `quorum Replica, 2`
    Quorum {
        voters: Expr<'a>,
        size: Expr<'a>,
    },
    /// `judge "serializable", "snapshot-isolation"`
    Judge(Vec<Name<'a>>),
    /// `chinese {"text": "translation"}`
    Chinese(Expr<'a>),
    /// `transactions {request: steps}`
    Transactions(Expr<'a>),
}

#[derive(Debug)]
pub struct Assumption<'a> {
    /// The place of its first word.
    pub range: TextRange,
    pub kind: AssumptionKind<'a>,
}

#[derive(Debug)]
pub enum AssumptionKind<'a> {
    /// `ordered` or `ordered if condition`
    Ordered(Option<Expr<'a>>),
    /// `reliable` or `reliable if condition`
    Reliable(Option<Expr<'a>>),
    /// `delay min..max`
    Delay { min: Expr<'a>, max: Expr<'a> },
    /// `drift percent.tenths%`
    Drift { percent: Expr<'a>, tenths: u32 },
    /// `writes ordered` or `writes reordered`
    Writes { reordered: bool },
}

/// `fault most of Role`
#[derive(Debug)]
pub struct Tolerance<'a> {
    pub range: TextRange,
    pub fault: FaultKind,
    pub most: Option<Expr<'a>>,
    pub role: Option<Name<'a>>,
}

/// `"{n} lost {m.word}"`
#[derive(Debug)]
pub struct Template<'a> {
    pub text: &'a str,
    pub range: TextRange,
    /// Each expression after its source, which has the braces.
    pub holes: Vec<(&'a str, Expr<'a>)>,
}

/// A text in English, and behind it in Chinese if there is one.
#[derive(Clone, Copy, Debug)]
pub struct Translated<'a> {
    pub en: &'a str,
    pub zh: Option<&'a str>,
}

/// `node Name * count { … }`
#[derive(Debug)]
pub struct NodeKind<'a> {
    pub name: Name<'a>,
    pub count: Option<Expr<'a>>,
    pub members: Vec<Member<'a>>,
}

/// A declaration inside of a node.
#[derive(Debug)]
pub enum Member<'a> {
    Variables(Storage, Vec<Binding<'a>>),
    Reaction(Reaction<'a>),
    Request(Request<'a>),
    Timer(Timer<'a>),
    /// `concurrent requests`
    Concurrent(TextRange),
    Function(Function<'a>),
    Look {
        of: Look,
        range: TextRange,
        value: Expr<'a>,
    },
}

/// Where a variable is kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Storage {
    Memory,
    /// On disk before anything leaves the node.
    Disk,
    /// On disk some time later.
    LazyDisk,
}

/// The part of a node's picture that an expression decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    Badge,
    Caption,
    Leads,
    Holding,
}

/// `name = value`
#[derive(Debug)]
pub struct Binding<'a> {
    pub name: Name<'a>,
    pub value: Expr<'a>,
    pub rule: Option<Rule<'a>>,
}

/// What a `rule` has beyond a constant.
#[derive(Debug)]
pub struct Rule<'a> {
    pub text: &'a str,
    /// The list after `of`.
    pub values: Option<Expr<'a>>,
}

/// `on Message(parameters) from sender { … }`, `on start { … }`,
/// `on request(word) { … }`, `on read { … }` or `on write(value) { … }`
#[derive(Debug)]
pub struct Reaction<'a> {
    pub to: Name<'a>,
    pub parameters: Vec<Name<'a>>,
    pub sender: Option<Name<'a>>,
    pub body: Vec<Statement<'a>>,
}

/// `on request name(parameters) "label" { … }`, which has a name, a label or a typed parameter
#[derive(Debug)]
pub struct Request<'a> {
    /// The place of the word `request` and the name.
    pub range: TextRange,
    pub name: Option<Name<'a>>,
    pub parameters: Vec<(Name<'a>, ParameterType<'a>)>,
    pub label: Option<Template<'a>>,
    pub body: Vec<Statement<'a>>,
}

#[derive(Debug)]
pub enum ParameterType<'a> {
    /// `name` or `name: word`
    Word,
    /// `name: number`
    Number,
    /// `name in list`
    Choice(Expr<'a>),
}

/// `timer name(min..max) { … }`, or `every` for one that starts itself again
#[derive(Debug)]
pub struct Timer<'a> {
    pub name: Name<'a>,
    pub repeats: bool,
    pub is_background: bool,
    /// `timer name until reading`, with the reading as `span.min`
    pub is_deadline: bool,
    pub span: Span<'a>,
    pub body: Vec<Statement<'a>>,
}

/// `min..max` or one duration, in milliseconds
#[derive(Debug)]
pub struct Span<'a> {
    pub min: Expr<'a>,
    pub max: Option<Expr<'a>>,
}

/// `fn name(parameters) { … }`
#[derive(Debug)]
pub struct Function<'a> {
    pub name: Name<'a>,
    pub parameters: Vec<Name<'a>>,
    pub body: Vec<Statement<'a>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PropertyKind {
    /// True after every step.
    Always,
    /// Once it is something, it never changes.
    Final,
    /// True in the end.
    Eventually,
}

/// `always "name": condition`
#[derive(Debug)]
pub struct Property<'a> {
    pub kind: PropertyKind,
    /// `eventually always`
    pub is_lasting: bool,
    pub name: &'a str,
    pub range: TextRange,
    pub condition: Expr<'a>,
    /// `else "text"`
    pub otherwise: Option<Template<'a>>,
}

/// `ask node "word" at time`, `ask node name(arguments)`, `ask node read` or `ask node write 3`
#[derive(Debug)]
pub struct Ask<'a> {
    pub node: Name<'a>,
    /// `read` or `write`
    pub access: Option<Name<'a>>,
    pub word: Option<Name<'a>>,
    /// A named request with its arguments.
    pub call: Option<(Name<'a>, Vec<Expr<'a>>)>,
    pub at_ms: Option<Name<'a>>,
}

#[derive(Debug)]
pub struct Statement<'a> {
    pub range: TextRange,
    pub kind: StatementKind<'a>,
}

#[derive(Debug)]
pub enum StatementKind<'a> {
    Let(Vec<Binding<'a>>),
    Assign {
        place: Expr<'a>,
        sign: &'a str,
        value: Expr<'a>,
    },
    If {
        condition: Expr<'a>,
        then: Vec<Statement<'a>>,
        otherwise: Vec<Statement<'a>>,
    },
    For {
        item: Name<'a>,
        list: Expr<'a>,
        body: Vec<Statement<'a>>,
    },
    Return(Option<Expr<'a>>),
    /// Without `to` it is a reply to the sender.
    Send {
        message: Name<'a>,
        arguments: Vec<Expr<'a>>,
        to: Option<Expr<'a>>,
    },
    Answer(Expr<'a>),
    Refuse(Expr<'a>),
    Note(Expr<'a>),
    /// `note text as cut(name)` or `history begin(name)`, with an index into the verbs, and the
    /// subject and the arguments of a `Tagged`
    Tagged {
        verb: usize,
        values: Vec<Expr<'a>>,
    },
    Start {
        timer: Name<'a>,
        span: Option<Span<'a>>,
    },
    Stop(Name<'a>),
    Either(Vec<Branch<'a>>),
    /// `choose item in list { … }`, with a branch that has the item's name
    Choose {
        item: Name<'a>,
        list: Expr<'a>,
        branch: Branch<'a>,
    },
    /// An expression for its effect: a call or a change such as `list.push(1)`.
    Expression(Expr<'a>),
}

/// `"name" { … }` behind `either` or `or`
#[derive(Debug)]
pub struct Branch<'a> {
    pub name: &'a str,
    pub body: Vec<Statement<'a>>,
}

#[derive(Debug)]
pub struct Expr<'a> {
    pub range: TextRange,
    pub kind: ExprKind<'a>,
}

#[derive(Debug)]
pub enum ExprKind<'a> {
    Number(i64),
    Text(&'a str),
    Name(&'a str),
    List(Vec<Expr<'a>>),
    Map(Vec<(Expr<'a>, Expr<'a>)>),
    /// `!x` or `-x`
    Unary(&'a str, Box<Expr<'a>>),
    Binary(&'a str, Box<Expr<'a>>, Box<Expr<'a>>),
    /// `condition ? then : otherwise`
    Conditional(Box<[Expr<'a>; 3]>),
    Index(Box<Expr<'a>>, Box<Expr<'a>>),
    /// `value.name`
    Member(Box<Expr<'a>>, Name<'a>),
    /// `value.name(arguments)`
    Method(Box<Expr<'a>>, Name<'a>, Vec<Expr<'a>>),
    /// `name(arguments)`
    Call(Name<'a>, Vec<Expr<'a>>),
    /// `item => value`, which only methods take
    Lambda(Name<'a>, Box<Expr<'a>>),
}
