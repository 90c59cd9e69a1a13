//! The events of a counterexample as steps.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::{localized, text};
use splitbrain_presentation::cluster::byzantine::Byzantine;
use splitbrain_presentation::cluster::groups::{cut_off, groups_of};
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::note_text::NoteContext;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::text::event_text;
use splitbrain_sim::event::{Event, EventKind, MessageId};
use splitbrain_sim::protocol::{Effect, NodeId, StateRows};
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::time::Time;

use super::{Change, CounterexampleStep};

/// A long counterexample keeps only this many steps at its start, and `LAST_STEPS` at its end.
const FIRST_STEPS: usize = 100;
const LAST_STEPS: usize = 200;
/// The most effects of one step that are named.
const EFFECTS_MAX: usize = 8;
/// The most characters of a value that are shown.
const VALUE_CHARS_MAX: usize = 200;
const NO_VALUE: &str = "–";

#[derive(Default)]
pub struct Steps {
    first: Vec<CounterexampleStep>,
    last: VecDeque<CounterexampleStep>,
    left_out: usize,
    /// The latest value of each variable. A crashed node's values are kept, so that its restart
    /// shows what it has lost.
    values: BTreeMap<String, String>,
    idle: Option<IdleFirings>,
}

/// The timer firings since the last remark that changed no variable and sent nothing.
struct IdleFirings {
    from: Time,
    until: Time,
    /// Each node and timer, with its number of firings.
    counts: Vec<(String, String, u32)>,
}

impl Steps {
    /// Adds the latest event of the run.
    pub fn add<P: ProtocolView>(&mut self, run: &Run<P>, event: &Event<P>) {
        let changes = self.changes(run, event);
        let [en, zh] = [Lang::En, Lang::Zh].map(|lang| effects(run, event, lang));
        let chooses = event.effects.iter().any(|effect| matches!(effect, Effect::Choose(_)));
        let is_silent = changes.is_empty() && en.is_empty() && !chooses;
        match &event.kind {
            // A delay is reported with the message's delivery.
            EventKind::Delayed { .. } | EventKind::Missed => return,
            EventKind::Started { .. } | EventKind::Synced { .. } if is_silent => return,
            EventKind::Fired { node, timer } if is_silent => {
                return self.fold(event.time, run.setup().name(*node), timer.to_string());
            }
            _ => {}
        }
        let text = LocalizedText::new(
            [vec![cause(run, event, Lang::En)], en].concat().join("; "),
            [vec![cause(run, event, Lang::Zh)], zh].concat().join("；"),
        );
        self.push(CounterexampleStep { at_us: Some(event.time.us()), text, changes });
    }

    pub fn remark(&mut self, text: LocalizedText) {
        self.end_idle();
        self.push(CounterexampleStep { at_us: None, text, changes: Vec::new() });
    }

    pub fn finish(mut self) -> Vec<CounterexampleStep> {
        self.end_idle();
        let count = self.left_out;
        if count > 0 {
            let text = localized!("… {count} steps are left out", "……省略 {count} 步");
            self.first.push(CounterexampleStep { at_us: None, text, changes: Vec::new() });
        }
        self.first.extend(self.last);
        self.first
    }

    fn push(&mut self, step: CounterexampleStep) {
        if self.first.len() < FIRST_STEPS {
            return self.first.push(step);
        }
        self.last.push_back(step);
        if self.last.len() > LAST_STEPS {
            self.last.pop_front();
            self.left_out += 1;
        }
    }

    fn fold(&mut self, at: Time, node: String, timer: String) {
        let idle = self.idle.get_or_insert(IdleFirings { from: at, until: at, counts: Vec::new() });
        idle.until = at;
        match idle.counts.iter_mut().find(|known| known.0 == node && known.1 == timer) {
            Some((.., count)) => *count += 1,
            None => idle.counts.push((node, timer, 1)),
        }
    }

    fn end_idle(&mut self) {
        let Some(IdleFirings { from, until, counts }) = self.idle.take() else { return };
        let timers = counts.iter().map(|(node, timer, count)| match count {
            1 => format!("{node}.{timer}"),
            _ => format!("{node}.{timer} ×{count}"),
        });
        let timers = Vec::from_iter(timers).join(", ");
        let when = if until == from {
            localized!("at {from} ms", "{from} ms")
        } else {
            localized!("from {from} to {until} ms", "{from} 至 {until} ms")
        };
        let text =
            localized!("(idle timer firings {}: {timers})", "（{} 空转的定时器：{timers}）", when);
        self.push(CounterexampleStep { at_us: None, text, changes: Vec::new() });
    }

