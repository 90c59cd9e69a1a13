//! A type-erased protocol, which lets the page handle every protocol as one type. Simulator,
//! recording and playback are compiled once instead of once per protocol. A test compares their
//! runs with those of the protocols' own types.
//!
//! Its effect on size, measured with WebAssembly programs that contain nothing but players,
//! gzipped:
//!
//! | protocols | this type | their own types |
//! | --- | --- | --- |
//! | all five | 265 KB | 291 KB |
//! | Paxos alone | 93 KB | 81 KB |
//!
//! It is kept although the first download, which has Paxos alone, would be smaller without it: a
//! protocol that is written while the page runs can have no static types.

mod optional_views;
mod reader_view;
mod typed_world;
pub mod value;
mod view;

use std::any::Any;
use std::cmp::Ordering;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_sim::assumptions::{Assumptions, ReliableLinks, SearchBounds};
use splitbrain_sim::fixed_choices::FixedChoices;
use splitbrain_sim::params::{ParamSpec, Params};
use splitbrain_sim::protocol::Property;
use splitbrain_sim::protocol::{Effects, Goal, NodeId, Observation, Protocol, StateRows};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

use crate::checks::SoFar;
use crate::dyn_protocol::value::{DebugText, DynDisplay, DynValue, OrDefault, Value};
use crate::dyn_protocol::view::{DynProtocolView, Erased};
use crate::facts::Facts;
use crate::lanes::Holding;
use crate::model_check::report::Warning;
use crate::notation::StatePart;
use crate::player::ParamControl;
use crate::player::{ClusterInfo, LocalizedText, RanPart};
use crate::protocol_view::{NodeAppearance, ProtocolView};
use crate::reader_view::{Naming, ReaderView};
use crate::refusal::{NodeStep, Refusal};
use crate::remark::{Remark, Remarked};
use crate::roles::{MessageClass, NodeRole, Quorum};
use crate::script::view::ScriptView;
use crate::shown::{Observed, Shown, ShownMark, ShownMessage, Slots};
use crate::views::{
    ClientView, CostView, LogView, MeasureView, MembershipView, RingView, StripeView,
};

/// A type-erased protocol. Every value in its world has the wrapped protocol's type, so downcasts
/// cannot fail.
#[derive(Clone, Debug)]
pub struct DynProtocol {
    protocol: Value<dyn DynProtocolView>,
    /// Not part of the protocol's identity: comparisons and hashes leave it out.
    debug_text: Option<DebugText>,
    /// The keys of the settings without effect. They follow from the protocol.
    unused: Vec<&'static str>,
}

impl DynProtocol {
    pub fn new(protocol: impl ProtocolView) -> DynProtocol {
        DynProtocol {
            protocol: Value(Rc::new(Erased(protocol))),
            debug_text: None,
            unused: Vec::new(),
        }
    }

    /// Finds the settings that have no effect with `params`, from which the protocol was made.
    pub fn made_from(mut self, specs: &'static [ParamSpec], params: &Params) -> DynProtocol {
        for unused in self.facts().map_or(&[][..], |facts| facts.unused) {
            if unused.applies(params.values(specs)) {
                self.unused.push(unused.key);
            }
        }
        self
    }

    /// Sets the function that formats states, records and messages for typed exports such as ITF.
    /// Only a program that is split into chunks needs one: see [`DynValue::as_debug`].
    pub fn with_debug_text(self, debug_text: DebugText) -> DynProtocol {
        DynProtocol { debug_text: Some(debug_text), ..self }
    }

    fn view(&self) -> &dyn DynProtocolView {
        &*self.protocol.0
    }

    fn debug<D: DynValue + ?Sized>(&self, value: &Value<D>) -> String {
        match self.debug_text {
            Some(text) => text(value.0.as_any()).unwrap_or_else(|| value.0.type_name().into()),
            None => format!("{value:?}"),
        }
    }
}

impl PartialEq for DynProtocol {
    fn eq(&self, other: &Self) -> bool {
        self.protocol == other.protocol
    }
}

impl Eq for DynProtocol {}

impl PartialOrd for DynProtocol {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for DynProtocol {
    fn cmp(&self, other: &Self) -> Ordering {
        self.protocol.cmp(&other.protocol)
    }
}

impl Hash for DynProtocol {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.protocol.hash(hasher);
    }
}

