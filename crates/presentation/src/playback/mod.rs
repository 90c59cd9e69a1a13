//! [`Player`] for every protocol: turns a recorded run into plain data for the page.

mod activity;
mod belief_log;
mod byzantine;
pub(crate) mod cost_tracker;
pub mod deferred;
mod description;
mod diagram;
mod event;
mod history;
mod identity;
pub(crate) mod lane_log;
mod ledger;
mod lock_history;
mod memory_log;
mod observed;
mod picture;
pub(crate) mod properties;
mod recorded_world;
mod remarks;
mod role_log;
mod script;
pub mod snapshots;
mod timeline;

use std::any::Any;
use std::cell::{Cell, RefCell};
use std::ops::Range;
use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_scenario::scenario::TimedRequest;
use splitbrain_scenario::writer_names::WriterNames;
use splitbrain_sim::event::{Event, EventKind};
use splitbrain_sim::fault::MessageName;
use splitbrain_sim::protocol::{Effects, NodeId};
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::recording::trace::EventRecord;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::scheduler::SimulationConfig;
use splitbrain_sim::time::Time;

use crate::allowance::STEPS_AT_ONCE;
use crate::byzantine::Byzantine;
use crate::checks::Check;
use crate::cluster_info::Hue;
use crate::costs::Costs;
use crate::description::Description;
use crate::facts::Facts;
use crate::groups::{Group, groups_with_twins};
use crate::history::ClientAct;
use crate::identity::EventIdentity;
use crate::lanes::{At, Clients, Lanes};
use crate::ledger::Ledger;
use crate::logs::signatures::Signatures;
use crate::logs::{LogMessage, Logs, Origin};
use crate::membership::BeliefChange;
use crate::notation::ShortHolding;
use crate::palette::Palette;
use crate::picture::SentMessage;
use crate::playback::cost_tracker::CostTracker;
use crate::playback::deferred::{Analysis, Deferred, Inspection};
use crate::playback::memory_log::MemoryLog;
use crate::playback::picture::AppearanceCache;
use crate::player::*;
use crate::protocol_view::ProtocolView;
use crate::reader_view::{Naming, ReaderView, Verbatim};
use crate::refusal::Refusal;
use crate::remark::Remark;
use crate::replication_scheme::ReplicationScheme;
use crate::ring_data::{Comparing, KeyPath, RingPicture, RingTransfer};
use crate::ring_details::RingDetails;
use crate::ring_report::{Report, ToldRequest};
use crate::roles::{MessageClass, NodeRole, Quorum, RoleSpan, unnamed_role};
use crate::script::run::ScriptRun;
use crate::script::view::ANSWERED;
use crate::settling::Activity;
use crate::shown::{ShownMessage, Slots, Tint};
use crate::stripe::Stripe;
use crate::table::Table;
use crate::timeline::{EventDetails, LaneState};
use crate::unavailable_keys::UnavailableKeys;

/// The most findings that `findings` returns.
const FINDINGS_MAX: usize = 4_000;

pub struct Playback<P: ProtocolView> {
    run: Run<P>,
    cluster: ClusterInfo,
    /// The requests of the run as the scenario writes them, in the same order.
    requests: Vec<TimedRequest>,
    names: WriterNames,
    cost_tracker: CostTracker<P>,
    appearances: RefCell<Vec<AppearanceCache<P>>>,
    /// The slots of the nodes that have been asked for.
    slots: RefCell<Vec<Option<Rc<Slots>>>>,
    memories: RefCell<MemoryLog>,
    palette: RefCell<Option<Palette>>,
    /// The last hash ring that was asked for, with its stamp.
    ring: RefCell<Option<(u64, Rc<RingPicture>)>>,
    /// The cost so far of formatting events and notes, counted in interpreter steps.
    text_steps: Cell<u64>,
    deferred: Deferred<P>,
}

impl<P: ProtocolView> Playback<P> {
    pub fn new(setup: SimulationConfig<P>) -> Playback<P> {
        Playback::deferring(setup, Deferred::NOTHING)
    }

    /// A player that can show its first picture before the rest of its code has loaded.
    pub fn deferring(setup: SimulationConfig<P>, deferred: Deferred<P>) -> Playback<P> {
        Playback::of_run(Run::new(setup), deferred)
    }

