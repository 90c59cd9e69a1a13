//! The state of the page of imported histories: a file that is read and judged in steps, and what
//! of it is looked at.

use std::ops::{Deref, Range};
use std::rc::Rc;

use splitbrain_base::lang::LocalizedText;
use splitbrain_import::history::read::{Form, HISTORY_BYTES_MAX, Reading};
use splitbrain_import::history::view::judging::Judging;
use splitbrain_import::history::view::levels::LevelStatus;
use splitbrain_import::history::view::lines::lines_of_file;
use splitbrain_import::history::view::model::Model as Object;
use splitbrain_import::history::view::proof::Proof;
use splitbrain_import::history::view::request;
use splitbrain_import::history::view::search::find;
use splitbrain_import::history::view::{Choices, ImportedHistory};

use crate::imported_history::examples::EXAMPLES;
use crate::imported_history::search::next_of;
use crate::imported_history::strings as words;
use crate::imported_history::{HistoryMsg, HistoryPage};
use crate::msg::Cmd;
use crate::sharing::Copied;

/// So much is read in a step, which takes about as long as a frame or two.
const BYTES_AT_ONCE: usize = 512 << 10;

/// The levels of a history with more operations are judged in a worker.
pub const OPERATIONS_MAX: usize = 4_000;

pub struct Opened {
    /// Empty until a file is opened. Pasted text has no name.
    pub name: String,
    pub text: Rc<str>,
    pub choices: Choices,
    pub stage: Stage,
    /// No worker can judge, so the page has to.
    is_alone: bool,
}

pub enum Stage {
    /// There is no history yet.
    Waiting,
    Reading(Reading),
    Judging(Box<Judging>),
    Failed(LocalizedText),
    Shown(View),
}

/// A judged history, equal to itself only.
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

/// What of a judged history is looked at.
#[derive(Clone, PartialEq)]
pub struct View {
    pub judged: Judged,
    /// The verdicts at all levels; `None` while the weaker ones are judged.
    pub levels: Option<Rc<Vec<LevelStatus>>>,
    /// The place of the key.
    pub key: usize,
    /// The level whose break is explained, if not that of the key.
    pub level: Option<usize>,
    pub span: Range<u64>,
    pub operation: Option<usize>,
    /// What was searched for.
    pub query: String,
}

impl View {
    fn new(judged: ImportedHistory) -> View {
        let levels = (!judged.levels.is_empty()).then(|| Rc::new(judged.levels.clone()));
        let span = judged.span();
        let judged = Judged(Rc::new(judged));
        let (level, operation, query) = (None, None, String::new());
        let mut view = View { judged, levels, key: 0, level, span, operation, query };
        view.pick_key(0);
        view
    }

    /// Why an answer has no explanation, if one of this key has none.
    pub fn proof(&self) -> Option<&Proof> {
        match (self.level, &self.levels) {
            (Some(level), Some(levels)) => levels.get(level)?.standing.proof(),
            _ => self.judged.keys.get(self.key)?.standing.proof(),
        }
    }

    /// The places of the keys with an answer that no order explains: the first ones.
    pub fn breaks(&self) -> usize {
        self.judged.keys.iter().take_while(|key| key.standing.proof().is_some()).count()
    }

