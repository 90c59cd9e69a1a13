//! The one sentence that says why a run ends as it does.
//!
//! Order alone proves no cause. The reason for a violation is the faults without which a rerun
//! avoids it. The reason for any other result is a step on the chain of messages that leads to it,
//! or a refusal without whose rule a rerun violates an invariant.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::events::lanes::{At, Clients};
use splitbrain_presentation::player::{EventCategory, Player};
use splitbrain_presentation::text::words::{as_clause, name, spaced};

use crate::answer::facts::{Fact, Kind};
use crate::answer::reruns::KeyStep;
use crate::answer::steps::{Step, StepKind};
use crate::answer::triggers::{chain_to, start_of_step};
use crate::requests::client_requests;

/// The most faults that the reason for a violation names. The rows mark all of them.
const FAULTS_MAX: usize = 3;

/// A reason, with its sources in the rows. Many runs have none.
#[derive(Default)]
pub(super) struct Reason {
    /// A sentence without its full stop.
    pub text: LocalizedText,
    /// The first event of each step that it rests on.
    pub steps: Vec<u32>,
    /// The facts that it quotes.
    facts: Vec<(At, Kind)>,
}

impl Reason {
    /// The reason for a violation that needs the faults in the events `needed`.
    pub fn of_violation(steps: &[Step], needed: &[u32]) -> Reason {
        let is_needed = |step: &&Step| needed.iter().any(|event| step.events.contains(event));
        let blamed = Vec::from_iter(steps.iter().filter(is_needed));
        let named = &blamed[blamed.len().saturating_sub(FAULTS_MAX)..];
        Reason {
            text: because(named.iter().map(|step| &step.text)),
            steps: blamed.iter().map(|step| *step.events.start()).collect(),
            facts: Vec::new(),
        }
    }

    /// The reason for a transaction's decision, or for the last answer to a request.
    pub fn of_result(
        player: &dyn Player,
        steps: &[Step],
        facts: &[Fact],
        key_step: Option<&KeyStep>,
    ) -> Reason {
        let requests = client_requests(player);
        let is_transaction = player.clients().kind() == Clients::Transactors;
        if player.script().is_some() || is_transaction && requests.len() != 1 {
            return Reason::default();
        }

        let first_fault = steps.iter().find(|step| step.kind == StepKind::Fault);
        let first_fault = first_fault.map(|step| *step.events.start());
        let search = Search { player, facts, first_fault };

        // A rule's step gives its own reason.
        let decision = facts.iter().find(|fact| fact.kind == Kind::Outcome).map(|fact| fact.at);
        let last_answer = requests.iter().filter_map(|request| request.answered()).max();
        let result = if is_transaction { decision } else { last_answer };
        let rule = result.and_then(|at| search.rule_behind(at));
        if let Some(rule) = rule.or_else(|| search.proven(key_step?)) {
            return Reason::of_facts(rule.text.clone(), &[rule]);
        }

        if is_transaction {
            return search.behind_last_outcome().unwrap_or_default();
        }

        let sources = last_answer.map_or_else(Vec::new, |answer| search.behind_answer(answer));
        Reason::of_facts(because(sources.iter().map(|fact| &fact.text)), &sources)
    }

    fn of_facts(text: LocalizedText, sources: &[&Fact]) -> Reason {
        let facts = sources.iter().map(|fact| (fact.at, fact.kind)).collect();
        Reason { text, steps: Vec::new(), facts }
    }

    /// Whether the reason quotes a step at which a node refuses or gives something up.
    pub fn quotes_rule(&self) -> bool {
        self.facts.iter().any(|(_, kind)| matches!(kind, Kind::Refusal | Kind::Loss))
    }

    /// Whether it quotes a fact that is later than `fact`.
    pub fn follows(&self, fact: &Fact) -> bool {
        self.facts.iter().any(|(at, _)| *at > fact.at)
    }

    pub fn has(&self, fact: &Fact) -> bool {
        self.facts.contains(&(fact.at, fact.kind))
    }
}

/// Joins sentences into one that explains the sentence before it; empty if there are none.
fn because<'a>(sentences: impl Iterator<Item = &'a LocalizedText>) -> LocalizedText {
    let clauses = Vec::from_iter(sentences.map(as_clause));
    let Some((first, others)) = clauses.split_first() else { return LocalizedText::default() };

    let mut text = localized!("This happens because {}", "这是因为{}", spaced(first));
    for (index, clause) in others.iter().enumerate() {
        // A clause may have commas of its own.
        let mark = if others.len() > 1 { ";" } else { "," };
        text = if index + 1 < others.len() {
            localized!("{}{mark} {}", "{}，{}", text, clause)
        } else {
            localized!("{}{mark} and {}", "{}，而且{}", text, spaced(clause))
        };
    }
    text
}

