//! The control of one parameter: a list of its values, or a field for a number.

use std::rc::Rc;

use splitbrain_presentation::player::{ClusterInfo, ParamText};
pub use splitbrain_render::words::value_words;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::params::ParamKind;
use yew::prelude::*;

use crate::state::edits::EditMsg;
use crate::state::model::Run;
use crate::state::msg::Msg;
use crate::ui::context::UiContext;

/// A numeric parameter whose `max - min` exceeds this gets a number field instead of a list.
const NUMBERS_LISTED_MAX: u32 = 9;

/// A parameter with its value in a run.
#[derive(Clone, PartialEq)]
pub struct Setting {
    pub param: ParamText,
    pub value: String,
    /// The values to list, those with a description first.
    pub offered: Vec<String>,
    /// The setting and its value with which this one has no effect.
    pub unused_with: Option<(ParamText, String)>,
}

/// What the controls of a run's parameters depend on.
#[derive(PartialEq)]
pub struct Settings {
    pub cluster: Rc<ClusterInfo>,
    pub scenario: Rc<Scenario>,
}

impl Settings {
    pub fn of(run: &Run) -> Settings {
        Settings { cluster: run.cluster.clone(), scenario: run.scenario.clone() }
    }

    /// Returns the settings of the rules (if `rules`) or of the other parameters. A rule without
    /// effect stays, to say what it needs.
    pub fn list(&self, rules: bool) -> Vec<Setting> {
        let shown = self.cluster.params.iter().filter(|param| {
            param.spec.is_rule == rules && (rules || self.unused_with(param.spec.key).is_none())
        });
        shown.map(|param| self.setting(param)).collect()
    }

    pub fn setting(&self, param: &ParamText) -> Setting {
        let value = self.scenario.params.get(&param.spec).to_string();
        let mut offered = all_values(param);
        // A quorum can't exceed its group. Smaller values stay: their error says what to change.
        let present = number(&value).unwrap_or(0);
        let mut larger = offered.iter().filter_map(|value| number(value)).filter(|n| *n > present);
        if let Some(limit) = larger.find(|n| !is_field(param) && !self.allows(param, *n)) {
            offered.retain(|value| number(value).is_none_or(|n| n < limit));
        }
        Setting {
            param: param.clone(),
            value,
            offered,
            unused_with: self.unused_with(param.spec.key),
        }
    }

    fn unused_with(&self, key: &str) -> Option<(ParamText, String)> {
        let mode = self.cluster.mode_without(key, &self.scenario.params)?;
        Some((mode.clone(), self.scenario.params.get(&mode.spec).to_string()))
    }

    /// Whether the scenario's parameters stay valid when `param` is set to `value`.
    fn allows(&self, param: &ParamText, value: u32) -> bool {
        let mut infos = splitbrain_catalog::protocols().into_iter();
        let mut params = self.scenario.params.clone();
        infos.find(|info| info.id == self.scenario.protocol).is_some_and(|info| {
            params.set(info.specs, param.spec.key, &value.to_string()).is_ok()
                && (info.names)(&params).is_ok()
        })
    }
}

fn number(value: &str) -> Option<u32> {
    value.parse().ok()
}

fn is_field(param: &ParamText) -> bool {
    matches!(param.spec.kind, ParamKind::Number { min, max } if max - min > NUMBERS_LISTED_MAX)
}

fn all_values(param: &ParamText) -> Vec<String> {
    let mut values: Vec<String> = param.values.iter().map(|(value, _)| value.to_string()).collect();
    let others: Vec<String> = match param.spec.kind {
        ParamKind::Choice(choices) => choices.iter().map(ToString::to_string).collect(),
        ParamKind::Number { min, max } if !is_field(param) => {
            (min..=max).map(|n| n.to_string()).collect()
        }
        // A text has an editor of its own.
        ParamKind::Number { .. } | ParamKind::Text => Vec::new(),
        ParamKind::Quorum { max } => {
            let sizes = (1..=max).map(|n| n.to_string());
            ["majority", "all"].map(String::from).into_iter().chain(sizes).collect()
        }
    };
    for value in others {
        if !values.contains(&value) {
            values.push(value);
        }
    }
    values
}

