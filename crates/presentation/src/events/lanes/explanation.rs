//! Why a response violates a consistency model, in sentences that name clients, values and times.

use splitbrain_base::lang::LocalizedText;
use splitbrain_judge::verdict::{Precedence, Reason};

use crate::events::lanes::{value_text, value_word};
use crate::localized;

/// An operation in words, whether it is of a run or of an imported history.
#[derive(Clone, Debug, PartialEq)]
pub struct OperationText {
    /// The client that invoked the operation: `C1`, or `process 7`.
    pub who: String,
    /// The value written or read.
    pub value: String,
    pub is_read: bool,
    /// The time of the invocation, with a unit. `answered` is that of the response.
    pub asked: String,
    pub answered: String,
}

/// Explains why the response of operation `broken` is illegal: in one sentence, or in one for each
/// of two contradictory precedences. `text` describes an operation by its index.
pub fn explain(
    broken: usize,
    reason: &Reason,
    text: &dyn Fn(usize) -> OperationText,
) -> Vec<LocalizedText> {
    let last = text(broken);
    let OperationText { who, value, answered, .. } = &last;
    let is_null = [value_word(None), value_text(None)].contains(value);

    vec![match reason {
        Reason::BothBefore([first, second]) => {
            return vec![precedes(first, second, text), precedes(second, first, text)];
        }
        Reason::NeverWritten if is_null => localized!(
            "{who} read null, although the key had an initial value.",
            "{who} 读到 null，但这个键有初始值。"
        ),
        Reason::NeverWritten => localized!(
            "{who} read {value}, which no client had started to write.",
            "{who} 读到 {value}，但当时还没有客户端开始写入这个值。"
        ),
        Reason::FailedWrite(write) => {
            let OperationText { who: writer, asked, .. } = text(*write);
            localized!(
                "{who} read {value}, but {writer}’s write of it ({asked}) failed.",
                "{who} 读到 {value}，但 {writer} 对它的写入（{asked}）失败了。"
            )
        }
        Reason::Outdated { newer, known_by, .. } => stale(&last, &text(*newer), &text(*known_by)),
        Reason::HeldBy(holder) => held(&last, &text(*holder)),
        Reason::Circle(operations) => cycle(operations, text),
        Reason::NoOrder => localized!(
            "{who}’s response ({answered}) fits no valid order of the operations.",
            "{who} 得到的响应（{answered}）不符合任何合法的操作顺序。"
        ),
    }]
}

/// Like [`explain`], with the verdict before the sentence about the illegal response.
pub(super) fn explain_not_linearizable(
    broken: usize,
    reason: &Reason,
    text: &dyn Fn(usize) -> OperationText,
) -> Vec<LocalizedText> {
    let verdict =
        |fact: &LocalizedText| localized!("Not linearizable: {}", "不满足线性一致性：{}", fact);
    let mut sentences = explain(broken, reason, text);
    match reason {
        Reason::BothBefore(steps) => {
            // A step about the initial value names no pair of operations.
            let pairs = steps
                .iter()
                .enumerate()
                .filter_map(|(place, step)| Some((place, text(step.answered?), step.asked)));
            if let Some((place, earlier, later)) = pairs.max_by_key(|(.., at)| *at == broken) {
                sentences[place] = verdict(&after(&earlier, &text(later)));
            }
        }
        Reason::Circle(_) => {}
        _ => sentences[0] = verdict(&sentences[0]),
    }
    sentences
}

/// Says that `last` acquired the lock while `holder` held it.
fn held(last: &OperationText, holder: &OperationText) -> LocalizedText {
    let who = &last.who;
    let at = &last.answered;
    let since = &holder.answered;
    if *who == holder.who {
        return localized!(
            "{who} acquired the lock again ({at}) without releasing it first (held since {since}).",
            "{who} 再次获得锁（{at}），但上次获得（{since}）之后并未释放。"
        );
    }
    let holder = &holder.who;
    localized!(
        "{who} acquired the lock ({at}) while {holder} still held it (since {since}).",
        "{who} 获得锁（{at}）时，{holder} 仍持有它（{since} 获得）。"
    )
}

