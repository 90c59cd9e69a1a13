//! Compiles the tables that list all protocols. The module `listing` of `protocols`
//! has their types.

use super::cards::cards;
use super::{Facts, by_order, protocols, static_text};
use crate::stories::value::{Result, Value, each};
use crate::stories::{Folder, Story, with_ids};

/// The tools by the names of the faults that they inject, with their variants of `FaultTool`.
const TOOLS: [(&str, &str); 11] = [
    ("crash", "Crash"),
    ("pause", "Pause"),
    ("partition", "Partition"),
    ("drop", "Drop"),
    ("delay", "Delay"),
    ("jump_clock", "JumpClock"),
    ("duplicate", "Duplicate"),
    ("corrupt", "Corrupt"),
    ("slow_node", "SlowNode"),
    ("restart_disk_lost", "LoseDisk"),
    ("twin", "Twin"),
];

/// Shorter values of settings, such as `on` and `all`, say nothing of their protocol.
const VALUE_LETTERS_MIN: usize = 4;

pub fn listing(files: &[Facts], folders: &[Folder]) -> Result<String> {
    let protocols = protocols(files)?;
    let rows = |row: &dyn Fn(&Facts) -> Result<String>| -> Result<String> {
        protocols.iter().map(|facts| row(facts)).collect()
    };
    let of_stories = |row: fn(&str, &Story) -> Result<String>| -> Result<String> {
        with_ids(folders).map(|(id, story)| row(&id, story)).collect()
    };
    let failures = rows(&|facts| failures(facts, folders))? + &of_stories(story_failure)?;
    let tables = [
        ("ORDER", "&str", rows(&ordered)?),
        ("TITLES", "(&str, &str)", rows(&title)?),
        ("SEQUELS", "(&str, &str)", rows(&|facts| sequel(facts, folders))?),
        ("RIVALS", "(&str, &str)", rows(&|facts| rival(facts, &protocols))?),
        ("CARDS", "Card", cards(&protocols)?),
        ("COURSE", "CoursePart", course(&protocols, folders)?),
        ("FAILURES", "Failure", failures),
        ("TOOLS", "(&str, &[FaultTool])", rows(&tools)?),
        ("INCIDENTS", "&str", incidents(&protocols, folders)?),
        ("EXPERIMENT_PATH", "&str", experiment_path(folders)?),
        ("EXPLORATIONS", "Exploration", rows(&exploration)?),
    ];
    let mut code = String::new();
    for (name, row_type, rows) in tables {
        code += &format!("pub const {name}: &[{row_type}] = &[\n{rows}];\n");
    }
    code += &format!("pub const SETTING_VALUES: &str = {:?};\n", setting_values(&protocols)?);
    Ok(code + &format!("pub const RULE_RUNS: &str = {:?};\n", rows(&rule_runs)?))
}

fn ordered(facts: &Facts) -> Result<String> {
    Ok(facts.file.get("order").map_or_default(|_| format!("{:?},\n", facts.id)))
}

fn title(facts: &Facts) -> Result<String> {
    let name = facts.file.require("name")?.require("en")?.string()?;
    Ok(format!("({:?}, {name:?}),\n", facts.id))
}

/// A line such as `lock kind=redlock` for each word that is a value of only one setting. A setting
/// that several protocols have is listed for the first.
fn setting_values(protocols: &[&Facts]) -> Result<String> {
    let mut all = Vec::new();
    for facts in protocols {
        for setting in [facts.file.entries("params")?, facts.file.entries("rules")?].concat() {
            // A quorum has one word in place of its values.
            if setting.get("values").is_some_and(|values| values.string().is_ok()) {
                continue;
            }
            for value in setting.entries("values")? {
                all.push((&facts.id, &setting.key, &value.key));
            }
        }
    }

    let mut lines = String::new();
    for (index, (id, key, value)) in all.iter().enumerate() {
        let is_word = value.len() >= VALUE_LETTERS_MIN && value.starts_with(char::is_alphabetic);
        let is_first = all[..index].iter().all(|(.., other)| other != value);
        let is_of_one = all.iter().all(|(_, other_key, other)| other != value || other_key == key);
        if is_word && is_first && is_of_one {
            lines += &format!("{id} {key}={value}\n");
        }
    }
    Ok(lines)
}

fn sequel(facts: &Facts, folders: &[Folder]) -> Result<String> {
    let Some(value) = facts.file.get("leads_to") else { return Ok(String::new()) };
    let story = value.string()?;
    if with_ids(folders).all(|(id, _)| id != story) {
        return Err(value.error(format!("there is no story {story:?}")));
    }
    Ok(format!("({:?}, {story:?}),\n", facts.id))
}

fn rival(facts: &Facts, protocols: &[&Facts]) -> Result<String> {
    let Some(value) = facts.file.get("rival") else { return Ok(String::new()) };
    let id = value.string()?;
    if protocols.iter().all(|other| other.id != id) {
        return Err(value.error(format!("there is no protocol {id:?}")));
    }
    Ok(format!("({:?}, {id:?}),\n", facts.id))
}

