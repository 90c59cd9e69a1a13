//! The steps that act on messages by their kind, and `release` and `heal`, which end them.

use std::collections::{BTreeMap, BTreeSet};

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_scenario::text::{Action, Diagnostic, Filter, Word};
use splitbrain_scenario::validate::DURATION_US_MAX;
use splitbrain_sim::event::{EventKind, MessageId};
use splitbrain_sim::fault::{Fault, MessageName, TimedFault};
use splitbrain_sim::protocol::Protocol;
use splitbrain_sim::scheduler::Simulation;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Latency;

use super::Resolver;
use super::history::SentMessage;
use crate::names::{MessagePattern, NodePattern};

/// The delay of a held message until its release is known.
const HELD_US: u64 = DURATION_US_MAX;
/// The most filters that may wait for messages at once, because each looks at all of them.
const OPEN_MAX: usize = 1_000;

#[derive(Default)]
pub struct Filters<'a> {
    /// In the order of their steps.
    open: Vec<OpenFilter<'a>>,
    /// The number of messages that they have been offered.
    offered: usize,
    /// What has been done to which message, so that a second step takes another one.
    taken: BTreeSet<(MessageId, Action)>,
    /// The time from which each message is held, and the step that holds it.
    held: BTreeMap<MessageId, (Time, Word<'a>)>,
    /// The run before the first of them.
    before_holding: Option<Simulation<DynProtocol>>,
}

impl Filters<'_> {
    pub fn are_open(&self) -> bool {
        !self.open.is_empty() || !self.held.is_empty()
    }

    /// Whether a step without `every` has yet to get its message.
    pub fn await_message(&self) -> bool {
        self.open.iter().any(|filter| !filter.is_every)
    }

    pub fn holds(&self, id: MessageId) -> bool {
        self.held.contains_key(&id)
    }
}

/// A step's filter for one sender and receiver.
#[derive(Clone, Copy)]
struct OpenFilter<'a> {
    source: Word<'a>,
    since: Time,
    action: Action,
    is_every: bool,
    name: Word<'a>,
    pattern: MessagePattern<'a>,
    ends: [NodePattern; 2],
    has_taken: bool,
}

impl OpenFilter<'_> {
    fn is_on_link(&self, message: &SentMessage) -> bool {
        let ([from, to], name) = (self.ends, message.name);
        from.is_none_or(|it| it == name.from) && to.is_none_or(|it| it == name.to)
    }
}

impl<'a> Resolver<'a> {
    pub(super) fn add_filter(&mut self, step: &Filter<'a>) -> Result<(), Diagnostic> {
        self.require_latency()?;
        if let Action::Delay { by_us } = step.action
            && !(1..=DURATION_US_MAX).contains(&by_us)
        {
            let max = DURATION_US_MAX / 1_000_000;
            return Err(self.error(localized!(
                "A delay is from 1us to {max}s.",
                "延迟应在 1us 到 {max}s 之间。"
            )));
        }

        self.run_requests()?;
        self.filter_new_messages()?;

        let in_flight = Vec::from_iter(self.sim.flights().map(|(id, _)| id));
        for ends in self.nodes().pairs([&step.from, &step.to])? {
            let filter = OpenFilter {
                source: self.source,
                since: self.now,
                action: step.action,
                is_every: step.is_every,
                name: step.message,
                pattern: MessagePattern::new(Some(step.message), &self.cluster),
                ends,
                has_taken: false,
            };
            self.offer(filter, &in_flight)?;
        }

        if self.filters.open.len() > OPEN_MAX {
            return Err(self.error(localized!(
                "At most {OPEN_MAX} messages can be awaited at once.",
                "最多只能同时等待 {OPEN_MAX} 条消息。"
            )));
        }
        Ok(())
    }

    pub(super) fn require_latency(&self) -> Result<(), Diagnostic> {
        if self.setup.network.default.latency == Latency::INSTANT {
            return Err(self.error(localized!(
                "This network has no latency, so no message is ever in flight.",
                "这个网络没有延迟，所以不会有传输中的消息。"
            )));
        }
        Ok(())
    }

