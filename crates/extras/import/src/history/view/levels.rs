//! The levels that a history can be checked against, under the names of Elle and the literature.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_judge::transactions::Level as Isolation;
use splitbrain_judge::verdict::Level as Consistency;
use splitbrain_presentation::events::lanes::verdict::{SHOWN, level_text};
use splitbrain_presentation::localized;

use crate::history::read::{End, History, Source};
use crate::history::view::model::Model;
use crate::history::view::verdicts::Verdicts;
use crate::history::view::{Choices, ImportedHistory, Status};

#[derive(Clone, Debug, PartialEq)]
pub struct LevelStatus {
    pub name: StaticText,
    pub standing: Status,
}

/// What a history can be required to satisfy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    Consistency(Consistency),
    Isolation(Isolation),
    /// Each read of a set has every element that was known when it was invoked.
    NoStaleReads,
    /// The last read of a set has every such element.
    NoLostElements,
    /// Each read of a counter lies between the additions that completed and those that began.
    CounterBounds,
    /// The balances in each read of a bank add up to the total.
    ConstantTotal,
    /// The writes of committed transactions form no cycle (Adya's PL-1).
    ReadUncommitted,
    /// The final reads of a counter return the sum of all additions that took effect.
    FinalReads,
}

const LINEARIZABLE: Level = Level::Consistency(Consistency::Linearizable);
const COUNTER_LEVELS: [Level; 2] = [Level::CounterBounds, Level::FinalReads];

impl Level {
    /// The names that select the level, the usual one first.
    pub fn names(self) -> &'static [&'static str] {
        match self {
            Level::Consistency(level) => match level {
                Consistency::Linearizable => &["linearizability"],
                Consistency::Sequential => &["sequential-consistency"],
                Consistency::Causal => &["causal-consistency"],
                Consistency::ReadYourWrites => &["read-your-writes", "reads-own-writes"],
                Consistency::MonotonicReads => &["monotonic-reads", "never-backwards"],
                Consistency::MonotonicWrites => &["monotonic-writes"],
                Consistency::WritesFollowReads => &["writes-follow-reads"],
            },
            Level::Isolation(level) => level.names(),
            Level::ReadUncommitted => &["read-uncommitted", "pl-1"],
            Level::NoStaleReads => &["no-stale-reads"],
            Level::NoLostElements => &["no-lost-elements"],
            Level::CounterBounds => &["counter-bounds"],
            Level::FinalReads => &["final-reads", "eventual-consistency"],
            Level::ConstantTotal => &["constant-total"],
        }
    }

    pub fn title(self) -> StaticText {
        match self {
            Level::Consistency(level) => level_text(level).0,
            Level::Isolation(level) => match level {
                Isolation::StrictSerializable => {
                    StaticText::new("Strictly serializable", "严格可串行化")
                }
                Isolation::StrongSessionSerializable => {
                    StaticText::new("Strong session serializable", "强会话可串行化")
                }
                Isolation::Serializable => StaticText::new("Serializable", "可串行化"),
                Isolation::StrongSnapshotIsolation => {
                    StaticText::new("Strong snapshot isolation", "强快照隔离")
                }
                Isolation::StrongSessionSnapshotIsolation => {
                    StaticText::new("Strong session snapshot isolation", "强会话快照隔离")
                }
                Isolation::SnapshotIsolation => StaticText::new("Snapshot isolation", "快照隔离"),
                Isolation::Prefix => StaticText::new("Prefix", "前缀一致"),
                Isolation::Causal => StaticText::new("Causal", "因果一致"),
                Isolation::ReadAtomic => StaticText::new("Read atomic", "原子读"),
                Isolation::ReadCommitted => StaticText::new("Read committed", "读已提交"),
            },
            Level::ReadUncommitted => StaticText::new("Read uncommitted", "读未提交"),
            Level::NoStaleReads => StaticText::new("No stale reads", "无过期读"),
            Level::NoLostElements => StaticText::new("No lost elements", "无元素丢失"),
            Level::CounterBounds => StaticText::new("Counter bounds", "计数器上下界"),
            Level::FinalReads => StaticText::new("Final reads", "最终读取"),
            Level::ConstantTotal => StaticText::new("Constant total", "总额不变"),
        }
    }

    /// Whether only earlier operations on its own key can make a response legal. Without real time,
    /// later ones can too.
    pub(super) fn is_local(self) -> bool {
        self == LINEARIZABLE
            || !matches!(self, Level::Consistency(_) | Level::Isolation(_) | Level::ReadUncommitted)
    }

    /// Whether a name means this level, whatever its case and its separators.
    pub fn is_called(self, name: &str) -> bool {
        let dashed =
            |name: &str| name.trim_start_matches(':').to_lowercase().replace([' ', '_'], "-");
        let name = dashed(name);
        self.names().contains(&name.as_str()) || dashed(self.title().en) == name
    }

    /// The sentence that the level holds, without its period.
    pub fn holds(self) -> LocalizedText {
        match self {
            Level::NoStaleReads => localized!("The set has no stale reads", "集合没有过期读"),
            Level::NoLostElements => localized!("The set has lost no element", "集合没有丢失元素"),
            Level::CounterBounds => {
                localized!(
                    "All reads of the counter are within bounds",
                    "计数器的读取都在上下界之内"
                )
            }
            Level::FinalReads => {
                localized!("All final reads of the counter are right", "计数器的最终读取都正确")
            }
            Level::ConstantTotal => {
                localized!("All reads of the bank have valid balances", "每次读到的余额都有效")
            }
            _ => localized!("The history is {}", "历史记录是{}的", self.adjective()),
        }
    }

    /// The headline of a violation of this level, such as `Not linearizable`.
    pub fn violated(self) -> LocalizedText {
        match self {
            Level::NoStaleReads | Level::NoLostElements => {
                localized!("Wrong read of a set", "集合读取有误")
            }
            Level::CounterBounds => localized!("Counter out of bounds", "计数器超出上下界"),
            Level::FinalReads => localized!("Wrong final read", "最终读取有误"),
            Level::ConstantTotal => localized!("Invalid balances", "余额无效"),
            _ => localized!("Not {}", "不满足{}", self.adjective()),
        }
    }

    fn adjective(self) -> LocalizedText {
        LocalizedText::new(self.title().en.to_lowercase(), self.title().zh)
    }
}

