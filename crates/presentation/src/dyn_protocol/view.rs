//! The trait object behind [`DynProtocol`]. It restores the types of the arguments, calls the
//! protocol, and removes the types from the result.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_sim::assumptions::{Assumptions, SearchBounds};
use splitbrain_sim::fixed_choices::FixedChoices;
use splitbrain_sim::params::Params;
use splitbrain_sim::protocol::{
    Effect, Effects, Goal, NodeId, Observation, Property, StateRows, StateValue,
};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::scheduler::link_layer::LinkLayer;

use crate::checks::SoFar;
use crate::dyn_protocol::DynProtocol;
use crate::dyn_protocol::reader_view::ErasedReaderView;
use crate::dyn_protocol::typed_world::{TypedWorld, World};
use crate::dyn_protocol::value::{DynDisplay, DynValue, OrDefault, Value};
use crate::facts::Facts;
use crate::lanes::Holding;
use crate::model_check::report::Warning;
use crate::notation::StatePart;
use crate::player::{ClusterInfo, LocalizedText, ParamControl, RanPart};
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

pub(super) type Any = Value<dyn DynValue>;
pub(super) type Displayable = Value<dyn DynDisplay>;

/// A protocol that takes and returns the values of [`DynProtocol`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Erased<P>(pub(super) P);

