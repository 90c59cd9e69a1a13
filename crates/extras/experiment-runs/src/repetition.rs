//! Carries a text's steps over to an experiment, whose runs have other seeds and settings.
//!
//! A role stays a role, and requests and faults get fixed times. A wait for a leader or an answer
//! becomes long enough for other runs too. A step that only makes sense in one run is refused.

#![warn(clippy::disallowed_macros, clippy::disallowed_types)]

use std::collections::BTreeMap;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_catalog as catalog;
use splitbrain_experiment::link::{self, UNTIL_DEFAULT, is_own_pair};
use splitbrain_experiment::roles::{self, LEADER, TARGET};
use splitbrain_scenario::fault_table::{FaultKind, FaultParts};
use splitbrain_scenario::scenario::{Scenario, TimedRequest};
use splitbrain_scenario::text::{
    self, Awaited, Diagnostic, ParsedStep, StepKind, Verb, Word, as_sentence,
};
use splitbrain_scenario::validate::{TIME_MAX, normalize};
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_steps::{Casting, Input, Resolved, Role, Source, awaited_leader, invalid, resolve};

/// A wait for an event lasts so many times as long as in the text's own run, rounded up.
const WAIT_FACTOR: u64 = 4;
const WAIT_UNIT_US: u64 = 100_000;

/// The experiment that repeats a text.
#[derive(Clone, Debug, PartialEq)]
pub struct Repetition {
    pub link: String,
    /// One for each wait that has got a fixed length.
    pub notes: Vec<Diagnostic>,
}

/// Whether some of these pairs, such as `runs=100&n=5`, are an experiment's.
pub fn asks_for_experiment(keys: &str) -> bool {
    keys.split('&').any(is_own_pair)
}

/// Returns the experiment that repeats a text. Its keys may include an experiment's.
pub fn repeat(source: Source) -> Result<Repetition, Diagnostic> {
    let (own, others): (Vec<_>, Vec<_>) = source.keys.split('&').partition(|it| is_own_pair(it));
    let source = Source { keys: &others.join("&"), ..source };
    let resolved = resolve(source).map_err(|failure| failure.error)?;
    resolved.late_step.clone().map_or(Ok(()), Err)?;

    let (header, (steps, _)) = (text::header(source.text)?, text::steps(source.text));
    let until = source.fixes_length(&header).then_some(resolved.scenario.until);
    let timing = Timing::of(&steps, &resolved, until)?;
    let Faults { numbered, aimed, .. } = Faults::of(&steps, &resolved, &timing)?;
    let requests = resolved.origins.iter().filter_map(|(input, line)| match input {
        Input::Request(timed) => {
            Some(TimedRequest { at: timing.moved(timed.at, *line), ..timed.clone() })
        }
        _ => None,
    });

    // The text's own run ends when it has settled, which says nothing about other seeds.
    let until = until.unwrap_or((resolved.scenario.until + timing.delay_us).max(UNTIL_DEFAULT));
    let (requests, faults) = (requests.collect(), numbered);
    let mut scenario = Scenario { requests, faults, until, ..resolved.scenario.to_scenario() };
    normalize(&mut scenario);

    let scenario = catalog::validate(scenario).map_err(invalid(header.name))?;
    let link = link::with_aims(&scenario, &aimed, &catalog::protocols())
        .map_err(|error| header.name.error(as_sentence(error.message())))?;
    Ok(Repetition { link: link::replace_pairs(&link, &own.join("&")), notes: timing.notes })
}

/// How much later the steps come in an experiment than in the text's own run.
#[derive(Default)]
struct Timing {
    /// By line, for requests and faults.
    delays_us: BTreeMap<u32, u64>,
    /// That of the latest step.
    delay_us: u64,
    notes: Vec<Diagnostic>,
}

