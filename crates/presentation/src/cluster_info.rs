//! The fixed part of a run: nodes, kinds of messages, rules and properties with their texts.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_sim::params::{ParamSpec, Params};
use splitbrain_sim::protocol::{NodeId, Property};

use crate::narration::markers;
use crate::request_form::RequestForm;

/// The part of a run that never changes, with its texts.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClusterInfo {
    /// In a run, the protocol's nodes are followed by the twins that its faults create.
    pub nodes: Vec<ClusterNode>,
    /// Pairs of nodes that exchange messages, for the lines of the picture.
    pub links: Vec<(NodeId, NodeId)>,
    pub message_kinds: Vec<MessageKind>,
    pub params: Vec<ParamText>,
    /// Safety properties come first, the liveness goal last.
    pub properties: Vec<PropertyText>,
    /// The protocol's name, and the simplifications of the model, one sentence each.
    pub protocol: StaticText,
    pub caveats: Vec<StaticText>,
    /// Nodes that accept requests, and the kinds of requests.
    pub askable: Vec<NodeId>,
    pub requests: Vec<RequestForm>,
    /// The translations of the labels of state rows.
    pub state_labels: &'static [StaticText],
    pub unit: Unit,
}

// With this, `Rc` compares pointers first. Views compare a cluster with itself in every frame.
impl Eq for ClusterInfo {}

impl ClusterInfo {
    /// The index of a property in `properties`.
    pub fn index_of(&self, property: Property) -> Option<usize> {
        self.properties.iter().position(|known| known.property == property)
    }

    /// The rules that these parameters break.
    pub fn rules_off<'a>(&'a self, params: &Params) -> impl Iterator<Item = &'a ParamText> {
        let rules = self.params.iter().filter(|param| param.spec.is_rule);
        rules.filter(|rule| rule.is_off(params.get(&rule.spec)))
    }

    /// Whether messages are coloured by their term, as in a replicated log.
    pub fn has_terms(&self) -> bool {
        self.message_kinds.iter().any(|kind| kind.term_word.is_some())
    }

    /// The translation of a state row's label, or the label itself if there is none.
    pub fn state_label(&self, label: &'static str) -> StaticText {
        let known = self.state_labels.iter().find(|known| known.en == label);
        known.copied().unwrap_or(StaticText::same(label))
    }
}

/// The simulated milliseconds as which one step of an imported trace is drawn and played.
pub const STEP_WORTH_MS: u32 = 16;

/// The unit of a run's times.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Unit {
    /// Simulated milliseconds.
    #[default]
    Ms,
    /// Steps of an imported trace, which has no clock. Each step counts as one millisecond.
    Steps,
    /// The timestamps of an imported trace, in its own unit. One unit is stored as one millisecond.
    Own {
        /// The unit's symbol, appended to a formatted time.
        suffix: &'static str,
        /// A thousand times what [`Unit::worth`] returns.
        worth: u32,
    },
}

impl Unit {
    /// The unit's symbol, appended to a formatted time.
    pub const fn suffix(self) -> &'static str {
        match self {
            Unit::Ms => " ms",
            Unit::Steps => "",
            Unit::Own { suffix, .. } => suffix,
        }
    }

    /// Whether these are the times of an imported trace.
    pub const fn is_imported(self) -> bool {
        !matches!(self, Unit::Ms)
    }

    /// The simulated milliseconds as which one unit is drawn and played.
    pub const fn worth(self) -> f64 {
        match self {
            Unit::Ms => 1.0,
            Unit::Steps => STEP_WORTH_MS as f64,
            Unit::Own { worth, .. } => worth as f64 / 1_000.0,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ClusterNode {
    pub id: NodeId,
    /// The short name in the node's circle, for instance `P1`.
    pub name: String,
    pub role: StaticText,
    pub hue: Hue,
    /// The position in the picture; both coordinates are from 0 to 1.
    pub place: (f32, f32),
}

/// A kind of message: its name in the protocol's own English, its colour and its glyph.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageKind {
    pub name: &'static str,
    /// The Chinese label; empty to keep the English name, which readers know from the paper.
    pub name_zh: &'static str,
    /// A description of what such a message says; may be empty.
    pub meaning: StaticText,
    pub hue: Hue,
    /// The protocol's word for a term. If set, messages are coloured by their term instead of
    /// `hue`.
    pub term_word: Option<&'static StaticText>,
    pub glyph: Glyph,
    /// Whether such messages are background traffic, such as heartbeats. A story skips periods that
    /// have no other messages.
    pub is_background: bool,
}

impl MessageKind {
    pub const fn new(name: &'static str, hue: Hue, glyph: Glyph) -> MessageKind {
        let meaning = StaticText::new("", "");
        MessageKind {
            name,
            name_zh: "",
            meaning,
            hue,
            term_word: None,
            glyph,
            is_background: false,
        }
    }

    /// A kind whose messages have the colour of their term, ballot or view.
    pub const fn of_term(
        name: &'static str,
        word: &'static StaticText,
        glyph: Glyph,
    ) -> MessageKind {
        MessageKind { term_word: Some(word), ..MessageKind::new(name, Hue::Ink, glyph) }
    }

    /// The same kind with a Chinese name.
    pub const fn called(self, name_zh: &'static str) -> MessageKind {
        MessageKind { name_zh, ..self }
    }

    /// The same kind with a description of what its messages say.
    pub const fn saying(self, en: &'static str, zh: &'static str) -> MessageKind {
        MessageKind { meaning: StaticText::new(en, zh), ..self }
    }

    pub const fn background(self) -> MessageKind {
        MessageKind { is_background: true, ..self }
    }
}

/// Colours of the Okabe–Ito palette. The style sheet defines each of them per theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hue {
    Blue,
    Sky,
    Green,
    Orange,
    Red,
    Pink,
    Ink,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Glyph {
    Disc,
    Square,
    Diamond,
    Triangle,
    Ring,
}

/// A property with its text, for instance `Agreement — one value chosen`. The text begins with the
/// title.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PropertyText {
    pub property: Property,
    pub text: StaticText,
}

impl PropertyText {
    /// The name that readers see. Programs know the property by [`Property::name`].
    pub fn title(&self, lang: Lang) -> &'static str {
        self.text.name(lang)
    }

    /// Whether `name` is the property's name or its English title, in any case.
    pub fn is_called(&self, name: &str) -> bool {
        [self.property.name, self.title(Lang::En)]
            .iter()
            .any(|known| known.eq_ignore_ascii_case(name))
    }
}

/// A parameter with its texts. `values` are the choices to offer.
#[derive(Clone, Debug, PartialEq)]
pub struct ParamText {
    pub spec: ParamSpec,
    pub title: StaticText,
    pub meaning: StaticText,
    pub values: Vec<(&'static str, StaticText)>,
}

impl ParamText {
    /// Whether `value` breaks the rule. Only the default keeps it, and values whose English text
    /// begins with `on: `.
    pub fn is_off(&self, value: &str) -> bool {
        let is_marked =
            self.values.iter().any(|(known, text)| *known == value && markers::keeps_rule(*text));
        value != self.spec.default && !is_marked
    }

    /// Whether the rule has two values, and so is on or off. Any other rule is told by its value.
    pub fn is_switch(&self) -> bool {
        self.values.len() == 2
    }
}

/// The UI control for a parameter, which may depend on the values of the other parameters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ParamControl {
    /// A switch if it is a rule, else a field or a list.
    #[default]
    Usual,
    /// A list, although it is a rule: its values are alternatives, not on and off.
    List,
    /// No control, because the parameter has no effect.
    Unused,
}
