//! What has become of a request in the end, by the ledger and by what the observer found committed.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_judge::operation::Action;
use splitbrain_judge::session::Access;
use splitbrain_presentation::clients::ledger::{Fate, Request};
use splitbrain_presentation::events::lanes::At;
use splitbrain_presentation::player::{MessageEnd, Moment, Player};
use splitbrain_presentation::text::words::name;
use splitbrain_presentation::topics::logs::Origin;
use splitbrain_presentation::topics::logs::attempts::appended_at;
use splitbrain_presentation::topics::logs::commit_word::commit_word;
use splitbrain_sim::protocol::NodeId;

use crate::requests::request_name;

/// The most messages after a request's first among which its attempts are looked for.
const MESSAGES_MAX: usize = 2_000;

/// The fate of a request at the end of a run, whether or not its client knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestFate {
    Answered,
    /// It has no answer, but this event has committed it.
    InEffect(At),
    /// It has no answer, and every log that had it has lost it.
    Discarded,
    /// Its client was down, or crashed before the answer.
    Dropped,
    Waiting,
}

pub fn fate(player: &dyn Player, request: &Request) -> RequestFate {
    let known = match request.fate(player.event_count()) {
        Fate::Answered { .. } => return RequestFate::Answered,
        Fate::Waiting { .. } => RequestFate::Waiting,
        Fate::Dropped => RequestFate::Dropped,
    };
    fate_in_log(player, request).unwrap_or(known)
}

/// The first message that is sent for a write to a replicated log, and its operation's number.
fn first_attempt(player: &dyn Player, request: &Request) -> Option<(u32, (u16, u16))> {
    request.access.filter(|access| access.action.changes())?;
    let first = player.event_messages(request.first_sent?.1).1.start;
    Some((first, player.log().message(first)?.operation()?))
}

/// That a server's log has a write at the end of the run, as a sentence without its full stop.
pub(super) fn kept_by(player: &dyn Player, write: &Request, node: NodeId) -> Option<LocalizedText> {
    let origin = Origin::Client(write.node, first_attempt(player, write)?.1);
    let end = Moment { applied: player.event_count(), time: player.progress().simulated };
    let log = player.log().logs(end)?.servers.into_iter().find(|log| log.node == node)?;
    log.entries.iter().find(|entry| entry.origin == origin)?;

    let (what, who) = (request_name(player, write), name(player.cluster(), node));
    Some(localized!(
        "{} survives: {who}, which now leads, has it",
        "{}没有丢失：现在的领导者 {who} 的日志中有它",
        what
    ))
}

/// The fate of a write's entry in a replicated log, if that is decided.
fn fate_in_log(player: &dyn Player, request: &Request) -> Option<RequestFate> {
    let origin = Origin::Client(request.node, first_attempt(player, request)?.1);
    let mut commitments = (1..).map_while(|index| player.log().commitment(index));
    if let Some((at, _)) = commitments.find(|(_, committed)| *committed == origin) {
        return Some(RequestFate::InEffect(at));
    }

    let end = Moment { applied: player.event_count(), time: player.progress().simulated };
    let logs = player.log().logs(end)?;
    if logs.servers.iter().flat_map(|log| &log.entries).any(|entry| entry.origin == origin) {
        return None;
    }
    first_entry(player, request).map(|_| RequestFate::Discarded)
}

/// The server that is the first to append a write to its log, and the index of that entry.
fn first_entry(player: &dyn Player, write: &Request) -> Option<(NodeId, u32)> {
    let (first, number) = first_attempt(player, write)?;
    let origin = Origin::Client(write.node, number);
    let appended = |id: u32| {
        let message = player.message(id).filter(|it| it.name.from == write.node)?;
        let MessageEnd::Delivered { event, .. } = message.end else { return None };
        Some((message.name.to, appended_at(player, event, message.name.to, origin)?))
    };
    let is_attempt =
        |id: &u32| player.log().message(*id).and_then(|it| it.operation()) == Some(number);
    (first..).take(MESSAGES_MAX).filter(is_attempt).find_map(appended)
}

/// That another entry is committed in place of a write's first, as a sentence without a full stop.
pub(super) fn replaced_entry(player: &dyn Player, write: &Request) -> Option<LocalizedText> {
    let (server, index) = first_entry(player, write)?;
    let own = Origin::Client(write.node, first_attempt(player, write)?.1);
    if player.log().commitment(index)?.1 == own {
        return None;
    }

    let who = name(player.cluster(), server);
    Some(localized!(
        "the first entry for {}, which {who} appends, is never {} and is replaced",
        "{who} 最初为 {}追加的条目从未{}，被另一个条目取代",
        request_name(player, write),
        commit_word(player)
    ))
}

/// That a write takes effect although its client has crashed, if a read among `requests` shows it.
/// The sentence has no full stop.
pub(super) fn read_after_all(
    player: &dyn Player,
    write: &Request,
    requests: &[&Request],
) -> Option<LocalizedText> {
    let Access { key, action: Action::Write(value) } = write.access? else { return None };
    if fate(player, write) != RequestFate::Dropped {
        return None;
    }

    // The value must have no other source.
    let (mut writes, mut is_read) = (0, false);
    for request in requests {
        match request.access.filter(|access| access.key == key).map(|access| access.action) {
            Some(Action::Write(other)) => writes += usize::from(other == value),
            Some(Action::Read(read)) => is_read |= read == value && request.answered().is_some(),
            Some(Action::Update(..)) => return None,
            None => {}
        }
    }
    if writes > 1 || !is_read || value.is_none() {
        return None;
    }

    let what = request_name(player, write);
    Some(localized!("{} gets no answer, but is not undone", "{}得不到响应，但没有被撤销", what))
}

/// That a request gets no answer, with what the logs say of it, as a sentence without a full stop.
pub(super) fn unanswered(player: &dyn Player, request: &Request) -> LocalizedText {
    let (what, who) = (request_name(player, request), name(player.cluster(), request.node));
    match fate(player, request) {
        RequestFate::InEffect(_) => localized!(
            "{} is {}, but {who} gets no answer",
            "{}已经{}，但 {who} 得不到响应",
            what,
            commit_word(player)
        ),
        RequestFate::Discarded => localized!(
            "{} is discarded, and {who} gets no answer",
            "{}被丢弃，{who} 得不到响应",
            what
        ),
        _ => gets_no_answer(player, request),
    }
}

pub(super) fn gets_no_answer(player: &dyn Player, request: &Request) -> LocalizedText {
    localized!("{} gets no answer", "{}得不到响应", request_name(player, request))
}

/// That a request gets an answer, for which its protocol has no words.
pub(super) fn is_answered(player: &dyn Player, request: &Request) -> LocalizedText {
    localized!("{} is answered", "{}得到响应", request_name(player, request))
}
