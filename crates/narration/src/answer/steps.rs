//! The steps of a run's author: its requests, faults and repairs.

use std::ops::RangeInclusive;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_judge::operation::Action;
use splitbrain_presentation::clients::ledger::Request;
use splitbrain_presentation::events::lanes::Clients;
use splitbrain_presentation::notes::unsent::dropped_message;
use splitbrain_presentation::player::Player;
use splitbrain_presentation::script;
use splitbrain_presentation::text::words::name;
use splitbrain_scenario::scenario::TimedRequest;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;

use crate::highlights::clients::invocation;
use crate::highlights::{Highlight, Highlights, Topic, request_sentence};
use crate::requests::{client_requests, is_of_client};

/// Up to this many requests of clients are steps. More are a workload, and are counted.
const REQUESTS_MAX: usize = 12;

/// A request, a fault or a repair, or the arrival of a message that a fault has held up.
pub(super) struct Step {
    /// Its events. Simultaneous faults of one kind are one step.
    pub events: RangeInclusive<u32>,
    pub time: Time,
    /// A sentence without its full stop.
    pub text: LocalizedText,
    /// A sentence on its immediate effect, such as the loss of a quorum. It may be empty.
    pub effect: LocalizedText,
    pub kind: StepKind,
    /// The nodes that it crashes, pauses or brings back.
    pub targets: Vec<NodeId>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum StepKind {
    Fault,
    Repair,
    LateArrival,
    /// A client's request.
    Request,
    /// An operator's command, or a forced timeout.
    Command,
}

/// Whether a run has so many requests that they are counted.
pub(super) fn is_workload(player: &dyn Player) -> bool {
    client_requests(player).len() > REQUESTS_MAX
}

/// The steps of a run, in order.
pub(super) fn steps(player: &dyn Player, highlights: &Highlights) -> Vec<Step> {
    let heals = times_of_heals(player);
    let mut steps = Vec::new();
    for highlight in highlights.all() {
        // When a text heals a cut, it drops what was sent over it. That is part of the cut.
        let is_of_cut = heals.contains(&highlight.at.time)
            && dropped_message(player, highlight.at.event).is_some();
        if !is_of_cut {
            steps.extend(of_highlight(player, highlight));
        }
    }

    let is_workload = is_workload(player);
    for request in player.clients().ledger().into_iter().flat_map(|ledger| &ledger.requests) {
        if !is_workload || !is_of_client(player, request) {
            steps.extend(of_request(player, request));
        }
    }

    if !is_workload {
        steps.extend(player.clients().held_requests().iter().map(|held| of_held(player, held)));
    }

    sort_by_number(&mut steps, |step| (*step.events.start()).into());
    // A release lets many messages arrive at once, and the first stands for all.
    steps.dedup_by(|next, first| {
        next.kind == StepKind::LateArrival && first.kind == next.kind && first.time == next.time
    });
    steps
}

fn times_of_heals(player: &dyn Player) -> Vec<Time> {
    let mut faults = player.fault_outcomes();
    faults.retain(|it| {
        matches!(it.fault, Fault::Heal { .. } | Fault::HealCuts | Fault::HealEverything)
    });
    faults.iter().map(|heal| heal.at).collect()
}

fn of_highlight(player: &dyn Player, highlight: &Highlight) -> Option<Step> {
    let of_fault = if highlight.is_benign { StepKind::Repair } else { StepKind::Fault };
    let (text, kind, targets) = match &highlight.topic {
        Topic::Fault { sentence, targets } => (sentence, of_fault, targets.clone()),
        Topic::MessageFault(sentence) => (sentence, StepKind::Fault, Vec::new()),
        Topic::LateArrival => (&highlight.title, StepKind::LateArrival, Vec::new()),
        _ => return None,
    };

    let first = highlight.first_event();
    Some(Step {
        events: first..=highlight.at.event,
        time: player.outline(first)?.time,
        text: text.clone(),
        effect: highlight.effect.clone(),
        kind,
        targets,
    })
}

fn of_request(player: &dyn Player, request: &Request) -> Option<Step> {
    let at = request.asked;
    Some(Step {
        events: at.event..=at.event,
        time: at.time,
        text: request_text(player, request)?,
        effect: LocalizedText::default(),
        kind: if is_of_client(player, request) { StepKind::Request } else { StepKind::Command },
        targets: Vec::new(),
    })
}

/// A request to a paused node has no event until that resumes, so it stands at the last before it.
fn of_held(player: &dyn Player, request: &TimedRequest) -> Step {
    let event = player.events_until(request.at).saturating_sub(1);
    let who = name(player.cluster(), request.node);
    let [en, zh] = [Lang::En, Lang::Zh]
        .map(|lang| script::words::briefly(player, request.node, request.word, lang).0);
    Step {
        events: event..=event,
        time: request.at,
        text: localized!(
            "{who}’s request ({en}) has to wait until {who} resumes",
            "{who} 的请求（{zh}）要等到 {who} 继续运行"
        ),
        effect: LocalizedText::default(),
        kind: StepKind::Request,
        targets: Vec::new(),
    }
}

fn request_text(player: &dyn Player, request: &Request) -> Option<LocalizedText> {
    let who = name(player.cluster(), request.node);
    if let Some(access) = request.access
        && player.clients().kind() == Clients::Nodes
    {
        let key = player.clients().lanes().key_name(access.key);
        return Some(match access.action {
            Action::Read(_) => localized!("{who} reads {key}", "{who} 读取 {key}"),
            _ => invocation(player, request.node, access),
        });
    }

    // A coordinator's first remark gives the transaction the name that later sentences use.
    if player.clients().kind() == Clients::Transactors
        && player.script().is_none()
        && let Some(begins) = player.words().remarks(request.asked.event).first()
    {
        return Some(localized!("{who} {}", "{who} {}", begins.text));
    }
    request_sentence(player, request.node, request.asked.event)
}
