//! What was assumed about a history and what was left out, and the fields that override it. Each
//! field is an option of `splitbrain judge`.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_import::history::controls;
use splitbrain_import::history::read::{Field, Form, Format, Keys, Order, parse_function};
use splitbrain_import::history::view::model::Model as Object;
use splitbrain_import::interface::Control;
use splitbrain_page::state::msg::Msg;
use splitbrain_page::ui::context::UiContext;
use yew::prelude::*;

use crate::imported_history::msg::HistoryMsg;
use crate::imported_history::opened::{Judged, Opened};
use crate::imported_history::strings as words;

/// The value of a switch that is on.
const ON: &str = "on";

impl Opened {
    /// The text of an option's field; empty if the option is inferred or off.
    fn option(&self, name: &str) -> &str {
        self.typed.iter().find(|(own, _)| *own == name).map_or("", |(_, value)| value)
    }

    pub fn set_option(&mut self, name: &'static str, value: String) {
        self.typed.retain(|(own, _)| *own != name);
        self.typed.push((name.to_string(), value.trim().to_string()));
    }

    /// Turns the texts of all fields into options. An error names the field.
    pub fn parse_options(&mut self) -> Result<(), LocalizedText> {
        (self.choices, self.options, self.outcomes) = Default::default();
        let choices = &mut self.choices;
        let options = &mut self.options;

        for (name, text) in self.typed.iter().filter(|(_, text)| !text.is_empty()) {
            let pairs = || text.split([',', ' ']).filter(|pair| !pair.is_empty());
            match name.as_str() {
                "model" => {
                    choices.model = Object::ALL.into_iter().find(|model| model.name() == text)
                }
                "format" => {
                    options.format = Format::ALL.into_iter().find(|format| format.name() == text)
                }
                "keys" => options.keys = Keys::ALL.into_iter().find(|keys| keys.name() == text),
                "order" => {
                    options.order = Order::ALL.into_iter().find(|order| order.name() == text)
                }
                "initial" => {
                    choices.initial =
                        Form::parse(text).map_err(|error| invalid(controls::INITIAL, error))?
                }
                "empty" => {
                    options.empty =
                        Some(Form::parse(text).map_err(|error| invalid(controls::EMPTY, error))?)
                }
                "field" => {
                    let fields: Result<_, String> = pairs().map(Field::parse_renamed).collect();
                    options.fields = fields.map_err(|error| invalid(controls::FIELD, &error))?;
                }
                "ignore-field" => options.ignored_fields = pairs().map(String::from).collect(),
                "function" => {
                    let functions: Result<_, String> = pairs().map(parse_function).collect();
                    options.functions =
                        functions.map_err(|error| invalid(controls::FUNCTION, &error))?;
                }
                "outcome" => {
                    self.outcomes =
                        text.parse().map_err(|error| invalid(controls::OUTCOME, error))?
                }
                "history" => options.history = Some(text.clone()),
                "cas-tells" => choices.failed_cas_found_another = true,
                "ignore-responses" => options.ignore_responses = true,
                "lock-owner" => options.lock_has_owner = true,
                "allow-negative" => options.allows_negative = true,
                // The tab may have kept an option of another version.
                _ => {}
            }
        }
        Ok(())
    }
}

/// The error for a field whose text can't be parsed.
fn invalid(control: Control, error: &str) -> LocalizedText {
    localized!("“{}”: {error}", "“{}”：{error}", control.label)
}

#[derive(PartialEq)]
pub struct AssumedProps {
    pub ui: UiContext,
    pub judged: Judged,
}

