//! The verdicts, workloads and faults of a test in both languages.

use splitbrain_base::lang::{LocalizedText, StaticText, grouped_by};
use splitbrain_base::localized;
use splitbrain_maelstrom::{FaultKind, Trace, Verdict, ViolationKind, Workload};
use splitbrain_sim::time::Time;

/// Returns the verdict in one word.
pub fn verdict_title(verdict: &Verdict) -> StaticText {
    match verdict {
        Verdict::Holds => StaticText::new("Holds", "成立"),
        Verdict::Violated(_) => StaticText::new("Violated", "被违反"),
        Verdict::Undecided(_) => StaticText::new("Undecided", "无法判定"),
    }
}

/// Returns the name of a class of violations.
pub fn violation_title(kind: ViolationKind) -> StaticText {
    match kind {
        ViolationKind::NodeExited => StaticText::new("Node exited", "节点退出"),
        ViolationKind::MalformedMessage => StaticText::new("Malformed message", "消息格式错误"),
        ViolationKind::UnknownDestination => StaticText::new("Unknown destination", "未知的接收者"),
        ViolationKind::NotInitialized => {
            StaticText::new("Node not initialized", "节点未完成初始化")
        }
        ViolationKind::MalformedResponse => StaticText::new("Malformed response", "响应格式错误"),
        ViolationKind::NeverSucceeded => StaticText::new("No request succeeded", "请求从未成功"),
        ViolationKind::Unavailable => StaticText::new("Availability too low", "可用性不足"),
        ViolationKind::WrongEcho => StaticText::new("Wrong echo", "回显错误"),
        ViolationKind::DuplicateId => StaticText::new("Duplicate ID", "ID 重复"),
        ViolationKind::LostWrite => StaticText::new("Lost write", "写入丢失"),
        ViolationKind::UnexpectedValue => StaticText::new("Unexpected value", "读到不应存在的值"),
        ViolationKind::WrongSum => StaticText::new("Wrong sum", "总和错误"),
        ViolationKind::NotLinearizable => StaticText::new("Not linearizable", "不满足线性一致性"),
        ViolationKind::InconsistentOffsets => {
            StaticText::new("Inconsistent offsets", "偏移量不一致")
        }
        ViolationKind::NonmonotonicOffsets => {
            StaticText::new("Nonmonotonic offsets", "偏移量不单调")
        }
        ViolationKind::SkippedOffset => StaticText::new("Skipped offset", "跳过了偏移量"),
        ViolationKind::IsolationAnomaly => StaticText::new("Isolation anomaly", "隔离异常"),
        ViolationKind::Unresponsive => StaticText::new("Unresponsive node", "节点无响应"),
        ViolationKind::TwoLeaders => {
            StaticText::new("Two leaders in a term", "同一任期有两个领导者")
        }
        ViolationKind::TermDecreased => StaticText::new("Term decreased", "任期倒退"),
        ViolationKind::VoteChanged => StaticText::new("Vote changed or lost", "投票改变或丢失"),
        ViolationKind::CommittedEntriesDiffer => {
            StaticText::new("Committed entries differ", "已提交的条目不一致")
        }
    }
}

/// Returns what a workload checks, as a name and its meaning with a dash between them.
pub(crate) fn workload_property(workload: Workload) -> StaticText {
    match workload {
        Workload::Echo => {
            StaticText::new("Echo — a response repeats its request", "回显 — 响应与请求的内容相同")
        }
        Workload::UniqueIds => StaticText::new(
            "Unique IDs — no ID is generated twice",
            "ID 唯一 — 同一个 ID 不会生成两次",
        ),
        Workload::Broadcast => StaticText::new(
            "Broadcast — every acknowledged message reaches every node",
            "广播 — 每条已确认的消息都到达所有节点",
        ),
        Workload::GSet => StaticText::new(
            "Grow-only set — every acknowledged element reaches every node",
            "只增集合 — 每个已确认的元素都到达所有节点",
        ),
        Workload::GCounter | Workload::PnCounter => StaticText::new(
            "Counter — the final value includes every acknowledged change",
            "计数器 — 最终值包含所有已确认的修改",
        ),
        Workload::LinKv => StaticText::new(
            "Linearizability — each key behaves like a single register",
            "线性一致性 — 每个键的行为都像单个寄存器",
        ),
        Workload::Kafka => StaticText::new(
            "Log — offsets increase, and no message is lost or skipped",
            "日志 — 偏移量递增，消息不丢失也不被跳过",
        ),
        Workload::TxnListAppend | Workload::TxnRwRegister => StaticText::new(
            "Isolation — transactions satisfy the consistency models",
            "隔离性 — 事务满足所选的一致性模型",
        ),
    }
}

