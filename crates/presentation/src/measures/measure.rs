//! The measures, with their keys, names and units.

use serde::{Deserialize, Serialize};
use splitbrain_base::lang::StaticText;

/// What the integer of a measure counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Simulated microseconds. Readers see milliseconds.
    Micros,
    /// A share in parts per million. Readers see percent.
    Ppm,
    /// A ratio in thousandths.
    Thousandths,
    Count,
    /// 1 for yes and 0 for no. Over many runs it is a share of the runs.
    Flag,
}

impl Unit {
    /// The raw value that is displayed as 1: one millisecond, one percent, or a ratio of one.
    pub const fn scale(self) -> u64 {
        match self {
            Unit::Micros | Unit::Thousandths => 1_000,
            Unit::Ppm => 10_000,
            Unit::Count | Unit::Flag => 1,
        }
    }
}

macro_rules! measures {
    ($($name:ident = $key:literal, $unit:ident, ($en:literal, $zh:literal),
        ($meaning_en:literal, $meaning_zh:literal);)*) => {
        /// One number that describes a run.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum Measure {
            $(#[doc = $meaning_en] #[serde(rename = $key)] $name),*
        }

        impl Measure {
            /// All measures, in the order of menus and CSV columns.
            pub const ALL: &[Measure] = &[$(Measure::$name),*];

            /// The name in links, CSV files and JSON.
            pub const fn key(self) -> &'static str {
                match self { $(Measure::$name => $key),* }
            }

            pub const fn unit(self) -> Unit {
                match self { $(Measure::$name => Unit::$unit),* }
            }

            /// The name for readers. It is in lower case, to fit into a sentence.
            pub const fn title(self) -> StaticText {
                match self { $(Measure::$name => StaticText::new($en, $zh)),* }
            }

            /// The definition, in whole sentences.
            pub const fn meaning(self) -> StaticText {
                match self { $(Measure::$name => StaticText::new($meaning_en, $meaning_zh)),* }
            }
        }
    };
}

