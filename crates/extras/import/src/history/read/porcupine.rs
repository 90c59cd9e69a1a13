//! Reads Porcupine's `Operation` as Go writes it in JSON. Each user defines `Input` and `Output`,
//! so this knows the shapes of Porcupine's own register and key-value models and their usual names.

use std::collections::BTreeMap;

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::localized;

use crate::history::controls;
use crate::history::read::fields::{Fields, field_name, no_argument, no_result, process_name};
use crate::history::read::form::{Form, Map};
use crate::history::read::functions;
use crate::history::read::operations::{CompleteOperation, Ending};
use crate::history::read::options::Field;
use crate::history::read::outcomes::{Meaning, Outcomes};
use crate::history::read::source::{Omitted, Source};
use crate::history::read::time::Time;
use crate::history::read::unread::is_harmless;
use crate::interface::Interface;

const FUNCTION: [&str; 7] = ["op", "operation", "optype", "f", "type", "kind", "method"];
const VALUE: [&str; 3] = ["value", "val", "arg1"];
const FROM: [&str; 4] = ["from", "old", "expected", "expect"];
const TO: [&str; 3] = ["to", "new", "arg2"];
const OK: [&str; 4] = ["ok", "success", "succeeded", "swapped"];
/// Parts of field names that make an operation conditional. Such a field can't be left out.
const CONDITIONS: [&str; 5] = ["version", "rev", "cond", "expect", "compare"];

/// The fields that all of Porcupine's operations have.
pub(crate) struct CommonFields {
    pub process: Option<String>,
    pub call: Time,
    /// `None` if the operation never returned.
    pub returned: Option<Time>,
    pub input: Map,
    pub output: Form,
}

impl CommonFields {
    pub fn read(fields: &mut Fields) -> Result<CommonFields, LocalizedText> {
        let process = fields.take_as(Field::Process, &["clientid", "client_id", "client"])?;
        // Both stand for an operation that may take effect at any later time.
        let never = [i64::MAX, -1].map(Form::Whole);
        let at = fields.map.position("return");
        let is_open = at.is_some_and(|at| never.contains(&fields.map.fields[at].1));
        if is_open {
            fields.map.remove(&["return"]);
        }

        let call = fields.time(Field::Call)?;
        let returned = fields.time(Field::Return)?;

        let input = fields.map.remove(&["input"]);
        let output = fields.map.remove(&["output"]);
        fields.map.remove(&["metadata"]);
        fields.leave_out_unread(!is_open);

        let Some(call) = call.filter(|call| is_open || returned.is_some_and(|end| *call <= end))
        else {
            return Err(localized!(
                "an operation needs a Call and a Return that is not earlier; if it never returned, Return is -1 or the largest int64",
                "操作需要 Call 和不早于它的 Return；从未返回的操作，其 Return 为 -1 或 int64 的最大值"
            ));
        };
        let Some(Form::Map(input)) =
            input.filter(|form| form.map().is_some_and(|map| !map.fields.is_empty()))
        else {
            return Err(localized!(
                "expected an Input with the fields Op, Key and Value; Go writes only exported fields to JSON",
                "Input 应含有 Op、Key 和 Value 字段；Go 只会把导出的字段写入 JSON"
            ));
        };
        let process = process.map(|form| process_name(&form));
        Ok(CommonFields { process, call, returned, input, output: output.unwrap_or(Form::Nil) })
    }
}

/// Reads Porcupine's operations, and counts the errors and statuses of their outputs.
#[derive(Debug, Default)]
pub struct Calls {
    pub outcomes: Outcomes,
    pub interface: Interface,
    counts: BTreeMap<(String, Meaning), usize>,
    /// For each function, the fields of its first output that are set and were not read.
    unread: BTreeMap<String, Vec<(Form, Form)>>,
}

