//! Keeps the user's work: a visit for each entry of the browser's history, which Back resumes, and
//! drafts of its open run and its earlier runs in the browser's storage. The entry's state names
//! them all, and outlives a reload.

use std::cell::RefCell;
use std::rc::Rc;

use splitbrain_presentation::player::Moment;
use splitbrain_sim::time::Time;

use crate::features::drafts::visit::Visit;
use crate::features::drafts::{earlier, storage, strings, update::work_of};
use crate::shell::store::imports::{self, Imports, Reopen};
use crate::state::drafts::{DraftMsg, LeftRun, Reason};
use crate::state::imported_file::ImportedFile;
use crate::state::imported_trace::ImportedTrace;
use crate::state::model::{Model, Place, Run};
use crate::state::msg::{Cmd, Msg};
use crate::ui::context::Link;
use crate::ui::platform::{Platform, PlatformHandle};

/// The most visits that stay in memory. An older entry opens as after a reload.
const LEFT_MAX: usize = 50;

/// What visits need of the store.
pub trait Host {
    fn model(&self) -> &RefCell<Model>;
    fn visits(&self) -> &RefCell<Visits>;
    fn platform(&self) -> Option<PlatformHandle>;
    fn link(&self) -> Option<Link>;
    fn update(&self, msg: Msg) -> Vec<Cmd>;
    fn file_of(&self, trace: &ImportedTrace) -> Option<ImportedFile>;
    /// The function that reopens the file at this address, once its chunk has loaded.
    fn reopen_at(&self, address: &str) -> Option<Reopen>;
}

#[derive(Default)]
pub struct Visits {
    /// The id of the entry whose run is shown.
    present: Option<u64>,
    left: Vec<(u64, Visit)>,
    /// The version of the work that was last saved.
    saved: Option<WorkVersion>,
    /// The document for which the page has said that it can't be saved.
    warned_of: Option<u32>,
    pub(super) imports: Imports,
}

#[derive(PartialEq)]
struct WorkVersion {
    changes: (u32, u32),
    /// The end of the run, once it is simulated.
    until: Option<Time>,
    note: String,
}

/// The state of an entry of the browser's history.
struct Entry {
    id: u64,
    playhead: Moment,
    draft_key: String,
    earlier_keys: Vec<String>,
}

impl Entry {
    fn read(platform: &dyn Platform) -> Option<Entry> {
        let state = platform.entry_state();
        let mut words = state.split(' ');
        let mut number = || words.next()?.parse::<u64>().ok();
        let id = number()?;
        let playhead = Moment { time: Time(number()?), applied: number()? as u32 };
        let draft_key = words.next()?.to_string();
        Some(Entry { id, playhead, draft_key, earlier_keys: words.map(String::from).collect() })
    }
}

pub(super) fn entry_id(platform: &dyn Platform) -> Option<u64> {
    Entry::read(platform).map(|entry| entry.id)
}

/// The id of the present entry, which gets one if no run has given it any.
pub(super) fn own_entry_id(platform: &dyn Platform) -> u64 {
    entry_id(platform).unwrap_or_else(|| {
        let id = platform.fresh_id();
        platform.set_entry_state(&format!("{id} 0 0 "));
        id
    })
}

/// Writes the playhead and the drafts' keys into the present entry.
pub fn write_entry(store: &impl Host) {
    let model = store.model().borrow();
    let present = store.visits().borrow().present;
    let (Some(id), Some(platform), Some(run)) = (present, store.platform(), model.run()) else {
        return;
    };
    let Moment { time, applied } = run.playhead;
    let draft_key = model.drafts.open.as_ref().map_or("", |item| &item.key);
    let mut state = format!("{id} {} {applied} {draft_key}", time.us());
    for draft in &model.edits.earlier {
        state.push(' ');
        state.push_str(&draft.key);
    }
    platform.set_entry_state(&state);
}

/// Applies a message, and keeps the visit and the runs that it leaves.
pub fn update(store: &impl Host, msg: Msg) -> Vec<Cmd> {
    // The browser is at another entry already, which must not get this visit's draft.
    if let Msg::LinkArrived { payload } = &msg {
        let before = Visit::of(&store.model().borrow());
        leave(store, before);
        save(store);
        let resumed = resume(store).or_else(|| imports::resume(store, payload));
        return resumed.unwrap_or_else(|| store.update(msg));
    }

    // The last edit is not saved yet if its run is still being narrated.
    save(store);
    if msg.is_navigation() {
        write_entry(store);
    }
    if matches!(msg, Msg::Draft(DraftMsg::KeepAsked)) {
        copy_open_run(store);
    }

    let before = Visit::of(&store.model().borrow());
    let cmds = store.update(msg);
    if cmds.iter().any(|cmd| matches!(cmd, Cmd::AddEntry | Cmd::ShowPayload { push: true, .. })) {
        leave(store, before);
    }
    keep_left_runs(store);
    cmds
}

