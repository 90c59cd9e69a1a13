//! What nodes react to: messages, starts, and requests of clients.

use crate::error::Complaint;
use crate::program::MessageKind;
use crate::resolver::declarations::wrong_count;
use crate::resolver::{Place, Resolver};
use crate::spelling::unknown;
use crate::tree::Reaction;

/// What nodes react to besides messages.
const NOT_FROM_NODES: [&str; 4] = ["start", "request", "read", "write"];
/// The largest number of kinds of messages.
const MESSAGES_MAX: usize = 64;

impl<'a, E: Complaint> Resolver<'a, E> {
    pub(super) fn declare_message(&mut self, reaction: &Reaction<'a>) -> Result<(), E> {
        let name = reaction.to;
        if NOT_FROM_NODES.contains(&name.text) {
            return Ok(());
        }
        if !name.text.starts_with(|c: char| c.is_ascii_uppercase()) {
            return Err(E::at(
                name.range,
                "a message begins with a capital; else there are \"on start\", \"on request\", \"on read\" and \"on write\"",
                "消息以大写字母开头；此外只有“on start”、“on request”、“on read”和“on write”",
            ));
        }
        let parameters: Vec<String> =
            reaction.parameters.iter().map(|name| name.text.to_string()).collect();
        let messages = &mut self.program.messages;
        match messages.iter().find(|known| known.name == name.text) {
            Some(known) if known.parameters.len() != parameters.len() => {
                Err(wrong_count(name, known.parameters.len(), parameters.len()))
            }
            Some(_) => Ok(()),
            None if messages.len() == MESSAGES_MAX => Err(E::at(
                name.range,
                format_args!("there can be {MESSAGES_MAX} kinds of messages"),
                format_args!("消息种类最多 {MESSAGES_MAX}"),
            )),
            None => {
                messages.push(MessageKind { name: name.text.to_string(), parameters });
                Ok(())
            }
        }
    }

    pub(super) fn define_reaction(
        &mut self,
        role: usize,
        reaction: &Reaction<'a>,
    ) -> Result<(), E> {
        let (to, parameters) = (reaction.to, &reaction.parameters);
        let takes = match to.text {
            "start" | "read" => 0,
            "request" | "write" => 1,
            _ => parameters.len(),
        };
        if parameters.len() > takes {
            return Err(wrong_count(to, takes, parameters.len()));
        }
        if let Some(sender) = reaction.sender.filter(|_| NOT_FROM_NODES.contains(&to.text)) {
            return Err(E::at(
                sender.range,
                format_args!("\"on {}\" has no sender among the nodes", to.text),
                format_args!("“on {}”没有发送节点", to.text),
            ));
        }
        let body = self.body(Place::Reaction, parameters, reaction.sender, &reaction.body)?;
        let kind = self.program.messages.iter().position(|message| message.name == to.text);
        let role = &mut self.program.roles[role];
        let place = match (to.text, kind) {
            ("start", _) => &mut role.on_start,
            ("request", _) => &mut role.on_request,
            ("read", _) => &mut role.on_read,
            ("write", _) => &mut role.on_write,
            (_, Some(kind)) => &mut role.on_message[kind],
            (_, None) => return Err(E::explained(|| unknown(to.text, to.range, &[]))),
        };
        if place.replace(body).is_some() {
            return Err(E::at(
                to.range,
                format_args!("there is an \"on {}\" in this node already", to.text),
                format_args!("这个节点已经有“on {}”", to.text),
            ));
        }
        if role.on_request.is_some() && role.is_client() {
            return Err(E::at(
                to.range,
                "who reads and writes has no \"on request\": put it into another kind of node",
                "读写寄存器的节点不能有“on request”：请放到另一种节点里",
            ));
        }
        Ok(())
    }
}
