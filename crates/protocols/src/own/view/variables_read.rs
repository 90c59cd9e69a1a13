//! The variables that a property reads, so that a violation can be traced back to their changes.

use std::cell::RefCell;

use splitbrain_script::interpreter::{self, ClusterView, PROPERTY_STEPS_MAX};
use splitbrain_script::program::{Formula, Property};
use splitbrain_script::value::{Node, Value};
use splitbrain_sim::protocol::NodeId;

use crate::own::formulas::View;
use crate::own::program::NamedProgram;

/// More variables are not recorded, so that looking one up stays cheap.
const RECORDED_MAX: usize = 64;

/// A view that records what is read through it.
struct Recorder<'a> {
    view: View<'a>,
    variables: RefCell<Vec<(u16, u16)>>,
    remembered: RefCell<Vec<u16>>,
}

fn record<T: PartialEq>(list: &RefCell<Vec<T>>, item: T) {
    let mut list = list.borrow_mut();
    if list.len() < RECORDED_MAX && !list.contains(&item) {
        list.push(item);
    }
}

impl ClusterView for Recorder<'_> {
    fn variable(&self, node: Node, variable: u16) -> Value {
        record(&self.variables, (node.id, variable));
        self.view.variable(node, variable)
    }

    fn is_up(&self, node: Node) -> bool {
        self.view.is_up(node)
    }

    fn clock_ms(&self, node: Node) -> Option<i64> {
        self.view.clock_ms(node)
    }

    fn remembered(&self, index: u16) -> Value {
        record(&self.remembered, index);
        self.view.remembered(index)
    }

    fn answers(&self) -> Value {
        self.view.answers()
    }
}

/// The variables in the order in which they are read, then those behind each `remember`.
pub fn read_by(
    program: &NamedProgram,
    properties: &[&Property],
    view: View,
) -> Vec<(NodeId, &'static str)> {
    let script = &program.script;
    let recorder = Recorder { view, variables: RefCell::default(), remembered: RefCell::default() };
    let mut steps_left = PROPERTY_STEPS_MAX;
    // A formula that fails has still read something.
    let mut read =
        |formula: &Formula| drop(interpreter::judge(script, formula, &recorder, &mut steps_left));
    properties.iter().for_each(|declared| read(&declared.condition));
    for index in recorder.remembered.take() {
        read(&script.remembered[usize::from(index)].next);
    }
    let named = |(node, variable): (u16, u16)| {
        (NodeId(node), program.role(node).variables[usize::from(variable)])
    };
    recorder.variables.take().into_iter().map(named).collect()
}
