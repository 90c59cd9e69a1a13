//! Properties as JSON, ITF and the JavaScript API identify them.

use splitbrain_scenario::json::Json;

use crate::player::{Player, ViolationView};

impl dyn Player {
    /// The stable id of the property at `index`. For a property that a script declares, it is the
    /// English text.
    pub fn property_id(&self, index: usize) -> &'static str {
        self.cluster().properties[index].id
    }

    /// The index of the property with this name or title, or else of the first whose id or English
    /// text begins with `prefix`. Case does not matter.
    pub fn find_property(&self, prefix: &str) -> Option<usize> {
        let begins = |text: &str| text.to_lowercase().starts_with(&prefix.to_lowercase());
        let properties = || self.cluster().properties.iter();
        properties()
            .position(|known| known.is_called(prefix))
            .or_else(|| properties().position(|known| begins(known.id)))
            .or_else(|| properties().position(|known| begins(known.text.en)))
    }

    /// One of this run's violations for scripts and exports, with its time in µs.
    pub fn violation_json(&self, violation: &ViolationView) -> Json {
        violation.json(self.cluster(), self.property_id(violation.property))
    }
}