/// Adds the open run to those that are to be kept, even if the user has not changed it.
fn copy_open_run(store: &impl Host) {
    let link = store.link().and_then(Result::ok);
    let mut model = store.model().borrow_mut();
    if let Some(work) = work_of(&model, link.as_deref()) {
        let (draft, playhead) = (Rc::new(work.unsaved()), work.playhead());
        model.drafts.left.push(LeftRun { draft, playhead, reason: Reason::Asked });
    }
}

fn keep_left_runs(store: &impl Host) {
    let left = std::mem::take(&mut store.model().borrow_mut().drafts.left);
    let (false, Some(platform)) = (left.is_empty(), store.platform()) else { return };
    for run in left {
        earlier::keep(&mut store.model().borrow_mut(), &*platform, run);
    }
    write_entry(store);
}

fn leave(store: &impl Host, visit: Option<Visit>) {
    let visits = &mut *store.visits().borrow_mut();
    visits.left.extend(visits.present.take().zip(visit));
    if visits.left.len() > LEFT_MAX {
        visits.left.remove(0);
    }
}

/// Resumes the visit of the entry that the browser has moved to, if it is in memory.
fn resume(store: &impl Host) -> Option<Vec<Cmd>> {
    let id = entry_id(&*store.platform()?)?;
    let visits = &mut *store.visits().borrow_mut();
    let index = visits.left.iter().position(|(left, _)| *left == id)?;
    visits.present = Some(id);
    Some(visits.left.remove(index).1.resume(&mut store.model().borrow_mut()))
}

/// Saves the work and an imported file. Returns the message that restores what the entry of a run
/// that has just opened holds.
pub fn follow(store: &impl Host) -> Option<Msg> {
    save(store);
    let restoring = begin(store);
    imports::follow(store);
    restoring
}

/// Begins the visit of a run that has just opened.
fn begin(store: &impl Host) -> Option<Msg> {
    let (model, platform) = (store.model().borrow(), store.platform()?);
    let is_shown = model.place == Place::Run && model.run().is_some();
    let is_opening = model.notices.awaits_download();
    // The history of a frame belongs to the embedding page.
    if !is_shown || is_opening || model.options.embed || store.visits().borrow().present.is_some() {
        return None;
    }
    let entry = if model.notices.problem.is_none() { Entry::read(&*platform) } else { None };
    let id = entry.as_ref().map_or_else(|| platform.fresh_id(), |entry| entry.id);
    store.visits().borrow_mut().present = Some(id);
    let Some(Entry { playhead, draft_key, earlier_keys, .. }) = entry else {
        write_entry(store);
        return None;
    };
    let draft = storage::get(&*platform, &draft_key);
    let earlier = earlier_keys.iter().filter_map(|key| storage::get(&*platform, key)).collect();
    Some(DraftMsg::Returned { draft, playhead, earlier }.into())
}

/// Writes the draft if the user has changed anything, or says that it can't be written.
fn save(store: &impl Host) {
    let (model, Some(platform)) = (store.model().borrow(), store.platform()) else { return };
    let version = WorkVersion {
        changes: (model.generation, model.editor.changes),
        until: if model.finished() { model.run().map(Run::until) } else { None },
        note: model.story.unfinished_note().map(|note| note.text.clone()).unwrap_or_default(),
    };
    let is_untouched = model.drafts.untouched == Some(version.changes) && version.note.is_empty();
    let is_saved = store.visits().borrow().saved.as_ref() == Some(&version);
    if model.place != Place::Run || is_untouched || is_saved {
        return;
    }
    store.visits().borrow_mut().saved = Some(version);
    let link = store.link().and_then(Result::ok);
    let Some(work) = work_of(&model, link.as_deref()) else { return };
    let known = model.drafts.open.clone();
    drop(model);

    let mut model = store.model().borrow_mut();
    // Trying a fault in somebody's figure is no work to store.
    if model.options.embed && !work.is_written {
        model.drafts.unsaved = Some(Rc::new(work.unsaved()));
        return;
    }
    model.drafts.untouched = None;
    let item = match storage::save(&*platform, known.as_deref(), work) {
        Ok(item) => item,
        Err(unsaved) => {
            model.drafts.unsaved = Some(Rc::new(unsaved));
            let document = model.editor.document;
            if store.visits().borrow_mut().warned_of.replace(document) != Some(document) {
                model.notices.banner = Some(strings::not_saved());
            }
            return;
        }
    };

    model.drafts.unsaved = None;
    let is_new = known.is_none_or(|known| known.key != item.key);
    model.drafts.open = Some(Rc::new(item));
    drop(model);
    if is_new {
        write_entry(store);
    }
}
