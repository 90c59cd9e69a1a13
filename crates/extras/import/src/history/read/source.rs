//! How a history was read: what was assumed on the way, and what was left out.

use std::collections::BTreeSet;

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::localized;

use crate::history::controls::FIELD;
use crate::history::read::files::Places;
use crate::history::read::functions;
use crate::history::read::options::{Format, Options, Order};
use crate::history::read::recorded::History;
use crate::history::read::unread::UnreadFields;
use crate::interface::Interface;

/// A history with the account of how it was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recording {
    pub history: History,
    pub source: Source,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Source {
    pub options: Options,
    /// The format of the files. Like `order`, it is `None` for a history that was not read from a
    /// file.
    pub format: Option<Format>,
    pub order: Option<Order>,
    pub places: Places,
    /// The file has only responses, so the real-time order of operations is unknown.
    pub lacks_invocations: bool,
    /// The file does not tell which operations one client ran one after another.
    pub lacks_sessions: bool,
    /// Further assumptions, a sentence each.
    pub notes: Vec<LocalizedText>,
    pub left_out: Vec<LeftOut>,
    /// The final reads, which follow the recovery from faults, by the events that invoke them.
    pub(crate) final_reads: BTreeSet<u32>,
    /// The keys were taken out of the values while the file was read.
    pub(crate) has_split_keys: bool,
    /// Equal times made consecutive operations of some session overlap.
    pub(crate) has_overlapping_sessions: bool,
    /// The unread fields that have a value elsewhere than in the report of a failure or a timeout.
    pub(crate) data_fields: BTreeSet<String>,
    pub(crate) unread: UnreadFields,
    /// The indices of the renamings in `options.functions` that have applied.
    pub(crate) renamed: BTreeSet<usize>,
    /// Some value was the one that stands for nothing.
    pub(crate) has_empty: bool,
}

/// Parts of a file that the verdict does not cover.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeftOut {
    pub what: Omitted,
    pub count: usize,
    pub first_line: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Omitted {
    /// Lines of a log that are no events, or text around a fenced block.
    Lines,
    /// Events of the nemesis or of another process that is no client.
    Faults,
    /// Operations of this function.
    Function(String),
    /// A field of this name.
    Field(String),
    /// Values in the responses to this function.
    Responses(String),
    /// Reads that have neither a key nor a result.
    KeylessReads,
    /// etcd's reads of an old revision or of keys without values.
    EtcdReads,
    /// Conditions of etcd's transactions on a version, or on a revision that no client saw.
    EtcdConditions,
}

/// The most kinds of omissions that are listed. Further fields and functions are counted together.
const KINDS_MAX: usize = 24;

impl Source {
    /// Returns the canonical name of an operation's function.
    pub(crate) fn function(&mut self, name: &str) -> String {
        self.renamed.extend(functions::renaming(name, &self.options));
        functions::named(name, &self.options)
    }

    /// Records an unread field. `may_be_data` is whether it could hold a key or a result.
    pub(crate) fn leave_out_field(&mut self, name: String, may_be_data: bool, line: u32) {
        if may_be_data && self.data_fields.len() < KINDS_MAX && !self.data_fields.contains(&name) {
            self.data_fields.insert(name.clone());
        }
        self.leave_out(Omitted::Field(name), line);
    }

    pub(crate) fn leave_out(&mut self, what: Omitted, line: u32) {
        if let Some(known) = self.left_out.iter_mut().find(|known| known.what == what) {
            known.count += 1;
        } else if self.left_out.len() < KINDS_MAX {
            self.left_out.push(LeftOut { what, count: 1, first_line: line });
        } else {
            match what {
                Omitted::Field(name) if name != OTHERS => self.others(Omitted::Field, line),
                Omitted::Function(name) if name != OTHERS => self.others(Omitted::Function, line),
                what => self.left_out.push(LeftOut { what, count: 1, first_line: line }),
            }
        }
    }

    pub(crate) fn interface(&self) -> Interface {
        self.places.interface
    }

