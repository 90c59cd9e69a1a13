//! Reads the fields of a map as an event or as a complete operation.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::localized;

use crate::history::read::error::Location;
use crate::history::read::events::{Event, Kind, NEMESIS};
use crate::history::read::form::{Form, Map};
use crate::history::read::operations::{CompleteOperation, Ending};
use crate::history::read::options::Field;
use crate::history::read::reader::{EventFields, event_field};
use crate::history::read::source::Source;
use crate::history::read::time::{Clock, Time};
use crate::history::read::unread::is_same_name;
use crate::history::read::{functions, number};

/// The field that marks a final read.
pub const FINAL: &str = "final?";

/// Fields that belong to a response, even where one map has the input too.
const OF_RESPONSE: [&str; 6] = ["error", "err", "exception", "status", "result", FINAL];

/// The map of one entry. Fields are removed as they are read, so that the rest can be reported.
pub struct Fields<'a> {
    pub map: Map,
    pub location: Location,
    pub source: &'a mut Source,
    pub clock: &'a mut Clock,
    /// The fields renamed by the user that some map had.
    pub found: &'a mut BTreeSet<Field>,
}

/// Interned names of processes and functions, because a long history repeats the same few.
#[derive(Debug, Default)]
pub struct Names {
    processes: BTreeMap<i64, Arc<str>>,
    functions: Vec<(Form, Arc<str>)>,
}

impl Names {
    fn process(&mut self, form: &Form) -> Arc<str> {
        let name = || process_name(form).into();
        form.whole().map_or_else(name, |n| self.processes.entry(n).or_insert_with(name).clone())
    }

    fn function(&mut self, form: Form, fields: &mut Fields) -> Arc<str> {
        const KEPT_MAX: usize = 16;
        if let Some((_, name)) = self.functions.iter().find(|(known, _)| *known == form) {
            return name.clone();
        }
        let name: Arc<str> = fields.function(&form).into();
        self.functions.truncate(KEPT_MAX);
        self.functions.push((form, name.clone()));
        name
    }
}

