//! Reads an error trace as the TLA+ Toolbox copies it: a sequence of records, in each of which
//! `_TEAction` describes the action and the other fields are the variables.

use std::rc::Rc;

use crate::trace::read::formats::itf::shape;
use crate::trace::read::formats::{Input, tla_value};
use crate::trace::read::problem::{Expected, TraceError};
use crate::trace::read::states::{self, States};
use crate::trace::read::trace::Trace;
use crate::trace::read::value::Value;

const ACTION: &str = "_TEAction";

pub fn recognizes(text: &str) -> bool {
    text.trim_start().starts_with("<<") && text.contains(ACTION)
}

pub fn read(input: &Input) -> Result<Trace, TraceError> {
    let wrong = |path: &str, expected| TraceError::whole(shape(path, expected));
    let records = match tla_value::read(input.text) {
        Value::List(records) if !records.is_empty() => records,
        _ => return Err(wrong("the trace", Expected::States)),
    };
    let mut vars = records[0].keys().ok_or_else(|| wrong("state 1", Expected::State))?;
    vars.retain(|name| name != ACTION);
    let mut read = States { has_indexed_lists: true, ..States::default() };
    for record in &records {
        let value = |var: &String| {
            record.get(var).cloned().map(Rc::new).ok_or_else(|| wrong(var, Expected::Variable))
        };
        read.states.push(vars.iter().map(value).collect::<Result<_, _>>()?);
        let name = record.get(ACTION).and_then(|action| action.get("name"));
        read.actions.push(name.map_or_default(Value::display));
    }
    states::trace(States { vars, ..read }, input.part, input)
}