pub fn param_field(ui: &UiContext, setting: &Setting) -> Html {
    let Setting { param, value, offered, .. } = setting;
    let key = param.spec.key;
    let label = ui.t(param.title);
    let disabled = !ui.editable;
    let options = offered.iter().map(|offer| {
        let words = value_words(ui.lang, param, offer);
        html! { <option value={offer.clone()} selected={offer == value}>{ words }</option> }
    });
    let changed = move |value| Msg::Edit(EditMsg::ParamChanged { key, value });

    match param.spec.kind {
        ParamKind::Number { min, max } if is_field(param) => {
            // The browser has checked the range, and accepts spellings such as `1e2` and `020`.
            let onchange = ui.on_value(move |text| {
                Some(changed(number(&text).map_or(text, |number| number.to_string())))
            });
            let list = format!("values-{key}");
            html! {
                <>
                    <input
                        type="number" required=true min={min.to_string()} max={max.to_string()}
                        aria-label={label} value={value.clone()} list={list.clone()} {disabled}
                        {onchange}
                    />
                    <datalist id={list}>{ for options }</datalist>
                </>
            }
        }
        _ => html! {
            <select
                aria-label={label} {disabled}
                onchange={ui.on_value(move |value| Some(changed(value)))}
            >
                { for options }
            </select>
        },
    }
}

#[cfg(test)]
mod tests {
    use splitbrain_catalog::{self as catalog, PROTOCOLS};
    use splitbrain_scenario::link;

    use super::*;

    fn settings(payload: &str) -> Vec<Setting> {
        let scenario = Scenario::clone(&link::decode(payload, PROTOCOLS).unwrap().scenario);
        let player = catalog::open(&scenario).unwrap();
        let cluster = Rc::new(player.cluster().clone());
        let settings = Settings { cluster, scenario: Rc::new(scenario) };
        [settings.list(true), settings.list(false)].concat()
    }

    fn offered(payload: &str, key: &str) -> Option<Vec<String>> {
        settings(payload)
            .into_iter()
            .find(|setting| setting.param.spec.key == key)
            .map(|setting| setting.offered)
    }

    #[test]
    fn every_list_has_the_present_value_and_another() {
        for entry in catalog::entries() {
            for setting in settings(entry.id).iter().filter(|setting| !is_field(&setting.param)) {
                let case = format!("{} in {}", setting.param.spec.key, entry.id);
                assert!(
                    setting.offered.contains(&setting.value) && setting.offered.len() > 1,
                    "{case}"
                );
            }
        }
    }

    #[test]
    fn a_quorum_is_offered_up_to_the_size_of_its_group() {
        assert_eq!(offered("paxos", "q1").unwrap(), ["majority", "all", "1", "2", "3"]);
        assert_eq!(offered("paxos?n=7", "q1").unwrap().last().unwrap(), "7");
    }

    #[test]
    fn a_rule_without_effect_names_the_setting_that_causes_this() {
        let cause = |link| {
            let watch = settings(link).into_iter().find(|it| it.param.spec.key == "watch").unwrap();
            watch.unused_with.map(|(mode, value)| format!("{}={value}", mode.spec.key))
        };
        assert_eq!(cause("lock").as_deref(), Some("kind=lease"));
        assert_eq!(cause("lock?kind=queue"), None);
    }

    #[test]
    fn a_parameter_without_effect_has_no_control() {
        assert!(offered("lock", "n").is_none() && offered("lock?kind=redlock", "n").is_some());
        assert!(offered("raft", "lease").is_none() && offered("raft.lease", "lease").is_some());
    }
}
