//! Gives each process a lane: a service, or each of its instances if it has several.

use std::collections::{BTreeMap, BTreeSet};

use crate::trace::read::limits::HOSTS_MAX;
use crate::trace::read::options::Setting;
use crate::trace::read::problem::TraceError;
use crate::trace::read::report::{Reporter, unknown_value};
use crate::trace::read::spans::span::{SERVICE, Span, field};

/// The attributes that tell instances apart in OpenTelemetry, Jaeger and Zipkin, the best first.
pub(crate) const INSTANCES: [&str; 12] = [
    "service.instance.id",
    "k8s.pod.name",
    "host.name",
    "hostname",
    "container.name",
    "ip",
    "ipv4",
    "ipv6",
    "port",
    "process.pid",
    "container.id",
    "client-uuid",
];
/// The fewest characters of a generated identifier, of which a lane shows only the first few.
const GENERATED_CHARS: usize = 32;
const SHOWN_CHARS: usize = 8;

/// The lane of each span.
pub fn lanes(spans: &[Span], reporter: &Reporter) -> Result<Vec<String>, TraceError> {
    let attributes = spans.iter().flat_map(|span| span.resource.iter().chain(&span.fields));
    let others: BTreeSet<&str> = attributes.map(|(name, _)| name.as_str()).collect();
    let mut choices = vec![SERVICE];
    choices.extend(INSTANCES.into_iter().filter(|name| others.contains(name)));
    choices.extend(others.into_iter().filter(|name| *name != SERVICE && !INSTANCES.contains(name)));
    if let Some(given) = reporter.given(Setting::Host) {
        let names: Vec<&str> = given.split(',').map(str::trim).collect();
        if let Some(unknown) = names.iter().find(|name| !choices.contains(name)) {
            return Err(unknown_value(Setting::Host, unknown, &choices));
        }
        reporter.assume(Setting::Host, given, &choices);
        return Ok(spans.iter().map(|span| by_attributes(span, &names)).collect());
    }
    let (mut lanes, mut used) = by_instance(spans);
    let count = lanes.iter().collect::<BTreeSet<_>>().len();
    if count > HOSTS_MAX {
        lanes = spans.iter().map(|span| span.service().to_string()).collect();
        used = Vec::new();
        reporter.note(
            "merged_instances",
            count,
            format!("{count} instances do not fit in {HOSTS_MAX} lanes, so each service has one."),
            format!("{count} 个实例超出了 {HOSTS_MAX} 条泳道的上限，因此每个服务只占一条泳道。"),
        );
    }
    used.insert(0, SERVICE);
    reporter.assume(Setting::Host, &used.join(","), &choices);
    Ok(lanes)
}

/// Returns a span's lane: the values of these attributes joined by `@`, or its service if it has
/// none of them.
fn by_attributes(span: &Span, names: &[&str]) -> String {
    let value = |name: &&str| field(&span.resource, name).or_else(|| field(&span.fields, name));
    let values: Vec<&str> = names.iter().filter_map(value).collect();
    if values.is_empty() { span.service().to_string() } else { values.join("@") }
}

/// The lane of each span, and the attributes that were needed.
fn by_instance(spans: &[Span]) -> (Vec<String>, Vec<&'static str>) {
    let mut services: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (at, span) in spans.iter().enumerate() {
        services.entry(span.service()).or_default().push(at);
    }
    let mut lanes = vec![String::new(); spans.len()];
    let mut used = Vec::new();
    for (service, own) in services {
        let values = |name| own.iter().map(|at| field(&spans[*at].resource, name)).collect();
        let mut columns: Vec<(&str, Vec<Option<&str>>)> =
            INSTANCES.into_iter().map(|name| (name, values(name))).collect();
        // Zipkin's spans of one process often have a port only where it is the server.
        columns.retain(|(name, values)| *name != "port" || values.iter().all(Option::is_some));
        columns.retain(|(_, values)| distinct(values.iter().flatten()) > 1);
        columns.sort_by_key(|(_, values)| values.iter().flatten().all(|value| is_generated(value)));
        let mut names = vec![service.to_string(); own.len()];
        for (attribute, values) in columns {
            let longer = extended(&names, &values);
            if distinct(longer.iter()) > distinct(names.iter()) {
                names = longer;
                used.extend((!used.contains(&attribute)).then_some(attribute));
            }
        }
        own.iter().zip(names).for_each(|(at, name)| lanes[*at] = name);
    }
    (lanes, used)
}

/// Appends each value to the name of its lane, as in `web@pod-1`. Generated identifiers are
/// shortened if they stay distinct.
fn extended(names: &[String], values: &[Option<&str>]) -> Vec<String> {
    fn short(value: &str) -> &str {
        if is_generated(value) { &value[..SHOWN_CHARS] } else { value }
    }
    let known = values.iter().flatten().copied();
    let can_shorten = distinct(known.clone().map(short)) == distinct(known);
    let extend = |(name, value): (&String, &Option<&str>)| match value {
        Some(value) => format!("{name}@{}", if can_shorten { short(value) } else { value }),
        None => name.clone(),
    };
    names.iter().zip(values).map(extend).collect()
}

fn is_generated(value: &str) -> bool {
    value.len() >= GENERATED_CHARS && value.bytes().all(|b| b.is_ascii_hexdigit() || b == b'-')
}

fn distinct<T: Ord>(values: impl Iterator<Item = T>) -> usize {
    values.collect::<BTreeSet<T>>().len()
}