impl Fields<'_> {
    /// Takes a field out, under the name that the user gave or else one of `names`.
    pub fn take_as(&mut self, field: Field, names: &[&str]) -> Result<Option<Form>, LocalizedText> {
        let renamed = self.source.options.fields.iter().find(|(known, _)| *known == field);
        let found = match renamed {
            Some((_, name)) => self.map.position(name).map(|at| (name.as_str(), at)),
            None => names.iter().find_map(|name| Some((*name, self.map.position(name)?))),
        };
        let Some((name, at)) = found else { return Ok(None) };
        let (_, form) = self.map.fields.remove(at);
        if self.map.position(name).is_some() {
            return Err(localized!("the field {name} occurs twice", "字段 {name} 出现了两次"));
        }
        if renamed.is_some() {
            self.found.insert(field);
        }
        Ok(Some(form))
    }

    fn take(&mut self, field: Field) -> Result<Option<Form>, LocalizedText> {
        self.take_as(field, field.names())
    }

    /// Like `take`, but treats nil as a missing field.
    fn given(&mut self, field: Field) -> Result<Option<Form>, LocalizedText> {
        Ok(self.take(field)?.filter(|form| *form != Form::Nil))
    }

    /// Records the fields that were not read as left out. `may_succeed` is false if the entry
    /// reports a failure or a timeout.
    pub fn leave_out_unread(&mut self, may_succeed: bool) {
        for (name, value) in std::mem::take(&mut self.map.fields) {
            let name = field_name(&name);
            let may_be_data = may_succeed && value != Form::Nil && name != FINAL;
            self.source.leave_out_field(name, may_be_data, self.location.line);
        }
    }

    /// Records the fields that are left as unread parts of a function's input.
    pub fn note_unread_input(&mut self, function: &str) {
        for name in self.map.fields.iter().map(|(name, _)| field_name(name)) {
            if !OF_RESPONSE.iter().any(|known| is_same_name(known, &name)) {
                self.source.note_unread_input(function, &name, self.location.line);
            }
        }
    }

    pub fn time(&mut self, field: Field) -> Result<Option<Time>, LocalizedText> {
        self.given(field)?.map(|form| self.clock.read(&form)).transpose()
    }

    /// Takes the fields of an event, the first seven of [`Field::ALL`]. With Jepsen's own names
    /// that needs only one pass.
    fn take_event(&mut self) -> Result<EventFields, LocalizedText> {
        let slot = |name: &Form| event_field(name.word()?.as_bytes());
        let mut forms = [const { None }; 7];
        while let Some((name, _)) = self.map.fields.last()
            && let Some(at) = slot(name).filter(|at| forms[*at].is_none())
            && self.source.options.fields.is_empty()
        {
            forms[at] = self.map.fields.pop().map(|(_, form)| form);
        }
        if !self.map.fields.is_empty() {
            for (form, field) in forms.iter_mut().zip(Field::ALL) {
                let name = Form::Keyword(field.names()[0].into());
                self.map.fields.extend(form.take().map(|form| (name, form)));
                *form = self.take(field)?;
            }
        }
        Ok(forms)
    }

    pub fn function(&mut self, name: &Form) -> String {
        match name.word() {
            Some(word) => self.source.function(word),
            None => self.source.function(&name.to_string()),
        }
    }

    pub fn event(&mut self, names: &mut Names) -> Result<Event, LocalizedText> {
        let taken = self.take_event()?;
        self.event_of(taken, names)
    }

    /// Builds an event from fields that have been taken out of the map already.
    pub fn event_of(
        &mut self,
        taken: EventFields,
        names: &mut Names,
    ) -> Result<Event, LocalizedText> {
        let [process, kind, function, key, value, time, index] = taken;
        let given = |form: Option<Form>| form.filter(|form| !matches!(form, Form::Nil));

        let process = given(process).map(|form| names.process(&form));
        let kind = kind.as_ref().and_then(Form::word).and_then(Kind::named);
        let function = given(function).map(|name| names.function(name, self));
        let key = key.map(Box::new);
        // The responses may have their values in a field of their own, if the user names it.
        let result = self.take_as(Field::Result, &[])?;
        let value = if kind == Some(Kind::Ok) { result.or(value) } else { value };
        let time = given(time).map(|form| self.clock.read(&form)).transpose();
        let index = given(index);

        let is_nemesis = process.as_deref() == Some(NEMESIS);
        let is_final = self.map.get(FINAL) == Some(&Form::Bool(true));
        if !is_nemesis {
            if kind == Some(Kind::Invoke) {
                self.note_unread_input(function.as_deref().unwrap_or("txn"));
            }
            self.leave_out_unread(matches!(kind, Some(Kind::Invoke | Kind::Ok)));
        }

        let Some(kind) = kind.or(is_nemesis.then_some(Kind::Info)) else {
            let expected = LocalizedText::new(
                "an event needs a :type of :invoke, :ok, :fail or :info, as in {\"process\": 0, \
                 \"type\": \"invoke\", \"f\": \"read\", \"value\": null}",
                "事件需要 :type，取值为 :invoke、:ok、:fail 或 :info，例如 {\"process\": 0, \
                 \"type\": \"invoke\", \"f\": \"read\", \"value\": null}",
            );
            return Err(localized!("{}{}", "{}{}", expected, self.source.field_hint("type")));
        };
        let index = match index.map(|form| number::integer(&form).ok_or(form)).transpose() {
            Err(form) if self.source.options.order.is_none() => {
                return Err(localized!(
                    "expected an integer in index, found {form}",
                    "index 应为整数，而不是 {form}"
                ));
            }
            index => index.ok().flatten(),
        };
        let time =
            if is_nemesis || self.source.ignores_times() { time.ok().flatten() } else { time? };

        Ok(Event {
            process,
            kind,
            function,
            key,
            value,
            index,
            is_final,
            time,
            location: self.location,
        })
    }

    /// Reads a complete operation:
    /// `{"p": 0, "f": "read", "v": 3, "call": 0, "ret": 3, "status": "ok"}`.
    pub fn operation(&mut self) -> Result<CompleteOperation, LocalizedText> {
        let process = self.given(Field::Process)?.map(|form| process_name(&form));
        let call = self.time(Field::Call)?;
        let returned = self.time(Field::Return)?;
        let status = match self.take(Field::Status)? {
            None => self.take(Field::Type)?,
            status => status,
        };

        let (function, value) = match self.map.remove(&["ops"]) {
            Some(accesses) => (Some("txn".to_string()), Some(accesses)),
            None => {
                let function = self.given(Field::Function)?.map(|name| self.function(&name));
                (function, self.take(Field::Value)?)
            }
        };
        let key = self.take(Field::Key)?;
        let result = self.take(Field::Result)?;

        let returned = returned.filter(|returned| call.is_some_and(|call| call <= *returned));
        let status = status.as_ref().and_then(Form::word).map(str::to_ascii_lowercase);
        let ending = match (status.as_deref(), returned) {
            (Some("ok"), Some(returned)) => Some(Ending::Ok(returned)),
            (Some("fail"), Some(returned)) => Some(Ending::Failed(returned)),
            (Some("unknown" | "info"), _) => Some(Ending::Unknown),
            _ => None,
        };

        self.note_unread_input(function.as_deref().unwrap_or("txn"));
        self.leave_out_unread(matches!(ending, Some(Ending::Ok(_))));
        let (Some(call), Some(ending)) = (call, ending) else {
            return Err(localized!(
                "an operation needs \"call\" and a \"ret\" that is not earlier (the times or \
                 positions of its invocation and response), and a \"status\" \
                 of ok, fail or unknown",
                "操作需要 \"call\" 和不早于它的 \"ret\"（调用与响应的时间或序号），以及 \"status\"：ok、fail 或 unknown"
            ));
        };

        let function = function_or_transaction(function, value.as_ref(), self.source)?;
        let output = result.or_else(|| value.clone());
        if value.is_none() && functions::needs_argument(&function) {
            return Err(no_argument(&function, self.source));
        }
        if output.is_none() && matches!(ending, Ending::Ok(_)) && functions::has_result(&function) {
            return Err(no_result(&function, self.source));
        }
        let input = value.unwrap_or(Form::Nil);
        let output = output.unwrap_or(Form::Nil);

        Ok(CompleteOperation {
            process,
            function,
            key,
            input,
            output,
            call,
            ending,
            location: self.location,
        })
    }
}

