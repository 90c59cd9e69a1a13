//! What a verdict rests on besides the file: each assumption, and a hint if one looks wrong.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_presentation::localized;

use crate::history::controls;
use crate::history::read::functions::{has_result, is_read};
use crate::history::read::keys::argument;
use crate::history::read::{End, Form, Keys, Operation, Order};
use crate::history::view::ImportedHistory;
use crate::history::view::accesses::{access, transaction};
use crate::history::view::judgement::bank_total;
use crate::history::view::levels::Level;
use crate::history::view::model::Model;
use crate::history::view::proof::{Proof, answer, shorten};
use crate::interface::{Control, Interface};

/// Something that the file does not state, and that an option overrides.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assumption {
    /// The name of the option, such as `model`.
    pub option: &'static str,
    /// The value that the option would have, such as `register`.
    pub value: String,
    pub label: StaticText,
    pub text: LocalizedText,
}

impl ImportedHistory {
    /// Returns the assumptions about the format, the model, the keys, the initial value and the
    /// order.
    pub fn assumptions(&self) -> Vec<Assumption> {
        let source = self.source();
        let model = self.model.name();
        let format = source.format.map(|format| (format.name().to_string(), format.describe()));
        let order = source.order.map(|order| {
            let text = match order {
                Order::Lines => localized!("by line", "按行"),
                Order::Index => localized!("by index", "按 index"),
                Order::Time => localized!("by time", "按时间"),
            };
            (order.name().to_string(), text)
        });
        let all = [
            (controls::FORMAT, format),
            (controls::MODEL, Some((model.into(), self.model_text()))),
            (controls::KEYS, Some(self.keys_assumed())),
            (controls::INITIAL, Some(self.initial_assumed())),
            (controls::ORDER, order),
        ];
        let known = all.into_iter().filter_map(|(Control { name: option, label }, assumed)| {
            assumed.map(|(value, text)| Assumption { option, value, label, text })
        });
        known.collect()
    }

    /// Further assumptions, a sentence each.
    pub fn notes(&self) -> Vec<LocalizedText> {
        let options = &self.source().options;
        let operations = &self.history.operations;
        let interface = self.source().interface();

        let mut notes = self.source().notes.clone();
        notes.extend(match self.model {
            Model::Lock if options.lock_has_owner => {
                Some(localized!("Only its holder may release a lock.", "只有持有者才能释放锁。"))
            }
            Model::Lock => Some(localized!(
                "Any process may release a lock ({}).",
                "任何进程都可以释放锁（{}）。",
                interface.name(controls::LOCK_OWNER)
            )),
            Model::Bank if !options.allows_negative => Some(localized!(
                "Balances must not be negative ({}).",
                "余额不得为负（{}）。",
                interface.name(controls::ALLOW_NEGATIVE)
            )),
            _ => None,
        });

        let completed = || operations.iter().filter(|one| matches!(one.end, End::Ok(_)));
        let observes = |one: &Operation| {
            let is_read = |form: &Form| access(form).is_some_and(|(name, ..)| is_read(name));
            has_result(&one.function)
                || matches!(one.function.as_str(), "cas" | "acquire" | "release")
                || transaction(one).iter().any(is_read)
        };
        if !completed().any(observes) {
            notes.push(localized!(
                "No read completed, so no response could have been wrong.",
                "没有任何读取完成，因此不可能发现错误的响应。"
            ));
        }
        notes
    }

    /// Suggests an option if the value that violates a level was never written, and may be one that
    /// the system uses for an initial state or for nothing. Also names the fields that were not
    /// read.
    pub fn hint(&self, proof: &Proof) -> Option<LocalizedText> {
        let culprit = &self.history.operations[proof.operation];
        let mut found = found_values(culprit).into_iter().filter(|(_, value)| **value != Form::Nil);
        let of_values = found.find_map(|(key, value)| self.hint_at_value(culprit, key, value));
        let hints = of_values.or_else(|| self.hint_at_eventual_consistency()).into_iter();
        hints
            .chain(self.hint_at_fields())
            .reduce(|one, next| localized!("{} {}", "{}{}", one, next))
    }