measures! {
    Leader = "leader", Micros, ("time to first leader", "首次选出领导者的时间"), (
        "The time from the start of the run until a node first becomes leader.",
        "从运行开始到首次有节点成为领导者的时间。"
    );
    Leaderless = "leaderless", Micros, ("time without a leader", "无领导者时间"), (
        "The total time, after the first election, in which no running node considers itself \
         leader. A partitioned leader still counts: recovery time shows what clients see.",
        "首次选举之后，没有任何运行中的节点自认为领导者的总时间。被网络分区隔离的领导者也算数；\
         客户端感受到的中断请看恢复时间。"
    );
    Recovery = "recovery", Micros, ("recovery time", "恢复时间"), (
        "The time from the last fault until every client has completed an operation that it \
         started after the fault; without client nodes, until the liveness goal is reached. It \
         includes the wait for the next request.",
        "从最后一个故障起，到每个客户端都完成一个在故障之后发起的操作为止；\
         没有客户端节点时，到活性目标达成为止。其中包含等待下一个请求的时间。"
    );
    Baseline = "baseline", Micros, ("recovery time without faults", "无故障时的恢复时间"), (
        "Recovery time from the same moment, in the same run without its faults: the part that is \
         due to the request interval and normal latency.",
        "去掉所有故障后，从同一时刻算起的恢复时间，即请求间隔和正常延迟所占的部分。"
    );
    Latency = "latency", Micros, ("median request latency", "请求延迟中位数"), (
        "The median over the requests of one run, from the scheduled time to the response, \
         queueing included. An unanswered request ranks last.",
        "一次运行中各请求延迟的中位数，从计划发出时刻算到收到响应，包含排队时间。\
         未得到响应的请求排在最后。"
    );
    LatencyP90 = "latency_p90", Micros, ("p90 request latency", "请求延迟 p90"), (
        "The p90 over the requests of one run, from the scheduled time to the response.",
        "一次运行中各请求延迟的 p90，从计划发出时刻算到收到响应。"
    );
    LatencyP99 = "latency_p99", Micros, ("p99 request latency", "请求延迟 p99"), (
        "The p99 over the requests of one run, from the scheduled time to the response.",
        "一次运行中各请求延迟的 p99，从计划发出时刻算到收到响应。"
    );
    LatencyMax = "latency_max", Micros, ("maximum request latency", "最大请求延迟"), (
        "The slowest request of one run, from the scheduled time to the response.",
        "一次运行中最慢请求的延迟，从计划发出时刻算到收到响应。"
    );
    Answered = "answered", Ppm, ("requests answered", "请求完成率"), (
        "The share of requests that succeed before the run ends. A refusal or an abort does not \
         count.",
        "运行结束前成功完成的请求所占的比例。被拒绝或中止的请求不计入。"
    );
    Stale = "stale", Count, ("stale reads", "过期读次数"), (
        "The number of reads that miss a write which completed before they started.",
        "未能读到在其开始前已完成的写入的读操作次数。"
    );
    Messages = "messages", Count, ("messages", "消息数"), (
        "The number of messages sent between machines, without duplicates made by the network.",
        "机器之间发送的消息数，不含网络产生的重复消息。"
    );
    MessagesPerAnswer = "messages_per_answer", Thousandths,
        ("messages per answered request", "每个完成请求的消息数"), (
        "All messages of a run, heartbeats included, divided by its answered requests.",
        "一次运行的全部消息数（含心跳）除以完成的请求数。"
    );
    Writes = "writes", Count, ("forced writes", "强制写次数"), (
        "The number of disk writes for which a node waits.",
        "节点需要等待其落盘的写入次数。"
    );
    WritesPerAnswer = "writes_per_answer", Thousandths,
        ("forced writes per answered request", "每个完成请求的强制写次数"), (
        "All forced writes of a run, divided by its answered requests.",
        "一次运行的全部强制写次数除以完成的请求数。"
    );
    Majority = "majority", Ppm, ("quorum uptime", "Quorum 在线率"), (
        "The share of the time in which enough servers for the protocol's quorums are up and not \
         paused, whether or not they can reach each other. A script's quorum is a majority.",
        "在运行且未暂停的服务器达到协议法定人数的时间占比，不论它们之间是否连通。脚本按多数派计。"
    );
    Moved = "moved", Ppm, ("keys moved", "键迁移比例"), (
        "The share of keys whose owner changes in the last membership change.",
        "最后一次成员变更中更换了所属节点的键所占的比例。"
    );
    Peak = "peak", Thousandths, ("peak-to-mean load", "峰均负载比"), (
        "The keys of the fullest node at the end of the run, divided by its fair share.",
        "运行结束时，负载最高的节点持有的键数与其应得份额之比。"
    );
    First = "first", Micros, ("time to first detection", "首次检测时间"), (
        "The time from a crash until the first node suspects the crashed node.",
        "从节点崩溃到首个节点怀疑它的时间。"
    );
    All = "all", Micros, ("time to full dissemination", "全员宣告死亡的时间"), (
        "The time from a crash until every running node has declared the crashed node dead.",
        "从节点崩溃到所有运行中的节点都宣告其死亡的时间。"
    );
    Accused = "accused", Count, ("false positives", "误判次数"), (
        "The number of times that a healthy node is declared dead. Nodes that a fault has paused \
         or slowed do not count.",
        "健康的节点被宣告死亡的次数。因故障而暂停或变慢的节点不计在内。"
    );
    Broken = "broken", Flag, ("runs with a violation", "违反性质的运行"), (
        "Whether the run violates a property, or stalls. It is unknown if the run checked no \
         property, or if a check was undecided.",
        "该次运行是否违反了某个性质或陷入停滞。若没有检查任何性质，或某项检查未能判定，\
         则结果未知。"
    );
    Lost = "lost", Flag, ("runs with data loss", "丢失数据的运行"), (
        "Whether fewer than k shards of the stripe are intact at some time in the run.",
        "运行过程中，条带的完好分片是否曾少于 k 个。"
    );
    Failover = "failover", Micros, ("failover time", "故障转移时间"), (
        "The time from the first fault that crashes, pauses or isolates the leader until the \
         first write succeeds after the next election.",
        "从首个使领导者崩溃、暂停或被隔离的故障起，到下一次选举之后首个写请求成功为止的时间。"
    );
    Reelection = "reelection", Micros, ("time to a new leader", "重新选出领导者的时间"), (
        "The time from the first fault that crashes, pauses or isolates the leader until a \
         running node leads in a higher term.",
        "从首个使领导者崩溃、暂停或被隔离的故障起，到有运行中的节点在更高任期成为领导者的时间。"
    );
    Available = "available", Ppm, ("availability", "可用性"), (
        "The share of requests that succeed within the deadline, counted from their scheduled \
         time. Requests whose deadline is after the end of the run are left out.",
        "从计划发出时刻算起，在时限内成功的请求所占的比例。时限晚于运行结束的请求不计入。"
    );
    Service = "service", Micros, ("service time", "服务时间"), (
        "The median latency of a run's answered requests, without their wait behind earlier \
         requests of the same client.",
        "一次运行中已完成请求的延迟中位数，不含在同一客户端排队等待先前请求的时间。"
    );
    Queued = "queued", Ppm, ("latency spent in the client's queue", "客户端排队时间占比"), (
        "The share of the answered requests' total latency in which they wait behind earlier \
         requests of the same client.",
        "已完成请求的总延迟中，在同一客户端排队等待先前请求的时间所占的比例。"
    );
    Excess = "excess", Count, ("faulty replicas beyond f", "超出 f 的故障副本数"), (
        "By how many the replicas that are Byzantine or have lost their disks exceed f.",
        "拜占庭副本和丢失磁盘数据的副本总数比 f 多出的个数。"
    );
    Elections = "elections", Count, ("leader changes", "领导者变更次数"), (
        "How often a node becomes leader after the first one, also the same node in a higher \
         term. An election without a winner does not count.",
        "首位领导者之后，有节点成为领导者的次数，包括同一节点在更高任期再次当选。\
         没有产生领导者的选举不计入。"
    );
}

impl Measure {
    pub fn from_key(key: &str) -> Option<Measure> {
        Measure::ALL.iter().copied().find(|measure| measure.key() == key)
    }

    /// Whether large values are the good ones. A run without a value is the worst in either case.
    pub const fn is_higher_better(self) -> bool {
        matches!(self, Measure::Answered | Measure::Majority | Measure::Available)
    }

    /// Whether many runs are better summarised by the mean, because the median hides rare events.
    pub const fn prefers_mean(self) -> bool {
        use Measure::*;
        matches!(
            self,
            Answered | Stale | Majority | Accused | Broken | Lost | Available | Excess | Elections
        )
    }
}
