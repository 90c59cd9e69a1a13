//! Reads the forms of Mermaid's sequence diagrams that are in common use, and refuses the others
//! with their line. `tests/browser/tests/mermaid.mjs` compares it with Mermaid's own parser.

mod arrow;
mod colour;
mod problem;
mod text;

use splitbrain_scenario::link::compressed::UNPACKED_BYTES_MAX;
use splitbrain_scenario::text::Diagnostic;

use crate::detect::{self, SEQUENCE};
use crate::diagram::{
    Arrow, Branch, Diagram, Keyword, Kind, Note, Participant, ParticipantBox, Side, Statement,
};
use crate::parser::arrow::{WrittenArrow, is_id};
use crate::parser::problem::Problem;
pub(crate) use crate::parser::text::strip_word;
use crate::parser::text::{Source, label};

/// The longest text is the longest that a link holds.
const BYTES_MAX: usize = UNPACKED_BYTES_MAX;
const LABEL_BYTES_MAX: usize = 10_000;
const PARTICIPANTS_MAX: usize = 256;
const STATEMENTS_MAX: usize = 10_000;
const DEPTH_MAX: usize = 16;

const BLOCKS: [Keyword; 6] =
    [Keyword::Alt, Keyword::Opt, Keyword::Loop, Keyword::Par, Keyword::Break, Keyword::Rect];
const UNSUPPORTED: &str =
    "critical option par_over link links properties details accTitle accDescr";

#[derive(Clone, Debug, PartialEq)]
pub struct Parsed {
    /// All of the diagram, or what comes before the error. It has at least one participant, and all
    /// its blocks are closed.
    pub diagram: Diagram,
    pub error: Option<Diagnostic>,
    /// The statements that were read, without comments, directives and other front matter.
    pub bare_text: String,
}

pub fn parse(text: &str) -> Parsed {
    let mut parser = Parser::default();
    let error = parser.read(text).err();

    // What comes before an error is drawn too.
    let line = parser.line;
    let Parser { mut diagram, open, bare_text, .. } = parser;
    diagram.statements.extend(open.iter().map(|_| Statement { line, kind: Kind::End }));
    if diagram.participants.is_empty() {
        diagram.participants.push(Participant::default());
    }
    Parsed { diagram, error, bare_text }
}

#[derive(Default)]
struct Parser<'a> {
    diagram: Diagram,
    bare_text: String,
    line: u32,
    /// The blocks that have not ended, each with its first line.
    open: Vec<(Keyword, Source<'a>)>,
    open_box: Option<OpenBox<'a>>,
    /// The number of open activations of each participant.
    activations: Vec<usize>,
    numbering: Numbering,
}

struct OpenBox<'a> {
    source: Source<'a>,
    label: String,
    lanes: Vec<usize>,
}

/// As in Mermaid, arrows are counted even while their numbers are not shown.
struct Numbering {
    next: u64,
    step: u64,
    is_shown: bool,
}

impl Default for Numbering {
    fn default() -> Numbering {
        Numbering { next: 1, step: 1, is_shown: false }
    }
}

fn refusal(source: &Source, problem: Problem) -> Diagnostic {
    let (line, span) = (source.line, source.span.clone());
    Diagnostic { line, span, message: problem.message(), replacement: None }
}

impl<'a> Parser<'a> {
    fn read(&mut self, text: &'a str) -> Result<(), Diagnostic> {
        let start = detect::header_start(text);
        let first_line = text[start..].lines().next().unwrap_or_default();
        let line = 1 + text[..start].matches('\n').count() as u32;
        let span = start..start + first_line.len();
        let header = Source { text: first_line, line, span, follows_semicolon: false };
        if !detect::is_sequence(text) || !first_line.starts_with(SEQUENCE) {
            let problem = detect::other_kind(text).map_or(Problem::NoHeader, Problem::OtherKind);
            return Err(refusal(&header, problem));
        }
        if text.len() > BYTES_MAX {
            return Err(refusal(&header, Problem::TooLong));
        }

        self.front_matter(&text[detect::front_matter(text)]);
        self.bare_text += SEQUENCE;
        for source in text::statements(text, start + SEQUENCE.len()) {
            self.line = source.line;
            self.statement(&source).map_err(|problem| match problem {
                Problem::Unknown if source.follows_semicolon => {
                    refusal(&source, Problem::AfterSemicolon)
                }
                problem => refusal(&source, problem),
            })?;
        }

        let unclosed = self.open.last().map(|(_, source)| source);
        if let Some(source) = self.open_box.as_ref().map(|it| &it.source).or(unclosed) {
            return Err(refusal(source, Problem::Unclosed));
        }
        if self.diagram.participants.is_empty() {
            return Err(refusal(&header, Problem::NoParticipants));
        }
        Ok(())
    }

