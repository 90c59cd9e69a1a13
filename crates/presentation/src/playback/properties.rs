//! The verdict on each property at a moment, and the evidence for violations.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::{Goal, NodeId, Property, PropertyKind};
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;

use crate::clients::ledger::Request;
use crate::events::lanes::Clients;
use crate::naming::Naming;
use crate::playback::{Playback, pick};
use crate::player::*;
use crate::protocol_view::ProtocolView;
use crate::run_views::ClientRun;
use crate::script::run::{MissedGoal, OpenGoals};
use crate::script::view::ANSWERED;
use crate::topics::costs::BlockView;
use crate::verdict::checks::{BYZANTINE_NODE, Check, SoFar};

const NO_CLIENT_SERVED: StaticText =
    StaticText::new("no client has been served yet", "尚无客户端得到服务");

impl<P: ProtocolView> Playback<P> {
    pub(super) fn properties_at(
        &self,
        at: Moment,
        naming: Naming,
        lang: Lang,
    ) -> Vec<PropertyView> {
        let violations = self.first_violations(naming, lang);
        let safety = self.goal_index();
        let mut views: Vec<PropertyView> = (0..safety)
            .map(|index| {
                let violation = violations.iter().find(|found| found.property == index).cloned();
                let broken = violation.as_ref().filter(|found| found.event < at.applied);
                let (verdict, text) = match broken {
                    Some(found) => (Verdict::Violated, found.text.clone()),
                    None => (Verdict::Holds, self.latest_evidence(index, at.applied, naming, lang)),
                };
                let name = self.cluster.properties[index].text;
                PropertyView { index, name, verdict, text, blocked: Vec::new(), violation }
            })
            .collect();
        let progress = self.progress_property(safety, at, naming, lang);
        if self.has_two_goals() {
            views.extend(self.told_apart(progress, at, lang));
        } else {
            views.push(progress);
        }
        views
    }

    /// Whether the last property is [`ANSWERED`], and the one before it the script's own goal.
    fn has_two_goals(&self) -> bool {
        matches!(&self.cluster.properties[..], [.., goal, last]
            if last.property == ANSWERED.property && goal.property.kind == PropertyKind::Liveness)
    }

    pub(super) fn goal_index(&self) -> usize {
        self.cluster.properties.len().saturating_sub(1 + usize::from(self.has_two_goals()))
    }

    /// Splits the verdict on all goals of a script into one on its own and one on [`ANSWERED`]. A
    /// request that waits takes the blame for a stall, since the goal may depend on it.
    fn told_apart(&self, both: PropertyView, at: Moment, lang: Lang) -> [PropertyView; 2] {
        let part = |index: usize, verdict: Verdict, text: String| PropertyView {
            index,
            name: self.cluster.properties[index].text,
            verdict,
            text,
            blocked: Vec::new(),
            violation: both.violation.clone().filter(|found| found.property == index),
        };
        let (goal, answered) = (both.index, both.index + 1);
        let open = (both.verdict != Verdict::Holds).then(|| self.open_goals_after(at.applied));
        let OpenGoals { unanswered, missed } = open.flatten().unwrap_or_default();
        let Some((_, request)) = unanswered else {
            let none = StaticText::new("no request is waiting", "没有请求在等待").get(lang);
            let own = part(goal, both.verdict, both.text.clone());
            return [own, part(answered, Verdict::Holds, none.into())];
        };
        let own = match (missed.map(MissedGoal::text), both.verdict) {
            (None, _) => part(goal, Verdict::Holds, String::new()),
            (Some(why), Verdict::Stalled { since }) => {
                part(goal, Verdict::Waiting { since }, pick(why, lang))
            }
            (Some(why), verdict) => part(goal, verdict, pick(why, lang)),
        };
        [own, part(answered, both.verdict, pick(request, lang))]
    }

