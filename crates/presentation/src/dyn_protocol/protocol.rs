//! [`Protocol`] for a [`DynProtocol`].

use splitbrain_sim::assumptions::Assumptions;
use splitbrain_sim::protocol::Explanation;
use splitbrain_sim::protocol::{
    Effect, Effects, Goal, NodeId, Observation, Property, Protocol, StateRows,
};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::script_hooks::ScriptHooks;

use crate::dyn_protocol::DynProtocol;
use crate::dyn_protocol::erased::{Any, Displayable, Erased, erase, with};
use crate::dyn_protocol::typed_world::{TypedWorld, World};
use crate::dyn_protocol::value::{OrDefault, Value};
use crate::protocol_view::ProtocolView;

erase!(
impl Protocol for DynProtocol {
    type Message = Displayable;
    type Timer = Displayable;
    type Choice = Displayable;
    type Request = Displayable;
    type Response = Displayable;
    type Note = Displayable;
    type Durable = OrDefault;
    type State = Any;
    type Observer = OrDefault;
    type Finding = Displayable;
}

trait ErasedProtocol {
    fn reads_clock(&self) -> bool {
        self.0.reads_clock()
    }

    fn assumptions(&self) -> Assumptions {
        self.0.assumptions()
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

    fn on_start(&self, me: NodeId, disk: &OrDefault, fx: &mut Effects<DynProtocol>) -> Any {
        with(disk, |disk| Value::new(react(fx, |fx| self.0.on_start(me, disk, fx))))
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
        for Observation { finding, bears_on, violates, kind } in typed {
            let finding = Value::displayable(finding);
found.push(Observation { finding, bears_on, violates, kind });
        }
    }

    fn goal(&self, seen: &OrDefault, world: World) -> Goal {
        with(seen, |seen| self.0.goal(seen, &TypedWorld::new(world)))
    }

    fn hooks(&self) -> Option<&dyn ScriptHooks<DynProtocol>> {
        self.0.hooks().map(|_| self as _)
    }
}
);

/// Runs a handler of the typed protocol, and appends its effects to `fx` with their types erased.
fn react<P: ProtocolView, R>(
    fx: &mut Effects<DynProtocol>,
    reaction: impl FnOnce(&mut Effects<P>) -> R,
) -> R {
    let mut typed = Effects::new(fx.clock_us());
    let result = reaction(&mut typed);
    for Explanation { note, forced_writes } in typed.explanations.drain(..) {
        fx.explanations.push(Explanation { note: Value::displayable(note), forced_writes });
    }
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
