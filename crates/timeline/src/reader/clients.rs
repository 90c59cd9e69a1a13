//! The invocations and responses of client nodes.

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_judge::operation::{Action, Update};
use splitbrain_presentation::events::lanes::{
    ClientOperation, Clients, Lanes, OperationEnd, value_word,
};
use splitbrain_presentation::player::Hue;
use splitbrain_sim::protocol::NodeId;

use crate::reader::{Event, Reader};
use crate::step::{Bar, Chip, Kind, Sign, Style, TimelineStep};

impl Reader {
    /// Adds the operations of a client that end and begin in a step. Returns whether any does.
    pub(super) fn read_operations(
        &mut self,
        event: &Event,
        node: NodeId,
        step: &mut TimelineStep,
    ) -> bool {
        let (lanes, lang) = (event.player.clients().lanes(), event.lang);
        let open = &mut self.nodes[node.index()].operation;
        let first = lanes.operations.partition_point(|it| it.asked.event < event.index);
        let end = lanes.operations.partition_point(|it| it.asked.event <= event.index);

        // The operation that was open comes first, and then those that this event invokes.
        let mut is_told = false;
        for index in open.take().into_iter().chain(first..end) {
            let Some(operation) = lanes.operations.get(index) else { continue };
            let asked = invocation(lanes, operation, lang);
            // A single arrow says the same.
            if index >= first && step.sends.len() != 1 {
                step.chips.push(Chip::act(&asked));
            }

            let chip = match operation.end {
                OperationEnd::Answered(at) if at.event == event.index => {
                    Chip::short(&response(lanes, operation, lang), Style::Solid, Hue::Ink)
                }
                OperationEnd::Failed(at) if at.event == event.index => {
                    Chip::act(&text!(lang, "{asked} fails", "{asked} 失败"))
                }
                OperationEnd::Abandoned(at) if at.event == event.index => {
                    Chip::act(&text!(lang, "gets no reply", "没有得到响应"))
                }
                _ => {
                    *open = Some(index);
                    is_told |= index >= first;
                    continue;
                }
            };
            step.chips.push(chip);
            is_told = true;
        }

        step.is_landmark |= is_told;
        is_told
    }

    /// Gives a bar to the request of a client whose operations no consistency model describes.
    pub(super) fn read_request(&mut self, event: &Event, node: NodeId, step: &mut TimelineStep) {
        let player = event.player;
        // A script need not answer its requests, and has bars of its own.
        if player.clients().kind() == Clients::Nodes
            || player.script().is_some()
            || !self.clients.contains(&node)
        {
            return;
        }

        // The client of a real program waits for one message, or times out.
        let is_test = !player.cluster().is_built_in;
        let hue = match step.kind {
            Kind::Request if !event.details.is_refused => Some(Hue::Ink),
            Kind::Fault(Sign::Crash) => None,
            Kind::Receive(_) | Kind::Timer if is_test => None,
            _ if event.outline.answers => None,
            _ => return,
        };
        self.nodes[node.index()].set_bar(step, Bar::Operation, hue);
    }
}

fn invocation(lanes: &Lanes, operation: &ClientOperation, lang: Lang) -> String {
    let key = lanes.key_name(operation.access.key);
    match operation.access.action {
        Action::Read(_) => text!(lang, "read {key}", "读取 {key}"),
        Action::Write(value) => {
            text!(lang, "write {key} = {}", "写入 {key} = {}", value_word(value))
        }
        Action::Update(Update::Add(addend), _) => {
            text!(lang, "add {addend} to {key}", "将 {key} 加 {addend}")
        }
        Action::Update(Update::Swap { from, to }, _) => {
            text!(lang, "swap {key} from {from} to {to}", "将 {key} 从 {from} 换为 {to}")
        }
    }
}

fn response(lanes: &Lanes, operation: &ClientOperation, lang: Lang) -> String {
    let key = lanes.key_name(operation.access.key);
    let value = value_word(operation.access.action.result());
    match operation.access.action {
        Action::Write(_) => text!(lang, "{key} = {value} written", "{key} = {value} 已写入"),
        Action::Read(_) | Action::Update(..) => text!(lang, "{key} is {value}", "{key} 为 {value}"),
    }
}