    pub(super) fn filter_new_messages(&mut self) -> Result<(), Diagnostic> {
        while self.filters.offered < self.history.messages.len() {
            let new = self.filters.offered as MessageId..self.history.messages.len() as MessageId;
            self.filters.offered = self.history.messages.len();
            let new = Vec::from_iter(new);
            for filter in std::mem::take(&mut self.filters.open) {
                self.offer(filter, &new)?;
            }
        }
        Ok(())
    }

    /// Lets a filter take its share of these messages, and keeps it open if it wants more.
    fn offer(&mut self, mut filter: OpenFilter<'a>, ids: &[MessageId]) -> Result<(), Diagnostic> {
        let mut broadcast: Vec<(MessageName, Time)> = Vec::new();
        for id in ids.iter().copied() {
            let message = &self.history.messages[id as usize];
            let (name, at) = (message.name, message.at);
            let is_sibling = |(other, sent): &(MessageName, Time)| {
                (other.from, *sent) == (name.from, at) && other.to != name.to
            };
            if filter.is_on_link(message)
                && (filter.is_every || broadcast.iter().all(is_sibling))
                && filter.pattern.matches(&self.setup.protocol, &message.content)
                && self.act(&filter, id)?
            {
                filter.has_taken = true;
                broadcast.push((name, at));
            }
        }
        if filter.is_every || !filter.has_taken {
            self.filters.open.push(filter);
        }
        Ok(())
    }

    /// Gives a message the filter's fault. Returns false if it can't have it.
    fn act(&mut self, filter: &OpenFilter<'a>, id: MessageId) -> Result<bool, Diagnostic> {
        let SentMessage { name: message, is_duplicate, .. } = self.history.messages[id as usize];
        let Some((_, flight)) = self.sim.flights().find(|(it, _)| *it == id) else {
            return Ok(false);
        };
        let (action, sent_at, due) = (filter.action, flight.sent_at, flight.due);

        let is_local = message.from == message.to
            && self.setup.protocol.hooks().is_some_and(|hooks| hooks.has_local_messages());
        let (kind, is_possible) = match action {
            Action::Delay { .. } => (Action::Delay { by_us: 0 }, !flight.arrived),
            Action::Hold => (action, !flight.arrived),
            Action::Duplicate => (action, !is_local && !is_duplicate),
            Action::Drop | Action::Corrupt => (action, !is_local),
        };
        if !is_possible
            || [kind, Action::Drop].iter().any(|it| self.filters.taken.contains(&(id, *it)))
        {
            return Ok(false);
        }

        if self.sim.find_in_flight(message) != Some(id) {
            let warning = filter.source.error(localized!(
                "A duplicate escapes this step, because a fault reaches only a message's first copy.",
                "有一条重复的消息不受这一步影响，因为故障只作用于消息的第一份。"
            ));
            if filter.is_every && !self.warnings.contains(&warning) {
                self.warnings.push(warning);
            }
            return Ok(false);
        }

        self.filters.taken.insert((id, kind));
        self.first_taken.entry(filter.source.line).or_insert((id, sent_at));

        let fault = match action {
            Action::Drop => {
                let halfway = sent_at + due.since(sent_at) / 2;
                let is_timed = self.named_time == Some(self.now) && filter.since == self.now;
                if halfway > self.now && !is_timed && self.may_drop_later(id) {
                    self.schedule(filter.source.line, halfway, Fault::Drop { message })?;
                    return Ok(true);
                }
                Fault::Drop { message }
            }
            Action::Duplicate => Fault::Duplicate { message },
            Action::Corrupt => Fault::Corrupt { message },
            Action::Delay { by_us } => {
                self.history.allow(by_us);
                Fault::Delay { message, by_us }
            }
            Action::Hold => {
                self.filters.before_holding.get_or_insert_with(|| self.sim.clone());
                self.filters.held.insert(id, (self.now, filter.source));
                Fault::Delay { message, by_us: HELD_US }
            }
        };
        Ok(!matches!(self.inject_for(filter.source.line, fault)?, EventKind::Missed))
    }

