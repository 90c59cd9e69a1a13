//! The key `vary`: what can be varied, and the scenario with one value of each varied parameter.

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_scenario::link::syntax::{SourceSpan, parse_time, print_time};
use splitbrain_scenario::problem::{ScenarioError, say_param};
use splitbrain_scenario::registry;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::{DURATION_US_MAX, PPM_MAX};
use splitbrain_sim::params::{ParamKind, ParamSpec};
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::{Latency, Network};

use crate::error::{ExperimentError, quoted};
use crate::experiment::Vary;
use crate::nodes::Renumbering;
use crate::protocols::Protocols;
use crate::setting::{Axis, AxisValue};

const KEY: &str = "vary";
const NETWORK_PREFIX: &str = "net~";
const CONSTANT_PREFIX: &str = "const~";
const LATENCY: &str = "latency";
const LOSS: &str = "loss";

/// Something that an experiment can vary.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variable {
    /// For [`Vary::key`].
    pub key: String,
    pub title: LocalizedText,
    /// Its value in the scenario.
    pub present: String,
    pub kind: VariableKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VariableKind {
    Param(ParamSpec),
    /// A constant of the script, by name.
    Constant(String),
    /// The mean latency in ms, or in µs with the suffix `u`.
    Latency,
    /// Lost messages per million.
    Loss,
}

/// Returns what can be varied in one side of a scenario.
pub fn variables(
    scenario: &Scenario,
    protocols: &dyn Protocols,
) -> Result<Vec<Variable>, ScenarioError> {
    let texts = protocols.make(scenario)?.cluster().params;
    let specs = registry::find(protocols.infos(), scenario.protocol).map_or(&[][..], |it| it.specs);
    let params = specs.iter().filter(|spec| spec.kind != ParamKind::Text).map(|spec| {
        let title = texts.iter().find(|text| text.spec.key == spec.key).map(|text| text.title);
        let title = title.map(|title| LocalizedText::new(title.en, title.zh));
        Variable {
            key: spec.key.to_string(),
            title: title.unwrap_or_else(|| LocalizedText::same(spec.key)),
            present: scenario.params.get(spec).to_string(),
            kind: VariableKind::Param(*spec),
        }
    });
    let mut variables: Vec<Variable> = params.collect();

    let constants = protocols.script(scenario).map_or_default(|script| script.constants);
    for (name, value) in constants {
        let prefix = if [LATENCY, LOSS].contains(&&*name) { CONSTANT_PREFIX } else { "" };
        let (key, title) = (format!("{prefix}{name}"), LocalizedText::same(&name));
        let present = value.trim_matches(['"', '\'']).to_string();
        variables.push(Variable { key, title, present, kind: VariableKind::Constant(name) });
    }

    let link = scenario.network.default;
    let latency = print_time(Time(link.latency.mean_us()));
    let network = [
        (LATENCY, ("Mean latency (ms)", "平均延迟（毫秒）"), latency, VariableKind::Latency),
        (LOSS, ("Message loss", "丢包率"), link.loss_ppm.to_string(), VariableKind::Loss),
    ];
    for (name, (en, zh), present, kind) in network {
        let is_taken = variables.iter().any(|other| bare(&other.key) == name);
        let key = format!("{}{name}", if is_taken { NETWORK_PREFIX } else { "" });
        variables.push(Variable { key, title: LocalizedText::new(en, zh), present, kind });
    }

    Ok(variables)
}

fn bare(key: &str) -> &str {
    key.strip_prefix(NETWORK_PREFIX).or(key.strip_prefix(CONSTANT_PREFIX)).unwrap_or(key)
}

