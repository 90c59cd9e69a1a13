//! How a trace was read: what was assumed, and what the user should know about the result.

use std::cell::RefCell;
use std::collections::BTreeMap;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;

use crate::interface::Interface;
use crate::trace::read::options::{NONE, Options, Setting};
use crate::trace::read::problem::{Problem, TraceError, shorten};
use crate::trace::read::trace::{FileStart, Trace, place};

/// The most alternatives that are offered for a setting.
const CHOICES_MAX: usize = 100;

/// A trace, and how it was read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    pub trace: Trace,
    pub report: Report,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// The value of each setting that applied, in the order of [`Setting::ALL`].
    pub assumptions: Vec<Assumption>,
    /// What was left out, moved or inferred, in addition to [`Trace::left_out`].
    pub notes: Vec<Note>,
    /// The time of each event since the first, in ns. Empty if the axis counts steps.
    pub times_ns: Vec<u64>,
    /// The kinds of a counterexample's messages, by the numbers of the events at their ends.
    pub(crate) kinds: BTreeMap<(u32, u32), String>,
    /// The lanes of a counterexample that hold only variables which never change.
    pub(crate) constant_lanes: Vec<usize>,
}

/// The value that a setting had.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assumption {
    pub setting: Setting,
    /// The value, spelled as an override would be.
    pub value: String,
    /// Values that the user could choose instead.
    pub choices: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// A stable name for programs, such as `unmatched_sends`.
    pub kind: &'static str,
    /// The number of things that the note is about.
    pub count: usize,
    /// One or more full sentences.
    pub text: LocalizedText,
    /// The text for the page, if `text` names a flag.
    pub(crate) in_page: Option<LocalizedText>,
}

impl Note {
    pub fn text_for(&self, interface: Interface) -> &LocalizedText {
        match (interface, &self.in_page) {
            (Interface::Page, Some(text)) => text,
            _ => &self.text,
        }
    }
}

impl Assumption {
    /// Whether the summary lists this assumption. It omits settings that are `none`, except host
    /// and time.
    pub fn is_notable(&self) -> bool {
        self.value != NONE || matches!(self.setting, Setting::Host | Setting::Time)
    }
}

impl Report {
    pub fn value(&self, setting: Setting) -> Option<&str> {
        let found = self.assumptions.iter().find(|assumed| assumed.setting == setting);
        found.map(|assumed| assumed.value.as_str())
    }

    /// The assumptions in one line, such as `format=json-lines host=node time=ts`.
    pub fn summary(&self) -> String {
        let notable = self.assumptions.iter().filter(|assumed| assumed.is_notable());
        let notable = notable
            .map(|assumed| format!("{}={}", assumed.setting.name(), assumed.value.escape_debug()));
        notable.collect::<Vec<_>>().join(" ")
    }

    /// The lanes to draw unless the user chooses others: all but those of constant variables.
    pub fn usual_lanes(&self, trace: &Trace) -> Vec<String> {
        let hosts = trace.hosts.iter().enumerate();
        let changing = hosts.filter(|(lane, _)| !self.constant_lanes.contains(lane));
        changing.map(|(_, host)| host.clone()).collect()
    }

    /// Adapts the report on one execution to `both`, which has the `other` below its own lanes.
    pub(crate) fn beside(mut self, other: &Reading, both: &Trace) -> Report {
        let lanes = both.hosts.len() - other.trace.hosts.len();
        let (own, others): (Vec<u32>, Vec<u32>) = (0..both.events.len() as u32)
            .partition(|number| usize::from(both.events[*number as usize].host) < lanes);
        let mut kinds = BTreeMap::new();
        for (report, numbers) in [(&self, own), (&other.report, others)] {
            for ((from, to), kind) in &report.kinds {
                kinds.insert((numbers[*from as usize], numbers[*to as usize]), kind.clone());
            }
        }
        self.constant_lanes.extend(other.report.constant_lanes.iter().map(|lane| lanes + lane));
        Report { kinds, times_ns: Vec::new(), ..self }
    }

    /// Everything to tell the user about a trace, apart from the assumptions.
    pub fn warnings(&self, trace: &Trace) -> Vec<Note> {
        trace.left_out.notes(&trace.files).chain(self.notes.iter().cloned()).collect()
    }
}

/// Gives a reader the user's overrides, and collects its report.
#[derive(Debug)]
pub struct Reporter<'a> {
    options: &'a Options,
    pub files: Vec<FileStart>,
    report: RefCell<Report>,
}

