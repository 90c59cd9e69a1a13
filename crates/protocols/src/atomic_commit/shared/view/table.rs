//! The latest transaction's votes and decision, and the balances and locks of the accounts in use.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_presentation::internal::table::{Cell, Table, Tone};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

use crate::atomic_commit::shared::bank::{Bank, Phase};
use crate::atomic_commit::shared::log::Kind;
use crate::atomic_commit::shared::transaction::{Account, Id, Operation, Transaction, parse};
use crate::atomic_commit::shared::view::{Variant, labels, listed, locks};
use crate::atomic_commit::shared::{CommitProtocol, Outcome};

const COLUMNS: &[StaticText] = &[
    StaticText::new("Account", "账户"),
    StaticText::new("Lock", "锁"),
    StaticText::new("Balance", "余额"),
];
/// Of more transactions, the latest are named.
const NAMED_MAX: usize = 4;

/// A kind of log record, with its name and tone.
type Shown = (fn(Kind) -> bool, StaticText, Tone);

const PRECOMMIT: Shown =
    (|kind| kind == Kind::Precommit, StaticText::new("precommit", "预提交"), Tone::Pending);
const ACCEPTED: Shown = (
    |kind| matches!(kind, Kind::Accepted(_)),
    StaticText::new("accepted", "已接受"),
    Tone::Pending,
);
const COMMIT: Shown = (
    |kind| kind == Kind::Decision(Outcome::Commit),
    StaticText::new("commit", "提交"),
    Tone::Decided,
);
const ABORT: Shown = (
    |kind| kind == Kind::Decision(Outcome::Abort),
    StaticText::new("abort", "中止"),
    Tone::Refused,
);

pub(crate) fn table<P>(config: &P, variant: Variant, world: &dyn WorldView<P>) -> Table
where
    P: CommitProtocol<Request = RequestText>,
{
    let roles = config.roles();
    let banks: Vec<Bank> = roles.participant_ids().map(|id| bank(config, world, id)).collect();
    let latest = |coordinator: NodeId| {
        let parts = banks.iter().flat_map(|bank| bank.parts.values());
        let all = parts.map(|part| part.transaction);
        all.filter(|transaction| transaction.id.coordinator == coordinator.0).max()
    };
    let mut asked = Vec::new();
    world.for_each_asked(&mut |_, request| asked.push(*request));
    let mut title = LocalizedText::new("Votes and decisions", "投票与决定");
    let mut phases = Vec::new();
    if roles.coordinators == 1 {
        let latest = latest(NodeId(0));
        // Until a participant hears of a transaction, only its request is known.
        if let Some(request) = latest.map(|latest| latest.word).or(asked.first().copied()) {
            title = described(request).unwrap_or(title);
        }
        let votes = latest.map_or_else(|| vec![Cell::default()], |latest| votes(&banks, &latest));
        phases = self::phases(config, variant, world, votes, latest.map(|latest| latest.id));
    } else {
        for coordinator in roles.coordinator_ids() {
            let latest = latest(coordinator);
            let mut cells = latest.map(|latest| votes(&banks, &latest)).unwrap_or_default();
            cells.extend(stored(config, world, latest.map(|latest| latest.id), &[COMMIT, ABORT]));
            let name = config.name(coordinator);
            let name = latest.map_or(name, |latest| labels::transaction(latest.id));
            phases.push((LocalizedText::same(name), cells));
        }
    }
    let mut rows = Vec::new();
    for (node, bank) in roles.participant_ids().zip(&banks) {
        let accounts = (0..roles.accounts).map(|letter| Account { at: roles.index(node), letter });
        for account in accounts.filter(|account| is_in_use(*account, &asked)) {
            rows.push((labels::account(account), holdings(config, world, (node, bank), account)));
        }
    }
    let columns = COLUMNS.iter().map(|name| LocalizedText::new(name.en, name.zh)).collect();
    Table { title, phases, columns, rows, summary: LocalizedText::default() }
}

/// A row for each phase of the only coordinator's latest transaction.
fn phases<P: CommitProtocol>(
    config: &P,
    variant: Variant,
    world: &dyn WorldView<P>,
    votes: Vec<Cell>,
    id: Option<Id>,
) -> Vec<(LocalizedText, Vec<Cell>)> {
    let row = |en: &str, zh: &str, cells| (LocalizedText::new(en, zh), cells);
    let decision = stored(config, world, id, &[COMMIT, ABORT]);
    match variant {
        Variant::TwoPhase { .. } => vec![
            row("Phase 1: votes", "阶段 1：投票", votes),
            row("Phase 2: decision", "阶段 2：决定", decision),
        ],
        Variant::ThreePhase => vec![
            row("Phase 1: votes", "阶段 1：投票", votes),
            row("Phase 2: precommit", "阶段 2：预提交", stored(config, world, id, &[PRECOMMIT])),
            row("Phase 3: decision", "阶段 3：决定", decision),
        ],
        Variant::PaxosCommit => vec![
            row("Phase 2a: participants", "阶段 2a：参与者", votes),
            row("Phase 2b: acceptors", "阶段 2b：接受者", stored(config, world, id, &[ACCEPTED])),
            row("Phase 3: decision", "阶段 3：决定", decision),
        ],
    }
}

