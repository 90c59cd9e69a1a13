//! The attempts of a replicated log's clients: each request, the response that the client got, and
//! what became of the request on the server.

use litemap::LiteMap;
use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_base::text;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::events::lanes::{ClientOperation, OperationEnd, rounded};
use crate::player::{LossReason, MessageEnd, MessageView, Moment, Player};
use crate::topics::logs::commit_word::COMMITTED;
use crate::topics::logs::{LogMessage, OperationNumber, Origin};

/// The most attempts that are shown: the first one and the latest ones.
const SHOWN_MAX: usize = 5;

/// A client's latest operation, with its attempts.
#[derive(Clone, Debug, PartialEq)]
pub struct Attempts {
    pub operation: ClientOperation,
    pub shown: Vec<Attempt>,
    /// The number of attempts omitted after the first one.
    pub left_out: usize,
}

/// One request of a client to one server.
#[derive(Clone, Debug, PartialEq)]
pub struct Attempt {
    pub event: u32,
    pub time: Time,
    pub server: NodeId,
    pub told: Told,
    pub fate: Fate,
}

/// The response that the client has received to an attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Told {
    Nothing,
    Answer,
    /// The server does not lead, and may have said who does.
    NotLeader(Option<NodeId>),
}

/// What became of a request, whether or not the client knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    OnItsWay,
    Lost(LossReason),
    /// The server has received the request, and has neither appended nor answered it.
    Received,
    TurnedAway,
    /// The server has responded, and did not append an entry when the request arrived.
    Answered,
    /// The server has appended the request at this index, where nothing is committed yet.
    Appended(u32),
    Committed(u32, Time),
    /// Another entry was committed at its index.
    Replaced(u32),
}

/// An incrementally built index of the messages between clients and servers in one run.
#[derive(Default)]
pub struct ClientMessages {
    scanned: u32,
    list: Vec<(u32, LogMessage)>,
    /// For each event that delivered a request, the log index at which the server appended it.
    appended: LiteMap<u32, Option<u32>>,
}

impl ClientMessages {
    /// The latest operation of each client at a moment.
    pub fn attempts(&mut self, player: &dyn Player, at: Moment) -> Vec<Attempts> {
        while let Some(message) = player.log().message(self.scanned) {
            if message.operation().is_some() {
                self.list.push((self.scanned, message));
            }
            self.scanned += 1;
        }
        let operations = &player.clients().lanes().operations;
        let invoked = operations.partition_point(|operation| operation.asked.event < at.applied);
        let begun = &operations[..invoked];
        let nodes = player.cluster().nodes.iter();
        let latest =
            nodes.filter_map(|node| begun.iter().rfind(|operation| operation.client == node.id));
        latest.filter_map(|operation| self.of_operation(player, *operation, at)).collect()
    }

    fn of_operation(
        &mut self,
        player: &dyn Player,
        operation: ClientOperation,
        at: Moment,
    ) -> Option<Attempts> {
        let sent_before = |event: u32| {
            let is_early =
                |id: u32| player.message(id).is_some_and(|message| message.sent_by < event);
            self.list.partition_point(|(id, _)| is_early(*id))
        };
        let since = &self.list[sent_before(operation.asked.event)..sent_before(at.applied)];

        let view = |(id, kind): &(u32, LogMessage)| Some((player.message(*id)?, *kind));
        let is_request =
            |message: &MessageView| message.name.from == operation.client && !message.duplicate;
        let (_, first) = since.iter().filter_map(view).find(|(message, _)| is_request(message))?;
        let number = first.operation()?;

        let own = since.iter().filter(|(_, kind)| kind.operation() == Some(number));
        let own: Vec<(MessageView, LogMessage)> = own.filter_map(view).collect();
        let mut requests: Vec<_> =
            own.iter().map(|(message, _)| message).filter(|message| is_request(message)).collect();
        let left_out = requests.len().saturating_sub(SHOWN_MAX);
        requests.drain(1..=left_out);

        let heard_until = match operation.end {
            OperationEnd::Abandoned(crash) => crash.event,
            _ => at.applied,
        };
        let mut shown: Vec<Attempt> = requests
            .into_iter()
            .map(|request| self.attempt(player, (request, number), &own, (at, heard_until)))
            .collect();

        if has_unasked_answer(&own, operation.client, (at, heard_until)) {
            let committed = shown.iter().position(|it| matches!(it.fate, Fate::Committed(..)));
            let received = shown.iter().position(|it| it.fate == Fate::Received);
            if let Some(index) = committed.or(received) {
                shown[index].told = Told::Answer;
            }
        }
        Some(Attempts { operation, shown, left_out })
    }