    fn pick_key(&mut self, key: usize) {
        let Some(picked) = self.judged.0.keys.get(key) else { return };
        (self.key, self.level) = (key, None);
        self.operation = picked.standing.proof().map(|proof| proof.operation);
        if let Some(close_up) = self.judged.close_up(picked) {
            self.span = close_up.span;
        } else if self.judged.0.history.operations.len() > FEW {
            // What holds is looked at where the reader was, or at its beginning.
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
        (self.level, self.operation) = (Some(level), Some(proof.operation));
        self.span = self.judged.span_around(proof);
    }

    /// Looks for a name, and goes to the first operation that has it.
    fn search(&mut self, text: String) {
        if let Some(found) = find(&self.judged, &text).first() {
            self.seek(next_of(&found.operations, None));
        }
        self.query = text;
    }

    /// Picks an operation and moves to it in time, if it is not in view.
    fn seek(&mut self, operation: usize) {
        let has_it =
            |key: &usize| self.judged.keys[*key].operations.binary_search(&operation).is_ok();
        if !has_it(&self.key) {
            let key = (0..self.judged.keys.len()).find(has_it);
            (self.key, self.level) = (key.unwrap_or(self.key), None);
        }
        self.operation = Some(operation);
        let (at, shown) = (self.judged.span_of(operation), &self.span);
        if at.start < shown.start || at.end > shown.end {
            self.show_around(&at, shown.end - shown.start);
        }
    }

    /// Shows the picked operation with as much again on both sides.
    fn enlarge(&mut self) {
        if let Some(operation) = self.operation {
            let at = self.judged.span_of(operation);
            self.show_around(&at, 3 * (at.end - at.start).max(1));
        }
    }

    /// Shows so much of the time, with this part in its middle.
    fn show_around(&mut self, part: &Range<u64>, length: u64) {
        let (whole, middle) = (self.judged.span(), part.start + (part.end - part.start) / 2);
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

/// A history with so many operations is shown whole.
const FEW: usize = 60;

impl Opened {
    pub fn new(file: Option<(&str, &[u8])>) -> Opened {
        let mut opened = Opened {
            name: String::new(),
            text: "".into(),
            choices: Choices::default(),
            stage: Stage::Waiting,
            is_alone: false,
        };
        if let Some((name, bytes)) = file {
            opened.open(name, &String::from_utf8_lossy(bytes));
            if bytes.len() > HISTORY_BYTES_MAX {
                opened.stage = Stage::Failed(words::too_long(HISTORY_BYTES_MAX >> 20));
            }
        }
        opened
    }

    fn open(&mut self, name: &str, text: &str) {
        (self.name, self.text) = (name.to_string(), text.into());
        self.choices = Choices::default();
        self.read_again();
    }

    fn read_again(&mut self) {
        self.stage = Stage::Reading(Reading::new(&self.text));
    }

    /// How much is done, in percent.
    pub fn progress(&self) -> usize {
        match &self.stage {
            Stage::Reading(reading) => reading.bytes_read() * 80 / self.text.len().max(1),
            Stage::Judging(judging) => {
                80 + judging.operations_judged() * 20 / judging.operations().max(1)
            }
            _ => 100,
        }
    }

    /// Does a part of the work. Returns whether there is more.
    fn step(&mut self) -> bool {
        let stage = std::mem::replace(&mut self.stage, Stage::Waiting);
        let next = match stage {
            Stage::Reading(mut reading) => match reading.read_on(&self.text, None, BYTES_AT_ONCE) {
                Ok(true) => Ok(Stage::Reading(reading)),
                Ok(false) => reading
                    .history(&self.text)
                    .and_then(|history| Judging::new(history, &self.choices))
                    .map(|judging| Stage::Judging(Box::new(judging))),
                Err(error) => Err(error),
            },
            Stage::Judging(mut judging) => Ok(match judging.judge_next_key() {
                true => Stage::Judging(judging),
                false if judging.operations() == 0 => Stage::Failed(words::no_operations()),
                false => Stage::Shown(View::new(judging.finish())),
            }),
            Stage::Shown(mut view) => {
                let levels = view.judged.judge_levels(&self.choices);
                view.levels.get_or_insert_with(|| Rc::new(levels));
                Ok(Stage::Shown(view))
            }
            stage => Ok(stage),
        };
        self.stage = next.unwrap_or_else(|error| Stage::Failed(error.message()));
        self.has_work()
    }

    fn has_work(&self) -> bool {
        match &self.stage {
            Stage::Reading(_) | Stage::Judging(_) => true,
            Stage::Shown(view) => view.levels.is_none() && !self.needs_worker(view),
            Stage::Waiting | Stage::Failed(_) => false,
        }
    }

    fn needs_worker(&self, view: &View) -> bool {
        !self.is_alone && view.judged.history.operations.len() > OPERATIONS_MAX
    }

    fn look(&mut self, look: impl FnOnce(&mut View)) {
        if let Stage::Shown(view) = &mut self.stage {
            look(view);
        }
    }
}

impl HistoryPage for Opened {
    fn work(&mut self, has_time: &dyn Fn() -> bool) -> bool {
        while self.has_work() {
            let was_shown = matches!(self.stage, Stage::Shown(_));
            let has_more = self.step();
            // The verdict is shown before the weaker levels are judged.
            let is_new = !was_shown && matches!(self.stage, Stage::Shown(_));
            if has_more && (is_new || !has_time()) {
                return false;
            }
        }
        true
    }

    fn update(&mut self, msg: HistoryMsg) -> Vec<Cmd> {
        match msg {
            HistoryMsg::ExampleOpened { example } => {
                if let Some(example) = EXAMPLES.get(example) {
                    self.open(example.file, example.text);
                }
            }
            HistoryMsg::ModelPicked { name } => {
                self.choices.model = Object::ALL.into_iter().find(|model| model.name() == name);
                self.read_again();
            }
            HistoryMsg::InitialWritten { text } => {
                if let Ok(initial) = Form::parse(if text.is_empty() { "nil" } else { &text }) {
                    self.choices.initial = initial;
                    self.read_again();
                }
            }
            HistoryMsg::KeyPicked { key } => self.look(|view| view.pick_key(key)),
            HistoryMsg::KeyStepped { forward } => {
                self.look(|view| view.step(forward, view.judged.keys.len()));
            }
            HistoryMsg::BreakStepped { forward } => {
                self.look(|view| view.step(forward, view.breaks()));
            }
            HistoryMsg::LevelsAwaited => {
                let request = request::request(&self.text, &self.choices);
                return vec![Cmd::JudgeLevels { request }];
            }
            HistoryMsg::LevelsJudged { reply } => {
                let heading = request::heading(&self.text, &self.choices);
                match request::levels(&reply, &heading) {
                    Some(levels) => self.look(|view| view.levels = Some(Rc::new(levels))),
                    None => self.is_alone |= reply.is_empty(),
                }
            }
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
                let text = lines_of_file(&self.text, &view.judged, &proof.operations);
                return vec![Cmd::Copy { text, what: Copied::Test }];
            }
        }
        Vec::new()
    }
}
