//! Keeps the form of each entry of the browser's history, for Back and for a reload. Configurations
//! may hold passwords, so it is kept in the tab's own storage, and is never a draft.

use std::mem::{replace, take};

use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::Msg;
use splitbrain_page::ui::platform::{Platform, Storage};
use splitbrain_servers::link::ADDRESS;

use crate::servers::state::{Field, Servers, ServersMsg, Visit};
use crate::servers::{PLACE, strings as words};

/// The start of an entry's state. That state begins the keys of its fields.
const PREFIX: &str = "servers.";
/// The key of the entry that was last written, whose form the view's bare address opens.
const LATEST: &str = "latest-servers";
const FIELDS: [(Field, &str); 6] = [
    (Field::Servers(0), "before"),
    (Field::Servers(1), "after"),
    (Field::Method, "method"),
    (Field::Pool, "pool"),
    (Field::Key, "key"),
    (Field::Keys, "keys"),
];

/// Saves the fields that have changed, or returns the message that restores those of the entry.
pub fn follow(model: &mut Model, platform: &dyn Platform) -> Option<Msg> {
    // The history of a frame belongs to the embedding page.
    if model.place != PLACE || model.options.embed {
        return None;
    }
    let servers: &mut Servers = model.tool_states.get_mut()?;
    let storage = platform.session_storage();
    let Visit::Entry(entry) = &servers.visit else { return Some(begin(servers, platform)) };
    let unsaved = take(&mut servers.unsaved);
    for (field, name) in FIELDS.iter().filter(|(field, _)| unsaved.contains(field)) {
        storage.set(LATEST, entry);
        let is_saved = save(storage, entry, name, servers.text(*field));
        let has_work = servers.edits > 0;
        if !is_saved && has_work && !replace(&mut servers.has_warned, true) {
            model.notices.banner = Some(words::NOT_KEPT.into());
        }
    }
    None
}

fn begin(servers: &mut Servers, platform: &dyn Platform) -> Msg {
    let storage = platform.session_storage();
    let known = Some(platform.entry_state()).filter(|state| state.starts_with(PREFIX));
    let entry = known.clone().unwrap_or_else(|| format!("{PREFIX}{}.", platform.fresh_id()));
    platform.set_entry_state(&entry);
    let source = match replace(&mut servers.visit, Visit::Entry(entry)) {
        Visit::Linked { payload } if payload == ADDRESS => known.or(storage.get(LATEST)),
        Visit::Linked { .. } => known,
        _ => None,
    };
    servers.unsaved = FIELDS.map(|(field, _)| field).into();
    let stored =
        |(field, name)| Some((field, storage.get(&format!("{}{name}", source.as_ref()?))?));
    ServersMsg::Restored { fields: FIELDS.into_iter().filter_map(stored).collect() }.into()
}

/// Stores a field. If the storage is full, the keys of other entries make room.
fn save(storage: &dyn Storage, entry: &str, name: &str, text: &str) -> bool {
    let key = format!("{entry}{name}");
    if storage.set(&key, text) {
        return true;
    }
    storage.remove(&key);
    for other in storage.keys() {
        if other.starts_with(PREFIX) && other.ends_with(".keys") && !other.starts_with(entry) {
            storage.remove(&other);
        }
    }
    storage.set(&key, text)
}