    /// Reads the title. All else in it is configuration, such as a theme.
    fn front_matter(&mut self, yaml: &str) {
        let indent = |line: &str| line.len() - line.trim_start().len();
        let top = yaml.lines().last().map_or(0, indent);
        let mut keys = yaml.lines().filter(|line| indent(line) <= top);
        let Some(title) = keys.find_map(|line| line.trim().strip_prefix("title:")) else { return };

        let title = title.trim();
        let unquoted = |quote: char| title.strip_circumfix(quote, quote);
        self.diagram.title = label(unquoted('"').or_else(|| unquoted('\'')).unwrap_or(title));
        self.bare_text = format!("---\ntitle: {title}\n---\n");
    }

    fn statement(&mut self, source: &Source<'a>) -> Result<(), Problem<'a>> {
        if source.text.len() > LABEL_BYTES_MAX {
            return Err(Problem::LongStatement);
        }
        if self.diagram.statements.len() >= STATEMENTS_MAX {
            return Err(Problem::ManyStatements);
        }

        let is_in_word = |it: char| it.is_ascii_alphanumeric() || it == '_';
        let rest = source.text.trim_start_matches(is_in_word);
        let word = &source.text[..source.text.len() - rest.len()];
        // An id such as `end-user` only begins like a keyword.
        let keyword = if rest.starts_with('-') { String::new() } else { word.to_lowercase() };
        let rest = rest.trim_start();
        if self.open_box.is_some() && !["participant", "actor", "end"].contains(&&*keyword) {
            return Err(Problem::InBox);
        }

        // Only a statement without a label can be followed by `%%`.
        let bare = rest.split("%%").next().unwrap_or_default().trim_end();
        let mut kept = source.text;
        if matches!(&*keyword, "end" | "autonumber" | "activate" | "deactivate" | "destroy") {
            kept = kept.split("%%").next().unwrap_or_default();
        }
        match &*keyword {
            "participant" | "actor" => _ = self.declare(source.text)?,
            "create" => self.declare(rest).map(|lane| self.push(Kind::Create(lane)))?,
            "destroy" => self.lane(bare).map(|lane| self.push(Kind::Destroy(lane)))?,
            "activate" => self.activate(bare)?,
            "deactivate" => self.deactivate(bare)?,
            "autonumber" => self.number(bare)?,
            "title" => self.diagram.title = label(rest.trim_prefix(':')),
            "note" => self.note(rest)?,
            "box" => {
                let label = label(colour::without_colour(rest));
                self.open_box = Some(OpenBox { source: source.clone(), label, lanes: Vec::new() });
            }
            "else" => self.divide(Keyword::Else, Keyword::Alt, rest)?,
            "and" => self.divide(Keyword::And, Keyword::Par, rest)?,
            "end" if bare.is_empty() => self.end()?,
            _ if UNSUPPORTED.split(' ').any(|it| it.eq_ignore_ascii_case(&keyword)) => {
                return Err(Problem::Unsupported(word));
            }
            _ => match BLOCKS.into_iter().find(|block| block.name() == keyword) {
                Some(block) => self.begin(block, rest, source)?,
                None => self.arrow(arrow::read(source.text).ok_or(Problem::Unknown)?)?,
            },
        }
        self.bare_text.extend(["\n", kept]);
        Ok(())
    }

    fn push(&mut self, kind: Kind) {
        self.diagram.statements.push(Statement { line: self.line, kind });
    }

    /// The index of a participant. One that is not declared gets the next lane.
    fn lane(&mut self, id: &str) -> Result<usize, Problem<'a>> {
        let participants = &mut self.diagram.participants;
        if let Some(lane) = participants.iter().position(|known| known.id == id) {
            return Ok(lane);
        }
        if !is_id(id) {
            return Err(Problem::BadId);
        }
        if participants.len() == PARTICIPANTS_MAX {
            return Err(Problem::ManyParticipants);
        }
        participants.push(Participant { id: id.to_string(), name: label(id), is_actor: false });
        self.activations.push(0);
        Ok(participants.len() - 1)
    }

    /// Reads `participant ID as NAME` or `actor ID`.
    fn declare(&mut self, text: &str) -> Result<usize, Problem<'a>> {
        let actor = strip_word(text, "actor");
        let rest = actor.or_else(|| strip_word(text, "participant")).ok_or(Problem::Unknown)?;
        let (id, alias) = match rest.to_ascii_lowercase().replace('\t', " ").find(" as ") {
            Some(at) => (rest[..at].trim(), Some(&rest[at + " as ".len()..])),
            None => (rest.trim(), None),
        };
        if id.contains("@{") {
            return Err(Problem::Unsupported("@{ … }"));
        }