/// Lists the assumptions on which the verdict rests, and the parts of the file that were skipped.
pub fn assumed(props: &AssumedProps) -> Html {
    let AssumedProps { ui, judged } = props;
    let assumptions = judged.assumptions().into_iter().map(|one| {
        let text = one.text.get(ui.lang).to_string();
        html! { <div><dt>{ ui.t(one.label) }</dt><dd>{ text }</dd></div> }
    });
    let item = |text: LocalizedText| html! { <li>{ ui.localized(&text) }</li> };
    let notes = judged.notes();
    let source = judged.source();
    let left_out = source.left_out.iter().map(|one| item(one.describe(&source.places)));
    html! {
        <div class="history-assumed">
            <h2 class="cap">{ ui.t(words::ASSUMED) }</h2>
            <dl>{ for assumptions }</dl>
            if !notes.is_empty() {
                <ul>{ for notes.into_iter().map(item) }</ul>
            }
            if !source.left_out.is_empty() {
                <h2 class="cap">{ ui.t(words::LEFT_OUT) }</h2>
                <ul>{ for left_out }</ul>
            }
        </div>
    }
}

/// The fields for all options. The rarer ones are folded away unless the history was refused.
pub fn fields(ui: &UiContext, opened: &Opened, is_refused: bool) -> Html {
    let fields = Fields { ui, opened };
    let is_open = is_refused || opened.typed.iter().any(|(_, text)| !text.is_empty());
    html! {
        <div class="history-options">
            { fields.choice(controls::MODEL, &Object::ALL.map(Object::name)) }
            { fields.text(controls::INITIAL, "nil") }
            <details open={is_open}>
                <summary>{ ui.t(words::MORE_OPTIONS) }</summary>
                { fields.choice(controls::FORMAT, &Format::ALL.map(Format::name)) }
                { fields.choice(controls::KEYS, &Keys::ALL.map(Keys::name)) }
                { fields.choice(controls::ORDER, &Order::ALL.map(Order::name)) }
                { fields.text(controls::FIELD, "value=val") }
                { fields.text(controls::IGNORE_FIELD, "region") }
                { fields.text(controls::FUNCTION, "store=write") }
                { fields.text(controls::OUTCOME, "no leader=fail") }
                { fields.text(controls::EMPTY, ":empty") }
                { fields.text(controls::HISTORY, "") }
                { fields.switch(controls::CAS_TELLS) }
                { fields.switch(controls::IGNORE_RESPONSES) }
                { fields.switch(controls::LOCK_OWNER) }
                { fields.switch(controls::ALLOW_NEGATIVE) }
            </details>
        </div>
    }
}

struct Fields<'a> {
    ui: &'a UiContext,
    opened: &'a Opened,
}

impl Fields<'_> {
    fn sets(
        &self,
        control: Control,
        value: impl Fn(String) -> String + 'static,
    ) -> Callback<Event> {
        self.ui.on_value(move |text| {
            Some(Msg::from(HistoryMsg::OptionSet { name: control.name, value: value(text) }))
        })
    }

    fn label(&self, control: Control) -> Html {
        html! { <span>{ self.ui.t(control.label) }</span> }
    }

    fn choice(&self, control: Control, values: &[&'static str]) -> Html {
        let name = control.name;
        let chosen = self.opened.option(name);
        let options = values.iter().map(|value| {
            html! { <option value={*value} selected={*value == chosen}>{ *value }</option> }
        });
        html! {
            <label class="field">
                { self.label(control) }
                <select {name} onchange={self.sets(control, |text| text)}>
                    <option value="" selected={chosen.is_empty()}>
                        { self.ui.t(words::INFERRED) }
                    </option>
                    { for options }
                </select>
            </label>
        }
    }

    fn text(&self, control: Control, placeholder: &'static str) -> Html {
        let name = control.name;
        html! {
            <label class="field">
                { self.label(control) }
                <input
                    {name} {placeholder} autocomplete="off" spellcheck="false"
                    value={self.opened.option(name).to_string()}
                    onchange={self.sets(control, |text| text)}
                />
            </label>
        }
    }

    fn switch(&self, control: Control) -> Html {
        let name = control.name;
        let is_on = self.opened.option(name) == ON;
        let onchange = self.sets(control, move |_| String::from(if is_on { "" } else { ON }));
        html! {
            <label class="check">
                <input type="checkbox" {name} checked={is_on} {onchange} />
                { self.label(control) }
            </label>
        }
    }
}