impl Calls {
    pub fn read(&mut self, fields: &mut Fields) -> Result<CompleteOperation, LocalizedText> {
        let mut statuses = errors(fields)?;
        let CommonFields { process, call, returned, input, output } = CommonFields::read(fields)?;
        let can_compare = FROM.iter().chain(&TO).any(|name| input.position(name).is_some());

        fields.map = input;
        let (function, key, input) = read_input(fields)?;

        let has_result = functions::has_result(&function);
        let is_cas = function == "cas";
        let mut result = None;
        let is_status = !has_result && !fields.source.options.ignore_responses && output != input;
        match output {
            Form::Map(map) => fields.map = map,
            Form::Bool(_) if !has_result => {
                fields.map.fields.push((Form::Text("Ok".into()), output))
            }
            Form::Text(text) if is_status && !text.is_empty() => statuses.push(text),
            output => result = Some(output),
        }
        result = fields.take_as(Field::Result, &["value", "val", "result"])?.or(result);

        statuses.extend(errors(fields)?);
        if is_missing(fields, &function) {
            result = Some(Form::Nil);
        }

        let is_unknown = flag(&mut fields.map, &["unknown", "timeout"]) == Some(true);
        let returned = if is_unknown { None } else { returned };
        let mut meaning =
            if returned.is_some() { self.meaning(statuses, &function)? } else { Meaning::Unknown };
        // Where there is a compare-and-set, `Ok` is its result, and unused by other functions.
        let has_ok = is_cas || !can_compare || self.outcomes.meaning(&function, "false").is_some();
        let is_ok = if has_ok { flag(&mut fields.map, &OK) } else { None };
        if meaning == Meaning::Ok && is_ok == Some(false) && !is_cas {
            meaning = self.meaning(vec![format!("{function}:false")], &function)?;
        }
        if meaning == Meaning::Ok {
            self.check_unread(&fields.map, &function)?;
        }

        fields.leave_out_unread(meaning == Meaning::Ok);
        let (ending, output) = match (returned, meaning) {
            (None, _) | (_, Meaning::Unknown) => (Ending::Unknown, Form::Nil),
            (Some(at), Meaning::Missing) if has_result => (Ending::Ok(at), Form::Nil),
            (Some(at), Meaning::Missing | Meaning::Fail) => (Ending::Failed(at), Form::Nil),
            (Some(at), _) if is_cas => {
                let problem =
                    || localized!("the Output of a cas needs Ok", "cas 的 Output 需要 Ok 字段");
                (Ending::Ok(at), Form::Bool(is_ok.ok_or_else(problem)?))
            }
            (Some(at), _) if has_result => {
                (Ending::Ok(at), result.ok_or_else(|| no_result(&function, fields.source))?)
            }
            (Some(at), _) => {
                if result.is_some_and(|result| !is_zero(&result) && result != input) {
                    fields
                        .source
                        .leave_out(Omitted::Responses(function.clone()), fields.location.line);
                }
                (Ending::Ok(at), Form::Nil)
            }
        };

        Ok(CompleteOperation {
            process,
            function,
            key,
            input,
            output,
            call,
            ending,
            location: fields.location,
        })
    }

    /// Counts an output's errors and statuses, and returns the meaning of the first that is not a
    /// success.
    fn meaning(&mut self, statuses: Vec<String>, function: &str) -> Result<Meaning, LocalizedText> {
        for value in statuses {
            let bare = value.strip_prefix(function).and_then(|rest| rest.strip_prefix(':'));
            let known = self.outcomes.meaning(function, bare.unwrap_or(&value));
            let meaning = known.or_else(|| self.outcomes.of_others(function)).ok_or_else(|| {
                let pair = match self.interface {
                    Interface::CommandLine => format!("'{value}=MEANING'"),
                    Interface::Page => format!("{value}=MEANING"),
                };
                localized!(
                    "the meaning of the outcome \"{value}\" is unknown; {} with ok, fail (no effect), unknown (it may take effect) or missing (no such key)",
                    "结果“{value}”的含义未知；请{}，取值为 ok、fail（未生效）、unknown（可能生效）或 missing（键不存在）",
                    self.interface.set(controls::OUTCOME, &pair)
                )
            })?;
            *self.counts.entry((value, meaning)).or_default() += 1;
            if !matches!(meaning, Meaning::Ok | Meaning::Ignore) {
                return Ok(meaning);
            }
        }
        Ok(Meaning::Ok)
    }