impl Protocol for DynProtocol {
    type Message = Value<dyn DynDisplay>;
    type Timer = Value<dyn DynDisplay>;
    type Choice = Value<dyn DynDisplay>;
    type Request = Value<dyn DynDisplay>;
    type Response = Value<dyn DynDisplay>;
    type Note = Value<dyn DynDisplay>;
    type Durable = OrDefault;
    type State = Value<dyn DynValue>;
    type Observer = OrDefault;
    type Finding = Value<dyn DynDisplay>;

    fn reads_clock(&self) -> bool {
        self.view().reads_clock()
    }

    fn assumptions(&self) -> Assumptions {
        self.view().assumptions()
    }

    fn reliable_links(&self) -> Option<ReliableLinks> {
        Some(self.view().link_layer()?.links())
    }

    fn has_local_messages(&self) -> bool {
        self.view().script().is_some_and(|script| script.keeps_messages_local())
    }

    fn is_background_timer(&self, me: NodeId, timer: &Self::Timer) -> bool {
        self.view().script().is_some_and(|script| script.is_background(me, timer))
    }

    const SUPPLIES_LINK_LAYER: bool = true;

    fn link_layer(&self) -> Option<Box<dyn std::any::Any>> {
        Some(Box::new(self.view().link_layer()?))
    }

    fn state_after_write(&self, me: NodeId, state: &Self::State) -> Option<Self::State> {
        self.view().state_after_write(me, state)
    }

    fn disk_after_crash(
        &self,
        me: NodeId,
        state: &Self::State,
        disk: &OrDefault,
    ) -> Option<OrDefault> {
        self.view().disk_after_crash(me, state, disk)
    }

    fn fixed_choices(&self) -> Option<&FixedChoices> {
        self.view().fixed_choices()
    }

    fn with_fixed_choices(&self, choices: &FixedChoices) -> Option<Self> {
        let protocol = self.view().with_fixed_choices(choices)?;
        Some(DynProtocol { debug_text: self.debug_text, ..protocol })
    }

    fn search_bounds(&self) -> Option<SearchBounds> {
        self.view().search_bounds()
    }

    fn is_pruned(&self, seen: &OrDefault) -> bool {
        self.view().is_pruned(seen)
    }

    fn stall_timeout_us(&self) -> u64 {
        self.view().stall_timeout_us()
    }

    fn parse_request(
        &self,
        node: NodeId,
        word: RequestText,
    ) -> Result<Value<dyn DynDisplay>, String> {
        self.view().parse_request(node, word)
    }

    fn nodes(&self) -> u16 {
        self.view().nodes()
    }

    fn name(&self, node: NodeId) -> String {
        self.view().name(node)
    }

    fn interchangeable(&self) -> Vec<Vec<NodeId>> {
        self.view().interchangeable()
    }

    fn without_observed(&self, state: &Value<dyn DynValue>) -> Option<Value<dyn DynValue>> {
        self.view().without_observed(state)
    }

    fn on_start(
        &self,
        me: NodeId,
        disk: &OrDefault,
        fx: &mut Effects<DynProtocol>,
    ) -> Value<dyn DynValue> {
        self.view().on_start(me, disk, fx)
    }

    fn forced_part(
        &self,
        me: NodeId,
        on_disk: &OrDefault,
        record: &OrDefault,
    ) -> Option<OrDefault> {
        self.view().forced_part(me, on_disk, record)
    }

    fn replacement_disk(&self, me: NodeId, lost: &OrDefault) -> OrDefault {
        self.view().replacement_disk(me, lost)
    }

    fn on_message(
        &self,
        me: NodeId,
        state: &mut Value<dyn DynValue>,
        from: NodeId,
        message: &Value<dyn DynDisplay>,
        fx: &mut Effects<DynProtocol>,
    ) {
        self.view().on_message(me, state, from, message, fx);
    }

    fn on_timer(
        &self,
        me: NodeId,
        state: &mut Value<dyn DynValue>,
        timer: &Value<dyn DynDisplay>,
        fx: &mut Effects<DynProtocol>,
    ) {
        self.view().on_timer(me, state, timer, fx);
    }

    fn on_request(
        &self,
        me: NodeId,
        state: &mut Value<dyn DynValue>,
        request: &Value<dyn DynDisplay>,
        fx: &mut Effects<DynProtocol>,
    ) {
        self.view().on_request(me, state, request, fx);
    }

    fn on_choice(
        &self,
        me: NodeId,
        state: &mut Value<dyn DynValue>,
        choice: &Value<dyn DynDisplay>,
        fx: &mut Effects<DynProtocol>,
    ) {
        self.view().on_choice(me, state, choice, fx);
    }

