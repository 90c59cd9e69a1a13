//! The lower crates do not depend on `serde`, so the types that a report holds are mirrored here.

use serde::{Deserialize, Serialize};
use splitbrain_explorer::model::Expectation;
use splitbrain_explorer::verdict::{Unchecked, Verdict};
use splitbrain_sim::assumptions::Assumptions;
use splitbrain_sim::time::Span;

#[derive(Serialize, Deserialize)]
#[serde(remote = "Expectation")]
pub enum ExpectationDef {
    Always,
    Sometimes,
    Eventually,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Verdict")]
pub enum VerdictDef {
    Holds,
    Violated,
    NotChecked(#[serde(with = "UncheckedDef")] Unchecked),
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Unchecked")]
enum UncheckedDef {
    Unfinished,
    NotSelected,
    BriefSearch,
    StoppedAtViolation,
    StateLimit,
    MemoryLimit,
    TimeLimit,
    Sampled,
    NoSearch,
    NoRequests,
    ReadsClock,
    NeverQuiet,
    Diverges,
    NotReproduced,
    Byzantine,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Assumptions")]
pub struct AssumptionsDef {
    untimed: bool,
    #[serde(with = "optional_span")]
    delay: Option<Span>,
    drift_permille: u32,
    connections: bool,
}

mod optional_span {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};
    use splitbrain_sim::time::Span;

    pub fn serialize<S: Serializer>(span: &Option<Span>, to: S) -> Result<S::Ok, S::Error> {
        span.map(|span| (span.min_us, span.max_us)).serialize(to)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Option<Span>, D::Error> {
        Ok(Option::deserialize(from)?.map(|(min_us, max_us)| Span { min_us, max_us }))
    }
}

pub mod optional_time {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};
    use splitbrain_sim::time::Time;

    pub fn serialize<S: Serializer>(time: &Option<Time>, to: S) -> Result<S::Ok, S::Error> {
        time.map(Time::us).serialize(to)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Option<Time>, D::Error> {
        Ok(Option::deserialize(from)?.map(Time))
    }
}

/// Serialises a budget in its text form, such as `crash=1,lose=2`.
pub mod budget {
    use serde::{Deserialize, Deserializer, Serializer, de};
    use splitbrain_explorer::budget::Budget;

    pub fn serialize<S: Serializer>(budget: &Budget, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&budget.to_string())
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Budget, D::Error> {
        Budget::parse(&String::deserialize(deserializer)?).map_err(de::Error::custom)
    }
}
