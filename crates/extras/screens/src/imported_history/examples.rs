//! Histories to try the page with.

use splitbrain_base::lang::StaticText;

pub struct Example {
    pub title: StaticText,
    pub description: StaticText,
    pub file: &'static str,
    pub text: &'static str,
}

pub const EXAMPLES: [Example; 2] = [
    Example {
        title: StaticText::new("Stale reads from a lagging replica", "从落后的副本读到旧值"),
        description: StaticText::new(
            "Synthetic: some reads go to a second replica, which misses writes during a partition",
            "合成数据：部分读请求发往第二个副本，而它在网络分区期间收不到写入",
        ),
        file: "history.edn",
        text: include_str!("examples/history.edn"),
    },
    Example {
        title: StaticText::new("Stale read from a deposed leader", "旧领导者返回过期数据"),
        description: StaticText::new(
            "Simulated: Raft with local reads and compare-and-set, in the format of Jepsen’s log",
            "模拟运行：采用本地读取的 Raft，含比较并交换，格式同 Jepsen 日志",
        ),
        file: "raft.log",
        text: include_str!("examples/raft.log"),
    },
];
