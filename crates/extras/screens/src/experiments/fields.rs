//! The controls of the experiment form. Each sends its text on change, and is marked while it is
//! invalid.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_page::ui::context::UiContext;
use splitbrain_page::ui::strings::sentences;
use splitbrain_presentation::player::ClusterInfo;
use yew::prelude::*;

use crate::experiments::form::{Form, key_of};
use crate::experiments::msg::{ExperimentMsg, Field};
use crate::experiments::strings as words;

const MISTAKE_ID: &str = "experiment-mistake";
/// The most requests or faults of the scenario that have a row each.
const OWN_ROWS_MAX: usize = 6;

/// An option of a select: its value, and its name.
pub type Offer = (String, String);

pub struct Fields<'a> {
    pub ui: &'a UiContext,
    pub form: &'a Form,
}

impl Fields<'_> {
    /// Draws a fieldset for one key of the experiment's link: its title, its fields, and its
    /// validation error.
    pub fn group(&self, title: StaticText, key: &str, fields: Html) -> Html {
        let ui = self.ui;
        let mistake = self.form.mistake.as_ref().filter(|mistake| mistake.key == key);
        html! {
            <fieldset class="group" name={key.to_string()} disabled={!ui.editable}>
                <legend>{ ui.t(title) }</legend>
                { fields }
                if let Some(mistake) = mistake {
                    <p class="reason" id={MISTAKE_ID} role="alert">
                        { ui.localized(&mistake.text) }
                        <small>{ ui.t(words::LAST_VALID) }</small>
                    </p>
                }
            </fieldset>
        }
    }

    pub fn select(&self, field: Field, label: &str, offers: Vec<Offer>, chosen: &str) -> Html {
        select(label, offers, chosen, self.on_change(field), self.mistake_id(field))
    }

    /// Draws a text field. Text that failed to parse is shown as typed, in place of `value`.
    pub fn input(&self, field: Field, label: &str, value: String) -> Html {
        let typed = self.form.mistake.as_ref().and_then(|mistake| mistake.typed.as_ref());
        let value = typed.filter(|(at, _)| *at == field).map_or(value, |(_, text)| text.clone());
        let mistake = self.mistake_id(field);
        let inputmode = if matches!(field, Field::Values(_)) { "text" } else { "decimal" };
        html! {
            <input
                type="text" autocomplete="off" autocapitalize="off" spellcheck="false" {inputmode}
                aria-label={label.to_string()} aria-describedby={mistake}
                aria-invalid={mistake.map(|_| "true")} {value} onchange={self.on_change(field)}
            />
        }
    }

    /// Draws a text field with a visible label beside it.
    pub fn labeled(&self, field: Field, label: StaticText, value: impl ToString) -> Html {
        let label = self.ui.t(label);
        html! {
            <label class="beside">
                <span>{ label }</span>{ self.input(field, label, value.to_string()) }
            </label>
        }
    }

    /// The scenario's own requests or faults: the first few, each with a button that removes it.
    pub fn own_rows<T>(
        &self,
        items: &[T],
        describe: fn(&ClusterInfo, &T) -> LocalizedText,
        field: fn(Option<usize>) -> Field,
    ) -> Html {
        let ui = self.ui;
        let count = items.len();
        if count == 0 {
            return Html::default();
        }
        let Some(cluster) = &self.form.cluster else {
            return Html::default();
        };

        let remove =
            |row| ui.on_click(ExperimentMsg::Edited { field: field(row), text: String::new() });
        let rows = items.iter().take(OWN_ROWS_MAX).enumerate().map(|(row, item)| {
            let text = ui.localized(&describe(cluster, item)).to_string();
            let label = sentences::act_on(ui.t(words::REMOVE), &text, ui.lang);
            let onclick = remove(Some(row));
            html! {
                <li key={row}>
                    <span>{ text }</span>
                    <button type="button" class="small" aria-label={label} {onclick}>
                        { "×" }
                    </button>
                </li>
            }
        });

        html! {
            <div class="own-rows">
                <p class="hint">{ ui.t(words::IN_THE_SCENARIO) }</p>
                <ul>{ for rows }</ul>
                if count > 1 {
                    <button type="button" class="small" onclick={remove(None)}>
                        { words::remove_all(count, count.saturating_sub(OWN_ROWS_MAX), ui.lang) }
                    </button>
                }
            </div>
        }
    }

    /// Prepends an option labelled `none`, which leaves the row empty, to `offers`.
    pub fn or_none(&self, none: StaticText, offers: impl Iterator<Item = Offer>) -> Vec<Offer> {
        [(String::new(), self.ui.t(none).to_string())].into_iter().chain(offers).collect()
    }

    fn on_change(&self, field: Field) -> Callback<Event> {
        self.ui.on_value(move |text| Some(ExperimentMsg::Edited { field, text }.into()))
    }

    fn mistake_id(&self, field: Field) -> Option<&'static str> {
        let mistake = self.form.mistake.as_ref()?;
        let is_here = mistake.typed.as_ref().is_none_or(|(at, _)| *at == field);
        (is_here && mistake.key == key_of(field)).then_some(MISTAKE_ID)
    }
}

pub fn select(
    label: &str,
    offers: Vec<Offer>,
    chosen: &str,
    onchange: Callback<Event>,
    described_by: Option<&'static str>,
) -> Html {
    let place = offers.iter().position(|(value, _)| value == chosen).unwrap_or_default() as u32;
    // The index alone may be unchanged, or be set before its option exists, so other options need a
    // new element.
    let key = Vec::from_iter(offers.iter().map(|(value, _)| &**value)).join(" ");
    let options = offers.into_iter().map(|(value, name)| {
        let selected = value == chosen;
        html! { <option {value} {selected}>{ name }</option> }
    });
    // After the user has picked an option, browsers ignore the `selected` attribute, so set the
    // property.
    html! {
        <>
            <select
                {key} aria-label={label.to_string()} aria-describedby={described_by}
                ~selectedIndex={place} {onchange}
            >
                { for options }
            </select>
        </>
    }
}

/// Draws `count` rows of selects, where `chosen` holds the values of the rows that are not empty.
///
/// A select keeps the user's pick until its rendered value changes. When a row is removed and an
/// equal one moves into its place, that value does not change. A row's key therefore includes the
/// number of equal rows after it, which forces a new element in that case.
pub fn rows(chosen: &[String], count: usize, draw: impl Fn(usize) -> Html) -> Html {
    let rows = (0..count).map(|row| {
        let later =
            chosen.iter().skip(row + 1).filter(|value| Some(*value) == chosen.get(row)).count();
        html! { <key={format!("{row} {later}")}>{ draw(row) }</> }
    });
    rows.collect()
}
