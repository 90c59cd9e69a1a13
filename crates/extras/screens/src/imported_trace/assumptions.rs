//! What the reader assumed about an imported trace, with a control to override each assumption.

use splitbrain_base::lang::StaticText;
use splitbrain_import::trace::read::{Assumption, Setting};
use splitbrain_page::state::msg::Msg;
use splitbrain_page::ui::context::UiContext;
use yew::prelude::*;

use crate::imported_trace::state::{ImportedTrace, ImportedTraceMsg};
use crate::imported_trace::strings as words;

pub fn assumptions(ui: &UiContext, opened: &ImportedTrace) -> Html {
    let all = &opened.report.assumptions;
    let notable = all.iter().filter(|assumed| assumed.is_notable()).map(|assumed| {
        html! {
            <>
                { " " }
                <span class="assumed">
                    { ui.t(assumed.setting.label()) }{ " " }
                    <code>{ words::setting_value(&assumed.value, ui.lang).to_string() }</code>
                </span>
            </>
        }
    });
    let controls = all.iter().filter(|assumed| !is_lanes(opened, assumed));
    let controls = controls.map(|assumed| match assumed.setting {
        Setting::ReceivedBy => checkboxes(ui, assumed),
        setting => control(ui, setting.label(), assumed, opened.options.get(setting)),
    });
    html! {
        <details class="assumptions">
            <summary>{ ui.t(words::READ_AS) }{ for notable }</summary>
            { for controls }
        </details>
    }
}

/// The choice of a counterexample's lanes. It is always in view, because states don't name them.
pub fn lanes(ui: &UiContext, opened: &ImportedTrace) -> Html {
    let host = opened.report.assumptions.iter().find(|assumed| is_lanes(opened, assumed));
    let given = opened.options.get(Setting::Host);
    host.map(|assumed| control(ui, words::LANES, assumed, given)).unwrap_or_default()
}

fn is_lanes(opened: &ImportedTrace, assumed: &Assumption) -> bool {
    assumed.setting == Setting::Host && opened.whole.origin.has_states()
}

fn control(ui: &UiContext, label: StaticText, assumed: &Assumption, given: Option<&str>) -> Html {
    let setting = assumed.setting;
    let pick = ui
        .on_value(move |value| Some(Msg::from(ImportedTraceMsg::SettingPicked { setting, value })));

    let automatic = match given {
        Some(_) => ui.t(words::AUTOMATIC).to_string(),
        None => {
            let value = words::setting_value(&assumed.value, ui.lang);
            format!("{value} ({})", ui.t(words::AUTOMATIC))
        }
    };

    // A link may hold a value that is not offered, such as two fields.
    let other = given.filter(|given| assumed.choices.iter().all(|choice| choice != given));
    let choices = assumed.choices.iter().map(String::as_str).chain(other).map(|choice| {
        html! {
            <option key={choice} value={choice.to_string()} selected={given == Some(choice)}>
                { words::setting_value(choice, ui.lang).to_string() }
            </option>
        }
    });

    html! {
        <label class="field" key={setting.name()}>
            <span>{ ui.t(label) }</span>
            <select name={setting.name()} onchange={pick}>
                <option value="" selected={given.is_none()}>{ automatic }</option>
                { for choices }
            </select>
        </label>
    }
}

/// The control of a setting whose value is any number of its choices, separated by commas.
fn checkboxes(ui: &UiContext, assumed: &Assumption) -> Html {
    let setting = assumed.setting;
    let is_chosen = |choice: &str| assumed.value.split(',').any(|name| name.trim() == choice);
    let checkbox = |choice: &String| {
        let toggled = assumed.choices.iter().filter(|other| is_chosen(other) != (*other == choice));
        let value = toggled.map(String::as_str).collect::<Vec<_>>().join(",");
        let toggle = ui.on_value(move |_| {
            let value = value.clone();
            Some(Msg::from(ImportedTraceMsg::SettingPicked { setting, value }))
        });
        html! {
            <label key={choice.as_str()}>
                <input type="checkbox" name={setting.name()} value={choice.clone()}
                    checked={is_chosen(choice)} onchange={toggle} />
                { choice }
            </label>
        }
    };
    html! {
        <fieldset class="choices" key={setting.name()} hidden={assumed.choices.is_empty()}>
            <legend>{ ui.t(setting.label()) }</legend>
            { for assumed.choices.iter().map(checkbox) }
        </fieldset>
    }
}
