//! The state of the history page: a file that is parsed incrementally and then checked, and the
//! part of it that is shown.

use std::cell::RefCell;
use std::ops::{Deref, Range};
use std::rc::Rc;

use splitbrain_base::lang::LocalizedText;
use splitbrain_import::history::read::{FileReader, Files, HISTORY_BYTES_MAX, Options, Outcomes};
use splitbrain_import::history::view::judging::Judging;
use splitbrain_import::history::view::levels::LevelStatus;
use splitbrain_import::history::view::lines::lines_of_file;
use splitbrain_import::history::view::proof::Proof;
use splitbrain_import::history::view::search::find;
use splitbrain_import::history::view::{Choices, ImportedHistory};
use splitbrain_import::interface::Interface;
use splitbrain_page::features::notices::problems::sentence;
use splitbrain_page::state::imported_file::ImportedFile;
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::Cmd;
use splitbrain_page::state::sharing::Copied;
use splitbrain_scenario::encoding::DecodedFile;

use crate::files::File;
use crate::imported_history::check::Check;
use crate::imported_history::examples::EXAMPLES;
use crate::imported_history::msg::HistoryMsg;
use crate::imported_history::search::next_of;
use crate::imported_history::strings as words;

/// The bytes parsed in one step, which takes a frame or two.
const BYTES_AT_ONCE: usize = 512 << 10;

pub struct Opened {
    /// The file's name. Empty before a file is opened, and for pasted text.
    pub name: String,
    pub files: Files,
    /// The same as JSON, which the tab keeps.
    content: Option<Rc<str>>,
    /// The text of each option's field, by option name. The next three fields are parsed from it.
    pub typed: Vec<(String, String)>,
    pub choices: Choices,
    pub options: Options,
    pub outcomes: Outcomes,
    pub stage: Stage,
    pub check: Check,
}

pub enum Stage {
    /// There is no history yet.
    Waiting,
    Reading(FileReader),
    Judging(Box<Judging>),
    Failed(LocalizedText),
    Shown(View),
}

/// A checked history. It compares by pointer, so that memoised views need not compare its contents.
#[derive(Clone)]
pub struct Judged(pub Rc<ImportedHistory>);

impl PartialEq for Judged {
    fn eq(&self, other: &Judged) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Deref for Judged {
    type Target = ImportedHistory;

    fn deref(&self) -> &ImportedHistory {
        &self.0
    }
}

/// A checked history, and the key, time window and operation that are shown.
#[derive(Clone, PartialEq)]
pub struct View {
    pub judged: Judged,
    /// The verdict at each consistency level; `None` while the weaker levels are being checked.
    pub levels: Option<Rc<Vec<LevelStatus>>>,
    /// Why levels are undecided.
    pub notes: Rc<Vec<LocalizedText>>,
    /// A hint at an option whose omission may explain the first violation.
    pub hint: Option<Rc<LocalizedText>>,
    /// The index of the selected key.
    pub key: usize,
    /// The index of the consistency level whose violation is shown; `None` shows the selected
    /// key's.
    pub level: Option<usize>,
    pub span: Range<u64>,
    pub operation: Option<usize>,
    /// The text in the search field.
    pub query: String,
}

impl View {
    pub fn new(judged: ImportedHistory) -> View {
        let levels = None;
        let notes = Rc::default();
        let span = judged.span();
        let hint = judged.status().proof().and_then(|proof| judged.hint(proof)).map(Rc::new);
        let judged = Judged(Rc::new(judged));
        let level = None;
        let operation = None;
        let query = String::new();
        let mut view = View { judged, levels, notes, hint, key: 0, level, span, operation, query };
        view.pick_key(0);
        view
    }

    /// Returns the proof of the selected level's violation, or else of the selected key's.
    pub fn proof(&self) -> Option<&Proof> {
        match (self.level, &self.levels) {
            (Some(level), Some(levels)) => levels.get(level)?.standing.proof(),
            _ => self.judged.keys.get(self.key)?.standing.proof(),
        }
    }

    /// The number of keys with a violation. These keys are sorted first.
    pub fn breaks(&self) -> usize {
        self.judged.keys.iter().take_while(|key| key.standing.proof().is_some()).count()
    }

    fn pick_key(&mut self, key: usize) {
        let Some(picked) = self.judged.0.keys.get(key) else { return };
        self.key = key;
        self.level = None;
        self.operation = picked.standing.proof().map(|proof| proof.operation);
        if let Some(close_up) = self.judged.close_up(picked) {
            self.span = close_up.span;
        } else if self.judged.0.history.operations.len() > UNZOOMED_OPERATIONS_MAX {
            // For a key without a violation, keep the user's window, or else show the start of the
            // history.
            let whole = self.judged.span();
            if self.span == whole {
                self.span = whole.start..whole.start + (whole.end - whole.start) / 20;
            }
        }
    }

