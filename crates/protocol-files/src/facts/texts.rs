//! Compiles one file to the constants that a protocol's view shows. They are part of its chunk.

use super::{Facts, static_text, written_out};
use crate::stories::value::{Result, Value};
use crate::stories::{Folder, pair};

const LIVENESS_ONLY: &str = "liveness_only";
const AS_LIST: &str = "as_list";
const UNUSED_WITH: &str = "unused_with";

/// A table of named entries, which becomes a module of constants. An entry is either written out
/// or taken `from` another file.
struct Section {
    key: &'static str,
    item_type: &'static str,
    compile: fn(&Value) -> Result<String>,
    /// The keys that a protocol sets even if the entry is another file's.
    own_keys: &'static [&'static str],
}

const PROPERTIES: Section =
    Section { key: "properties", item_type: "PropertyText", compile: property, own_keys: &[] };
const CAVEATS: Section =
    Section { key: "caveats", item_type: "StaticText", compile: static_text, own_keys: &[] };
const PARAMS: Section =
    Section { key: "params", item_type: "ParamWords", compile: param, own_keys: &[UNUSED_WITH] };
const RULES: Section = Section {
    key: "rules",
    item_type: "ParamWords",
    compile: rule,
    own_keys: &["run", "effect", "keywords", UNUSED_WITH],
};

pub fn module(facts: &Facts, files: &[Facts], folders: &[Folder]) -> Result<String> {
    let mut code = if facts.is_shared { String::new() } else { name_and_topic(facts, folders)? };
    for section in [&PROPERTIES, &CAVEATS, &PARAMS, &RULES] {
        code += &section.module(facts, files)?;
    }
    code += &PROPERTIES.array(facts)?;
    code += &labels(facts)?;
    if !facts.is_shared {
        code += &cluster_function(facts)?;
    }
    Ok(format!("pub mod r#{} {{\nuse super::*;\n{code}}}\n", facts.id))
}

impl Section {
    fn module(&self, facts: &Facts, files: &[Facts]) -> Result<String> {
        let mut code = String::new();
        for entry in facts.file.entries(self.key)? {
            if !entry.key.starts_with(|c: char| c.is_ascii_alphabetic()) {
                return Err(entry.error(format!("{:?} must begin with a letter", entry.key)));
            }
            let value = match entry.get("from") {
                Some(from) => self.reference(entry, from, files)?,
                None => (self.compile)(entry)?,
            };
            code += &format!("pub const {}: {} = {value};\n", constant_name(entry), self.item_type);
        }
        if code.is_empty() {
            return Ok(code);
        }
        Ok(format!("pub mod {} {{\nuse super::*;\n{code}}}\n", self.key))
    }

    /// Returns the path of the entry of the same name in the shared file `from`.
    fn reference(&self, entry: &Value, from: &Value, files: &[Facts]) -> Result<String> {
        entry.allow(&[&["from"], self.own_keys].concat())?;
        written_out(entry, self.key, files)?;
        let id = from.string()?;
        Ok(format!("crate::facts::r#{id}::{}", self.path(entry)))
    }

    fn path(&self, entry: &Value) -> String {
        format!("{}::{}", self.key, constant_name(entry))
    }

    fn paths(&self, facts: &Facts) -> Result<Vec<String>> {
        Ok(facts.file.entries(self.key)?.into_iter().map(|entry| self.path(entry)).collect())
    }

    /// Returns an array of the entries.
    fn array(&self, facts: &Facts) -> Result<String> {
        let items = self.paths(facts)?;
        let name = self.key.to_uppercase();
        let array_type = format!("[{}; {}]", self.item_type, items.len());
        Ok(format!("pub const {name}: {array_type} = [{}];\n", items.join(", ")))
    }
}

fn constant_name(entry: &Value) -> String {
    entry.key.to_ascii_uppercase().replace(|c: char| !c.is_ascii_alphanumeric(), "_")
}

fn name_and_topic(facts: &Facts, folders: &[Folder]) -> Result<String> {
    let file = &facts.file;
    let name = static_text(file.require("name")?)?;
    let question = static_text(file.require("question")?)?;
    let answer = static_text(file.require("answer")?)?;
    let names = file.get("search").and_then(|search| search.get("names"));
    let names = names.map_or(Ok(vec![]), Value::strings)?;
    let path = facts.story_ids(file.get("path"), folders)?;
    Ok(format!(
        "pub const PROTOCOL: StaticText = {name};\n\
         pub const TOPIC: Topic = \
         Topic {{ question: {question}, answer: {answer}, names: &{names:?}, path: &{path:?} }};\n"
    ))
}

/// Compiles all that the file says about a run's `ClusterInfo`.
fn cluster_function(facts: &Facts) -> Result<String> {
    let file = &facts.file;
    let mut params = String::new();
    for section in [&PARAMS, &RULES] {
        for entry in file.entries(section.key)? {
            let (key, words, modes) = (&entry.key, section.path(entry), unused_with(entry, file)?);
            params += &format!("({key:?}, &{words}, &[{modes}]), ");
        }
    }

    let mut caveats = CAVEATS.paths(facts)?;
    if flag(file, "assumes_no_lies")? {
        caveats.push("NODES_ONLY_STOP".into());
    }
    let caveats = caveats.join(", ");

    let mut flags = String::new();
    for key in ["chooses_one_value", "chooses_entries", "preloads_data"] {
        flags += &format!("{key}: {}, ", flag(file, key)?);
    }
    Ok(format!(
        "/// Returns what `protocol.toml` says, for a protocol with these parameters.\n\
         pub fn cluster(specs: &[ParamSpec]) -> ClusterInfo {{ ClusterInfo {{ protocol: PROTOCOL, \
         params: param_texts(specs, &[{params}]), properties: PROPERTIES.to_vec(), \
         caveats: <[_]>::to_vec(&[{caveats}]), state_labels: STATE_LABELS, is_built_in: true, \
         {flags}\
         ..ClusterInfo::default() }} }}\n"
    ))
}