    /// `run` has no events yet.
    fn of_run(run: Run<P>, deferred: Deferred<P>) -> Playback<P> {
        let setup = run.setup();
        let mut cluster = setup.protocol.cluster().with_twins(&setup.twinned_nodes());
        if setup.protocol.script().is_some_and(|script| script.has_two_goals()) {
            cluster.properties.push(ANSWERED);
        }
        let naming = Naming::of_run(setup.requests.len());
        Playback {
            cost_tracker: CostTracker::new(&setup.protocol, cluster.nodes.len(), naming),
            run,
            cluster,
            requests: Vec::new(),
            names: WriterNames::NONE,
            appearances: RefCell::default(),
            slots: RefCell::default(),
            memories: RefCell::default(),
            palette: RefCell::default(),
            ring: RefCell::default(),
            text_steps: Cell::new(0),
            deferred,
        }
    }

    /// Adds the scenario's requests, so that notes can put them into words.
    pub fn with_requests(mut self, requests: Vec<TimedRequest>) -> Playback<P> {
        self.requests = requests;
        self
    }

    /// Adds the writer's names, for what is drawn and told.
    pub fn with_names(mut self, names: &WriterNames) -> Playback<P> {
        self.names = names.clone();
        self
    }

    fn notes_on(&self, event: u32) -> &[(u32, P::Note)] {
        let notes = &self.run.trace().notes;
        let before = |event: u32| notes.partition_point(|(at, _)| *at < event);
        &notes[before(event)..before(event + 1)]
    }

    /// The last finding before a moment that holds the committed entries of a replicated log.
    fn last_commitment(&self, at: Moment) -> Option<&P::Finding> {
        let found = &self.run.trace().observations;
        let until = found.partition_point(|(event, _)| *event < at.applied);
        let mut newest_first = found[..until].iter().rev().map(|(_, found)| &found.finding);
        newest_first.find(|finding| self.protocol().log_view().tells_commitment(finding))
    }

    fn protocol(&self) -> &P {
        &self.run.setup().protocol
    }

    fn naming(&self) -> Naming {
        Naming::of_run(self.run.setup().requests.len())
    }

    /// The protocol's words for the pictures and sentences of this run.
    fn words(&self) -> Box<dyn ReaderView<P> + '_> {
        self.words_with(self.naming())
    }

    fn words_with(&self, naming: Naming) -> Box<dyn ReaderView<P> + '_> {
        let protocol = self.protocol();
        protocol.reader_view(naming).unwrap_or_else(|| Box::new(Verbatim(protocol)))
    }

    fn message_with(&self, id: u32, naming: Naming) -> Option<MessageView> {
        let record = self.run.trace().messages.get(id as usize)?;
        let label = self.message_for_readers(&record.message, naming, Lang::En);
        Some(self.message_view(id, record, label))
    }

    fn inspection(&self) -> Option<&'static Inspection<P>> {
        (self.deferred.inspection)()
    }

    fn analysis(&self) -> Option<&'static Analysis<P>> {
        (self.deferred.analysis)()
    }

    fn costs_at(&self, at: Moment) -> Costs {
        self.cost_tracker.costs(&self.run, at.applied, at.time, self.cluster.message_kinds.len())
    }

    fn awaited_at(&self, at: Moment) -> Vec<(NodeId, NodeId)> {
        let view = self.protocol().cost_view();
        self.run.with_state_at(at.applied, |sim, _| view.awaited(sim.world()))
    }

    fn debug_state_at(&self, node: NodeId, at: Moment) -> [String; 2] {
        self.run.with_state_at(at.applied, |sim, _| {
            let node = sim.world().node(node);
            let memory = match &node.state {
                Some(state) => format!("Some({})", self.protocol().debug_state(state)),
                None => String::from("None"),
            };
            [memory, self.protocol().debug_disk(&node.synced)]
        })
    }

    fn debug_message_of(&self, id: u32) -> String {
        let message = self.run.trace().messages.get(id as usize);
        message.map(|record| self.protocol().debug_message(&record.message)).unwrap_or_default()
    }

    /// A message's class by its part in the protocol, even if it is drawn as background.
    fn class_in_protocol(&self, id: u32) -> MessageClass {
        let trace = self.run.trace();
        let own_class = |id: u32| {
            let message = &trace.messages.get(id as usize)?.message;
            self.protocol().message_class(message).or_else(|| {
                let kind = usize::from(self.protocol().message_kind(message));
                self.cluster.message_kinds.get(kind).map(MessageClass::of_kind)
            })
        };
        // A reply does not say what it answers; the event that sent it does.
        let answered = || {
            let sent_by = trace.messages.get(id as usize)?.sent_by;
            own_class(trace.events.get(sent_by as usize)?.message.get()?)
        };
        match own_class(id) {
            Some(MessageClass::Reply) if answered() == Some(MessageClass::Heartbeat) => {
                MessageClass::HeartbeatReply
            }
            class => class.unwrap_or(MessageClass::Data),
        }
    }

    fn request_word_at(&self, event: u32) -> Option<RequestText> {
        let asked = &self.cost_tracker.asked;
        let nth = asked.binary_search_by_key(&event, |(at, _)| *at).ok()?;
        let all = &self.run.setup().requests;
        // Requests are mostly taken in their order, so the search begins where it will end.
        let mut indices = (0..all.len()).map(|step| (nth + step) % all.len());
        let index = indices.find(|index| all[*index].2 == asked[nth].1)?;
        Some(self.requests.get(index)?.word)
    }

    fn message_named(&self, name: MessageName, at: Moment) -> Option<u32> {
        let flying = self.run.with_state_at(at.applied, |sim, _| sim.find_in_flight(name));
        flying.or_else(|| {
            let mut messages = self.run.trace().messages.iter();
            let position = messages.position(|message| {
                (message.from, message.to, message.nth) == (name.from, name.to, name.nth)
            });
            position.map(|position| position as u32)
        })
    }

    fn lengthen_to(&mut self, until: Time) {
        if until > self.run.setup().until {
            self.run.edit(SimulationConfig { until, ..self.run.setup().clone() });
        }
    }
}

