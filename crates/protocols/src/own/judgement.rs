//! Judges the formulas of a script after one step. What is unknown violates nothing and prunes
//! nothing, and is recorded so that it doesn't pass either.

use splitbrain_script::error::ScriptError;
use splitbrain_script::interpreter::PROPERTY_STEPS_MAX;
use splitbrain_script::program::{Formula, Property, PropertyKind, Remembered};
use splitbrain_script::value::{Item, SIZE_MAX, Value};
use splitbrain_sim::protocol::{NodeId, Observation};
use splitbrain_sim::world_view::WorldView;

use crate::own::formulas::{Unknown, View};
use crate::own::meter::TroubleKind;
use crate::own::observer::{Finding, GOAL_BIT, Memory, bit};
use crate::own::program::NamedProgram;
use crate::own::{OwnProtocol, goals};

/// The largest number of steps for saying why properties are broken, after each event. They are
/// apart from the others, so that explaining one property never makes the next one go wrong.
pub const EVIDENCE_STEPS_MAX: u32 = 50_000;

pub struct Judgement<'a> {
    protocol: &'a OwnProtocol,
    program: &'a NamedProgram,
    world: &'a dyn WorldView<OwnProtocol>,
    pub found: &'a mut Vec<Observation<Finding>>,
    steps_left: u32,
    evidence_steps_left: u32,
    /// The properties that are broken after this step, one bit each.
    pub broken: u64,
    /// The first error in a formula.
    pub error: Option<ScriptError>,
    /// See [`View::remembers_down`].
    remembers_down: u64,
}