    /// Works out the response to one request and its fate. A reply is attributed to the client's
    /// latest request that its server had received. Replies from the event `heard_until` on don't
    /// count, because the client has crashed.
    fn attempt(
        &mut self,
        player: &dyn Player,
        (request, number): (&MessageView, OperationNumber),
        all: &[(MessageView, LogMessage)],
        (at, heard_until): (Moment, u32),
    ) -> Attempt {
        let client = request.name.from;
        let server = request.name.to;

        let on = |link| {
            all.iter().filter(move |(message, _)| (message.name.from, message.name.to) == link)
        };
        let arrivals = |is_own: bool| {
            let copies = on((client, server))
                .filter(move |(message, _)| (message.name == request.name) == is_own);
            copies.filter_map(|(message, _)| delivery(message, at))
        };

        let event = request.sent_by;
        let time = request.sent_at;
        let Some(arrived) = arrivals(true).min() else {
            let fate = match request.end {
                MessageEnd::Lost { event, reason, .. } if event < at.applied => Fate::Lost(reason),
                _ => Fate::OnItsWay,
            };
            return Attempt { event, time, server, told: Told::Nothing, fate };
        };

        let next = arrivals(false).filter(|event| *event > arrived).min().unwrap_or(u32::MAX);
        let mut told = Told::Nothing;
        let mut fate = Fate::Received;
        for (reply, kind) in
            on((server, client)).filter(|(reply, _)| (arrived..next).contains(&reply.sent_by))
        {
            let says;
            (says, fate) = match kind {
                LogMessage::NotLeader(_, leader) => (Told::NotLeader(*leader), Fate::TurnedAway),
                _ => (Told::Answer, Fate::Answered),
            };
            if told != Told::Answer && delivery(reply, at).is_some_and(|event| event < heard_until)
            {
                told = says;
            }
        }

        let origin = Origin::Client(client, number);
        let appended = self.appended.entry(arrived);
        if let Some(index) =
            *appended.or_insert_with(|| appended_at(player, arrived, server, origin))
        {
            fate = match player.log().commitment(index).filter(|(when, _)| when.event < at.applied)
            {
                Some((when, committed)) if committed == origin => Fate::Committed(index, when.time),
                Some(_) => Fate::Replaced(index),
                None => Fate::Appended(index),
            };
        }

        Attempt { event, time, server, told, fate }
    }
}

/// Whether the client has heard from a server that none of its requests had reached. A new leader
/// of Multi-Paxos or Viewstamped Replication answers for the entries that it has inherited.
fn has_unasked_answer(
    all: &[(MessageView, LogMessage)],
    client: NodeId,
    (at, heard_until): (Moment, u32),
) -> bool {
    let delivered_to = |node: NodeId, before: u32| {
        let is_in_time = move |event: u32| event < before;
        let messages = all.iter().map(|(message, _)| message);
        messages.filter(move |it| it.name.to == node && delivery(it, at).is_some_and(is_in_time))
    };
    delivered_to(client, heard_until)
        .any(|reply| delivered_to(reply.name.from, reply.sent_by + 1).next().is_none())
}

/// The event that has delivered the message, if that was before the moment.
fn delivery(message: &MessageView, at: Moment) -> Option<u32> {
    match message.end {
        MessageEnd::Delivered { event, .. } if event < at.applied => Some(event),
        _ => None,
    }
}

/// The log index of the entry from `origin` that `server` appended in `event`, if it appended one.
pub fn appended_at(player: &dyn Player, event: u32, server: NodeId, origin: Origin) -> Option<u32> {
    let last_after = |applied| {
        let logs = player.log().logs(Moment { applied, time: Time::ZERO })?;
        let log = logs.servers.iter().find(|log| log.node == server)?;
        let position = log.entries.iter().rposition(|entry| entry.origin == origin)?;
        Some(log.folded + position as u32 + 1)
    };
    let before = last_after(event);
    let after = last_after(event + 1);
    if after > before { after } else { None }
}

impl Fate {
    /// Describes the fate. `server` is the name of the server that the request was sent to.
    pub fn text(self, server: &str, lang: Lang) -> String {
        self.text_with(server, COMMITTED, lang)
    }

    /// Describes the fate, with the protocol's word for “committed”.
    pub fn text_with(self, server: &str, commit_word: StaticText, lang: Lang) -> String {
        let word = commit_word.get(lang);
        match self {
            Fate::OnItsWay => text!(lang, "in flight to {server}", "{server} 尚未收到"),
            Fate::Lost(LossReason::ReceiverDown) => {
                text!(lang, "{server} was down", "{server} 已崩溃")
            }
            Fate::Lost(LossReason::Cut) => {
                text!(lang, "the link to {server} was cut", "到 {server} 的链路已切断")
            }
            Fate::Lost(_) => text!(lang, "the request was lost", "请求丢失了"),
            Fate::Received => text!(lang, "{server} received it", "{server} 已收到"),
            Fate::TurnedAway => text!(lang, "{server} rejected it", "{server} 已拒绝"),
            Fate::Answered => text!(lang, "{server} responded", "{server} 已响应"),
            Fate::Appended(index) => {
                text!(lang, "appended at index {index}, not {word}", "追加到索引 {index}，未{word}")
            }
            Fate::Committed(index, time) => text!(
                lang,
                "{word} at index {index} ({} ms)",
                "在 {} ms {word}为索引 {index}",
                rounded(time)
            ),
            Fate::Replaced(index) => text!(
                lang,
                "appended at index {index}, where another entry was {word}",
                "追加到索引 {index}，但那里{word}了别的条目"
            ),
        }
    }
}