/// Lets `edited` take over the events that it has in common with `previous`, the run before an
/// edit, so that they aren't simulated again. `previous` loses its events. Nothing happens if more
/// of `edited` is simulated already, or if either is not a run of `P`.
pub fn continue_from<P: ProtocolView>(edited: &mut dyn Player, previous: &mut dyn Player) {
    let edited: &mut dyn Any = edited;
    let previous: &mut dyn Any = previous;
    if let (Some(edited), Some(previous)) =
        (edited.downcast_mut::<Playback<P>>(), previous.downcast_mut::<Playback<P>>())
    {
        edited.take_over(previous);
    }
}

impl<P: ProtocolView> Playback<P> {
    fn take_over(&mut self, previous: &mut Playback<P>) {
        let setup = self.run.setup().clone();
        if previous.run.in_common_with(&setup) <= self.event_count() {
            return;
        }
        // The costs keep the names of records, which depend on the naming.
        if previous.naming() != self.naming()
            && self.protocol().reader_view(self.naming()).is_some()
        {
            return;
        }
        let unsimulated = Playback::new(previous.run.setup().clone()).with_names(&previous.names);
        let unsimulated = unsimulated.with_requests(std::mem::take(&mut previous.requests));
        previous.requests = std::mem::take(&mut self.requests);
        previous.names = std::mem::take(&mut self.names);
        *self = std::mem::replace(previous, unsimulated);
        self.run.edit(setup);
        self.cost_tracker.truncate(&self.run);
        self.slots = RefCell::default();
        self.memories = RefCell::default();
        self.palette = RefCell::default();
        self.ring = RefCell::default();
    }
}

impl<P: ProtocolView> Player for Playback<P> {
    fn advance(&mut self, events: u32) -> Progress {
        let before = self.steps_taken();
        for _ in 0..events {
            let went_on = self.cost_tracker.step(&mut self.run);
            if !went_on || self.steps_taken() - before > STEPS_AT_ONCE {
                break;
            }
        }
        self.progress()
    }

    fn progress(&self) -> Progress {
        let quiet = self.run.latest().next_time(self.run.setup()).is_none();
        Progress { simulated: self.run.simulated(), finished: self.run.is_finished(), quiet }
    }

    fn lengthen(&mut self, until: Time) {
        if let Some(table) = self.analysis() {
            (table.lengthen)(self, until);
        }
    }

    fn is_full(&self) -> bool {
        self.run.known_until() < self.run.simulated()
    }

    fn activity(&self) -> Option<Activity> {
        self.analysis().map(|table| (table.activity)(self))
    }

    fn names(&self) -> &WriterNames {
        &self.names
    }

    fn cluster(&self) -> &ClusterInfo {
        &self.cluster
    }

