//! The constants of a script, which can be set from outside by rewriting its text.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;

use crate::appearance::Rule;
use crate::error::{ScriptError, TextRange, Unreadable, position};
use crate::lexer::{self, TokenKind};
use crate::literals::{constant_value, literal, replace_value};
use crate::program::Program;
use crate::tree::Declaration;
use crate::value::Value;
use crate::{Compute, parser, read_with, spelling};

/// A top-level `const`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Constant {
    pub name: String,
    /// Its value as the script writes it, such as `false` or `2 * lease`.
    pub value: String,
    /// The place of that value.
    pub range: TextRange,
    /// The line of its name, from 1.
    pub line: u32,
}

/// Returns the constants in the order of the text, or none if the script has a syntax error.
pub fn constants(text: &str) -> Vec<Constant> {
    let mut constants = Vec::new();
    for declaration in parser::parse::<Unreadable>(text).unwrap_or_default() {
        let Declaration::Constants(bindings) = declaration else { continue };
        constants.extend(bindings.iter().map(|binding| Constant {
            name: binding.name.text.to_string(),
            value: binding.value.range.of(text).to_string(),
            range: binding.value.range,
            line: position(text, binding.name.range.start).line,
        }));
    }
    constants
}

/// Returns the script with other values for some constants, each given by name as an expression.
/// Every line keeps its number. The range of an error is in `text`.
pub fn with_constants(
    text: &str,
    values: &[(&str, &str)],
    compute: Compute,
) -> Result<String, ScriptError> {
    let before: Program = read_with::<ScriptError>(text, compute)?;
    let known = constants(text);

    let mut changes: Vec<(&Constant, String)> = Vec::new();
    for (name, value) in values {
        let constant = known.iter().find(|constant| constant.name == *name);
        let constant = constant.ok_or_else(|| unknown(name, &known))?;
        changes.retain(|(changed, _)| changed.name != *name);
        let written = match rule_with_values(&before, constant) {
            Some(rule) => listed_value(rule, value)?,
            None => expression(constant, value, &before)?,
        };
        changes.push((constant, written));
    }

    let mut changed = text.to_string();
    for constant in known.iter().rev() {
        let Some((_, value)) = changes.iter().find(|(one, _)| *one == constant) else { continue };
        replace_value(&mut changed, constant, value);
    }

    let after: Program = read_with(&changed, compute).map_err(|error: ScriptError| {
        let settings = changes.iter().map(|(one, value)| format!("{} = {value}", one.name));
        let (settings, line) = (settings.collect::<Vec<_>>().join(", "), error.line(&changed));
        ScriptError::new(
            changes.first().map_or(TextRange::default(), |(first, _)| first.range),
            format!("with {settings}, line {line} has an error: {}", error.en),
            format!("当 {settings} 时，第 {line} 行有错误：{}", error.zh),
        )
    })?;
    // The values of a rule may have different types.
    changes.retain(|(constant, _)| rule_with_values(&before, constant).is_none());
    for (constant, value) in &changes {
        if let (Some(old), Some(new)) =
            (constant_value(&before, &constant.name), constant_value(&after, &constant.name))
        {
            check_type(constant, value, old, new)?;
        }
    }
    Ok(changed)
}

fn rule_with_values<'a>(program: &'a Program, constant: &Constant) -> Option<&'a Rule> {
    let mut rules = program.appearance.rules.iter();
    rules.find(|rule| rule.name == constant.name && !rule.values.is_empty())
}

/// The text to write for one of the values that a rule lists.
fn listed_value(rule: &Rule, value: &str) -> Result<String, ScriptError> {
    let value = value.trim().trim_matches(['"', '\'']);
    if rule.values.iter().any(|known| known == value) {
        return Ok(literal(value));
    }
    let name = &rule.name;
    let value = value.escape_debug();
    Err(ScriptError::new(
        rule.range,
        format!("{name} must be one of {}, not {value}", rule.values.join(", ")),
        format!("{name} 必须是 {} 之一，不能是 {value}", rule.values.join("、")),
    ))
}

/// The text to write for a value. A string needs no quotes, which a shell would remove.
fn expression(constant: &Constant, value: &str, program: &Program) -> Result<String, ScriptError> {
    let value = value.trim();
    let is_string = matches!(constant_value(program, &constant.name), Some(Value::Text(_)));
    let is_bare = is_string && value != "none" && !value.starts_with(['"', '\'']);
    let written = if is_bare { format!("\"{value}\"") } else { value.to_string() };
    let has_comment = lexer::tokens(&written).iter().any(|token| token.kind == TokenKind::Comment);
    let line = format!("const c = {written}");
    let is_one_value = matches!(&constants(&line)[..], [only] if only.value == written);
    if is_one_value && !has_comment && !written.contains('\n') {
        return Ok(written);
    }
    let (name, value, now) = (&constant.name, value.escape_debug(), &constant.value);
    Err(ScriptError::new(
        constant.range,
        format!("\"{value}\" is not a value for {name}, which is {now} in the script"),
        format!("“{value}”不能作为 {name} 的值，它在脚本中是 {now}"),
    ))
}

/// Refuses a value of another type: `fixed=0` would count as true.
fn check_type(
    constant: &Constant,
    written: &str,
    old: &Value,
    new: &Value,
) -> Result<(), ScriptError> {
    if old.is_like(new) || *new == Value::None {
        return Ok(());
    }
    let kind = match old {
        Value::None => return Ok(()),
        Value::Bool(_) => StaticText::new("true or false", " true 或 false"),
        Value::Number(_) => StaticText::new("a number", "数"),
        Value::Text(_) => StaticText::new("a string", "字符串"),
        Value::Node(_) => StaticText::new("a node", "节点"),
        Value::List(_) => StaticText::new("a list", "列表"),
        Value::Set(_) => StaticText::new("a set", "集合"),
        Value::Map(_) => StaticText::new("a map", "映射"),
    };
    let name = &constant.name;
    Err(ScriptError::new(
        constant.range,
        format!("{name} must be {}, not {written}", kind.en),
        format!("{name} 必须是{}，不能是 {written}", kind.zh),
    ))
}

fn unknown(name: &str, known: &[Constant]) -> ScriptError {
    let names: Vec<&str> = known.iter().map(|constant| constant.name.as_str()).collect();
    let hint = match spelling::similar(name, &names) {
        Some(meant) => localized!("did you mean \"{meant}\"?", "是否应为“{meant}”？"),
        None if names.is_empty() => {
            LocalizedText::new("it has no \"const\" line", "它没有“const”行")
        }
        None => LocalizedText::new(
            format!("it has {}", names.join(", ")),
            format!("现有常量：{}", names.join("、")),
        ),
    };
    let name = name.escape_debug();
    ScriptError::new(
        TextRange::default(),
        format!("the script has no constant \"{name}\"; {}", hint.en),
        format!("脚本中没有常量“{name}”，{}", hint.zh),
    )
}
