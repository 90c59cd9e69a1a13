//! Compiles the phrases for faults and links, such as `delay P1 A2 #3 50ms` and `P1 -> A2 5ms`.

use std::collections::BTreeSet;

use super::value::{Result, Value};

/// Each fault's name in scenario files, its arguments, and its code with a `$` for each argument.
const FAULTS: &[(&str, &str, &str)] = &[
    ("crash", "NODE", "Crash { node: $ }"),
    ("tear_write", "NODE", "TearWrite { node: $ }"),
    ("restart", "NODE", "Restart { node: $ }"),
    ("restart_disk_lost", "NODE", "RestartDiskLost { node: $ }"),
    ("pause", "NODE", "Pause { node: $ }"),
    ("resume", "NODE", "Resume { node: $ }"),
    ("partition", "NODES", "Partition { side: $ }"),
    ("cut", "NODE NODE", "Cut { a: $, b: $ }"),
    ("cut_one_way", "FROM TO", "CutOneWay { from: $, to: $ }"),
    ("heal", "NODE NODE", "Heal { a: $, b: $ }"),
    ("heal_cuts", "", "HealCuts"),
    ("drop", "FROM TO #N", "Drop { message: message($, $, $) }"),
    ("delay", "FROM TO #N Nms", "Delay { message: message($, $, $), by_us: $ }"),
    ("duplicate", "FROM TO #N", "Duplicate { message: message($, $, $) }"),
    ("corrupt", "FROM TO #N", "Corrupt { message: message($, $, $) }"),
    ("jump_clock", "NODE ±Nms", "JumpClock { node: $, by_us: $ }"),
    ("drift_clock", "NODE PERMILLE", "DriftClock { node: $, rate_permille: $ }"),
    ("slow_node", "NODE Nms", "SlowNode { node: $, step_us: $ }"),
    ("slow_link", "FROM TO Nms", "SlowLink { from: $, to: $, extra_us: $ }"),
    ("heal_everything", "", "HealEverything"),
    ("twin", "NODE NODES", "Twin { node: $, side: $ }"),
    ("lie", "FROM TO #N VARIANT", "Lie { message: message($, $, $), variant: $ }"),
    ("rot", "NODE PLACE", "Rot { node: $, place: $ }"),
];

/// Returns the number of the node with this name.
pub fn node(name: &str, at: &Value, nodes: &[&str]) -> Result<usize> {
    let missing = || at.error(format!("{name:?} is not in `nodes`, which is {nodes:?}"));
    nodes.iter().position(|node| *node == name).ok_or_else(missing)
}

pub fn fault(phrase: &Value, nodes: &[&str]) -> Result<String> {
    let mut words = phrase.string()?.split_whitespace();
    let name = words.next().unwrap_or_default();
    let Some((_, arguments, template)) = FAULTS.iter().find(|row| row.0 == name) else {
        let known: Vec<&str> = FAULTS.iter().map(|row| row.0).collect();
        return Err(phrase.unknown("fault", name, &known));
    };
    let usage = || phrase.expected(&format!("{:?}", format!("{name} {arguments}").trim_end()));
    let mut code = format!("Fault::{template}");
    for argument in arguments.split_whitespace() {
        let word = words.next().ok_or_else(usage)?;
        let value = match argument {
            "NODE" | "FROM" | "TO" => format!("NodeId({})", node(word, phrase, nodes)?),
            "NODES" => {
                let side = [word].into_iter().chain(&mut words).map(|it| node(it, phrase, nodes));
                let side = side.collect::<Result<BTreeSet<_>>>()?;
                format!("side(&{:?})", Vec::from_iter(side))
            }
            _ => number(argument, word).ok_or_else(usage)?.to_string(),
        };
        code = code.replacen('$', &value, 1);
    }
    words.next().map_or(Ok(code), |_| Err(usage()))
}

/// Reads a number of the given form. Durations are returned in µs.
fn number(form: &str, word: &str) -> Option<i64> {
    match form {
        "#N" => number("N", word.strip_prefix('#')?).filter(|nth| *nth > 0),
        "Nms" => number("±Nms", word).filter(|us| *us >= 0),
        "±Nms" => word.strip_suffix("ms")?.parse::<i64>().ok()?.checked_mul(1_000),
        _ => word.parse::<u32>().ok().map(i64::from),
    }
}

pub fn link(phrase: &Value, nodes: &[&str]) -> Result<String> {
    let usage = || phrase.expected(r#""FROM -> TO Nms" or "NODE <-> NODE Nms""#);
    let words: Vec<&str> = phrase.string()?.split_whitespace().collect();
    let [a, arrow @ ("->" | "<->"), b, latency] = words[..] else { return Err(usage()) };
    let (a, b) = (node(a, phrase, nodes)?, node(b, phrase, nodes)?);
    let us = number("Nms", latency).ok_or_else(usage)?;
    let one_way = |from, to| format!("set_link(s, {from}, {to}, {us});\n");
    Ok(if arrow == "->" { one_way(a, b) } else { one_way(a, b) + &one_way(b, a) })
}