    fn event_count(&self) -> u32 {
        self.run.event_count()
    }

    fn events_until(&self, time: Time) -> u32 {
        self.run.trace().events_until(time)
    }

    fn event(&self, index: u32, lang: Lang) -> Option<EventView> {
        (self.inspection()?.event)(self, index, lang)
    }

    fn event_in_words(&self, index: u32, lang: Lang) -> Option<EventView> {
        (self.inspection()?.event_in_words)(self, index, lang)
    }

    fn outline(&self, index: u32) -> Option<EventOutline> {
        let EventRecord { time, node, category: kind, fault, answers, .. } =
            *self.run.trace().events.get(index as usize)?;
        Some(EventOutline { time, node, kind, is_fault: fault.get().is_some(), answers })
    }

    fn identity(&self, index: u32) -> Option<EventIdentity> {
        (self.analysis()?.identity)(self, index)
    }

    fn note(&self, index: u32, is_last: bool) -> Option<LocalizedText> {
        let notes = self.notes_on(index);
        let (_, note) = if is_last { notes.last() } else { notes.first() }?;
        let text = self.words().note(note);
        self.text_steps.update(|steps| steps + text.en.len() as u64);
        Some(text)
    }

    fn refusal(&self, event: u32) -> Option<Refusal> {
        (self.analysis()?.refusal)(self, event)
    }

    fn reaction(&self, event: u32) -> Option<Remark> {
        (self.analysis()?.reaction)(self, event)
    }

    fn outcome_text(&self, at: Moment) -> Option<LocalizedText> {
        (self.analysis()?.outcome_text)(self, at)
    }

    fn plural_of(&self, event: u32, remark: &LocalizedText) -> Option<String> {
        (self.analysis()?.plural_of)(self, event, remark)
    }

    fn notes_in_words(&self, index: u32) -> Vec<LocalizedText> {
        let words = self.words();
        self.notes_on(index).iter().map(|(_, note)| words.note(note)).collect()
    }

    fn violations_in_words(&self, lang: Lang) -> Vec<ViolationView> {
        self.violations_with(&*self.words(), lang)
    }

    fn properties_in_words(&self, at: Moment, lang: Lang) -> Vec<PropertyView> {
        let Some(table) = self.inspection() else { return Vec::new() };
        (table.properties)(self, at, &*self.words(), lang)
    }

    fn remarks(&self, event: u32) -> Vec<Remark> {
        self.analysis().map_or_else(Vec::new, |table| (table.remarks)(self, event))
    }

    fn script(&self) -> Option<&dyn ScriptRun> {
        self.protocol().script().map(|_| self as _)
    }