    /// Suggests declaring a value that `culprit` read as the initial value or, for a queue or a
    /// stack, as the value that means "empty", if no write explains it.
    fn hint_at_value(
        &self,
        culprit: &Operation,
        key: Option<&Form>,
        value: &Form,
    ) -> Option<LocalizedText> {
        let operations = &self.history.operations;
        let interface = self.source().interface();
        let text = typed(value, interface);
        match self.model {
            Model::Queue | Model::Stack if value.whole().is_none_or(|n| n <= 0) => {
                if operations.iter().any(|one| writes_value(one, key, value)) {
                    return None;
                }
                Some(localized!(
                    "If {value} means that nothing was there, {}.",
                    "如果 {value} 表示没有元素，请{}。",
                    interface.set(controls::EMPTY, &text)
                ))
            }
            Model::Register | Model::Text | Model::Counter | Model::Transactions => {
                let has_initial =
                    self.setup.choices.initial != Form::Nil || !self.history.initial.is_empty();
                let is_list = self.model == Model::Transactions && value.list().is_some();
                if has_initial || is_list || !may_be_initial(operations, culprit, key, value) {
                    return None;
                }
                Some(localized!(
                    "If {value} is the initial value, {}.",
                    "如果 {value} 是初始值，请{}。",
                    interface.set(controls::INITIAL, &text)
                ))
            }
            _ => None,
        }
    }

    fn hint_at_fields(&self) -> Option<LocalizedText> {
        let names = Vec::from_iter(self.source().data_fields.iter().map(String::as_str));
        let names = Some(names.join(", ")).filter(|names| !names.is_empty())?;
        let interface = self.source().interface();
        let of_result = localized!(
            "If the result is in a field that was not read ({names}), {}.",
            "如果结果在未读取的字段中（{names}），请{}。",
            interface.set(controls::FIELD, "result=NAME")
        );
        if self.setup.keys != Keys::None || self.model == Model::Transactions {
            return Some(of_result);
        }
        Some(localized!(
            "{} If such a field names independent objects, and not nodes or replicas of one, {}.",
            "{}如果这样的字段表示相互独立的对象，而不是同一对象的节点或副本，请{}。",
            of_result,
            interface.set(controls::FIELD, "key=NAME")
        ))
    }

    /// Suggests the level for an eventually consistent counter or set, unless that is violated too.
    fn hint_at_eventual_consistency(&self) -> Option<LocalizedText> {
        let (level, object) = match self.required() {
            Level::CounterBounds => (Level::FinalReads, StaticText::new("counter", "计数器")),
            Level::NoStaleReads => (Level::NoLostElements, StaticText::new("set", "集合")),
            _ => return None,
        };
        let is_wrong = self.verdict(level).is_some_and(|(status, _)| status.proof().is_some());
        let name = level.names()[0];
        let advice = match self.source().interface() {
            Interface::CommandLine => localized!("pass --level {name}", "使用 --level {name}"),
            Interface::Page => {
                localized!("go by the verdict on “{}”", "以“{}”的结论为准", level.title())
            }
        };
        (!is_wrong).then(|| {
            localized!(
                "If the {} is only eventually consistent, as in Maelstrom, {}.",
                "如果{}只保证最终一致（如 Maelstrom），请{}。",
                object,
                advice
            )
        })
    }

    fn model_text(&self) -> LocalizedText {
        let model = self.model.name();
        match self.setup.choices.model {
            Some(_) => LocalizedText::same(model),
            None => localized!("{model}, inferred from the operations", "{model}，根据操作推断"),
        }
    }

    fn keys_assumed(&self) -> (String, LocalizedText) {
        let count = self.keys.len();
        let text = match (self.setup.keys, self.model) {
            (Keys::None, Model::Transactions) => {
                localized!("in the transactions' reads and writes", "位于事务的读写之中")
            }
            (_, Model::Transactions) => localized!(
                "in the transactions' reads and writes, under each transaction's own key",
                "位于事务的读写之中，并按事务自身的键区分"
            ),
            (Keys::None, _) => localized!("none, one object", "无，只有一个对象"),
            (keys, _) => {
                let s = if count == 1 { "" } else { "s" };
                let place = match keys {
                    Keys::Field => localized!("a field", "字段"),
                    _ => localized!("[key value]", "[键 值]"),
                };
                localized!("{count} key{s}, from {}", "{count} 个，来自{}", place)
            }
        };
        (self.setup.keys.name().to_string(), text)
    }

