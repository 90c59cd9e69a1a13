//! Everything that a kind of fault needs outside of the simulator, one row for each: how links and
//! scenario files spell it, what it is called, which menus offer it, and what it costs in a
//! challenge.
//!
//! A row is only a part of a new kind of fault. Its variant goes last in [`Fault`], because the
//! hash of a run covers the discriminants. The scheduler, the model checker, the narration, text
//! scenarios, the page's tools and the tests of real programs also match on faults, some with a
//! catch-all arm: search for an existing variant, such as `SlowLink`, to find them all.
//!
//! Outside of the simulator a fault is handled as its kind and a list of numbers, one for each
//! [`Field`] of the row. The side of a partition or a twin comes last and has a number per node.

pub mod field;
pub mod menu;

use splitbrain_base::lang::StaticText;
use splitbrain_sim::fault::{Fault, MessageName};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world::action::{FaultBudget, UNBOUNDED};

use crate::fault_table::field::*;
use crate::fault_table::menu::{MenuEntry, When};

pub const DELAY_US: u64 = 20_000;
pub const CLOCK_JUMP_US: i64 = 50_000;
pub const SLOW_STEP_US: u64 = 5_000;
const FAST_PERMILLE: i64 = 1_500;

/// One row of the table.
pub struct FaultSpec {
    pub kind: FaultKind,
    /// The letter in links. Two kinds may share one if they differ in the number of fields.
    pub letter: char,
    /// The key in scenario files.
    pub key: &'static str,
    /// The fields in the order of a link.
    pub fields: &'static [Field],
    /// The name in the list of kinds.
    pub name: StaticText,
    /// What the fault does, with its fields in braces; `{message}` is the message it acts on.
    pub sentence: StaticText,
    /// The menu entries that inject it.
    pub menu: &'static [MenuEntry],
    /// What one such fault takes of the budget of a challenge.
    pub cost: FaultBudget,
    /// Makes the fault of one number for each field. They must have been checked.
    build: fn(&mut dyn Iterator<Item = i128>) -> Fault,
}

const fn text(en: &'static str, zh: &'static str) -> StaticText {
    StaticText::new(en, zh)
}

const fn entry(when: When, en: &'static str, zh: &'static str, amount: i64) -> MenuEntry {
    MenuEntry { when, label: text(en, zh), amount }
}

const FREE: FaultBudget = FaultBudget::NO_FAULTS;
/// The cost of a fault that no challenge allows.
const FORBIDDEN: FaultBudget = FaultBudget::UNLIMITED;

/// Makes of the rows: the enum of kinds, the table, and the way from a [`Fault`] to its numbers.
macro_rules! fault_table {
    ($($kind:ident { $($field:ident),* } => { $($column:tt)* })*) => {
        /// A kind of fault, without its fields.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum FaultKind { $($kind),* }

        /// Every kind of fault, in the order of the enum.
        pub static FAULTS: &[FaultSpec] = &[$(FaultSpec {
            kind: FaultKind::$kind,
            build: |_numbers| Fault::$kind { $($field: FieldType::read(_numbers)),* },
            $($column)*
        }),*];

        /// The kind of a fault, and one number for each of its fields.
        fn take_apart(fault: &Fault) -> (FaultKind, Vec<Vec<i128>>) {
            match fault {
                $(Fault::$kind { $($field),* } => (FaultKind::$kind, vec![$($field.write()),*]),)*
            }
        }
    };
}

