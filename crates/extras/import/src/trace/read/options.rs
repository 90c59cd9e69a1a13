//! What a reader has to decide about a trace, and the user's overrides of those decisions.

use splitbrain_base::lang::StaticText;

use crate::interface::Control;

/// The value that turns a setting off: no host field, no timestamps, no arrows.
pub const NONE: &str = "none";
/// The value of `host` that takes the name of the event's file.
pub const FROM_FILE: &str = "@file";
/// The value of `host` that takes the sender of the event's message, or its receiver if the event
/// is a receive.
pub const FROM_MESSAGE: &str = "@message";
/// The value of `host` that gives each variable of a counterexample a lane.
pub const FROM_VARIABLE: &str = "@variable";
/// The value of `time`, `sender` or `receiver` that searches the event's text.
pub const FROM_TEXT: &str = "@text";

/// What the page calls [`FROM_MESSAGE`].
pub const FROM_MESSAGE_LABEL: StaticText = StaticText::new("sender or receiver", "发送方或接收方");
/// What the page calls [`FROM_TEXT`].
pub const FROM_TEXT_LABEL: StaticText = StaticText::new("found in the text", "从文本中提取");

/// The regular expression that parses a log.
pub const PATTERN: Control = Control::new("pattern", "Expression", "表达式");
/// The setting `host` of a counterexample.
pub const LANES: Control = Control::new("host", "Lanes from", "泳道所用变量");

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Setting {
    Format,
    Host,
    Text,
    Clock,
    Time,
    TimeUnit,
    DateOrder,
    Zone,
    Sender,
    Receiver,
    /// The fields that are equal in a send and its receive.
    MatchBy,
    /// The actions of a counterexample that receive messages.
    ReceivedBy,
    /// Whether spans are moved to correct clock skew.
    Skew,
}

impl Setting {
    pub const ALL: &[Setting] = &[
        Setting::Format,
        Setting::Host,
        Setting::Text,
        Setting::Clock,
        Setting::Time,
        Setting::TimeUnit,
        Setting::DateOrder,
        Setting::Zone,
        Setting::Sender,
        Setting::Receiver,
        Setting::MatchBy,
        Setting::ReceivedBy,
        Setting::Skew,
    ];

    /// The names of the settings, in the order of [`Setting::ALL`].
    pub(crate) const NAMES: &[&str] = &[
        "format",
        "host",
        "text",
        "clock",
        "time",
        "time-unit",
        "date-order",
        "zone",
        "sender",
        "receiver",
        "match-by",
        "received-by",
        "skew",
    ];

    /// The name of the flag, which is also the key in links and JSON.
    pub fn name(self) -> &'static str {
        Setting::NAMES[self as usize]
    }

    pub(crate) fn control(self) -> Control {
        Control { name: self.name(), label: self.label() }
    }

    pub fn label(self) -> StaticText {
        match self {
            Setting::Format => StaticText::new("Format", "格式"),
            Setting::Host => StaticText::new("Host", "主机"),
            Setting::Text => StaticText::new("Text", "文本"),
            Setting::Clock => StaticText::new("Vector clock", "向量时钟"),
            Setting::Time => StaticText::new("Time", "时间"),
            Setting::TimeUnit => StaticText::new("Time unit", "时间单位"),
            Setting::DateOrder => StaticText::new("Date order", "日期顺序"),
            Setting::Zone => StaticText::new("Time zone", "时区"),
            Setting::Sender => StaticText::new("Sender", "发送方"),
            Setting::Receiver => StaticText::new("Receiver", "接收方"),
            Setting::MatchBy => StaticText::new("Match by", "消息匹配字段"),
            Setting::ReceivedBy => StaticText::new("Receiving actions", "接收消息的动作"),
            Setting::Skew => StaticText::new("Clock skew", "时钟偏差"),
        }
    }
}

/// The settings that the user chose. Readers detect the rest.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Options([Option<String>; Setting::ALL.len()]);

impl Options {
    pub fn get(&self, setting: Setting) -> Option<&str> {
        self.0[setting as usize].as_deref()
    }

    /// Overrides a setting. An empty value leaves it to the reader again.
    pub fn with(mut self, setting: Setting, value: &str) -> Options {
        self.0[setting as usize] = Some(value.trim().to_string()).filter(|value| !value.is_empty());
        self
    }

    pub fn iter(&self) -> impl Iterator<Item = (Setting, &str)> {
        Setting::ALL.iter().filter_map(|setting| Some((*setting, self.get(*setting)?)))
    }
}
