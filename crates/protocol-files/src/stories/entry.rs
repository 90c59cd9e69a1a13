//! Compiles one story to its gallery entry and the functions that the entry points to.

use std::path::{Path, PathBuf};

use super::value::{Result, Value, each};
use super::{Story, scenario};

const KEYS: &[&str] = &[
    "title",
    "summary",
    "lesson",
    "script",
    "extends",
    "off",
    "set",
    "nodes",
    "notes",
    "source",
    "sweep",
    "keywords",
    "failure",
    "unlisted",
    "replaced_by",
    "view",
    "unmentioned",
    "hide",
];
/// The ways in which a story asks its question.
const TASKS: &[&str] = &["experiment", "challenge", "exercise"];
const EXPERIMENT_KEYS: &[&str] =
    &["question", "off", "set", "replace", "shows", "violates", "answer"];
/// The keys of a note besides its text.
const NOTE_KEYS: &[&str] =
    &["messages", "only_recent", "needs_broken_rule", "side", "is_key", "choices", "shows"];
/// The fields of `FaultBudget`.
const BUDGET_KEYS: [&str; 8] =
    ["drops", "duplicates", "crashes", "torn_writes", "restarts", "lost_disks", "pauses", "cuts"];

/// Returns `make_NAME` for the story's scenario, and `change_NAME` if it has an experiment.
pub fn functions(
    id: &str,
    Story { name, file, nodes, .. }: &Story,
    folder: &Path,
) -> Result<String> {
    let nodes = nodes.as_ref().map_or(Ok(vec![]), Value::strings)?;
    let changes = set(id, file)? + &scenario::changes(file, &[KEYS, TASKS].concat(), &nodes)?;
    let (base, switched) = match file.one_of(&["script", "extends"])? {
        Some(script) if script.key == "script" => (scripted(script, file, folder)?, String::new()),
        Some(story) => (format!("make_{}()", story.string()?), switch(id, file)?),
        None => ("P::plain()".to_string(), switch(id, file)?),
    };
    let (texts, hidden, choices) = (texts(id, file)?, hidden(file)?, choices(file)?);
    let mut code = format!(
        "fn make_{name}() -> Scenario {{\n\
         let mut scenario = {base};\nlet s = &mut scenario;\n\
         {switched}{changes}set_texts(s, &{texts});\n{hidden}{choices}scenario\n}}\n"
    );
    if let Some(experiment) = file.get("experiment") {
        let experiment = &experiment.without_retired("button")?;
        let changes = scenario::changes(experiment, EXPERIMENT_KEYS, &nodes)?;
        let changes =
            switch(id, experiment)? + &set(id, experiment)? + &replace(id, experiment)? + &changes;
        if changes.is_empty() {
            return Err(experiment.error("the experiment changes nothing"));
        }
        code += &format!("fn change_{name}(s: &mut Scenario) {{\n{changes}}}\n");
    }
    Ok(code)
}

pub fn script_path(script: &Value, folder: &Path) -> Result<PathBuf> {
    let path = folder.with_file_name("scripts").join(script.string()?);
    if !path.is_file() {
        return Err(script.error(format!("there is no script {}", path.display())));
    }
    Ok(path)
}

pub fn scripted(script: &Value, file: &Value, folder: &Path) -> Result<String> {
    let path = script_path(script, folder)?;
    let off = file.get("off").map_or(Ok(vec![]), Value::strings)?;
    Ok(format!("crate::own::stories::scripted(include_str!({path:?}), &{off:?})"))
}

fn switch(id: &str, table: &Value) -> Result<String> {
    let Some(off) = table.get("off") else { return Ok(String::new()) };
    if !id.starts_with("own.") {
        return Err(off.error("`off` is for scripts; set a built-in protocol's rules in `params`"));
    }
    Ok(format!("crate::own::stories::switch(s, &{:?});\n", off.strings()?))
}

