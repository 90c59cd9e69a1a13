//! The steps that say the requests and faults of a scenario, without their times.

use std::collections::BTreeSet;

use splitbrain_catalog as catalog;
use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_scenario::comparison;
use splitbrain_scenario::fault_table::field::Value;
use splitbrain_scenario::fault_table::{FaultKind, FaultParts};
use splitbrain_scenario::validate::{ScenarioError, ValidScenario};
use splitbrain_sim::event::EventKind;
use splitbrain_sim::fault::{Fault, MessageName, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::recording::unhashed::unhashed_simulation;
use splitbrain_sim::scheduler::flight::Flight;
use splitbrain_sim::scheduler::{Simulation, SimulationConfig};
use splitbrain_sim::time::Time;

use crate::input::Input;
use crate::requests::Requests;
use crate::resolver::just_sent;

/// A step, with the inputs that it gives at its time.
pub struct Phrase {
    pub inputs: Vec<Input>,
    pub line: String,
    /// The same step with the event that it waits for, which may then need no time.
    pub waiting_line: Option<String>,
    /// Whether its fault finds nothing to act on, which is an error in a text.
    pub is_idle: bool,
}

impl Phrase {
    /// The step of a request or a note.
    pub fn plain(input: Input, line: String) -> Phrase {
        Phrase { inputs: vec![input], line, waiting_line: None, is_idle: false }
    }
}

/// The steps for the requests and then the faults, as the first side sees them. What only another
/// side has gets none.
pub fn phrases(whole: &ValidScenario) -> Result<Vec<Phrase>, ScenarioError> {
    let part = comparison::parts(whole, &catalog::protocols())?.swap_remove(0);
    let setup = catalog::setup_of(&part.scenario)?;
    let cluster = setup.protocol.cluster();
    let requests = Requests::new(whole.protocol, &setup.protocol, &cluster);

    let mut phrases = Vec::new();
    for it in &part.scenario.requests {
        let line = format!("{}: {}", setup.name(it.node), requests.write(it.node, it.word));
        phrases.push(Phrase::plain(Input::Request(it.clone()), line));
    }

    let mut sim = unhashed_simulation(&setup);
    let mut named = BTreeSet::new();
    let mut index = 0;
    while let Some(timed) = setup.faults.get(index) {
        let is_earlier = |at| at < timed.at;
        while !sim.is_flooded()
            && (sim.has_immediate_events() || sim.next_time(&setup).is_some_and(is_earlier))
        {
            sim.step(&setup);
        }
        let message = FaultParts::of(&timed.fault).message();
        let name_of = |kind: usize| Some(cluster.message_kinds.get(kind)?.name);
        let (line, waiting_line, count) = match crash_before_sending(&sim, &setup.faults[index..]) {
            Some((node, count)) => {
                let line = format!("crash {} before it sends", setup.name(node));
                let kind = message.and_then(|it| name_of(kind_of(&sim, &setup, it)?));
                let waiting_line = kind.map(|kind| format!("{line} {kind}"));
                (line, waiting_line, count)
            }
            None => {
                let fresh =
                    message.filter(|it| named.insert(*it) && whole.compared_with.is_empty());
                let kind = fresh.and_then(|it| name_of(kind_if_oldest(&sim, &setup, it)?));
                (phrase(timed, kind, &sim, &setup), None, 1)
            }
        };
        let positions = &part.mapping.faults[index..index + count];
        let inputs = positions.iter().map(|at| Input::Fault(whole.faults[*at].clone())).collect();
        index += count;
        let mut is_idle = false;
        while (sim.faults_injected() as usize) < index
            && !sim.is_flooded()
            && let Some(event) = sim.step(&setup)
        {
            is_idle |= matches!(event.kind, EventKind::Missed);
        }
        phrases.push(Phrase { inputs, line, waiting_line, is_idle });
    }
    Ok(phrases)
}

/// The node whose crash before it sends is what `faults` begin with, and the number of those.
fn crash_before_sending(
    sim: &Simulation<DynProtocol>,
    faults: &[TimedFault],
) -> Option<(NodeId, usize)> {
    let TimedFault { at, fault: Fault::Drop { message } } = *faults.first()? else { return None };
    let node = message.from;
    let drops = just_sent(sim, node, at).into_iter().map(|(_, message)| Fault::Drop { message });
    let all = drops.chain([Fault::Crash { node }]).map(|fault| TimedFault { at, fault });
    let all = Vec::from_iter(all);
    faults.starts_with(&all).then_some((node, all.len()))
}

/// The kind of a message in flight.
fn kind_of(
    sim: &Simulation<DynProtocol>,
    setup: &SimulationConfig<DynProtocol>,
    name: MessageName,
) -> Option<usize> {
    let id = sim.find_in_flight(name)?;
    let (_, flight) = sim.flights().find(|(it, _)| *it == id)?;
    Some(setup.protocol.message_kind(&flight.envelope.message).into())
}

/// The kind of a message in flight, if no older one of that kind is on its link.
fn kind_if_oldest(
    sim: &Simulation<DynProtocol>,
    setup: &SimulationConfig<DynProtocol>,
    name: MessageName,
) -> Option<usize> {
    let kind_of = |it: &Flight<DynProtocol>| setup.protocol.message_kind(&it.envelope.message);
    let flights = || sim.flights().map(|(_, flight)| flight);
    let on_link =
        || flights().filter(|it| (it.envelope.from, it.envelope.to) == (name.from, name.to));
    let kind = kind_of(on_link().find(|flight| flight.nth == name.nth)?);
    (on_link().find(|flight| kind_of(flight) == kind)?.nth == name.nth).then_some(kind.into())
}

/// The step of a fault. `kind` names its message, and `sim` is the run just before it.
fn phrase(
    timed: &TimedFault,
    kind: Option<&str>,
    sim: &Simulation<DynProtocol>,
    setup: &SimulationConfig<DynProtocol>,
) -> String {
    let parts = FaultParts::of(&timed.fault);
    let is_cut = |it: &Flight<DynProtocol>| sim.world().is_cut(it.envelope.from, it.envelope.to);
    if parts.spec.kind == FaultKind::HealCuts && !sim.flights().any(|(_, flight)| is_cut(flight)) {
        return "heal".to_string();
    }
    let kind = if parts.spec.kind == FaultKind::Lie { None } else { kind };
    let mut nodes = parts.nodes().map(|node| setup.name(node));
    let arguments = parts.values().filter_map(|(field, number)| {
        let time = Time(number.unsigned_abs() as u64);
        Some(match (field.value, kind) {
            (Value::From, Some(kind)) => format!(" {kind} from {}", nodes.next()?),
            (Value::To, Some(_)) => format!(" to {}", nodes.next()?),
            (Value::Nth, Some(_)) => return None,
            (Value::DurationUs, Some(_)) => format!(" by {time}ms"),
            (Value::Node | Value::Nodes | Value::From | Value::To, _) => {
                format!(" {}", nodes.next()?)
            }
            (Value::Nth, _) => format!(" #{number}"),
            (Value::DurationUs, _) => format!(" {time}ms"),
            (Value::ShiftUs, _) => format!(" {}{time}ms", if number < 0 { '-' } else { '+' }),
            (Value::RatePermille | Value::Index, _) => format!(" {number}"),
        })
    });
    parts.spec.key.to_string() + &arguments.collect::<String>()
}
