//! Signs that a search covered less of a script than its author may think.

use splitbrain_presentation::localized;
use splitbrain_presentation::script::warning::{Warning, WarningKind};
use splitbrain_script::coverage::Uncovered;
use splitbrain_script::display::shortened;
use splitbrain_script::error::{TextRange, position};
use splitbrain_script::program::Program;

/// The most that is quoted of a condition, in bytes.
const CONDITION_BYTES_MAX: usize = 60;

/// A condition in one short line.
pub fn quoted(script: &Program, condition: TextRange) -> String {
    let words: Vec<&str> = condition.of(&script.text).split_whitespace().collect();
    shortened(words.join(" "), CONDITION_BYTES_MAX)
}

/// Warns of what never ran, and first of a missing `ask` if that is why.
pub fn warnings(script: &Program, uncovered: Vec<Uncovered>) -> Vec<Warning> {
    let line = |range: TextRange| Some(position(&script.text, range.start).line);
    let is_never_asked = |range: &TextRange| {
        uncovered
            .iter()
            .any(|part| matches!(part, Uncovered::Handler { range: of, .. } if of == range))
    };
    let unasked = script.unasked().filter(is_never_asked).map(|range| Warning {
        kind: WarningKind::NoRequests,
        line: line(range),
        text: localized!(
            "the script handles requests, but has no \"ask\" line to make one",
            "脚本会处理请求，但没有发出请求的“ask”行"
        ),
    });
    let never_ran = uncovered.into_iter().map(|part| {
        let (range, text) = match part {
            Uncovered::Handler { role, name, range } => {
                (range, localized!("\"{name}\" of {role} never ran", "{role} 的“{name}”从未执行"))
            }
            Uncovered::Branch { condition, value } => {
                let source = quoted(script, condition);
                let text = localized!(
                    "a branch never ran, because \"{source}\" was never {value}",
                    "有一个分支从未执行，因为“{source}”从未为 {value}"
                );
                (condition, text)
            }
        };
        Warning { kind: WarningKind::NeverRan, line: line(range), text }
    });
    unasked.into_iter().chain(never_ran).collect()
}