fault_table! {
    Crash { node } => {
        letter: 'c', key: "crash", fields: &[NODE],
        name: text("crash", "崩溃"),
        sentence: text("crash {node}", "崩溃 {node}"),
        menu: &[entry(When::NodeUp, "Crash", "崩溃", 0)],
        cost: FaultBudget { crashes: 1, ..FREE },
    }
    TearWrite { node } => {
        letter: 't', key: "tear_write", fields: &[NODE],
        name: text("crash mid-write", "写入中途崩溃"),
        sentence: text("crash mid-write {node}", "写入中途崩溃 {node}"),
        menu: &[entry(When::NodeWriting, "Crash mid-write", "写入中途崩溃", 0)],
        cost: FaultBudget { torn_writes: 1, ..FREE },
    }
    Restart { node } => {
        letter: 'r', key: "restart", fields: &[NODE],
        name: text("restart", "重启"),
        sentence: text("restart {node}", "重启 {node}"),
        menu: &[entry(When::NodeCrashed, "Restart", "重启", 0)],
        cost: FaultBudget { restarts: 1, ..FREE },
    }
    RestartDiskLost { node } => {
        letter: 'w', key: "restart_disk_lost", fields: &[NODE],
        name: text("restart, disk lost", "磁盘数据丢失后重启"),
        sentence: text("restart, disk lost: {node}", "{node} 磁盘数据丢失后重启"),
        menu: &[entry(When::NodeCrashed, "Restart with an empty disk", "以空磁盘重启", 0)],
        cost: FaultBudget { lost_disks: 1, ..FREE },
    }
    Pause { node } => {
        letter: 'p', key: "pause", fields: &[NODE],
        name: text("pause", "暂停"),
        sentence: text("pause {node}", "暂停 {node}"),
        menu: &[entry(When::NodeRunning, "Pause", "暂停", 0)],
        cost: FaultBudget { pauses: 1, ..FREE },
    }
    Resume { node } => {
        letter: 'g', key: "resume", fields: &[NODE],
        name: text("resume", "继续"),
        sentence: text("resume {node}", "继续 {node}"),
        menu: &[entry(When::NodePaused, "Resume", "继续", 0)],
        cost: FREE,
    }
    Partition { side } => {
        letter: 'x', key: "partition", fields: &[SIDE],
        name: text("partition", "网络分区"),
        sentence: text("partition {side} | rest", "分区 {side} | 其余"),
        menu: &[entry(When::NodeConnected, "Partition from the rest", "与其余节点隔离", 0)],
        cost: FaultBudget { cuts: UNBOUNDED, ..FREE },
    }
    Cut { a, b } => {
        letter: 'b', key: "cut", fields: &[A, B],
        name: text("cut a link", "切断一条链路"),
        sentence: text("cut {a} | {b}", "切断 {a} | {b}"),
        menu: &[entry(When::LinkCut, "Cut link in both directions", "双向切断此链路", 0)],
        cost: FaultBudget { cuts: 2, ..FREE },
    }
    CutOneWay { from, to } => {
        letter: 'o', key: "cut_one_way", fields: &[FROM, TO],
        name: text("cut a link, one way", "单向切断一条链路"),
        sentence: text("cut {from} → {to}", "切断 {from} → {to}"),
        menu: &[entry(When::LinkCut, "Cut link in this direction", "仅单向切断此链路", 0)],
        cost: FaultBudget { cuts: 1, ..FREE },
    }
    Heal { a, b } => {
        letter: 'h', key: "heal", fields: &[A, B],
        name: text("heal a link", "恢复一条链路"),
        sentence: text("heal {a} – {b}", "恢复 {a} – {b}"),
        menu: &[],
        cost: FREE,
    }
    HealCuts {} => {
        letter: 'h', key: "heal_cuts", fields: &[],
        name: text("heal partitions", "恢复网络分区"),
        sentence: text("heal partitions", "恢复网络分区"),
        menu: &[entry(When::NodeCutOff, "Heal partitions", "恢复网络分区", 0)],
        cost: FREE,
    }
    Drop { message } => {
        letter: 'd', key: "drop", fields: &[FROM, TO, NTH],
        name: text("drop a message", "丢弃一条消息"),
        sentence: text("drop {message}", "丢弃 {message}"),
        menu: &[entry(When::MessageInFlight, "Drop", "丢弃", 0)],
        cost: FaultBudget { drops: 1, ..FREE },
    }
    Delay { message, by_us } => {
        letter: 'l', key: "delay", fields: &[FROM, TO, NTH, BY],
        name: text("delay a message", "延迟一条消息"),
        sentence: text("delay {message} +{by_us} ms", "延迟 {message} +{by_us} ms"),
        menu: &[entry(When::MessageInFlight, "Delay by 20 ms", "延迟 20 毫秒", DELAY_US as i64)],
        cost: FREE,
    }
    Duplicate { message } => {
        letter: 'm', key: "duplicate", fields: &[FROM, TO, NTH],
        name: text("duplicate a message", "重复一条消息"),
        sentence: text("duplicate {message}", "重复 {message}"),
        menu: &[entry(When::MessageInFlight, "Duplicate", "重复", 0)],
        cost: FaultBudget { duplicates: 1, ..FREE },
    }
    Corrupt { message } => {
        letter: 'z', key: "corrupt", fields: &[FROM, TO, NTH],
        name: text("corrupt a message", "损坏一条消息"),
        sentence: text("corrupt {message}", "损坏 {message}"),
        menu: &[entry(When::MessageInFlight, "Corrupt", "损坏", 0)],
        // The receiver throws a damaged message away.
        cost: FaultBudget { drops: 1, ..FREE },
    }
    JumpClock { node, by_us } => {
        letter: 'k', key: "jump_clock", fields: &[NODE, SHIFT],
        name: text("clock skew", "时钟偏移"),
        sentence: text("clock skew {node} {by_us} ms", "时钟偏移 {node} {by_us} ms"),
        menu: &[
            entry(When::NodeClock, "Clock skew: +50 ms", "时钟偏移：+50 毫秒", CLOCK_JUMP_US),
            entry(When::NodeClock, "Clock skew: −50 ms", "时钟偏移：−50 毫秒", -CLOCK_JUMP_US),
        ],
        cost: FREE,
    }
    DriftClock { node, rate_permille } => {
        letter: 'j', key: "drift_clock", fields: &[NODE, RATE],
        name: text("clock drift", "时钟漂移"),
        sentence: text("clock rate {node} {rate_permille}‰", "{node} 时钟速率 {rate_permille}‰"),
        menu: &[entry(
            When::NodeClock, "Clock drift: 1.5× speed", "时钟漂移：1.5 倍速", FAST_PERMILLE,
        )],
        cost: FREE,
    }
    SlowNode { node, step_us } => {
        letter: 's', key: "slow_node", fields: &[NODE, STEP],
        name: text("slow node", "慢节点"),
        sentence: text("slow {node}: {step_us} ms per step", "放慢 {node}：每步 {step_us} ms"),
        menu: &[
            entry(When::NodeAtFullSpeed, "Slow: 5 ms per step", "放慢：每步 5 毫秒", SLOW_STEP_US as i64),
            entry(When::NodeSlow, "Full speed", "全速", 0),
        ],
        cost: FREE,
    }
    SlowLink { from, to, extra_us } => {
        letter: 'i', key: "slow_link", fields: &[FROM, TO, EXTRA],
        name: text("slow link", "慢链路"),
        sentence: text("slow {from} → {to} +{extra_us} ms", "放慢 {from} → {to} +{extra_us} ms"),
        menu: &[entry(
            When::LinkSpeed, "Slow this link by 20 ms", "此链路放慢 20 毫秒", DELAY_US as i64,
        )],
        cost: FREE,
    }
    HealEverything {} => {
        letter: 'a', key: "heal_everything", fields: &[],
        name: text("heal all", "全部恢复"),
        sentence: text("heal all", "全部恢复"),
        menu: &[],
        // It also restarts what has crashed; see `challenge::used`.
        cost: FREE,
    }
    Twin { node, side } => {
        letter: 'y', key: "twin", fields: &[NODE, SIDE],
        name: text("twin", "孪生节点"),
        sentence: text("twin of {node} talks to {side}", "{node} 的孪生节点与 {side} 通信"),
        menu: &[],
        cost: FORBIDDEN,
    }
    Lie { message, variant } => {
        letter: 'v', key: "lie", fields: &[FROM, TO, NTH, VARIANT],
        name: text("lie in a message", "在消息中说谎"),
        sentence: text("lie {variant} in {message}", "用谎言 {variant} 替换 {message}"),
        menu: &[],
        cost: FORBIDDEN,
    }
    Rot { node, place } => {
        letter: 'e', key: "rot", fields: &[NODE, PLACE],
        name: text("bit rot", "位衰减"),
        sentence: text("bit rot at {node}, place {place}", "{node} 的位置 {place} 发生位衰减"),
        menu: &[],
        cost: FORBIDDEN,
    }
}

