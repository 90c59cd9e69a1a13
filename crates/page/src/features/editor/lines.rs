//! The lines of a script, annotated with executed code and violations.

use splitbrain_base::lang::name_and_meaning;
use splitbrain_catalog::scripts::SCRIPTS;
use splitbrain_presentation::script::run::RanPart;
use splitbrain_sim::sort::sort_by_number;

#[derive(Debug, Default, PartialEq, Eq)]
pub struct Line {
    pub has_run: bool,
    /// The values of the line's conditions and variables when it ran.
    pub values: Vec<String>,
    /// Whether the line declares a violated property, or caused a runtime error.
    pub is_broken: bool,
    /// The runtime error that the line caused.
    pub failure: Option<String>,
    /// Whether it begins a handler or branch that the model checker never ran.
    pub never_ran: bool,
}

/// The annotations to attach to a script's lines.
#[derive(Default)]
pub struct Remarks<'a> {
    pub ran: &'a [RanPart],
    pub violations: &'a [Violation],
    /// The 1-based lines that the model checker never executed.
    pub never_ran: &'a [u32],
}

/// The parts of a violation that locate it in the script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The English text of the violated property.
    pub property: &'static str,
    pub text: String,
}

pub fn lines(script: &str, remarks: &Remarks) -> Vec<Line> {
    let Remarks { ran, violations, never_ran } = *remarks;
    let mut ran: Vec<&RanPart> = ran.iter().collect();
    sort_by_number(&mut ran, |part| u128::from(part.range.0) << 32 | u128::from(part.range.1));
    let mut ran = ran.into_iter().peekable();
    let mut start = 0;
    let mut lines = Vec::new();
    for text in script.split('\n') {
        let end = start + text.len();
        let never_ran = never_ran.contains(&(lines.len() as u32 + 1));
        let mut line = Line { never_ran, ..Line::default() };
        let begins_here = |byte: u32| (start..=end).contains(&(byte as usize));
        while let Some(part) = ran.next_if(|part| begins_here(part.range.0)) {
            line.has_run = true;
            line.values.extend(part.value.clone());
        }
        lines.push(line);
        start = end + 1;
    }
    mark_violations(script, violations, &mut lines);
    lines
}

fn mark_violations(script: &str, violations: &[Violation], lines: &mut [Line]) {
    if violations.is_empty() {
        return;
    }
    let Some(scripts) = SCRIPTS.get() else { return };
    let properties = (scripts.property_lines)(script);
    for violation in violations {
        let (name, _) = name_and_meaning(violation.property);
        let property = properties.named.iter().find(|(known, _)| known == name);
        let is_goal = properties
            .goals
            .first()
            .is_some_and(|(first, _)| violation.property.starts_with(first));
        let goal = if is_goal { properties.missed_goals(&violation.text).next() } else { None };
        let broken = property.or(goal).map(|(_, line)| *line);
        let failure = if broken.is_none() { failure(&violation.text) } else { None };
        let number = broken.or(failure.map(|(line, _)| line)).unwrap_or_default() as usize;
        let Some(line) = number.checked_sub(1).and_then(|index| lines.get_mut(index)) else {
            continue;
        };
        line.is_broken = true;
        line.failure = failure.map(|(_, what)| what.to_string());
    }
}

/// Parses the line number and message of a runtime error from the text of a "the script runs"
/// violation, such as `A: 4:13: division by zero`.
fn failure(violation: &str) -> Option<(u32, &str)> {
    fn placed(text: &str) -> Option<(u32, &str)> {
        let (line, rest) = text.trim_start().split_once(':')?;
        let (column, what) = rest.split_once(':')?;
        column.parse::<u32>().ok()?;
        Some((line.parse().ok()?, what.trim()))
    }
    placed(violation).or_else(|| placed(violation.split_once([':', '：'])?.1))
}

impl Line {
    /// The text shown beside the line: its runtime error, or else its values.
    pub fn remark(&self) -> String {
        self.failure.clone().unwrap_or_else(|| self.values.join(" · "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCRIPT: &str = "// 中\nnode A { let x = \"a\" }\n\nalways \"all is well\": A.x != \"a\"";

    #[test]
    fn remarks_stand_at_their_lines() {
        let place = SCRIPT.find("node").unwrap() as u32;
        let part = |value: &str| RanPart { range: (place, place + 4), value: Some(value.into()) };
        let broken = |property, text: &str| Violation { property, text: text.to_string() };
        let violations = [broken("all is well", "x = a"), broken("the script runs", "A: 2:9: no")];
        let ran = &[part("2")][..];
        let lines = lines(SCRIPT, &Remarks { ran, violations: &violations, never_ran: &[2] });
        assert_eq!(lines.iter().position(|line| line.never_ran), Some(1));
        assert_eq!(lines[1].values, ["2"]);
        assert_eq!(lines[1].failure.as_deref(), Some("no"));
        assert!(lines[3].is_broken && lines[3].failure.is_none());
    }
}