    pub(super) fn checks_at(&self, properties: &[PropertyView], at: Moment) -> Vec<Check> {
        let trace = self.run.trace();
        let evidence = evidence_of(&self.run, at.applied);
        let mut roles = self.role_spans().iter().take_while(|span| span.from.event < at.applied);
        let so_far = SoFar {
            applied: at.applied,
            lanes: self.lanes(),
            evidence: &evidence,
            has_leader: roles.any(|span| span.role.style.has_crown()),
            has_response: trace.events.iter().take(at.applied as usize).any(|event| event.answers),
        };

        let check = |view: &PropertyView| {
            let property = self.cluster.properties[view.index].property;
            let open = Check::NotChecked(StaticText::default());
            let is_violated = matches!(view.verdict, Verdict::Violated | Verdict::Stalled { .. });
            let has_stalled = (view.violation.as_ref())
                .is_some_and(|stall| stall.event < at.applied && stall.at < at.time);
            match (property.kind, view.verdict) {
                // A later repair does not undo a stall, which fails the run on the command line.
                (PropertyKind::Liveness, _) if has_stalled => Check::Violated,
                _ if !is_violated && !self.is_checked(property, at) => {
                    Check::NotChecked(BYZANTINE_NODE)
                }
                (kind, Verdict::Holds)
                    if kind == PropertyKind::Safety
                        || self.protocol().hooks().is_some_and(|hooks| {
                            hooks.has_skipped(self.run.observer(), property)
                        }) =>
                {
                    // A checker also stops at a violation, which may lie ahead of the playhead.
                    let seen = view.violation.is_none().then(|| self.run.observer());
                    let reason = self.protocol().why_unchecked(property, &so_far, seen);
                    reason.map_or(Check::Holds, Check::NotChecked)
                }
                (_, Verdict::Holds) if self.goal(at.applied).1 == Goal::Idle => open,
                (_, Verdict::Holds) if self.has_served_no_client(&so_far) => {
                    Check::NotChecked(NO_CLIENT_SERVED)
                }
                (_, verdict) => Check::of_verdict(verdict),
            }
        };

        properties.iter().map(check).collect()
    }

    /// Whether the property is still checked, given the nodes that are Byzantine at this moment.
    fn is_checked(&self, property: Property, at: Moment) -> bool {
        self.run.trace().byzantine.is_empty()
            || self
                .run
                .with_state_at(at.applied, |sim, _| sim.world().checks(self.protocol(), property))
    }

    /// Whether a built-in protocol has served no client. Its goal that none waits is then reached
    /// without evidence, as after a forced election or a request to a node that is down.
    fn has_served_no_client(&self, so_far: &SoFar) -> bool {
        if !self.cluster.is_built_in {
            return false;
        }
        if self.kind() == Clients::Nodes {
            let is_served = |request: &Request| {
                self.cluster.nodes[request.node.index()].is_client
                    && request.answered().is_some_and(|at| at.event < so_far.applied)
            };
            return !self.run_log.ledger.requests.iter().any(is_served);
        }
        if self.cluster.nodes.iter().any(|node| node.is_client) {
            // A lock has served a client once that has held it.
            return !so_far.has_leader && !so_far.has_response;
        }
        let needs_request = self.goal(1).1 == Goal::Idle;
        let mut goals = self.run.trace().goals.iter().take_while(|it| it.0 < so_far.applied);
        needs_request && !so_far.has_response && goals.all(|(.., goal)| *goal != Goal::Possible)
    }

    fn violation(
        &self,
        position: usize,
        property: Property,
        naming: Naming,
        lang: Lang,
    ) -> ViolationView {
        let trace = self.run.trace();
        let (event, observation) = &trace.observations[position];
        let evidence = trace.observations[..=position].iter();
        let mut culprits: Vec<u32> = evidence
            .filter(|(_, found)| {
                found.bears_on.contains(&property) || found.violates == Some(property)
            })
            .map(|(event, _)| *event)
            .collect();
        culprits.dedup();
        let at = trace.events[*event as usize].time;
        let text = pick(self.protocol().finding(&observation.finding, naming), lang);
        let index =
            self.cluster.index_of(property).expect("a property that the protocol's view names");
        ViolationView { property: index, at, event: *event, text, culprits }
    }

