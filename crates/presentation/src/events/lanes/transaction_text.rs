//! Why a level of isolation is broken, in sentences.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_base::prose::capitalised;
use splitbrain_judge::transactions::verdict::{Dependency, Reason, Violation};

/// Puts the violations of one history into words.
pub struct Explainer<'a> {
    /// The names of the transactions, by index. `keys` has those of the keys.
    names: Vec<LocalizedText>,
    keys: Vec<String>,
    /// Formats a version of a key.
    version: &'a dyn Fn(i64) -> String,
}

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
            Violation::NeverWritten { reader, key, version } => self.found(
                *reader,
                *key,
                *version,
                ", which no transaction wrote",
                "，但没有事务写过这个值",
            ),
            Violation::AbortedRead { reader, writer, key, version } => {
                let LocalizedText { en, zh } = self.name(*writer);
                let en = format!(", written by {en}, which aborted");
                self.found(*reader, *key, *version, &en, &format!("，它由已中止的{zh}写入"))
            }
            Violation::IntermediateRead { reader, writer, key, version } => {
                let LocalizedText { en, zh } = self.name(*writer);
                let en = format!(", an intermediate write of {en}");
                self.found(*reader, *key, *version, &en, &format!("，这是{zh}的中间结果"))
            }
            Violation::RepeatedElement { reader, key, element } => {
                self.found(*reader, *key, *element, " twice", "两次")
            }
            Violation::OwnWrites { reader, key } => {
                let name = self.name(*reader);
                let key = self.key(*key);
                localized!(
                    "{} did not see its own write to {key}.",
                    "{}没有在 {key} 中读到自己写入的内容。",
                    name
                )
            }
            Violation::DifferentLists { readers: [one, other], key } => {
                let one = self.name(*one);
                let other = self.name(*other);
                let key = self.key(*key);
                localized!(
                    "{} and {} read lists from {key}, and neither is a prefix of the other.",
                    "{}和{}在 {key} 中读到的列表互不为前缀。",
                    one,
                    other
                )
            }
            Violation::Cycle(cycle) => return self.cycle(cycle),
            Violation::LostUpdate { transactions: [one, other], key } => {
                let one = self.name(*one);
                let other = self.name(*other);
                let key = self.key(*key);
                localized!(
                    "Lost update: {} and {} read the same version of {key}, and both updated it. One of them should have seen the other’s write.",
                    "更新丢失：{}和{}读到 {key} 的同一个版本，又都修改了它。其中一个本应看到另一个的写入。",
                    one,
                    other
                )
            }
            Violation::NoVersionOrder => LocalizedText::new(
                "Every possible version order leads to a dependency cycle between transactions.",
                "无论版本顺序如何，事务之间都存在依赖环。",
            ),
        };
        vec![capital(sentence)]
    }

    /// A sentence for each dependency. The last names the anomaly, as Berenson et al. (1995) do.
    fn cycle(&self, cycle: &[Dependency]) -> Vec<LocalizedText> {
        use Reason::{ReadWrite, WriteRead};
        let mut sentences: Vec<LocalizedText> = cycle.iter().map(|step| self.step(step)).collect();
        let [first, second] = cycle else { return sentences };
        let name = match (&first.reason, &second.reason) {
            (ReadWrite { key: a, .. }, ReadWrite { key: b, .. }) if a != b => {
                StaticText::new(" This is write skew.", "这是写偏斜。")
            }
            (ReadWrite { key: a, .. }, WriteRead { key: b, .. })
            | (WriteRead { key: a, .. }, ReadWrite { key: b, .. })
                if a != b =>
            {
                StaticText::new(" This is read skew.", "这是读偏斜。")
            }
            _ => return sentences,
        };
        sentences[1].en += name.en;
        sentences[1].zh += name.zh;
        sentences
    }

    /// Says that `reader` read `value` from `key`, followed by the clause `en` or `zh` on what is
    /// wrong.
    fn found(&self, reader: usize, key: u32, value: i64, en: &str, zh: &str) -> LocalizedText {
        let name = self.name(reader);
        let key = self.key(key);
        let value = self.value(value);
        localized!("{} read {value} from {key}{en}.", "{}在 {key} 中读到 {value}{zh}。", name)
    }

    /// Explains one edge of a dependency cycle.
    fn step(&self, step: &Dependency) -> LocalizedText {
        let before = self.name(step.before);
        let after = self.name(step.after);

        let reason = match step.reason {
            Reason::WriteWrite { key, older, newer } => {
                let key = self.key(key);
                let older = self.value(older);
                let newer = self.value(newer);
                localized!(
                    "in {key}, its write {older} comes before {newer}",
                    "在 {key} 中，它的 {older} 先于 {newer}"
                )
            }
            Reason::WriteRead { key, version } => {
                let key = self.key(key);
                let value = self.value(version);
                localized!(
                    "{} read its write {value} from {key}",
                    "{}在 {key} 中读到了它的 {value}",
                    after
                )
            }
            Reason::ReadWrite { key, newer, .. } => {
                let key = self.key(key);
                let value = self.value(newer);
                localized!(
                    "it read {key} without seeing {}’s write {value}",
                    "它读 {key} 时没有看到{}写入的 {value}",
                    after
                )
            }
            Reason::Session => {
                LocalizedText::new("the same process ran it first", "同一进程先执行了它")
            }
            Reason::RealTime => {
                localized!("it completed before {} started", "它在{}开始之前已经完成", after)
            }
            Reason::Overwritten { reader, key, newer, .. } => {
                let reader = self.name(reader);
                let key = self.key(key);
                let value = self.value(newer);
                localized!(
                    "{} saw both and read {value} from {key}",
                    "{}看到了两者，并在 {key} 中读到 {value}",
                    reader
                )
            }
        };
        capital(localized!("{} precedes {}: {}.", "{}先于{}：{}。", before, after, reason))
    }
}

/// Begins the English sentence with a capital letter.
fn capital(sentence: LocalizedText) -> LocalizedText {
    LocalizedText { en: capitalised(&sentence.en), zh: sentence.zh }
}
