//! What the cluster picture shows besides a [`Picture`]: roles, groups, the status of clients and
//! the contents of messages.

use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;

use crate::byzantine::Byzantine;
use crate::cluster_info::ClusterNode;
use crate::groups::Group;
use crate::lanes::{ClientOperation, OperationEnd};
use crate::picture::{CROWD, InFlightMessage, NodeLook, Outline, Picture, SentMessage};
use crate::player::{Moment, Player};
use crate::roles::{MessageClass, NodeRole, RoleStyle, unnamed_role};

/// How many of the latest messages are searched for broadcasts and for the requests of clients.
const MESSAGES_SEARCHED: usize = 600;
/// How many of the latest messages the legend explains.
const MESSAGES_EXPLAINED: usize = 30;
/// How many of the latest operations are searched to find each client's last one.
const OPERATIONS_SEARCHED: usize = 200;

#[derive(Clone, Debug, PartialEq)]
pub struct ClusterView {
    pub time: Time,
    /// One for each node.
    pub roles: Vec<NodeRole>,
    /// One for each node: the status of its latest operation, if it is a client that has one.
    pub clients: Vec<Option<ClientStatus>>,
    /// From left to right, so that a partition leaves each group on its side of the picture.
    pub groups: Vec<Group>,
    /// One for each message of [`Picture::flying`].
    pub messages: Vec<MessageLook>,
    /// The kinds of the latest messages, newest first.
    pub recent_kinds: Vec<KindLook>,
    pub byzantine: Byzantine,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientStatus {
    /// The client awaits a response. `server` is `None` if it broadcast its request.
    Waiting {
        server: Option<NodeId>,
        is_retry: bool,
    },
    Answered,
    Failed,
    /// The client gave up, or crashed before the answer came.
    Unanswered,
}

#[derive(Clone, Debug, PartialEq)]
pub struct MessageLook {
    pub class: MessageClass,
    pub payload: Option<String>,
    /// The event that sent it, if that is known. The messages of a broadcast share it.
    pub sent_by: Option<u32>,
    /// Whether the message was lost for a reason other than a cut link.
    pub is_dropped: bool,
}

/// How the latest message of a kind looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KindLook {
    pub kind: u8,
    pub class: MessageClass,
    pub term: Option<u32>,
}

impl KindLook {
    /// The look of the latest message of a kind, or else of the next one.
    pub fn latest(player: &dyn Player, kind: u8, at: Moment) -> KindLook {
        let of_kind = |sent: &SentMessage| sent.kind == kind;
        let soon = (at.applied + MESSAGES_SEARCHED as u32).min(player.event_count());
        let sent = player.latest_messages(at, 2 * MESSAGES_EXPLAINED).into_iter().find(of_kind);
        let sent = sent.or_else(|| {
            let later = player.latest_messages(Moment { applied: soon, ..at }, MESSAGES_SEARCHED);
            later.into_iter().rfind(of_kind)
        });
        match sent {
            Some(sent) => KindLook::of(player, &sent),
            None => {
                let declared = player.cluster().message_kinds.get(usize::from(kind));
                let class = declared.map_or(MessageClass::Data, MessageClass::of_kind);
                KindLook { kind, class, term: None }
            }
        }
    }

    fn of(player: &dyn Player, sent: &SentMessage) -> KindLook {
        let term = player.log_message(sent.id).and_then(|message| message.term());
        KindLook { kind: sent.kind, class: player.message_class(sent.id), term }
    }
}

impl ClusterView {
    /// The view that goes with `picture`, which is the player's picture at that moment.
    pub fn new(player: &dyn Player, picture: &Picture, at: Moment) -> ClusterView {
        let mut view = ClusterView::for_stage(player, picture, at);
        let sent = player.latest_messages(at, MESSAGES_SEARCHED);
        let operations = &player.lanes().operations;
        let asked = operations.partition_point(|operation| operation.asked.event < at.applied);
        let operations = &operations[asked.saturating_sub(OPERATIONS_SEARCHED)..asked];
        let status = |(index, role): (usize, &NodeRole)| {
            if !role.style.is_client() {
                return None;
            }
            let own = operations.iter().rfind(|operation| operation.client.index() == index)?;
            Some(client_status(own, &sent, at))
        };
        view.clients = view.roles.iter().enumerate().map(status).collect();
        view.recent_kinds = recent_kinds(player, &sent);
        if picture.flying.len() <= CROWD {
            for (look, flying) in view.messages.iter_mut().zip(&picture.flying) {
                look.payload = player.message_payload(flying.message);
            }
        }
        view
    }

