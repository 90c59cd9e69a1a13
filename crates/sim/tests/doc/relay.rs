// The protocol of this crate's doc tests, which include this file. Node 0 persists a requested
// number and then relays it to node 1, which replies to the client.

use splitbrain_sim::{
    Effect, Effects, Goal, Never, NodeId, Observation, Protocol, RequestText, StateRows, WorldView,
};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Relay;

impl Protocol for Relay {
    type Request = u8;
    type Durable = u8;
    type Message = u8;
    type Response = u8;
    type State = ();
    type Observer = ();
    type Finding = Never;
    type Note = Never;
    type Choice = Never;
    type Timer = Never;

    fn on_request(&self, _: NodeId, _: &mut (), number: &u8, fx: &mut Effects<Self>) {
        fx.write_forced(*number);
        fx.send(NodeId(1), *number);
    }
    fn on_message(&self, _: NodeId, _: &mut (), _: NodeId, number: &u8, fx: &mut Effects<Self>) {
        fx.reply(*number);
    }
    fn on_start(&self, _: NodeId, _: &u8, _: &mut Effects<Self>) {}
    fn on_timer(&self, _: NodeId, _: &mut (), _: &Never, _: &mut Effects<Self>) {}
    fn observe(&self, _: &mut (), _: &dyn WorldView<Self>, _: &mut Vec<Observation<Never>>) {}
    fn goal(&self, _: &(), _: &dyn WorldView<Self>) -> Goal {
        Goal::Idle
    }
    fn stall_timeout_us(&self) -> u64 {
        0
    }
    fn parse_request(&self, _: NodeId, text: RequestText) -> Result<u8, String> {
        text.as_str().parse().map_err(|_| format!("{text} is not a number below 256"))
    }
    fn nodes(&self) -> u16 {
        2
    }
    fn name(&self, node: NodeId) -> String {
        node.to_string()
    }
    fn memory(&self, _: NodeId, _: &()) -> StateRows {
        Vec::new()
    }
    fn disk(&self, _: NodeId, number: &u8) -> StateRows {
        vec![("number", number.to_string())]
    }
}