    pub(super) fn violations_with(&self, naming: Naming, lang: Lang) -> Vec<ViolationView> {
        let mut violations = self.first_violations(naming, lang);
        violations.extend(self.stall(naming, lang));
        violations
    }

    /// The first violation of each property, sorted by property.
    fn first_violations(&self, naming: Naming, lang: Lang) -> Vec<ViolationView> {
        let observations = &self.run.trace().observations;
        let mut broken: Vec<Property> = Vec::new();
        let mut violations: Vec<ViolationView> = Vec::new();
        for (position, (_, observation)) in observations.iter().enumerate() {
            if let Some(property) = observation.violates
                && !broken.contains(&property)
            {
                broken.push(property);
                violations.push(self.violation(position, property, naming, lang));
            }
        }
        sort_by_number(&mut violations, |violation| violation.property as u128);
        violations
    }

    pub(super) fn variables_read_by(
        &self,
        violation: &ViolationView,
    ) -> Vec<(NodeId, &'static str)> {
        let property = self.cluster.properties[violation.property].property;
        // The observer is not kept for every event. Its last state stands in: at worst, a
        // condition takes another branch and reads other variables.
        let Some(script) = self.protocol().script() else { return Vec::new() };
        self.run.with_state_at(violation.event + 1, |sim, _| {
            script.variables_read(property, self.run.observer(), sim.world())
        })
    }

    /// The latest finding that bears on the property.
    fn latest_evidence(&self, property: usize, applied: u32, naming: Naming, lang: Lang) -> String {
        let property = self.cluster.properties[property].property;
        let view = self.protocol().ring_view();
        if let Some(text) = view.reported_evidence(self.run.observer(), property, applied) {
            return pick(text, lang);
        }

        let observations = &self.run.trace().observations;
        let until = observations.partition_point(|(event, _)| *event < applied);
        let latest = observations[..until]
            .iter()
            .rev()
            .find(|(_, found)| found.bears_on.contains(&property));
        latest.map_or_default(|(_, found)| {
            pick(self.protocol().finding(&found.finding, naming), lang)
        })
    }

    fn progress_property(
        &self,
        index: usize,
        at: Moment,
        naming: Naming,
        lang: Lang,
    ) -> PropertyView {
        let (since, goal) = self.goal(at.applied);
        let known = at.time.min(self.run.known_until());
        let flaps_from = self.run.flapping().map(|event| self.run.trace().time(event));

        let verdict = match goal {
            _ if flaps_from.is_some_and(|from| known >= from) => Verdict::Stalled { since: known },
            Goal::Idle | Goal::Reached => Verdict::Holds,
            Goal::Impossible => match self.run.stall_with_node_down() {
                Some((since, from)) if known >= from => Verdict::Stalled { since },
                _ => Verdict::Impossible,
            },
            Goal::Possible if is_stall(&self.run, since, known) => Verdict::Stalled { since },
            Goal::Possible => Verdict::Waiting { since },
        };

        let world = self.run.with_state_at(at.applied, |sim, _| sim.world().clone());
        let ending = if goal == Goal::Reached { self.script_ending(&world, at) } else { None };
        let text =
            pick(ending.unwrap_or_else(|| self.protocol().goal_text(&world, goal, naming)), lang);

        let violation = self.stall(naming, lang);
        let mut blocked = self.blocks(&world, at);
        for BlockView { block, .. } in &mut blocked {
            match naming {
                Naming::ForPrograms => {}
                Naming::WithId => block.work.clone_from(&block.work_name),
                Naming::WithoutId => block.work.clear(),
            }
        }

        PropertyView {
            index,
            name: self.cluster.properties[index].text,
            verdict,
            text,
            blocked,
            violation,
        }
    }

    /// The state of the liveness goal after `applied` events, and the time since which it has had
    /// it.
    pub(super) fn goal(&self, applied: u32) -> (Time, Goal) {
        let goals = &self.run.trace().goals;
        let until = goals.partition_point(|(event, ..)| *event < applied);
        until.checked_sub(1).map_or((Time::ZERO, Goal::Idle), |i| (goals[i].1, goals[i].2))
    }