/// Describes a fault in lower case, without its times: `cut n0–n1`.
pub fn fault(kind: &FaultKind) -> LocalizedText {
    let names = |nodes: &[u16]| nodes.iter().map(|it| format!("n{it}")).collect::<Vec<_>>();
    match kind {
        FaultKind::Partition(side) => LocalizedText::new(
            format!("partition {} from the rest", names(side).join(", ")),
            format!("将 {} 与其余节点隔开", names(side).join("、")),
        ),
        FaultKind::Ring(order) => {
            let order = names(order).join("–");
            localized!("partition into the ring {order}", "环形分区 {order}")
        }
        FaultKind::Cut(a, b) => localized!("cut n{a}–n{b}", "切断 n{a}–n{b}"),
        FaultKind::OneWay(a, b) => localized!("cut n{a}→n{b}", "单向切断 n{a}→n{b}"),
        FaultKind::Kill(node) => localized!("crash n{node}", "n{node} 崩溃"),
        FaultKind::DiskLoss(node) => {
            localized!("crash n{node} and lose its disk", "n{node} 崩溃且磁盘丢失")
        }
        FaultKind::Pause(node) => localized!("pause n{node}", "暂停 n{node}"),
        FaultKind::ClockJump(node, ms) => {
            let way = if *ms < 0 {
                StaticText::new("back", "回拨")
            } else {
                StaticText::new("ahead", "前跳")
            };
            let ms = ms.unsigned_abs();
            localized!("set n{node}'s clock {} {ms} ms", "n{node} 的时钟{} {ms} ms", way)
        }
        FaultKind::ClockDrift(node, permille) => {
            let rate = f64::from(*permille) / 1_000.0;
            localized!("run n{node}'s clock at {rate}×", "n{node} 的时钟以 {rate} 倍速运行")
        }
        FaultKind::SlowNode(node, ms) => {
            localized!("slow n{node} to {ms} ms per step", "n{node} 每步耗时 {ms} ms")
        }
        FaultKind::SlowLink(a, b, ms) => {
            localized!("delay n{a}→n{b} by {ms} ms", "n{a}→n{b} 延迟 {ms} ms")
        }
        FaultKind::Loss(percent) => {
            localized!("lose {percent}% of messages", "丢失 {percent}% 的消息")
        }
        FaultKind::Duplicate(percent) => {
            localized!("duplicate {percent}% of messages", "重复 {percent}% 的消息")
        }
        FaultKind::Reorder(ms) => {
            localized!("reorder messages by up to {ms} ms", "消息乱序，最多延迟 {ms} ms")
        }
    }
}

/// Says how much of the run a partial trace shows; `None` if it shows everything.
pub fn partial_note(trace: &Trace) -> Option<LocalizedText> {
    if !trace.is_partial {
        return None;
    }
    let last = trace.events.last()?;
    let [shown, whole] = [last.time_us, trace.report.statistics.duration_us].map(Time);
    let count = grouped_by(trace.events.len() as u64, ',');
    Some(localized!(
        "Only the first {count} events are shown, up to {shown} of {whole} ms. The verdict \
             covers the whole run.",
        "只显示前 {count} 个事件（到 {shown} ms，全程 {whole} ms）。判定针对完整的运行。"
    ))
}
