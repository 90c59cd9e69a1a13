//! The counts that have decided a request.

use std::ops::RangeInclusive;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::clients::ledger::Request;
use splitbrain_presentation::player::Player;
use splitbrain_presentation::text::words::{at_time, joined, name, paragraph, sentence};
use splitbrain_sim::protocol::NodeId;

use crate::counts::{Standing, Tally};
use crate::highlights::counts::tallies;
use crate::highlights::refusals::refusal_of;
use crate::highlights::{Highlight, Highlights};
use crate::requests::client_requests;

/// The part of a run in which the reasons for an outcome lie.
struct Scope {
    events: RangeInclusive<u32>,
    /// The only node whose counts matter, if there is one.
    node: Option<NodeId>,
}

impl Scope {
    /// The life of a request. A client node leaves the counting to servers.
    fn of_request(player: &dyn Player, request: &Request) -> Scope {
        let last = request.answered().map_or(u32::MAX, |at| at.event);
        let counts_itself = player.cluster().chooses_one_value;
        Scope { events: request.asked.event..=last, node: counts_itself.then_some(request.node) }
    }

    fn has(&self, tally: &Tally) -> bool {
        tally.at.event >= *self.events.start()
            && tally.settled.event <= *self.events.end()
            && self.node.is_none_or(|node| node == tally.node)
    }

    /// The deciding counts: the first that fell short, and one that was met after it. If the
    /// replies to that one differ, it comes first.
    fn counts<'a>(&self, player: &dyn Player, tallies: &'a [Tally]) -> Vec<&'a Tally> {
        let requests = client_requests(player);
        let deciding = tallies.iter().filter(|it| self.has(it) && !follows_answer(it, &requests));
        let (met, short): (Vec<&Tally>, Vec<&Tally>) =
            deciding.partition(|it| it.standing == Standing::Met);

        // A count without a subject is an election's, which only stands in the way of a request.
        let short = short.into_iter().filter(|it| it.is_faulted() || !it.missing.is_empty());
        let short =
            short.min_by_key(|it| (!it.is_faulted(), it.count.subject.is_empty(), it.begun));
        if let Some(mixed) = met.iter().rfind(|it| it.has_differing_reports()) {
            return [*mixed].into_iter().chain(short).collect();
        }

        // Of the counts that are met in spite of a fault, one that elects a leader says most.
        let later = || met.iter().filter(|it| short.is_none_or(|short| it.at > short.settled));
        let wins = |tally: &&&Tally| {
            let mut spans = player.role_spans().iter();
            tally.is_faulted() && spans.any(|it| it.from == tally.at && it.role.style.has_crown())
        };
        let met = later().find(wins).or_else(|| later().find(|it| it.is_faulted()));
        short.into_iter().chain(met.copied()).collect()
    }
}

/// Whether a node still counts after it has answered its request, as a coordinator does with the
/// acks of its decision. Such a count decides nothing.
pub(super) fn follows_answer(tally: &Tally, requests: &[&Request]) -> bool {
    let own = requests.iter().rfind(|it| it.node == tally.node && it.asked.event <= tally.begun);
    let answered = own.and_then(|request| request.answered());
    answered.is_some_and(|at| at.event < tally.at.event)
}

/// Why the last request of a run has gone as it has: its deciding count, and the first refusal from
/// then on. Empty if there is neither.
pub fn last_request_explained(player: &dyn Player) -> LocalizedText {
    let Some(request) = client_requests(player).pop() else { return LocalizedText::default() };
    let (highlights, scope) = (Highlights::of(player), Scope::of_request(player, request));

    let mut tallies = tallies(&highlights, player);
    // Later rounds only follow from the first.
    if let Some(first) = tallies.iter().position(|it| scope.has(it) && it.has_differing_reports()) {
        tallies.truncate(first + 1);
    }
    let count = scope.counts(player, &tallies).first().copied();

    let from = count.map_or(request.asked, |count| count.settled);
    let is_key = |it: &&Highlight| {
        it.at >= from && scope.events.contains(&it.at.event) && refusal_of(it).is_some()
    };
    let step = highlights.all().iter().find(is_key);

    let count = count
        .map(|it| at_time(it.settled.time, &paragraph(&it.sentences_as_settled(player.cluster()))));
    // The title would name a rule, which may have nothing to do with what the reader expects.
    let step = step.and_then(|it| {
        let who = name(player.cluster(), it.node?);
        Some(at_time(it.at.time, &sentence(&localized!("{who} {}", "{who} {}", it.deed))))
    });
    joined(&count.unwrap_or_default(), &step.unwrap_or_default())
}