/// Returns the variable that a key stands for, or `None` if there is none of that name.
pub(crate) fn find<'a>(
    variables: &'a [Variable],
    key: &str,
) -> Result<Option<&'a Variable>, ExperimentError> {
    let is_meant = |variable: &&Variable| {
        let prefix = match variable.kind {
            VariableKind::Param(_) => "",
            VariableKind::Constant(_) => CONSTANT_PREFIX,
            VariableKind::Latency | VariableKind::Loss => NETWORK_PREFIX,
        };
        key.trim_prefix(prefix) == bare(&variable.key)
    };
    match variables.iter().filter(is_meant).collect::<Vec<_>>()[..] {
        [one, other, ..] => Err(ExperimentError::new(
            KEY,
            format!(
                "\"{key}\" is ambiguous: write {} for the script's constant, or {} for the network",
                one.key, other.key
            ),
            format!("“{key}”有歧义：脚本的常量请写 {}，网络请写 {}", one.key, other.key),
        )),
        ref found => Ok(found.first().copied()),
    }
}

/// Describes a varied parameter. At least one of the sides must have it.
pub(crate) fn axis(vary: &Vary, sides: &[Vec<Variable>]) -> Result<Axis, ExperimentError> {
    let mut found = None;
    for variables in sides {
        found = found.or(find(variables, &vary.key)?);
    }
    let variable = found.ok_or_else(|| unknown(&vary.key, sides))?;
    let mut values: Vec<AxisValue> = Vec::new();
    for text in &vary.values {
        let value = axis_value(variable, text)?;
        if values.iter().any(|other| other.label == value.label) {
            let (key, text) = (&vary.key, quoted(text));
            let en = format!("\"vary\" has the value {text} twice for {key}");
            return Err(ExperimentError::new(KEY, en, format!("“vary”中 {key} 的值 {text} 重复")));
        }
        values.push(value);
    }
    Ok(Axis { key: variable.key.clone(), title: variable.title.clone(), values })
}

fn unknown(key: &str, sides: &[Vec<Variable>]) -> ExperimentError {
    let mut known: Vec<&str> = Vec::new();
    for variable in sides.iter().flatten() {
        if !known.contains(&&*variable.key) {
            known.push(&variable.key);
        }
    }
    let key = quoted(key);
    ExperimentError::new(
        KEY,
        format!("\"{key}\" can't be varied (known: {})", known.join(", ")),
        format!("“{key}”不是可变的参数（已知：{}）", known.join("、")),
    )
}

pub(crate) fn axis_value(variable: &Variable, text: &str) -> Result<AxisValue, ExperimentError> {
    let span = SourceSpan::new(text);
    let expected = |en: &str, zh: &str| ExperimentError {
        position: None,
        ..ExperimentError::expected(KEY, span, en, zh)
    };

    let (label, number) = match variable.kind {
        VariableKind::Latency => {
            let us = parse_time(span).ok().map(Time::us);
            let us = us.filter(|us| (1..=DURATION_US_MAX).contains(us)).ok_or_else(|| {
                expected(
                    "a mean latency above 0 and up to 1000000 ms, such as 11 or 500u",
                    "大于 0、不超过 1000000 毫秒的平均延迟，例如 11 或 500u",
                )
            })?;
            (decimal(us, 3), Some(us))
        }
        VariableKind::Loss => {
            let ppm = span.number(0, PPM_MAX.into()).map_err(|_| {
                expected("a loss per million, from 0 to 1000000", "每百万条的丢包数，0 到 1000000")
            })?;
            (format!("{}%", decimal(ppm, 4)), Some(ppm))
        }
        _ if text.is_empty() || !text.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'_') => {
            return Err(expected("a whole number or a word", "非负整数或单词"));
        }
        _ => (text.to_string(), span.us().ok()),
    };
    Ok(AxisValue { text: text.to_string(), label, number })
}

/// Writes `number` / 10^`places` without trailing zeros.
pub(crate) fn decimal(number: u64, places: u32) -> String {
    let (unit, width) = (10_u64.pow(places), places as usize);
    let text = format!("{}.{:0width$}", number / unit, number % unit);
    text.trim_end_matches('0').trim_end_matches('.').to_string()
}