/// A value that the script refuses is left out; a test sees to it that none is.
pub fn set(id: &str, table: &Value) -> Result<String> {
    let Some(set) = table.get("set") else { return Ok(String::new()) };
    if !id.starts_with("own.") {
        return Err(set.error("`set` is for scripts; set a built-in protocol's rules in `params`"));
    }
    let values = each(set.table()?, |it| Ok(format!("({:?}, {:?}), ", it.key, it.setting()?)))?;
    Ok(format!("let _ = splitbrain_scenario::constants::set(s, P::PARAMS, &[{values}], &[]);\n"))
}

fn replace(id: &str, experiment: &Value) -> Result<String> {
    let Some(replace) = experiment.get("replace") else { return Ok(String::new()) };
    if !id.starts_with("own.") {
        return Err(replace.error("`replace` is for scripts"));
    }
    let [old, new] = replace.tuple(["old", "new"])?;
    Ok(format!("crate::own::stories::replace(s, {:?}, {:?});\n", old.string()?, new.string()?))
}

fn texts(id: &str, file: &Value) -> Result<String> {
    let (title, summary) = (pair(file.require("title")?)?, pair(file.require("summary")?)?);
    let (question, texts) = (question(file)?, note_texts(file)?);
    Ok(format!(
        "Texts {{ id: {id:?}, title: {title:?}, summary: {summary:?}, question: {question:?}, \
         notes: &{texts:?} }}"
    ))
}

fn hidden(file: &Value) -> Result<String> {
    let Some(signs) = file.get("hide") else { return Ok(String::new()) };
    let variant = |name: &str| {
        let (first, rest) = name.split_at_checked(1).unwrap_or_default();
        format!("Sign::{}{rest}, ", first.to_uppercase())
    };
    Ok(format!("hide(s, &[{}]);\n", signs.strings()?.into_iter().map(variant).collect::<String>()))
}

fn choices(file: &Value) -> Result<String> {
    let mut code = String::new();
    for (index, (_, note)) in notes(file)?.into_iter().enumerate() {
        let Some(choices) = note.get("choices") else { continue };
        let choices = each(choices.list()?, |choice| {
            let (en, zh) = pair_beside(choice, &["is_right"])?;
            Ok(format!("({}, {en:?}, {zh:?}), ", flag(choice, "is_right")?))
        })?;
        let shows = note.require("shows")?.string()?;
        code += &format!("set_choices(s, {index}, &[{choices}], {shows:?});\n");
    }
    Ok(code)
}

fn flag(table: &Value, key: &str) -> Result<bool> {
    table.get(key).map_or(Ok(false), Value::boolean)
}

/// Returns the question of the story's experiment or challenge; empty if it has neither.
pub fn question(file: &Value) -> Result<(&str, &str)> {
    // The script of an exercise has its question.
    let task = file.one_of(TASKS)?.filter(|task| task.key != "exercise");
    task.map_or(Ok(("", "")), |it| pair(it.require("question")?))
}

/// Returns the time, the English and the Chinese of each note, in order.
pub fn note_texts(file: &Value) -> Result<Vec<(u32, &str, &str)>> {
    let text = |(ms, note)| pair_beside(note, NOTE_KEYS).map(|(en, zh)| (ms, en, zh));
    notes(file)?.into_iter().map(text).collect()
}

/// Returns the notes with their times in ms, in order.
fn notes(file: &Value) -> Result<Vec<(u32, &Value)>> {
    let mut notes = Vec::new();
    for note in file.get("notes").map_or(Ok(&[][..]), Value::table)? {
        let no_time = |_| note.error(format!("{:?} is not a time in ms", note.key));
        // A letter tells notes of the same time apart.
        let digits = note.key.strip_suffix(char::is_lowercase).unwrap_or(&note.key);
        notes.push((digits.parse().map_err(no_time)?, note));
    }
    notes.sort_by_key(|(ms, _)| *ms);
    Ok(notes)
}

