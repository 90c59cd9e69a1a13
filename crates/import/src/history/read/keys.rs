//! Keys that stand in the values: `[key value]`, as Jepsen's independent tests write them.

use crate::history::read::form::Form;
use crate::history::read::{History, Operation};

impl History {
    /// Takes the keys out of the values if each operation has one there.
    pub fn split_keys(&mut self) {
        if !self.operations.iter().all(has_key) {
            return;
        }
        for operation in &mut self.operations {
            let asked = std::mem::replace(&mut operation.input, Form::Nil);
            let answered = std::mem::replace(&mut operation.output, Form::Nil);
            (operation.key, operation.input) = match split(asked) {
                Ok((key, value)) => (Some(key), value),
                Err(value) => (None, value),
            };
            operation.output = match split(answered) {
                Ok((_, value)) | Err(value) => value,
            };
        }
    }
}

fn has_key(operation: &Operation) -> bool {
    let Some([key, value]) = operation.input.list() else { return false };
    // A comparison has two values of its own, and a transaction is a list of accesses.
    let is_whole = match operation.function.as_str() {
        "cas" => value.list().is_some_and(|values| values.len() == 2),
        function => function != "txn",
    };
    is_whole && operation.key.is_none() && key.list().is_none()
}

fn split(form: Form) -> Result<(Form, Form), Form> {
    match form {
        Form::List(mut forms) if forms.len() == 2 => {
            let value = forms.pop().unwrap_or(Form::Nil);
            let key = forms.pop().unwrap_or(Form::Nil);
            Ok((key, value))
        }
        form => Err(form),
    }
}
