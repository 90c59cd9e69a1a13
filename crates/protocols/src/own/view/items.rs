//! The items of a script's nodes: its `badge`, `caption` and `holding`, or else some variables.

use splitbrain_base::label::Label;
use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_presentation::shown::{Cell, ChipStyle, Shown, ShownMessage, Slot, Slots, Tint};
use splitbrain_script::display::listed;
use splitbrain_script::interpreter;
use splitbrain_script::program::Formula;
use splitbrain_script::value::Value;
use splitbrain_sim::protocol::NodeId;

use crate::own::program::NamedProgram;
use crate::own::view::{LABEL_BYTES_MAX, PAYLOAD_BYTES_MAX, label, shown, variables};
use crate::own::{Message, OwnProtocol, State};

const UNNAMED: StaticText = StaticText::same("");
const CAPTION: Slot = Slot::ranked(0, UNNAMED).with_letters(20).with_chips(ChipStyle::Silent);
const BADGE: Slot = Slot::ranked(1, UNNAMED).with_letters(5).with_chips(ChipStyle::Silent);
const HOLDING: Slot = Slot::ranked(2, UNNAMED).with_letters(12).with_chips(ChipStyle::Bare);

pub fn slots(protocol: &OwnProtocol, me: NodeId) -> Slots {
    let role = protocol.program.script.role(me.0);
    let mut slots = Slots::default();
    slots.slots.extend(decorations(&protocol.program, me));
    slots.slots.extend(role.holding.as_ref().map(|_| HOLDING));
    slots.slots.extend(variables::slots(&protocol.program, me).map(|(_, slot)| slot));
    slots
}

/// The slots of a node's `badge` and `caption`. One that shows just a variable has its name.
pub(super) fn decorations(program: &NamedProgram, me: NodeId) -> Vec<Slot> {
    let (role, mut slots) = (program.script.role(me.0), Vec::new());
    for (mut slot, formula) in [(BADGE, &role.badge), (CAPTION, &role.caption)] {
        let Some(formula) = formula else { continue };
        let source = formula.value.range.of(&program.script.text);
        let repeats = |held: &Formula| held.value.range.of(&program.script.text) == source;
        if let Some(name) = program.role(me.0).variables.iter().find(|name| **name == source) {
            slot.heading = program.fixed(name);
        } else if role.holding.as_ref().is_some_and(repeats) {
            continue;
        }
        slots.push(slot);
    }
    slots
}

pub fn node(protocol: &OwnProtocol, me: NodeId, state: Option<&State>, disk: &[Value]) -> Shown {
    let program = &*protocol.program;
    let (script, role) = (&program.script, program.script.role(me.0));
    let values =
        state.map_or_else(|| program.with_disk(me.0, None, disk), |it| it.variables.clone());
    let text = |formula: &Option<Formula>| {
        let value = interpreter::look(script, script.node(me.0), &values, formula.as_ref()?);
        Some(program.translated(label(value.ok().filter(Value::holds)?)))
    };
    let mut node = Shown::default();
    let held = shown::holding(protocol, me, state, disk);
    for slot in decorations(program, me) {
        match text(if slot.rank == BADGE.rank { &role.badge } else { &role.caption }) {
            // The holding says it already.
            Some(text) if slot.heading.en.is_empty() && held.iter().any(|it| it.text == text) => {}
            Some(text) => node.put(slot, Cell::new(text)),
            // A heading must not stand alone.
            None if !slot.heading.en.is_empty() => node.put(slot, Cell::default()),
            None => {}
        }
    }
    if let Some(held) = held {
        node.put(HOLDING, Cell::new(held.text).tinted(Tint::of_value(held.value)));
    }
    variables::put(&mut node, program, me, &values, state.is_some());
    node.detail = state.and_then(|state| shown::backlog(protocol, me, state));
    node
}

pub fn message(protocol: &OwnProtocol, message: &Message) -> ShownMessage {
    let [english, chinese] =
        [Lang::En, Lang::Zh].map(|it| shown::message_words(protocol, message, it));
    if let Some((english, chinese)) = english.zip(chinese) {
        let label = Label::new(&chinese.label);
        let words = LocalizedText::new(english.payload, chinese.payload);
        return ShownMessage::new(&english.label).in_chinese(label).shortened_to(words);
    }
    let shown = ShownMessage::new(&message.shown(LABEL_BYTES_MAX));
    let values = listed(&message.values, LABEL_BYTES_MAX);
    if (1..=PAYLOAD_BYTES_MAX).contains(&values.len()) {
        shown.carrying(LocalizedText::same(values))
    } else {
        shown.shortened_to(LocalizedText::same(message.name.0))
    }
}