    fn lies(
        &self,
        from: NodeId,
        to: NodeId,
        message: &Value<dyn DynDisplay>,
    ) -> Vec<Value<dyn DynDisplay>> {
        self.view().lies(from, to, message)
    }

    fn may_be_byzantine(&self, node: NodeId) -> bool {
        self.view().may_be_byzantine(node)
    }

    fn checked_with_byzantine_nodes(&self) -> Vec<Property> {
        self.view().checked_with_byzantine_nodes()
    }

    fn has_skipped(&self, seen: &OrDefault, property: Property) -> bool {
        self.view().has_skipped(seen, property)
    }

    fn rot_places(&self, me: NodeId, disk: &OrDefault, state: Option<&Value<dyn DynValue>>) -> u32 {
        self.view().rot_places(me, disk, state)
    }

    fn rot(
        &self,
        me: NodeId,
        place: u32,
        disk: &mut OrDefault,
        state: Option<&mut Value<dyn DynValue>>,
    ) {
        self.view().rot(me, place, disk, state);
    }

    fn memory(&self, me: NodeId, state: &Value<dyn DynValue>) -> StateRows {
        self.view().memory(me, state)
    }

    fn disk(&self, me: NodeId, disk: &OrDefault) -> StateRows {
        self.view().disk(me, disk)
    }

    fn observe(
        &self,
        seen: &mut OrDefault,
        world: &dyn WorldView<DynProtocol>,
        found: &mut Vec<Observation<Value<dyn DynDisplay>>>,
    ) {
        self.view().observe(seen, world, found);
    }

    fn goal(&self, seen: &OrDefault, world: &dyn WorldView<DynProtocol>) -> Goal {
        self.view().goal(seen, world)
    }

    fn misses_lasting_goal(&self, seen: &OrDefault) -> Option<bool> {
        self.view().misses_lasting_goal(seen)
    }

    fn remembered(&self, seen: &OrDefault) -> StateRows {
        self.view().remembered(seen)
    }

    fn steps_taken(&self) -> Option<u64> {
        self.view().steps_taken()
    }

    fn values_in(&self, part: &dyn Any) -> u32 {
        value::typed(part).map_or(0, |part| self.view().values_in(part))
    }
}

impl ProtocolView for DynProtocol {
    fn cluster(&self) -> ClusterInfo {
        self.view().cluster()
    }

    fn message_kind(&self, message: &Value<dyn DynDisplay>) -> u8 {
        self.view().message_kind(message)
    }

    fn slots(&self, me: NodeId, requests: &[&Value<dyn DynDisplay>]) -> Option<Slots> {
        self.view().slots(me, requests)
    }

    fn show_node(
        &self,
        me: NodeId,
        state: Option<&Value<dyn DynValue>>,
        disk: &OrDefault,
    ) -> Option<Shown> {
        self.view().show_node(me, state, disk)
    }

    fn show_marks(&self, observed: &Observed<DynProtocol>) -> Vec<ShownMark> {
        self.view().show_marks(observed)
    }

    fn show_message(&self, message: &Value<dyn DynDisplay>) -> Option<ShownMessage> {
        self.view().show_message(message)
    }

    fn message_label(&self, message: &Value<dyn DynDisplay>) -> String {
        self.view().message_label(message)
    }

    fn state_in_chinese(&self, part: StatePart<DynProtocol>) -> Option<StateRows> {
        self.view().state_in_chinese(part)
    }

    fn state_in_words(&self, part: StatePart<DynProtocol>, lang: Lang) -> Option<StateRows> {
        self.view().state_in_words(part, lang)
    }

    fn message_class(&self, message: &Value<dyn DynDisplay>) -> Option<MessageClass> {
        self.view().message_class(message)
    }

    fn message_payload(&self, message: &Value<dyn DynDisplay>) -> Option<String> {
        self.view().message_payload(message)
    }

    fn node_role(&self, me: NodeId, state: &Value<dyn DynValue>) -> Option<NodeRole> {
        self.view().node_role(me, state)
    }

    fn quorums(&self, world: &dyn WorldView<DynProtocol>) -> Vec<Quorum> {
        self.view().quorums(world)
    }

    fn look(
        &self,
        me: NodeId,
        state: Option<&Value<dyn DynValue>>,
        disk: &OrDefault,
    ) -> NodeAppearance {
        self.view().look(me, state, disk)
    }

    fn debug_state(&self, state: &Value<dyn DynValue>) -> String {
        self.debug(state)
    }