/// Returns one side's scenario with these values. Its faults, requests and links go to the same
/// nodes as before, whatever their numbers are now. `cluster` is that of `side`.
pub(crate) fn apply(
    (side, cluster): (&Scenario, &ClusterInfo),
    values: &[(&Variable, &AxisValue)],
    protocols: &dyn Protocols,
) -> Result<Scenario, ExperimentError> {
    let mut constants = Vec::new();
    let mut scenario = side.clone();
    for (variable, value) in values {
        match &variable.kind {
            VariableKind::Param(spec) => {
                let set = scenario.params.set(&[*spec], spec.key, &value.text);
                set.map_err(|error| ExperimentError::of(KEY, say_param(&error)))?;
            }
            VariableKind::Constant(name) => constants.push((name.as_str(), value.text.as_str())),
            VariableKind::Latency | VariableKind::Loss => {}
        }
    }

    let mut has_new_requests = false;
    if !constants.is_empty() {
        scenario = protocols.with_constants(&scenario, &constants)?;
        // The requests and the duration follow the script, unless the link has set them.
        if let (Some(old), Some(new)) = (protocols.script(side), protocols.script(&scenario)) {
            has_new_requests = side.requests == old.scenario.requests;
            let follows = side.until == old.scenario.until;
            scenario.until = if follows { new.scenario.until } else { side.until };
            scenario.requests = new.scenario.requests;
        }
    }

    let varied = protocols.make(&scenario)?.cluster();
    let nodes = Renumbering::new(cluster, &varied).with_twins(&side.faults, varied.nodes.len());
    if !has_new_requests {
        let requests = side.requests.iter().map(|request| nodes.request(request));
        scenario.requests = requests.collect::<Result<_, _>>()?;
    }
    scenario.faults =
        side.faults.iter().map(|timed| nodes.fault(timed)).collect::<Result<_, _>>()?;
    scenario.network = nodes.network(&scenario.network);

    for (variable, value) in values {
        match (&variable.kind, value.number) {
            (VariableKind::Latency, Some(us)) => scale_latency(&mut scenario.network, us)?,
            (VariableKind::Loss, Some(ppm)) => set_loss(&mut scenario.network, ppm as u32),
            _ => {}
        }
    }
    Ok(scenario)
}

/// Scales all links by one factor, so that the default link gets this mean.
fn scale_latency(network: &mut Network, to_us: u64) -> Result<(), ExperimentError> {
    let from_us = network.default.latency.mean_us();
    if from_us == 0 {
        return Err(ExperimentError::new(
            KEY,
            "a network without latency can't be scaled; set one with \"net\"",
            "没有延迟的网络无法缩放；请用“net”设置延迟",
        ));
    }
    // Both factors are at most a thousand seconds in µs, so the product fits.
    let scale = |us: u64| (us * to_us + from_us / 2) / from_us;
    let overrides = network.links.iter_mut().map(|(_, link)| link);
    for link in overrides.chain([&mut network.default]) {
        link.latency = match link.latency {
            Latency::Fixed { us } => Latency::Fixed { us: scale(us).max(1) },
            Latency::Uniform { min_us, max_us } => {
                Latency::Uniform { min_us: scale(min_us), max_us: scale(max_us) }
            }
            Latency::Exponential { min_us, mean_us } => {
                Latency::Exponential { min_us: scale(min_us), mean_us: scale(mean_us) }
            }
        };
    }
    Ok(())
}

/// Sets the loss of all links. One that was lossier than the default stays at least that lossy.
fn set_loss(network: &mut Network, ppm: u32) {
    let before = network.default.loss_ppm;
    for (_, link) in network.links.iter_mut() {
        link.loss_ppm = if link.loss_ppm > before { link.loss_ppm.max(ppm) } else { ppm };
    }
    network.default.loss_ppm = ppm;
}
