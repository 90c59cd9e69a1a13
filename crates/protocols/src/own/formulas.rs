//! Evaluates the formulas of a script in a world. A condition is true, false or unknown.

use std::cell::Cell;

use splitbrain_script::error::ScriptError;
use splitbrain_script::interpreter::{ClusterView, formulas};
use splitbrain_script::program::{Formula, Storage};
use splitbrain_script::value::{Node, Value};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world_view::WorldView;

use crate::own::OwnProtocol;
use crate::own::observer::{Memory, bit};
use crate::own::program::NamedProgram;

/// Follows the name of a node to explain a `none`, in English and in Chinese.
pub const IS_DOWN: [&str; 2] =
    [" is down, so its memory is none)", " 已宕机，内存中的变量为 none)"];

/// Why a formula has no value.
pub(crate) enum Unknown {
    Error(ScriptError),
    /// A number or a collection stands where a condition should.
    NotBoolean,
    /// It reads a `remember` that could not be computed.
    Stale,
}

/// The nodes as the properties of a script see them.
pub struct View<'a> {
    pub program: &'a NamedProgram,
    world: &'a dyn WorldView<OwnProtocol>,
    seen: &'a Memory,
    pub has_clocks: bool,
    /// Whether a running node's `disk` variables are read from its memory, as its caption does.
    pub prefers_memory: bool,
    /// Whether `answers` or something remembered was looked at.
    pub has_read_past: Cell<bool>,
    /// The last node whose memory was looked at while it was down.
    read_while_down: Cell<Option<Node>>,
    /// Whether anything that was looked at depends on the state of a Byzantine node.
    pub has_read_byzantine: Cell<bool>,
    /// Whether a `remember` was looked at that could not be computed.
    has_read_stale: Cell<bool>,
    /// Whether the last condition was a number or a collection.
    pub is_not_boolean: Cell<bool>,
    /// Each `remember` last computed from the memory of a node that is down, by its [`bit`].
    pub remembers_down: u64,
    /// Whether the memory of a node that is down was looked at, or something remembered from it.
    pub has_read_down: Cell<bool>,
}

impl<'a> View<'a> {
    pub fn new(
        program: &'a NamedProgram,
        world: &'a dyn WorldView<OwnProtocol>,
        seen: &'a Memory,
    ) -> View<'a> {
        View {
            program,
            world,
            seen,
            has_clocks: true,
            prefers_memory: false,
            has_read_past: Cell::default(),
            read_while_down: Cell::default(),
            has_read_byzantine: Cell::default(),
            has_read_stale: Cell::default(),
            is_not_boolean: Cell::default(),
            remembers_down: 0,
            has_read_down: Cell::default(),
        }
    }

    /// The value of a `final` or a `remember`.
    pub fn value(&self, formula: &Formula, steps_left: &mut u32) -> Result<Value, Unknown> {
        Ok(self.written_value(formula, steps_left)?.0)
    }

    /// Whether a condition is true. 0 and an empty collection are truthy here but falsy in other
    /// languages, so nobody can tell what was meant. A condition that tests a count somewhere can
    /// fail, but not pass.
    pub fn truth(&self, formula: &Formula, steps_left: &mut u32) -> Result<bool, Unknown> {
        let (value, is_negated) = self.written_value(formula, steps_left)?;
        self.is_not_boolean.set(value.has_items() || matches!(value, Value::Number(_)));
        let is_empty = value == Value::Number(0) || value.has_items() && value.count() == 0;
        if is_empty || value.holds() && self.is_misused(formula) {
            return Err(Unknown::NotBoolean);
        }
        Ok(value.holds() != is_negated)
    }

    /// Whether the formula that was just evaluated uses a count or a collection as a condition, or
    /// may have read a `remember` that does.
    pub fn is_misused(&self, formula: &Formula) -> bool {
        self.program.misused().iter().any(|misused| {
            misused.formula == formula.value.range
                || misused.property.is_none() && self.has_read_past.get()
        })
    }

    /// Whether a false condition would be so whatever the nodes that are down had in memory.
    pub fn is_surely_false(&self, formula: &Formula, steps_left: &mut u32) -> bool {
        let script = &self.program.script;
        !self.has_read_down.get()
            || formulas::is_surely_false(script, formula, (self, &self.has_read_down), steps_left)
    }

    fn written_value(
        &self,
        formula: &Formula,
        steps_left: &mut u32,
    ) -> Result<(Value, bool), Unknown> {
        self.has_read_stale.set(false);
        let value = formulas::written_value(&self.program.script, formula, self, steps_left);
        let value = value.map_err(|error| {
            let en = self.explain_none(&error.en, IS_DOWN[0]);
            Unknown::Error(ScriptError::new(
                error.range,
                en,
                self.explain_none(&error.zh, IS_DOWN[1]),
            ))
        })?;
        if self.has_read_stale.get() { Err(Unknown::Stale) } else { Ok(value) }
    }

    /// Returns the node's number, and notes whether it is Byzantine.
    fn read(&self, node: Node) -> NodeId {
        let id = NodeId(node.id);
        self.has_read_byzantine.update(|has| has || self.world.is_byzantine(id));
        id
    }

    /// Says why a text about a formula has a `none`, if the formula read the memory of a node that
    /// is down.
    pub fn explain_none(&self, text: &str, is_down: &str) -> String {
        match self.read_while_down.get() {
            Some(node) if text.contains(&Value::None.to_string()) => {
                format!("{text} ({node}{is_down}")
            }
            _ => text.to_string(),
        }
    }
}

impl ClusterView for View<'_> {
    fn variable(&self, node: Node, variable: u16) -> Value {
        let (at, index) = (self.world.node(self.read(node)), usize::from(variable));
        match self.program.script.role(node.id).variables[index].storage {
            Storage::Memory => {
                if at.state.is_none() {
                    self.read_while_down.set(Some(node));
                    self.has_read_down.set(true);
                }
                let value = at.state.and_then(|state| state.variables.get(index));
                value.cloned().unwrap_or_default()
            }
            Storage::Disk | Storage::LazyDisk => {
                let state = if self.prefers_memory { at.state } else { None };
                let value = state.and_then(|state| state.variables.get(index)).cloned();
                value.unwrap_or_else(|| self.program.on_disk(node.id, index, at.synced))
            }
        }
    }

    fn is_up(&self, node: Node) -> bool {
        self.world.node(self.read(node)).state.is_some()
    }

    fn clock_ms(&self, node: Node) -> Option<i64> {
        // `read` comes first because it records a read of a Byzantine node, even without clocks.
        let us = self.world.clock_us(self.read(node))?;
        if !self.has_clocks {
            return None;
        }
        Some((us / 1_000) as i64 + self.program.script.skew_ms(node.id))
    }

    fn remembered(&self, index: u16) -> Value {
        self.has_read_past.set(true);
        self.has_read_byzantine.update(|has| has || self.seen.remembers_byzantine);
        let bit = bit(index.into());
        self.has_read_stale.update(|has| has || self.seen.stale & bit != 0);
        self.has_read_down.update(|has| has || self.remembers_down & bit != 0);
        self.seen.remembered.get(usize::from(index)).cloned().unwrap_or_default()
    }

    fn answers(&self) -> Value {
        self.has_read_past.set(true);
        if self.seen.has_begun { self.seen.answers.clone() } else { Value::set(Vec::new()) }
    }
}
