//! The verdicts at all levels as text, for a worker that judges them: they take too long for the
//! page itself.

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::lanes::verdict::{SHOWN, level_text};

use crate::history::read::{Form, read};
use crate::history::view::judging::Judging;
use crate::history::view::levels::LevelStatus;
use crate::history::view::model::Model;
use crate::history::view::proof::{Proof, Step};
use crate::history::view::{Choices, Status};

/// Separates levels, and the parts of one: no text of a file can have them unescaped.
const LEVEL: char = '\u{1e}';
const PART: char = '\u{1f}';

/// A request begins with a line that also begins its reply. So nobody takes the verdict on one
/// history for that on another.
pub fn heading(text: &str, choices: &Choices) -> String {
    let model = choices.model.map_or("", Model::name);
    let tells = choices.failed_cas_found_another;
    format!("{} {model} {tells} {}", text.len(), choices.initial).replace('\n', " ")
}

pub fn request(text: &str, choices: &Choices) -> String {
    format!("{}\n{text}", heading(text, choices))
}

/// Judges what a request asks for. `None` if it is none: the page has read the same text before.
pub fn reply(request: &str) -> Option<String> {
    let (heading, text) = request.split_once('\n')?;
    let mut words = heading.splitn(4, ' ').skip(1);
    let (model, tells, initial) = (words.next()?, words.next()?, words.next()?);
    let choices = Choices {
        model: Model::ALL.into_iter().find(|known| known.name() == model),
        initial: Form::parse(initial).ok()?,
        failed_cas_found_another: tells == "true",
    };
    let history = read(text, None).ok()?;
    let judged = Judging::new(history, &choices).ok()?.finish();
    let mut reply = heading.to_string();
    for level in judged.judge_levels(&choices) {
        reply.push(LEVEL);
        reply.push_str(&written(&level.standing));
    }
    Some(reply)
}

/// The verdicts in a reply, if it is to a request with this heading.
pub fn levels(reply: &str, heading: &str) -> Option<Vec<LevelStatus>> {
    let mut levels = reply.split(LEVEL);
    if levels.next() != Some(heading) {
        return None;
    }
    let levels = levels.zip(SHOWN).map(|(text, level)| {
        Some(LevelStatus { name: level_text(level).0, standing: standing(text)? })
    });
    levels.collect()
}

fn written(standing: &Status) -> String {
    let proof = match standing {
        Status::Holds => return "holds".into(),
        Status::NotDecided => return "not decided".into(),
        Status::Broken(proof) => proof,
    };
    let steps = proof.steps.iter().flat_map(|step| [step.answered, step.asked]);
    let sentences = proof.sentences.iter().flat_map(|one| [one.en.to_string(), one.zh.to_string()]);
    let mut parts = vec![proof.operation.to_string(), numbers(steps)];
    parts.push(numbers(proof.operations.iter().copied()));
    parts.extend(sentences);
    parts.join(&PART.to_string())
}

fn numbers(numbers: impl Iterator<Item = usize>) -> String {
    numbers.map(|number| number.to_string()).collect::<Vec<_>>().join(" ")
}

fn standing(text: &str) -> Option<Status> {
    match text {
        "holds" => return Some(Status::Holds),
        "not decided" => return Some(Status::NotDecided),
        _ => {}
    }
    let parts: Vec<&str> = text.split(PART).collect();
    let [operation, steps, operations, sentences @ ..] = &parts[..] else { return None };
    let numbers = |text: &str| -> Option<Vec<usize>> {
        text.split_whitespace().map(|number| number.parse().ok()).collect()
    };
    let steps = numbers(steps)?;
    let steps = steps.chunks_exact(2).map(|step| Step { answered: step[0], asked: step[1] });
    let sentences = sentences.chunks_exact(2).map(|one| LocalizedText::new(one[0], one[1]));
    Some(Status::Broken(Proof {
        operation: operation.parse().ok()?,
        steps: steps.collect(),
        operations: numbers(operations)?,
        sentences: sentences.collect(),
    }))
}
