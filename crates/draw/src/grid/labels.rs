//! Texts of the grid and its curve, in both languages.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_base::text;
use splitbrain_presentation::cluster::grid::rumor::{Direction, Focus, Hearing, Step};
use splitbrain_presentation::cluster::grid::{Face, GridView};
use splitbrain_presentation::cluster::membership::{Belief, Health};
use splitbrain_presentation::player::{ClusterInfo, Status};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

pub const GRID: StaticText = StaticText::new(
    "Grid of nodes. Arrow keys move between nodes, Shift marks a rectangle, and Enter clicks.",
    "节点网格。按方向键在节点间移动，按住 Shift 框选，按 Enter 点击。",
);
pub const CRASHED: StaticText = StaticText::new("crashed", "已崩溃");
pub(super) const SUSPECT_OR_DEAD: StaticText = StaticText::new("suspect or dead", "可疑或死亡");
const PAUSED: StaticText = StaticText::new("paused", "已暂停");
const SLOW: StaticText = StaticText::new("slow", "缓慢");
const CLOCK_OFF: StaticText = StaticText::new("clock skew", "时钟偏差");
const BLOCKED: StaticText = StaticText::new("blocked", "阻塞");

/// The number of groups up to which each is listed.
const GROUPS_MAX: usize = 4;

pub const HEALTHS: [Health; 3] = [Health::Alive, Health::Suspect, Health::Dead];

pub fn health(health: Health) -> StaticText {
    match health {
        Health::Alive => StaticText::new("alive", "存活"),
        Health::Suspect => StaticText::new("suspect", "可疑"),
        Health::Dead => StaticText::new("dead", "死亡"),
    }
}

fn name(cluster: &ClusterInfo, node: NodeId) -> &str {
    &cluster.nodes[node.index()].name
}

/// Whole milliseconds.
fn ms(time: Time) -> u64 {
    time.us() / 1_000
}

/// The question that the grid answers.
pub fn question(cluster: &ClusterInfo, focus: Focus, lang: Lang) -> String {
    let node = name(cluster, focus.node);
    match focus.direction {
        Direction::About => {
            text!(lang, "What others believe about {node}", "其他节点眼中的 {node}")
        }
        Direction::By => text!(lang, "What {node} believes", "{node} 眼中的其他节点"),
    }
}

/// The title of the curve.
pub fn counted(cluster: &ClusterInfo, focus: Focus, lang: Lang) -> String {
    let node = name(cluster, focus.node);
    match focus.direction {
        Direction::About => text!(
            lang,
            "Nodes that believe {node} is suspect or dead",
            "认为 {node} 可疑或死亡的节点数"
        ),
        Direction::By => text!(
            lang,
            "Nodes that {node} believes are suspect or dead",
            "{node} 认为可疑或死亡的节点数"
        ),
    }
}

/// The curve in words: for each of its lines, when it began to rise and when it peaked.
pub(super) fn milestones(steps: &[Step], lang: Lang) -> String {
    let line = |title: StaticText, count: fn(&Step) -> u32| {
        let (title, most) = (title.get(lang), steps.iter().map(count).max().unwrap_or(0));
        let reached = |least: u32| steps.iter().find(|step| count(step) >= least);
        match reached(1).zip(reached(most)).map(|(a, b)| (ms(a.time), ms(b.time))) {
            Some((first, peak)) => text!(
                lang,
                "{title}: the first at {first} ms, {most} at {peak} ms",
                "{title}：{first} ms 时出现第一个，{peak} ms 时达到 {most} 个"
            ),
            None => text!(lang, "{title}: none", "{title}：没有"),
        }
    };
    let doubted = line(SUSPECT_OR_DEAD, |step| step.suspect + step.dead);
    format!("{doubted}; {}", line(health(Health::Dead), |step| step.dead))
}

/// The groups of a partition, or the lack of a quorum; empty if all is well.
pub fn groups(view: &GridView, lang: Lang) -> String {
    let groups = &view.network.groups;
    match &groups[..] {
        [whole] if whole.has_quorum != Some(false) => String::new(),
        _ if groups.len() > GROUPS_MAX => text!(lang, "{} groups", "{} 个分组", groups.len()),
        _ => groups.iter().map(|group| group.label(lang)).collect::<Vec<_>>().join(" | "),
    }
}

/// A node's true state, and then what its cell shows or what it has last heard.
pub fn cell(cluster: &ClusterInfo, view: &GridView, node: NodeId, lang: Lang) -> String {
    let Some(look) = view.picture.nodes.get(node.index()) else { return String::new() };

    let mut parts = vec![name(cluster, node).to_string()];
    let face = view.faces[node.index()];
    if let Face::Role(role) = face {
        parts.push(role.label(lang));
        if look.status != Status::Crashed {
            parts.extend(role.term.map(|term| term.label(lang)));
        }
        parts.extend(look.shown.summary(lang));
    }

    let faults = [
        (look.status == Status::Crashed, CRASHED),
        (look.status == Status::Paused, PAUSED),
        (look.slow, SLOW),
        (look.clock_off, CLOCK_OFF),
        (look.blocked.is_some(), BLOCKED),
    ];
    parts.extend(faults.iter().filter(|(holds, _)| *holds).map(|(_, it)| it.get(lang).into()));

    let told = match (&view.hearing, face, &view.spread) {
        (Some(hearing), ..) => Some(heard(cluster, hearing, lang)),
        (None, Face::Belief(held), Some(spread)) => {
            Some(belief(cluster, spread.focus.pair(node), held, lang))
        }
        _ => None,
    };
    let state = parts.join(StaticText::new(", ", "，").get(lang));
    match told {
        Some(told) if parts.len() == 1 => told,
        Some(told) => format!("{state}{}{told}", StaticText::new(". ", "。").get(lang)),
        None => state,
    }
}

fn belief(cluster: &ClusterInfo, pair: (NodeId, NodeId), belief: Belief, lang: Lang) -> String {
    let (observer, subject) = (name(cluster, pair.0), name(cluster, pair.1));
    let health = health(belief.health).get(lang);
    match belief.incarnation {
        0 => text!(
            lang,
            "{observer} believes {subject} is {health}",
            "{observer} 认为 {subject} {health}"
        ),
        n => text!(
            lang,
            "{observer} believes {subject} is {health} (incarnation {n})",
            "{observer} 认为 {subject} {health}（化身号 {n}）"
        ),
    }
}

/// A belief, since when it is held, and the path by which it came.
pub(super) fn heard(cluster: &ClusterInfo, hearing: &Hearing, lang: Lang) -> String {
    let Some(observer) = hearing.path.last() else { return String::new() };
    let belief = belief(cluster, (*observer, hearing.subject), hearing.belief, lang);
    let names: Vec<&str> = hearing.path.iter().map(|node| name(cluster, *node)).collect();
    let (path, at) = (names.join(" → "), ms(hearing.time));
    match names.len() {
        1 => text!(
            lang,
            "{belief}. It concluded that itself at {at} ms",
            "{belief}。这是它在 {at} ms 时自己得出的结论"
        ),
        _ => text!(
            lang,
            "{belief}. It heard at {at} ms: {path}",
            "{belief}。它在 {at} ms 时得知：{path}"
        ),
    }
}