/// The sentence of a slow node whose steps take no time again.
pub const FULL_SPEED: StaticText = text("{node} at full speed", "{node} 恢复全速");

impl FaultKind {
    pub fn spec(self) -> &'static FaultSpec {
        &FAULTS[self as usize]
    }
}

impl FaultSpec {
    /// The fault with these numbers, one for each field. They must be in the range of their types.
    pub fn build(&self, numbers: &[i128]) -> Fault {
        (self.build)(&mut numbers.iter().copied())
    }

    pub fn has(&self, value: Value) -> bool {
        self.fields.iter().any(|field| field.value == value)
    }
}

/// A fault as the row of its kind and the numbers in its fields.
pub struct FaultParts {
    pub spec: &'static FaultSpec,
    pub numbers: Vec<i128>,
}

impl FaultParts {
    pub fn of(fault: &Fault) -> FaultParts {
        let (kind, numbers) = take_apart(fault);
        FaultParts { spec: kind.spec(), numbers: numbers.concat() }
    }

    /// Every number with its field.
    pub fn values(&self) -> impl Iterator<Item = (Field, i128)> {
        let fields = self.spec.fields;
        let last = fields.last().into_iter().cycle();
        fields.iter().chain(last).copied().zip(self.numbers.iter().copied())
    }

