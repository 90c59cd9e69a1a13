//! Why a script's properties are unknown, why its goals are false, and what else it declares.

use std::sync::Arc;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::script::marks::NoteMark;
use splitbrain_presentation::script::requests::FormsByNode;
use splitbrain_presentation::script::run::{MessageWords, OpenGoals, RanPart, Recorded};
use splitbrain_presentation::script::table::{Checks, Table};
use splitbrain_presentation::script::view::{
    Cause, Doubt, GoalState, Restrictions, ScriptView, StatedFaultModel,
};
use splitbrain_presentation::script::warning::{RuleOff, Warning};
use splitbrain_presentation::shown::ShownMark;
use splitbrain_script::coverage::Coverage;
use splitbrain_script::error::{TextRange, position};
use splitbrain_script::interpreter::PROPERTY_STEPS_MAX;
use splitbrain_script::program::{PropertyKind, Role, Storage};
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::params::Params;
use splitbrain_sim::protocol::{Configured, Goal, NodeId, Property, Protocol};
use splitbrain_sim::world_view::WorldView;

use super::history::recorded;
use super::warnings::quoted;
use super::{fault_remarks, named_forms, shown, variables};
use crate::own::formulas::View;
use crate::own::history::observer::take_records;
use crate::own::history::{Checker, levels};
use crate::own::judgement::EVIDENCE_STEPS_MAX;
use crate::own::meter::{Trouble, TroubleKind};
use crate::own::program::ANSWERED;
use crate::own::view::{label, missed_goals, variables_read, warnings};
use crate::own::{Memory, Message, Note, OwnProtocol, TEXT, goals};

/// Added to a script that does not say what it assumes, so that a counterexample's link has it too.
const REORDERED_WRITES: &str =
    "writes reordered  // added by the model checker: a forced write need not flush lazy ones";

impl ScriptView for OwnProtocol {
    fn doubts(&self) -> Vec<Doubt> {
        let script = &self.program.script;
        let doubt = |cause, property: &Option<String>, range: TextRange, text| {
            let place = position(&script.text, range.start);
            Doubt {
                cause,
                property: property.clone(),
                line: place.line,
                column: place.column,
                text,
            }
        };

        let mut doubts = Vec::new();
        for misused in self.program.misused() {
            let text = not_boolean(quoted(script, misused.condition));
            doubts.push(doubt(Cause::NotBoolean, &misused.property, misused.condition, text));
        }
        for Trouble { kind, property, error } in self.meter.troubles().iter() {
            let why = LocalizedText::new(&error.en, &error.zh);
            let (cause, text) = match kind {
                TroubleKind::NotBoolean => {
                    (Cause::NotBoolean, not_boolean(quoted(script, error.range)))
                }
                TroubleKind::Halt => {
                    (Cause::Halt, localized!("a node halts: {}", "有节点停止：{}", why))
                }
                TroubleKind::Undecided => (
                    Cause::Error,
                    localized!("the history is not judged: {}", "历史未被判定：{}", why),
                ),
                TroubleKind::Error => (
                    Cause::Error,
                    localized!("a formula fails to evaluate: {}", "公式无法求值：{}", why),
                ),
            };
            doubts.push(doubt(cause, property, error.range, text));
        }

        let is_judged = script.reads_answers || !self.program.levels.is_empty();
        if !is_judged && let Some(range) = script.appearance.transactions_range {
            let text = localized!(
                "the model checker does not judge the isolation of \"transactions\": write a \
                 property over \"answers\", or pass a run's exported history to \"judge\"",
                "模型检查不判定“transactions”的隔离性：请针对“answers”写一条性质，或把导出的历史交给“judge”"
            );
            doubts.push(doubt(Cause::Transactions, &None, range, text));
        }
        doubts
    }

