//! The stored form of drafts: a key for each, with JSON as its value, and a second key for its
//! steps. Only steps, and the runs that the page has kept by itself, are ever evicted.

use std::rc::Rc;

use serde::{Deserialize, Serialize};
use splitbrain_presentation::player::Moment;
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;

use crate::features::drafts::screen::Screen;
use crate::state::drafts::{Item, OLD_EXERCISES, OLD_SCRIPT, PREFIX};
use crate::state::editor::OWN;
use crate::ui::platform::Platform;

const TITLE_CHARS_MAX: usize = 80;
/// The most runs that are kept automatically. The manual gives this number.
pub const AUTOMATIC_MAX: usize = 50;
/// The most bytes of all drafts' steps, which leaves room for settings and progress. The manual
/// gives this number.
pub const ALL_STEPS_BYTES_MAX: usize = 1_000_000;
/// What precedes a draft's key in the key of its steps.
const STEPS: &str = "steps.";

/// The content of a draft, or of one of its steps.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Work {
    pub title: String,
    /// What tells it from others with that title: its settings and its latest faults.
    pub detail: String,
    /// The Unix time of the last change, or 0 if it is not known.
    pub saved_ms: u64,
    /// Whether the user has typed any of it.
    pub is_written: bool,
    /// The id of the story or exercise from which the user started.
    pub base: String,
    /// The payload of the run's link, or its scenario file if no link can hold it.
    pub run: String,
    /// The text of a Mermaid diagram that no link can hold. `run` is then empty.
    pub diagram: Option<String>,
    /// The run that its notes were written for, in the same form, if that is another one.
    pub notes_of: String,
    /// Whether the run is endless, and why, and whether it has yet to grow until it settles.
    pub is_sandbox: bool,
    pub keeps_running: bool,
    pub grows: bool,
    /// The editor's script, valid or not, and the length in bytes of its hidden end.
    pub script: Option<String>,
    pub hidden: usize,
    /// The text scenario in the editor, if the link lacks it, and whether it has been run.
    pub text: Option<String>,
    pub has_text_run: bool,
    /// The note that was being typed, its time, and whether its form was closed.
    pub note: String,
    pub note_us: u64,
    pub is_note_closed: bool,
    /// The playhead's time, and the number of events before it.
    pub playhead_us: u64,
    pub playhead_events: u32,
    /// Whether the page has kept it by itself, and the user has not changed it since.
    pub is_automatic: bool,
    /// Whether it is a copy that the user has asked for, which no edit overwrites.
    pub is_copy: bool,
    /// `None` in a draft of a version up to 0.8, which opens as its link does.
    pub screen: Option<Screen>,
}

impl Work {
    pub fn read(item: &Item) -> Option<Work> {
        Work::parse(&item.value)
    }

    pub fn parse(json: &str) -> Option<Work> {
        serde_json::from_str(json).ok()
    }

    pub fn json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    pub fn playhead(&self) -> Moment {
        Moment { time: Time(self.playhead_us), applied: self.playhead_events }
    }

    pub fn set_playhead(&mut self, playhead: Moment) {
        self.playhead_us = playhead.time.us();
        self.playhead_events = playhead.applied;
    }

    /// Whether both have the same run and texts.
    pub fn is_same_as(&self, other: &Work) -> bool {
        (&self.run, &self.diagram, &self.script, &self.text, &self.note)
            == (&other.run, &other.diagram, &other.script, &other.text, &other.note)
    }

    /// The work as a draft that only the memory of this tab has.
    pub fn unsaved(&self, steps: &str) -> Item {
        Item { key: String::new(), value: self.json(), steps: steps.into() }
    }
}

/// The first line of a script that has words, which is usually a comment.
pub fn title_of_script(script: &str) -> String {
    let mut lines = script.lines().map(|line| line.trim_matches(['/', '{', ' ', '\t']));
    lines.find(|line| !line.is_empty()).unwrap_or_default().chars().take(TITLE_CHARS_MAX).collect()
}