    fn pick_level(&mut self, level: usize) {
        let Some(levels) = self.levels.clone() else { return };
        let Some(proof) = levels.get(level).and_then(|one| one.standing.proof()) else { return };
        let has_operation =
            |key: &usize| self.judged.keys[*key].operations.binary_search(&proof.operation).is_ok();
        self.key = (0..self.judged.keys.len()).find(has_operation).unwrap_or(self.key);
        self.level = Some(level);
        self.operation = Some(proof.operation);
        self.span = self.judged.span_around(proof);
    }

    /// Searches for a client, key or value, and selects the first matching operation.
    fn search(&mut self, text: String) {
        if let Some(found) = find(&self.judged, &text).first() {
            self.seek(next_of(&found.operations, None));
        }
        self.query = text;
    }

    /// Selects an operation, switching to its key and scrolling to it if necessary.
    fn seek(&mut self, operation: usize) {
        let has_it =
            |key: &usize| self.judged.keys[*key].operations.binary_search(&operation).is_ok();
        if !has_it(&self.key) {
            let key = (0..self.judged.keys.len()).find(has_it);
            self.key = key.unwrap_or(self.key);
            self.level = None;
        }
        self.operation = Some(operation);
        let at = self.judged.span_of(operation);
        let shown = &self.span;
        if at.start < shown.start || at.end > shown.end {
            self.show_around(&at, shown.end - shown.start);
        }
    }

    /// Zooms to the selected operation, so that it fills the middle third of the window.
    fn enlarge(&mut self) {
        if let Some(operation) = self.operation {
            let at = self.judged.span_of(operation);
            self.show_around(&at, 3 * (at.end - at.start).max(1));
        }
    }

    /// Sets the time window to `length`, centred on `part` and clamped to the history.
    fn show_around(&mut self, part: &Range<u64>, length: u64) {
        let whole = self.judged.span();
        let middle = part.start + (part.end - part.start) / 2;
        let length = length.clamp(1, (whole.end - whole.start).max(1));
        let start = middle.saturating_sub(length / 2).min(whole.end.saturating_sub(length));
        let start = start.max(whole.start);
        self.span = start..start + length;
    }

    fn step(&mut self, forward: bool, among: usize) {
        if among > 0 {
            let next = if forward { self.key + 1 } else { self.key + among - 1 };
            self.pick_key(if self.key < among { next % among } else { 0 });
        }
    }
}

/// A history of at most this many operations is shown without zooming in.
const UNZOOMED_OPERATIONS_MAX: usize = 60;

impl Opened {
    pub fn new(files: &[File]) -> Opened {
        let mut opened = Opened {
            name: String::new(),
            files: Files::default(),
            content: None,
            typed: Vec::new(),
            choices: Choices::default(),
            options: Options::default(),
            outcomes: Outcomes::default(),
            stage: Stage::Waiting,
            check: Check::new(),
        };
        if !files.is_empty() {
            opened.open(files);
        }
        opened
    }

    /// Opens what [`Opened::file`] has returned; `None` if it is damaged.
    pub fn of_kept(file: ImportedFile) -> Option<Opened> {
        let (name, typed) = serde_json::from_str(&file.settings).ok()?;
        let files = serde_json::from_str(&file.content).ok()?;
        let content = Some(file.content);
        let mut opened = Opened { name, files, content, typed, ..Opened::new(&[]) };
        opened.read_again();
        Some(opened)
    }

    fn open(&mut self, files: &[File]) {
        self.name = match files {
            [(name, _)] => name.to_string(),
            _ => format!("{} + {}", files[0].0, files.len() - 1),
        };
        self.typed.clear();
        match decode(files) {
            Ok(files) => {
                self.content = serde_json::to_string(&files).ok().map(Rc::from);
                self.files = files;
                self.read_again();
            }
            Err(why) => {
                self.content = None;
                self.files = Files::default();
                self.stage = Stage::Failed(why);
            }
        }
    }

    fn read_again(&mut self) {
        self.stage = match self.parse_options() {
            Ok(()) => Stage::Reading(
                FileReader::new(&self.files, &self.options)
                    .with_outcomes(&self.outcomes)
                    .with_interface(Interface::Page),
            ),
            Err(why) => Stage::Failed(why),
        };
        self.check = Check::new();
    }

    /// How much of the reading or of the check is done, in percent.
    pub fn progress(&self) -> usize {
        match &self.stage {
            Stage::Reading(reading) => {
                reading.bytes_read() / self.files.text().len().div_ceil(100).max(1)
            }
            _ => self.check.percent(),
        }
    }

