//! The consistency models and isolation levels of `judge`, as properties.

use splitbrain_base::lang::StaticText;
use splitbrain_judge::Level as Register;
use splitbrain_judge::transactions::Level as Isolation;
use splitbrain_script::error::TextRange;
use splitbrain_script::program::Program;
use splitbrain_script::shown::LEVELS as NAMES;
use splitbrain_sim::protocol::Property;

#[derive(Debug)]
pub struct Level {
    pub property: Property,
    pub text: StaticText,
    pub(super) model: Model,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Model {
    Registers(Register),
    Transactions(Isolation),
    /// That of registers while every transaction has one step, and otherwise that of transactions.
    Causal,
    /// Serializability without the anti-dependencies of predicate reads: PL-2.99 of Adya, 1999.
    RepeatableRead,
}

const fn level(name: &'static str, model: Model, en: &'static str, zh: &'static str) -> Level {
    Level { property: Property::safety(name), text: StaticText::new(en, zh), model }
}

/// In the order of the language's names.
static LEVELS: [Level; NAMES.len()] = [
    level(
        "Linearizable",
        Model::Registers(Register::Linearizable),
        "Linearizability — the system behaves like a single copy",
        "线性一致性 — 系统表现得如同只有一个副本",
    ),
    level(
        "Sequential",
        Model::Registers(Register::Sequential),
        "Sequential consistency — one order of all operations keeps each client’s own order",
        "顺序一致性 — 所有操作有一个全序，且与每个客户端自己的顺序一致",
    ),
    level(
        "Causal",
        Model::Causal,
        "Causal consistency — nobody sees an effect without its cause",
        "因果一致性 — 没有人只看到结果而看不到原因",
    ),
    level(
        "Read your writes",
        Model::Registers(Register::ReadYourWrites),
        "Read your writes — a client reads its own latest write, or a newer one",
        "读己之写 — 客户端读到自己最近的写入或更新的值",
    ),
    level(
        "Monotonic reads",
        Model::Registers(Register::MonotonicReads),
        "Monotonic reads — a client never reads an older value after a newer one",
        "单调读 — 客户端读到新值之后不会再读到旧值",
    ),
    level(
        "Monotonic writes",
        Model::Registers(Register::MonotonicWrites),
        "Monotonic writes — a client’s writes become visible in their order",
        "单调写 — 同一客户端的写入按顺序可见",
    ),
    level(
        "Writes follow reads",
        Model::Registers(Register::WritesFollowReads),
        "Writes follow reads — a write is visible only after what its client had read",
        "读后写 — 写入可见时，其客户端此前读到的写入也已可见",
    ),
    level(
        "Strict serializable",
        Model::Transactions(Isolation::StrictSerializable),
        "Strict serializability — serializable in an order that respects real time",
        "严格可串行化 — 可串行化，且顺序与真实时间一致",
    ),
    level(
        "Strong session serializable",
        Model::Transactions(Isolation::StrongSessionSerializable),
        "Strong session serializability — serializable in each client’s own order",
        "强会话可串行化 — 可串行化，且保持每个客户端自己的顺序",
    ),
    level(
        "Serializable",
        Model::Transactions(Isolation::Serializable),
        "Serializability — some serial order explains all committed transactions",
        "可串行化 — 存在能解释所有已提交事务的串行顺序",
    ),
    level(
        "Repeatable read",
        Model::RepeatableRead,
        "Repeatable read — serializable, except that a scan may miss new rows",
        "可重复读 — 可串行化，但扫描可以漏掉新插入的行",
    ),
    level(
        "Strong snapshot isolation",
        Model::Transactions(Isolation::StrongSnapshotIsolation),
        "Strong snapshot isolation — a snapshot has all that ended before it was taken",
        "强快照隔离 — 快照包含此前已结束的所有事务",
    ),
    level(
        "Strong session snapshot isolation",
        Model::Transactions(Isolation::StrongSessionSnapshotIsolation),
        "Strong session snapshot isolation — a snapshot has its client’s earlier commits",
        "强会话快照隔离 — 快照包含该客户端此前的提交",
    ),
    level(
        "Snapshot isolation",
        Model::Transactions(Isolation::SnapshotIsolation),
        "Snapshot isolation — reads come from one snapshot, and no update is lost",
        "快照隔离 — 读取来自同一个快照，且不丢失更新",
    ),
    level(
        "Prefix",
        Model::Transactions(Isolation::Prefix),
        "Prefix consistency — a transaction sees a prefix of one order of commits",
        "前缀一致性 — 事务看到同一提交顺序的一个前缀",
    ),
    level(
        "Read atomic",
        Model::Transactions(Isolation::ReadAtomic),
        "Read atomic — a transaction sees all writes of another one, or none",
        "原子读 — 事务要么看到另一事务的全部写入，要么完全看不到",
    ),
    level(
        "Read committed",
        Model::Transactions(Isolation::ReadCommitted),
        "Read committed — no transaction reads an aborted or intermediate write",
        "读已提交 — 事务不会读到已中止的写入或中间结果",
    ),
];

/// The levels that a script names, in its order.
pub fn declared(script: &Program) -> impl Iterator<Item = &'static Level> {
    let index = |name: &str| NAMES.iter().position(|known| *known == name);
    script.appearance.shown.levels.iter().filter_map(move |(name, _)| Some(&LEVELS[index(name)?]))
}

/// The place at which a script names a level.
pub fn range(script: &Program, property: Property) -> Option<TextRange> {
    let index = declared(script).position(|level| level.property == property)?;
    Some(script.appearance.shown.levels[index].1)
}

/// Whether the check of one of these levels needs the real-time order of invocations and responses.
pub fn are_timed(levels: &[&Level]) -> bool {
    levels.iter().any(|level| match level.model {
        Model::Registers(_) | Model::Causal => true,
        Model::Transactions(level) => level.keeps_real_time(),
        Model::RepeatableRead => false,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_level_has_the_name_that_the_language_and_the_checker_know() {
        for (level, name) in LEVELS.iter().zip(NAMES) {
            assert_eq!(level.property.name.to_lowercase().replace(' ', "-"), *name);
            if let Model::Transactions(isolation) = level.model {
                assert_eq!(isolation.name(), *name);
            }
        }
    }
}