    fn goal_states(&self, seen: &Memory, world: &dyn WorldView<OwnProtocol>) -> Vec<GoalState> {
        let program = &*self.program;
        let (mut steps_left, mut evidence_steps_left) = (PROPERTY_STEPS_MAX, EVIDENCE_STEPS_MAX);
        let states = goals::goals(program).enumerate().map(|(index, goal)| {
            let view = goals::view(program, world, seen);
            let truth = goals::evaluate_goal(goal, &view, world, &mut steps_left).ok();
            // A goal cannot be missed before anything is wanted, but it can be true.
            let is_true =
                truth.filter(|is_true| *is_true || goals::counts(program, seen, world, index));
            let evidence = match is_true {
                Some(false) => view.evidence(&goal.condition, &mut evidence_steps_left),
                _ => LocalizedText::default(),
            };
            GoalState {
                name: goal.name.clone(),
                is_lasting: program.script.is_lasting_goal(goal),
                is_true,
                evidence,
            }
        });
        let answered = program.awaited.map(|_| {
            let unanswered = program.unanswered_text(world);
            GoalState {
                name: ANSWERED.to_string(),
                is_lasting: false,
                is_true: world.has_asked().then_some(unanswered.is_none()),
                evidence: unanswered.map_or_default(|(_, text)| text),
            }
        });
        states.chain(answered).collect()
    }

    fn marks(
        &self,
        world: &dyn WorldView<Self>,
        seen: &crate::own::Memory,
        violated: &[Property],
    ) -> Vec<ShownMark> {
        variables::marks(&self.program, world, seen, violated)
    }

    fn shows_variables(&self, node: NodeId) -> bool {
        variables::slots(&self.program, node).next().is_some()
    }

    fn table(&self, world: &dyn WorldView<Self>, checks: Checks) -> Option<Table> {
        self.declared_table(world, checks)
    }

    fn values(&self, world: &dyn WorldView<OwnProtocol>, node: NodeId) -> Vec<(String, String)> {
        variables::values(&self.program, world, node)
    }

    fn has_two_goals(&self) -> bool {
        self.program.awaited.is_some() && goals::goals(&self.program).next().is_some()
    }

    fn open_goals(&self, world: &dyn WorldView<OwnProtocol>) -> OpenGoals {
        let unanswered = self.program.unanswered_text(world);
        OpenGoals { unanswered, missed: missed_goals::missed(&self.program, world) }
    }

    fn record_transactions(
        &self,
        seen: &mut Memory,
        world: &dyn WorldView<OwnProtocol>,
    ) -> Option<Recorded> {
        let script = &self.program.script;
        let has_own_history = self.has_transactions() || script.roles.iter().any(Role::is_client);
        if has_own_history || !script.appearance.shown.has_history {
            return None;
        }
        // The run itself reports a mistake in a record.
        let has_records = !matches!(take_records(&self.program, &mut seen.history, world), Ok(0));
        if !has_records {
            return Some(Recorded::default());
        }
        let transactions = recorded(&Checker::new(&seen.history));
        Some(Recorded { transactions, is_truncated: seen.history.is_too_long() })
    }