/// Returns the index of the side that a note names by its number from 1.
fn side_index(side: &Value, file: &Value) -> Result<u32> {
    let others = file.get("compared_with").map_or(Ok(&[][..]), Value::list)?;
    let count = 1 + others.len() as u32;
    match side.number()? {
        number if (1..=count).contains(&number) => Ok(number - 1),
        _ => Err(side.expected(&format!("the number of a side, from 1 to {count}"))),
    }
}

/// Returns the story's item of `listing::STORY_CUES`; empty if it needs none.
pub fn cues(id: &str, file: &Value) -> Result<String> {
    let view = file.get("view");
    if let Some(view) = view
        && view.string()? != "timeline"
    {
        return Err(view.expected("\"timeline\""));
    }
    let unmentioned = file.get("unmentioned").map_or(Ok(vec![]), Value::strings)?;

    let (mut key_note, mut cues) = (None, String::new());
    for (index, (_, note)) in notes(file)?.into_iter().enumerate() {
        if flag(note, "is_key")? {
            key_note.get_or_insert(index);
        }
        cues.extend(cue(note, file)?.map(|cue| format!("({index}, {cue}), ")));
    }

    let is_timeline = view.is_some();
    if !is_timeline && unmentioned.is_empty() && key_note.is_none() && cues.is_empty() {
        return Ok(String::new());
    }
    Ok(format!(
        "StoryCues {{ story: {id:?}, is_told_by_timeline: {is_timeline}, \
         unmentioned: &{unmentioned:?}, key_note: {key_note:?}, notes: &[{cues}] }},\n"
    ))
}

/// Returns a note's `listing::Cue`, unless it is the default.
fn cue(note: &Value, file: &Value) -> Result<Option<String>> {
    let needs_broken_rule = flag(note, "needs_broken_rule")?;
    let messages = note.get("messages").map(Value::strings).transpose()?;
    let side = note.get("side").map(|side| side_index(side, file)).transpose()?;
    if !needs_broken_rule && messages.is_none() && side.is_none() {
        return Ok(None);
    }

    let only_recent = flag(note, "only_recent")?;
    let messages = messages.map_or("None".to_string(), |names| format!("Some(&{names:?})"));
    Ok(Some(format!(
        "Cue {{ messages: {messages}, only_recent: {only_recent}, \
         needs_broken_rule: {needs_broken_rule}, side: {side:?} }}"
    )))
}

/// Returns a text in English and in Chinese, which falls back to English.
pub fn pair(text: &Value) -> Result<(&str, &str)> {
    pair_beside(text, &[])
}

/// Like [`pair`], for a table that may also have these keys.
fn pair_beside<'a>(text: &'a Value, others: &[&str]) -> Result<(&'a str, &'a str)> {
    text.table().map_err(|_| text.error(format!("write a text as `{}.en`", text.key)))?;
    text.allow(&[&["en", "zh"], others].concat())?;
    let en = text.require("en")?;
    Ok((en.string()?, text.get("zh").unwrap_or(en).string()?))
}

/// Compiles required texts to fields of the same names.
pub fn text_fields(table: &Value, keys: &[&str]) -> Result<String> {
    let field = |key| Ok(format!("{key}: StaticText::new{:?}, ", pair(table.require(key)?)?));
    keys.iter().copied().map(field).collect()
}

fn optional(value: Option<&Value>, code: impl Fn(&Value) -> Result<String>) -> Result<String> {
    value.map_or(Ok("None".to_string()), |value| Ok(format!("Some({})", code(value)?)))
}

pub fn entry(id: &str, story: &Story) -> Result<String> {
    let task = match story.file.one_of(TASKS)? {
        Some(task) if task.key == "experiment" => text_fields(task, &["answer"])?,
        Some(task) if task.key == "challenge" => format!("challenge: Some({}), ", challenge(task)?),
        Some(exercise) => exercise.allow(&[]).map(|()| "is_exercise: true, ".into())?,
        None => String::new(),
    };
    let (lesson, name) = (lesson(story)?, &story.name);
    Ok(format!("Entry {{ lesson: {lesson}, {task}..Entry::story({id:?}, P::ID, make_{name}) }},\n"))
}