/// The levels that apply to a history, the strongest first.
pub(super) fn offered(history: &History, model: Model, source: &Source) -> Vec<Level> {
    let compares = || {
        history.operations.iter().any(|operation| {
            operation.function == "cas" && !matches!(operation.end, End::Failed(_))
        })
    };
    match model {
        Model::Register if !compares() && !source.lacks_sessions => {
            SHOWN.map(Level::Consistency).into()
        }
        Model::Transactions => {
            let applies = |level: &Isolation| {
                // Read atomic is worth checking without sessions, too.
                let needs_sessions = level.keeps_sessions() && *level != Isolation::ReadAtomic;
                if level.keeps_real_time() {
                    !source.lacks_invocations
                } else {
                    !(needs_sessions && source.lacks_sessions)
                }
            };
            let levels = Isolation::ALL.into_iter().filter(applies).map(Level::Isolation);
            levels.chain([Level::ReadUncommitted]).collect()
        }
        Model::Set => vec![Level::NoStaleReads, Level::NoLostElements],
        Model::Counter if !source.final_reads.is_empty() || requires_final_reads(source) => {
            COUNTER_LEVELS.into()
        }
        Model::Counter => vec![Level::CounterBounds],
        Model::Bank => vec![Level::ConstantTotal],
        Model::Register | Model::Text | Model::List | Model::Queue | Model::Stack | Model::Lock => {
            vec![LINEARIZABLE]
        }
    }
}

pub(super) fn requires_final_reads(source: &Source) -> bool {
    source.options.level.as_ref().is_some_and(|name| Level::FinalReads.is_called(name))
}

/// Returns the level that the options name, or else the strongest. Fails with the reason if the
/// named level does not apply.
pub(super) fn required(
    offered: &[Level],
    model: Model,
    source: &Source,
) -> Result<Level, LocalizedText> {
    let Some(name) = &source.options.level else { return Ok(offered[0]) };
    if let Some(level) = offered.iter().find(|level| level.is_called(name)) {
        return Ok(*level);
    }

    let is_weaker = SHOWN.into_iter().any(|level| Level::Consistency(level).is_called(name));
    let isolation =
        Isolation::ALL.into_iter().find(|level| Level::Isolation(*level).is_called(name));
    let why = match (model, isolation) {
        (Model::Transactions, Some(level)) if level.keeps_real_time() => {
            localized!("without invocations", "没有调用的历史记录")
        }
        (Model::Transactions, Some(_)) => localized!("without sessions", "会话未知的历史记录"),
        (Model::Register, _) if is_weaker && source.lacks_sessions => {
            localized!("without sessions", "会话未知的历史记录")
        }
        (Model::Register, _) if is_weaker => localized!("with cas", "含 cas 的历史记录"),
        _ => {
            let model = model.name();
            localized!("of the model {model}", "模型为 {model} 的历史记录")
        }
    };

    let known = if model == Model::Counter { &COUNTER_LEVELS } else { offered };
    let known = known.iter().map(|level| level.names()[0]).collect::<Vec<_>>().join(", ");
    Err(localized!(
        "the level \"{name}\" is not checked for a history {} (available: {known})",
        "对于{}，不检查级别“{name}”（可用：{known}）",
        why
    ))
}

/// Judges a history as registers, and returns the verdict at each consistency level. Empty if the
/// weaker levels don't apply, as with compare-and-set, or the history does not fit the model.
pub fn registers(history: &History, choices: &Choices) -> Vec<LevelStatus> {
    let choices = Choices { model: Some(Model::Register), ..choices.clone() };
    ImportedHistory::new(history.clone(), &choices).map_or_default(|judged| judged.levels)
}

/// Why levels other than the strongest are undecided: a sentence for each reason.
pub fn notes(judged: &ImportedHistory, verdicts: &Verdicts) -> Vec<LocalizedText> {
    let levels = named(judged.offered(), verdicts).into_iter().zip(&verdicts.levels).skip(1);
    let undecided = levels.filter(|(level, _)| level.standing == Status::NotDecided);
    let undecided: Vec<_> =
        undecided.filter_map(|(level, checked)| Some((level.name, checked.open?))).collect();
    let notes = undecided.chunk_by(|one, next| one.1 == next.1).map(|same| {
        let en = same.iter().map(|(name, _)| name.en).collect::<Vec<_>>().join(", ");
        let zh = same.iter().map(|(name, _)| name.zh).collect::<Vec<_>>().join("、");
        let why = judged.why(same[0].1);
        localized!("Undecided ({en}): {}", "无法判定（{zh}）：{}", why)
    });
    notes.collect()
}

/// Pairs the verdict at each offered level with the level's title.
pub fn named(offered: &[Level], verdicts: &Verdicts) -> Vec<LevelStatus> {
    let levels = offered.iter().zip(&verdicts.levels);
    levels
        .map(|(level, checked)| LevelStatus {
            name: level.title(),
            standing: checked.status.clone(),
        })
        .collect()
}
