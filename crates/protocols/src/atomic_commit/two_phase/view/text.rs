//! Texts of two-phase commit, and the Chinese texts of its notes and findings.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::protocol_view::{NODES_ONLY_STOP, ParamWords};

use crate::atomic_commit::shared::view::text as shared;

pub const PROTOCOL: StaticText = StaticText::new("Two-phase commit", "两阶段提交");
pub const CAVEATS: [StaticText; 10] = [
    StaticText::new(
        "Prepare carries the operations: there is no separate phase of work, so a participant that \
         waits for a lock holds no other.",
        "Prepare 携带操作：没有单独的执行阶段，因此等待锁的参与者在该事务中不持有别的锁。",
    ),
    StaticText::new(
        "A read-only participant frees its locks before others have taken theirs: a transaction \
         that reads at two of them may see one before and the other after a transfer. In R* all \
         locks are taken before Prepare.",
        "只读参与者在别人加锁之前就释放自己的锁：在两处读取的事务，可能一处读到转账之前、另一处读到\
         转账之后。R* 在 Prepare 之前就取得所有的锁。",
    ),
    StaticText::new(
        "A “presumed nothing” coordinator that crashes before it decides leaves no record and \
         answers abort afterwards, as in the basic protocol of R*.",
        "“不作假定”的协调者若在决定之前崩溃，不会留下记录，之后答复中止，与 R* 的基本协议相同。",
    ),
    StaticText::new(
        "Logs are never cut short, and a participant remembers all it has ended. Real systems bound \
         this.",
        "日志从不截断，参与者记得所有已结束的事务。真实系统会加以限制。",
    ),
    StaticText::new(
        "The coordinator forces the count of its starts at each start, to name transactions for \
         good. It is in no transaction's cost.",
        "协调者每次启动都把启动次数强制写盘，以便给事务永久命名。这不计入任何事务的代价。",
    ),
    StaticText::new(
        "A client whose coordinator crashes is not answered. One that only reads may have been told \
         commit and its transaction be aborted later: it changed nothing.",
        "协调者崩溃时，客户端得不到答复。只读事务可能先答复提交、之后被中止：它什么也没有改变。",
    ),
    StaticText::new(
        "A lost disk is not survived: a participant forgets what it promised.",
        "磁盘丢失无法幸免：参与者会忘记自己的承诺。",
    ),
    StaticText::new(
        "One coordinator for each transaction: no tree of processes, no transfer of coordination.",
        "每个事务只有一个协调者：没有进程树，也不移交协调权。",
    ),
    shared::TOLD_WITH_THE_ANSWER,
    NODES_ONLY_STOP,
];

const PRESUME: ParamWords = (
    StaticText::new("Presumption", "假定"),
    StaticText::new(
        "What a coordinator without a record answers, and which acknowledgements that saves",
        "协调者没有记录时的答复，以及由此省去哪些确认",
    ),
    &[
        ("nothing", StaticText::new("nothing: all is acknowledged", "不作假定：一切都要确认")),
        ("abort", StaticText::new("abort: aborts need no ack", "假定中止：中止无需确认")),
        ("commit", StaticText::new("commit: commits need no ack", "假定提交：提交无需确认")),
    ],
);

const FORCE_DECISION: ParamWords = (
    StaticText::new("Force the decision", "强制写决定"),
    StaticText::new("On disk before anybody is told or acknowledges", "告知或确认之前先落盘"),
    &[
        ("forced", StaticText::new("on disk first", "先落盘")),
        ("lazy", StaticText::new("off: tells before the disk is done", "关闭：落盘之前就告知")),
    ],
);

const ALONE: ParamWords = (
    StaticText::new("Never decide alone", "不得擅自决定"),
    StaticText::new("A prepared participant waits for the decision", "已准备的参与者等待决定"),
    &[
        ("wait", StaticText::new("waits and asks", "等待并询问")),
        ("abort", StaticText::new("off: aborts after a while", "关闭：一段时间后中止")),
        ("commit", StaticText::new("off: commits after a while", "关闭：一段时间后提交")),
    ],
);

const REMEMBER: ParamWords = (
    StaticText::new("Remember until acknowledged", "记住直到全部确认"),
    StaticText::new(
        "The coordinator keeps a decision until all who must have acknowledged it",
        "协调者保留决定，直到应确认的都已确认",
    ),
    &[
        ("keep", StaticText::new("until all have", "直到全部确认")),
        ("forget", StaticText::new("off: forgets at once", "关闭：立即忘记")),
    ],
);

const STRICT: ParamWords = (
    StaticText::new("Hold locks to the end", "持锁到结束"),
    StaticText::new(
        "Locks are freed by the decision, not by the vote",
        "决定之后才释放锁，而非投票之后",
    ),
    &[
        ("hold", StaticText::new("until the decision", "直到决定")),
        ("early", StaticText::new("off: only until the vote", "关闭：投票后即释放")),
    ],
);

const OFF: StaticText = StaticText::new("off", "关闭");
const ON: StaticText = StaticText::new("on", "开启");

/// Title, meaning and values of a parameter.
pub fn param(key: &str) -> Option<ParamWords> {
    let words = match key {
        "presume" => PRESUME,
        "ro" => (
            StaticText::new("Read-only vote", "只读投票"),
            StaticText::new(
                "Who changes nothing votes read-only and is done",
                "没有改动的参与者投只读票即告结束",
            ),
            &[("off", OFF), ("on", ON)] as &[_],
        ),
        "coop" => (
            StaticText::new("Cooperative termination", "协作终止"),
            StaticText::new("In doubt, ask the other participants, too", "存疑时也询问其他参与者"),
            &[("on", ON), ("off", OFF)] as &[_],
        ),
        "fdec" => FORCE_DECISION,
        "alone" => ALONE,
        "remember" => REMEMBER,
        "strict" => STRICT,
        _ => return shared::param(key),
    };
    Some(words)
}

#[cfg(test)]
mod tests {
    use super::param;
    use crate::atomic_commit::two_phase::TwoPhase;

    #[test]
    fn every_parameter_has_words_and_its_default_is_offered() {
        for spec in <TwoPhase as splitbrain_sim::protocol::Configured>::PARAMS {
            let (_, _, values) = param(spec.key).expect("words");
            let offered = values.iter().any(|(value, _)| *value == spec.default);
            assert!(values.is_empty() || offered, "{}", spec.key);
            assert!(values.iter().all(|(value, _)| spec.check(value).is_ok()), "{}", spec.key);
        }
    }
}
