//! Why a level of isolation is broken, in sentences.

use splitbrain_base::lang::LocalizedText;
use splitbrain_judge::transactions::verdict::{Dependency, Reason, Violation};

/// Puts the violations of one history into words.
pub struct Explainer<'a> {
    /// The names of transactions and of keys, by their places.
    names: Vec<LocalizedText>,
    keys: Vec<String>,
    /// The text of a version.
    version: &'a dyn Fn(i64) -> String,
}

/// The former name of [`Explainer`].
#[deprecated(note = "renamed to `Explainer`")]
pub type Teller<'a> = Explainer<'a>;

impl<'a> Explainer<'a> {
    pub fn new(
        names: Vec<LocalizedText>,
        keys: Vec<String>,
        version: &'a dyn Fn(i64) -> String,
    ) -> Explainer<'a> {
        Explainer { names, keys, version }
    }

    fn name(&self, at: usize) -> LocalizedText {
        self.names[at].clone()
    }

    fn key(&self, key: u32) -> &str {
        self.keys.get(key as usize).map_or("", String::as_str)
    }

    fn value(&self, version: i64) -> String {
        (self.version)(version)
    }

    pub fn sentences(&self, violation: &Violation) -> Vec<LocalizedText> {
        let sentence = match violation {
            Violation::NeverWritten { reader, key, version } => {
                self.found(*reader, *key, *version, ", which nobody wrote", "，而没有人写过它")
            }
            Violation::AbortedRead { reader, writer, key, version } => {
                let LocalizedText { en, zh } = self.name(*writer);
                let en = format!(", which {en} wrote, and that has failed");
                self.found(*reader, *key, *version, &en, &format!("，它由已失败的{zh}写入"))
            }
            Violation::IntermediateRead { reader, writer, key, version } => {
                let LocalizedText { en, zh } = self.name(*writer);
                let en = format!(", and {en} wrote more than that there");
                self.found(*reader, *key, *version, &en, &format!("，而{zh}写入的不止这些"))
            }
            Violation::RepeatedElement { reader, key, element } => {
                self.found(*reader, *key, *element, " twice", "两次")
            }
            Violation::OwnWrites { reader, key } => {
                let (name, key) = (self.name(*reader), self.key(*key));
                LocalizedText::new(
                    format!("{} did not find in {key} what it had written there.", name.en),
                    format!("{}没有在 {key} 中读到自己写入的内容。", name.zh),
                )
            }
            Violation::DifferentLists { readers: [one, other], key } => {
                let (one, other, key) = (self.name(*one), self.name(*other), self.key(*key));
                LocalizedText::new(
                    format!(
                        "{} and {} found different lists in {key}, and neither is the beginning of \
                         the other.",
                        one.en, other.en
                    ),
                    format!("{}和{}在 {key} 中读到的列表互不为前缀。", one.zh, other.zh),
                )
            }
            Violation::Cycle(cycle) => return cycle.iter().map(|step| self.step(step)).collect(),
            Violation::LostUpdate { transactions: [one, other], key } => {
                let (one, other, key) = (self.name(*one), self.name(*other), self.key(*key));
                LocalizedText::new(
                    format!(
                        "{} and {} found the same in {key}, and both changed it. Whichever was \
                         first, the other one had to find its change.",
                        one.en, other.en
                    ),
                    format!(
                        "{}和{}在 {key} 中读到同样的内容，又都修改了它。无论谁先，另一个都应读到对方的修改。",
                        one.zh, other.zh
                    ),
                )
            }
            Violation::NoVersionOrder => LocalizedText::new(
                "Whatever the order in which values replaced each other, some transactions had to \
                 be before each other.",
                "无论各个值以何种顺序相互取代，总有事务必须互相先于对方。",
            ),
        };
        vec![capital(sentence)]
    }

    /// What a transaction found, and what is wrong with that.
    fn found(&self, reader: usize, key: u32, value: i64, en: &str, zh: &str) -> LocalizedText {
        let (name, key, value) = (self.name(reader), self.key(key), self.value(value));
        LocalizedText::new(
            format!("{} found {value} in {key}{en}.", name.en),
            format!("{}在 {key} 中读到 {value}{zh}。", name.zh),
        )
    }

    /// Why one transaction was before another.
    fn step(&self, step: &Dependency) -> LocalizedText {
        let (before, after) = (self.name(step.before), self.name(step.after));
        let (later, later_zh) = (&after.en, &after.zh);
        let (en, zh) = match step.reason {
            Reason::WriteWrite { key, older, newer } => {
                let (key, older, newer) = (self.key(key), self.value(older), self.value(newer));
                (
                    format!("in {key} its {older} came before {newer}"),
                    format!("在 {key} 中，它的 {older} 先于 {newer}"),
                )
            }
            Reason::WriteRead { key, version } => {
                let (key, value) = (self.key(key), self.value(version));
                (
                    format!("{later} found its {value} in {key}"),
                    format!("{later_zh}在 {key} 中读到了它的 {value}"),
                )
            }
            Reason::ReadWrite { key, newer, .. } => {
                let (key, value) = (self.key(key), self.value(newer));
                (
                    format!("it found {key} without the {value} of {later}"),
                    format!("它读 {key} 时还没有{later_zh}的 {value}"),
                )
            }
            Reason::Session => {
                ("the same process asked for it first".into(), "同一进程先请求了它".into())
            }
            Reason::RealTime => (
                format!("it had its answer when {later} was asked for"),
                format!("{later_zh}被请求时，它已得到答复"),
            ),
            Reason::Overwritten { reader, key, newer, .. } => {
                let (reader, key, value) = (self.name(reader), self.key(key), self.value(newer));
                (
                    format!("{} had seen both and found {value} in {key}", reader.en),
                    format!("{}看到了两者，并在 {key} 中读到 {value}", reader.zh),
                )
            }
        };
        capital(LocalizedText::new(
            format!("{} was before {later}: {en}.", before.en),
            format!("{}先于{later_zh}：{zh}。", before.zh),
        ))
    }
}

/// Begins the English sentence with a capital letter.
fn capital(sentence: LocalizedText) -> LocalizedText {
    let mut letters = sentence.en.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    LocalizedText { en: first.chain(letters).collect(), zh: sentence.zh }
}