    fn facts(&self) -> Option<&'static Facts> {
        self.protocol().facts()
    }

    fn short_holding(&self) -> ShortHolding {
        let protocol = self.protocol();
        let is_data = protocol.script().is_none() && protocol.slots(NodeId(0), &[]).is_some();
        if is_data { ShortHolding::Value } else { ShortHolding::LastField }
    }

    fn translate_records(&self, window: &mut Window) {
        if let Some(table) = self.inspection() {
            (table.translate_records)(self, window);
        }
    }

    fn request_word(&self, event: u32) -> Option<RequestText> {
        (self.inspection()?.request_word)(self, event)
    }

    fn message(&self, id: u32) -> Option<MessageView> {
        self.message_with(id, self.naming())
    }

    fn exported_message(&self, id: u32) -> Option<MessageView> {
        self.message_with(id, Naming::WithId)
    }

    fn message_ends(&self, id: u32) -> Option<(NodeId, NodeId)> {
        self.run.trace().messages.get(id as usize).map(|record| (record.from, record.to))
    }

    fn latest_messages(&self, at: Moment, count: usize) -> Vec<SentMessage> {
        self.sent_before(at, count)
    }

    fn find_message(&self, name: MessageName, at: Moment) -> Option<u32> {
        (self.inspection()?.find_message)(self, name, at)
    }

    fn picture(&self, at: Moment) -> Picture {
        self.picture_at(at)
    }

    fn with_chinese_labels(&self, picture: &Picture, at: Moment) -> Option<Picture> {
        (self.analysis()?.with_chinese_labels)(self, picture, at)
    }

    fn describe(&self, at: Moment) -> Description {
        self.description_at(at)
    }

    fn shown_message(&self, id: u32, at: Option<Moment>) -> Option<ShownMessage> {
        self.shown_message_at(id, at)
    }

    fn ledger(&self) -> Option<&Ledger> {
        Some(&self.cost_tracker.ledger)
    }

    fn node(&self, id: NodeId, at: Moment) -> NodeView {
        self.inspection().map_or_else(NodeView::unknown, |table| (table.node)(self, id, at))
    }

    fn roles(&self, at: Moment) -> Vec<NodeRole> {
        let role = |node: &ClusterNode| {
            let known = self.cost_tracker.roles.latest(node.id, at.applied);
            known.unwrap_or_else(|| unnamed_role(node))
        };
        self.cluster.nodes.iter().map(role).collect()
    }

    fn role_spans(&self) -> &[RoleSpan] {
        &self.cost_tracker.roles.spans
    }

    fn quorums(&self, at: Moment) -> Vec<Quorum> {
        self.run.with_state_at(at.applied, |sim, _| self.protocol().quorums(sim.world()))
    }

    fn groups(&self, picture: &Picture, at: Moment) -> Vec<Group> {
        let mut groups =
            groups_with_twins(picture, &self.roles(at), &self.quorums(at), &self.byzantine(at));
        // A Byzantine quorum is 2f + 1, which only happens to equal a majority of four.
        if self.protocol().measure_view().byzantine_max().is_some() {
            for group in &mut groups {
                group.is_majority = false;
            }
        }
        groups
    }

    fn byzantine(&self, at: Moment) -> Byzantine {
        self.byzantine_at(at)
    }

    fn lies(&self, message: u32, at: Moment) -> Vec<String> {
        self.analysis().map_or_else(Vec::new, |table| (table.lies)(self, message, at))
    }

    fn message_class(&self, id: u32) -> MessageClass {
        let record = self.run.trace().messages.get(id as usize);
        let is_empty =
            record.is_some_and(|it| self.protocol().ring_view().is_for_no_key(&it.message));
        match self.class_in_protocol(id) {
            MessageClass::Request if is_empty => MessageClass::Heartbeat,
            _ if is_empty => MessageClass::HeartbeatReply,
            class => class,
        }
    }

    fn message_payload(&self, id: u32) -> Option<String> {
        self.protocol().message_payload(&self.run.trace().messages.get(id as usize)?.message)
    }

    fn hue(&self, tint: &Tint) -> Hue {
        let mut palette = self.palette.borrow_mut();
        let palette = palette.get_or_insert_with(|| {
            let requests = self.run.setup().requests.iter();
            Palette::new(&Vec::from_iter(requests.map(|(.., request)| request.to_string())))
        });
        palette.hue(tint, &|id| self.tint_of(id))
    }

    fn lane_state(&self, node: NodeId, applied: u32, lang: Lang) -> LaneState {
        let Some(table) = self.analysis() else { return LaneState::ROLE_ALONE };
        (table.lane_state)(self, node, applied, lang)
    }

    fn event_details(&self, event: u32) -> EventDetails {
        self.analysis().map_or_else(EventDetails::default, |table| (table.details)(self, event))
    }

    fn ring(&self, viewer: Option<NodeId>, at: Moment) -> Option<Rc<RingPicture>> {
        self.with_recorded_world(at, |world| {
            let viewer = viewer.map(|node| self.original(node));
            let stamp = self.protocol().ring_view().ring_stamp(world, viewer)?;
            let mut known = self.ring.borrow_mut();
            if let Some((_, picture)) = known.as_ref().filter(|(of, _)| *of == stamp) {
                return Some(picture.clone());
            }
            let picture = Rc::new(self.protocol().ring_view().ring(world, viewer)?);
            *known = Some((stamp, picture.clone()));
            Some(picture)
        })
    }

    fn ring_details(&self, viewer: Option<NodeId>, at: Moment) -> Option<RingDetails> {
        let (view, viewer) = (self.protocol().ring_view(), viewer.map(|node| self.original(node)));
        let details = self.with_recorded_world(at, |world| view.ring_details(world, viewer))?;
        let requests = self.run.setup().requests.iter().map(|(_, _, request)| request);
        Some(RingDetails { bars: view.bars(&Vec::from_iter(requests)), ..details })
    }

    fn unavailable_keys(&self, at: Moment) -> Option<UnavailableKeys> {
        let view = self.protocol().ring_view();
        self.run.with_state_at(at.applied, |sim, _| view.unavailable_keys(sim.world()))
    }

    fn reports(&self, event: u32) -> Vec<Report> {
        self.protocol().ring_view().reports(self.run.observer(), event)
    }

    fn told_request(&self, event: u32) -> Option<ToldRequest> {
        self.analysis().and_then(|table| (table.told_request)(self, event))
    }

    fn transfers(&self, at: Moment) -> Vec<RingTransfer> {
        self.run.with_state_at(at.applied, |sim, _| {
            let mut transfers = Vec::new();
            for (message, flight) in sim.flights() {
                let from = flight.envelope.from;
                let to = flight.envelope.to;
                let carried =
                    self.protocol().ring_view().carried(&flight.envelope.message).into_iter();
                let transfer =
                    carried.map(|(arc, keys)| RingTransfer { from, to, arc, keys, message });
                transfers.extend(transfer);
            }
            transfers
        })
    }

    fn ring_key(&self, name: &str, viewer: Option<NodeId>, at: Moment) -> Option<KeyPath> {
        let viewer = viewer.map(|node| self.original(node));
        self.with_recorded_world(at, |world| {
            self.protocol().ring_view().ring_key(world, viewer, name)
        })
    }

    fn comparison(&self, viewer: Option<NodeId>, at: Moment) -> Option<Box<dyn Comparing>> {
        let viewer = viewer.map(|node| self.original(node));
        self.with_recorded_world(at, |world| self.protocol().ring_view().comparison(world, viewer))
    }

    fn logs(&self, at: Moment) -> Option<Logs> {
        let committed = self.last_commitment(at);
        self.run.with_state_at(at.applied, |sim, _| {
            self.protocol().log_view().logs(sim.world(), committed)
        })
    }

    fn signatures(&self, at: Moment) -> Option<Signatures> {
        let view = self.protocol().log_view();
        let committed = self.last_commitment(at);
        self.run.with_state_at(at.applied, |sim, _| view.signatures(sim.world(), committed))
    }

    fn commitment(&self, index: u32) -> Option<(At, Origin)> {
        let trace = self.run.trace();
        trace.observations.iter().find_map(|(event, found)| {
            let origin = self.protocol().log_view().committed_origin(&found.finding, index)?;
            Some((At { event: *event, time: trace.time(*event) }, origin))
        })
    }

    fn log_message(&self, id: u32) -> Option<LogMessage> {
        Some(
            self.protocol()
                .log_view()
                .log_message(&self.run.trace().messages.get(id as usize)?.message),
        )
    }

    fn belief_changes(&self) -> Option<&[BeliefChange]> {
        self.cost_tracker.beliefs.as_ref().map(|log| &log.changes[..])
    }

    fn table(&self, at: Moment) -> Option<Table> {
        self.table_at(at)
    }

    fn has_stripe(&self) -> bool {
        self.protocol().stripe_view().has_stripe()
    }

    fn stripe(&self, at: Moment) -> Option<Stripe> {
        let view = Some(self.protocol().stripe_view()).filter(|view| view.has_stripe())?;
        let so_far = self.run.trace().observations.iter().take_while(|(of, _)| *of < at.applied);
        let findings: Vec<_> = so_far.map(|(_, found)| &found.finding).collect();
        self.run.with_state_at(at.applied, |sim, _| view.stripe(sim.world(), &findings))
    }

    fn possible_secrets(&self, disks: &[NodeId], at: Moment) -> Vec<u8> {
        let view = self.protocol().stripe_view();
        self.run.with_state_at(at.applied, |sim, _| view.possible_secrets(sim.world(), disks))
    }

    fn costs(&self, at: Moment) -> Costs {
        self.analysis().map_or_else(Costs::default, |table| (table.costs)(self, at))
    }

    fn awaited(&self, at: Moment) -> Vec<(NodeId, NodeId)> {
        self.analysis().map_or_else(Vec::new, |table| (table.awaited)(self, at))
    }

    fn properties(&self, at: Moment, lang: Lang) -> Vec<PropertyView> {
        let Some(table) = self.inspection() else { return Vec::new() };
        (table.properties)(self, at, &Verbatim(self.protocol()), lang)
    }

    fn checks(&self, properties: &[PropertyView], at: Moment) -> Vec<Check> {
        self.inspection().map_or_else(Vec::new, |table| (table.checks)(self, properties, at))
    }

    fn param_control(&self, key: &str) -> ParamControl {
        self.protocol().param_control(key)
    }

    fn window(&self, from: Time, to: Time, marks_max: usize) -> Window {
        self.filtered_window((from, to), marks_max, &|_| true, &|_| true)
    }

    fn filtered_window(
        &self,
        times: (Time, Time),
        marks_max: usize,
        keeps_message: &dyn Fn(u32) -> bool,
        keeps_event: &dyn Fn(u32) -> bool,
    ) -> Window {
        self.inspection().map_or_else(Window::default, |table| {
            (table.window)(self, times, marks_max, keeps_message, keeps_event)
        })
    }

    fn event_messages(&self, event: u32) -> (Option<u32>, Range<u32>) {
        let trace = self.run.trace();
        let record = trace.events.get(event as usize);
        record.map_or((None, 0..0), |record| (record.message.get(), trace.sent(event)))
    }

    fn cone(&self, event: u32) -> Cone {
        self.analysis().map_or_else(Cone::default, |table| (table.cone)(self, event))
    }

    fn fault_outcomes(&self) -> Vec<FaultOutcome> {
        let faults = &self.run.setup().faults;
        let fault_events = &self.run.trace().fault_events;
        let outcomes = faults.iter().zip(0u32..).filter_map(|(timed, index)| {
            let event = *fault_events.get(&index)?;
            Some(FaultOutcome { fault: timed.fault.clone(), at: timed.at, event })
        });
        outcomes.collect()
    }

    fn violations(&self, lang: Lang) -> Vec<ViolationView> {
        self.violations_with(&Verbatim(self.protocol()), lang)
    }

    fn variables_read(&self, violation: &ViolationView) -> Vec<(NodeId, &'static str)> {
        self.analysis().map_or_else(Vec::new, |table| (table.variables_read)(self, violation))
    }

    fn findings(&self) -> Vec<(u32, LocalizedText)> {
        self.analysis().map_or_else(Vec::new, |table| (table.findings)(self))
    }

    fn finding_identities(&self) -> Vec<(u32, u64)> {
        self.analysis().map_or_else(Vec::new, |table| (table.finding_identities)(self))
    }

    fn clients(&self) -> Clients {
        if self.has_tainted_history() {
            Clients::Others
        } else {
            self.protocol().client_view().clients()
        }
    }

    fn manner(&self) -> Option<ReplicationScheme> {
        self.protocol().client_view().replication_scheme()
    }

    fn lanes(&self) -> &Lanes {
        static NOTHING: Lanes = Lanes::NOTHING;
        if self.has_tainted_history() { &NOTHING } else { &self.cost_tracker.lanes.lanes }
    }

    fn responses_and_write(&self, event: u32) -> (Vec<String>, bool) {
        self.inspection()
            .map_or_else(Default::default, |table| (table.responses_and_write)(self, event))
    }

    fn client_acts(&self, event: u32) -> Vec<ClientAct> {
        self.inspection().map_or_else(Vec::new, |table| (table.client_acts)(self, event))
    }

    fn debug_state(&self, node: NodeId, at: Moment) -> [String; 2] {
        self.analysis().map_or_else(Default::default, |table| (table.debug_state)(self, node, at))
    }

    fn debug_message(&self, id: u32) -> String {
        self.analysis().map_or_else(String::new, |table| (table.debug_message)(self, id))
    }

    fn ran(&self, event: u32) -> Vec<RanPart> {
        // Events before this one run outside of the trace.
        self.run.with_state_at(event, |_, _| ());
        self.protocol().ran(&mut || {
            // Nodes take their first step before the first event.
            if let Some(Event { kind: EventKind::Started { node }, .. }) = self.run.replay(event) {
                let mut fx = Effects::new(0);
                self.protocol().on_start(node, &P::Durable::default(), &mut fx);
            }
        })
    }

    fn steps_taken(&self) -> u64 {
        self.protocol().steps_taken().map_or(0, |steps| steps + self.text_steps.get())
    }

    fn trace_hash(&self) -> u64 {
        self.run.latest().hash()
    }

    fn timeline(&self) -> String {
        self.analysis().map_or_else(String::new, |table| (table.timeline)(self))
    }
}

fn pick(text: LocalizedText, lang: Lang) -> String {
    match lang {
        Lang::En => text.en,
        Lang::Zh => text.zh,
    }
}
