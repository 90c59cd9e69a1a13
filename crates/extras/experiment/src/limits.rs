//! The limits of an experiment. One that exceeds them is refused before it starts.

use splitbrain_base::lang::grouped_by;
use splitbrain_scenario::link::PAYLOAD_BYTES_MAX;
use splitbrain_scenario::validate::{FAULTS_MAX, REQUESTS_MAX};

use crate::error::ExperimentError;

/// The runs of one setting.
pub const RUNS_MAX: u32 = 100_000;
/// The runs of all settings together.
pub const TOTAL_RUNS_MAX: u64 = 1_000_000;
/// The varied parameters.
pub const AXES_MAX: usize = 2;
/// The values of one varied parameter.
pub(crate) const VALUES_MAX: usize = 64;
/// The combinations of sides and values.
pub(crate) const SETTINGS_MAX: usize = 256;
/// The same in an experiment with a goal.
pub(crate) const CANDIDATES_MAX: usize = 64;
/// The nodes of a run times its simulated seconds.
pub(crate) const NODE_SECONDS_MAX: u64 = 1_000_000;
/// The first seed. The room above it is for the following runs, the tuner's included.
pub(crate) const SEED_MAX: u64 = u64::MAX - u32::MAX as u64;

/// One of the limits, with the words for an experiment that exceeds it.
pub(crate) struct Limit {
    /// The key to change.
    key: &'static str,
    max: u64,
    /// What is counted, in English and Chinese. `{}` stands for the number.
    what: [&'static str; 2],
    remedy: [&'static str; 2],
}

impl Limit {
    pub const RUNS: Limit = Limit {
        key: "runs",
        max: RUNS_MAX as u64,
        what: ["{} runs for each setting", "每种配置运行 {} 次"],
        remedy: ["lower \"runs\"", "请减小“runs”"],
    };
    pub(crate) const TOTAL_RUNS: Limit = Limit {
        key: "runs",
        max: TOTAL_RUNS_MAX,
        what: ["{} runs in total", "总共运行 {} 次"],
        remedy: ["lower \"runs\" or vary fewer values", "请减小“runs”或减少取值"],
    };
    pub(crate) const AXES: Limit = Limit {
        key: "vary",
        max: AXES_MAX as u64,
        what: ["{} varied parameters", "有 {} 个可变参数"],
        remedy: ["give the others a fixed value", "请固定其余参数的值"],
    };
    pub const VALUES: Limit = Limit {
        key: "vary",
        max: VALUES_MAX as u64,
        what: ["{} values of one parameter", "一个参数有 {} 个取值"],
        remedy: FEWER_VALUES,
    };
    pub const SETTINGS: Limit = Limit {
        key: "vary",
        max: SETTINGS_MAX as u64,
        what: ["{} settings", "有 {} 种配置"],
        remedy: FEWER_VALUES,
    };
    pub(crate) const CANDIDATES: Limit = Limit {
        key: "vary",
        max: CANDIDATES_MAX as u64,
        what: ["{} candidates for the tuner", "调优器有 {} 个候选配置"],
        remedy: FEWER_VALUES,
    };
    pub(crate) const NODE_SECONDS: Limit = Limit {
        key: "until",
        max: NODE_SECONDS_MAX,
        what: [
            "{} node-seconds in a run (nodes × simulated seconds)",
            "每次运行的节点数 × 模拟秒数为 {}",
        ],
        remedy: ["lower \"until\"", "请减小“until”"],
    };
    pub const SEED: Limit = Limit {
        key: "seed",
        max: SEED_MAX,
        what: ["the first seed is {}", "第一个种子是 {}"],
        remedy: ["lower \"seed\"", "请减小“seed”"],
    };
    pub const REQUESTS: Limit = Limit {
        key: "load",
        max: REQUESTS_MAX as u64,
        what: ["{} requests in a run", "每次运行有 {} 个请求"],
        remedy: FEWER_REQUESTS,
    };
    pub const FAULTS: Limit = Limit {
        key: "chaos",
        max: FAULTS_MAX as u64,
        what: ["some seeds could give a run {} faults", "某些种子可能使一次运行有 {} 个故障"],
        remedy: FEWER_FAULTS,
    };
    pub(crate) const LOAD_BYTES: Limit = Limit {
        key: "load",
        max: PAYLOAD_BYTES_MAX as u64,
        what: LINK_BYTES,
        remedy: FEWER_REQUESTS,
    };
    pub(crate) const CHAOS_BYTES: Limit = Limit {
        key: "chaos",
        max: PAYLOAD_BYTES_MAX as u64,
        what: LINK_BYTES,
        remedy: FEWER_FAULTS,
    };
    pub(crate) const SCENARIO_BYTES: Limit = Limit {
        key: "runs",
        max: PAYLOAD_BYTES_MAX as u64,
        what: LINK_BYTES,
        remedy: ["use a smaller scenario", "请缩小场景"],
    };

    pub fn check(&self, found: u64) -> Result<(), ExperimentError> {
        if found <= self.max {
            return Ok(());
        }
        let (found, max) = (grouped_by(found, ','), grouped_by(self.max, ','));
        let [en, zh] = self.what.map(|what| what.replace("{}", &found));
        Err(ExperimentError::new(
            self.key,
            format!("{en}, but the limit is {max}; {}", self.remedy[0]),
            format!("{zh}，超过上限 {max}；{}", self.remedy[1]),
        ))
    }
}

const LINK_BYTES: [&str; 2] =
    ["a run's link could have {} bytes", "一次运行的链接可能长达 {} 字节"];
const FEWER_VALUES: [&str; 2] = ["vary fewer values", "请减少取值"];
const FEWER_REQUESTS: [&str; 2] =
    ["lower \"until\" or send requests less often", "请减小“until”或加大请求间隔"];
const FEWER_FAULTS: [&str; 2] =
    ["lower \"until\" or make faults less frequent", "请减小“until”或降低故障频率"];

/// The room that generated requests or faults take in a run and in its link.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Size {
    pub items: u64,
    pub bytes: u64,
}

impl Size {
    pub fn plus(self, other: Size) -> Size {
        let (items, bytes) = (self.items, self.bytes);
        Size { items: items.saturating_add(other.items), bytes: bytes.saturating_add(other.bytes) }
    }
}

/// The length of a number in a link.
pub(crate) fn digits(number: u64) -> u64 {
    u64::from(number.checked_ilog10().unwrap_or_default()) + 1
}