    /// Reads a part of the file.
    fn step(&mut self) {
        let Stage::Reading(mut reading) = std::mem::replace(&mut self.stage, Stage::Waiting) else {
            return;
        };
        let next = match reading.read_on(self.files.text(), BYTES_AT_ONCE) {
            Ok(true) => Ok(Stage::Reading(reading)),
            Ok(false) => reading
                .finish(self.files.text())
                .and_then(|recording| Judging::of(recording, &self.choices))
                .map(|judging| Stage::Judging(Box::new(judging))),
            Err(error) => Err(error),
        };
        self.stage = next.unwrap_or_else(|error| Stage::Failed(self.files.message(&error)));
    }

    fn has_work(&self) -> bool {
        matches!(self.stage, Stage::Reading(_))
    }

    fn look(&mut self, look: impl FnOnce(&mut View)) {
        if let Stage::Shown(view) = &mut self.stage {
            look(view);
        }
    }

    /// Whether its history was pasted, so that no file has it.
    pub fn is_pasted(&self) -> bool {
        self.name.is_empty() && !matches!(self.stage, Stage::Waiting)
    }

    /// The history as its tab keeps it, once there is one.
    pub fn file(&self) -> Option<ImportedFile> {
        let settings = serde_json::to_string(&(&self.name, &self.typed)).ok()?;
        Some(ImportedFile { content: self.content.clone()?, settings })
    }

    /// Continues parsing and checking while `has_time` holds. Returns whether it has finished.
    pub fn work(&mut self, has_time: &dyn Fn() -> bool) -> bool {
        while self.has_work() {
            self.step();
            if self.has_work() && !has_time() {
                return false;
            }
        }
        true
    }

    pub fn update(&mut self, msg: HistoryMsg) -> Vec<Cmd> {
        match msg {
            HistoryMsg::ExampleOpened { example } => {
                if let Some(example) = EXAMPLES.get(example) {
                    self.open(&[(example.file, DecodedFile::of_text(example.text))]);
                }
            }
            HistoryMsg::OptionSet { name, value } => {
                self.set_option(name, value);
                self.read_again();
            }
            HistoryMsg::KeyPicked { key } => self.look(|view| view.pick_key(key)),
            HistoryMsg::KeyStepped { forward } => {
                self.look(|view| view.step(forward, view.judged.keys.len()));
            }
            HistoryMsg::BreakStepped { forward } => {
                self.look(|view| view.step(forward, view.breaks()));
            }
            HistoryMsg::CheckAwaited => return self.request_check(),
            HistoryMsg::CheckReplied { reply } => return self.check_replied(&reply),
            HistoryMsg::CheckCanceled => return self.end_check(),
            HistoryMsg::LevelPicked { level } => self.look(|view| view.pick_level(level)),
            HistoryMsg::SpanPicked { span } => self.look(|view| view.span = span),
            HistoryMsg::OperationPicked { operation } => {
                self.look(|view| view.operation = operation);
            }
            HistoryMsg::Searched { text } => self.look(|view| view.search(text)),
            HistoryMsg::OperationSought { operation } => self.look(|view| view.seek(operation)),
            HistoryMsg::OperationEnlarged => self.look(View::enlarge),
            HistoryMsg::ProofCopied => {
                let Stage::Shown(view) = &self.stage else { return Vec::new() };
                let Some(proof) = view.proof() else { return Vec::new() };
                let text = lines_of_file(self.files.text(), &view.judged, &proof.operations);
                return vec![Cmd::Copy { text, what: Copied::Test }];
            }
        }
        Vec::new()
    }
}

/// The texts of the files, within the size limit. Files of the same name are numbered, because
/// browsers don't reveal their folders.
fn decode(files: &[File]) -> Result<Files, LocalizedText> {
    if files.iter().map(|(_, file)| file.bytes.len()).sum::<usize>() > HISTORY_BYTES_MAX {
        return Err(words::too_long(HISTORY_BYTES_MAX >> 20));
    }
    let decoded = files.iter().zip(1..).map(|((name, file), number)| {
        let is_unique = files.iter().filter(|(other, _)| other == name).count() == 1;
        let name = if is_unique { name.to_string() } else { format!("{name} #{number}") };
        let text = file.valid_content().map_err(|error| sentence(&error.refusal(&name)))?;
        Ok((name, text.into_owned()))
    });
    Ok(Files::new(decoded.collect::<Result<Vec<_>, LocalizedText>>()?))
}

/// The open history. It is read between frames, while the model is only borrowed.
pub fn opened(model: &Model) -> Option<&RefCell<Opened>> {
    model.tool_states.get()
}
