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
        title: StaticText::new("etcd, as Jepsen tested it", "Jepsen 对 etcd 的测试"),
        description: StaticText::new(
            "A recorded run with comparisons, from the tests of Porcupine",
            "一次真实记录的运行，含比较并交换，来自 Porcupine 的测试",
        ),
        file: "etcd.log",
        text: include_str!("examples/etcd.log"),
    },
];