    /// Fails if an unknown field of the output varies between operations, because it may report
    /// failures.
    fn check_unread(&mut self, output: &Map, function: &str) -> Result<(), LocalizedText> {
        let matters = |(name, value): &&(Form, Form)| {
            !is_zero(value) && self.outcomes.meaning(function, &text(name)) != Some(Meaning::Ignore)
        };
        let own: Vec<_> = output.fields.iter().filter(matters).cloned().collect();
        let first = self.unread.entry(function.to_string()).or_insert_with(|| own.clone());
        let mut differing = own
            .iter()
            .chain(&*first)
            .filter(|field| !own.contains(field) || !first.contains(field));
        let Some(name) = differing.next().map(|(name, _)| text(name)) else { return Ok(()) };
        let advice = match self.interface {
            Interface::CommandLine => localized!(
                "pass --field status={name} and --outcome VALUE=MEANING, or else --outcome {name}=ignore",
                "使用 --field status={name} 和 --outcome VALUE=MEANING，否则请使用 --outcome {name}=ignore"
            ),
            Interface::Page => localized!(
                "{} and {}, or else {}",
                "{}，并{}，否则请{}",
                self.interface.set(controls::FIELD, &format!("status={name}")),
                self.interface.set(controls::OUTCOME, "VALUE=MEANING"),
                self.interface.set(controls::OUTCOME, &format!("{name}=ignore"))
            ),
        };
        Err(localized!(
            "the Output's field {name} varies and is not understood; if it tells the outcome, {}",
            "Output 的 {name} 字段取值不一，且含义未知；如果它表示结果，请{}",
            advice
        ))
    }

    /// Adds a note for each error and status, with its count and its meaning.
    pub fn note(&self, source: &mut Source) {
        let option = source.interface().name(controls::OUTCOME);
        source.notes.extend(self.counts.iter().map(|((value, meaning), count)| {
            let meaning = meaning.name();
            localized!(
                "The outcome \"{value}\" ({count}×) means {meaning} ({}).",
                "结果“{value}”（{count} 次）表示 {meaning}（{}）。",
                option
            )
        }));
    }
}

/// Whether an output says that the key was not found. A delete's answer is left out of the check.
fn is_missing(fields: &mut Fields, function: &str) -> bool {
    let is_found = flag(&mut fields.map, &["exists", "found"]);
    if is_found.is_some() && function == "delete" {
        fields.source.leave_out(Omitted::Responses(function.into()), fields.location.line);
    }
    is_found == Some(false)
}

/// Takes the error and the status out of a map, if they are set.
fn errors(fields: &mut Fields) -> Result<Vec<String>, LocalizedText> {
    let status = fields.take_as(Field::Status, &["status"])?.filter(|status| *status != Form::Nil);
    let error = fields.map.remove(&["err", "error"]).filter(|error| !is_zero(error));
    Ok(error.iter().chain(&status).map(text).filter(|text| !text.is_empty()).collect())
}

fn text(form: &Form) -> String {
    form.word().map_or_else(|| form.to_string(), |word| word.trim().to_string())
}