/// [`ProtocolView`] as a trait object, implemented once for all protocols.
pub trait DynProtocolView:
    DynValue
    + MeasureView<DynProtocol>
    + CostView<DynProtocol>
    + ClientView<DynProtocol>
    + LogView<DynProtocol>
    + RingView<DynProtocol>
    + MembershipView<DynProtocol>
    + StripeView<DynProtocol>
{
    fn reads_clock(&self) -> bool;
    fn assumptions(&self) -> Assumptions;
    fn link_layer(&self) -> Option<LinkLayer<DynProtocol>>;
    fn state_after_write(&self, me: NodeId, state: &Any) -> Option<Any>;
    fn disk_after_crash(&self, me: NodeId, state: &Any, disk: &OrDefault) -> Option<OrDefault>;
    fn fixed_choices(&self) -> Option<&FixedChoices>;
    fn with_fixed_choices(&self, choices: &FixedChoices) -> Option<DynProtocol>;
    fn search_bounds(&self) -> Option<SearchBounds>;
    fn is_pruned(&self, seen: &OrDefault) -> bool;
    fn misses_lasting_goal(&self, seen: &OrDefault) -> Option<bool>;
    fn remembered(&self, seen: &OrDefault) -> StateRows;
    fn stall_timeout_us(&self) -> u64;
    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<Displayable, String>;
    fn nodes(&self) -> u16;
    fn name(&self, node: NodeId) -> String;
    fn interchangeable(&self) -> Vec<Vec<NodeId>>;
    fn without_observed(&self, state: &Any) -> Option<Any>;
    fn on_start(&self, me: NodeId, disk: &OrDefault, fx: &mut Effects<DynProtocol>) -> Any;
    fn forced_part(&self, me: NodeId, on_disk: &OrDefault, record: &OrDefault)
    -> Option<OrDefault>;
    fn replacement_disk(&self, me: NodeId, lost: &OrDefault) -> OrDefault;
    fn on_message(
        &self,
        me: NodeId,
        state: &mut Any,
        from: NodeId,
        message: &Displayable,
        fx: &mut Effects<DynProtocol>,
    );
    fn on_timer(
        &self,
        me: NodeId,
        state: &mut Any,
        timer: &Displayable,
        fx: &mut Effects<DynProtocol>,
    );
    fn on_request(
        &self,
        me: NodeId,
        state: &mut Any,
        request: &Displayable,
        fx: &mut Effects<DynProtocol>,
    );
    fn on_choice(
        &self,
        me: NodeId,
        state: &mut Any,
        choice: &Displayable,
        fx: &mut Effects<DynProtocol>,
    );
    fn lies(&self, from: NodeId, to: NodeId, message: &Displayable) -> Vec<Displayable>;
    fn may_be_byzantine(&self, node: NodeId) -> bool;
    fn checked_with_byzantine_nodes(&self) -> Vec<Property>;
    fn has_skipped(&self, seen: &OrDefault, property: Property) -> bool;
    fn rot_places(&self, me: NodeId, disk: &OrDefault, state: Option<&Any>) -> u32;
    fn rot(&self, me: NodeId, place: u32, disk: &mut OrDefault, state: Option<&mut Any>);
    fn memory(&self, me: NodeId, state: &Any) -> StateRows;
    fn disk(&self, me: NodeId, disk: &OrDefault) -> StateRows;
    fn observe(
        &self,
        seen: &mut OrDefault,
        world: World,
        found: &mut Vec<Observation<Displayable>>,
    );
    fn goal(&self, seen: &OrDefault, world: World) -> Goal;
    fn cluster(&self) -> ClusterInfo;
    fn message_kind(&self, message: &Displayable) -> u8;
    fn slots(&self, me: NodeId, requests: &[&Displayable]) -> Option<Slots>;
    fn show_node(&self, me: NodeId, state: Option<&Any>, disk: &OrDefault) -> Option<Shown>;
    fn show_marks(&self, observed: &Observed<DynProtocol>) -> Vec<ShownMark>;
    fn show_message(&self, message: &Displayable) -> Option<ShownMessage>;
    fn message_label(&self, message: &Displayable) -> String;
    fn state_in_chinese(&self, part: StatePart<DynProtocol>) -> Option<StateRows>;
    fn state_in_words(&self, part: StatePart<DynProtocol>, lang: Lang) -> Option<StateRows>;
    fn message_class(&self, message: &Displayable) -> Option<MessageClass>;
    fn message_payload(&self, message: &Displayable) -> Option<String>;
    fn node_role(&self, me: NodeId, state: &Any) -> Option<NodeRole>;
    fn quorums(&self, world: World) -> Vec<Quorum>;
    fn look(&self, me: NodeId, state: Option<&Any>, disk: &OrDefault) -> NodeAppearance;
    /// Returns the disk's record, with an implicit default replaced by the concrete default value.
    fn whole_disk(&self, disk: &OrDefault) -> Any;
    fn note(&self, note: &Displayable) -> LocalizedText;
    fn finding(&self, finding: &Displayable) -> LocalizedText;
    fn why_unchecked(
        &self,
        property: Property,
        so_far: &SoFar,
        seen: Option<&OrDefault>,
    ) -> Option<StaticText>;
    fn variables_read(
        &self,
        property: Property,
        seen: &OrDefault,
        world: World,
    ) -> Vec<(NodeId, &'static str)>;
    fn evidence(&self, seen: &OrDefault, applied: u32) -> Option<Vec<&'static [Property]>>;
    fn param_control(&self, key: &str) -> ParamControl;
    fn plural(&self, note: &Displayable) -> Option<String>;
    fn reader_view(&self, naming: Naming) -> Option<Box<dyn ReaderView<DynProtocol> + '_>>;
    fn refusal_in(&self, step: &NodeStep<DynProtocol>) -> Option<Refusal>;
    fn reaction_in(&self, step: &NodeStep<DynProtocol>) -> Option<Remark>;
    fn outcome_text(&self, observed: &Observed<DynProtocol>) -> Option<LocalizedText>;
    fn remark(&self, on: Remarked<DynProtocol>) -> Option<Remark>;
    fn goal_text(&self, world: World, goal: Goal) -> LocalizedText;
    fn holding(&self, me: NodeId, state: Option<&Any>, disk: &OrDefault) -> Option<Holding>;
    fn holding_stamp(&self, state: &Any) -> Option<u64>;
    fn detection_us(&self) -> u64;
    fn steps_taken(&self) -> Option<u64>;
    fn values_in(&self, part: &dyn std::any::Any) -> u32;
    fn ran(&self, react: &mut dyn FnMut()) -> Vec<RanPart>;
    fn examples(&self) -> Option<(DynProtocol, Vec<Property>)>;
    fn uses_clocks(&self) -> bool;
    fn weaken_disk(&self, params: &mut Params);
    fn watch_coverage(&self);
    fn script_warnings(&self) -> Vec<Warning>;
    fn is_exercise(&self) -> bool;
    fn line_of(&self, property: &str) -> Option<u32>;
    fn script(&self) -> Option<&dyn ScriptView<DynProtocol>>;
    fn facts(&self) -> Option<&'static Facts>;
}

impl<P: ProtocolView> DynProtocolView for Erased<P> {
    fn reads_clock(&self) -> bool {
        self.0.reads_clock()
    }

    fn assumptions(&self) -> Assumptions {
        self.0.assumptions()
    }

    fn link_layer(&self) -> Option<LinkLayer<DynProtocol>> {
        Some(LinkLayer::new(self.0.reliable_links()?))
    }

    // In this method and the next, the first line removes the rest for protocols in Rust.
    fn state_after_write(&self, me: NodeId, state: &Any) -> Option<Any> {
        self.0.reliable_links()?;
        self.0.state_after_write(me, state.get()).map(Value::new)
    }

    fn disk_after_crash(&self, me: NodeId, state: &Any, disk: &OrDefault) -> Option<OrDefault> {
        self.0.reliable_links()?;
        with(disk, |disk| self.0.disk_after_crash(me, state.get(), disk)).map(OrDefault::full)
    }

    fn fixed_choices(&self) -> Option<&FixedChoices> {
        self.0.fixed_choices()
    }

    fn with_fixed_choices(&self, choices: &FixedChoices) -> Option<DynProtocol> {
        self.0.with_fixed_choices(choices).map(DynProtocol::new)
    }

    fn search_bounds(&self) -> Option<SearchBounds> {
        self.0.search_bounds()
    }

    fn is_pruned(&self, seen: &OrDefault) -> bool {
        with(seen, |seen| self.0.is_pruned(seen))
    }

    fn misses_lasting_goal(&self, seen: &OrDefault) -> Option<bool> {
        with(seen, |seen| self.0.misses_lasting_goal(seen))
    }

    fn remembered(&self, seen: &OrDefault) -> StateRows {
        with(seen, |seen| self.0.remembered(seen))
    }

    fn stall_timeout_us(&self) -> u64 {
        self.0.stall_timeout_us()
    }

    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<Displayable, String> {
        self.0.parse_request(node, word).map(Value::displayable)
    }

    fn nodes(&self) -> u16 {
        self.0.nodes()
    }

    fn name(&self, node: NodeId) -> String {
        self.0.name(node)
    }

    fn interchangeable(&self) -> Vec<Vec<NodeId>> {
        self.0.interchangeable()
    }

    fn without_observed(&self, state: &Any) -> Option<Any> {
        self.0.without_observed(state.get()).map(Value::new)
    }

    fn on_start(&self, me: NodeId, disk: &OrDefault, fx: &mut Effects<DynProtocol>) -> Any {
        with(disk, |disk| Value::new(react(fx, |fx| self.0.on_start(me, disk, fx))))
    }

    fn forced_part(
        &self,
        me: NodeId,
        on_disk: &OrDefault,
        record: &OrDefault,
    ) -> Option<OrDefault> {
        let part =
            with(on_disk, |on_disk| with(record, |record| self.0.forced_part(me, on_disk, record)));
        part.map(OrDefault::full)
    }

    fn replacement_disk(&self, me: NodeId, lost: &OrDefault) -> OrDefault {
        let disk = with(lost, |lost| self.0.replacement_disk(me, lost));
        if disk == P::Durable::default() { OrDefault::default() } else { OrDefault::full(disk) }
    }

    fn on_message(
        &self,
        me: NodeId,
        state: &mut Any,
        from: NodeId,
        message: &Displayable,
        fx: &mut Effects<DynProtocol>,
    ) {
        react(fx, |fx| self.0.on_message(me, state.edit(), from, message.get(), fx));
    }

    fn on_timer(
        &self,
        me: NodeId,
        state: &mut Any,
        timer: &Displayable,
        fx: &mut Effects<DynProtocol>,
    ) {
        react(fx, |fx| self.0.on_timer(me, state.edit(), timer.get(), fx));
    }

    fn on_request(
        &self,
        me: NodeId,
        state: &mut Any,
        request: &Displayable,
        fx: &mut Effects<DynProtocol>,
    ) {
        react(fx, |fx| self.0.on_request(me, state.edit(), request.get(), fx));
    }

    fn on_choice(
        &self,
        me: NodeId,
        state: &mut Any,
        choice: &Displayable,
        fx: &mut Effects<DynProtocol>,
    ) {
        react(fx, |fx| self.0.on_choice(me, state.edit(), choice.get(), fx));
    }

    fn lies(&self, from: NodeId, to: NodeId, message: &Displayable) -> Vec<Displayable> {
        self.0.lies(from, to, message.get()).into_iter().map(Value::displayable).collect()
    }

    fn may_be_byzantine(&self, node: NodeId) -> bool {
        self.0.may_be_byzantine(node)
    }

    fn checked_with_byzantine_nodes(&self) -> Vec<Property> {
        self.0.checked_with_byzantine_nodes()
    }

    fn has_skipped(&self, seen: &OrDefault, property: Property) -> bool {
        with(seen, |seen| self.0.has_skipped(seen, property))
    }

    fn rot_places(&self, me: NodeId, disk: &OrDefault, state: Option<&Any>) -> u32 {
        with(disk, |disk| self.0.rot_places(me, disk, state.map(Value::get)))
    }

    fn rot(&self, me: NodeId, place: u32, disk: &mut OrDefault, state: Option<&mut Any>) {
        self.0.rot(me, place, disk.edit(), state.map(Value::edit));
    }

    fn memory(&self, me: NodeId, state: &Any) -> StateRows {
        self.0.memory(me, state.get())
    }

    fn disk(&self, me: NodeId, disk: &OrDefault) -> StateRows {
        with(disk, |disk| self.0.disk(me, disk))
    }

    fn observe(
        &self,
        seen: &mut OrDefault,
        world: World,
        found: &mut Vec<Observation<Displayable>>,
    ) {
        let mut typed = Vec::new();
        self.0.observe(seen.edit(), &TypedWorld::new(world), &mut typed);
        for Observation { finding, bears_on, violates } in typed {
            found.push(Observation { finding: Value::displayable(finding), bears_on, violates });
        }
    }

    fn goal(&self, seen: &OrDefault, world: World) -> Goal {
        with(seen, |seen| self.0.goal(seen, &TypedWorld::new(world)))
    }

    fn cluster(&self) -> ClusterInfo {
        self.0.cluster()
    }

    fn message_kind(&self, message: &Displayable) -> u8 {
        self.0.message_kind(message.get())
    }

    fn slots(&self, me: NodeId, requests: &[&Displayable]) -> Option<Slots> {
        let requests: Vec<&P::Request> = requests.iter().map(|request| request.get()).collect();
        self.0.slots(me, &requests)
    }

    fn show_node(&self, me: NodeId, state: Option<&Any>, disk: &OrDefault) -> Option<Shown> {
        with(disk, |disk| self.0.show_node(me, state.map(Value::get), disk))
    }

    fn show_marks(&self, observed: &Observed<DynProtocol>) -> Vec<ShownMark> {
        with_typed_observed(observed, |observed| self.0.show_marks(observed))
    }

    fn show_message(&self, message: &Displayable) -> Option<ShownMessage> {
        self.0.show_message(message.get())
    }

    fn message_label(&self, message: &Displayable) -> String {
        self.0.message_label(message.get())
    }

    fn state_in_chinese(&self, part: StatePart<DynProtocol>) -> Option<StateRows> {
        self.0.state_in_chinese(typed_part(part, &P::Durable::default()))
    }

    fn state_in_words(&self, part: StatePart<DynProtocol>, lang: Lang) -> Option<StateRows> {
        self.0.state_in_words(typed_part(part, &P::Durable::default()), lang)
    }

    fn message_class(&self, message: &Displayable) -> Option<MessageClass> {
        self.0.message_class(message.get())
    }

    fn message_payload(&self, message: &Displayable) -> Option<String> {
        self.0.message_payload(message.get())
    }

    fn node_role(&self, me: NodeId, state: &Any) -> Option<NodeRole> {
        self.0.node_role(me, state.get())
    }

    fn quorums(&self, world: World) -> Vec<Quorum> {
        self.0.quorums(&TypedWorld::new(world))
    }

    fn look(&self, me: NodeId, state: Option<&Any>, disk: &OrDefault) -> NodeAppearance {
        with(disk, |disk| self.0.look(me, state.map(Value::get), disk))
    }

    fn whole_disk(&self, disk: &OrDefault) -> Any {
        with(disk, |disk: &P::Durable| Value::new(disk.clone()))
    }

    fn note(&self, note: &Displayable) -> LocalizedText {
        self.0.note(note.get())
    }

    fn finding(&self, finding: &Displayable) -> LocalizedText {
        self.0.finding(finding.get())
    }

    fn why_unchecked(
        &self,
        property: Property,
        so_far: &SoFar,
        seen: Option<&OrDefault>,
    ) -> Option<StaticText> {
        self.0.why_unchecked(property, so_far, seen.and_then(OrDefault::get))
    }

    fn variables_read(
        &self,
        property: Property,
        seen: &OrDefault,
        world: World,
    ) -> Vec<(NodeId, &'static str)> {
        let read = |seen| self.0.variables_read(property, seen, &TypedWorld::new(world));
        seen.get().map(read).unwrap_or_default()
    }

    fn evidence(&self, seen: &OrDefault, applied: u32) -> Option<Vec<&'static [Property]>> {
        self.0.evidence(seen.get()?, applied)
    }

    fn param_control(&self, key: &str) -> ParamControl {
        self.0.param_control(key)
    }

    fn plural(&self, note: &Displayable) -> Option<String> {
        self.0.plural(note.get())
    }

    fn reader_view(&self, naming: Naming) -> Option<Box<dyn ReaderView<DynProtocol> + '_>> {
        Some(Box::new(ErasedReaderView(self.0.reader_view(naming)?)))
    }

    fn refusal_in(&self, step: &NodeStep<DynProtocol>) -> Option<Refusal> {
        with_typed_step(step, |step| self.0.refusal_in(step))
    }

    fn reaction_in(&self, step: &NodeStep<DynProtocol>) -> Option<Remark> {
        with_typed_step(step, |step| self.0.reaction_in(step))
    }

    fn outcome_text(&self, observed: &Observed<DynProtocol>) -> Option<LocalizedText> {
        with_typed_observed(observed, |observed| self.0.outcome_text(observed))
    }

    fn remark(&self, on: Remarked<DynProtocol>) -> Option<Remark> {
        self.0.remark(typed_remarked(on))
    }

    fn goal_text(&self, world: World, goal: Goal) -> LocalizedText {
        self.0.goal_text(&TypedWorld::new(world), goal)
    }

    fn detection_us(&self) -> u64 {
        self.0.detection_us()
    }

    fn holding_stamp(&self, state: &Any) -> Option<u64> {
        self.0.holding_stamp(state.get())
    }

    fn holding(&self, me: NodeId, state: Option<&Any>, disk: &OrDefault) -> Option<Holding> {
        with(disk, |disk| self.0.holding(me, state.map(Value::get), disk))
    }

    fn steps_taken(&self) -> Option<u64> {
        self.0.steps_taken()
    }

    fn values_in(&self, part: &dyn std::any::Any) -> u32 {
        self.0.values_in(part)
    }

    fn ran(&self, react: &mut dyn FnMut()) -> Vec<RanPart> {
        self.0.ran(react)
    }

    fn examples(&self) -> Option<(DynProtocol, Vec<Property>)> {
        self.0.examples().map(|(protocol, properties)| (DynProtocol::new(protocol), properties))
    }

    fn uses_clocks(&self) -> bool {
        self.0.uses_clocks()
    }

    fn weaken_disk(&self, params: &mut Params) {
        self.0.weaken_disk(params);
    }

    fn watch_coverage(&self) {
        self.0.watch_coverage();
    }

    fn script_warnings(&self) -> Vec<Warning> {
        self.0.script_warnings()
    }

    fn is_exercise(&self) -> bool {
        self.0.is_exercise()
    }

    fn line_of(&self, property: &str) -> Option<u32> {
        self.0.line_of(property)
    }

    fn script(&self) -> Option<&dyn ScriptView<DynProtocol>> {
        self.0.script().map(|_| self as _)
    }

    fn facts(&self) -> Option<&'static Facts> {
        self.0.facts()
    }
}