/// Writes work over the `known` draft, or under a new key if that is a kept copy or another tab has
/// changed it. If the storage is full or blocked, the error is the draft without a key.
pub fn save(
    platform: &dyn Platform,
    known: Option<&Item>,
    mut work: Work,
    mut steps: &str,
) -> Result<Item, Item> {
    let own = known.and_then(|known| Some((&known.key, stored(platform, known)?)));
    let own = own.filter(|(_, old)| !old.is_copy);
    work.saved_ms = platform.unix_ms();
    if let Some((_, old)) = &own {
        work.is_written |= old.is_written;
        // Tabs tell the versions of a draft apart by this time.
        work.saved_ms = work.saved_ms.max(old.saved_ms + 1);
    }

    let key = own.as_ref().map_or_else(|| fresh_key(platform), |(key, _)| key.to_string());
    let value = work.json();
    if !set_making_room(platform, &key, &value) {
        return Err(work.unsaved(steps));
    }

    while !steps.is_empty() && !set_making_room(platform, &steps_key(&key), steps) {
        steps = latest_lines(steps, steps.len() / 2);
    }
    if steps.is_empty() {
        platform.storage().remove(&steps_key(&key));
    }
    if own.is_none() {
        keep_to_limits(platform);
    }
    Ok(Item { key, value, steps: steps.into() })
}

/// Notes where the user has left a draft, which does not count as a change of it.
pub fn save_screen(
    platform: &dyn Platform,
    draft: &Item,
    screen: Option<Screen>,
    playhead: Moment,
) {
    let Some(mut work) = stored(platform, draft) else { return };
    work.screen = screen.or(work.screen);
    if !work.is_copy {
        work.set_playhead(playhead);
    }
    platform.storage().set(&draft.key, &work.json());
}

/// Sets a key. If the storage is full, the drafts give up their steps for it, the oldest first.
fn set_making_room(platform: &dyn Platform, key: &str, value: &str) -> bool {
    let storage = platform.storage();
    if storage.set(key, value) {
        return true;
    }

    let mut drafts = all(platform);
    drafts.retain(|(item, _)| !item.steps.is_empty());
    for (item, _) in drafts.iter().rev() {
        storage.remove(&steps_key(&item.key));
        if storage.set(key, value) {
            return true;
        }
    }

    // It was no use, so they get them back.
    for (item, _) in &drafts {
        storage.set(&steps_key(&item.key), &item.steps);
    }
    false
}

/// The last lines of a text that have at most `bytes_max` bytes together.
pub fn latest_lines(mut lines: &str, bytes_max: usize) -> &str {
    while lines.len() > bytes_max {
        lines = lines.split_once('\n').map_or("", |(_, rest)| rest);
    }
    lines
}

pub fn delete(platform: &dyn Platform, draft: &Item) {
    platform.storage().remove(&draft.key);
    platform.storage().remove(&steps_key(&draft.key));
}

/// Stores a deleted draft again, and returns whether there was room for it.
pub fn undelete(platform: &dyn Platform, draft: &Item) -> bool {
    let is_back = set_making_room(platform, &draft.key, &draft.value);
    if is_back && !draft.steps.is_empty() {
        platform.storage().set(&steps_key(&draft.key), &draft.steps);
    }
    is_back
}

/// The content of a draft, if the storage has it and nobody has changed it since it was read.
pub fn stored(platform: &dyn Platform, draft: &Item) -> Option<Work> {
    let now = Work::parse(&platform.storage().get(&draft.key)?)?;
    (now.saved_ms == Work::read(draft)?.saved_ms).then_some(now)
}

/// The draft with this key.
pub fn get(platform: &dyn Platform, key: &str) -> Option<Rc<Item>> {
    let value = platform.storage().get(key)?;
    let steps = platform.storage().get(&steps_key(key)).unwrap_or_default();
    Some(Rc::new(Item { key: key.into(), value, steps }))
}

