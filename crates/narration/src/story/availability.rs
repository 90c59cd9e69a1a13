//! Finds out whether a cluster could serve another request, by running its scenario with one.

use splitbrain_presentation::clients::history::{ClientAct, Outcome};
use splitbrain_presentation::events::lanes::OperationEnd;
use splitbrain_presentation::player::{Moment, Player, Status};
use splitbrain_presentation::request_form::offer;
use splitbrain_scenario::scenario::{Scenario, TimedRequest};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Time;

use crate::answer::FailedProbe;
use crate::requests::client_requests;
use crate::story::reruns::Reruns;
use crate::story::subject::ToldRun;

/// The time that a request is given, in the run's longest timeouts, and at least.
const TIMEOUTS: u64 = 10;
const WAIT_US_MIN: u64 = 1_000_000;

/// What has become of a further request at the end of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Probe {
    /// It succeeds at some node.
    Served,
    /// It succeeds at no node. This is the attempt at the first.
    Failed(FailedProbe),
}

/// Repeats the run's last request at its end, or else tries the one that the protocol offers first.
/// `None` if the result is not known, or if the request fails even without the faults.
pub(super) async fn probe(run: &ToldRun) -> Option<Probe> {
    let mut nodes = entry_points(&**run.player.borrow())?;
    let activity = run.player.borrow().simulation().activity()?;
    let at = run.scenario.until;
    if run.scenario.faults.is_empty() || activity.last_input > at {
        return None;
    }

    let last = last_request(&**run.player.borrow()).filter(|(node, _)| nodes.contains(node));
    nodes.sort_by_key(|node| last.is_none_or(|(asked, _)| asked != *node));
    let word = last.map(|(_, word)| word).or_else(|| offer(&run.cluster.requests, &[]))?;

    let until = at + activity.timeout_us.saturating_mul(TIMEOUTS).max(WAIT_US_MIN);
    let asking = |node| {
        let mut scenario = Scenario { until, ..Scenario::clone(&run.scenario) };
        scenario.requests.push(TimedRequest { at, node, word });
        scenario
    };

    let mut reruns = Reruns::default();
    let is_served = |player: &dyn Player| ends_in_success(player, at);
    let mut failed = None;
    for &node in &nodes {
        let player = reruns.run_until(&asking(node), &is_served).await?;
        if is_served(&*player) {
            return Some(Probe::Served);
        }
        let tried = player
            .clients()
            .ledger()?
            .requests
            .iter()
            .rfind(|it| it.node == node && it.asked.time >= at);
        let is_answered = tried.is_some_and(|request| request.answered().is_some());
        failed.get_or_insert(FailedProbe { node, word, is_answered });
    }

    let faultless = Scenario { faults: Vec::new(), ..asking(*nodes.first()?) };
    let is_to_blame = is_served(&*reruns.run_until(&faultless, &is_served).await?);
    if is_to_blame { failed.map(Probe::Failed) } else { None }
}

/// The last request that a client has made, with its node.
fn last_request(player: &dyn Player) -> Option<(NodeId, RequestText)> {
    let request = client_requests(player).pop()?;
    Some((request.node, player.clients().request_word(request.asked.event)?))
}

/// The running clients, or in a protocol without client nodes all nodes that take requests. `None`
/// where one request does not stand for all: in a script, on a ring, or once a value is chosen.
fn entry_points(player: &dyn Player) -> Option<Vec<NodeId>> {
    let end = Moment { applied: player.event_count(), time: player.progress().simulated };
    if player.script().is_some()
        || player.cluster().chooses_one_value
        || player.ring().picture(None, end).is_some()
    {
        return None;
    }
    let (roles, looks) = (player.roles(end), player.picture(end).nodes);
    let is_client = |node: &NodeId| roles[node.index()].style.is_client();
    let mut nodes = player.cluster().askable.clone();
    if nodes.iter().any(is_client) {
        nodes.retain(|node| is_client(node) && looks[node.index()].status == Status::Up);
    }
    Some(nodes)
}

/// Whether the latest event is a successful answer at or after `from`.
fn ends_in_success(player: &dyn Player, from: Time) -> bool {
    let event = player.event_count().saturating_sub(1);
    let succeeds =
        |act: &ClientAct| matches!(act, ClientAct::Answered(it) if it.outcome == Outcome::Ok);
    player.outline(event).is_some_and(|it| it.answers && it.time >= from)
        && player.clients().acts(event).iter().any(succeeds)
        && !is_aborted(player)
}

/// Whether the latest transaction has failed, which its completion does not show.
fn is_aborted(player: &dyn Player) -> bool {
    let transactions =
        player.clients().lanes().without_versions_found(player.clients().kind()).transactions;
    transactions.last().is_some_and(|it| matches!(it.end, OperationEnd::Failed(_)))
}
