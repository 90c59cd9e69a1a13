//! Keeps the file that a tool has open in each entry of the browser's history, for Back and for a
//! reload. A file may hold passwords, so it is kept in the tab's own storage, and is neither a
//! draft nor a part of the address.

use std::rc::Rc;

use crate::features::notices::problems;
use crate::features::open::fail;
use crate::features::search;
use crate::shell::store::visits::{Host, entry_id, own_entry_id};
use crate::state::imported_file::ImportedFile;
use crate::state::msg::Cmd;
use crate::tool::toolbox;
use crate::ui::platform::Storage;

const PREFIX: &str = "import.";
/// No browser lets a tab store more, so a larger file isn't even handed over.
const STORED_BYTES_MAX: usize = 16 << 20;
/// The most that the files of earlier entries take in memory.
const EARLIER_BYTES_MAX: usize = 64 << 20;

/// Files by the id of their entry, the latest last. Back also finds those that the storage refused.
pub type Imports = Vec<(u64, ImportedFile)>;

/// Keeps the open file, if it or its settings have changed.
pub fn follow(store: &impl Host) {
    let file = open_file(store);
    let (Some(file), Some(platform)) = (file, store.platform()) else { return };
    let (id, storage) = (own_entry_id(&*platform), platform.session_storage());

    let known = remember(&mut store.visits().borrow_mut().imports, id, file.clone());
    let known = known.filter(|known| Rc::ptr_eq(&known.content, &file.content));
    if known.is_none() && !store_content(storage, id, &file.content) {
        store.model().borrow_mut().notices.banner.get_or_insert_with(problems::file_not_kept);
    }
    if known.is_none_or(|known| known.settings != file.settings) {
        storage.set(&key(id, "settings"), &file.settings);
    }
}

/// Whether the open file is gone with this tab's memory.
pub fn is_at_risk(store: &impl Host) -> bool {
    let Some(platform) = store.platform() else { return false };
    let is_stored = |id| platform.session_storage().keys().contains(&key(id, "content"));
    open_file(store).is_some() && !entry_id(&*platform).is_some_and(is_stored)
}

/// Reopens the file of the entry that the browser has moved to. `None` if the entry has none, or if
/// the code that reads it has yet to load.
pub fn resume(store: &impl Host, payload: &str) -> Option<Vec<Cmd>> {
    let entry = toolbox::named(payload.trim_start_matches('#')).filter(|it| it.info.keeps_file)?;
    let tool = entry.tool().ok()?;
    let platform = store.platform()?;
    let id = entry_id(&*platform)?;

    let imports = &mut store.visits().borrow_mut().imports;
    let known = imports.iter().find(|(own, _)| *own == id).map(|(_, file)| file.clone());
    let file = known.or_else(|| stored(platform.session_storage(), id));

    let model = &mut *store.model().borrow_mut();
    model.notices.begin_navigation();
    search::update::leave(model);
    let outcome = file.and_then(|file| {
        remember(imports, id, file.clone());
        tool.reopen(model, file)
    });
    outcome.unwrap_or_else(|| Ok(fail(model, problems::file_not_here(), None, ""))).ok()
}

/// The file that the page shows, unless the address holds it.
fn open_file(store: &impl Host) -> Option<ImportedFile> {
    let model = store.model().borrow();
    // While a link is opening or has failed to, the entry is not that of the file. The history of a
    // frame belongs to the embedding page.
    if model.notices.awaits_download() || model.notices.problem.is_some() || model.options.embed {
        return None;
    }
    toolbox::shown(&model)?.file(&model)
}

/// Makes the file the latest, and returns the one that its entry had.
fn remember(imports: &mut Imports, id: u64, file: ImportedFile) -> Option<ImportedFile> {
    let index = imports.iter().position(|(own, _)| *own == id);
    let known = index.map(|index| imports.remove(index).1);
    while imports.iter().map(|(_, file)| file.content.len()).sum::<usize>() > EARLIER_BYTES_MAX {
        imports.remove(0);
    }
    imports.push((id, file));
    known
}

/// Returns whether the storage has taken the content. If it is full, other files make room.
fn store_content(storage: &dyn Storage, id: u64, content: &str) -> bool {
    let own = key(id, "content");
    storage.remove(&own);
    if content.len() > STORED_BYTES_MAX {
        return false;
    }

    let mut others = storage.keys();
    others.retain(|other| other.starts_with(PREFIX) && other.ends_with("content"));
    let mut evicted = Vec::new();
    while !storage.set(&own, content) {
        let Some(other) = others.pop() else {
            // The room was made in vain.
            evicted.iter().for_each(|(key, text): &(String, String)| _ = storage.set(key, text));
            return false;
        };
        evicted.extend(storage.get(&other).map(|text| (other.clone(), text)));
        storage.remove(&other);
    }
    true
}

fn stored(storage: &dyn Storage, id: u64) -> Option<ImportedFile> {
    let content = storage.get(&key(id, "content"))?.into();
    Some(ImportedFile { content, settings: storage.get(&key(id, "settings"))? })
}

fn key(id: u64, part: &str) -> String {
    format!("{PREFIX}{id}.{part}")
}
