//! Faults in a scenario file, `{"at_us": 900000, "crash": {"node": "A1"}}`: a time, and one object
//! under the key of the kind, with the fields of [`crate::fault_table`].

use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::byzantine::twin_name;

use crate::comparison;
use crate::fault_table::field::{Field, Value};
use crate::fault_table::{FAULTS, FaultParts, FaultSpec};
use crate::file;
use crate::file::error::FileError;
use crate::file::reader::At;
use crate::json::Json;
use crate::numbering::Numbering;
use crate::problem::Place;
use crate::registry::ProtocolInfo;
use crate::scenario::Scenario;

/// Converts between nodes and their names, which stand for them in files.
#[derive(Clone, Copy)]
pub struct Names<'a>(pub &'a [String]);

impl Names<'_> {
    /// In a valid scenario every node has a name.
    pub fn json(self, node: NodeId) -> Json {
        Json::text(self.0.get(node.index()).map_or("", |name| name))
    }

    pub fn read(self, at: &At, place: Place) -> Result<NodeId, FileError> {
        let name = at.text()?;
        let unknown = || FileError::UnknownNode { place, name: name.to_string() };
        // An apostrophe is easier to type than the prime in a twin's name.
        let meant = name.strip_suffix('\'').map_or_else(|| name.to_string(), twin_name);
        let index = self.0.iter().position(|known| *known == meant).ok_or_else(unknown)?;
        Ok(NodeId(index as u16))
    }
}

pub(crate) fn fault_json(timed: &TimedFault, names: Names) -> Json {
    let parts = FaultParts::of(&timed.fault);
    let name = |number: i128| names.json(NodeId(number as u16));
    let field = |(position, field): (usize, &Field)| {
        let number = parts.numbers.get(position).copied().unwrap_or_default();
        let json = match field.value {
            Value::Node | Value::From | Value::To => name(number),
            Value::Nodes => Json::List(parts.side().map(|node| names.json(node)).collect()),
            Value::Nth | Value::DurationUs | Value::RatePermille | Value::Index => {
                Json::Whole(number as u64)
            }
            Value::ShiftUs => Json::signed(number as i64),
        };
        (field.key, json)
    };
    let fields = parts.spec.fields.iter().enumerate().map(field).collect();
    let at_us = Json::Whole(timed.at.us());
    Json::object(vec![("at_us", at_us), (parts.spec.key, Json::object(fields))])
}

/// Reads a list of faults, any of which may name a twin that another one creates.
pub(super) fn read_faults(list: &At, names: Names) -> Result<Vec<TimedFault>, FileError> {
    let nodes = names.0.len();
    let read = |numbering: Numbering| -> Result<Vec<TimedFault>, FileError> {
        let names = numbering.with_twin_names(names.0.to_vec());
        let items = list.list()?.into_iter().enumerate();
        items.map(|(index, at)| read_fault(index, at, Names(&names))).collect()
    };
    let if_all_had_twins =
        read(Numbering { nodes, twinned: (0..).map(NodeId).take(nodes).collect() })?;
    read(Numbering::new(nodes, &if_all_had_twins))
}

pub fn read_fault(index: usize, at: At, names: Names) -> Result<TimedFault, FileError> {
    let keys: Vec<&str> = ["at_us"].into_iter().chain(FAULTS.iter().map(|spec| spec.key)).collect();
    let object = at.object(&keys)?;
    let kinds = FAULTS.iter().filter_map(|spec| Some((spec, object.find(spec.key)?)));
    let mut kinds: Vec<(&FaultSpec, At)> = kinds.collect();
    let found = kinds.len();
    let (Some((spec, at)), 1) = (kinds.pop(), found) else {
        return Err(FileError::Acts { index, found });
    };
    let time = Time(object.u64("at_us")?.unwrap_or_default());
    Ok(TimedFault { at: time, fault: read_fields(spec, at, names, Place::Fault(index))? })
}

fn read_fields(spec: &FaultSpec, at: At, names: Names, place: Place) -> Result<Fault, FileError> {
    let keys: Vec<&str> = spec.fields.iter().map(|field| field.key).collect();
    let object = at.object(&keys)?;
    let mut numbers: Vec<i128> = Vec::new();
    for field in spec.fields {
        let node = |at: &At| names.read(at, place).map(|node| i128::from(node.0));
        match field.value {
            Value::Node | Value::From | Value::To => {
                numbers.push(node(&object.needed(field.key)?)?);
            }
            Value::Nodes => {
                for at in object.needed(field.key)?.list()? {
                    numbers.push(node(&at)?);
                }
            }
            Value::Nth | Value::RatePermille | Value::Index => {
                numbers.push(object.needed_u32(field.key)?.into())
            }
            Value::DurationUs => numbers.push(object.needed_u64(field.key)?.into()),
            Value::ShiftUs => numbers.push(object.needed_i64(field.key)?.into()),
        }
    }
    Ok(spec.build(&numbers))
}

/// Reads a single fault for `scenario`. It happens at `now` unless it has its own `at_us`.
pub fn fault(
    text: &str,
    scenario: &Scenario,
    now: Time,
    protocols: &[ProtocolInfo],
) -> Result<TimedFault, FileError> {
    let json = file::parsed(text)?;
    let names = comparison::names(scenario, protocols).map_err(FileError::Scenario)?;
    let names = Numbering::new(names.len(), &scenario.faults).with_twin_names(names);
    let at = At::whole_file(&json);
    let says_when = at.entries()?.iter().any(|(key, _)| key == "at_us");
    let fault = read_fault(0, at, Names(&names))?;
    Ok(if says_when { fault } else { TimedFault { at: now, ..fault } })
}
