//! The hosts of an imported trace as a cluster, and the unit of its times.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::cluster::cluster_info::STEP_WORTH_MS;
use splitbrain_presentation::player::{ClusterInfo, ClusterNode, Glyph, Hue, MessageKind, Unit};
use splitbrain_sim::protocol::NodeId;

use crate::trace::read::axis::{Axis, TimeUnit};
use crate::trace::read::{Origin, Trace};
use crate::trace::view::node;

pub fn cluster(trace: &Trace) -> ClusterInfo {
    let nodes = trace.hosts.iter().enumerate().map(|(index, name)| ClusterNode {
        id: NodeId(index as u16),
        name: name.replace(char::is_control, " "),
        role: role(trace.origin),
        hue: Hue::Blue,
        is_client: false,
    });
    ClusterInfo {
        nodes: nodes.collect(),
        links: links(trace),
        message_kinds: if trace.messages.is_empty() {
            Vec::new()
        } else {
            vec![MessageKind::new("message", Hue::Blue, Glyph::Disc)]
        },
        protocol: protocol(trace.origin),
        unit: unit(trace.axis),
        ..ClusterInfo::default()
    }
}

/// All pairs of hosts between which messages go.
fn links(trace: &Trace) -> Vec<(NodeId, NodeId)> {
    let count = trace.hosts.len();
    let mut links = Vec::new();
    let mut is_known = vec![false; count * count];
    for message in &trace.messages {
        let end = |event: u32| node(&trace.events[event as usize]);
        let a = end(message.from);
        let b = end(message.to);
        let (a, b) = (a.min(b), a.max(b));
        if !std::mem::replace(&mut is_known[a.index() * count + b.index()], true) {
            links.push((a, b));
        }
    }
    links
}

fn unit(axis: Axis) -> Unit {
    let Axis::Time { unit, density } = axis else { return Unit::Steps };
    let suffix = match unit {
        TimeUnit::Us => " µs",
        TimeUnit::Ms => " ms",
        TimeUnit::S => " s",
    };
    // On average, an event has as much room as a step.
    Unit::Own { suffix, worth: density.saturating_mul(STEP_WORTH_MS) }
}

fn role(origin: Origin) -> StaticText {
    match origin {
        Origin::Itf | Origin::Tlc => StaticText::new("lane", "泳道"),
        Origin::Otlp | Origin::Jaeger | Origin::Zipkin => StaticText::new("service", "服务"),
        Origin::ShiViz | Origin::JsonLines | Origin::Events => StaticText::new("host", "主机"),
    }
}

fn protocol(origin: Origin) -> StaticText {
    match origin {
        Origin::ShiViz => StaticText::new("Log", "日志"),
        Origin::JsonLines => StaticText::new("JSON log", "JSON 日志"),
        Origin::Events => StaticText::new("Event log", "事件日志"),
        Origin::Otlp => StaticText::new("OpenTelemetry spans", "OpenTelemetry span"),
        Origin::Jaeger => StaticText::new("Jaeger trace", "Jaeger 轨迹"),
        Origin::Zipkin => StaticText::new("Zipkin trace", "Zipkin 轨迹"),
        Origin::Itf => StaticText::new("ITF trace", "ITF 轨迹"),
        Origin::Tlc => StaticText::new("TLC counterexample", "TLC 反例"),
    }
}