impl Timing {
    /// Fails at the first step that depends on the times or the messages of one run.
    fn of(
        steps: &[ParsedStep],
        resolved: &Resolved,
        until: Option<Time>,
    ) -> Result<Timing, Diagnostic> {
        let mut timing = Timing::default();
        // The waits for events since the last request, fault or `at`.
        let mut waits = Vec::new();
        // The last wait that was lengthened, and the time of the last request or fault.
        let (mut lengthened, mut latest) = (None, Time::ZERO);
        let fits = |latest: Time, end: Time, lengthened: Option<Word>| match lengthened {
            Some(wait) if latest > end => Err(lacks_time(wait, end)),
            _ => Ok(()),
        };

        for timed in &resolved.steps {
            let Some(step) = steps.iter().find(|step| step.source.line == timed.line) else {
                continue;
            };
            let has_role = resolved.castings.iter().any(|it| it.line == timed.line);
            match &step.kind {
                StepKind::Until(awaited) => {
                    waits.push((step.source, awaited, timed.to.since(timed.from)))
                }
                StepKind::At(time) => {
                    fits(latest, *time, lengthened.take())?;
                    waits.clear();
                    timing.delay_us = 0;
                }
                StepKind::Filter(_) | StepKind::CrashBeforeSending { .. } | StepKind::Release => {
                    return Err(acts_on_messages(step.source));
                }
                StepKind::Request { .. } if has_role => return Err(asks_role(step.source)),
                StepKind::Request { .. } | StepKind::Fault { .. } | StepKind::Heal => {
                    for (wait, awaited, took_us) in waits.drain(..) {
                        timing.lengthen(wait, awaited, took_us)?;
                        lengthened = Some(wait);
                    }
                    timing.delays_us.insert(timed.line, timing.delay_us);
                    latest = timed.to + timing.delay_us;
                }
                _ => {}
            }
        }
        fits(latest, until.unwrap_or(TIME_MAX), lengthened)?;
        Ok(timing)
    }

    /// Gives a wait a length after which its event has passed in other runs too.
    fn lengthen(&mut self, wait: Word, awaited: &Awaited, took_us: u64) -> Result<(), Diagnostic> {
        // After other events, the next step is meant for that very moment, or for that leader.
        let is_election = awaited_leader(awaited).is_some_and(|node| node.is("any"));
        if !is_election && awaited.verb != Verb::Answers {
            return Err(waits_for_event(wait));
        }

        let length = Time((WAIT_FACTOR * took_us).max(1).next_multiple_of(WAIT_UNIT_US));
        self.delay_us += length.us() - took_us;
        self.notes.push(wait.error(localized!(
            "In the experiment, “{wait}” waits {length} ms, to leave time for slower runs.",
            "在实验中，“{wait}”等待 {length} ms，为较慢的运行留出时间。"
        )));
        Ok(())
    }

    fn moved(&self, time: Time, line: u32) -> Time {
        time + self.delays_us.get(&line).copied().unwrap_or_default()
    }
}

/// The faults of a text, divided by whether they name roles.
#[derive(Default)]
struct Faults {
    numbered: Vec<TimedFault>,
    aimed: Vec<TimedFault>,
    /// The nodes that a fault has hit by their role, and the latest of them.
    hit: Vec<NodeId>,
    target: Option<NodeId>,
    /// The times at which followers have been crashed or paused.
    followers_stopped: Vec<Time>,
}

impl Faults {
    fn of(
        steps: &[ParsedStep],
        resolved: &Resolved,
        timing: &Timing,
    ) -> Result<Faults, Diagnostic> {
        let mut faults = Faults::default();
        for (input, line) in &resolved.origins {
            let Input::Fault(timed) = input else { continue };
            let timed = &TimedFault { at: timing.moved(timed.at, *line), ..timed.clone() };
            let step = steps.iter().find(|step| step.source.line == *line);
            match (step, FaultParts::of(&timed.fault).message()) {
                (None, _) => faults.numbered.push(timed.clone()),
                (Some(step), None) => {
                    let castings = resolved.castings.iter().filter(|it| it.line == *line);
                    faults.add(timed, step.source, &Vec::from_iter(castings.copied()))?;
                }
                // `heal` also drops what was in flight into the cut, which differs between runs.
                (Some(ParsedStep { kind: StepKind::Heal, .. }), Some(_)) => {}
                (Some(step), Some(_)) => return Err(acts_on_messages(step.source)),
            }
        }
        Ok(faults)
    }

