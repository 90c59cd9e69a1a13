//! Faults in words: `crash P1`, `drop Accept → A3`, `partition {A3} | rest`. The sentences are in
//! [`splitbrain_scenario::fault_table`].

use splitbrain_base::lang::{Lang, Piece, StaticText, pieces};
use splitbrain_base::text;
use splitbrain_scenario::fault_table::field::Value;
use splitbrain_scenario::fault_table::{FULL_SPEED, FaultParts};
use splitbrain_sim::fault::{Fault, MessageName};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::player::{ClusterInfo, LocalizedText};

/// The display name of a node, such as `P1`.
pub fn node_name(cluster: &ClusterInfo, node: NodeId) -> String {
    let found = cluster.nodes.iter().find(|other| other.id == node);
    found.map_or_else(|| node.to_string(), |node| node.name.clone())
}

/// Says what a fault does. `label` is the text of the message it acts on, where it is known.
pub fn describe(cluster: &ClusterInfo, fault: &Fault, label: Option<&str>, lang: Lang) -> String {
    let value = |key: &str| value_of(cluster, fault, key, label, lang);
    fill(sentence_of(fault).get(lang), value)
}

/// The sentence template for a fault, with its fields in braces.
pub fn sentence_of(fault: &Fault) -> StaticText {
    match fault {
        Fault::SlowNode { step_us: 0, .. } => FULL_SPEED,
        _ => FaultParts::of(fault).spec.sentence,
    }
}

/// The text that replaces the field `key` in a fault's sentence template.
pub fn value_of(
    cluster: &ClusterInfo,
    fault: &Fault,
    key: &str,
    label: Option<&str>,
    lang: Lang,
) -> String {
    let parts = FaultParts::of(fault);
    match parts.message() {
        Some(message) if key == "message" => message_words(cluster, message, label, lang),
        _ => value_words(cluster, &parts, key),
    }
}

/// Puts the values of its fields into a sentence.
fn fill(sentence: &str, value: impl Fn(&str) -> String) -> String {
    let texts = pieces(sentence).map(|piece| match piece {
        Piece::Text(text) => text.to_string(),
        Piece::Field(key) => value(key),
    });
    texts.collect()
}

fn value_words(cluster: &ClusterInfo, parts: &FaultParts, key: &str) -> String {
    let Some((field, number)) = parts.values().find(|(field, _)| field.key == key) else {
        // Only the side of a twin can be without a number.
        return if key == "side" { "{}".to_string() } else { String::new() };
    };
    match field.value {
        Value::Node | Value::From | Value::To => node_name(cluster, NodeId(number as u16)),
        Value::Nodes => {
            let names: Vec<String> = parts.side().map(|node| node_name(cluster, node)).collect();
            format!("{{{}}}", names.join(" "))
        }
        Value::Nth | Value::RatePermille | Value::Index => (number as u64).to_string(),
        Value::DurationUs => Time(number as u64).to_string(),
        Value::ShiftUs => {
            let sign = if number < 0 { '−' } else { '+' };
            format!("{sign}{}", Time(number.unsigned_abs() as u64))
        }
    }
}

fn message_words(
    cluster: &ClusterInfo,
    message: MessageName,
    label: Option<&str>,
    lang: Lang,
) -> String {
    let from = node_name(cluster, message.from);
    let to = node_name(cluster, message.to);
    match label {
        Some(label) => format!("{label}: {from} → {to}"),
        None => {
            text!(lang, "message {} on {from} → {to}", "{from} → {to} 的第 {} 条消息", message.nth)
        }
    }
}

pub fn describe_both(cluster: &ClusterInfo, fault: &Fault) -> LocalizedText {
    LocalizedText {
        en: describe(cluster, fault, None, Lang::En),
        zh: describe(cluster, fault, None, Lang::Zh),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::{ClusterNode, Hue};

    fn cluster() -> ClusterInfo {
        let node = |id: u16, name: &str| ClusterNode {
            id: NodeId(id),
            name: name.to_string(),
            role: StaticText::new("acceptor", "接受者"),
            hue: Hue::Blue,
            is_client: false,
        };
        ClusterInfo {
            nodes: vec![node(0, "P1"), node(1, "A3")],
            links: Vec::new(),
            message_kinds: Vec::new(),
            protocol: StaticText::new("Paxos", "Paxos"),
            ..ClusterInfo::default()
        }
    }

    #[test]
    fn faults_read_as_in_the_design() {
        let p1 = NodeId(0);
        let a3 = NodeId(1);
        let cluster = cluster();
        let say = |fault: Fault, label: Option<&str>| describe(&cluster, &fault, label, Lang::En);
        assert_eq!(say(Fault::Crash { node: p1 }, None), "crash P1");
        assert_eq!(say(Fault::Partition { side: vec![a3] }, None), "partition {A3} | rest");
        let message = MessageName { from: p1, to: a3, nth: 2 };
        assert_eq!(say(Fault::Drop { message }, Some("Accept 1")), "drop Accept 1: P1 → A3");
        assert_eq!(
            say(Fault::Delay { message, by_us: 20_000 }, None),
            "delay message 2 on P1 → A3 +20 ms"
        );
        assert_eq!(say(Fault::JumpClock { node: a3, by_us: -500 }, None), "clock skew A3 −0.5 ms");
        assert_eq!(describe(&cluster, &Fault::HealCuts, None, Lang::Zh), "恢复网络分区");
    }
}