fn described(request: RequestText) -> Option<LocalizedText> {
    let operations = parse(request).ok()?;
    let accounts = |has: fn(&&Operation) -> bool| {
        labels::accounts(operations.iter().filter(has).map(|operation| operation.account))
    };
    let Some(source) = operations.iter().find(|operation| operation.change < 0) else {
        return Some(localized!("Read {}", "读取{}", accounts(|_| true)));
    };
    let amount = labels::money(-source.change);
    let from = labels::account(source.account);
    let to = accounts(|operation| operation.change > 0);
    Some(localized!("Transfer {} from {} to {}", "转账 {}：从{}到{}", amount, from, to))
}

/// Before the first request, those of the transfer that is offered first.
fn is_in_use(account: Account, asked: &[RequestText]) -> bool {
    if asked.is_empty() {
        return account.at < 2 && account.letter == account.at;
    }
    let mut operations = asked.iter().flat_map(|request| parse(*request).unwrap_or_default());
    operations.any(|operation| operation.account == account)
}

fn holdings<P: CommitProtocol>(
    config: &P,
    world: &dyn WorldView<P>,
    (id, bank): (NodeId, &Bank),
    account: Account,
) -> Vec<Cell> {
    let node = world.node(id);
    let key = labels::account(account).en;
    let held = locks(config, id, node.state, node.synced).into_iter().find(|lock| lock.key == key);
    let lock = held.map_or_else(LocalizedText::default, |lock| {
        let holder = labels::with_transactions(&lock.holder);
        match lock.waiters.first() {
            Some(waiter) => localized!("{holder}; {waiter} waits", "{holder}；{waiter} 等待"),
            None => localized!("held by {holder}", "{holder} 持有"),
        }
    });
    let balance = bank.balances[usize::from(account.letter)];
    vec![Cell(lock, Tone::Pending), Cell(labels::money(balance), Tone::Plain)]
}

/// How transactions have ended at their participants, if any has.
pub(crate) fn outcomes<P: CommitProtocol>(
    config: &P,
    world: &dyn WorldView<P>,
) -> Option<LocalizedText> {
    let banks: Vec<Bank> =
        config.roles().participant_ids().map(|id| bank(config, world, id)).collect();
    let mut ids: Vec<Id> = banks.iter().flat_map(|bank| bank.parts.keys().copied()).collect();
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
        let id = labels::transaction(*id);
        Some(match &in_doubt[..] {
            [] => localized!("{id} is {}", "{id} {}", outcome),
            _ => {
                let who = listed(&in_doubt);
                localized!(
                    "{id} is {}, but still in doubt at {}",
                    "{id} {}，但 {} 仍不知道结果",
                    outcome,
                    who
                )
            }
        })
    });
    texts.reduce(|first, next| localized!("{}; {}", "{}；{}", first, next))
}

/// Of a participant that is down, what it will recover from its log.
fn bank<P: CommitProtocol>(config: &P, world: &dyn WorldView<P>, id: NodeId) -> Bank {
    let (roles, node) = (config.roles(), world.node(id));
    let recovered = || Bank::replay(roles.accounts, roles.index(id), node.synced);
    node.state.and_then(P::bank).cloned().unwrap_or_else(recovered)
}

fn votes(banks: &[Bank], transaction: &Transaction) -> Vec<Cell> {
    let vote = |at: u16| {
        let bank = &banks[usize::from(at)];
        let has_prepared = bank.log.of(transaction.id).any(|record| record.kind == Kind::Prepare);
        let (vote, tone) = match bank.phase(transaction.id) {
            None => (StaticText::new("no vote", "未投票"), Tone::Plain),
            Some(Phase::Waiting) => (StaticText::new("needs a lock", "等待锁"), Tone::Pending),
            Some(Phase::ReadOnly) => (StaticText::new("read-only", "只读"), Tone::Decided),
            Some(_) if has_prepared => (StaticText::new("yes", "赞成"), Tone::Decided),
            // A no vote leaves no record, and neither does an abort that comes before the vote.
            Some(_) => (StaticText::new("not prepared", "未准备"), Tone::Refused),
        };
        let number = at + 1;
        Cell(localized!("R{number}: {}", "R{number}：{}", vote), tone)
    };
    transaction.members().iter().map(vote).collect()
}

/// A cell for each of these records that some disk has of the transaction, with those disks.
fn stored<P: CommitProtocol>(
    config: &P,
    world: &dyn WorldView<P>,
    id: Option<Id>,
    records: &[Shown],
) -> Vec<Cell> {
    let Some(id) = id else { return vec![Cell::default()] };
    let mut cells = Vec::new();
    for (is_kind, StaticText { en, zh }, tone) in records {
        let nodes = (0..config.nodes()).map(NodeId);
        let stores = |node: &NodeId| world.node(*node).synced.of(id).any(|it| is_kind(it.kind));
        let names: Vec<String> = nodes.filter(stores).map(|node| config.name(node)).collect();
        if !names.is_empty() {
            let names = LocalizedText::new(names.join(", "), names.join("、"));
            cells.push(Cell(localized!("{en}, stored by {}", "{zh}，存于 {}", names), *tone));
        }
    }
    if cells.is_empty() {
        cells.push(Cell(LocalizedText::new("none on any disk", "所有磁盘上都没有"), Tone::Pending));
    }
    cells
}