    /// The nodes that the fault names, in the order of its fields.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> {
        let is_node = |value| matches!(value, Value::Node | Value::Nodes | Value::From | Value::To);
        let nodes = self.values().filter(move |(field, _)| is_node(field.value));
        nodes.map(|(_, number)| NodeId(number as u16))
    }

    /// The nodes of the side of a partition or a twin.
    pub fn side(&self) -> impl Iterator<Item = NodeId> {
        let side = self.values().filter(|(field, _)| field.value == Value::Nodes);
        side.map(|(_, number)| NodeId(number as u16))
    }

    /// The message that the fault acts on, if it acts on one.
    pub fn message(&self) -> Option<MessageName> {
        self.spec.has(Value::Nth).then(|| FieldType::read(&mut self.numbers.iter().copied()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_row_fits_its_fault() {
        for (index, spec) in FAULTS.iter().enumerate() {
            let numbers: Vec<i128> = (1..=spec.fields.len() as i128).collect();
            let fault = spec.build(&numbers);
            let parts = FaultParts::of(&fault);
            assert_eq!((parts.spec.key, &parts.numbers), (spec.key, &numbers), "{fault:?}");
            assert_eq!(crate::text::FAULT_PHRASES[index].0, spec.key);
            assert_eq!(parts.spec.kind as usize, index);
            let is_same = |other: &FaultSpec| {
                let spelled = (other.letter, other.fields.len()) == (spec.letter, numbers.len());
                spelled || other.key == spec.key
            };
            assert_eq!(FAULTS.iter().filter(|other| is_same(other)).count(), 1, "{}", spec.key);
            for page in [
                include_str!("../../../../docs/links.md"),
                include_str!("../../../../docs/zh/links.md"),
            ] {
                assert!(
                    page.contains(&format!("`{}`", spec.letter)),
                    "{} in docs/links.md",
                    spec.key
                );
            }
            if spec.has(Value::Nth) {
                continue;
            }
            for field in spec.fields {
                let name = format!("{{{}}}", field.key);
                assert!(spec.sentence.en.contains(&name), "{name} in {}", spec.sentence.en);
                assert!(spec.sentence.zh.contains(&name), "{name} in {}", spec.sentence.zh);
            }
        }
    }
}