impl<'a> Judgement<'a> {
    pub fn new(
        protocol: &'a OwnProtocol,
        world: &'a dyn WorldView<OwnProtocol>,
        found: &'a mut Vec<Observation<Finding>>,
        steps_left: u32,
    ) -> Judgement<'a> {
        Judgement {
            protocol,
            program: &protocol.program,
            world,
            found,
            steps_left,
            evidence_steps_left: EVIDENCE_STEPS_MAX,
            broken: 0,
            error: None,
            remembers_down: 0,
        }
    }

    pub fn steps_taken(&self) -> u32 {
        PROPERTY_STEPS_MAX + EVIDENCE_STEPS_MAX - self.steps_left - self.evidence_steps_left
    }

    /// Judges every `always` and `final`.
    pub fn judge_safety(&mut self, seen: &mut Memory) {
        let program = self.program;
        let safety =
            program.script.properties.iter().filter(|one| one.kind != PropertyKind::Eventually);
        for (index, Property { kind, name, condition, .. }) in safety.enumerate() {
            let view = View::new(program, self.world, seen);
            let value = match kind {
                PropertyKind::Final => view.value(condition, &mut self.steps_left),
                _ => view.truth(condition, &mut self.steps_left).map(Value::Bool),
            };
            if view.has_read_byzantine.get() {
                seen.skipped |= bit(index);
                continue;
            }
            let is_excused = program.has_examples_as_properties && view.has_read_down.get();
            if is_excused && matches!(value, Err(Unknown::Error(_))) {
                continue;
            }
            let Some(value) = self.known(value, &view, Some(name), condition) else {
                seen.unknown |= bit(index);
                continue;
            };
            let finding = if *kind == PropertyKind::Final {
                if view.is_misused(condition) {
                    seen.unknown |= bit(index);
                }
                // Comparing it with the first value takes a step for each few values in it.
                self.steps_left = self.steps_left.saturating_sub(value.size() / 8);
                if let Some(values) = changed(&mut seen.finals[index], value)
                    && self.mark_broken(seen, index)
                {
                    Some(self.change(seen, condition, values))
                } else {
                    None
                }
            } else if !value.holds() && self.mark_broken(seen, index) {
                Some(Finding::worded(view.evidence(condition, &mut self.evidence_steps_left)))
            } else {
                None
            };
            if let Some(finding) = finding {
                self.found.push(Observation::violation(finding, program.properties[index].0));
            }
        }
    }

    /// The finding that a `final` has had two values.
    fn change(&mut self, seen: &Memory, formula: &Formula, values: [Value; 2]) -> Finding {
        let view = View::new(self.program, self.world, seen);
        let text = view.violation(formula, &values, &mut self.evidence_steps_left);
        let [first, then] = values;
        text.map_or(Finding::Changes { first, then }, Finding::worded)
    }

    /// Looks for an error in a `sometimes`, which only its own search would come across otherwise.
    pub fn try_examples(&mut self, seen: &Memory) {
        for example in &self.program.script.examples {
            self.lenient_truth(&View::new(self.program, self.world, seen), example);
        }
    }

    /// Whether a `limit` is false, and not just because a node that is down has no memory.
    pub fn is_beyond_limit(&mut self, seen: &Memory) -> bool {
        self.program.script.limits.iter().any(|limit| {
            let mut view = View::new(self.program, self.world, seen);
            view.remembers_down = self.remembers_down;
            self.lenient_truth(&view, limit) == Some(false)
                && !view.is_misused(&limit.condition)
                && view.is_surely_false(&limit.condition, &mut self.steps_left)
        })
    }

    /// The goals that have been true so far; none once the first request has come.
    fn goals_reached_early(&mut self, seen: &Memory) -> u64 {
        if !goals::awaits_request(self.program, self.world) {
            return 0;
        }
        let mut reached = seen.reached_early;
        for (index, goal) in goals::goals(self.program).enumerate() {
            let view = goals::view(self.program, self.world, seen);
            if reached & bit(index) == 0
                && matches!(
                    goals::evaluate_goal(goal, &view, self.world, &mut self.steps_left),
                    Ok(true)
                )
            {
                reached |= bit(index);
            }
        }
        reached
    }

    /// Looks for goals that are unknown, and follows those that have to stay true.
    pub fn judge_goals(&mut self, seen: &mut Memory) {
        let program = self.program;
        seen.reached_early = self.goals_reached_early(seen);
        if goals::is_idle(program, seen, self.world) {
            return;
        }

        let is_timed = self.world.clock_us(NodeId(0)).is_some();
        let mut is_settled = Some(true);
        let mut is_unknown = false;
        let mut has_error = false;
        for (index, goal) in goals::goals(program).enumerate() {
            if !goals::counts(program, seen, self.world, index) {
                if program.script.is_lasting_goal(goal) && is_settled == Some(true) {
                    is_settled = None;
                }
                continue;
            }
            let view = goals::view(program, self.world, seen);
            let truth = goals::evaluate_goal(goal, &view, self.world, &mut self.steps_left);
            has_error |= matches!(truth, Err(Unknown::Error(_)));
            let truth = self.known(truth, &view, Some(program.goal.0.name), &goal.condition);
            is_unknown |= truth.is_none();
            if !program.script.is_lasting_goal(goal) || is_settled == Some(false) {
                continue;
            }
            is_settled = if truth == Some(true) { is_settled } else { truth };
            if is_timed && seen.is_settled == Some(true) && truth == Some(false) {
                let why = view.evidence(&goal.condition, &mut self.evidence_steps_left);
                let finding = Finding::lost_goal(&goal.name, &why);
                self.found.push(Observation::goal_lost(finding));
            }
        }

        seen.is_settled = if program.has_lasting_goal { is_settled } else { None };
        seen.misses_goal_by_error = is_timed && has_error;
        if is_unknown {
            seen.unknown |= GOAL_BIT;
        }
    }

    /// Gives every `remember` its first value, before the first step.
    pub fn remember_firsts(&mut self, seen: &mut Memory, firsts: Vec<Result<Value, ScriptError>>) {
        for (index, first) in firsts.into_iter().enumerate() {
            if let Err(error) = &first {
                self.fail(None, error);
                seen.stale |= bit(index);
            }
            seen.remembered.push(first.unwrap_or_default());
        }
    }

    /// Computes every `remember` again, and returns whether one has changed.
    pub fn remember(&mut self, seen: &mut Memory) -> bool {
        let (mut next, mut stale, mut size) = (seen.remembered.clone(), seen.stale, 0);
        let formulas = self.program.script.remembered.iter();
        for (index, (one, kept)) in formulas.zip(&mut next).enumerate() {
            let view = View::new(self.program, self.world, seen);
            let value = view.value(&one.next, &mut self.steps_left);
            if view.has_read_down.get() {
                self.remembers_down |= bit(index);
            }
            if view.has_read_byzantine.get() {
                seen.remembers_byzantine = true;
            } else if let Some(value) = self.known(value, &view, None, &one.next) {
                *kept = value;
            } else {
                stale |= bit(index);
            }
            size += kept.size();
            if size > SIZE_MAX {
                self.fail(None, &too_much_remembered(one));
                seen.stale = u64::MAX;
                return true;
            }
        }
        let has_changed = next != seen.remembered || stale != seen.stale;
        seen.remembered = next;
        seen.stale = stale;
        has_changed
    }

    /// The truth of a `sometimes` or a `limit`, which need not reckon with the empty memory of a
    /// node that is down.
    fn lenient_truth(&mut self, view: &View, property: &Property) -> Option<bool> {
        match view.truth(&property.condition, &mut self.steps_left) {
            Err(Unknown::Error(_)) if view.has_read_down.get() => None,
            truth => self.known(truth, view, Some(&property.name), &property.condition),
        }
    }

    /// Records what was wrong with the formula that `view` has just evaluated.
    fn known<T>(
        &mut self,
        value: Result<T, Unknown>,
        view: &View,
        name: Option<&str>,
        formula: &Formula,
    ) -> Option<T> {
        if view.is_not_boolean.get() {
            let place = ScriptError::new(formula.value.range, "", "");
            self.protocol.meter.doubt(TroubleKind::NotBoolean, name, &place);
        }
        if let Err(Unknown::Error(error)) = &value {
            self.fail(name, error);
        }
        value.ok()
    }

    pub fn fail(&mut self, name: Option<&str>, error: &ScriptError) {
        self.protocol.meter.doubt(TroubleKind::Error, name, error);
        self.error.get_or_insert_with(|| error.clone());
    }

    /// Marks a property as broken and returns whether that is new: it is reported when it breaks,
    /// and not again while it stays broken.
    pub fn mark_broken(&mut self, seen: &Memory, index: usize) -> bool {
        let is_new = (seen.broken | self.broken) & bit(index) == 0;
        self.broken |= bit(index);
        is_new
    }
}

fn too_much_remembered(one: &Remembered) -> ScriptError {
    ScriptError::new(
        one.next.value.range,
        format!("the “remember” variables hold more than {SIZE_MAX} values"),
        format!("“remember” 变量总共超过 {SIZE_MAX} 个值"),
    )
}

/// The two values of a `final` property that has changed. The first other than `none` stays. A
/// later `none` is no change: it is what a node that is down has in its memory.
fn changed(first: &mut Value, then: Value) -> Option<[Value; 2]> {
    match (&*first, then) {
        (_, Value::None) => None,
        (Value::None, then) => {
            *first = then;
            None
        }
        (first, then) if *first == then => None,
        (first, then) => Some([first.clone(), then]),
    }
}