    fn changes<P: ProtocolView>(&mut self, run: &Run<P>, event: &Event<P>) -> Vec<Change> {
        let setup = run.setup();
        let world = run.latest().world();
        let mut variables = Vec::new();
        if let Some(id) = event.kind.node() {
            let node = world.node(id);
            let name = setup.name(id);
            let original = setup.original(id);
            let memory = node.state.as_ref().map(|state| setup.protocol.memory(original, state));
            variables.extend(named(&format!("{name}."), memory.unwrap_or_default(), ""));
            let disk = setup.protocol.disk(original, &node.synced);
            variables.extend(named(&format!("{name}."), disk, " (disk)"));
            // A built-in protocol leaves out the rows that are empty.
            let known = self
                .values
                .keys()
                .filter(|variable| node.is_up() && variable.starts_with(&format!("{name}.")));
            let gone = known.filter(|known| variables.iter().all(|(now, _)| now != *known));
            variables.extend(Vec::from_iter(gone.map(|gone| (gone.clone(), NO_VALUE.into()))));
        }

        variables.extend(named(
            "",
            setup.protocol.hooks().map_or_default(|hooks| hooks.remembered(run.observer())),
            "",
        ));

        let is_first = matches!(event.kind, EventKind::Started { .. } | EventKind::Twinned { .. });
        let mut changes = Vec::new();
        for (variable, after) in variables {
            let before = self.values.insert(variable.clone(), after.clone());
            let before = before.or_else(|| (!is_first).then(|| NO_VALUE.to_string()));
            if let Some(before) = before.filter(|before| *before != after) {
                changes.push(Change { variable, before: cut(before), after: cut(after) });
            }
        }
        changes
    }
}

/// Turns state rows into variables named `{prefix}{label}{suffix}`, joining rows that share a
/// label.
fn named(prefix: &str, rows: StateRows, suffix: &str) -> Vec<(String, String)> {
    let mut variables: Vec<(String, String)> = Vec::new();
    for (label, value) in rows {
        let name = format!("{prefix}{label}{suffix}");
        match variables.iter_mut().find(|(known, _)| *known == name) {
            Some((_, known)) => known.push_str(&format!("; {value}")),
            None => variables.push((name, value)),
        }
    }
    variables
}

fn cut(mut value: String) -> String {
    if let Some((end, _)) = value.char_indices().nth(VALUE_CHARS_MAX) {
        value.replace_range(end.., "…");
    }
    value
}

/// Describes what triggers an event, such as a delivery or a timer, and names its node.
fn cause<P: ProtocolView>(run: &Run<P>, event: &Event<P>, lang: Lang) -> String {
    let node = event.kind.node().map_or_default(|node| run.setup().name(node));
    match &event.kind {
        EventKind::Started { .. } => text!(lang, "{node} starts", "{node} 启动"),
        EventKind::Asked { request, .. } => {
            text!(lang, "{node} is asked {request}", "{node} 收到请求 {request}")
        }
        EventKind::Delivered { id, .. } => delivery(run, *id, lang),
        EventKind::Lost { id, reason } => {
            let record = &run.trace().messages[*id as usize];
            let from = run.setup().name(record.from);
            let to = run.setup().name(record.to);
            let message = &record.message;
            let why = event_text::loss(*reason, lang);
            text!(
                lang,
                "{message} from {from} to {to} is lost: {why}",
                "{from} 发往 {to} 的 {message} 丢失：{why}"
            )
        }
        EventKind::Fired { timer, .. } => {
            text!(lang, "{node}.{timer} fires", "定时器 {node}.{timer} 触发")
        }
        EventKind::Synced { .. } => text!(lang, "{node} completes a write", "{node} 完成写盘"),
        EventKind::Chose { choice, .. } => {
            text!(lang, "{node} chooses {choice}", "{node} 选择 {choice}")
        }
        EventKind::Crashed { torn: false, .. } => text!(lang, "{node} crashes", "{node} 崩溃"),
        EventKind::Restarted { disk_lost: false, torn: false, .. } => {
            text!(lang, "{node} restarts", "{node} 重启")
        }
        EventKind::Paused { .. } => text!(lang, "{node} pauses", "{node} 暂停"),
        EventKind::Resumed { .. } => text!(lang, "{node} resumes", "{node} 继续"),
        EventKind::Cut { links } => match side_cut_off(run, links) {
            Some(side) => {
                let names: Vec<String> = side.into_iter().map(|id| run.setup().name(id)).collect();
                text!(lang, "partition {} from the rest", "{} 与其余节点隔离", names.join(", "))
            }
            None => event_text::summary(run, event, lang),
        },
        _ if node.is_empty() => event_text::summary(run, event, lang),
        _ => text!(lang, "{node}: {}", "{node}：{}", event_text::summary(run, event, lang)),
    }
}

