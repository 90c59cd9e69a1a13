//! How messages name an option: by its flag on the command line, and by its label in the page.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;

/// An option of a reader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Control {
    /// The flag without its dashes.
    pub name: &'static str,
    pub label: StaticText,
}

impl Control {
    pub(crate) const fn new(name: &'static str, en: &'static str, zh: &'static str) -> Control {
        Control { name, label: StaticText::new(en, zh) }
    }
}

/// The program that shows a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Interface {
    #[default]
    CommandLine,
    Page,
}

impl Interface {
    /// Names an option: `--order`, or `“Order”`.
    pub(crate) fn name(self, Control { name, label }: Control) -> LocalizedText {
        match self {
            Interface::CommandLine => LocalizedText::same(format!("--{name}")),
            Interface::Page => localized!("“{}”", "“{}”", label),
        }
    }

    /// Names an option with a value: `--order lines`, or `“Order”: lines`.
    pub(crate) fn with(self, control: Control, value: &str) -> LocalizedText {
        let name = self.name(control);
        match self {
            Interface::CommandLine => localized!("{} {value}", "{} {value}", name),
            Interface::Page => localized!("{}: {value}", "{}：{value}", name),
        }
    }

    /// Asks for a value: `pass --order lines`, or `set “Order” to lines`.
    pub(crate) fn set(self, control: Control, value: &str) -> LocalizedText {
        let name = self.name(control);
        match self {
            Interface::CommandLine => localized!("pass {} {value}", "使用 {} {value}", name),
            Interface::Page => localized!("set {} to {value}", "将{}设为 {value}", name),
        }
    }

    /// [`Interface::set`] for a second choice, in which the command line does not repeat its verb.
    pub(crate) fn or_set(self, control: Control, value: &str) -> LocalizedText {
        match self {
            Interface::CommandLine => localized!("{}", "使用 {}", self.with(control, value)),
            Interface::Page => self.set(control, value),
        }
    }
}