    fn initial_assumed(&self) -> (String, LocalizedText) {
        let given = &self.setup.choices.initial;
        let value = given.to_string();
        let text = match (self.model, given) {
            (Model::Bank, Form::Nil) if self.history.initial.is_empty() => {
                let total = match bank_total(given, self.history.operations.iter()) {
                    Some(total) if self.keys.len() == 1 => format!(" {total}"),
                    _ => String::new(),
                };
                localized!("the total{total} of the first read", "第一次读取得到的总额{total}")
            }
            (Model::Counter, Form::Nil) => LocalizedText::same(0),
            (Model::Lock, _) => localized!("free", "未被持有"),
            (Model::Register | Model::Transactions, Form::Nil) => LocalizedText::same(given),
            (_, Form::Nil) => localized!("empty", "空"),
            (_, given) => LocalizedText::same(shorten(&given.to_string(), 0)),
        };
        if self.history.initial.is_empty() {
            (value, text)
        } else {
            (value, localized!("as in the file, otherwise {}", "以文件为准，其余为 {}", text))
        }
    }
}

/// A value as it is typed: into a field of the page, or as an argument of a shell command.
fn typed(value: &Form, interface: Interface) -> String {
    let text = value.to_string();
    let is_plain = text.chars().all(|c| c.is_alphanumeric() || ":-._".contains(c));
    if is_plain || interface == Interface::Page {
        text
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}

/// Whether the value that `reader` read may be the key's initial value: no operation that completed
/// before the read wrote the key or read another value, and no write of this value was invoked
/// before the read's response.
fn may_be_initial(
    operations: &[Operation],
    reader: &Operation,
    key: Option<&Form>,
    value: &Form,
) -> bool {
    let responded = answer(reader).unwrap_or(reader.asked).event;
    for other in operations {
        let precedes = matches!(other.end, End::Ok(at) if at.event < reader.asked.event);
        if precedes && (writes_key(other, key) || reads_other_value(other, key, value)) {
            return false;
        }
        if other.asked.event <= responded && writes_value(other, key, value) {
            return false;
        }
    }
    true
}

fn writes_key(operation: &Operation, key: Option<&Form>) -> bool {
    written_values(operation).iter().any(|written| written.0 == key)
}

fn writes_value(operation: &Operation, key: Option<&Form>, value: &Form) -> bool {
    written_values(operation).contains(&(key, value))
}

fn reads_other_value(operation: &Operation, key: Option<&Form>, value: &Form) -> bool {
    found_values(operation).iter().any(|found| found.0 == key && found.1 != value)
}

/// The keys and values that an operation read, or compared with.
fn found_values(operation: &Operation) -> Vec<(Option<&Form>, &Form)> {
    let key = operation.key.as_ref();
    match (operation.function.as_str(), argument(operation).list()) {
        ("txn", _) => accesses(operation, true),
        ("cas", Some([from, _])) if operation.output != Form::Bool(false) => vec![(key, from)],
        (function, _) if has_result(function) && function != "len" => {
            vec![(key, &operation.output)]
        }
        _ => Vec::new(),
    }
}

/// The keys and values that an operation tried to write.
fn written_values(operation: &Operation) -> Vec<(Option<&Form>, &Form)> {
    let key = operation.key.as_ref();
    match (operation.function.as_str(), argument(operation)) {
        ("txn", _) => accesses(operation, false),
        ("cas", Form::List(pair)) => pair.last().map(|to| (key, to)).into_iter().collect(),
        (function, value) if !has_result(function) => vec![(key, value)],
        _ => Vec::new(),
    }
}

fn accesses(operation: &Operation, reads: bool) -> Vec<(Option<&Form>, &Form)> {
    let all = transaction(operation).iter().filter_map(access);
    all.filter(|(name, ..)| is_read(name) == reads)
        .map(|(_, key, value)| (Some(key), value))
        .collect()
}