    /// The view without its clients, payloads and recent kinds, which the stage does not read.
    pub fn for_stage(player: &dyn Player, picture: &Picture, at: Moment) -> ClusterView {
        let nodes = player.cluster().nodes.iter().zip(&picture.nodes);
        let roles = player.roles(at).into_iter().zip(nodes);
        let sent = player.latest_messages(at, MESSAGES_SEARCHED);
        let look = |flying: &InFlightMessage| {
            let age = sent.first().and_then(|newest| newest.id.checked_sub(flying.message));
            let record = age.and_then(|age| sent.get(age as usize));
            MessageLook {
                class: player.message_class(flying.message),
                payload: None,
                sent_by: record.map(|record| record.sent_by),
                is_dropped: flying.lost && record.is_some_and(|record| !record.is_lost_to_cut),
            }
        };
        let mut groups = player.groups(picture, at);
        sort_by_number(&mut groups, |group| mean_x(player, group));
        ClusterView {
            time: at.time,
            roles: roles.map(|(role, node)| outlined(role, node)).collect(),
            clients: Vec::new(),
            groups,
            messages: picture.flying.iter().map(look).collect(),
            recent_kinds: Vec::new(),
            byzantine: player.byzantine(at),
        }
    }
}

/// The group's mean horizontal position in the undivided cluster, in thousandths of its width.
fn mean_x(player: &dyn Player, group: &Group) -> u128 {
    let nodes = group.nodes.iter().filter_map(|node| player.cluster().nodes.get(node.index()));
    let sum: f32 = nodes.map(|node| node.place.0).sum();
    u128::from((1e3 * sum / group.nodes.len() as f32) as u32)
}

/// A protocol that names no roles may still mark its leaders and candidates by their outline.
fn outlined(role: NodeRole, (node, look): (&ClusterNode, &NodeLook)) -> NodeRole {
    match look.ring {
        _ if role != unnamed_role(node) => role,
        Outline::Double => NodeRole { style: RoleStyle::Leader, ..role },
        Outline::Dashed => NodeRole { style: RoleStyle::Candidate, ..role },
        Outline::Plain => role,
    }
}

fn client_status(operation: &ClientOperation, sent: &[SentMessage], at: Moment) -> ClientStatus {
    match operation.end {
        OperationEnd::Answered(end) if end.event < at.applied => return ClientStatus::Answered,
        OperationEnd::Failed(end) if end.event < at.applied => return ClientStatus::Failed,
        OperationEnd::Abandoned(end) if end.event < at.applied => return ClientStatus::Unanswered,
        _ => {}
    }
    let since = sent.iter().take_while(|message| message.sent_by >= operation.asked.event);
    let mut own = since.filter(|message| message.from == operation.client);
    let latest = own.next();
    let earlier = latest.and_then(|latest| own.find(|message| message.kind == latest.kind));
    let is_broadcast = latest.zip(earlier).is_some_and(|(a, b)| a.sent_by == b.sent_by);
    ClientStatus::Waiting {
        server: if is_broadcast { None } else { latest.map(|message| message.to) },
        is_retry: earlier.is_some() && !is_broadcast,
    }
}

fn recent_kinds(player: &dyn Player, sent: &[SentMessage]) -> Vec<KindLook> {
    let mut kinds: Vec<KindLook> = Vec::new();
    for sent in sent.iter().take(MESSAGES_EXPLAINED) {
        let class = player.message_class(sent.id);
        if kinds.iter().all(|known| (known.kind, known.class) != (sent.kind, class)) {
            kinds.push(KindLook::of(player, sent));
        }
    }
    kinds
}