    /// Whether a message may fly on for a while, so that a reader sees it leave. On a connection or
    /// a reliable link, the time of a loss affects other messages.
    fn may_drop_later(&self, id: MessageId) -> bool {
        let (protocol, name) = (&self.setup.protocol, self.history.messages[id as usize].name);
        let mut copies =
            self.sim.flights().filter(|it| self.history.messages[it.0 as usize].name == name);
        !protocol.assumptions().connections
            && protocol.hooks().and_then(|hooks| hooks.reliable_links()).is_none()
            && !self.filters.holds(id)
            && copies.nth(1).is_none()
    }

    pub(super) fn heal(&mut self) -> Result<(), Diagnostic> {
        self.run_requests()?;
        let has_ended = self.end_filters(false)?;
        if self.sim.world().cuts().next().is_none() {
            return has_ended.then_some(()).ok_or_else(|| {
                self.error(localized!(
                    "There is nothing to heal: no link is cut, and no “drop every” is in force.",
                    "没有可恢复的内容：没有被切断的链路，也没有生效的“drop every”。"
                ))
            });
        }
        // The simulator looks at a cut only when a message arrives.
        for id in Vec::from_iter(self.sim.flights().map(|(id, _)| id)) {
            let SentMessage { name, is_into_cut, lost, .. } = self.history.messages[id as usize];
            let is_doomed = is_into_cut && self.sim.world().is_cut(name.from, name.to);
            if is_doomed && lost.is_none() && self.filters.taken.insert((id, Action::Drop)) {
                self.inject(Fault::Drop { message: name })?;
            }
        }
        self.inject(Fault::HealCuts).map(drop)
    }

    pub(super) fn release(&mut self) -> Result<(), Diagnostic> {
        self.run_requests()?;
        let has_ended = self.end_filters(true)?;
        let Some(before) = self.filters.before_holding.take() else {
            let lack = || self.error(localized!("No message is held.", "没有被扣留的消息。"));
            return has_ended.then_some(()).ok_or_else(lack);
        };
        self.set_held_delays(self.now)?;
        // Nothing has happened differently, but the queue has to have the true delays.
        self.sim = before;
        self.setup.until = Time(self.now.us().saturating_sub(1));
        while self.now > Time::ZERO && self.sim.step(&self.setup).is_some() {}
        self.setup.until = self.now;
        while self.has_faults_due() && self.sim.step(&self.setup).is_some() {}
        Ok(())
    }

    /// Lets the held messages arrive after `time`, in the order of sending.
    fn set_held_delays(&mut self, mut time: Time) -> Result<(), Diagnostic> {
        for (id, (at, source)) in std::mem::take(&mut self.filters.held) {
            self.filters.taken.remove(&(id, Action::Hold));
            let SentMessage { name: message, lost, .. } = self.history.messages[id as usize];
            let link = self.setup.network.link(message.from, message.to);
            let by_us = match self.sim.flights().find(|(it, _)| *it == id) {
                Some((_, flight)) => {
                    let due = Time(flight.due.us() - HELD_US);
                    // Chance loses a message part of the way, which must not lie in the past.
                    let earliest = if link.loss_ppm > 0 { self.now + due.since(at) } else { due };
                    time = (time + 1).max(earliest).max(due);
                    time.since(due)
                }
                None => lost.map_or(u64::MAX, |(lost, _)| lost.since(at) + 1),
            };
            if by_us > HELD_US {
                let max = HELD_US / 1_000_000;
                return Err(source.error(localized!(
                    "A message can be held for at most {max} s.",
                    "消息最多只能扣留 {max} 秒。"
                )));
            }
            let held = TimedFault { at, fault: Fault::Delay { message, by_us: HELD_US } };
            for faults in [&mut self.setup.faults, &mut self.scenario.faults] {
                let first = faults.partition_point(|it| it.at < at);
                if let Some(timed) = faults[first..].iter_mut().find(|it| **it == held) {
                    timed.fault = Fault::Delay { message, by_us };
                }
            }
        }
        Ok(())
    }