/// Says why one value precedes another. `back` is the opposite precedence, which supplies the
/// initial value if `step` has no earlier operation.
fn precedes(
    step: &Precedence,
    back: &Precedence,
    text: &dyn Fn(usize) -> OperationText,
) -> LocalizedText {
    let later = text(step.asked);
    let (one, proof) = match step.answered.map(text) {
        Some(earlier) => (earlier.value.clone(), after(&earlier, &later)),
        None => (text(back.asked).value, localized!("it is the initial value.", "它是初始值。")),
    };
    let other = &later.value;
    localized!("{one} precedes {other}: {}", "{one} 先于 {other}：{}", proof)
}

/// Says that `later` was invoked after `earlier` had completed.
fn after(earlier: &OperationText, later: &OperationText) -> LocalizedText {
    let OperationText { who, value, asked, .. } = later;
    let then = if later.is_read {
        localized!("{who} read {value} ({asked})", "{who} 读到 {value}（{asked}）")
    } else {
        localized!("{who} started to write {value} ({asked})", "{who} 开始写入 {value}（{asked}）")
    };
    let who = &earlier.who;
    localized!("{0} after {who} had already {1}.", "{who} 已{1}，之后 {0}。", then, done(earlier))
}

/// Describes a completed operation in the past participle, to follow "had already".
fn done(operation: &OperationText) -> LocalizedText {
    let OperationText { value, answered, .. } = operation;
    if operation.is_read {
        localized!("read {value} ({answered})", "读到 {value}（{answered}）")
    } else {
        localized!("written {value} ({answered})", "写入 {value}（{answered}）")
    }
}

fn stale(last: &OperationText, newer: &OperationText, known_by: &OperationText) -> LocalizedText {
    let who = &last.who;
    let old = &last.value;
    let known = &known_by.value;
    let new = &newer.value;
    if new == known {
        localized!(
            "{who} read the older value {old} after it had already {}.",
            "{who} 已{}，之后却读到更旧的值 {old}。",
            done(known_by)
        )
    } else {
        localized!(
            "{who} read {old} after it had already {}. But {known} depends on {new}, which overwrote {old}.",
            "{who} 已{}，之后却读到 {old}。而 {known} 依赖于 {new}，{new} 已覆盖 {old}。",
            done(known_by)
        )
    }
}

fn cycle(operations: &[usize], text: &dyn Fn(usize) -> OperationText) -> LocalizedText {
    let name = |operation: &usize| {
        let OperationText { who, value, is_read, .. } = text(*operation);
        format!("{who} {} {value}", if is_read { "→" } else { "←" })
    };
    let names = operations.iter().map(name).collect::<Vec<_>>().join(", ");
    localized!(
        "These operations form a cycle, in which each must precede the next: {names}.",
        "这些操作构成一个环，每一个都必须先于下一个：{names}。"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    /// C1 writes 1 and then 2. C2 reads 2, then C3 reads 1 and C4 reads null.
    fn text(index: usize) -> OperationText {
        let (who, value) = [(1, "1"), (1, "2"), (2, "2"), (3, "1"), (4, "null")][index];
        OperationText {
            who: format!("C{who}"),
            value: value.to_string(),
            is_read: index > 1,
            asked: format!("{} ms", index * 10),
            answered: format!("{} ms", index * 10 + 5),
        }
    }

    fn verdict(broken: usize, reason: Reason) -> Vec<String> {
        let sentences = explain_not_linearizable(broken, &reason, &text);
        sentences.into_iter().map(|sentence| sentence.en).collect()
    }

    fn step(answered: Option<usize>, asked: usize) -> Precedence {
        Precedence { answered, asked }
    }

    #[test]
    fn the_verdict_names_the_illegal_read_and_the_operation_before_it() {
        assert_eq!(
            verdict(3, Reason::BothBefore([step(Some(0), 1), step(Some(2), 3)])),
            [
                "1 precedes 2: C1 started to write 2 (10 ms) after C1 had already written 1 (5 ms).",
                "Not linearizable: C3 read 1 (30 ms) after C2 had already read 2 (25 ms).",
            ]
        );
        assert_eq!(
            verdict(4, Reason::BothBefore([step(None, 1), step(Some(2), 4)])),
            [
                "null precedes 2: it is the initial value.",
                "Not linearizable: C4 read null (40 ms) after C2 had already read 2 (25 ms).",
            ]
        );
    }

    #[test]
    fn without_a_pair_of_operations_the_verdict_names_the_response() {
        assert_eq!(
            verdict(3, Reason::NoOrder),
            ["Not linearizable: C3’s response (35 ms) fits no valid order of the operations."]
        );
    }
}
