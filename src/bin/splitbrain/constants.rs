//! The option `--set`, which changes the settings of a scenario and the constants of a script.

use std::collections::BTreeMap;

use clap::Args;
use splitbrain::catalog::unsent::aimed_again;
use splitbrain::catalog::{self, PROTOCOLS, own_scripts};
use splitbrain::scenario::link::KERNEL_KEYS;
use splitbrain::scenario::link::error::LinkError;
use splitbrain::scenario::settings::with_settings;
use splitbrain::scenario::validate::ValidScenario;

use crate::error::{CliError, invalid};

#[derive(Args, Clone, Debug, Default, PartialEq)]
pub struct Constants {
    /// Change a setting, a rule or a script's constant, as in n=5; may be repeated
    #[arg(long = "set", value_name = "NAME=VALUE", value_parser = assignment)]
    values: Vec<(String, String)>,
}

fn assignment(text: &str) -> Result<(String, String), &'static str> {
    let (name, value) = text.split_once('=').ok_or("expected NAME=VALUE, such as fixed=true")?;
    Ok((name.trim().to_string(), value.trim().to_string()))
}

impl Constants {
    pub fn is_empty(&self) -> bool {
        self.values.is_empty()
    }

    /// Whether the constant of this name is set.
    pub fn has(&self, name: &str) -> bool {
        self.values.iter().any(|(own, _)| own == name)
    }

    /// These constants, and then those of `later`, which win.
    pub fn then(&self, later: &Constants) -> Constants {
        let is_kept = |(name, _): &&(String, String)| !later.has(name);
        let values = self.values.iter().filter(is_kept).chain(&later.values);
        Constants { values: values.cloned().collect() }
    }

    /// The script with those of the values that are not settings of every run.
    pub fn in_script(&self, text: &str) -> Result<String, CliError> {
        let values = self.values.iter().filter(|(name, _)| is_for_script(name, text));
        let values: Vec<(&str, &str)> = values.map(|(name, value)| (&**name, &**value)).collect();
        if values.is_empty() {
            return Ok(text.to_string());
        }
        own_scripts::with_constants(text, &values).map_err(|error| refused(&error.en))
    }

    /// The scenario with these values, in its script or as the keys of a link.
    pub fn in_scenario(&self, mut scenario: ValidScenario) -> Result<ValidScenario, CliError> {
        if self.is_empty() {
            return Ok(scenario);
        }
        let before = scenario.clone();
        let mut settings: BTreeMap<String, String> = self.values.iter().cloned().collect();
        if let Some(text) = own_scripts::script_of(&scenario) {
            settings.retain(|name, _| !is_for_script(name, text));
            let changed = own_scripts::with_text(&scenario, &self.in_script(text)?);
            scenario =
                catalog::validate(changed.map_err(|it| refused(&it.en))?).map_err(invalid)?;
        }
        let pairs = Vec::from_iter(settings.iter().map(|(key, value)| format!("{key}={value}")));
        let changed = with_settings(&scenario, &pairs.join("&"), PROTOCOLS)
            .map_err(|error| refused(&LinkError { position: None, ..error }.to_string()))?;
        // Faults that are given here are meant as they are.
        if self.has("f") {
            return Ok(changed);
        }
        catalog::validate(aimed_again(&before, changed.to_scenario())).map_err(invalid)
    }
}

/// A script's constant hides the setting of the same name.
fn is_for_script(name: &str, script: &str) -> bool {
    !KERNEL_KEYS.contains(&name) || own_scripts::constants(script).iter().any(|it| it.name == name)
}

fn refused(why: &str) -> CliError {
    invalid(format!("--set: {why}"))
}
