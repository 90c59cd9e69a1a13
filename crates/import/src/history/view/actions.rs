//! Translates the operations of a file to those that the judge takes.

use std::collections::BTreeMap;

use splitbrain_judge::object::{CasRegister, Lock, Queue, Stack, Text};
use splitbrain_judge::operation::{Operation, Outcome, Value};

use crate::history::read::{End, Form, Operation as Recorded};

/// The values of a history, numbered as the judge wants them.
#[derive(Debug, Default)]
pub struct Values {
    /// Whole numbers, which most values are, need not be written out to be found again.
    whole: BTreeMap<i64, i64>,
    numbers: BTreeMap<String, i64>,
    texts: Vec<String>,
}

impl Values {
    /// Nothing, and the empty text that key-value stores give for it, have no number.
    pub fn number(&mut self, form: &Form) -> Value {
        if is_nothing(form) {
            return None;
        }
        let next = self.texts.len() as i64;
        if let Form::Whole(whole) = form {
            let number = *self.whole.entry(*whole).or_insert_with(|| {
                self.texts.push(whole.to_string());
                next
            });
            return Some(number);
        }
        let text = form.to_string();
        let number = *self.numbers.entry(text).or_insert_with_key(|text| {
            self.texts.push(text.clone());
            next
        });
        Some(number)
    }

    pub fn text(&self, value: Value) -> String {
        let text = value.and_then(|number| self.texts.get(usize::try_from(number).ok()?));
        text.cloned().unwrap_or_else(|| Form::Nil.to_string())
    }
}

pub fn is_nothing(form: &Form) -> bool {
    match form {
        Form::Nil => true,
        Form::Text(text) => text.is_empty(),
        _ => false,
    }
}

pub fn is_read(function: &str) -> bool {
    matches!(function, "read" | "get" | "r")
}

/// What a write wrote. Some logs tell it with the answer alone.
pub fn written(operation: &Recorded) -> &Form {
    if operation.input == Form::Nil { &operation.output } else { &operation.input }
}

/// The operation with its action, if it has one.
pub fn judged<A>(operation: &Recorded, key: u32, action: A) -> Operation<A> {
    let outcome = match operation.end {
        End::Ok(at) => Outcome::Ok(at.event),
        End::Failed(at) => Outcome::Failed(at.event),
        End::Unknown => Outcome::Unknown,
    };
    Operation { session: operation.session, key, action, asked: operation.asked.event, outcome }
}

pub fn register(operation: &Recorded, values: &mut Values) -> CasRegister {
    if is_read(&operation.function) {
        return CasRegister::Read(values.number(&operation.output));
    }
    match (operation.function.as_str(), written(operation)) {
        ("cas", Form::List(pair)) if pair.len() == 2 => CasRegister::CompareAndSet {
            from: values.number(&pair[0]),
            to: values.number(&pair[1]),
            succeeded: operation.output != Form::Bool(false),
        },
        (_, value) => CasRegister::Write(values.number(value)),
    }
}

pub fn text(operation: &Recorded) -> Text {
    match operation.function.as_str() {
        "append" => Text::Append(plain(written(operation))),
        function if is_read(function) => Text::Get(plain(&operation.output)),
        _ => Text::Put(plain(written(operation))),
    }
}

/// A text without quotation marks.
pub fn plain(form: &Form) -> String {
    match form {
        Form::Nil => String::new(),
        Form::Text(text) => text.clone(),
        form => form.to_string(),
    }
}

pub fn queue(operation: &Recorded, values: &mut Values) -> Queue {
    match operation.function.as_str() {
        "enqueue" | "enq" => Queue::Enqueue(values.number(written(operation)).unwrap_or(NO_ITEM)),
        _ => Queue::Dequeue(values.number(&operation.output)),
    }
}

pub fn stack(operation: &Recorded, values: &mut Values) -> Stack {
    match operation.function.as_str() {
        "push" => Stack::Push(values.number(written(operation)).unwrap_or(NO_ITEM)),
        "pop" => Stack::Pop(values.number(&operation.output)),
        _ => {
            let length = operation.output.whole();
            Stack::Length(length.and_then(|length| length.try_into().ok()).unwrap_or(usize::MAX))
        }
    }
}

/// Stands for an item that is nothing: no answer can be it.
const NO_ITEM: i64 = -1;

pub fn lock(operation: &Recorded) -> Lock {
    if operation.function == "acquire" { Lock::Acquire } else { Lock::Release }
}
