//! Judges an eventually consistent counter by its final reads, as Maelstrom does.

use std::collections::BTreeMap;

use splitbrain_judge::bounded::{Counter, Decision, Undecided, Violated};
use splitbrain_judge::sums::Sums;
use splitbrain_presentation::localized;

use crate::history::read::functions::is_read;
use crate::history::read::{End, FINAL, Form, History, Omitted, Operation, Source};
use crate::history::view::judgement::KeyCheck;
use crate::history::view::levels::requires_final_reads;
use crate::history::view::limits::{Cause, Open};
use crate::history::view::proof::{Proof, answer};
use crate::history::view::verdicts::Checked;
use crate::history::view::{Status, actions};

/// The number of ranges of possible values that a proof names at most.
const RANGES_NAMED: usize = 8;

/// Determines the final reads. If none is marked and the user requires this level, they are each
/// client's last read after all additions.
pub(super) fn settle(history: &History, source: &mut Source) {
    if !source.final_reads.is_empty() {
        source.left_out.retain(|omitted| omitted.what != Omitted::Field(FINAL.to_string()));
        return;
    }
    if !requires_final_reads(source) {
        return;
    }
    let last_event = |operation: &Operation| answer(operation).unwrap_or(operation.asked).event;
    let additions = history.operations.iter().filter(|operation| !is_read(&operation.function));
    let quiet_after = additions.map(last_event).max();
    let mut last_reads = BTreeMap::new();
    for read in
        history.operations.iter().filter(|operation| Some(operation.asked.event) > quiet_after)
    {
        last_reads.insert((read.lane, read.key.as_ref().map(Form::to_string)), read.asked.event);
    }
    source.final_reads = last_reads.into_values().collect();
    source.note(localized!(
        "No read is marked :final?, so each client's last read is final if it follows all additions.",
        "没有读取带 :final? 标记，因此把每个客户端在所有加法之后的最后一次读取视为最终读取。"
    ));
}

/// Checks that each final read returns the sum of the acknowledged additions and of some subset of
/// those whose outcome is unknown.
pub(super) fn judge(key: &KeyCheck) -> Checked {
    let mut sum = i128::from(key.initial.whole().unwrap_or(0));
    let mut unknown = Vec::new();
    let mut reads = Vec::new();
    for (at, operation) in key.operations().enumerate() {
        let is_final = key.source.final_reads.contains(&operation.asked.event);
        match (actions::counter(operation), operation.end) {
            (Counter::Add(delta), End::Ok(_)) => sum += i128::from(delta),
            (Counter::Add(delta), End::Unknown) => unknown.push(delta),
            (Counter::Read(value), End::Ok(end)) if is_final => reads.push((end.event, at, value)),
            _ => {}
        }
    }

    if reads.is_empty() {
        let open = Some(Open { cause: Cause::NoFinalRead, explained: None });
        return Checked { status: Status::NotDecided, open };
    }

    let decision = match Sums::of(sum, unknown, key.budget) {
        Err(cause) => Decision::Undecided(Undecided { cause, explained: None }),
        Ok(sums) => match reads.into_iter().filter(|(.., value)| !sums.contains(*value)).min() {
            None => Decision::Holds,
            Some((_, operation, value)) => {
                Decision::Violated(Violated { operation, reason: (value, sums), earlier: None })
            }
        },
    };
    Checked::new(
        &decision,
        &key.proof_writer,
        |Violated { operation, reason: (value, sums), .. }| {
            proof(key.proof_writer.chosen[*operation], *value, sum, sums)
        },
    )
}

fn proof(operation: usize, value: i64, sum: i128, possible: &Sums) -> Proof {
    let mut sentences = vec![localized!(
        "The final read returned {value}, but the acknowledged additions leave the counter at {sum}.",
        "最终读取返回 {value}，但已确认的加法应使计数器等于 {sum}。"
    )];
    match possible.ranges() {
        [(min, max)] if min == max => {}
        ranges if ranges.len() > RANGES_NAMED => sentences.push(localized!(
            "No subset of the additions whose outcome is unknown makes up the difference.",
            "结果未知的加法中，没有任何子集能补上这个差值。"
        )),
        _ => {
            let zh = possible.to_string().replace("to", "到").replace(", ", "、");
            sentences.push(localized!(
                "With the additions whose outcome is unknown, it may be {possible}.",
                "算上结果未知的加法，它可以是 {zh}。"
            ));
        }
    }
    Proof { operation, steps: Vec::new(), operations: vec![operation], sentences }
}
