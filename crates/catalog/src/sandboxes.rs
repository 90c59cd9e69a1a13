//! Finds the sandboxes of protocols, topics and stories by name.

use splitbrain_base::chunk;
use splitbrain_base::chunk::File;
use splitbrain_protocols::own::stories::sandboxes::{
    SANDBOX_NAMES, SANDBOXES, Sandbox, TOPIC_NAMES,
};
use splitbrain_scenario::names;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::ValidScenario;

chunk! {
    static TOPIC_SANDBOXES: &'static [Sandbox] =
        "scripts" beside(crate::SCRIPT_STORIES.file, "8") of SANDBOXES;
}

/// The sandbox of this name, or the file to load first. Besides those of protocols and topics, the
/// script of each story has one with all rules on: `own.ping.sandbox`.
pub fn sandbox_named(name: &str) -> Result<Option<ValidScenario>, &'static File> {
    sandbox_chunk(name).map_or(Ok(()), Err)?;
    Ok(match crate::sandbox_protocol(name) {
        Some(_) => names::of_sandbox(&names::unabbreviated(name)).and_then(crate::sandbox),
        None => name.strip_suffix(".sandbox").and_then(|_| crate::built_in(name)),
    })
}

/// The file to load before [`sandbox_named`]; `None` if it is loaded or the name is no sandbox's.
pub fn sandbox_chunk(name: &str) -> Option<&'static File> {
    crate::absent(crate::sandbox_protocol(name).or(name.strip_suffix(".sandbox"))?)
}

/// Whether a topic has a sandbox of this name, such as `kafka`. It needs no chunk.
pub fn is_sandbox_name(name: &str) -> bool {
    SANDBOX_NAMES.split(' ').any(|known| known == name)
}

/// The name in links of the protocol or topic with this id: `kafka` for `own.log`. It needs no
/// chunk.
pub fn topic_name(id: &str) -> &str {
    TOPIC_NAMES.iter().find(|(topic, _)| *topic == id).map_or(id, |(_, name)| name)
}

/// The sandboxes of all topics, once their stories have loaded.
pub fn sandboxes() -> &'static [Sandbox] {
    TOPIC_SANDBOXES.get().copied().unwrap_or_default()
}

/// The sandbox that has this name, or the script of the story with this id.
pub fn sandbox_of(id: &str) -> Option<&'static Sandbox> {
    sandboxes().iter().find(|sandbox| sandbox.name == id || sandbox.stories.contains(&id))
}

/// The `base` of a scenario that has lost its story. That of a topic starts from its sandbox, so
/// that its link needs no script.
pub fn bare_base(scenario: &Scenario) -> Option<&'static str> {
    Some(sandbox_of(scenario.base?)?.name)
}
