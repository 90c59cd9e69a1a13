//! Sentences with names, times and numbers filled in.

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_presentation::player::{ClusterInfo, EventView, ViolationView};
use splitbrain_presentation::script::requests::FormsByNode;
use splitbrain_presentation::topics::costs::BlockView;
use splitbrain_scenario::scenario::TimedRequest;
use splitbrain_sim::protocol::{NodeId, PropertyKind};
use splitbrain_sim::time::Time;

use crate::ui::strings::faults;

/// A request in words. One that no form of its node describes is not spelled out, because its text
/// is a code.
pub fn request(
    cluster: &ClusterInfo,
    forms: &FormsByNode,
    &TimedRequest { node, word, .. }: &TimedRequest,
    lang: Lang,
) -> String {
    if forms.of(cluster, node).iter().any(|form| form.read(word.as_str()).is_some()) {
        return forms.told(cluster, node, word, lang);
    }
    let name = faults::node_name(cluster, node);
    text!(lang, "a request to {name}", "发给 {name} 的请求")
}

/// A request in words, with its time.
pub(crate) fn request_at(
    cluster: &ClusterInfo,
    forms: &FormsByNode,
    timed: &TimedRequest,
    lang: Lang,
) -> String {
    let (what, at) = (request(cluster, forms, timed, lang), timed.at);
    text!(lang, "{what} at {at} ms", "{at} ms 时 {what}")
}

pub fn ms(time: Time) -> String {
    format!("{time} ms")
}

/// The millisecond in which a moment falls, as the timeline writes it.
pub(crate) fn ms_whole(time: Time) -> String {
    format!("{} ms", time.us() / 1_000)
}

/// A time with at most one decimal, so that it does not flicker while the run plays.
pub fn ms_short(time: Time) -> String {
    let tenths = time.us() / 100;
    if tenths.is_multiple_of(10) {
        format!("{}", tenths / 10)
    } else {
        format!("{}.{}", tenths / 10, tenths % 10)
    }
}

pub fn speed(times: f64) -> String {
    format!("{}×", Time((times * 1_000.0).round() as u64))
}

pub fn characters(count: usize, lang: Lang) -> String {
    text!(lang, "{count} characters", "{count} 个字符")
}

/// The label of the button that shows more of a long list, with the number of rows `left`.
pub(crate) fn more_lines(left: usize, lang: Lang) -> String {
    text!(lang, "Show more ({left} left)", "显示更多（还有 {left} 条）")
}

pub(crate) fn failed_at(cluster: &ClusterInfo, violation: &ViolationView, lang: Lang) -> String {
    let at = violation.at;
    // A liveness goal is missed, not violated.
    let kind = cluster.properties.get(violation.property).map(|known| known.property.kind);
    if kind == Some(PropertyKind::Liveness) {
        text!(lang, "stalled at {at} ms", "在 {at} ms 判定停滞")
    } else {
        text!(lang, "violated at {at} ms", "在 {at} ms 被违反")
    }
}

/// Describes a blocked node: `R1: T1 prepared, waiting for C1 since 27 ms`.
pub fn blocked(cluster: &ClusterInfo, view: &BlockView, lang: Lang) -> String {
    let BlockView { block, since } = view;
    let name = |id: NodeId| cluster.nodes.get(id.index()).map_or("?", |node| node.name.as_str());
    let who = name(block.node);
    let state = cluster.state_label(block.state).get(lang);
    let state = match block.work.as_str() {
        "" => state.to_string(),
        work => format!("{work} {state}"),
    };
    let from = block.waits_for.get(lang);
    if block.is_down {
        return text!(lang, "{who}: {state}, must restart first", "{who}：{state}，须先重启");
    }
    text!(
        lang,
        "{who}: {state}, waiting for {from} since {since} ms",
        "{who}：{state}，自 {since} ms 起等待 {from}"
    )
}

pub fn since(time: Time, lang: Lang) -> String {
    let time = ms_short(time);
    text!(lang, "since {time} ms", "自 {time} ms 起")
}

/// The node and its remarks on an event; without remarks the event itself.
pub(crate) fn event_with_notes(cluster: &ClusterInfo, event: &EventView) -> String {
    let who = event.node.map(|node| faults::node_name(cluster, node)).unwrap_or_default();
    let what = if event.notes.is_empty() { event.text.clone() } else { notes(event) };
    format!("{who} {what}").trim_start().to_string()
}

/// An event's notes, joined and truncated, because a script can produce more text than a browser
/// can lay out quickly.
pub fn notes(event: &EventView) -> String {
    shortened(&event.notes.join(", "))
}

/// The beginning of a text that may be too long for a row of a list.
pub fn shortened(text: &str) -> String {
    const CHARACTERS_MAX: usize = 200;
    match text.char_indices().nth(CHARACTERS_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_string(),
    }
}

/// The address of a chapter of the documentation.
pub fn chapter(docs: &str, chapter: &str, lang: Lang) -> String {
    let folder = if lang == Lang::Zh { "zh/" } else { "" };
    let (page, anchor) = chapter.split_once('#').unwrap_or((chapter, ""));
    let anchor = if anchor.is_empty() { String::new() } else { format!("#{anchor}") };
    format!("{docs}{folder}{page}.html{anchor}")
}

/// Two texts joined by a colon, such as the label of a control for one item of a list.
pub fn act_on(act: &str, thing: &str, lang: Lang) -> String {
    text!(lang, "{act}: {thing}", "{act}：{thing}")
}
