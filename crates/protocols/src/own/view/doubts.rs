//! Why a script's properties are unknown, why its goals are false, and what else it declares.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::script::marks::NoteMark;
use splitbrain_presentation::script::requests::FormsByNode;
use splitbrain_presentation::script::run::{MessageWords, OpenGoals, Recorded};
use splitbrain_presentation::script::view::{
    Cause, Doubt, GoalState, Restrictions, ScriptView, StatedFaultModel,
};
use splitbrain_presentation::shown::ShownMark;
use splitbrain_presentation::table::{Checks, Table};
use splitbrain_script::declared::{
    is_lasting_goal, targeted_faults, tolerances, transactions_range,
};
use splitbrain_script::error::{TextRange, position};
use splitbrain_script::interpreter::PROPERTY_STEPS_MAX;
use splitbrain_script::program::Role;
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::protocol::{Goal, NodeId, Property, Protocol};
use splitbrain_sim::world_view::WorldView;

use super::history::recorded;
use super::warnings::quoted;
use super::{fault_remarks, named_forms, shown, variables};
use crate::own::history::Checker;
use crate::own::history::observer::take_records;
use crate::own::judgement::EVIDENCE_STEPS_MAX;
use crate::own::meter::{Trouble, TroubleKind};
use crate::own::program::ANSWERED;
use crate::own::view::missed_goals;
use crate::own::{Memory, Message, Note, OwnProtocol, Timer, goals};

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
        if !is_judged && let Some(range) = transactions_range(script) {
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
                is_lasting: is_lasting_goal(&program.script, goal),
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
                evidence: unanswered.map(|(_, text)| text).unwrap_or_default(),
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
        if has_own_history || !splitbrain_script::declared::shown(script).has_history {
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

    fn is_background(&self, node: NodeId, timer: &Timer) -> bool {
        self.is_background_timer(node, timer)
    }

    fn keeps_messages_local(&self) -> bool {
        self.has_local_messages
    }

    fn restrictions(&self) -> Restrictions<'_> {
        let (script, queuing) = (&self.program.script, self.meter.queuing());
        let clients = (0..self.nodes()).filter(|id| script.role(*id).is_client());
        let clients: u64 = clients.map(|id| 1 << id).sum();
        Restrictions {
            targeted_faults: targeted_faults(script),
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
        if tolerances(&self.program.script).is_empty() { None } else { Some(self) }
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
}

fn not_boolean(source: String) -> LocalizedText {
    localized!(
        "\"{source}\" is a number or a collection, not true or false: compare it, as in n > 0, \
         xs.size > 0 or x != none",
        "“{source}”是数或集合，而不是真假值：请写出比较，例如 n > 0、xs.size > 0 或 x != none"
    )
}
