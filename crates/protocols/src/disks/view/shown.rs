//! What the controller, the disks and their messages show.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::{localized, words};
use splitbrain_presentation::shown::{
    Cell, ChipStyle, Count, FINDINGS_MAX, Observed, Report, Shown, ShownMark, ShownMessage, Slot,
    Slots, Tint, Tone,
};
use splitbrain_presentation::topics::stripe::ReadOutcome;
use splitbrain_sim::protocol::{NodeId, Protocol};

use crate::disks::controller::{Active, Phase};
use crate::disks::view::{Kind, kind};
use crate::disks::{
    CONTROLLER, Check, CodeKind, Controller, DiskId, DiskSet, Disks, Durable, Finding, Io, Job,
    Message, Metadata, Reading, State, WriteHole,
};

const EQUATION: Slot = Slot::ranked(0, StaticText::new("computes", "计算"))
    .with_letters(14)
    .with_chips(ChipStyle::Silent);
const READS: Slot = Slot::ranked(1, READ).needing(2);
const JOURNAL: Slot = Slot::ranked(2, StaticText::new("journal", "写日志"))
    .with_letters(12)
    .with_chips(ChipStyle::Silent);
const WRITES: Slot = Slot::ranked(3, UP_TO_DATE).needing(3);

const STORED: Slot = Slot::ranked(4, StaticText::new("Stored", "存储的值"))
    .with_letters(14)
    .with_chips(ChipStyle::Bare);
const OWN_CHECK: Slot = Slot::ranked(5, StaticText::new("Own check", "自检"))
    .with_letters(10)
    .with_chips(ChipStyle::Silent);

words! {
    READ: "reads", "读取";
    UP_TO_DATE: "written", "已写入";
}

pub fn slots(array: &Disks, me: NodeId, _: &[&<Disks as Protocol>::Request]) -> Slots {
    if me != CONTROLLER {
        let has_check = array.check != Check::None;
        let slots = Slots::new(if has_check { &[STORED, OWN_CHECK] } else { &[STORED] });
        return slots.headed(StaticText::new("Disks", "磁盘"));
    }
    let (reads, writes) = (array.code.k.into(), array.code.shard_count().into());
    let mut slots = Slots::new(&[READS.needing(reads), EQUATION, WRITES.needing(writes)]).on_left();
    if array.write_hole == WriteHole::Journal {
        slots.slots.insert(0, JOURNAL);
    }
    slots
}

pub fn node(array: &Disks, me: NodeId, state: Option<&State>, record: &Durable) -> Shown {
    let mut shown = Shown::default();
    match (DiskId::of(me), state) {
        (Some(disk), _) => put_disk(&mut shown, array, disk, record),
        (None, Some(State::Controller(controller))) => {
            shown.put(JOURNAL, journal(&controller.metadata));
            if let Some(active) = &controller.active {
                put_job(&mut shown, array, controller, active);
            }
        }
        (None, _) => shown.put(JOURNAL, journal(&record.metadata())),
    }
    shown
}

fn put_disk(shown: &mut Shown, array: &Disks, disk: DiskId, record: &Durable) {
    let Some(word) = array.contents(disk, record).word else {
        return shown.put(STORED, Cell::new(localized!("empty", "空盘")).toned(Tone::Unknown));
    };
    let (mut value, check) = match word.read(array.check) {
        Reading::Clean(value) => (Cell::of(&value), Cell::new(localized!("passes", "通过"))),
        Reading::Corrected { value, bit } => {
            let text = localized!("fixes bit {bit}", "纠正第 {bit} 位");
            (Cell::of(&value), Cell::new(text).toned(Tone::Pending))
        }
        Reading::Unreadable => (
            Cell::of(&"?").toned(Tone::Unknown),
            Cell::new(localized!("fails", "不通过")).toned(Tone::Failed),
        ),
    };
    value.text = localized!("{} = {}", "{} = {}", array.shard_name(disk), value.text);
    shown.put(STORED, value);
    shown.put(OWN_CHECK, check);
}

fn journal(metadata: &Metadata) -> Cell {
    match metadata.intent {
        Some(_) => Cell::new(localized!("open write", "未完成的写入")).toned(Tone::Pending),
        None => Cell::default(),
    }
}

