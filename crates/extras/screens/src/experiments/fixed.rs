//! The form's rows for the numbers that an experiment holds fixed.

use splitbrain_base::chunk::File;
use splitbrain_base::lang::LocalizedText;
use splitbrain_catalog as catalog;
use splitbrain_experiment::fixed::Fixed;
use splitbrain_experiment::tied;
use splitbrain_experiment::vary::{Variable, VariableKind};
use splitbrain_experiment_runs::set_fixed;
use splitbrain_page::features::notices::problems::sentence;
use yew::prelude::*;

use crate::experiments::fields::Fields;
use crate::experiments::form::{Form, Mistake, key_of, ungrouped};
use crate::experiments::msg::Field;
use crate::experiments::{strings as words, values};

impl Form {
    /// Enters `text` in a row. `Err` names a chunk that must be downloaded first.
    pub fn set_fixed(&mut self, row: usize, text: &str) -> Result<(), &'static File> {
        let Some(fixed) = self.fixed.get_mut(row) else { return Ok(()) };
        let why = match values::parse(Some(&fixed.variable.kind), &ungrouped(text)).as_deref() {
            Ok([value]) => {
                let Err(error) = set_fixed(fixed, value, &mut self.draft) else {
                    fixed.variable.present.clone_from(value);
                    self.tie_defaults(Field::Fixed(row));
                    return Ok(());
                };
                error.unknown.as_deref().and_then(catalog::absent).map_or(Ok(()), Err)?;
                sentence(&error.cause)
            }
            _ => LocalizedText::new(words::NOT_A_BOUND.en, words::NOT_A_BOUND.zh),
        };
        let (field, typed) = (Field::Fixed(row), text.to_string());
        self.mistake = Some(Mistake { key: key_of(field), text: why, typed: Some((field, typed)) });
        Ok(())
    }

    /// Adapts the defaults that would decide the question which an edit of `field` has asked.
    pub fn tie_defaults(&mut self, field: Field) {
        let infos = catalog::protocols();
        let edited = match field {
            Field::Variable(row) => self.draft.vary.get(row).map(|vary| &vary.key),
            Field::Measure | Field::Goal => return tied::add_keys(&mut self.draft, &infos),
            Field::Fixed(row) => self.fixed.get(row).map(|fixed| &fixed.variable.key),
            _ => None,
        };
        self.draft.ties_spread |= edited.is_some_and(|key| key == tied::ELECTION)
            && tied::has_usual_spread(&self.draft.scenario, &infos);
    }
}

/// A field for each number of the first side, and a line for those of each other side.
pub fn rows(fields: &Fields) -> Html {
    let (ui, form) = (fields.ui, fields.form);
    let rows = form.fixed.iter().enumerate().map(|(row, Fixed { variable, .. })| {
        let Variable { key, title, present, kind } = variable;
        let unit = if *kind == VariableKind::Loss { " (%)" } else { "" };
        let label = format!("{}{unit}", ui.localized(title));
        let value = values::print(Some(kind), std::slice::from_ref(present));
        html! {
            <label key={key.clone()} class="beside" title={key.clone()}>
                <span>{ &label }</span>{ fields.input(Field::Fixed(row), &label, value) }
            </label>
        }
    });
    html! {
        <>
            <div class="fixed-rows">{ for rows }</div>
            if form.draft.ties_spread {
                <p class="hint">{ ui.t(words::TIED_SPREAD) }</p>
            }
            { for form.other_sides.iter().map(|line| html! { <p class="hint">{ line }</p> }) }
        </>
    }
}