impl<'a> Reporter<'a> {
    pub fn new(options: &'a Options, files: &[FileStart]) -> Reporter<'a> {
        Reporter { options, files: files.to_vec(), report: RefCell::default() }
    }

    /// The user's override. A reader that honors it also calls [`Reporter::assume`].
    pub fn given(&self, setting: Setting) -> Option<&'a str> {
        self.options.get(setting)
    }

    /// The user's override, which must be one of `choices`.
    pub(crate) fn given_among<T: AsRef<str>>(
        &self,
        setting: Setting,
        choices: &[T],
    ) -> Result<Option<&'a str>, TraceError> {
        match self.given(setting) {
            Some(value) if choices.iter().all(|choice| choice.as_ref() != value) => {
                Err(unknown_value(setting, value, choices))
            }
            given => Ok(given),
        }
    }

    /// Records the value of a setting, whether it was given or detected.
    pub fn assume<T: AsRef<str>>(&self, setting: Setting, value: &str, choices: &[T]) {
        let choices =
            choices.iter().take(CHOICES_MAX).map(|choice| choice.as_ref().to_string()).collect();
        let assumptions = &mut self.report.borrow_mut().assumptions;
        assumptions.retain(|assumed| assumed.setting != setting);
        let at = assumptions.partition_point(|assumed| assumed.setting < setting);
        assumptions.insert(at, Assumption { setting, value: value.to_string(), choices });
    }

    /// The value that was recorded for a setting.
    pub fn assumed(&self, setting: Setting) -> Option<String> {
        self.report.borrow().value(setting).map(str::to_string)
    }

    /// Records a note about `count` things, unless there are none.
    pub fn note(&self, kind: &'static str, count: usize, en: String, zh: String) {
        if count > 0 {
            let text = LocalizedText::new(en, zh);
            self.report.borrow_mut().notes.push(Note { kind, count, text, in_page: None });
        }
    }

    /// Like [`Reporter::note`], for a note that names an option.
    pub(crate) fn advise(
        &self,
        kind: &'static str,
        count: usize,
        text: &dyn Fn(Interface) -> LocalizedText,
    ) {
        if count > 0 {
            let (text, in_page) = (text(Interface::CommandLine), Some(text(Interface::Page)));
            self.report.borrow_mut().notes.push(Note { kind, count, text, in_page });
        }
    }

    /// A line of the joined text as a note names it: `a.log, line 3`.
    pub fn line(&self, line: u32) -> LocalizedText {
        match place(&self.files, line) {
            (Some(file), line) => {
                let file = shorten(file);
                localized!("{file}, line {line}", "{file} 第 {line} 行")
            }
            (None, line) => localized!("line {line}", "第 {line} 行"),
        }
    }

    pub(crate) fn set_times(&self, times_ns: Vec<u64>) {
        self.report.borrow_mut().times_ns = times_ns;
    }

    pub(crate) fn set_kinds(&self, kinds: BTreeMap<(u32, u32), String>) {
        self.report.borrow_mut().kinds = kinds;
    }

    pub(crate) fn set_constant_lanes(&self, lanes: Vec<usize>) {
        self.report.borrow_mut().constant_lanes = lanes;
    }

    /// The report, with a note for each override that no reader used.
    pub fn finish(self) -> Report {
        for (setting, _) in self.options.iter() {
            let is_unused = self.assumed(setting).is_none();
            let name = setting.name();
            let label = setting.label().zh;
            self.note(
                "unused_option",
                usize::from(is_unused),
                format!("The {name} option does not apply to this trace and was ignored."),
                format!("“{label}”选项不适用于此轨迹，已忽略。"),
            );
        }
        self.report.into_inner()
    }
}

/// The error for an override that names nothing in the trace.
pub(crate) fn unknown_value<T: AsRef<str>>(
    setting: Setting,
    value: &str,
    choices: &[T],
) -> TraceError {
    let choices = listed(choices);
    TraceError::whole(Problem::UnknownValue { setting, value: value.to_string(), choices })
}

/// Names for a message, separated by commas and cut off if there are many.
pub fn listed<T: AsRef<str>>(names: &[T]) -> String {
    const NAMED_MAX: usize = 20;
    let shown = names.iter().take(NAMED_MAX).map(|name| shorten(name.as_ref()));
    let more = (names.len() > NAMED_MAX).then(|| "…".to_string());
    shown.chain(more).collect::<Vec<_>>().join(", ")
}