        let lane = self.lane(id)?;
        let participant = &mut self.diagram.participants[lane];
        participant.is_actor = actor.is_some();
        if let Some(alias) = alias {
            participant.name = label(alias);
        }
        if let Some(open) = &mut self.open_box {
            open.lanes.push(lane);
        }
        Ok(lane)
    }

    fn arrow(&mut self, written: WrittenArrow<'a>) -> Result<(), Problem<'a>> {
        let WrittenArrow { head, is_dashed, .. } = written;
        let label = label(written.label.ok_or(Problem::NoLabel)?);
        let (from, to) = (self.lane(written.from)?, self.lane(written.to)?);

        let number = self.numbering.is_shown.then_some(self.numbering.next);
        self.numbering.next += self.numbering.step;
        self.push(Kind::Arrow(Arrow { from, to, label, head, is_dashed, number }));

        match written.activation {
            Some('+') => self.activate(written.to),
            Some(_) => self.deactivate(written.from),
            None => Ok(()),
        }
    }

    fn activate(&mut self, id: &str) -> Result<(), Problem<'a>> {
        let lane = self.lane(id)?;
        self.activations[lane] += 1;
        self.push(Kind::Activate(lane));
        Ok(())
    }

    fn deactivate(&mut self, id: &'a str) -> Result<(), Problem<'a>> {
        let lane = self.lane(id)?;
        let open = &mut self.activations[lane];
        *open = open.checked_sub(1).ok_or(Problem::Inactive(id))?;
        self.push(Kind::Deactivate(lane));
        Ok(())
    }

    fn number(&mut self, arguments: &str) -> Result<(), Problem<'a>> {
        let numbering = &mut self.numbering;
        numbering.is_shown = !arguments.eq_ignore_ascii_case("off");
        if !numbering.is_shown {
            return Ok(());
        }
        let numbers = arguments.split_whitespace().map(|it| it.parse::<u32>().ok().map(u64::from));
        match numbers.collect::<Option<Vec<u64>>>().as_deref() {
            Some([]) => {}
            Some(&[next]) => *numbering = Numbering { next, step: 1, is_shown: true },
            Some(&[next, step]) => *numbering = Numbering { next, step, is_shown: true },
            _ => return Err(Problem::BadNumbering),
        }
        Ok(())
    }

    fn note(&mut self, rest: &str) -> Result<(), Problem<'a>> {
        let (place, text) = rest.split_once(':').ok_or(Problem::BadNote)?;
        let sides = [("over", Side::Over), ("left of", Side::Left), ("right of", Side::Right)];
        let found = sides.iter().find_map(|(word, side)| Some((*side, strip_word(place, word)?)));
        let (side, ids) = found.ok_or(Problem::BadNote)?;
        let (first, last) = match ids.split_once(',') {
            None => (ids, ids),
            Some((first, last)) if side == Side::Over && !last.contains(',') => (first, last),
            Some(_) => return Err(Problem::BadNote),
        };

        let (first, last) = (self.lane(first.trim())?, self.lane(last.trim())?);
        let lanes = first.min(last)..=first.max(last);
        self.push(Kind::Note(Note { lanes, side, text: label(text) }));
        Ok(())
    }

    fn begin(
        &mut self,
        keyword: Keyword,
        rest: &str,
        source: &Source<'a>,
    ) -> Result<(), Problem<'a>> {
        if self.open.len() == DEPTH_MAX {
            return Err(Problem::TooDeep);
        }
        // `rect` takes a colour, and no label.
        let label = if keyword == Keyword::Rect { String::new() } else { label(rest) };
        self.open.push((keyword, source.clone()));
        self.push(Kind::Open(Branch { keyword, label }));
        Ok(())
    }

    fn divide(&mut self, keyword: Keyword, block: Keyword, rest: &str) -> Result<(), Problem<'a>> {
        if self.open.last().is_none_or(|(open, _)| *open != block) {
            return Err(Problem::Misplaced(keyword.name(), block.name()));
        }
        self.push(Kind::Divide(Branch { keyword, label: label(rest) }));
        Ok(())
    }

    fn end(&mut self) -> Result<(), Problem<'a>> {
        let Some(OpenBox { label, lanes, .. }) = self.open_box.take() else {
            self.open.pop().ok_or(Problem::NothingToEnd)?;
            self.push(Kind::End);
            return Ok(());
        };
        if let Some((first, last)) = lanes.iter().min().zip(lanes.iter().max()) {
            self.diagram.boxes.push(ParticipantBox { label, lanes: *first..=*last });
        }
        Ok(())
    }
}