    fn add(
        &mut self,
        timed: &TimedFault,
        step: Word,
        castings: &[Casting],
    ) -> Result<(), Diagnostic> {
        use FaultKind::{Heal, Restart, RestartDiskLost, Resume};
        let TimedFault { at, fault } = timed;
        let is_recovery =
            matches!(FaultParts::of(fault).spec.kind, Restart | RestartDiskLost | Resume | Heal);
        let target = self.target;

        // An experiment ranks the followers before the instant, so it counts those stopped in it.
        let mut followers = self.followers_stopped.iter().filter(|time| *time == at).count() as u16;
        let aimed = roles::map_nodes(fault, |node| {
            let role = castings.iter().find(|it| it.node == node).map(|it| it.role);
            match role {
                // A text can only name the former leader by the id that it has in one run.
                None if is_recovery && Some(node) == target => return Ok(TARGET),
                None if is_recovery && self.hit.contains(&node) => return Err(names_one_run(step)),
                None => return Ok(node),
                Some(_) => self.hit.push(node),
            }
            self.target = Some(node);
            followers += u16::from(role == Some(Role::Follower));
            Ok(if role == Some(Role::Leader) { LEADER } else { NodeId(LEADER.0 + followers) })
        })?;

        match (fault, &aimed) {
            // From here on, this node is down because it was named.
            (Fault::Crash { node } | Fault::Pause { node }, _) if aimed == *fault => {
                self.hit.retain(|hit| hit != node);
                self.target.take_if(|target| target == node);
            }
            (_, Fault::Crash { node } | Fault::TearWrite { node } | Fault::Pause { node })
                if *node > LEADER =>
            {
                self.followers_stopped.push(*at);
            }
            _ => {}
        }
        let list = if aimed == *fault { &mut self.numbered } else { &mut self.aimed };
        list.push(TimedFault { at: *at, fault: aimed });
        Ok(())
    }
}

fn refusal(step: Word, why: LocalizedText) -> Diagnostic {
    let refused = localized!("An experiment can’t repeat “{step}”.", "实验无法重复“{step}”。");
    step.error(refused).and(why)
}

fn waits_for_event(step: Word) -> Diagnostic {
    refusal(
        step,
        localized!(
            "It ends at another time in each run. Give the next step a time with “wait” or “at” \
         instead.",
            "它在每次运行中结束的时刻都不同。请改用“wait”或“at”为下一步指定时间。"
        ),
    )
}

fn lacks_time(step: Word, end: Time) -> Diagnostic {
    refusal(
        step,
        localized!(
            "Other runs need longer for it, and the steps after it would not fit before {end} ms.",
            "其他运行需要更长的时间，之后的步骤无法在 {end} ms 之前完成。"
        ),
    )
}

fn acts_on_messages(step: Word) -> Diagnostic {
    refusal(
        step,
        localized!(
            "It acts on the messages of one run. Cut a link or set a loss rate instead.",
            "它作用于某一次运行中的消息。请改为切断链路或设置丢包率。"
        ),
    )
}

fn asks_role(step: Word) -> Diagnostic {
    refusal(
        step,
        localized!(
            "Only faults can name a role there. Give the request to a client or a named node.",
            "实验中只有故障可以指定角色。请把请求交给客户端或指名的节点。"
        ),
    )
}

fn names_one_run(step: Word) -> Diagnostic {
    refusal(
        step,
        localized!(
            "It names a node that had a role in one run. Only the last node that a role has named \
         can be brought back.",
            "它指名的节点只在某一次运行中担任该角色。只能恢复最近一次按角色指定的节点。"
        ),
    )
}