/// These drafts as they are now, without those that have been deleted.
pub fn refreshed(platform: &dyn Platform, drafts: &[Rc<Item>]) -> Vec<(Rc<Item>, Work)> {
    let mut found = Vec::new();
    for draft in drafts {
        let now =
            if draft.key.is_empty() { Some(draft.clone()) } else { get(platform, &draft.key) };
        found.extend(now.and_then(with_work));
    }
    found
}

/// Deletes the oldest of the runs that were kept automatically, and the steps of the oldest drafts,
/// if there are too many.
fn keep_to_limits(platform: &dyn Platform) {
    let (mut automatic, mut steps_bytes) = (0, 0);
    for (item, work) in all(platform) {
        automatic += usize::from(work.is_automatic);
        if work.is_automatic && automatic > AUTOMATIC_MAX {
            delete(platform, &item);
            continue;
        }
        steps_bytes += item.steps.len();
        if steps_bytes > ALL_STEPS_BYTES_MAX {
            platform.storage().remove(&steps_key(&item.key));
        }
    }
}

fn steps_key(key: &str) -> String {
    format!("{STEPS}{key}")
}

fn with_work(item: Rc<Item>) -> Option<(Rc<Item>, Work)> {
    Work::read(&item).map(|work| (item, work))
}

fn fresh_key(platform: &dyn Platform) -> String {
    format!("{PREFIX}{}", platform.fresh_id())
}

/// All drafts, the latest first.
pub fn all(platform: &dyn Platform) -> Vec<(Rc<Item>, Work)> {
    let storage = platform.storage();
    let unmoved = migrate(platform);
    let keys = storage.keys().into_iter().filter(|key| key.starts_with(PREFIX));
    let items = keys.filter_map(|key| get(platform, &key)).chain(unmoved.into_iter().map(Rc::new));
    let mut drafts: Vec<_> = items.filter_map(with_work).collect();
    sort_by_number(&mut drafts, |(_, work)| (u64::MAX - work.saved_ms).into());
    drafts
}

/// Gives each draft of a version up to 0.3 its own key. If there is no room for all, they stay
/// where they are, and are returned.
fn migrate(platform: &dyn Platform) -> Vec<Item> {
    let storage = platform.storage();
    let [script, exercises] =
        [OLD_SCRIPT, OLD_EXERCISES].map(|key| storage.get(key).unwrap_or_default());
    let mut old: Vec<_> =
        exercises.split('\u{2}').filter_map(|it| it.split_once('\u{3}')).collect();
    // The last script was also stored there if it was an exercise.
    if !script.is_empty() && old.iter().all(|(_, draft)| *draft != script) {
        old.push(("", &script));
    }
    let item =
        |(base, draft)| Item { key: fresh_key(platform), ..old_work(base, draft).unsaved("") };
    let items: Vec<Item> = old.into_iter().map(item).collect();
    if items.iter().all(|item| storage.set(&item.key, &item.value)) {
        storage.remove(OLD_SCRIPT);
        storage.remove(OLD_EXERCISES);
        return Vec::new();
    }
    items.iter().for_each(|item| storage.remove(&item.key));
    items
}

/// Reads the old fields: the hidden length, the link, the script that ran, and the editor's text.
fn old_work(base: &str, draft: &str) -> Work {
    let fields: Vec<&str> = draft.splitn(4, '\u{1}').collect();
    let [hidden, link, _, script] = fields.try_into().unwrap_or(["", "", "", draft]);
    Work {
        title: title_of_script(script),
        is_written: true,
        base: base.into(),
        run: if link.is_empty() { OWN } else { link }.into(),
        script: Some(script.into()),
        hidden: hidden.parse().unwrap_or_default(),
        ..Work::default()
    }
}