fn flag(table: &Value, key: &str) -> Result<bool> {
    table.get(key).map_or(Ok(false), Value::boolean)
}

/// Compiles the modes in which a setting has no effect.
fn unused_with(setting: &Value, file: &Value) -> Result<String> {
    let settings = [file.entries(PARAMS.key)?, file.entries(RULES.key)?].concat();
    let keys: Vec<&str> = settings.iter().map(|setting| setting.key.as_str()).collect();
    let mut code = String::new();
    for mode in setting.entries(UNUSED_WITH)? {
        if !keys.contains(&mode.key.as_str()) {
            return Err(mode.unknown("setting", &mode.key, &keys));
        }
        code += &format!("Mode {{ key: {:?}, values: &{:?} }}, ", mode.key, mode.strings()?);
    }
    Ok(code)
}

fn property(property: &Value) -> Result<String> {
    const KINDS: &[&str] = &["safety", "liveness"];
    property.allow(&["id", "kind", "noticed", "title", "meaning"])?;
    let name = &property.key;
    let id = property.require("id")?;
    if id.string()?.split(" — ").next() != Some(name.as_str()) {
        return Err(id.error(format!("the id must begin with \"{name} — \"")));
    }
    let kind = match property.get("kind") {
        Some(kind) if KINDS.contains(&kind.string()?) => kind.string()?,
        Some(kind) => return Err(kind.unknown("kind", kind.string()?, KINDS)),
        None => "safety",
    };
    let (title_en, title_zh) = pair(property.require("title")?)?;
    let (meaning_en, meaning_zh) = pair(property.require("meaning")?)?;
    let en = format!("{title_en} — {meaning_en}");
    let zh = format!("{title_zh} — {meaning_zh}");
    let (id, is_noticed) = (id.string()?, flag(property, "noticed")?);
    Ok(format!(
        "PropertyText {{ property: Property::{kind}({name:?}), \
         text: StaticText::new({en:?}, {zh:?}), id: {id:?}, is_noticed: {is_noticed} }}"
    ))
}

fn param(param: &Value) -> Result<String> {
    param.allow(&["title", "meaning", "values", UNUSED_WITH])?;
    param_words(param)
}

fn rule(rule: &Value) -> Result<String> {
    let rule = &rule.without_retired("alternatives")?;
    rule.allow(
        &[&["title", "meaning", "values", "keeps", LIVENESS_ONLY, AS_LIST], RULES.own_keys]
            .concat(),
    )?;
    param_words(rule)
}

fn param_words(param: &Value) -> Result<String> {
    let title = static_text(param.require("title")?)?;
    let meaning = static_text(param.require("meaning")?)?;
    let (values, keeps) = (values(param)?, param.get("keeps").map_or(Ok(vec![]), Value::strings)?);
    let (is_liveness_only, is_list) = (flag(param, LIVENESS_ONLY)?, flag(param, AS_LIST)?);
    Ok(format!(
        "ParamWords {{ title: {title}, meaning: {meaning}, values: {values}, keeps: &{keeps:?}, \
         is_liveness_only: {is_liveness_only}, is_list: {is_list} }}"
    ))
}

fn values(param: &Value) -> Result<String> {
    if let Some(values) = param.get("values")
        && let Ok(word) = values.string()
    {
        if word != "quorum" || param.get("keeps").is_some() {
            return Err(values.expected("a table, or \"quorum\" without `keeps`"));
        }
        return Ok("QUORUM_VALUES".to_string());
    }
    let values = param.entries("values")?;
    let keys: Vec<&str> = values.iter().map(|value| value.key.as_str()).collect();
    let keeps = param.get("keeps").map_or(Ok(vec![]), Value::strings)?;
    if let Some(unknown) = keeps.iter().find(|key| !keys.contains(key)) {
        return Err(param.require("keeps")?.unknown("value", unknown, &keys));
    }
    let mut code = String::new();
    for value in values {
        // A number or a formula reads the same in both languages.
        let (en, zh) = value.string().map(|text| (text, text)).or_else(|_| pair(value))?;
        if en.starts_with("on: ") {
            return Err(value.error("leave out \"on: \", and list the value in `keeps`"));
        }
        code += &format!("({:?}, StaticText::new({en:?}, {zh:?})), ", value.key);
    }
    Ok(format!("&[{code}]"))
}

fn labels(facts: &Facts) -> Result<String> {
    let mut code = String::new();
    for label in facts.file.entries("labels")? {
        code += &format!("StaticText::new({:?}, {:?}), ", label.key, label.string()?);
    }
    Ok(format!("pub const STATE_LABELS: &[StaticText] = &[{code}];\n"))
}