fn put_job(shown: &mut Shown, array: &Disks, controller: &Controller, active: &Active) {
    shown.detail = match active.job {
        Job::Rebuild(disk) => Some(localized!("rebuilds {disk}", "重建 {disk}")),
        Job::Scrub => Some(localized!("scrubs", "巡检中")),
        Job::Replay => Some(localized!("replays", "重放中")),
        Job::Resync => Some(localized!("resyncs", "重新同步中")),
        Job::Client(_) => None,
    };
    let count = |noun, is_asked: &dyn Fn(DiskId) -> bool, missing: &dyn Fn(DiskId) -> bool| {
        let asked = array.disks().iter().filter(|disk| is_asked(*disk));
        let asked: Vec<NodeId> = asked.map(DiskId::node).collect();
        Count::new(noun, asked.len(), asked)
            .counting(&|node| DiskId::of(node).is_some_and(|it| !missing(it)))
    };
    let has = DiskSet::contains;
    match &active.phase {
        Phase::Reading(reads) => {
            let is_awaited =
                |it| has(reads.replied, it) || has(reads.asked, it) && !has(controller.silent, it);
            shown.put(READS, count(READ, &is_awaited, &|it| !has(reads.replied, it)));
        }
        Phase::Writing(writes) => {
            shown.put(EQUATION, Cell::of(&equation(array, active.job, &writes.shards)));
            let is_written = |it| has(writes.pending, it) || has(writes.current, it);
            shown.put(WRITES, count(UP_TO_DATE, &is_written, &|it| has(writes.pending, it)));
        }
        Phase::Drawing(_) => {}
    }
}

/// How a job arrives at the shard that it computes, or else all shards.
fn equation(array: &Disks, job: Job, shards: &[u8]) -> String {
    let mut terms: Vec<String> = shards.iter().map(u8::to_string).collect();
    if array.code.kind != CodeKind::Xor {
        return terms.join(", ");
    }
    let result =
        terms.remove(if let Job::Rebuild(disk) = job { disk.index() } else { shards.len() - 1 });
    format!("{} = {result}", terms.join(" ⊕ "))
}

pub fn marks(array: &Disks, observed: &Observed<Disks>) -> Vec<ShownMark> {
    let expected = observed.findings.iter().rev().find_map(|finding| match finding {
        Finding::Expected(stripes) => Some(stripes.as_slice()),
        _ => None,
    });
    let expected = match expected {
        Some(stripes) => stripes,
        None if observed.findings.len() < FINDINGS_MAX => std::slice::from_ref(&array.initial),
        None => return Vec::new(),
    };

    let controller = observed.world.node(CONTROLLER);
    let job = match controller.state {
        Some(State::Controller(it)) => it.active.as_ref().map(|active| active.job),
        _ => None,
    };
    let is_writing = matches!(job, Some(Job::Client(_) | Job::Replay | Job::Resync));

    let mut marks = Vec::new();
    for disk in array.disks().iter() {
        let shard = array.shard(disk, observed.world, expected);
        let Some(newest) = expected.last().map(|stripe| stripe[disk.index()]) else { continue };
        let items = vec![(disk.node(), STORED.place())];
        let is_behind = shard.outcome == ReadOutcome::Correct && shard.expected != Some(newest);
        if shard.outcome == ReadOutcome::SilentlyWrong {
            marks.push(ShownMark::violation(
                localized!("should be {newest}", "应为 {newest}"),
                items,
            ));
        } else if is_behind && !is_writing || controller.synced.metadata().stale.contains(disk) {
            marks.push(ShownMark::new(
                localized!("stale: should be {newest}", "已过期：应为 {newest}"),
                items,
            ));
        }
    }
    marks
}

pub fn message(_: &Disks, message: &Message) -> ShownMessage {
    let Message::Io { io, .. } = message else { return ShownMessage::new(message) };
    let shown = ShownMessage::new(io).tinted(Tint::None);
    let value = match *io {
        Io::Data(reading) if matches!(kind(message), Kind::Data) => {
            reading.and_then(Reading::value)
        }
        Io::Write(value) => Some(value),
        _ => None,
    };
    let shown =
        if matches!(io, Io::Data(_) | Io::Ack) { shown.counted(Report::default()) } else { shown };
    match value {
        Some(value) => shown.carrying(LocalizedText::same(value)),
        None => shown,
    }
}