    /// Ends the holds, or else the other filters with `every`. Returns whether there were any.
    pub(super) fn end_filters(&mut self, of_holds: bool) -> Result<bool, Diagnostic> {
        self.filter_new_messages()?;
        let ends = |it: &mut OpenFilter| {
            (it.action == Action::Hold) == of_holds && (of_holds || it.is_every)
        };
        let ended = Vec::from_iter(self.filters.open.extract_if(.., ends));
        self.report_unused(&ended).map(|()| !ended.is_empty())
    }

    /// Ends all filters with the run, at `end`.
    pub(super) fn close_filters(&mut self, end: Time, reports: bool) -> Result<(), Diagnostic> {
        let open = std::mem::take(&mut self.filters.open);
        if reports {
            self.report_unused(&open)?;
            let held = self.sim.flights().find_map(|(id, _)| self.filters.held.get(&id));
            self.warnings.extend(held.map(|(_, source)| {
                source.error(localized!(
                    "No “release” follows, so the run ends with the message in flight.",
                    "后面没有“release”，所以运行结束时消息仍在传输中。"
                ))
            }));
        }
        self.set_held_delays(end)
    }

    pub(super) fn misspelt_filter(&self) -> Option<Diagnostic> {
        self.filters.open.iter().find_map(|filter| self.misspelling(filter.pattern))
    }

    /// The error of words that name neither a kind nor any message so far.
    pub(super) fn misspelling(&self, pattern: MessagePattern) -> Option<Diagnostic> {
        let is_named = |it: &SentMessage| pattern.matches(&self.setup.protocol, &it.content);
        let error = pattern.misspelling(&self.cluster)?;
        if self.history.messages.iter().any(is_named) { None } else { Some(error) }
    }

    fn report_unused(&mut self, ended: &[OpenFilter]) -> Result<(), Diagnostic> {
        for of_step in ended.chunk_by(|one, next| one.source == next.source) {
            let filter = &of_step[0];
            if of_step.iter().any(|it| it.has_taken) {
                continue;
            }
            self.misspelling(filter.pattern).map_or(Ok(()), Err)?;
            let name = filter.name;
            let [from, to] = filter.ends.map(|end| Some(self.nodes().name(end?)));
            let from = from.map_or_default(|it| localized!(" from {it}", "来自 {it} 的"));
            let to = to.map_or_default(|it| localized!(" to {it}", "发往 {it} 的"));
            let lack = localized!(
                "This step takes no {name}{}{}.",
                "这一步没有遇到{}{} {name}。",
                from,
                to
            );
            let report = filter.source.error(lack).and(self.instead_of(filter));
            if !filter.is_every {
                return Err(report);
            }
            self.warnings.push(report);
        }
        Ok(())
    }

    /// Tells of the message that is most like what a filter has waited for.
    fn instead_of(&self, filter: &OpenFilter) -> LocalizedText {
        let is = |pattern: MessagePattern, it: &SentMessage| {
            pattern.matches(&self.setup.protocol, &it.content)
        };
        let alike = || self.history.messages.iter().filter(|it| is(filter.pattern.widened(), it));
        let same = alike().rfind(|it| filter.is_on_link(it) && is(filter.pattern, it));
        let other = || alike().find(|it| filter.is_on_link(it)).or_else(|| alike().next());
        let Some(message @ SentMessage { name, content, at, .. }) = same.or_else(other) else {
            let now = self.now;
            return localized!("None is sent by {now} ms.", "到 {now} ms 为止没有发出过这种消息。");
        };
        let [from, to] = [name.from, name.to].map(|node| self.nodes().name(node));
        match same {
            Some(_) if message.at < filter.since => localized!(
                "{from} sent one at {at} ms, before this step.",
                "{from} 在 {at} ms 发送过一条，早于这一步。"
            ),
            Some(_) => localized!(
                "The one that {from} sends at {at} ms is local, lost at once or taken by another step.",
                "{from} 在 {at} ms 发送的那一条是本地消息、立即丢失，或已被其他步骤处理。"
            ),
            None => localized!(
                "{from} sends “{content}” to {to} at {at} ms.",
                "{from} 在 {at} ms 向 {to} 发送了“{content}”。"
            ),
        }
    }
}
