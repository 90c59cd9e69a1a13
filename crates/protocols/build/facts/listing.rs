//! Compiles the tables that list all protocols. `src/listing.rs` has their types.

use super::cards::cards;
use super::texts::constant_name;
use super::{Facts, by_order, static_text};
use crate::stories::value::{Result, Value, each};
use crate::stories::{Folder, Story, pair};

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

pub fn listing(files: &[Facts], folders: &[Folder]) -> Result<String> {
    let protocols = files.iter().filter(|facts| !facts.is_shared);
    let protocols = by_order(protocols.map(|facts| (&facts.file, facts)))?;
    let rows = |row: &dyn Fn(&Facts) -> Result<String>| -> Result<String> {
        protocols.iter().map(|facts| row(facts)).collect()
    };
    let of_stories = |row: fn(&str, &Story) -> Result<String>| -> Result<String> {
        stories(folders).map(|(id, story)| row(&id, story)).collect()
    };
    let failures = rows(&|facts| failures(facts, folders))? + &of_stories(story_failure)?;
    let tables = [
        ("ORDER", "&str", rows(&ordered)?),
        ("SEQUELS", "(&str, &str)", rows(&|facts| sequel(facts, folders))?),
        ("CARDS", "Card", cards(&protocols)?),
        ("FAILURES", "Failure", failures),
        ("TOOLS", "(&str, &[FaultTool])", rows(&tools)?),
        ("INCIDENTS", "&str", incidents(&protocols, folders)?),
        ("EXPERIMENT_PATH", "&str", experiment_path(folders)?),
        ("EXPLORATIONS", "Exploration", rows(&exploration)?),
        ("ALTERNATIVES", "(&str, &str)", rows(&alternatives)?),
        ("PROPERTY_IDS", "PropertyId", files.iter().map(property_ids).collect::<Result<_>>()?),
    ];
    let texts = [
        ("RULE_RUNS", rows(&rule_runs)?),
        ("KEYWORDS", of_stories(story_keywords)? + &rows(&other_keywords)?),
        ("SYNONYMS", rows(&synonyms)?),
    ];
    let mut code = String::new();
    for (name, row_type, rows) in tables {
        code += &format!("pub const {name}: &[{row_type}] = &[\n{rows}];\n");
    }
    for (name, text) in texts {
        code += &format!("pub const {name}: &str = {text:?};\n");
    }
    Ok(code)
}

/// Returns all stories with their ids.
fn stories(folders: &[Folder]) -> impl Iterator<Item = (String, &Story)> {
    folders.iter().flat_map(|folder| {
        folder.stories.iter().map(|story| (format!("{}.{}", folder.protocol, story.name), story))
    })
}

fn ordered(facts: &Facts) -> Result<String> {
    Ok(facts.file.get("order").map(|_| format!("{:?},\n", facts.id)).unwrap_or_default())
}

fn sequel(facts: &Facts, folders: &[Folder]) -> Result<String> {
    let Some(value) = facts.file.get("leads_to") else { return Ok(String::new()) };
    let story = value.string()?;
    if stories(folders).all(|(id, _)| id != story) {
        return Err(value.error(format!("there is no story {story:?}")));
    }
    Ok(format!("({:?}, {story:?}),\n", facts.id))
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
            lists.push((table, facts.story_ids(Some(table.require("stories")?), folders)?));
        }
    }
    Ok(quoted(&by_order(lists)?.concat()))
}

fn experiment_path(folders: &[Folder]) -> Result<String> {
    let sweeps = stories(folders).filter_map(|(id, story)| Some((story.file.get("sweep")?, id)));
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

fn alternatives(facts: &Facts) -> Result<String> {
    let mut rows = String::new();
    for rule in facts.file.entries("rules")? {
        if rule.get("alternatives").map_or(Ok(false), Value::boolean)? {
            rows += &format!("({:?}, {:?}),\n", facts.id, rule.key);
        }
    }
    Ok(rows)
}

fn property_ids(facts: &Facts) -> Result<String> {
    let mut rows = String::new();
    for property in facts.file.entries("properties")? {
        let Some(id) = property.get("id") else { continue };
        let protocol = (!facts.is_shared).then_some(&facts.id);
        let text = format!("super::facts::r#{}::properties::{}", facts.id, constant_name(property));
        let id = id.string()?;
        rows += &format!("PropertyId {{ protocol: {protocol:?}, text: {text}, id: {id:?} }},\n");
    }
    Ok(rows)
}

fn rule_runs(facts: &Facts) -> Result<String> {
    let mut lines = String::new();
    for rule in facts.file.entries("rules")? {
        let mut words = vec![facts.id.as_str(), &rule.key, own_link(facts, rule.require("run")?)?];
        words.extend(rule.get("effect").map(line).transpose()?);
        lines += &(words.join(" ") + "\n");
    }
    Ok(lines)
}

fn story_keywords(id: &str, story: &Story) -> Result<String> {
    keywords(id, story.file.get("keywords"))
}

/// Returns the keywords of a protocol's sandbox and rules.
fn other_keywords(facts: &Facts) -> Result<String> {
    let sandbox = facts.file.get("search").and_then(|search| search.get("sandbox"));
    let mut lines = keywords(&format!("{}.sandbox", facts.id), sandbox)?;
    for rule in facts.file.entries("rules")? {
        lines += &keywords(&format!("{}:{}", facts.id, rule.key), rule.get("keywords"))?;
    }
    Ok(lines)
}

/// Returns a block in the format of `crates/search/src/keywords.rs`.
fn keywords(id: &str, text: Option<&Value>) -> Result<String> {
    let Some(text) = text else { return Ok(String::new()) };
    pair(text)?;
    let lines = ["en", "zh"].into_iter().filter_map(|lang| text.get(lang));
    let lines = lines.map(|words| Ok(format!("  {}\n", line(words)?)));
    Ok(format!("{id}\n{}", lines.collect::<Result<String>>()?))
}

/// Returns lines in the format of `crates/search/data/vocabulary.txt`.
fn synonyms(facts: &Facts) -> Result<String> {
    let Some(search) = facts.file.get("search") else { return Ok(String::new()) };
    search.allow(&["names", "synonyms", "sandbox"])?;
    let mut lines = String::new();
    for term in search.entries("synonyms")? {
        let spellings = term.list()?.iter().map(line).collect::<Result<Vec<_>>>()?;
        lines += &format!("{}: {}\n", term.key, spellings.join(", "));
    }
    Ok(lines)
}

fn line(value: &Value) -> Result<&str> {
    let text = value.string()?;
    if text.contains('\n') { Err(value.expected("a single line")) } else { Ok(text) }
}
