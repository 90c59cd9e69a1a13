//! How the transactions have ended, for the text of the liveness goal and an answer's lead.

use std::collections::BTreeMap;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::shown::Observed;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world_view::{WorldView, is_running};

use crate::atomic_commit::shared::bank::{Bank, Phase};
use crate::atomic_commit::shared::transaction::Id;
use crate::atomic_commit::shared::view::{listed, text};
use crate::atomic_commit::shared::{CommitProtocol, Finding, Outcome};

/// Of more transactions, the latest are named.
const NAMED_MAX: usize = 4;
/// The most transactions whose decisions an answer tells one by one. More are only counted.
const DECISIONS_MAX: usize = 12;

/// How transactions have ended at their participants, if any has.
pub(crate) fn outcomes<P: CommitProtocol>(
    config: &P,
    world: &dyn WorldView<P>,
    naming: Naming,
) -> Option<LocalizedText> {
    let banks: Vec<Bank> =
        config.roles().participant_ids().map(|id| bank(config, world, id)).collect();
    let mut ids: Vec<Id> =
        banks.iter().flat_map(|bank| bank.parts.iter().map(|(id, _)| *id)).collect();
    ids.sort_unstable();
    ids.dedup();
    let texts = ids[ids.len().saturating_sub(NAMED_MAX)..].iter().filter_map(|id| {
        let parts = || banks.iter().filter_map(|bank| bank.parts.get(id));
        let has = |phase| parts().any(|part| part.phase == phase);
        let outcome = match (has(Phase::Committed), has(Phase::Aborted)) {
            (true, true) => localized!("both committed and aborted", "既被提交又被中止"),
            (true, false) => localized!("committed", "已提交"),
            (false, true) => localized!("aborted", "已中止"),
            (false, false) => return None,
        };
        let participants = config.roles().participant_ids().zip(&banks);
        let in_doubt =
            participants.filter(|(_, bank)| bank.phase(*id).is_some_and(Phase::is_in_doubt));
        let in_doubt: Vec<String> = in_doubt.map(|(node, _)| config.name(node)).collect();
        let ended = localized!("[@|the transaction] is {}", "[@ |事务]{}", outcome);
        let ended = text::about(*id, naming, ended);
        if in_doubt.is_empty() {
            return Some(ended);
        }
        let who = listed(&in_doubt);
        Some(localized!("{}, but still in doubt at {}", "{}，但在 {} 上仍是结果未知", ended, who))
    });
    texts.reduce(|first, next| localized!("{}; {}", "{}；{}", first, next))
}

/// The decision on each transaction, whether or not a participant knows it yet, and who is in doubt
/// and not running. That a running one waits is for the liveness goal to say.
pub(crate) fn decisions<P: CommitProtocol<Finding = Finding>>(
    config: &P,
    observed: &Observed<P>,
    naming: Naming,
) -> Option<LocalizedText> {
    let mut all: BTreeMap<Id, (Option<Outcome>, Vec<String>)> = BTreeMap::new();
    for finding in &observed.findings {
        if let Finding::Ends { id, outcome, .. } = finding {
            all.entry(*id).or_default().0 = Some(*outcome);
        }
    }
    for node in config.roles().participant_ids() {
        for (id, part) in bank(config, observed.world, node).parts.iter() {
            match part.phase {
                Phase::Committed => all.entry(*id).or_default().0 = Some(Outcome::Commit),
                Phase::Aborted => all.entry(*id).or_default().0 = Some(Outcome::Abort),
                Phase::ReadOnly => {}
                _ if !part.phase.is_in_doubt() || is_running(observed.world, node) => {
                    all.entry(*id).or_default();
                }
                _ => all.entry(*id).or_default().1.push(config.name(node)),
            }
        }
    }

    if all.len() > DECISIONS_MAX {
        let count = |of| all.values().filter(|(outcome, _)| *outcome == Some(of)).count();
        let (total, committed) = (all.len(), count(Outcome::Commit));
        let aborted = count(Outcome::Abort);
        return Some(localized!(
            "of {total} transactions, {committed} are committed and {aborted} aborted",
            "{total} 个事务中，{committed} 个已提交，{aborted} 个已中止"
        ));
    }
    let texts =
        all.into_iter().map(|(id, (outcome, in_doubt))| decision(id, naming, outcome, &in_doubt));
    texts.reduce(|first, next| localized!("{}; {}", "{}；{}", first, next))
}

fn decision(
    id: Id,
    naming: Naming,
    outcome: Option<Outcome>,
    in_doubt: &[String],
) -> LocalizedText {
    let (state, but) = match outcome {
        Some(Outcome::Commit) => (localized!("committed", "已提交"), localized!("but", "但")),
        Some(Outcome::Abort) => (localized!("aborted", "已中止"), localized!("but", "但")),
        None => (localized!("undecided", "尚未决定"), localized!("and", "而且")),
    };
    let decided =
        text::about(id, naming, localized!("[@|the transaction] is {}", "[@ |事务]{}", state));
    let is = match in_doubt {
        [] => return decided,
        [_] => "is",
        _ => "are",
    };
    localized!(
        "{}, {} {} {is} still in doubt",
        "{}，{} {} 仍处于结果未知状态",
        decided,
        but,
        listed(in_doubt)
    )
}

/// Of a participant that is down, what it will recover from its log.
pub(super) fn bank<P: CommitProtocol>(config: &P, world: &dyn WorldView<P>, id: NodeId) -> Bank {
    let (roles, node) = (config.roles(), world.node(id));
    let recovered = || Bank::replay(roles.accounts, roles.index(id), node.synced);
    node.state.and_then(P::bank).cloned().unwrap_or_else(recovered)
}
