//! The replicas' logs as plain data, with the signatures that each has collected for an entry.

use std::borrow::Cow;

use splitbrain_presentation::localized;
use splitbrain_presentation::player::LocalizedText;
use splitbrain_presentation::topics::logs::signatures::{Signatures, Tally};
use splitbrain_presentation::topics::logs::table::GAP;
use splitbrain_presentation::topics::logs::{LogEntry, LogMessage, Logs, Origin, ServerLog};
use splitbrain_presentation::views::LogView;
use splitbrain_sim::fingerprint;
use splitbrain_sim::protocol::{NodeId, Protocol};
use splitbrain_sim::world_view::WorldView;

use crate::pbft::replica::Slot;
use crate::pbft::{Digest, Finding, Message, Pbft, Proposal, Replica, State};
use crate::replicated_log::Log;
use crate::replicated_log::view::logs::Row;
use crate::replicated_log::view::{logs, origin};

/// More signers than these are counted and not named.
const NAMED_MAX: usize = 5;

impl LogView for Pbft {
    fn logs(&self, world: &dyn WorldView<Pbft>, committed: Option<&Finding>) -> Option<Logs> {
        let committed = log_of(committed);
        let rows = replicas(self, world).map(|(node, it)| row(world, node, it, &committed));
        Some(logs::logs(rows.collect(), committed.length(), |index| {
            committed.after(index).iter().map(Digest::to_string).collect()
        }))
    }

    fn signatures(
        &self,
        world: &dyn WorldView<Pbft>,
        committed: Option<&Finding>,
    ) -> Option<Signatures> {
        let (committed, mut tallies) = (log_of(committed), Vec::new());
        for (node, replica) in replicas(self, world) {
            let open = replica.slots_after(replica.executed.common(&committed));
            tallies.extend(open.filter_map(|(_, slot)| tally(self, node, &replica, slot)));
        }
        Some(Signatures { quorum: self.quorum, tallies })
    }

    fn tells_commitment(&self, finding: &Finding) -> bool {
        matches!(finding, Finding::Committed(_))
    }

    fn committed_origin(&self, finding: &Finding, index: u32) -> Option<Origin> {
        let Finding::Committed(log) = finding else { return None };
        log.get(index).map(origin)
    }

    fn log_message(&self, message: &Message) -> LogMessage {
        match message {
            Message::Request(request) => {
                LogMessage::Ask((request.body.operation.start, request.body.operation.number))
            }
            Message::Reply { operation, .. } => {
                LogMessage::Answer((operation.start, operation.number))
            }
            Message::PrePrepare(signed) | Message::Prepare(signed) | Message::Commit(signed) => {
                LogMessage::OfTerm(signed.body.view)
            }
            Message::ViewChange(signed) => LogMessage::OfTerm(signed.body.view),
            Message::NewView(signed) => LogMessage::OfTerm(signed.body.view),
            Message::Status { view, .. } => LogMessage::OfTerm(*view),
        }
    }

    fn holding_stamp(&self, state: &State) -> Option<u64> {
        let replica = state.replica()?;
        Some(fingerprint::of(&(replica.view(), replica.is_primary(self))))
    }
}

fn log_of(committed: Option<&Finding>) -> Log<Digest> {
    if let Some(Finding::Committed(log)) = committed { log.clone() } else { Log::default() }
}

/// Each replica, followed by its twin. One that is down has what its disk gives it.
fn replicas<'a>(
    pbft: &'a Pbft,
    world: &'a dyn WorldView<Pbft>,
) -> impl Iterator<Item = (NodeId, Cow<'a, Replica>)> {
    pbft.replica_ids().flat_map(move |id| {
        let twin = world.twins().iter().find(|twin| twin.original == id).map(|twin| twin.id);
        [id].into_iter().chain(twin).map(move |node| {
            let observed = world.node(node);
            let running = observed.state.and_then(State::replica).map(Cow::Borrowed);
            (
                node,
                running.unwrap_or_else(|| Cow::Owned(Replica::recover(pbft, id, observed.synced))),
            )
        })
    })
}