    pub(crate) fn ignores_times(&self) -> bool {
        matches!(self.options.order, Some(Order::Lines | Order::Index))
    }

    /// Whether a log's timestamps are needed to order it: if the user says so, or there are several
    /// files. A single log is ordered by its lines.
    pub(crate) fn needs_times(&self) -> bool {
        self.options.order.map_or(self.places.has_several_files(), |order| order == Order::Time)
    }

    fn others(&mut self, kind: fn(String) -> Omitted, line: u32) {
        self.leave_out(kind(OTHERS.to_string()), line);
    }

    pub(crate) fn note(&mut self, note: LocalizedText) {
        if !self.notes.contains(&note) {
            self.notes.push(note);
        }
    }

    /// The names of the fields that were not read, as a list. Empty if all were read.
    fn unread_fields(&self) -> String {
        let names = self.left_out.iter().filter_map(|one| match &one.what {
            Omitted::Field(name) => Some(name.as_str()),
            _ => None,
        });
        names.collect::<Vec<_>>().join(", ")
    }

    /// Returns the suffix for a message about a missing field: which fields were not read, and how
    /// to name one. Empty if all were read.
    pub(crate) fn field_hint(&self, field: &str) -> LocalizedText {
        let names = self.unread_fields();
        if names.is_empty() {
            return LocalizedText::default();
        }
        let advice = self.interface().set(FIELD, &format!("{field}=NAME"));
        localized!(
            "; if it is in another field ({names}), {}",
            "；如果它在别的字段中（{names}），请{}",
            advice
        )
    }
}

/// The name under which further fields or functions are counted once [`KINDS_MAX`] is reached.
const OTHERS: &str = "…";

impl Omitted {
    /// Returns the stable identifier of this kind in machine-readable output.
    pub fn id(&self) -> &'static str {
        match self {
            Omitted::Lines => "lines",
            Omitted::Faults => "nemesis",
            Omitted::Function(_) => "operations",
            Omitted::Field(_) => "field",
            Omitted::Responses(_) => "responses",
            Omitted::KeylessReads => "keyless-reads",
            Omitted::EtcdReads => "etcd-reads",
            Omitted::EtcdConditions => "etcd-conditions",
        }
    }

    /// Returns the name of the omitted function or field, if this kind has one.
    pub fn name(&self) -> Option<&str> {
        match self {
            Omitted::Function(name) | Omitted::Field(name) | Omitted::Responses(name) => Some(name),
            _ => None,
        }
    }
}

impl LeftOut {
    /// Describes the omission, as in `2 delete operations (first on line 3)`.
    pub fn describe(&self, places: &Places) -> LocalizedText {
        let n = self.count;
        let s = if self.count == 1 { "" } else { "s" };
        let what = match &self.what {
            Omitted::Lines => localized!("{n} line{s} without an event", "{n} 行不含事件的文本"),
            Omitted::Faults => localized!("{n} nemesis event{s}", "{n} 个 nemesis 事件"),
            Omitted::Function(name) => localized!("{n} {name} operation{s}", "{n} 个 {name} 操作"),
            Omitted::Field(name) => localized!("{n} {name} field{s}", "{n} 个 {name} 字段"),
            Omitted::Responses(name) => {
                localized!("the value{s} of {n} {name} response{s}", "{n} 个 {name} 响应中的值")
            }
            Omitted::KeylessReads => {
                localized!("{n} read{s} without a key or a result", "{n} 个没有键也没有结果的读取")
            }
            Omitted::EtcdReads => localized!(
                "{n} read{s} of an old revision or of keys only",
                "{n} 个针对旧版本或只取键的读取"
            ),
            Omitted::EtcdConditions => localized!(
                "{n} condition{s} on a version, or on a revision that no client saw",
                "{n} 个针对 version 或无人见过的 revision 的条件"
            ),
        };
        let line = places.line(self.first_line);
        match n {
            1 => localized!("{} ({})", "{}（{}）", what, line),
            _ => localized!("{} (first on {})", "{}（首次出现于{}）", what, line),
        }
    }
}