    fn restrictions(&self) -> Restrictions<'_> {
        let (script, queuing) = (&self.program.script, self.meter.queuing());
        let clients = (0..self.nodes()).filter(|id| script.role(*id).is_client());
        let clients: u64 = clients.map(|id| 1 << id).sum();
        Restrictions {
            targeted_faults: &script.targeted_faults,
            queuing_nodes: queuing & !clients,
            queuing_clients: queuing & clients,
            has_sent_to_itself: self.meter.has_sent_to_itself(),
            has_guessed_request: self.meter.has_guessed_request(),
            has_timers: script.has_timers(),
            orders_writes: script.assumptions.reordered_writes == Some(false),
        }
    }

    fn forms_by_node(&self) -> FormsByNode {
        named_forms::by_node(&self.program).unwrap_or_default()
    }

    fn fault_model(&self) -> Option<&dyn StatedFaultModel> {
        if self.program.script.tolerances.is_empty() { None } else { Some(self) }
    }

    fn fault_remark(
        &self,
        faults: &[TimedFault],
        index: usize,
        before: &dyn WorldView<OwnProtocol>,
    ) -> Option<LocalizedText> {
        fault_remarks::remark(&self.program, faults, index, before)
    }

    fn message_words(&self, message: &Message, lang: Lang) -> Option<MessageWords> {
        shown::message_words(self, message, lang)
    }

    fn mark(&self, note: &Note) -> Option<NoteMark> {
        shown::mark(self, note)?.ok()
    }

    fn ending(&self, world: &dyn WorldView<OwnProtocol>, goal: Goal) -> Option<LocalizedText> {
        shown::ending(self, world, goal)
    }

    fn variables_read(
        &self,
        property: Property,
        seen: &Memory,
        world: &dyn WorldView<OwnProtocol>,
    ) -> Vec<(NodeId, &'static str)> {
        let view = View::new(&self.program, world, seen);
        variables_read::read_by(&self.program, &self.program.declarations_of(property), view)
    }

    fn ran(&self, react: &mut dyn FnMut()) -> Vec<RanPart> {
        let ran = self.trace(react).into_iter();
        let parts = ran.map(|part| RanPart {
            range: (part.range.start, part.range.end),
            value: part.value.map(label),
        });
        parts.collect()
    }

    fn examples(&self) -> Option<(OwnProtocol, Vec<Property>)> {
        let program = Arc::new(self.program.examples()?);
        let properties = program.properties.iter().map(|(property, _)| *property).collect();
        Some((OwnProtocol { program, ..self.clone() }, properties))
    }

    fn uses_clocks(&self) -> bool {
        self.program.script.uses_clocks()
    }

    fn weaken_disk(&self, params: &mut Params) {
        let script = &self.program.script;
        let mixes = |role: &Role| {
            let has = |storage| role.variables.iter().any(|variable| variable.storage == storage);
            has(Storage::Disk) && has(Storage::LazyDisk)
        };
        if script.assumptions.reordered_writes.is_none() && script.roles.iter().any(mixes) {
            let text = format!("{}\n{REORDERED_WRITES}\n", script.text.trim_end());
            // Any text is a valid value.
            let _ = params.set(Self::PARAMS, TEXT, &text);
        }
    }

    fn watch_coverage(&self) {
        self.meter.watch(Coverage::new(&self.program.script));
    }

    fn warnings(&self) -> Vec<Warning> {
        let script = &self.program.script;
        let uncovered = self.meter.coverage().map(|coverage| coverage.uncovered(script));
        warnings::warnings(script, uncovered.unwrap_or_default())
    }

    fn rules_off(&self) -> Vec<RuleOff> {
        let rules = self.program.script.appearance.rules.iter();
        let off = rules.filter(|rule| !rule.is_on && !self.is_exercise()).map(|rule| {
            let [title, _] = self.program.title_and_description(&rule.text);
            RuleOff { key: rule.name.clone(), value: rule.value.clone(), title }
        });
        off.collect()
    }

    fn is_exercise(&self) -> bool {
        self.program.script.exercise.is_some()
    }

    fn line_of(&self, property: &str) -> Option<u32> {
        let script = &self.program.script;
        let mut all = script.properties.iter().chain(&script.examples);
        // All goals together have one name, and the line of the first.
        let is_goal = property == self.program.goal.0.name;
        let first_goal =
            || script.properties.iter().find(|one| one.kind == PropertyKind::Eventually);
        let found = all
            .find(|one| one.name == property)
            .or_else(|| if is_goal { first_goal() } else { None });
        let level = self.program.levels.iter().find(|level| level.property.name == property);
        let range = found.map(|one| one.range).or_else(|| levels::range(script, level?.property));
        let awaited = if is_goal { self.program.awaited } else { None };
        let range = range.or(awaited)?;
        Some(position(&script.text, range.start).line)
    }
}

fn not_boolean(source: String) -> LocalizedText {
    localized!(
        "\"{source}\" is a number or a collection, not true or false: compare it, as in n > 0, \
         xs.size > 0 or x != none",
        "“{source}”是数或集合，而不是真假值：请写出比较，例如 n > 0、xs.size > 0 或 x != none"
    )
}
