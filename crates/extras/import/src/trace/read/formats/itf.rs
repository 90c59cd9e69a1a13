//! Reads the Informal Trace Format (Informal Systems, "ADR-015: Informal Trace Format in JSON"), in
//! which Apalache and Quint write sequences of states. Objects `#bigint`, `#tup`, `#set` and `#map`
//! are values that JSON lacks.

use std::borrow::Cow;

use std::rc::Rc;

use crate::trace::read::formats::{Input, is_list, json_error};
use crate::trace::read::limits::EVENTS_MAX;
use crate::trace::read::problem::{Expected, Problem, TraceError, shorten};
use crate::trace::read::states::{self, States};
use crate::trace::read::text_json::{self, TextJson};
use crate::trace::read::trace::Trace;
use crate::trace::read::value::Value;

const DEPTH_MAX: usize = 60;

/// Whether the text is one object with states, or a list of such objects.
pub fn recognizes(text: &str) -> bool {
    if is_list(text) {
        let is_trace = |json: &TextJson| json.get("states").and(json.get("vars")).is_some();
        let is_of_traces = |json: TextJson| json.list().first().is_some_and(is_trace);
        return text.contains("\"states\"") && text_json::parse(text).is_ok_and(is_of_traces);
    }
    let mut lines = text.lines().filter(|line| !line.trim().is_empty());
    let is_whole = |line: &str| line.trim_end().ends_with('}');
    // Objects in lines of their own are a log.
    if lines.next().is_some_and(is_whole) && lines.next().is_some_and(|line| line.starts_with('{'))
    {
        return false;
    }
    let mut after = text.match_indices("\"states\"").map(|(at, key)| &text[at + key.len()..]);
    text.trim_start().starts_with('{') && after.any(|rest| rest.trim_start().starts_with(':'))
}

pub fn read(input: &Input) -> Result<Trace, TraceError> {
    let json = text_json::parse(input.text).map_err(|fault| json_error(input.text, fault))?;
    let traces = if json.list().is_empty() { std::slice::from_ref(&json) } else { json.list() };
    if let [trace] = traces {
        return read_one(trace, input.part, input);
    }
    let parts: Vec<String> = (1..=traces.len()).map(|number| number.to_string()).collect();
    let wanted = input.part.unwrap_or(&parts[0]);
    let no_part = || TraceError::whole(Problem::NoSuchPart { part: wanted.to_string() });
    let part = parts.iter().position(|part| part == wanted).ok_or_else(no_part)?;
    Ok(Trace { parts, part, ..read_one(&traces[part], None, input)? })
}

fn read_one(json: &TextJson, part: Option<&str>, input: &Input) -> Result<Trace, TraceError> {
    let mut trace = states::trace(read_states(json).map_err(TraceError::whole)?, part, input)?;
    // Quint says that there is a violation, but not of what.
    if json.get("#meta").and_then(|meta| meta.get("status")?.text()) == Some("violation") {
        trace.verdict = "A property is violated".to_string();
    }
    Ok(trace)
}

pub fn shape(path: &str, expected: Expected) -> Problem {
    Problem::Shape { path: path.to_string(), expected }
}

fn read_states(json: &TextJson) -> Result<States, Problem> {
    if !matches!(json, TextJson::Object(_)) {
        return Err(shape("trace", Expected::Object));
    }
    let list = json.get("states").map_or(&[][..], TextJson::list);
    if list.is_empty() {
        return Err(shape("states", Expected::States));
    }
    if list.len() > EVENTS_MAX {
        return Err(Problem::TooManyEvents { max: EVENTS_MAX });
    }
    let vars: Vec<String> = match json.get("vars") {
        Some(vars) => names(vars)?,
        None if matches!(list[0], TextJson::Object(_)) => {
            let named = list[0].fields().iter().map(|(key, _)| key.to_string());
            named.filter(|key| key != "#meta").collect()
        }
        None => return Err(shape("states[0]", Expected::State)),
    };
    let mut states = Vec::with_capacity(list.len());
    for (index, state) in list.iter().enumerate() {
        if !matches!(state, TextJson::Object(_)) {
            return Err(shape(&format!("states[{index}]"), Expected::State));
        }
        let read = |var: &String| {
            let path = || format!("states[{index}].{}", shorten(var));
            let json = state.get(var).ok_or_else(|| shape(&path(), Expected::Variable))?;
            value(json, &path, 0)
        };
        states.push(vars.iter().map(|var| read(var).map(Rc::new)).collect::<Result<_, _>>()?);
    }
    let loops_to = match json.get("loop") {
        None | Some(TextJson::Null) => None,
        Some(state) => match state.whole() {
            Some(state) if state < states.len() as u64 => Some(state as u32),
            _ => return Err(shape("loop", Expected::Loop)),
        },
    };
    Ok(States { vars, states, loops_to, ..States::default() })
}

fn names(vars: &TextJson) -> Result<Vec<String>, Problem> {
    let TextJson::List(vars) = vars else { return Err(shape("vars", Expected::Variables)) };
    let names = vars.iter().map(|var| var.text().map(str::to_string));
    names.collect::<Option<_>>().ok_or_else(|| shape("vars", Expected::Variables))
}

/// Reads a value. `path` is its place in the file, for errors.
pub fn value(json: &TextJson, path: &dyn Fn() -> String, depth: usize) -> Result<Value, Problem> {
    if depth > DEPTH_MAX {
        return Err(Problem::TooDeep);
    }
    let all = |values: &[TextJson]| {
        values.iter().map(|json| value(json, path, depth + 1)).collect::<Result<Vec<_>, _>>()
    };
    let fields = match json {
        TextJson::List(values) => return Ok(Value::List(all(values)?)),
        TextJson::Object(fields) => fields,
        TextJson::Text(text) => return Ok(Value::string(text)),
        plain => {
            let text = plain.plain().map_or_else(|| "null".to_string(), Cow::into_owned);
            return Ok(Value::Plain(text));
        }
    };
    Ok(match fields.as_slice() {
        [(key, number)] if key == "#bigint" => {
            let text = number.plain().unwrap_or_default();
            let digits = text.trim_prefix('-');
            if digits.is_empty() || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
                return Err(Problem::Number { path: path(), text: text.into_owned() });
            }
            Value::Plain(text.into_owned())
        }
        [(key, TextJson::Text(text))] if key == "#unserializable" => Value::Plain(text.to_string()),
        [(key, inside)] if matches!(key.as_ref(), "#tup" | "#set" | "#map") => {
            let TextJson::List(values) = inside else { return Err(shape(&path(), Expected::List)) };
            let values = all(values)?;
            match key.as_ref() {
                "#tup" => Value::Tuple(values),
                "#set" => Value::set(values),
                _ => map(values).ok_or_else(|| shape(&path(), Expected::Pairs))?,
            }
        }
        fields => {
            let shown = fields.iter().filter(|(key, _)| key != "#meta");
            let read =
                shown.map(|(key, json)| Ok((key.to_string(), value(json, path, depth + 1)?)));
            Value::record(read.collect::<Result<_, Problem>>()?)
        }
    })
}

fn map(pairs: Vec<Value>) -> Option<Value> {
    let pair = |pair| match pair {
        Value::List(pair) | Value::Tuple(pair) => {
            <[Value; 2]>::try_from(pair).ok().map(|[key, value]| (key, value))
        }
        _ => None,
    };
    pairs.into_iter().map(pair).collect::<Option<_>>().map(Value::map)
}
