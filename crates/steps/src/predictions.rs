//! Finds the predictions among the notes of a text, and proves them against its run.

use std::ops::Range;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_scenario::prediction::{CHOICES_MAX, is_question, split_choice};
use splitbrain_scenario::text;
use splitbrain_scenario::text::{Diagnostic, ParsedStep, StepKind, Word, words};
use splitbrain_scenario::validate::ValidScenario;

use crate::resolver::Resolver;

/// The most predictions of a text that are proved. Each wrong choice takes a simulation.
const PROVED_MAX: usize = 20;

/// Notes with brackets that are the choices of a question, by their indices among the steps.
pub(crate) struct Prediction {
    pub choices: Range<usize>,
    /// The `wait until` that shows the right one.
    wait: usize,
    /// The words of that step after `wait until`, and the right label's place in them.
    pub shows: String,
    label: Range<usize>,
}

/// The predictions of a text, and why its other brackets stay notes.
pub(crate) fn find(steps: &[ParsedStep]) -> (Vec<Prediction>, Vec<Diagnostic>) {
    let (mut found, mut left) = (Vec::new(), Vec::new());
    let mut start = 0;
    while start < steps.len() {
        let count = steps[start..].iter().take_while(|step| choice_in(step).is_some()).count();
        if count > 0 {
            match prediction(steps, start..start + count) {
                Ok(prediction) => found.push(prediction),
                Err(why) => left.push(steps[start].source.error(localized!(
                    "These brackets stay notes, because {}.",
                    "这些方括号只会显示为普通说明，因为{}。",
                    why
                ))),
            }
        }
        start += count.max(1);
    }
    (found, left)
}

/// Whether a step is the right choice, and its label; `None` if it is no note with brackets.
fn choice_in<'a>(step: &ParsedStep<'a>) -> Option<(bool, &'a str)> {
    let StepKind::Note(text) = step.kind else { return None };
    let (is_right, label, _) = split_choice(text)?;
    Some((is_right, label))
}

fn prediction(steps: &[ParsedStep], choices: Range<usize>) -> Result<Prediction, LocalizedText> {
    let before = steps[..choices.start].last().map(|step| &step.kind);
    if !matches!(before, Some(StepKind::Note(text)) if is_question(text)) {
        return Err(localized!(
            "they don’t directly follow a note that ends in a question mark",
            "它们没有紧跟在以问号结尾的说明之后"
        ));
    }

    if !(2..=CHOICES_MAX).contains(&choices.len()) {
        return Err(localized!(
            "a question needs 2 to {CHOICES_MAX} choices",
            "一个问题需要 2 到 {CHOICES_MAX} 个选项"
        ));
    }
    let all = steps[choices.clone()].iter().filter_map(choice_in);
    let [(_, right)] = Vec::from_iter(all.filter(|(is_right, _)| *is_right))[..] else {
        return Err(localized!(
            "exactly one of them must be marked [x]",
            "其中必须恰好有一个标为 [x]"
        ));
    };

    let is_wait = |index: &usize| matches!(steps[*index].kind, StepKind::Until(_));
    let Some(wait) = (choices.end..steps.len()).find(is_wait) else {
        return Err(localized!(
            "no “wait until” follows that shows the answer",
            "后面没有用来展示答案的“wait until”"
        ));
    };
    let shows = awaited_words(steps[wait].source);
    let Some(label) = place_of(right, shows) else {
        let line = steps[wait].source.line;
        return Err(localized!(
            "the next “wait until”, in line {line}, does not contain “{right}”",
            "下一个“wait until”（第 {line} 行）中没有“{right}”"
        ));
    };
    Ok(Prediction { choices, wait, shows: shows.text.to_string(), label })
}

/// What follows the keywords of a `wait until`.
fn awaited_words(step: Word) -> Word {
    let Some(first) = words(step.text).nth(2) else { return step };
    step.part(&step.text[step.part(first).span().start - step.span().start..])
}

/// The bytes of the first words of a phrase that are those of a label.
fn place_of(label: &str, phrase: Word) -> Option<Range<usize>> {
    let wanted = Vec::from_iter(words(label));
    if wanted.is_empty() {
        return None;
    }

    let all = Vec::from_iter(words(phrase.text).map(|word| phrase.part(word)));
    let is_label = |part: &&[Word]| part.iter().zip(&wanted).all(|(word, wanted)| word.is(wanted));
    let found = all.windows(wanted.len()).find(is_label)?;

    let offset = phrase.span().start;
    Some(found.first()?.span().start - offset..found.last()?.span().end - offset)
}

/// Says of each wrong choice that happens too, or that can't be checked. The right ones have
/// happened, or else their steps would have failed.
pub(crate) fn doubts(
    (base, name): (&ValidScenario, Word),
    steps: &[ParsedStep],
    predictions: &[Prediction],
) -> Vec<Diagnostic> {
    let mut doubts = Vec::new();
    for prediction in predictions.iter().take(PROVED_MAX) {
        for step in &steps[prediction.choices.clone()] {
            let Some((false, label)) = choice_in(step) else { continue };
            let mut shows = prediction.shows.clone();
            shows.replace_range(prediction.label.clone(), label);
            let doubt = doubt((base, name), steps, prediction.wait, &shows);
            doubts.extend(doubt.map(|why| step.source.error(why)));
        }
    }

    if let Some(first) = predictions.get(PROVED_MAX) {
        doubts.push(steps[first.choices.start].source.error(localized!(
            "Only the first {PROVED_MAX} predictions of a text are checked.",
            "一段文本中只检查前 {PROVED_MAX} 个预测。"
        )));
    }
    doubts
}

/// What is amiss, unless a wait for `shows` in place of the step at index `wait` is in vain.
fn doubt(
    (base, name): (&ValidScenario, Word),
    steps: &[ParsedStep],
    wait: usize,
    shows: &str,
) -> Option<LocalizedText> {
    let text = format!("scenario\nwait until {shows}");
    let outcome = match text::steps(&text) {
        (_, Some(error)) => Err(error),
        (parsed, None) => happens((base, name), &steps[..wait], &parsed),
    };
    match outcome {
        Ok(false) => None,
        Ok(true) => Some(localized!(
            "This choice is marked wrong, but “{shows}” happens too.",
            "这个选项标为错误，但“{shows}”也会发生。"
        )),
        Err(error) => Some(localized!(
            "This choice can’t be checked as “wait until {shows}”. {}",
            "无法用“wait until {shows}”检查这个选项。{}",
            error.message
        )),
    }
}

/// Whether the events that `waits` name happen after the steps `before`.
fn happens<'a>(
    (base, name): (&ValidScenario, Word<'a>),
    before: &[ParsedStep<'a>],
    waits: &[ParsedStep<'a>],
) -> Result<bool, Diagnostic> {
    let mut resolver = Resolver::new(base, before, name)?;
    for step in before.iter().chain(waits) {
        match resolver.take(step) {
            Ok(()) => {}
            Err(_) if resolver.has_waited_in_vain => return Ok(false),
            Err(error) => return Err(error),
        }
    }
    Ok(true)
}