/// Calls `look` with the value in `slot`, or with the default of `T` if the slot is empty.
pub(super) fn with<T: StateValue + Default, R>(slot: &OrDefault, look: impl FnOnce(&T) -> R) -> R {
    match slot.get() {
        Some(value) => look(value),
        None => look(&T::default()),
    }
}

/// Calls `look` with a step in the protocol's own types.
pub(super) fn with_typed_step<P: ProtocolView, R>(
    step: &NodeStep<DynProtocol>,
    look: impl FnOnce(&NodeStep<P>) -> R,
) -> R {
    look(&NodeStep {
        node: step.node,
        note: step.note.map(|note| note.get()),
        received: step.received.map(|message| message.get()),
        from: step.from,
        sent: step.sent.map(|message| message.get()),
        state: &|| Some((step.state)()?.get::<P::State>().clone()),
        earlier_state: &|| Some((step.earlier_state)()?.get::<P::State>().clone()),
    })
}

/// Calls `look` with what is observed, in the protocol's own types.
pub(super) fn with_typed_observed<P: ProtocolView, R>(
    observed: &Observed<DynProtocol>,
    look: impl FnOnce(&Observed<P>) -> R,
) -> R {
    look(&Observed {
        world: &TypedWorld::new(observed.world),
        findings: observed.findings.iter().map(|finding| finding.get()).collect(),
        goal: observed.goal,
        clocks_us: observed.clocks_us.clone(),
    })
}

