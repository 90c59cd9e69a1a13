//! Rules, shapes, translations and transactions.

use splitbrain_base::lang::StaticText;

use crate::appearance::{NODE_SHAPES, RULE_VALUES_MAX, Rule, SHAPES, TRANSLATIONS_MAX};
use crate::error::{Complaint, TextRange};
use crate::literals::{is_word, literal};
use crate::resolver::Resolver;
use crate::tree::{Binding, Expr, Name};
use crate::value::Value;

impl<'a, E: Complaint> Resolver<'a, E> {
    pub(super) fn rule(&mut self, constant: &Binding<'a>, value: &Value) -> Result<(), E> {
        let Some(rule) = &constant.rule else { return Ok(()) };
        let range = constant.value.range;
        let (values, is_on) = match (&rule.values, value) {
            (None, Value::Bool(is_on)) => (Vec::new(), *is_on),
            (None, _) => {
                return Err(E::at(
                    range,
                    r#"a rule is true or false, or lists its values: "a" of ["a", "b"]"#,
                    r#"规则的值为 true 或 false，否则须列出取值："a" of ["a", "b"]"#,
                ));
            }
            (Some(list), _) => {
                let values = self.rule_values(list)?;
                let place = values.iter().position(|known| known == value).ok_or_else(|| {
                    E::at(range, "this value is not in the rule's list", "该值不在规则的列表中")
                })?;
                (values.iter().map(Value::to_string).collect(), place == 0)
            }
        };
        self.program.appearance.rules.push(Rule {
            name: constant.name.text.to_string(),
            text: rule.text.to_string(),
            is_on,
            range,
            value: value.to_string(),
            values,
        });
        Ok(())
    }

    /// The values of a rule, which must fit into a link.
    fn rule_values(&mut self, list: &Expr<'a>) -> Result<Vec<Value>, E> {
        let fits = |value: &Value| match value {
            Value::Text(text) => is_word(text) && literal(text) != **text,
            other => matches!(other, Value::Number(_)),
        };
        match self.constant(list)? {
            Value::List(values)
                if (2..=RULE_VALUES_MAX).contains(&values.list.len())
                    && values.list.iter().all(fits) =>
            {
                Ok(values.list.to_vec())
            }
            _ => Err(E::at(
                list.range,
                format_args!(r#"expected 2 to {RULE_VALUES_MAX} words or numbers: ["all", 1]"#),
                format_args!(r#"此处应为 2 到 {RULE_VALUES_MAX} 个单词或数：["all", 1]"#),
            )),
        }
    }

    pub(super) fn draw(&mut self, name: Name<'a>, shape: usize) -> Result<(), E> {
        let (program, text, drawn) = (&mut self.program, name.text, SHAPES[shape]);
        let (is_known, kind) = match shape < NODE_SHAPES {
            true => (
                program.roles.iter().any(|it| it.name == text),
                StaticText::new("node type", "节点类型"),
            ),
            false => (
                program.messages.iter().any(|it| it.name == text),
                StaticText::new("message", "消息"),
            ),
        };
        if !is_known {
            return Err(E::at(
                name.range,
                format_args!("there is no {} {text} to draw as {drawn}", kind.en),
                format_args!("没有可以画成 {drawn} 的{} {text}", kind.zh),
            ));
        }
        program.appearance.shapes.push((text.to_string(), drawn));
        Ok(())
    }

    pub(super) fn chinese(&mut self, map: &Expr<'a>) -> Result<(), E> {
        let value = self.constant(map)?;
        let known = &mut self.program.appearance.chinese;
        let entries = entries(&value, |zh| matches!(zh, Value::Text(_)));
        let entries = entries.filter(|new| known.len() + new.len() <= TRANSLATIONS_MAX);
        let entries = entries.ok_or_else(|| {
            E::at(
                map.range,
                format_args!("expected a map of up to {TRANSLATIONS_MAX} strings to strings"),
                format_args!("此处应为字符串到字符串的映射，最多 {TRANSLATIONS_MAX} 项"),
            )
        })?;
        known.extend(entries.iter().map(|(en, zh)| (en.to_string(), zh.to_string())));
        Ok(())
    }

    pub(super) fn transactions(&mut self, map: &Expr<'a>) -> Result<(), E> {
        once(self.program.appearance.transactions.holds(), "transactions", map.range)?;
        let value = self.constant(map)?;
        let is_step = |step: &Value| match (step, step.item(0)) {
            (Value::List(_), Some(Value::Text(f))) => {
                matches!((&**f, step.count()), ("r", 2) | ("append", 3))
            }
            _ => false,
        };
        entries(&value, |plan| matches!(plan, Value::List(it) if it.list.iter().all(is_step)))
            .ok_or_else(|| {
                E::at(
                    map.range,
                    r#"expected a map such as {pay: [["r", "x"], ["append", "x", 5]]}"#,
                    r#"此处应为映射，例如 {pay: [["r", "x"], ["append", "x", 5]]}"#,
                )
            })?;
        self.program.appearance.transactions = value;
        self.program.appearance.transactions_range = Some(map.range);
        Ok(())
    }
}

/// Refuses a second declaration of a kind that a script has only one of.
pub(super) fn once<E: Complaint>(is_second: bool, text: &str, range: TextRange) -> Result<(), E> {
    if !is_second {
        return Ok(());
    }
    Err(E::at(
        range,
        format_args!("a script has only one \"{text}\""),
        format_args!("一个脚本只能有一个“{text}”"),
    ))
}

/// The entries of a map from strings to values that fit.
fn entries(map: &Value, fits: impl Fn(&Value) -> bool) -> Option<&[(Value, Value)]> {
    let Value::Map(map) = map else { return None };
    let fits = |(key, value): &(Value, Value)| matches!(key, Value::Text(_)) && fits(value);
    map.list.iter().all(fits).then_some(&map.list)
}
