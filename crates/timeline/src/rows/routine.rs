//! What says nothing new: repeats, late messages and heartbeats.

use splitbrain_presentation::comparison::identity::fingerprint;
use splitbrain_presentation::player::Moment;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world::network::Link;

use crate::rows::{Arrow, RowKind, Rows, Tail};
use crate::step::{Kind, TimelineStep, Traffic};

/// The heartbeats that a link has lost since it last delivered a message.
pub(super) struct Missed {
    /// The first of them, with their count.
    arrow: Arrow,
    has_row: bool,
}

/// The key of what an arrow's receiver has concluded from equal messages of one origin, or of any.
fn conclusion(arrow: &Arrow, origin: Option<u32>) -> u64 {
    fingerprint(&(arrow.receiver(), &arrow.message.label, origin))
}

impl Rows {
    /// Whether the same step has happened since the last request or fault, and this one changes
    /// nothing. The step is remembered.
    pub(super) fn repeats(&mut self, step: &TimelineStep) -> bool {
        let own = match &step.kind {
            Kind::Receive(message) | Kind::Lose(message, _) => Some(message),
            _ => None,
        };
        let messages: Vec<_> =
            own.into_iter().chain(&step.sends).map(|it| (it.link(), &it.label)).collect();
        let key = fingerprint(&(step.node, own.is_some(), messages));
        let was_seen = self.seen.insert(key, step.at.applied).is_some();
        was_seen && !step.changes() && !step.writes
    }

    /// Whether a message comes from a repeated step or is a heartbeat, and ends as one did before.
    pub(super) fn is_repeat(&mut self, step: &TimelineStep, arrow: &Arrow) -> bool {
        // The first vote of a second round is silent too.
        let may_count = step.node.is_some()
            && step.is_silent()
            && self.concluded.contains_key(&conclusion(arrow, None));
        self.repeats(step) && (!arrow.message.is_news() || arrow.is_repeat && !may_count)
    }

    /// Whether a message's receiver has already concluded something from an equal answer to the
    /// same message, or from an equal broadcast since this one's cause.
    pub(super) fn is_late(&self, arrow: &Arrow) -> bool {
        if arrow.message.is_broadcast {
            self.concluded.get(&conclusion(arrow, None)).is_some_and(|event| *event > arrow.origin)
        } else {
            self.concluded.contains_key(&conclusion(arrow, Some(arrow.origin)))
        }
    }

    /// Remembers that a step concludes something from its message, if it does more than reply.
    pub(super) fn conclude(&mut self, step: &TimelineStep, arrow: &Arrow) {
        let tells_others = step.sends.iter().any(|it| it.name.to != arrow.sender());
        if step.changes() || step.meets_count || tells_others {
            for origin in [None, Some(arrow.origin)] {
                self.concluded.insert(conclusion(arrow, origin), step.at.applied);
            }
        }
    }

    /// Counts a heartbeat that has no row, if it is lost.
    pub(super) fn miss(&mut self, arrow: &Arrow) {
        let message = &arrow.message;
        let is_heartbeat = matches!(message.traffic, Traffic::Heartbeat | Traffic::HeartbeatReply);
        if !arrow.is_lost() || !is_heartbeat {
            return;
        }

        for Missed { arrow: first, .. } in &mut self.missed {
            if (first.message.link(), first.message.traffic) == (message.link(), message.traffic) {
                first.count += 1;
                first.fate = arrow.fate;
                return;
            }
        }
        self.missed.push(Missed { arrow: arrow.clone(), has_row: false });
    }

    pub(super) fn forget_heartbeats_on(&mut self, link: Link) {
        self.missed.retain(|missed| missed.arrow.message.link() != link);
    }

    /// Forgets the lost heartbeats of a node whose own fault now explains its silence.
    pub(super) fn forget_heartbeats_of(&mut self, sender: NodeId) {
        self.missed.retain(|missed| missed.arrow.sender() != sender);
    }

    /// Appends a row with the lost heartbeats that explain a node's timeout, if there are any.
    pub(super) fn report_missed(&mut self, node: NodeId, at: Moment) {
        let concerns = |Missed { arrow, has_row }: &Missed| {
            let is_own = arrow.sender() == node && arrow.message.traffic == Traffic::Heartbeat;
            !has_row && (is_own || arrow.receiver() == node)
        };
        let Some(latest) = self.missed.iter().rfind(|it| concerns(it)) else { return };
        let latest = latest.arrow.clone();

        // A row has one label, so it takes only those that are like the latest.
        let row = self.append(at, RowKind::Missed, None);
        let mut arrows = Vec::new();
        for missed in self.missed.iter_mut().filter(|it| concerns(it)) {
            let is_same_way = (missed.arrow.sender() == node) == (latest.sender() == node);
            if is_same_way && missed.arrow.message.label == latest.message.label {
                missed.has_row = true;
                let (row, tail) = (Some(row), Tail::Hook);
                arrows.push(Arrow { row, tail, ended: at, ..missed.arrow.clone() });
            }
        }

        for arrow in arrows {
            let index = self.add_arrow(arrow);
            self.rows[row].arrows.push(index);
        }
    }
}