    fn debug_message(&self, message: &Value<dyn DynDisplay>) -> String {
        self.debug(message)
    }

    fn debug_disk(&self, disk: &OrDefault) -> String {
        self.debug(&self.view().whole_disk(disk))
    }

    fn note(&self, note: &Value<dyn DynDisplay>) -> LocalizedText {
        self.view().note(note)
    }

    fn finding(&self, finding: &Value<dyn DynDisplay>) -> LocalizedText {
        self.view().finding(finding)
    }

    fn why_unchecked(
        &self,
        property: Property,
        so_far: &SoFar,
        seen: Option<&OrDefault>,
    ) -> Option<StaticText> {
        self.view().why_unchecked(property, so_far, seen)
    }

    fn variables_read(
        &self,
        property: Property,
        seen: &OrDefault,
        world: &dyn WorldView<DynProtocol>,
    ) -> Vec<(NodeId, &'static str)> {
        self.view().variables_read(property, seen, world)
    }

    fn evidence(&self, seen: &OrDefault, applied: u32) -> Option<Vec<&'static [Property]>> {
        self.view().evidence(seen, applied)
    }

    fn param_control(&self, key: &str) -> ParamControl {
        if self.unused.contains(&key) {
            ParamControl::Unused
        } else {
            self.view().param_control(key)
        }
    }

    fn plural(&self, note: &Self::Note) -> Option<String> {
        self.view().plural(note)
    }

    fn reader_view(&self, naming: Naming) -> Option<Box<dyn ReaderView<Self> + '_>> {
        self.view().reader_view(naming)
    }

    fn refusal_in(&self, step: &NodeStep<Self>) -> Option<Refusal> {
        self.view().refusal_in(step)
    }

    fn reaction_in(&self, step: &NodeStep<Self>) -> Option<Remark> {
        self.view().reaction_in(step)
    }

    fn outcome_text(&self, observed: &Observed<Self>) -> Option<LocalizedText> {
        self.view().outcome_text(observed)
    }

    fn remark(&self, on: Remarked<Self>) -> Option<Remark> {
        self.view().remark(on)
    }

    fn goal_text(&self, world: &dyn WorldView<DynProtocol>, goal: Goal) -> LocalizedText {
        self.view().goal_text(world, goal)
    }

    fn holding(
        &self,
        me: NodeId,
        state: Option<&Value<dyn DynValue>>,
        disk: &OrDefault,
    ) -> Option<Holding> {
        self.view().holding(me, state, disk)
    }

    fn detection_us(&self) -> u64 {
        self.view().detection_us()
    }

    fn holding_stamp(&self, state: &Value<dyn DynValue>) -> Option<u64> {
        self.view().holding_stamp(state)
    }

    fn ran(&self, react: &mut dyn FnMut()) -> Vec<RanPart> {
        self.view().ran(react)
    }

    fn examples(&self) -> Option<(DynProtocol, Vec<Property>)> {
        let (protocol, properties) = self.view().examples()?;
        Some((DynProtocol { debug_text: self.debug_text, ..protocol }, properties))
    }

    fn uses_clocks(&self) -> bool {
        self.view().uses_clocks()
    }

    fn weaken_disk(&self, params: &mut Params) {
        self.view().weaken_disk(params);
    }

    fn watch_coverage(&self) {
        self.view().watch_coverage();
    }

    fn script_warnings(&self) -> Vec<Warning> {
        self.view().script_warnings()
    }

    fn is_exercise(&self) -> bool {
        self.view().is_exercise()
    }

    fn line_of(&self, property: &str) -> Option<u32> {
        self.view().line_of(property)
    }

    fn measure_view(&self) -> &dyn MeasureView<DynProtocol> {
        self.view()
    }

    fn cost_view(&self) -> &dyn CostView<DynProtocol> {
        self.view()
    }

    fn client_view(&self) -> &dyn ClientView<DynProtocol> {
        self.view()
    }

    fn log_view(&self) -> &dyn LogView<DynProtocol> {
        self.view()
    }

    fn ring_view(&self) -> &dyn RingView<DynProtocol> {
        self.view()
    }

    fn membership_view(&self) -> &dyn MembershipView<DynProtocol> {
        self.view()
    }

    fn script(&self) -> Option<&dyn ScriptView<DynProtocol>> {
        self.view().script()
    }

    fn facts(&self) -> Option<&'static Facts> {
        self.view().facts()
    }

    fn stripe_view(&self) -> &dyn StripeView<DynProtocol> {
        self.view()
    }
}
