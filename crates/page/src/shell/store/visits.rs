//! Keeps the user's work: a visit for each entry of the browser's history, which Back resumes, and
//! drafts of its open run and its earlier runs in the browser's storage. The entry's state names
//! them all, and outlives a reload.

use std::cell::RefCell;
use std::rc::Rc;

use splitbrain_presentation::player::Moment;
use splitbrain_sim::time::Time;

use crate::features::diagram::functions::Diagrams;
use crate::features::drafts::replaced::Texts;
use crate::features::drafts::screen::Screen;
use crate::features::drafts::storage::Work;
use crate::features::drafts::unsaved::is_users_unsaved;
use crate::features::drafts::visit::Visit;
use crate::features::drafts::{earlier, steps, storage, update::work_of};
use crate::shell::store::imports::{self, Imports};
use crate::state::drafts::{DRAFT_ADDRESS, DraftMsg, Item, LeftRun, Reason};
use crate::state::edits::EditMsg;
use crate::state::model::{Model, Place, Run};
use crate::state::msg::{Cmd, Msg};
use crate::state::text_scenario::TextMsg;
use crate::tool::toolbox;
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
    fn diagrams(&self) -> Diagrams;
}

#[derive(Default)]
pub struct Visits {
    /// The id of the entry whose run is shown.
    present: Option<u64>,
    left: Vec<(u64, Visit)>,
    /// The version of the work that was last saved.
    saved: Option<WorkVersion>,
    /// The last draft that was saved only for its steps, and its document.
    automatic: Option<(u32, Rc<Item>)>,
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

/// Saves all that a reload needs, because the user may be about to leave the present entry.
pub fn before_leaving(store: &impl Host) {
    // A command may click a link, and has the model borrowed meanwhile.
    if store.model().try_borrow_mut().is_ok() {
        save(store);
        save_again(store);
        copy_if_overwritten(store);
        save_screen(store);
    }
    write_entry(store);
}

/// Whether a reload would lose something, so that the browser is to ask first.
pub fn is_work_at_risk(store: &impl Host) -> bool {
    let (model, visits) = (store.model().borrow(), store.visits().borrow());
    let present = Visit::of(&model);
    let mut all = present.iter().chain(visits.left.iter().map(|(_, visit)| visit));
    all.any(|visit| visit.is_at_risk(&model.options))
        || imports::is_at_risk(store)
        || toolbox::loaded().any(|tool| tool.status(&model).is_unsaved)
}

/// Offers the storage what it has refused, because the user may have made room since.
fn save_again(store: &impl Host) {
    let model = store.model().borrow();
    let unsaved = model.drafts.unsaved.as_ref();
    if model.place == Place::Run && unsaved.is_some_and(|it| is_users_unsaved(it, &model.options)) {
        drop(model);
        write_draft(store, Author::User);
    }
}

/// Gives the open run a draft of its own if another tab or entry has gone on with its draft.
fn copy_if_overwritten(store: &impl Host) {
    let (Some(platform), Some(open)) =
        (store.platform(), store.model().borrow().drafts.open.clone())
    else {
        return;
    };
    let is_deleted = platform.storage().get(&open.key).is_none();
    if !is_deleted && storage::stored(&*platform, &open).is_none() {
        write_draft(store, Author::Page);
    }
}

fn save_screen(store: &impl Host) {
    let model = store.model().borrow();
    if model.place == Place::Run
        && model.drafts.unsaved.is_none()
        && let (Some(platform), Some(open), Some(run)) =
            (store.platform(), &model.drafts.open, model.run())
    {
        storage::save_screen(&*platform, open, Some(Screen::of(&model)), run.playhead);
    }
}

/// Writes the playhead and the drafts' keys into the present entry.
fn write_entry(store: &impl Host) {
    set_entry_state(store, entry_state(store));
}

fn set_entry_state(store: &impl Host, state: Option<String>) {
    if let Some((platform, state)) = store.platform().zip(state) {
        platform.set_entry_state(&state);
    }
}

fn entry_state(store: &impl Host) -> Option<String> {
    let model = store.model().borrow();
    let id = store.visits().borrow().present?;
    let Moment { time, applied } = model.run()?.playhead;
    // After a failed save, the address is more recent than the draft.
    let draft_key = model.drafts.present().map_or("", |item| &item.key);
    let mut state = format!("{id} {} {applied} {draft_key}", time.us());
    for draft in &model.edits.earlier {
        state.push(' ');
        state.push_str(&draft.key);
    }
    Some(state)
}

/// Applies a message, and keeps the visit and the runs that it leaves.
pub fn update(store: &impl Host, msg: Msg) -> Vec<Cmd> {
    // The browser is at another entry already, which must not get this visit's draft.
    if let Msg::LinkArrived { payload } = &msg {
        let id = store.visits().borrow_mut().present.take();
        save(store);
        save_screen(store);
        leave(store, id, Visit::of(&store.model().borrow()));
        let resumed = resume(store).or_else(|| imports::resume(store, payload));
        let reopening = draft_at(store, payload).map(|draft| DraftMsg::Reopened(draft).into());
        return resumed.unwrap_or_else(|| store.update(reopening.unwrap_or(msg)));
    }

    // The last edit is not saved yet if its run is still being narrated.
    save(store);
    if msg.is_navigation() {
        save_screen(store);
        write_entry(store);
    }
    if matches!(msg, Msg::Draft(DraftMsg::KeepAsked)) {
        copy_open_run(store);
    }
    if matches!(msg, Msg::DialogClosed) {
        save_again(store);
    }

    let before = Visit::of(&store.model().borrow());
    let state_before = before.as_ref().and_then(|_| entry_state(store));
    let cmds = update_keeping_texts(store, msg);
    if cmds.iter().any(|cmd| matches!(cmd, Cmd::AddEntry | Cmd::ShowPayload { push: true, .. })) {
        // After a reload, the entry is all that is left of this visit.
        set_entry_state(store, state_before);
        let id = store.visits().borrow_mut().present.take();
        leave(store, id, before);
    }
    keep_left_runs(store);
    cmds
}

/// The draft of the entry that the browser has moved to, if its address holds no run.
fn draft_at(store: &impl Host, payload: &str) -> Option<Rc<Item>> {
    if payload.trim_prefix('#') != DRAFT_ADDRESS {
        return None;
    }
    let platform = store.platform()?;
    storage::get(&*platform, &Entry::read(&*platform)?.draft_key)
}

/// Applies a message. If it replaces most of a text, the draft stays as it is and a new one begins.
fn update_keeping_texts(store: &impl Host, msg: Msg) -> Vec<Cmd> {
    // These keep the other text among their steps, bring a draft of their own, or only run a text.
    if matches!(
        msg,
        Msg::Edit(EditMsg::Undone | EditMsg::Redone) | Msg::Draft(_) | Msg::Text(TextMsg::Due)
    ) {
        return store.update(msg);
    }

    let (before, old_changes) = {
        let model = store.model().borrow();
        (Texts::of(&model), model.changes())
    };
    let cmds = store.update(msg);
    let mut model = store.model().borrow_mut();
    if model.changes() != old_changes && before.are_replaced_by(&Texts::of(&model)) {
        model.drafts.open = None;
    }
    cmds
}

/// Adds the open run to those that are to be kept, even if the user has not changed it.
fn copy_open_run(store: &impl Host) {
    let link = store.link().and_then(Result::ok);
    let mut model = store.model().borrow_mut();
    if let Some(work) = work_of(&model, link.as_deref()) {
        let (draft, playhead) = (work.unsaved(&steps::of(&model.edits)), work.playhead());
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

fn leave(store: &impl Host, id: Option<u64>, visit: Option<Visit>) {
    let visits = &mut *store.visits().borrow_mut();
    visits.left.extend(id.zip(visit));
    if visits.left.len() > LEFT_MAX {
        let options = &store.model().borrow().options;
        let oldest_saved = visits.left.iter().position(|(_, visit)| !visit.is_at_risk(options));
        if let Some(index) = oldest_saved {
            visits.left.remove(index);
        }
    }
}

/// Resumes the visit of the entry that the browser has moved to, if it is in memory.
fn resume(store: &impl Host) -> Option<Vec<Cmd>> {
    let id = entry_id(&*store.platform()?)?;
    let visits = &mut *store.visits().borrow_mut();
    let index = visits.left.iter().position(|(left, _)| *left == id)?;
    let (_, visit) = visits.left.remove(index);
    let cmds = visit.resume(&mut store.model().borrow_mut(), store.diagrams()).ok()?;
    visits.present = Some(id);
    Some(cmds)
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

/// Who has made the open run what it is.
#[derive(Clone, Copy, PartialEq)]
enum Author {
    User,
    /// Its draft counts among the runs that are kept automatically.
    Page,
}

/// Writes the draft if the user has changed anything, if the address can't hold what is open, or if
/// Undo leads anywhere.
fn save(store: &impl Host) {
    let model = store.model().borrow();
    let version = WorkVersion {
        changes: model.changes(),
        until: if model.finished() { model.run().map(Run::until) } else { None },
        note: model.story.unfinished_note().map(|note| note.text.clone()).unwrap_or_default(),
    };
    if model.place != Place::Run || store.visits().borrow().saved.as_ref() == Some(&version) {
        return;
    }

    let present = model.drafts.present();
    let saved_note = || present.and_then(|item| Work::read(item)).unwrap_or_default().note;
    let is_untouched =
        model.drafts.untouched == Some(version.changes) && version.note == saved_note();
    // Such as a lesson's step, or the original run after it has been restored.
    let has_unsaved_steps = present.is_none() && !model.edits.undo.is_empty();
    let is_only_here = present.is_none()
        && model.has_draft_for_address()
        && store.link().is_some_and(|link| link.is_err());
    store.visits().borrow_mut().saved = Some(version);
    drop(model);

    if !is_untouched || is_only_here {
        store.model().borrow_mut().drafts.untouched = None;
        write_draft(store, Author::User);
    } else if has_unsaved_steps {
        write_draft(store, Author::Page);
    }
}

/// Writes the open run and its steps to its draft, which stays in memory if the storage refuses it.
fn write_draft(store: &impl Host, author: Author) {
    let Some(platform) = store.platform() else { return };
    let link = store.link().and_then(Result::ok);
    let mut model = store.model().borrow_mut();
    let Some(mut work) = work_of(&model, link.as_deref()) else { return };
    work.is_automatic = author == Author::Page;

    // Trying a fault in somebody's figure is no work to store.
    if model.options.embed && (work.is_automatic || !work.is_written) {
        model.drafts.unsaved = Some(Rc::new(work.unsaved("")));
        return;
    }

    // The steps of one lesson share a draft.
    let (mut visits, document) = (store.visits().borrow_mut(), model.editor.document);
    let automatic = visits.automatic.take().filter(|(of, _)| *of == document && work.is_automatic);
    let known = model.drafts.open.clone().or(automatic.map(|(_, item)| item));
    let old_key = model.drafts.present().map(|item| item.key.clone());
    let saved = storage::save(&*platform, known.as_deref(), work, &steps::of(&model.edits));

    let is_saved = saved.is_ok();
    let item = Rc::new(Item { steps: String::new(), ..saved.unwrap_or_else(|unsaved| unsaved) });
    let is_new = old_key.as_ref() != Some(&item.key);
    if is_saved {
        visits.automatic = (author == Author::Page).then(|| (document, item.clone()));
        model.drafts.unsaved = None;
        model.drafts.open = Some(item);
    } else {
        model.drafts.unsaved = Some(item);
    }

    drop((model, visits));
    if is_new {
        write_entry(store);
    }
}