/// The side that is cut off, if `links` are exactly those between two sides of all nodes.
fn side_cut_off<P: ProtocolView>(run: &Run<P>, links: &[(NodeId, NodeId)]) -> Option<Vec<NodeId>> {
    let world = run.latest().world();
    let node_count = world.existing_count();
    let cut: BTreeSet<&(NodeId, NodeId)> = links.iter().collect();
    let (far, near): (Vec<NodeId>, Vec<NodeId>) =
        (0..node_count).map(NodeId).partition(|node| cut.contains(&(NodeId(0), *node)));
    let crosses = |(from, to): &&(NodeId, NodeId)| far.contains(from) != far.contains(to);
    let is_partition =
        !far.is_empty() && cut.len() == 2 * far.len() * near.len() && cut.iter().all(crosses);
    let (running, quorums) = (vec![true; node_count.into()], run.setup().protocol.quorums(world));
    is_partition
        .then(|| cut_off(&far, &groups_of(&running, links, &[], &quorums, &Byzantine::default())))
}

fn delivery<P: ProtocolView>(run: &Run<P>, id: MessageId, lang: Lang) -> String {
    let record = &run.trace().messages[id as usize];
    let from = run.setup().name(record.from);
    let to = run.setup().name(record.to);
    let message = &record.message;
    let sent = run.trace().time(record.sent_by);
    let remark = if run.trace().is_retransmitted(record) {
        text!(lang, " (sent again)", "（重传）")
    } else if record.is_copy {
        text!(lang, " (a duplicate)", "（重复的消息）")
    } else if record.delayed_us > 0 {
        text!(lang, " (sent at {sent} ms)", "（发送于 {sent} ms）")
    } else {
        String::new()
    };
    text!(
        lang,
        "{to} receives {message} from {from}{remark}",
        "{to} 收到 {from} 的 {message}{remark}"
    )
}

/// Describes the effects of an event: messages, responses, notes and forced writes.
fn effects<P: ProtocolView>(run: &Run<P>, event: &Event<P>, lang: Lang) -> Vec<String> {
    let names = |nodes: &mut dyn Iterator<Item = NodeId>| {
        Vec::from_iter(nodes.map(|node| run.setup().name(node))).join(", ")
    };
    let originals: Vec<_> = event.sent.iter().filter(|sent| !sent.is_copy).collect();
    let sends = originals.chunk_by(|a, b| a.message == b.message).map(|same| {
        let message = &same[0].message;
        let to = names(&mut same.iter().map(|sent| sent.to));
        text!(lang, "sends {message} to {to}", "向 {to} 发送 {message}")
    });
    let others = event.effects.iter().filter_map(|effect| match effect {
        Effect::Reply(response) => Some(text!(lang, "answers {response}", "响应 {response}")),
        Effect::Note(note) => Some(
            run.setup()
                .protocol
                .note(note, &NoteContext::for_label(Naming::ForPrograms))
                .label
                .get(lang)
                .to_string(),
        ),
        Effect::Persist(_) => Some(text!(lang, "waits for its disk", "等待写盘")),
        _ => None,
    });
    let mut effects: Vec<String> = sends.chain(others).take(EFFECTS_MAX + 1).collect();
    if let Some(more) = effects.get_mut(EFFECTS_MAX) {
        *more = "…".into();
    }
    effects
}
