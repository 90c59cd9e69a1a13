//! The strings by which JSON, ITF and the JavaScript API identify properties. Programs match on
//! them, so they stay the same when the text that readers see is reworded.

use splitbrain_base::lang::name_and_meaning;
use splitbrain_scenario::json::Json;
use splitbrain_sim::protocol::PropertyKind;

use crate::cluster_info::{ClusterInfo, PropertyText};
use crate::player::{Player, ViolationView};

pub(crate) const SCRIPT_RUNS: &str = "The script runs — no reaction and no property goes wrong";

/// The ids of the invariants that any protocol may have.
const SHARED: &[&str] = &[
    "Linearizable — as if there were one copy",
    "Fresh — a read finds the last finished write, or a newer one",
    SCRIPT_RUNS,
];

impl dyn Player {
    /// The stable id of the property at `index`. For a property that a script declares, it is the
    /// English text.
    pub fn property_id(&self, index: usize) -> &'static str {
        let property = self.cluster().properties[index];
        match self.script() {
            Some(_) => id_in_script(property),
            None => id_among(self.facts().map_or(&[], |facts| facts.property_ids), property),
        }
    }

    /// The index of the property with this name or title, or else of the first whose id or English
    /// text begins with `prefix`. Case does not matter.
    pub fn find_property(&self, prefix: &str) -> Option<usize> {
        find(self.cluster(), prefix, &|index| self.property_id(index))
    }

    /// One of this run's violations for scripts and exports, with its time in µs.
    pub fn violation_json(&self, violation: &ViolationView) -> Json {
        violation.json(self.cluster(), self.property_id(violation.property))
    }
}

/// A script's own property may have the name of a shared one.
pub(crate) fn id_in_script(of: PropertyText) -> &'static str {
    let is_own = of.text.en == of.property.name || of.property.kind == PropertyKind::Liveness;
    if is_own { of.text.en } else { id_among(&[], of) }
}

pub(crate) fn id_among(ids: &'static [&'static str], of: PropertyText) -> &'static str {
    SHARED.iter().chain(ids).find(|id| names(id, of.property.name)).unwrap_or(&of.text.en)
}

pub(crate) fn find(
    cluster: &ClusterInfo,
    prefix: &str,
    id: &dyn Fn(usize) -> &'static str,
) -> Option<usize> {
    let begins = |text: &str| text.to_lowercase().starts_with(&prefix.to_lowercase());
    let properties = || cluster.properties.iter();
    properties()
        .position(|known| known.is_called(prefix))
        .or_else(|| (0..cluster.properties.len()).find(|&index| begins(id(index))))
        .or_else(|| properties().position(|known| begins(known.text.en)))
}

pub(crate) fn names(id: &str, name: &str) -> bool {
    name_and_meaning(id).0 == name
}