pub fn field_name(name: &Form) -> String {
    name.word().map_or_else(|| name.to_string(), String::from)
}

/// Returns a process's canonical name, which is the same for `0`, `0.0` and `"0"`, and for `:a` and
/// `"a"`.
pub fn process_name(form: &Form) -> String {
    match (form, form.word()) {
        (Form::Other(_), Some(word)) => {
            number::integer(form).map_or(word.into(), |n| n.to_string())
        }
        (_, Some(word)) => word.trim_start_matches(':').to_string(),
        (_, None) => form.to_string(),
    }
}

/// Returns the function, or `txn` if there is none and the value is a transaction, as Elle allows.
pub fn function_or_transaction(
    function: Option<String>,
    value: Option<&Form>,
    source: &Source,
) -> Result<String, LocalizedText> {
    let is_empty = |value: &Form| value.list().is_some_and(<[Form]>::is_empty);
    match function {
        Some(function) => Ok(function),
        None if value.is_some_and(|value| functions::is_transaction(value) || is_empty(value)) => {
            Ok("txn".to_string())
        }
        None => Err(localized!(
            "expected a function, such as :f :read{}",
            "缺少函数，例如 :f :read{}",
            source.field_hint("f")
        )),
    }
}

pub fn no_argument(function: &str, source: &Source) -> LocalizedText {
    localized!("the {function} has no value{}", "{function} 没有值{}", source.field_hint("value"))
}

pub fn no_result(function: &str, source: &Source) -> LocalizedText {
    localized!(
        "the response to the {function} has no value (write nil or null if it found nothing){}",
        "{function} 的响应没有值（如果什么都没读到，请写 nil 或 null）{}",
        source.field_hint("value")
    )
}