/// What a replica has executed, and then what it has accepted in its last view. No row is the
/// leader's, because an entry counts for no more if the primary has it.
fn row<'a>(
    world: &dyn WorldView<Pbft>,
    node: NodeId,
    replica: Cow<'a, Replica>,
    committed: &'a Log<Digest>,
) -> Row<'a> {
    let (is_up, executed) = (world.node(node).state.is_some(), replica.executed.length());
    let server = ServerLog {
        is_up,
        term: replica.view(),
        commit_index: is_up.then_some(executed),
        ..logs::empty(node).server
    };

    let length = executed.max(replica.last_accepted());
    let digest = |replica: &Replica, index: u32| {
        let accepted = || Some(replica.slots.get(&(replica.entered(), index))?.proposal()?.digest);
        replica.executed.get(index).copied().or_else(accepted)
    };
    let is_committed = move |digest: Option<Digest>, index| {
        digest.is_some() && committed.get(index) == digest.as_ref()
    };
    let known = replica.executed.common(committed);
    let agreeing = (known + 1..=length).take_while(|at| is_committed(digest(&replica, *at), *at));
    let committed = agreeing.last().unwrap_or(known);

    let entry = move |index| {
        let digest = digest(&replica, index);
        LogEntry {
            term: replica.entered(),
            command: digest.map_or(GAP.to_string(), |digest| digest.to_string()),
            origin: digest.as_ref().map_or(Origin::Server, origin),
            is_on_disk: true,
            is_committed: is_committed(digest, index),
        }
    };
    let after = Box::new(move |index: u32| (index + 1..=length).map(&entry).collect());
    Row { server, length, committed, after }
}

/// The votes of the phase that a slot is in, and what it still waits for.
fn tally(pbft: &Pbft, node: NodeId, replica: &Replica, slot: &Slot) -> Option<Tally> {
    let pre_prepare = slot.pre_prepare?;
    let (Proposal { sequence: at, digest, .. }, q) = (pre_prepare.body, pbft.quorum());

    let votes = match slot.is_prepared && pbft.rules.waits_for_commits {
        true => slot.matching(&slot.commits).collect::<Vec<_>>(),
        false => [pre_prepare].into_iter().chain(slot.matching(&slot.prepares)).collect(),
    };
    let who = names(pbft, votes.iter().map(|vote| vote.by).collect());
    let next = replica.executed.length() + 1;
    let me = pbft.name(node);

    let (headline, mut answer) = if at < next {
        (
            localized!("{me} has executed {digest} at {at}.", "{me} 已在序号 {at} 执行 {digest}。"),
            localized!("It was signed by {}.", "签名者：{}。", who),
        )
    } else if slot.is_committed(pbft) {
        (
            localized!(
                "{me} has not executed {digest} at {at}.",
                "{me} 尚未在序号 {at} 执行 {digest}。"
            ),
            localized!(
                "It has its quorum, but sequence number {next} comes first.",
                "它已达到法定人数，但序号 {next} 必须先执行。"
            ),
        )
    } else if slot.is_prepared {
        (
            localized!(
                "{me} has prepared {digest} at {at}.",
                "{me} 已在序号 {at} 准备好 {digest}。"
            ),
            localized!(
                "It has received Commit only from {}, and needs {q}.",
                "它只收到 {} 的 Commit，需要 {q} 个。",
                who
            ),
        )
    } else {
        (
            localized!(
                "{me} has not prepared {digest} at {at}.",
                "{me} 尚未在序号 {at} 准备好 {digest}。"
            ),
            localized!(
                "It has signatures only from {}, and needs {q}.",
                "它只收到 {} 的签名，需要 {q} 个。",
                who
            ),
        )
    };

    if !replica.is_active() && at >= next {
        let view = replica.entered();
        answer = localized!(
            "{} The replica has left view {view}.",
            "{}该副本已离开视图 {view}。",
            answer
        );
    }
    Some(Tally { cell: (node, at), count: votes.len() as u16, headline, answer })
}

/// `S1, S2 and S3`, or the number of replicas if there are many.
fn names(pbft: &Pbft, mut signers: Vec<NodeId>) -> LocalizedText {
    signers.sort_unstable();
    let names: Vec<String> = signers.iter().map(|signer| pbft.name(*signer)).collect();
    match (names.len(), names.split_last()) {
        (2..=NAMED_MAX, Some((last, rest))) => {
            LocalizedText::new(format!("{} and {last}", rest.join(", ")), names.join("、"))
        }
        (..2, _) => LocalizedText::same(names.concat()),
        (count, _) => localized!("{count} replicas", "{count} 个副本"),
    }
}
