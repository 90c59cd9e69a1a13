//! The forms with which the request dialog offers a script's named requests.

use std::sync::Arc;

use splitbrain_base::lang::{Piece, StaticText, pieces};
use splitbrain_presentation::request_form::{Entry, RequestField, RequestForm, Requester};
use splitbrain_presentation::script::requests::FormsByNode;
use splitbrain_script::interpreter::REACTION_STEPS_MAX;
use splitbrain_script::program::Role;
use splitbrain_script::requests::{Parameter, ParameterKind, RequestHandler, find, handlers};
use splitbrain_script::value::Value;

use crate::own::names::lasting;
use crate::own::program::NamedProgram;

/// The number of words that a form suggests in turn.
const OFFERS: usize = 6;

/// `None` if there is no room for more names.
pub fn by_node(program: &NamedProgram) -> Option<FormsByNode> {
    let script = &program.script;
    if script.roles.iter().all(|role| handlers(role).is_empty()) {
        return Some(FormsByNode::default());
    }
    let mut by_node = Vec::new();
    for role in &script.roles {
        let forms = handlers(role).iter().map(|handler| form(program, role, handler));
        let forms: Vec<RequestForm> = forms.collect::<Option<_>>()?;
        by_node.extend(std::iter::repeat_n(forms, role.count.into()));
    }
    Some(FormsByNode(Some(Arc::new(by_node))))
}

fn form(program: &NamedProgram, role: &Role, handler: &RequestHandler) -> Option<RequestForm> {
    let parameters = &handler.parameters;
    let name = if handler.name.is_empty() { "take" } else { &handler.name };
    let fields: Vec<String> = (0..parameters.len()).map(|index| format!("{{{index}}}")).collect();
    let label = match &handler.label {
        Some(label) => {
            let given: Vec<Value> = fields.iter().map(|field| Value::text(field)).collect();
            program.worded(label, &given, None, &mut { REACTION_STEPS_MAX }).ok()?
        }
        None => program.translated(format!("{name} {}", fields.join(" ")).trim_end().to_string()),
    };
    let [verb_en, rest_en] = verb_and_rest(&label.en, name, parameters.len());
    let [verb_zh, rest_zh] = verb_and_rest(&label.zh, name, parameters.len());
    let text = |en: &str, zh: &str| Some(StaticText::new(lasting(en)?, lasting(zh)?));
    let field = |parameter: &Parameter| {
        let name = text(&parameter.name, &program.script.appearance.in_chinese(&parameter.name))?;
        Some(RequestField { name, entry: entry(program, &parameter.kind) })
    };
    let mut offers: Vec<String> = (0..OFFERS).map(|nth| offer(handler, nth)).collect();
    offers.retain(|word| find(role, word).is_some_and(|(found, _)| found.range == handler.range));
    Some(RequestForm {
        requester: Requester::Client,
        sentence: text(&format!("{{verb}}{rest_en}"), &format!("{{verb}}{rest_zh}"))?,
        verb: text(&verb_en, &verb_zh)?,
        text: lasting(&format!("{}{}", handler.name, fields.concat()))?,
        fields: parameters.iter().map(field).collect::<Option<_>>()?,
        hint: StaticText::default(),
        offers: offers.iter().map(|word| lasting(word)).collect::<Option<_>>()?,
    })
}

/// Splits a label before its first field. The first part selects the request in the dialog. Braces
/// that are around no field, as in a misspelled translation, are left out.
fn verb_and_rest(label: &str, name: &str, field_count: usize) -> [String; 2] {
    let verb = label.split(['{', '}']).next().unwrap_or_default().trim_end();
    let rest = pieces(&label[verb.len()..]).map(|piece| match piece {
        Piece::Field(field) if field.parse().is_ok_and(|index: usize| index < field_count) => {
            format!("{{{field}}}")
        }
        Piece::Field(text) | Piece::Text(text) => text.to_string(),
    });
    let rest: String = rest.collect();
    let mut letters = verb.chars();
    match letters.next() {
        Some(first) => [format!("{}{}", first.to_ascii_lowercase(), letters.as_str()), rest],
        None => [name.to_string(), format!(" {rest}")],
    }
}

fn entry(program: &NamedProgram, kind: &ParameterKind) -> Entry {
    let named = |value: &Value| program.translated(value.to_string());
    match kind {
        ParameterKind::Word => Entry::Word,
        ParameterKind::Number => Entry::Number,
        ParameterKind::Choice(choices) => Entry::Choice(
            choices.iter().map(|(word, value)| (word.clone(), named(value))).collect(),
        ),
    }
}

/// An example word. Its choices differ from one argument to the next, as the dialog requires.
fn offer(handler: &RequestHandler, nth: usize) -> String {
    let arguments = handler.parameters.iter().enumerate().map(|(index, one)| match &one.kind {
        ParameterKind::Word => char::from(b'a' + nth as u8).to_string(),
        ParameterKind::Number => (nth + 1).to_string(),
        ParameterKind::Choice(choices) => choices[(nth + index) % choices.len()].0.clone(),
    });
    handler.name.clone() + &arguments.collect::<String>()
}
