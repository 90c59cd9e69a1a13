//! What the cluster picture shows besides a [`Picture`]: roles, groups and the classes of messages.

use splitbrain_sim::time::Time;

use crate::cluster::byzantine::Byzantine;
use crate::cluster::groups::Group;
use crate::cluster::picture::{InFlightMessage, Picture};
use crate::cluster::roles::{MessageClass, NodeRole};
use crate::player::{Moment, Player};

/// How many of the latest messages are searched for broadcasts.
const MESSAGES_SEARCHED: usize = 600;

#[derive(Clone, Debug, PartialEq)]
pub struct ClusterView {
    pub time: Time,
    /// One for each node.
    pub roles: Vec<NodeRole>,
    pub groups: Vec<Group>,
    /// One for each message of [`Picture::flying`].
    pub messages: Vec<MessageLook>,
    pub byzantine: Byzantine,
}

#[derive(Clone, Debug, PartialEq)]
pub struct MessageLook {
    pub class: MessageClass,
    /// The event that sent it, if that is known. The messages of a broadcast share it.
    pub sent_by: Option<u32>,
    /// Whether the message was lost for a reason other than a cut link.
    pub is_dropped: bool,
}

impl ClusterView {
    /// The view that goes with `picture`, which is the player's picture at that moment.
    pub fn new(player: &dyn Player, picture: &Picture, at: Moment) -> ClusterView {
        let sent = player.latest_messages(at, MESSAGES_SEARCHED);
        let look = |flying: &InFlightMessage| {
            let age = sent.first().and_then(|newest| newest.id.checked_sub(flying.message));
            let record = age.and_then(|age| sent.get(age as usize));
            MessageLook {
                class: player.message_class(flying.message),
                sent_by: record.map(|record| record.sent_by),
                is_dropped: flying.lost && record.is_some_and(|record| !record.is_lost_to_cut),
            }
        };
        ClusterView {
            time: at.time,
            roles: player.roles(at).into_iter().take(picture.nodes.len()).collect(),
            groups: player.groups(picture, at),
            messages: picture.flying.iter().map(look).collect(),
            byzantine: player.byzantine(at),
        }
    }
}