fn lesson(Story { name, file, .. }: &Story) -> Result<String> {
    let lesson = file.require("lesson")?;
    lesson.allow(&["rule", "safety", "liveness", "chapter"])?;
    let property = |it: &Value| Ok(format!("Property::{}({:?})", it.key, it.string()?));
    Ok(format!(
        "gallery::Lesson {{ rule: {:?}, property: {}, chapter: {:?}, experiment: {} }}",
        lesson.get("rule").map(Value::string).transpose()?,
        optional(lesson.one_of(&["safety", "liveness"])?, property)?,
        lesson.get("chapter").map_or(Ok(""), Value::string)?,
        optional(file.get("experiment"), |it| experiment(name, it))?,
    ))
}

fn experiment(name: &str, experiment: &Value) -> Result<String> {
    let question = pair(experiment.require("question")?)?;
    let outcome = experiment.one_of(&["shows", "violates"])?;
    let outcome = outcome.ok_or(experiment.expected("`shows` or `violates`"))?;
    let shows = match (outcome.key.as_str(), outcome.string()?) {
        ("violates", property) => &format!("Breaks(Property::safety({property:?}))"),
        (_, "succeeds") => "Succeeds",
        (_, "stalls") => "Stalls",
        (_, other) => return Err(outcome.unknown("outcome", other, &["succeeds", "stalls"])),
    };
    Ok(format!(
        "gallery::Experiment {{ button: StaticText::new{question:?}, change: change_{name}, \
         shows: Outcome::{shows} }}"
    ))
}

fn challenge(challenge: &Value) -> Result<String> {
    challenge.allow(&["question", "violates", "budget", "timers"])?;
    Ok(format!(
        "Challenge {{ property: Property::safety({:?}), bounds: {}, timers: {} }}",
        challenge.require("violates")?.string()?,
        budget(challenge)?,
        challenge.get("timers").map_or(Ok(0), Value::number)?,
    ))
}

/// Compiles the faults that a challenge allows.
pub fn budget(challenge: &Value) -> Result<String> {
    let budget = challenge.get("budget");
    budget.map_or(Ok(()), |budget| budget.allow(&BUDGET_KEYS))?;
    let count = |key| budget.and_then(|it| it.get(key)).map_or(Ok(0), Value::number);
    let fields = BUDGET_KEYS.into_iter().map(|key| Ok(format!("{key}: {}, ", count(key)?)));
    Ok(format!("FaultBudget {{ {}}}", fields.collect::<Result<String>>()?))
}

pub fn source(id: &str, source: &Value) -> Result<String> {
    source.allow(&["links", "difference"])?;
    let links = each(source.require("links")?.list()?, |link| {
        let [title, address] = link.tuple(["title", "address"])?;
        Ok(format!("({:?}, {:?}), ", title.string()?, address.string()?))
    })?;
    let difference = text_fields(source, &["difference"])?;
    Ok(format!("gallery::Source {{ story: {id:?}, links: &[{links}], {difference} }},\n"))
}

pub fn sweep(id: &str, sweep: &Value) -> Result<String> {
    let fields = |table: &Value, texts: &[&str], others: &[&str]| -> Result<String> {
        table.allow(&[texts, others].concat())?;
        Ok(format!("{}keys: {:?}", text_fields(table, texts)?, table.require("keys")?.string()?))
    };
    let own =
        fields(sweep, &["button", "title", "text", "finding"], &["keys", "order", "variation"])?;
    let variation = optional(sweep.get("variation"), |variation| {
        let fields = fields(variation, &["question", "button", "finding"], &["keys"])?;
        Ok(format!("gallery::Variation {{ {fields} }}"))
    })?;
    Ok(format!("gallery::ExperimentStory {{ story: {id:?}, {own}, variation: {variation} }},\n"))
}