/// The subject of a remark in the protocol's own types.
pub(super) fn typed_remarked<P: ProtocolView>(on: Remarked<'_, DynProtocol>) -> Remarked<'_, P> {
    match on {
        Remarked::Note(note) => Remarked::Note(note.get()),
        Remarked::Finding(finding) => Remarked::Finding(finding.get()),
        Remarked::Response(response) => Remarked::Response(response.get()),
    }
}

/// Runs a handler of the typed protocol, and appends its effects to `fx` with their types erased.
fn react<P: ProtocolView, R>(
    fx: &mut Effects<DynProtocol>,
    reaction: impl FnOnce(&mut Effects<P>) -> R,
) -> R {
    let mut typed = Effects::new(fx.clock_us());
    let result = reaction(&mut typed);
    for effect in typed.take() {
        fx.push(erase_types(effect));
    }
    result
}

fn erase_types<P: ProtocolView>(effect: Effect<P>) -> Effect<DynProtocol> {
    match effect {
        Effect::Send { to, message } => Effect::Send { to, message: Value::displayable(message) },
        Effect::SetTimer { timer, span } => {
            Effect::SetTimer { timer: Value::displayable(timer), span }
        }
        Effect::CancelTimer { timer } => Effect::CancelTimer { timer: Value::displayable(timer) },
        Effect::Persist(record) => Effect::Persist(OrDefault::full(record)),
        Effect::Write(record) => Effect::Write(OrDefault::full(record)),
        Effect::Choose(choices) => {
            Effect::Choose(choices.into_iter().map(Value::displayable).collect())
        }
        Effect::Reply(response) => Effect::Reply(Value::displayable(response)),
        Effect::Note(note) => Effect::Note(Value::displayable(note)),
    }
}

/// A part of a node's state in the protocol's own types. `empty` stands for an unwritten disk.
fn typed_part<'a, P: ProtocolView>(
    part: StatePart<'a, DynProtocol>,
    empty: &'a P::Durable,
) -> StatePart<'a, P> {
    match part {
        StatePart::Memory(me, state) => StatePart::Memory(me, state.get()),
        StatePart::Disk(me, disk) => StatePart::Disk(me, disk.get().unwrap_or(empty)),
        StatePart::Timer(timer) => StatePart::Timer(timer.get()),
        StatePart::Write { before, after } => StatePart::Write {
            before: before.get().unwrap_or(empty),
            after: after.get().unwrap_or(empty),
        },
    }
}
