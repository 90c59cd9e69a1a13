//! The texts of a script that have values in them, in both languages. Violations are worded here
//! and not in the view, because their texts read the state in which they are found.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_script::display::{listed, shortened};
use splitbrain_script::error::ScriptError;
use splitbrain_script::interpreter::templates::hole_values;
use splitbrain_script::interpreter::{self, ClusterView};
use splitbrain_script::program::Formula;
use splitbrain_script::shown::Template;
use splitbrain_script::value::{TEXT_BYTES_MAX, Value};

use crate::own::formulas::{IS_DOWN, View};
use crate::own::observer::Finding;
use crate::own::program::NamedProgram;

/// The most that is shown of each value, in bytes.
const VALUE_BYTES_MAX: usize = 100;

impl NamedProgram {
    /// Fills a text in. Its translation is looked up first, so that it can reorder the values.
    pub(super) fn worded(
        &self,
        template: &Template,
        given: &[Value],
        cluster: Option<&dyn ClusterView>,
        steps_left: &mut u32,
    ) -> Result<LocalizedText, ScriptError> {
        let appearance = &self.script.appearance;
        let values = hole_values(&self.script, template, given, cluster, steps_left)?;
        let mut en = Vec::new();
        let mut zh = Vec::new();
        for value in &values {
            let text = listed(std::slice::from_ref(value), VALUE_BYTES_MAX);
            let is_text = matches!(value, Value::Text(_));
            zh.push(if is_text { appearance.in_chinese(&text) } else { text.clone() });
            en.push(text);
        }
        Ok(LocalizedText {
            en: filled(&template.text, &template.holes, &en),
            zh: filled(&appearance.in_chinese(&template.text), &template.holes, &zh),
        })
    }

    /// An error with its line and column.
    pub(super) fn placed(&self, error: &ScriptError) -> LocalizedText {
        let [en, zh] = error.with_place(&self.script.text);
        LocalizedText { en, zh }
    }
}

impl View<'_> {
    /// Why a condition is false: in the script's words, or else by the values that decide it.
    pub fn evidence(&self, condition: &Formula, steps_left: &mut u32) -> LocalizedText {
        self.violation(condition, &[], steps_left).unwrap_or_else(|| {
            let values = interpreter::evidence(&self.program.script, condition, self, steps_left);
            let [en, zh] = IS_DOWN.map(|is_down| self.explain_none(&values, is_down));
            LocalizedText { en, zh }
        })
    }

    /// The text after the `else` of the property with this formula, if it has one.
    pub fn violation(
        &self,
        formula: &Formula,
        given: &[Value],
        steps_left: &mut u32,
    ) -> Option<LocalizedText> {
        let texts = &self.program.script.appearance.shown.violations;
        let (_, template) = texts.iter().find(|(range, _)| *range == formula.value.range)?;
        let text = self.program.worded(template, given, Some(self), steps_left);
        Some(text.unwrap_or_else(|error| {
            let error = self.program.placed(&error);
            localized!("the text after “else” fails: {}", "“else”之后的文字无法求值：{}", error)
        }))
    }
}

impl Finding {
    /// A finding with this text.
    pub(super) fn worded(text: LocalizedText) -> Finding {
        Finding::Fails([text.en, text.zh])
    }

    /// The finding that an `eventually always` has turned false.
    pub(super) fn lost_goal(name: &str, why: &LocalizedText) -> Finding {
        Finding::worded(localized!("“{name}” is lost: {}", "“{name}”不再成立：{}", why))
    }
}

/// Replaces each of `holes` by its value. Other braces stay, and so do those in the values.
fn filled(mut rest: &str, holes: &[String], values: &[String]) -> String {
    let mut text = String::new();
    while text.len() <= TEXT_BYTES_MAX
        && let Some(open) = rest.find('{')
    {
        let (before, from_brace) = rest.split_at(open);
        let found = holes.iter().zip(values).find(|(hole, _)| from_brace.starts_with(*hole));
        let (length, value) = found.map_or((1, "{"), |(hole, value)| (hole.len(), value));
        text.extend([before, value]);
        rest = &from_brace[length..];
    }
    shortened(text + rest, TEXT_BYTES_MAX)
}
