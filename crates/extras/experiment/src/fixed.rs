//! The numbers that an experiment holds fixed. They decide its results as much as those it varies.

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_scenario::link::syntax::{SourceSpan, parse_time, print_time};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Latency;

use crate::error::ExperimentError;
use crate::experiment::Experiment;
use crate::protocols::Protocols;
use crate::setting::Grid;
use crate::template::{SALT, Template};
use crate::tied::{ELECTION, SPREAD};
use crate::valid::renumbered;
use crate::vary::{self, Variable, VariableKind, decimal};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fixed {
    /// For a number that can't be varied, the kind only gives its unit.
    pub variable: Variable,
    other: Option<Other>,
}

/// A number of the scenario that can't be varied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Other {
    Duplication,
    ForcedWrite,
    LazyWrite,
}

/// The fixed numbers of a side, given its scenario and what could be varied in it.
pub(crate) fn of_side(
    side: usize,
    (scenario, variables): (&Scenario, &[Variable]),
    grid: &Grid,
    templates: &[Template],
) -> Vec<Fixed> {
    let settings = grid.settings.iter().zip(templates).filter(|(it, _)| it.side == side);
    let templates = settings.map(|(_, template)| template);
    let is_fixed = |Variable { key, present, kind, .. }: &&Variable| {
        let is_unused = templates.clone().all(|it| it.unused.contains(&&**key));
        let is_shown = match kind {
            VariableKind::Param(_) if key == SALT || is_unused => false,
            VariableKind::Param(_) | VariableKind::Constant(_) => present.parse::<i64>().is_ok(),
            VariableKind::Latency | VariableKind::Loss => true,
        };
        is_shown && grid.axes.iter().all(|axis| axis.key != *key)
    };
    let fixed = variables.iter().filter(is_fixed).map(|variable| {
        let mut variable = variable.clone();
        if variable.key == SPREAD && templates.clone().all(|it| it.ties_spread) {
            variable.present = ELECTION.to_string();
        }
        Fixed { variable, other: None }
    });
    fixed.chain(others(scenario)).collect()
}

fn others(scenario: &Scenario) -> [Fixed; 3] {
    let fixed = |other, key: &str, (en, zh), (present, kind)| {
        let (key, title) = (key.to_string(), LocalizedText::new(en, zh));
        Fixed { variable: Variable { key, title, present, kind }, other: Some(other) }
    };
    let time = |us| (print_time(Time(us)), VariableKind::Latency);
    let share = (scenario.network.default.duplication_ppm.to_string(), VariableKind::Loss);
    let (forced, lazy) = (time(scenario.disk.force.mean_us()), time(scenario.disk.lazy_us));
    [
        fixed(Other::Duplication, "net.dup", ("Message duplication", "消息重复率"), share),
        fixed(Other::ForcedWrite, "disk.forced", ("Forced write (ms)", "强制写入（毫秒）"), forced),
        fixed(Other::LazyWrite, "disk.lazy", ("Lazy write (ms)", "延迟写入（毫秒）"), lazy),
    ]
}

impl Fixed {
    /// The key with its value and unit: `n=3`, `latency=10 ms`, `loss=5%`.
    pub fn label(&self) -> String {
        let Variable { key, present, kind, .. } = &self.variable;
        match (kind, parse_time(SourceSpan::new(present)), present.parse()) {
            (VariableKind::Latency, Ok(time), _) => format!("{key}={} ms", decimal(time.us(), 3)),
            (VariableKind::Loss, _, Ok(ppm)) => format!("{key}={}%", decimal(ppm, 4)),
            _ => format!("{key}={present}"),
        }
    }

    /// Gives the number another value, spelled as in `vary`.
    pub fn set(
        &self,
        text: &str,
        Experiment { scenario, aimed, ties_spread, .. }: &mut Experiment,
        protocols: &dyn Protocols,
    ) -> Result<(), ExperimentError> {
        let is_spread = matches!(self.variable.kind, VariableKind::Param(it) if it.key == SPREAD);
        if is_spread && text == ELECTION {
            *ties_spread = true;
            return Ok(());
        }

        let is_instant =
            matches!(self.other, Some(Other::ForcedWrite | Other::LazyWrite)) && text == "0";
        let value = (!is_instant).then(|| vary::axis_value(&self.variable, text)).transpose()?;
        let number = value.as_ref().and_then(|value| value.number).unwrap_or(0);

        match self.other {
            Some(Other::Duplication) => {
                let network = &mut scenario.network;
                let links = network.links.iter_mut().map(|(_, link)| link);
                links
                    .chain([&mut network.default])
                    .for_each(|it| it.duplication_ppm = number as u32);
            }
            Some(Other::ForcedWrite) => scenario.disk.force = Latency::Fixed { us: number },
            Some(Other::LazyWrite) => scenario.disk.lazy_us = number,
            None => {
                let cluster = protocols.make(scenario)?.cluster();
                let values = Vec::from_iter(value.iter().map(|value| (&self.variable, value)));
                let changed = vary::apply((scenario, &cluster), &values, protocols)?;
                *aimed = renumbered(aimed, scenario, &changed, protocols)?;
                *ties_spread &= !is_spread;
                *scenario = changed;
            }
        }
        Ok(())
    }
}
