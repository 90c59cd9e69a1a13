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
        title: StaticText::new("A copy that lags", "落后的副本"),
        description: StaticText::new(
            "Made up: some reads go to a second copy, which hears of no writes while the network is cut",
            "虚构示例：部分读取由第二个副本答复，而网络断开时它收不到写入",
        ),
        file: "history.edn",
        text: include_str!("examples/history.edn"),
    },
    Example {
        title: StaticText::new("Stale read from a deposed leader", "旧领导者返回过期的读取"),
        description: StaticText::new(
            "Simulated: Raft with local reads and compare-and-set, in the format of Jepsen’s log",
            "模拟运行：采用本地读取的 Raft，含比较并交换，格式同 Jepsen 日志",
        ),
        file: "raft.log",
        text: include_str!("examples/raft.log"),
    },
];
