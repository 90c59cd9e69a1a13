//! The entries of the index: runs, tools and sections of the documentation.
//!
//! Each entry is a line of tab-separated columns: kind and id; address, context, title and summary,
//! each in English and Chinese; the ids of the stories that it lists; other text that is indexed
//! but never shown; and the sentences of a section, in English and Chinese.

use splitbrain_base::lang::{Lang, StaticText};

const SOURCES: [&str; 3] = [
    include_str!(concat!(env!("OUT_DIR"), "/stories.txt")),
    include_str!("../data/tools.txt"),
    include_str!(concat!(env!("OUT_DIR"), "/docs.txt")),
];
/// ASCII's unit separator, which the build script puts between the sentences of a section.
const SENTENCE_SEPARATOR: char = '\x1f';

/// A run, tool or section that a search can return.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Entry {
    /// A story's id, a section's page and anchor, or a tool's name.
    pub id: &'static str,
    pub kind: Kind,
    pub target: Target,
    /// The protocol of a story, or the page of a section. Tools have none.
    pub context: StaticText,
    pub title: StaticText,
    pub summary: StaticText,
    /// A factor of the score, so that of two equal matches the better starting point comes first.
    pub(crate) priority: f32,
    /// The ids of the stories that a section lists, separated by spaces.
    pub(crate) stories: &'static str,
    /// Text that is indexed but never shown, in both languages.
    pub(crate) text: &'static str,
    /// The sentences of a section, or the start of a glossary term's definition.
    pub(crate) body: StaticText,
    /// Whether it is a term of the glossary.
    pub(crate) is_definition: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Story,
    Challenge,
    Exercise,
    Sandbox,
    /// A run with a rule turned off, or one that the documentation links.
    Run,
    Tool,
    /// A page of the documentation, or a section of one.
    Docs,
    /// A frequently asked question in the documentation.
    Question,
}

/// Where an entry leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// The fragment of an address of the page.
    Page(&'static str),
    /// Page and anchor in the documentation of each language.
    Docs(StaticText),
    /// The dialog that opens a file.
    FilePicker,
}

impl Entry {
    pub(crate) fn is_in_docs(&self) -> bool {
        matches!(self.target, Target::Docs(_))
    }

    pub(crate) fn sentences(&self, lang: Lang) -> impl Iterator<Item = &'static str> {
        self.body.get(lang).split(SENTENCE_SEPARATOR)
    }
}

/// Returns all entries: the gallery's in its order, then the tools, then the documentation.
pub fn entries() -> Vec<Entry> {
    SOURCES.iter().flat_map(|source| source.lines()).filter_map(parse).collect()
}

fn parse(line: &'static str) -> Option<Entry> {
    let mut columns = line.split('\t');
    let mut column = || columns.next().unwrap_or_default();
    let name = column();
    let id = column();
    let [address, context, title, summary] = [(); 4].map(|()| StaticText::new(column(), column()));
    let page = Target::Page(address.en);
    let (kind, target, priority) = match name {
        "first" => (Kind::Story, page, 1.05),
        "path" => (Kind::Story, page, 1.0),
        "more" => (Kind::Story, page, 0.95),
        "challenge" => (Kind::Challenge, page, 0.8),
        "exercise" => (Kind::Exercise, page, 0.8),
        "sandbox" => (Kind::Sandbox, page, 0.9),
        "rule" => (Kind::Run, page, 0.9),
        "run" => (Kind::Run, page, 0.7),
        "tool" => (Kind::Tool, page, 1.0),
        "file" => (Kind::Tool, Target::FilePicker, 1.0),
        "chapter" => (Kind::Docs, Target::Docs(address), 0.85),
        "section" => (Kind::Docs, Target::Docs(address), 0.75),
        "term" => (Kind::Docs, Target::Docs(address), 0.7),
        "question" => (Kind::Question, Target::Docs(address), 0.92),
        _ => return None,
    };
    Some(Entry {
        id,
        kind,
        target,
        context,
        title,
        summary,
        priority,
        stories: column(),
        text: column(),
        body: StaticText::new(column(), column()),
        is_definition: name == "term",
    })
}