    /// The first stall as a violation of the liveness property.
    fn stall(&self, naming: Naming, lang: Lang) -> Option<ViolationView> {
        let (began, at, goal) = first_stall(&self.run)?;
        let latest = || self.run.trace().events_until(at).saturating_sub(1).max(began);
        let event = self.run.flapping().filter(|event| *event == began).unwrap_or_else(latest);
        let world = self.run.with_state_at(event + 1, |sim, _| sim.world().clone());
        let text = pick(self.protocol().goal_text(&world, goal, naming), lang);
        let waits = self.protocol().script().is_some_and(|script| {
            self.has_two_goals() && script.open_goals(&world).unanswered.is_some()
        });
        let property = self.goal_index() + usize::from(waits);
        Some(ViolationView { property, at, event, text, culprits: vec![began] })
    }
}

/// The properties that the observer has tested in the first `applied` events.
pub(crate) fn evidence_of<P: ProtocolView>(run: &Run<P>, applied: u32) -> Vec<&'static [Property]> {
    if let Some(evidence) = run.setup().protocol.evidence(run.observer(), applied) {
        return evidence;
    }
    let found = run.trace().observations.iter().take_while(|(event, _)| *event < applied);
    let mut evidence: Vec<_> = found.map(|(_, found)| found.bears_on).collect();
    evidence.dedup();
    evidence
}

/// Whether the wait for the goal from `since` to `until` is a stall: it exceeds the stall timeout,
/// and does not end without a repair or another fault. Most protocols guarantee no progress once a
/// node is Byzantine, so the wait counts only until then.
fn is_stall<P: ProtocolView>(run: &Run<P>, since: Time, until: Time) -> bool {
    let protocol = &run.setup().protocol;
    let trace = run.trace();
    let until = match trace.byzantine.first() {
        Some((event, _)) if !run.latest().world().checks_liveness(protocol) => {
            until.min(trace.time(*event))
        }
        _ => until,
    };
    // Most waits are short, and this is cheaper than the run's own timeout.
    if until <= since + protocol.stall_timeout_us() {
        return false;
    }
    let late = since + run.stall_timeout_us();
    let next = trace.goals.iter().find(|(_, at, _)| *at > since);
    until > late
        && next.is_none_or(|&(_, end, goal)| {
            let mut faults =
                run.setup().faults.iter().filter(|timed| late < timed.at && timed.at <= end);
            goal == Goal::Impossible || faults.any(|timed| timed.at == end || heals(&timed.fault))
        })
}

fn heals(fault: &Fault) -> bool {
    matches!(
        fault,
        Fault::Restart { .. }
            | Fault::RestartDiskLost { .. }
            | Fault::Resume { .. }
            | Fault::Heal { .. }
            | Fault::HealCuts
            | Fault::HealEverything
    )
}

/// Finds the first liveness violation: the goal stays possible but unreached beyond the stall
/// timeout, or a script keeps losing a lasting goal, or stalls with a node down. Returns the event
/// at which the wait began, the time of the violation, and the state of the goal.
pub(crate) fn first_stall<P: ProtocolView>(run: &Run<P>) -> Option<(u32, Time, Goal)> {
    let goals = &run.trace().goals;
    let ends = goals.iter().skip(1).map(|(_, time, _)| *time).chain([run.known_until()]);
    let timeout_us = run.stall_timeout_us();
    let possible = goals.iter().zip(ends).find_map(|((event, since, goal), end)| {
        let stalled = *goal == Goal::Possible && is_stall(run, *since, end);
        stalled.then_some((*event, *since + timeout_us, *goal))
    });
    let flapping = || run.flapping().map(|event| (event, run.trace().time(event), Goal::Possible));
    possible.or_else(flapping).or_else(|| {
        let (_, at) = run.stall_with_node_down()?;
        goals.last().map(|(event, _, goal)| (*event, at, *goal))
    })
}
