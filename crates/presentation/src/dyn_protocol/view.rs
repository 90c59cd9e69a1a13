//! The trait object behind [`DynProtocol`]. It restores the types of the arguments, calls the
//! protocol, and removes the types from the result.

use splitbrain_judge::session::Session;
use splitbrain_sim::protocol::{Effect, Effects, Goal, NodeId, Observation, StateRows, StateValue};
use splitbrain_sim::request_text::RequestText;

use crate::costs::{Attribution, Block, Lock, Written};
use crate::dyn_protocol::DynProtocol;
use crate::dyn_protocol::typed_world::{TypedWorld, World};
use crate::dyn_protocol::value::{DynDisplay, DynValue, OrDefault, Value};
use crate::history::{Completion, Operation};
use crate::lanes::requests::{Reaction, RequestStep};
use crate::lanes::{Clients, Holding};
use crate::logs::{LogMessage, Logs, Origin};
use crate::manner::Manner;
use crate::player::{ClusterInfo, LocalizedText, RanPart};
use crate::protocol_view::{NodeAppearance, ProtocolView};
use crate::ring_data::{Comparing, KeyPath, RingPicture};

type Any = Value<dyn DynValue>;
type Displayable = Value<dyn DynDisplay>;

/// [`ProtocolView`] as a trait object, implemented once for all protocols.
pub trait DynProtocolView: DynValue {
    fn reads_clock(&self) -> bool;
    fn stall_timeout_us(&self) -> u64;
    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<Displayable, String>;
    fn nodes(&self) -> u16;
    fn name(&self, node: NodeId) -> String;
    fn interchangeable(&self) -> Vec<Vec<NodeId>>;
    fn on_start(&self, me: NodeId, disk: &OrDefault, fx: &mut Effects<DynProtocol>) -> Any;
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
    fn message_label(&self, message: &Displayable) -> String;
    fn look(&self, me: NodeId, state: Option<&Any>, disk: &OrDefault) -> NodeAppearance;
    /// The disk with the default of its type in place of nothing.
    fn whole_disk(&self, disk: &OrDefault) -> Any;
    fn note(&self, note: &Displayable) -> LocalizedText;
    fn finding(&self, finding: &Displayable) -> LocalizedText;
    fn goal_text(&self, world: World, goal: Goal) -> LocalizedText;
    fn work(&self, of: Attribution<DynProtocol>) -> Option<String>;
    fn written(&self, before: &OrDefault, after: &OrDefault) -> Option<Written>;
    fn co_located(&self, a: NodeId, b: NodeId) -> bool;
    fn locks(&self, me: NodeId, state: Option<&Any>, disk: &OrDefault) -> Vec<Lock>;
    fn blocked(&self, world: World) -> Vec<Block>;
    fn clients(&self) -> Clients;
    fn manner(&self) -> Option<Manner>;
    fn request_steps(&self, of: &Reaction<DynProtocol>) -> Vec<RequestStep>;
    fn sessions<'a>(&self, state: &'a Any, is_writing: bool) -> Vec<&'a Session>;
    fn holding(&self, me: NodeId, state: Option<&Any>, disk: &OrDefault) -> Option<Holding>;
    fn holding_stamp(&self, state: &Any) -> Option<u64>;
    fn operation(&self, request: &Displayable) -> Operation;
    fn completion(&self, response: &Displayable) -> Completion;
    fn steps_taken(&self) -> Option<u64>;
    fn values_in(&self, part: &dyn std::any::Any) -> u32;
    fn ran(&self, react: &mut dyn FnMut()) -> Vec<RanPart>;
    fn carried(&self, message: &Displayable) -> Vec<((u32, u32), u32)>;
    fn ring(&self, world: World, viewer: Option<NodeId>) -> Option<RingPicture>;
    fn ring_stamp(&self, world: World, viewer: Option<NodeId>) -> Option<u64>;
    fn ring_key(&self, world: World, viewer: Option<NodeId>, name: &str) -> Option<KeyPath>;
    fn comparison(&self, world: World, viewer: Option<NodeId>) -> Option<Box<dyn Comparing>>;
    fn logs(&self, world: World, committed: Option<&Displayable>) -> Option<Logs>;
    fn tells_commitment(&self, finding: &Displayable) -> bool;
    fn committed_origin(&self, finding: &Displayable, index: u32) -> Option<Origin>;
    fn log_message(&self, message: &Displayable) -> LogMessage;
}