/// The function, the key and the argument of an input.
fn read_input(fields: &mut Fields) -> Result<(String, Option<Form>, Form), LocalizedText> {
    let op = fields.take_as(Field::Function, &FUNCTION)?;
    let key = fields.take_as(Field::Key, &["key"])?;
    let value = fields.take_as(Field::Value, &VALUE)?;
    let Some(op) = op else {
        fields.leave_out_unread(true);
        let hint = fields.source.field_hint("f");
        return Err(localized!("the Input has no Op{}", "Input 没有 Op 字段{}", hint));
    };
    let can_compare = FROM.iter().chain(&TO).any(|name| fields.map.position(name).is_some());
    let function = function(&op, can_compare, fields);

    // One struct serves all functions, so the others have the fields of a cas too, but unset.
    let [from, to] = [&FROM[..], &TO].map(|names| {
        let at = names.iter().find_map(|name| fields.map.position(name))?;
        let may_matter = function != "cas" && !functions::is_read(&function);
        let is_taken = !may_matter || is_zero(&fields.map.fields[at].1);
        is_taken.then(|| fields.map.fields.remove(at).1)
    });
    refuse_condition(fields)?;
    fields.note_unread_input(&function);
    fields.leave_out_unread(true);

    let argument = match (function.as_str(), value) {
        ("cas", value) => match (from, to, value) {
            (Some(from), Some(to), _)
            | (Some(from), None, Some(to))
            | (None, Some(to), Some(from)) => Some(Form::List(vec![from, to])),
            (.., value) => value,
        },
        (function, value) if functions::needs_argument(function) => value,
        (function, Some(value)) if functions::is_read(function) && !is_zero(&value) => {
            let option =
                fields.source.interface().with(controls::FUNCTION, &format!("{op}=FUNCTION"));
            return Err(localized!(
                "Op {op} is taken for a read, but has the argument {value}; say what it is with {}",
                "Op {op} 被当作读取，却带有参数 {value}；请说明它是什么（{}）",
                option
            ));
        }
        (_, value) => Some(value.filter(|value| !is_zero(value)).unwrap_or(Form::Nil)),
    };
    let argument = argument.ok_or_else(|| no_argument(&function, fields.source))?;
    Ok((function, key, argument))
}

/// Fails if a field that is left is set, and named like a condition.
fn refuse_condition(fields: &Fields) -> Result<(), LocalizedText> {
    let is_condition = |name: &String| {
        let lower = name.to_lowercase();
        CONDITIONS.iter().any(|word| lower.contains(word))
            && !is_harmless(name, &fields.source.options)
    };
    let set = fields.map.fields.iter().filter(|(_, value)| !is_zero(value));
    let Some(name) = set.map(|(name, _)| field_name(name)).find(is_condition) else {
        return Ok(());
    };
    Err(localized!(
        "the field \"{name}\" seems to make the operation conditional; a compare-and-set is read from From and To, which hold values; if it is no condition, {}",
        "字段 \"{name}\" 似乎给操作附加了条件；比较并交换应使用存放值的 From 和 To 字段；如果它不是条件，请{}",
        fields.source.interface().set(controls::IGNORE_FIELD, &name)
    ))
}

/// Returns the function for an `Op`. Numeric and boolean codes are those of the models in
/// Porcupine's tests, unless the user renames them.
fn function(op: &Form, can_compare: bool, fields: &mut Fields) -> String {
    let named = fields.function(op);
    let usual = match op {
        _ if named != op.to_string() => return named,
        Form::Whole(0) | Form::Bool(true) => "get",
        Form::Whole(1) | Form::Bool(false) => "put",
        Form::Whole(2) if can_compare => "cas",
        Form::Whole(2) => "append",
        _ => return named,
    };
    let option = fields.source.interface().with(controls::FUNCTION, &format!("{op}=FUNCTION"));
    fields.source.note(localized!(
        "Op {op} is {usual}, as in Porcupine's own models ({}).",
        "按照 Porcupine 自带的模型，Op {op} 是 {usual}（{}）。",
        option
    ));
    usual.to_string()
}

fn flag(map: &mut Map, names: &[&str]) -> Option<bool> {
    let at = names.iter().find_map(|name| map.position(name))?;
    let Form::Bool(value) = map.fields[at].1 else { return None };
    map.fields.remove(at);
    Some(value)
}

/// Whether the value is one of Go's zero values, which a field has if it was never set.
pub fn is_zero(form: &Form) -> bool {
    matches!(form, Form::Nil | Form::Whole(0) | Form::Bool(false)) || form.word() == Some("")
}