fn course(protocols: &[&Facts], folders: &[Folder]) -> Result<String> {
    let link = |table: &Value| -> Result<String> {
        table.allow(&["address", "label"])?;
        let (address, label) = (table.require("address")?.string()?, table.require("label")?);
        Ok(format!("CourseLink {{ address: {address:?}, label: {} }}", static_text(label)?))
    };

    let mut parts = Vec::new();
    for facts in protocols {
        let Some(part) = facts.file.get("course") else { continue };
        part.allow(&["order", "lessons", "purpose", "chapter", "task", "then"])?;
        let then = part.get("then").map_or(Ok(&[][..]), Value::list)?;
        let row = format!(
            "CoursePart {{ name: {}, purpose: {}, lessons: &{:?}, chapter: {:?}, task: {}, \
             then: &[{}] }},\n",
            static_text(facts.file.require("name")?)?,
            static_text(part.require("purpose")?)?,
            facts.story_ids(Some(part.require("lessons")?), folders)?,
            part.require("chapter")?.string()?,
            link(part.require("task")?)?,
            each(then, |table| Ok(link(table)? + ", "))?,
        );
        parts.push((Some(part), row));
    }
    Ok(by_order(parts)?.concat())
}

fn failures(facts: &Facts, folders: &[Folder]) -> Result<String> {
    let row = |name: &Value| failure(&facts.story_id(&name.key, name, folders)?, name);
    facts.file.entries("failures")?.into_iter().map(row).collect()
}

/// `failure = true` names the failure like the story.
fn story_failure(id: &str, story: &Story) -> Result<String> {
    let Some(name) = story.file.get("failure") else { return Ok(String::new()) };
    match name.boolean() {
        Ok(true) => failure(id, story.file.require("title")?),
        Ok(false) => Ok(String::new()),
        Err(_) => failure(id, name),
    }
}

fn failure(story: &str, name: &Value) -> Result<String> {
    Ok(format!("Failure {{ story: {story:?}, name: {} }},\n", static_text(name)?))
}

fn tools(facts: &Facts) -> Result<String> {
    let Some(list) = facts.file.get("tools") else { return Ok(String::new()) };
    let tools = each(list.list()?, |tool| {
        let name = tool.string()?;
        match TOOLS.iter().find(|(known, _)| *known == name) {
            Some((_, variant)) => Ok(format!("FaultTool::{variant}, ")),
            None => Err(tool.unknown("tool", name, &TOOLS.map(|(known, _)| known))),
        }
    })?;
    Ok(format!("({:?}, &[{tools}]),\n", facts.id))
}

fn incidents(protocols: &[&Facts], folders: &[Folder]) -> Result<String> {
    let mut lists = Vec::new();
    for facts in protocols {
        if let Some(table) = facts.file.get("incidents") {
            table.allow(&["order", "stories"])?;
            lists.push((Some(table), facts.story_ids(Some(table.require("stories")?), folders)?));
        }
    }
    Ok(quoted(&by_order(lists)?.concat()))
}

fn experiment_path(folders: &[Folder]) -> Result<String> {
    let sweeps =
        with_ids(folders).filter_map(|(id, story)| Some((Some(story.file.get("sweep")?), id)));
    Ok(quoted(&by_order(sweeps)?))
}

fn quoted(ids: &[String]) -> String {
    ids.iter().map(|id| format!("{id:?},\n")).collect::<Vec<_>>().concat()
}

fn exploration(facts: &Facts) -> Result<String> {
    let Some(table) = facts.file.get("explore") else { return Ok(String::new()) };
    table.allow(&["small", "stand_in", "broken_by"])?;
    let small = match table.get("small") {
        Some(small) => format!("Some({})", small_search(facts, small)?),
        None => "None".to_string(),
    };
    let stand_in = match table.get("stand_in") {
        Some(model) => format!("Some({})", stand_in(model)?),
        None => "None".to_string(),
    };
    let broken_by = table.get("broken_by").map(Value::string).transpose()?;
    Ok(format!(
        "Exploration {{ protocol: {:?}, small: {small}, stand_in: {stand_in}, \
         broken_by: {broken_by:?} }},\n",
        facts.id
    ))
}

fn small_search(facts: &Facts, small: &Value) -> Result<String> {
    small.allow(&["link", "budget", "from_ms", "caveat"])?;
    Ok(format!(
        "SmallSearch {{ link: {:?}, budget: {:?}, from_ms: {:?}, caveat: {:?} }}",
        small.get("link").map_or(Ok(facts.id.as_str()), |link| own_link(facts, link))?,
        small.require("budget")?.string()?,
        small.get("from_ms").map(Value::number).transpose()?,
        small.get("caveat").map(Value::string).transpose()?,
    ))
}

fn stand_in(model: &Value) -> Result<String> {
    model.allow(&["model", "settings", "why"])?;
    Ok(format!(
        "StandIn {{ model: {:?}, settings: &{:?}, why: {:?} }}",
        model.require("model")?.string()?,
        model.get("settings").map_or(Ok(vec![]), Value::strings)?,
        model.require("why")?.string()?,
    ))
}

/// Returns a link, which has to lead to a run of this protocol.
fn own_link<'a>(facts: &Facts, link: &'a Value) -> Result<&'a str> {
    let text = link.string()?;
    if text.split(['.', '?']).next() != Some(facts.id.as_str()) || text.contains(' ') {
        return Err(link.expected(&format!("a link that begins with {:?}", facts.id)));
    }
    Ok(text)
}

fn rule_runs(facts: &Facts) -> Result<String> {
    let mut lines = String::new();
    for rule in facts.file.entries("rules")? {
        let mut words = vec![facts.id.as_str(), &rule.key, own_link(facts, rule.require("run")?)?];
        words.extend(rule.get("effect").map(Value::line).transpose()?);
        lines += &(words.join(" ") + "\n");
    }
    Ok(lines)
}