impl<P: ProtocolView> DynProtocolView for P {
    fn reads_clock(&self) -> bool {
        P::reads_clock(self)
    }

    fn stall_timeout_us(&self) -> u64 {
        P::stall_timeout_us(self)
    }

    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<Displayable, String> {
        P::parse_request(self, node, word).map(Value::displayable)
    }

    fn nodes(&self) -> u16 {
        P::nodes(self)
    }

    fn name(&self, node: NodeId) -> String {
        P::name(self, node)
    }

    fn interchangeable(&self) -> Vec<Vec<NodeId>> {
        P::interchangeable(self)
    }

    fn on_start(&self, me: NodeId, disk: &OrDefault, fx: &mut Effects<DynProtocol>) -> Any {
        with(disk, |disk| Value::new(react(fx, |fx| P::on_start(self, me, disk, fx))))
    }

    fn on_message(
        &self,
        me: NodeId,
        state: &mut Any,
        from: NodeId,
        message: &Displayable,
        fx: &mut Effects<DynProtocol>,
    ) {
        react(fx, |fx| P::on_message(self, me, state.edit(), from, message.get(), fx));
    }

    fn on_timer(
        &self,
        me: NodeId,
        state: &mut Any,
        timer: &Displayable,
        fx: &mut Effects<DynProtocol>,
    ) {
        react(fx, |fx| P::on_timer(self, me, state.edit(), timer.get(), fx));
    }

    fn on_request(
        &self,
        me: NodeId,
        state: &mut Any,
        request: &Displayable,
        fx: &mut Effects<DynProtocol>,
    ) {
        react(fx, |fx| P::on_request(self, me, state.edit(), request.get(), fx));
    }

    fn on_choice(
        &self,
        me: NodeId,
        state: &mut Any,
        choice: &Displayable,
        fx: &mut Effects<DynProtocol>,
    ) {
        react(fx, |fx| P::on_choice(self, me, state.edit(), choice.get(), fx));
    }

    fn memory(&self, me: NodeId, state: &Any) -> StateRows {
        P::memory(self, me, state.get())
    }

    fn disk(&self, me: NodeId, disk: &OrDefault) -> StateRows {
        with(disk, |disk| P::disk(self, me, disk))
    }

    fn observe(
        &self,
        seen: &mut OrDefault,
        world: World,
        found: &mut Vec<Observation<Displayable>>,
    ) {
        let mut typed = Vec::new();
        P::observe(self, seen.edit(), &TypedWorld::new(world), &mut typed);
        for Observation { finding, bears_on, violates } in typed {
            found.push(Observation { finding: Value::displayable(finding), bears_on, violates });
        }
    }

    fn goal(&self, seen: &OrDefault, world: World) -> Goal {
        with(seen, |seen| P::goal(self, seen, &TypedWorld::new(world)))
    }

    fn cluster(&self) -> ClusterInfo {
        P::cluster(self)
    }

    fn message_kind(&self, message: &Displayable) -> u8 {
        P::message_kind(self, message.get())
    }

    fn message_label(&self, message: &Displayable) -> String {
        P::message_label(self, message.get())
    }

    fn look(&self, me: NodeId, state: Option<&Any>, disk: &OrDefault) -> NodeAppearance {
        with(disk, |disk| P::look(self, me, state.map(Value::get), disk))
    }

    fn whole_disk(&self, disk: &OrDefault) -> Any {
        with(disk, |disk: &P::Durable| Value::new(disk.clone()))
    }

    fn note(&self, note: &Displayable) -> LocalizedText {
        P::note(self, note.get())
    }

    fn finding(&self, finding: &Displayable) -> LocalizedText {
        P::finding(self, finding.get())
    }

    fn goal_text(&self, world: World, goal: Goal) -> LocalizedText {
        P::goal_text(self, &TypedWorld::new(world), goal)
    }