struct Search<'a> {
    player: &'a dyn Player,
    facts: &'a [Fact],
    first_fault: Option<u32>,
}

impl<'a> Search<'a> {
    /// The latest step on the way to `result` at which a node refuses or gives something up.
    fn rule_behind(&self, result: At) -> Option<&'a Fact> {
        let mut chain = self.leading_to(result).into_iter();
        chain.rfind(|fact| matches!(fact.kind, Kind::Refusal | Kind::Loss))
    }

    /// The fact of a refusal that prevents a violation, unless its node only waits.
    fn proven(&self, step: &KeyStep) -> Option<&'a Fact> {
        step.prevents?;
        let is_step = |it: &&Fact| it.at == step.highlight.at && it.deed == step.highlight.deed;
        self.facts.iter().find(is_step).filter(|fact| fact.kind != Kind::Wait)
    }

    /// How a decision has reached the last participant in spite of the faults.
    fn behind_last_outcome(&self) -> Option<Reason> {
        let last = self.facts.iter().rfind(|fact| fact.kind == Kind::Outcome)?;
        let learner = self.player.outline(last.at.event)?.node?;
        let mut chain = self.leading_to(last.at);
        chain.retain(|fact| *fact != last && self.follows_fault(fact));
        if let Some(rule) = chain.iter().rfind(|it| it.kind == Kind::Refusal) {
            return Some(Reason::of_facts(rule.text.clone(), &[rule]));
        }
        let source = chain.iter().find(|it| it.kind == Kind::Reaction || self.is_recovery(it))?;

        // The decision was made before, so none of this is the reason for it.
        if source.nodes.contains(&learner) {
            return Some(Reason::of_facts(source.text.clone(), &[source]));
        }
        let who = name(self.player.cluster(), learner);
        let text = localized!(
            "{who} learns the outcome because {}",
            "{who} 得知结果，是因为{}",
            spaced(&source.text)
        );
        Some(Reason::of_facts(text, &[source]))
    }

    /// Whether a fact is what a node decides, or waits for, as it restarts.
    fn is_recovery(&self, fact: &Fact) -> bool {
        let Some(start) = start_of_step(self.player, fact.at.event) else { return false };
        let restarts =
            self.player.outline(start).is_some_and(|it| it.kind == EventCategory::Restart);
        restarts && matches!(fact.kind, Kind::Outcome | Kind::Wait)
    }

    /// How an answer has come about in spite of the faults.
    fn behind_answer(&self, answer: At) -> Vec<&'a Fact> {
        // After a later change of leader, the result is about that.
        if self.facts.iter().any(|fact| fact.kind == Kind::Leader && fact.at > answer) {
            return Vec::new();
        }

        let mut chain = self.leading_to(answer);
        chain.retain(|fact| self.follows_fault(fact));
        let first = |kind| chain.iter().copied().find(|fact| fact.kind == kind);

        let mut sources = Vec::from_iter(self.takeover_behind(answer));
        sources.extend(first(Kind::Reaction));
        if sources.is_empty() {
            sources.extend(first(Kind::MetCount).or(first(Kind::UsualCount)));
        }
        sources
    }

    /// The change of leader that has made a node the one that sends an answer.
    fn takeover_behind(&self, answer: At) -> Option<&'a Fact> {
        let player = self.player;
        let (server, _) = player.message_ends(player.event_messages(answer.event).0?)?;
        let latest = self.facts.iter().rfind(|it| it.kind == Kind::Leader && it.at < answer)?;
        let had_predecessor = player.role_spans().iter().any(|span| {
            span.role.style.has_crown() && span.from < latest.at && span.node != server
        });
        (latest.nodes == [server] && had_predecessor && self.follows_fault(latest))
            .then_some(latest)
    }

    /// The facts of the steps whose messages lead to `last`, in order.
    fn leading_to(&self, last: At) -> Vec<&'a Fact> {
        let chain = chain_to(self.player, last.event);
        let is_of_actor = |fact: &Fact| {
            let actor = self.player.outline(fact.at.event).and_then(|event| event.node);
            actor.is_some_and(|node| fact.nodes.contains(&node))
        };
        self.facts.iter().filter(|it| chain.contains(&it.at.event) && is_of_actor(it)).collect()
    }

    fn follows_fault(&self, fact: &Fact) -> bool {
        self.first_fault.is_some_and(|event| event <= fact.at.event)
    }
}
