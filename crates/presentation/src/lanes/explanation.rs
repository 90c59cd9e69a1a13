//! Why no order explains an answer, in sentences that name clients, values and times.

use splitbrain_base::lang::LocalizedText;
use splitbrain_judge::verdict::{Precedence, Reason};

use crate::lanes::value_text;

/// An operation in words, whether it is of a run or of an imported history.
#[derive(Clone, Debug, PartialEq)]
pub struct OperationText {
    /// Who asked: `C1`, or `process 7`.
    pub who: String,
    /// What was written or found.
    pub value: String,
    pub is_read: bool,
    /// When it was asked and answered, with a unit.
    pub asked: String,
    pub answered: String,
}

/// One sentence, or one for each of the steps that contradict each other.
pub fn explain(
    broken: usize,
    reason: &Reason,
    text: &dyn Fn(usize) -> OperationText,
) -> Vec<LocalizedText> {
    let last = text(broken);
    match reason {
        Reason::NeverWritten if last.value == value_text(None) => vec![LocalizedText::new(
            format!(
                "{} found nothing, although something had been there from the start.",
                last.who
            ),
            format!("{} 什么也没读到，而那里从一开始就有内容。", last.who),
        )],
        Reason::NeverWritten => vec![LocalizedText::new(
            format!("{} was told {}, which nobody had begun to write.", last.who, last.value),
            format!("{} 得到 {}，而当时没有人开始写它。", last.who, last.value),
        )],
        Reason::FailedWrite(write) => {
            let (write, value) = (text(*write), &last.value);
            vec![LocalizedText::new(
                format!(
                    "{} was told {value}, but {} has failed to write it ({}).",
                    last.who, write.who, write.asked
                ),
                format!(
                    "{} 得到 {value}，而 {} 写入它时失败了（{}）。",
                    last.who, write.who, write.asked
                ),
            )]
        }
        Reason::BothBefore(steps) => {
            let [first, second] = steps;
            vec![before(first, second, text), before(second, first, text)]
        }
        Reason::Outdated { newer, known_by, .. } => {
            vec![outdated(&last, &text(*newer), &text(*known_by))]
        }
        Reason::HeldBy(holder) => vec![held(&last, &text(*holder))],
        Reason::Circle(operations) => vec![circle(operations, text)],
        Reason::NoOrder => vec![LocalizedText::new(
            "All orders were tried, and each contradicts some answer.",
            "所有顺序都试过了，每一种都与某个答复矛盾。",
        )],
    }
}

/// The lock was given away while it was held.
fn held(last: &OperationText, holder: &OperationText) -> LocalizedText {
    let (who, at, since) = (&last.who, &last.answered, &holder.answered);
    if *who == holder.who {
        return LocalizedText::new(
            format!(
                "{who} got the lock ({at}) without having released it since it last got it ({since})."
            ),
            format!("{who} 又得到锁（{at}），而上次得到（{since}）之后并未释放。"),
        );
    }
    let holder = &holder.who;
    LocalizedText::new(
        format!(
            "{who} got the lock ({at}) while {holder} held it, who had got it before ({since})."
        ),
        format!("{who} 得到锁（{at}）时，{holder} 还持有它（{since} 得到）。"),
    )
}

/// One value was there before another. `back` is the step that says the opposite: the value that
/// was there from the beginning has its name from there.
fn before(
    step: &Precedence,
    back: &Precedence,
    text: &dyn Fn(usize) -> OperationText,
) -> LocalizedText {
    let later = text(step.asked);
    let (asked_en, asked_zh) = if later.is_read {
        (format!("asked ({}) and was told {}", later.asked, later.value), "提问并得到")
    } else {
        (format!("asked to write {} ({})", later.value, later.asked), "请求写入")
    };
    let Some(earlier) = step.answered.map(text) else {
        let first = text(back.asked).value;
        return LocalizedText::new(
            format!("{first} was there before {}: it was there at first.", later.value),
            format!("{first} 先于 {}：它一开始就在。", later.value),
        );
    };
    let (had_en, had_zh) = match earlier.is_read {
        true => ("had been told", "已得到"),
        false => ("had written", "已写入"),
    };
    let (one, other) = (&earlier.value, &later.value);
    LocalizedText::new(
        format!(
            "{one} was there before {other}: {} {had_en} {one} ({}) when {} {asked_en}.",
            earlier.who, earlier.answered, later.who
        ),
        format!(
            "{one} 先于 {other}：{} {had_zh} {one}（{}），之后 {} {asked_zh} {other}（{}）。",
            earlier.who, earlier.answered, later.who, later.asked
        ),
    )
}

fn outdated(
    last: &OperationText,
    newer: &OperationText,
    known_by: &OperationText,
) -> LocalizedText {
    let (known_en, known_zh) = match known_by.is_read {
        true => ("had been told", "曾得到"),
        false => ("had written", "曾写入"),
    };
    let (who, old, known) = (&last.who, &last.value, &known_by.value);
    let (mut en, mut zh) = (
        format!("{who} {known_en} {known} ({}) and then was told {old}", known_by.answered),
        format!("{who} {known_zh} {known}（{}），之后得到 {old}", known_by.answered),
    );
    if newer.value == *known {
        en.push_str(", which is older.");
        zh.push_str("，它更旧。");
    } else {
        en.push_str(&format!(
            ". Whoever knows {known} knows {}, which replaced {old}.",
            newer.value
        ));
        zh.push_str(&format!("。知道 {known} 就知道 {}，它已取代 {old}。", newer.value));
    }
    LocalizedText::new(en, zh)
}

fn circle(operations: &[usize], text: &dyn Fn(usize) -> OperationText) -> LocalizedText {
    let name = |operation: &usize| {
        let OperationText { who, value, is_read, .. } = text(*operation);
        format!("{who} {} {value}", if is_read { "→" } else { "←" })
    };
    let names = operations.iter().map(name).collect::<Vec<_>>().join(", ");
    LocalizedText::new(
        format!(
            "Each of these had to come before the next, and the last before the first: {names}."
        ),
        format!("其中每一个都必须先于下一个，最后一个又必须先于第一个：{names}。"),
    )
}