    fn work(&self, of: Attribution<DynProtocol>) -> Option<String> {
        let of = match of {
            Attribution::Message(message) => Attribution::Message(message.get()),
            Attribution::Response(response) => Attribution::Response(response.get()),
            Attribution::Note(note) => Attribution::Note(note.get()),
        };
        P::work(self, of)
    }

    fn written(&self, before: &OrDefault, after: &OrDefault) -> Option<Written> {
        with(before, |before| with(after, |after| P::written(self, before, after)))
    }

    fn co_located(&self, a: NodeId, b: NodeId) -> bool {
        P::co_located(self, a, b)
    }

    fn locks(&self, me: NodeId, state: Option<&Any>, disk: &OrDefault) -> Vec<Lock> {
        with(disk, |disk| P::locks(self, me, state.map(Value::get), disk))
    }

    fn blocked(&self, world: World) -> Vec<Block> {
        P::blocked(self, &TypedWorld::new(world))
    }

    fn clients(&self) -> Clients {
        P::clients(self)
    }

    fn manner(&self) -> Option<Manner> {
        P::manner(self)
    }

    fn request_steps(&self, of: &Reaction<DynProtocol>) -> Vec<RequestStep> {
        P::request_steps(
            self,
            &Reaction {
                node: of.node,
                request: of.request.map(Value::get),
                notes: of.notes.iter().map(|note| note.get()).collect(),
                answers: of.answers.iter().map(|answer| answer.get()).collect(),
                state: of.state.map(Value::get),
            },
        )
    }

    fn sessions<'a>(&self, state: &'a Any, is_writing: bool) -> Vec<&'a Session> {
        P::sessions(self, state.get(), is_writing)
    }

    fn holding_stamp(&self, state: &Any) -> Option<u64> {
        ProtocolView::holding_stamp(self, state.get())
    }

    fn holding(&self, me: NodeId, state: Option<&Any>, disk: &OrDefault) -> Option<Holding> {
        with(disk, |disk| P::holding(self, me, state.map(Value::get), disk))
    }

    fn operation(&self, request: &Displayable) -> Operation {
        P::operation(self, request.get())
    }

    fn completion(&self, response: &Displayable) -> Completion {
        P::completion(self, response.get())
    }

    fn steps_taken(&self) -> Option<u64> {
        P::steps_taken(self)
    }

    fn values_in(&self, part: &dyn std::any::Any) -> u32 {
        P::values_in(self, part)
    }

    fn ran(&self, react: &mut dyn FnMut()) -> Vec<RanPart> {
        P::ran(self, react)
    }

    fn carried(&self, message: &Displayable) -> Vec<((u32, u32), u32)> {
        P::carried(self, message.get())
    }

    fn ring(&self, world: World, viewer: Option<NodeId>) -> Option<RingPicture> {
        P::ring(self, &TypedWorld::new(world), viewer)
    }

    fn ring_stamp(&self, world: World, viewer: Option<NodeId>) -> Option<u64> {
        P::ring_stamp(self, &TypedWorld::new(world), viewer)
    }

    fn ring_key(&self, world: World, viewer: Option<NodeId>, name: &str) -> Option<KeyPath> {
        P::ring_key(self, &TypedWorld::new(world), viewer, name)
    }

    fn comparison(&self, world: World, viewer: Option<NodeId>) -> Option<Box<dyn Comparing>> {
        P::comparison(self, &TypedWorld::new(world), viewer)
    }

    fn logs(&self, world: World, committed: Option<&Displayable>) -> Option<Logs> {
        P::logs(self, &TypedWorld::new(world), committed.map(|finding| finding.get()))
    }

    fn tells_commitment(&self, finding: &Displayable) -> bool {
        P::tells_commitment(self, finding.get())
    }

    fn committed_origin(&self, finding: &Displayable, index: u32) -> Option<Origin> {
        P::committed_origin(self, finding.get(), index)
    }

    fn log_message(&self, message: &Displayable) -> LogMessage {
        P::log_message(self, message.get())
    }
}

/// The value, or the default of its type.
fn with<T: StateValue + Default, R>(slot: &OrDefault, look: impl FnOnce(&T) -> R) -> R {
    match slot.get() {
        Some(value) => look(value),
        None => look(&T::default()),
    }
}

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
