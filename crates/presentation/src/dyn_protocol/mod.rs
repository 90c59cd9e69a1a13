//! One protocol type for the page, behind which any protocol can stand (type erasure). Simulator,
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

mod typed_world;
pub mod value;
mod view;

use std::any::Any;
use std::rc::Rc;

use splitbrain_judge::session::Session;
use splitbrain_sim::protocol::{Effects, Goal, NodeId, Observation, Protocol, StateRows};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

use crate::costs::{Attribution, Block, Lock, Written};
use crate::dyn_protocol::value::{DynDisplay, DynValue, OrDefault, Value};
use crate::dyn_protocol::view::DynProtocolView;
use crate::history::{Completion, Operation};
use crate::lanes::requests::{Reaction, RequestStep};
use crate::lanes::{Clients, Holding};
use crate::logs::{LogMessage, Logs, Origin};
use crate::manner::Manner;
use crate::player::{ClusterInfo, LocalizedText, RanPart};
use crate::protocol_view::{NodeAppearance, ProtocolView};
use crate::ring_data::{Comparing, KeyPath, RingPicture};

/// A protocol behind a pointer. All values in its world are values of that protocol.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DynProtocol(Value<dyn DynProtocolView>);

impl DynProtocol {
    pub fn new(protocol: impl ProtocolView) -> DynProtocol {
        DynProtocol(Value(Rc::new(protocol)))
    }

    fn view(&self) -> &dyn DynProtocolView {
        &*self.0.0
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

    fn on_start(
        &self,
        me: NodeId,
        disk: &OrDefault,
        fx: &mut Effects<DynProtocol>,
    ) -> Value<dyn DynValue> {
        self.view().on_start(me, disk, fx)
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

    fn message_label(&self, message: &Value<dyn DynDisplay>) -> String {
        self.view().message_label(message)
    }

    fn look(
        &self,
        me: NodeId,
        state: Option<&Value<dyn DynValue>>,
        disk: &OrDefault,
    ) -> NodeAppearance {
        self.view().look(me, state, disk)
    }

    fn debug_disk(&self, disk: &OrDefault) -> String {
        format!("{:?}", self.view().whole_disk(disk))
    }

    fn note(&self, note: &Value<dyn DynDisplay>) -> LocalizedText {
        self.view().note(note)
    }

    fn finding(&self, finding: &Value<dyn DynDisplay>) -> LocalizedText {
        self.view().finding(finding)
    }

    fn goal_text(&self, world: &dyn WorldView<DynProtocol>, goal: Goal) -> LocalizedText {
        self.view().goal_text(world, goal)
    }

    fn work(&self, of: Attribution<DynProtocol>) -> Option<String> {
        self.view().work(of)
    }

    fn written(&self, before: &OrDefault, after: &OrDefault) -> Option<Written> {
        self.view().written(before, after)
    }

    fn co_located(&self, a: NodeId, b: NodeId) -> bool {
        self.view().co_located(a, b)
    }

    fn locks(
        &self,
        me: NodeId,
        state: Option<&Value<dyn DynValue>>,
        disk: &OrDefault,
    ) -> Vec<Lock> {
        self.view().locks(me, state, disk)
    }

    fn blocked(&self, world: &dyn WorldView<DynProtocol>) -> Vec<Block> {
        self.view().blocked(world)
    }

    fn clients(&self) -> Clients {
        self.view().clients()
    }

    fn manner(&self) -> Option<Manner> {
        self.view().manner()
    }

    fn request_steps(&self, of: &Reaction<DynProtocol>) -> Vec<RequestStep> {
        self.view().request_steps(of)
    }

    fn sessions<'a>(&self, state: &'a Value<dyn DynValue>, is_writing: bool) -> Vec<&'a Session> {
        self.view().sessions(state, is_writing)
    }

    fn holding(
        &self,
        me: NodeId,
        state: Option<&Value<dyn DynValue>>,
        disk: &OrDefault,
    ) -> Option<Holding> {
        self.view().holding(me, state, disk)
    }

    fn holding_stamp(&self, state: &Value<dyn DynValue>) -> Option<u64> {
        self.view().holding_stamp(state)
    }

    fn operation(&self, request: &Value<dyn DynDisplay>) -> Operation {
        self.view().operation(request)
    }

    fn completion(&self, response: &Value<dyn DynDisplay>) -> Completion {
        self.view().completion(response)
    }

    fn ran(&self, react: &mut dyn FnMut()) -> Vec<RanPart> {
        self.view().ran(react)
    }

    fn carried(&self, message: &Value<dyn DynDisplay>) -> Vec<((u32, u32), u32)> {
        self.view().carried(message)
    }

    fn ring(
        &self,
        world: &dyn WorldView<DynProtocol>,
        viewer: Option<NodeId>,
    ) -> Option<RingPicture> {
        self.view().ring(world, viewer)
    }

    fn ring_stamp(
        &self,
        world: &dyn WorldView<DynProtocol>,
        viewer: Option<NodeId>,
    ) -> Option<u64> {
        self.view().ring_stamp(world, viewer)
    }

    fn ring_key(
        &self,
        world: &dyn WorldView<DynProtocol>,
        viewer: Option<NodeId>,
        name: &str,
    ) -> Option<KeyPath> {
        self.view().ring_key(world, viewer, name)
    }

    fn logs(
        &self,
        world: &dyn WorldView<DynProtocol>,
        committed: Option<&Value<dyn DynDisplay>>,
    ) -> Option<Logs> {
        self.view().logs(world, committed)
    }

    fn committed_origin(&self, finding: &Value<dyn DynDisplay>, index: u32) -> Option<Origin> {
        self.view().committed_origin(finding, index)
    }

    fn log_message(&self, message: &Value<dyn DynDisplay>) -> LogMessage {
        self.view().log_message(message)
    }

    fn tells_commitment(&self, finding: &Value<dyn DynDisplay>) -> bool {
        self.view().tells_commitment(finding)
    }

    fn comparison(
        &self,
        world: &dyn WorldView<DynProtocol>,
        viewer: Option<NodeId>,
    ) -> Option<Box<dyn Comparing>> {
        self.view().comparison(world, viewer)
    }
}
