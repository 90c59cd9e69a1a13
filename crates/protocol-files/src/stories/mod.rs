//! Reads a protocol's folder of stories and compiles it to the module that
//! `story_file::include_stories!` declares.

mod entry;
pub mod lessons;
mod phrase;
mod scenario;
mod topics;
pub mod value;

use std::fs;
use std::path::{Path, PathBuf};

pub(crate) use self::entry::{budget, note_texts, pair, question};
use self::topics::Topics;
use self::value::{Result, Value};

/// The file that lists a protocol's stories in the order of the page.
pub const INDEX: &str = "stories/index.toml";
/// The lists of an index. Each becomes a constant of the same name.
const LISTS: [&str; 4] = ["stories", "comparisons", "challenges", "course"];

pub struct Folder {
    pub protocol: String,
    pub stories: Vec<Story>,
    /// Only the protocol of scripts has topics.
    pub topics: Option<Topics>,
    path: PathBuf,
}

pub struct Story {
    /// The name of the file, which is the part of the id after the dot.
    pub name: String,
    pub file: Value,
    /// The names of the nodes: its own, or else those of the story that it extends or of the index.
    pub nodes: Option<Value>,
    list: String,
}

impl Folder {
    pub fn read(index_path: &Path) -> Result<Folder> {
        let index = Value::read(index_path)?;
        index.allow(&[&["protocol", "nodes", "topics"], &LISTS[..]].concat())?;
        let protocol = index.require("protocol")?;
        let protocol = id_part(protocol.string()?, protocol)?;
        let mut folder =
            Folder { protocol, stories: vec![], topics: None, path: index_path.with_file_name("") };
        let mut unlisted = paths_below(&folder.path)?;
        unlisted.retain(|it| it != index_path && it.extension().is_some_and(|it| it == "toml"));
        for list in LISTS.iter().filter_map(|list| index.get(list)) {
            for item in list.list()? {
                let path = folder.add(item, "", &index)?;
                unlisted.retain(|other| *other != path);
            }
        }
        if let Some(list) = index.get("topics") {
            let topics = Topics::read(list, &index, &mut folder)?;
            unlisted.retain(|path| !topics.paths.contains(path));
            folder.topics = Some(topics);
        }
        match unlisted.first() {
            Some(path) => Err(format!("{}:1: not listed in {INDEX}", path.display())),
            None => Ok(folder),
        }
    }

    /// Reads the story that an item of a list in `directory` names, and returns its path.
    fn add(&mut self, item: &Value, directory: &str, index: &Value) -> Result<PathBuf> {
        let listed = item.string()?;
        let name = id_part(listed.rsplit('/').next().unwrap_or(listed), item)?;
        if self.story(&name).is_some() {
            return Err(item.error(format!("two stories are named {name:?}")));
        }
        let path = self.path.join(directory).join(listed).with_extension("toml");
        if !path.is_file() {
            return Err(item.error(format!("there is no file {listed}.toml")));
        }
        let file = Value::read(&path)?;
        let inherited = match file.get("extends") {
            // Looking only backwards rules out cycles.
            Some(base) => match self.story(base.string()?) {
                Some(story) => story.nodes.as_ref(),
                None => return Err(base.expected("a story that comes earlier in the index")),
            },
            None => index.get("nodes"),
        };
        let nodes = file.get("nodes").or(inherited).cloned();
        self.stories.push(Story { name, file, nodes, list: item.key.clone() });
        Ok(path)
    }

    fn story(&self, name: &str) -> Option<&Story> {
        self.stories.iter().find(|story| story.name == name)
    }

    /// Returns the path of the script that `name` names.
    pub(crate) fn script_path(&self, name: &Value) -> Result<PathBuf> {
        entry::script_path(name, &self.path)
    }

    /// Returns the items of `listing::STORY_CUES` for these stories.
    pub fn cues(&self) -> Result<String> {
        let id = |story: &Story| format!("{}.{}", self.protocol, story.name);
        self.stories.iter().map(|story| entry::cues(&id(story), &story.file)).collect()
    }

    pub fn compile(&self) -> Result<String> {
        let [mut code, mut sources, mut sweeps] = [const { String::new() }; 3];
        for list in self.stories.chunk_by(|a, b| a.list == b.list) {
            let mut entries = String::new();
            for story in list {
                let id = format!("{}.{}", self.protocol, story.name);
                code += &entry::functions(&id, story, &self.path)?;
                entries += &entry::entry(&id, story)?;
                if let Some(source) = story.file.get("source") {
                    sources += &entry::source(&id, source)?;
                }
                if let Some(sweep) = story.file.get("sweep") {
                    sweeps += &entry::sweep(&id, sweep)?;
                }
            }
            code += &constant(&list[0].list.to_uppercase(), "Entry", &entries);
        }
        if let Some(topics) = &self.topics {
            code += &topics.compile(self)?;
        }
        code += &constant("SOURCES", "Source", &sources);
        Ok(code + &constant("EXPERIMENTS", "ExperimentStory", &sweeps))
    }
}

/// Returns all stories with their ids.
pub(crate) fn with_ids(folders: &[Folder]) -> impl Iterator<Item = (String, &Story)> {
    folders.iter().flat_map(|folder| {
        folder.stories.iter().map(|story| (format!("{}.{}", folder.protocol, story.name), story))
    })
}

fn constant(name: &str, item_type: &str, items: &str) -> String {
    format!("pub const {name}: &[gallery::{item_type}] = &[\n{items}];\n")
}

fn id_part(name: &str, at: &Value) -> Result<String> {
    if name.is_empty() || !name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit()) {
        return Err(at.error(format!("{name:?} must consist of lower-case letters and digits")));
    }
    Ok(name.to_string())
}

/// Returns all files and folders below this one, except hidden ones such as an editor's.
pub fn paths_below(folder: &Path) -> Result<Vec<PathBuf>> {
    let failed = |error| format!("{}: {error}", folder.display());
    let mut paths = Vec::new();
    for entry in fs::read_dir(folder).map_err(failed)? {
        let entry = entry.map_err(failed)?;
        if entry.file_name().to_string_lossy().starts_with('.') {
            continue;
        }
        if entry.path().is_dir() {
            paths.extend(paths_below(&entry.path())?);
        }
        paths.push(entry.path());
    }
    Ok(paths)
}
