//! Properties of any walk through a user's work, in two tabs: whatever the user has made and left
//! can be reached from the list of drafts, and a reload changes nothing on the screen. If the
//! storage refuses something, the page says so and the browser asks before a reload.

use std::collections::BTreeSet;
use std::rc::Rc;

use splitbrain_scenario::text::text_of_link;
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::time::Time;
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::slow;

use super::headless::{Page, Profile};
use super::text_scenario::{noise, type_text};
use crate::features::drafts::{steps, storage};
use crate::features::editor::update::draft;
use crate::state::drafts::DraftMsg;
use crate::state::editor::EditorMsg;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::msg::Msg;
use crate::state::notices::NoticeMsg;
use crate::state::text_scenario::{Origin, TextMsg};

const STARTS: [&str; 4] = ["paxos.peace", "paxos.sandbox", "commit.transfer", "own"];
/// Too few for a walk to reach a limit on steps or on earlier runs.
const ACTIONS: usize = 20;

/// What a walk has to cope with.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Trouble {
    None,
    /// Some texts are too long for a link.
    LongTexts,
    /// The storage fills up now and then.
    FullStorage,
    BlockedStorage,
}

/// What the user sees of a version.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Made {
    run: String,
    text: Option<String>,
    script: Option<String>,
}

impl std::fmt::Debug for Made {
    fn fmt(&self, f: &mut std::fmt::Formatter) -> std::fmt::Result {
        let brief = |text: &Option<String>| {
            text.as_ref()
                .map(|it| (it.len(), Vec::from_iter(it.lines().map(|it| format!("{it:.30}")))))
        };
        write!(f, "{:?}", (&self.run, brief(&self.text), brief(&self.script)))
    }
}

impl Made {
    fn of(page: &Page) -> Made {
        let (model, run) = (page.model(), page.run());
        let written = model.text.current().filter(|it| it.origin != Origin::Printed);
        let written = written.map(|it| text_of_link(&it.link).unwrap_or_else(|| it.text.clone()));
        let running = run.script().and_then(|script| script.source()).map(|(_, text)| text);
        let scenario = &run.scenario;
        Made {
            run: format!("{:?}", (scenario.protocol, scenario.seed, &scenario.faults)),
            text: model.text.typed.clone().or(written),
            script: draft(&model).map(|it| &*it.text).or(running).map(String::from),
        }
    }
}

/// The playhead, the kind of page, and where Undo and Redo lead.
fn screen(page: &Page) -> String {
    let (document, model) = (page.document(), page.model());
    let parts =
        ["header", ".editor", ".scrubber .unending", ".answer"].map(|it| document.count(it));
    let buttons = [".undoes", ".redoes"].map(|it| document.attributes(it, "title"));
    let modes = (model.is_sandbox(), model.story.waits_at_notes, model.shows_text());
    let steps = (model.edits.undo.len(), model.edits.redo.len(), model.edits.earlier.len());
    let playhead = page.run().playhead;
    format!("{:?}", (playhead, document.texts("header"), parts, buttons, modes, steps))
}

struct Walk {
    chance: Chance,
    trouble: Trouble,
    profile: Rc<Profile>,
    /// The tab that is in use comes last.
    tabs: Vec<Page>,
    /// The versions that the user has moved away from, other than by typing in them.
    left: BTreeSet<Made>,
    /// The versions of which the user has kept a copy.
    copies: BTreeSet<Made>,
    /// Whether a draft's steps have exceeded their limit.
    has_dropped_steps: bool,
    /// Whether the page has said that something is not saved.
    has_warned: bool,
    log: Vec<String>,
}

impl Walk {
    fn page(&self) -> &Page {
        self.tabs.last().expect("a tab")
    }

    fn act(&mut self) {
        let before = Made::of(self.page());
        self.left.insert(before.clone());
        let action = *self.chance.pick(&[
            "fault", "fault", "api", "seed", "undo", "undo", "undo", "redo", "type", "type",
            "paste", "paste", "paste", "script", "hurry", "drop", "restore", "copy", "open",
            "link", "back", "reload", "reload", "tab", "storage",
        ]);
        self.log.push(action.into());
        match action {
            "fault" | "api" => self.inject(&before, action),
            "seed" => self.page().send(EditMsg::SeedChanged { seed: self.log.len() as u64 + 100 }),
            "undo" => self.page().send(EditMsg::Undone),
            "redo" => self.page().send(EditMsg::Redone),
            "type" => self.type_on(&before),
            "paste" => self.paste(&before),
            "script" if before.script.is_some() => self.edit_script(&before),
            "hurry" => self.type_and_reload(&before),
            "drop" => {
                let bytes = self.new_text().into_bytes();
                self.page().send(Msg::FileRead { name: "mine.txt".into(), bytes });
            }
            "restore" => self.page().send(EditMsg::OriginalRestored),
            "copy" => {
                self.page().send(DraftMsg::KeepAsked);
                self.copies.insert(before);
            }
            "open" => self.open_draft(),
            "link" => {
                let start = *self.chance.pick(&STARTS);
                self.page().follow(start);
            }
            "back" if self.page().can_go_back() => self.page().go(-1),
            "reload" => self.reload(),
            "tab" if self.tabs.len() == 1 => {
                self.tabs.push(Page::open_in(&self.profile, STARTS[0]));
                self.open_draft();
            }
            "tab" => self.tabs.reverse(),
            "storage" if self.trouble == Trouble::FullStorage => {
                self.profile.is_full.update(|is_full| !is_full);
            }
            _ => {}
        }
        self.page().rest();
        // A fault may have been refused.
        self.page().send(NoticeMsg::ProblemClosed);
        self.look();
    }

    /// Notes what the page says of its storage, and whether it has had to drop steps.
    fn look(&mut self) {
        let is_troubled = matches!(self.trouble, Trouble::FullStorage | Trouble::BlockedStorage);
        self.has_warned |= is_troubled && self.page().html().contains("is not saved");
        let edits = self.page().model().edits.clone();
        self.has_dropped_steps |=
            steps::of(&edits).lines().count() < edits.undo.len() + edits.redo.len();
    }

    /// Injects a fault by mouse or through the JavaScript API.
    fn inject(&mut self, before: &Made, way: &str) {
        let nodes = self.page().run().cluster.nodes.clone();
        if nodes.is_empty() {
            return;
        }
        let (node, ms) = (self.chance.pick(&nodes).id, self.chance.between(1, 60));
        let fault =
            if self.chance.one_in(2) { Fault::Crash { node } } else { Fault::Pause { node } };
        if way == "api" {
            let fault = TimedFault { at: Time::from_ms(ms), fault };
            self.page().send(FaultMsg::FaultSentByHost { fault });
        } else {
            self.page().seek(ms);
            self.page().send(FaultMsg::FaultInjected { fault });
        }
        self.assert_comments_stay(before);
    }

    /// Edits the script, which a written text may name.
    fn edit_script(&mut self, before: &Made) {
        let script = before.script.as_deref().unwrap_or_default();
        self.page().send(EditorMsg::Written { text: format!("{script}\n// edited") });
        self.page().rest();
        self.left.remove(before);
        self.assert_comments_stay(before);
    }

    fn assert_comments_stay(&self, before: &Made) {
        let now = Made::of(self.page());
        let comments = |made: &Made| {
            let lines = made.text.iter().flat_map(|text| text.lines());
            Vec::from_iter(lines.filter(|line| line.starts_with('#')).map(String::from))
        };
        assert!(comments(&now) == comments(before), "{before:?}\n{now:?}\n{:?}", self.log);
    }

    /// Adds a comment or a mistake to the text, which thereby stops being a version of its own.
    fn type_on(&mut self, before: &Made) {
        let end = if self.chance.one_in(3) { "\n)" } else { "" };
        match (&before.text, &before.script) {
            (Some(text), _) if self.page().model().is_diagram() => {
                // Even a diagram whose first line is being changed is one.
                let start = if self.chance.one_in(4) { "x" } else { "" };
                self.write_text(format!("{start}{text}\nA->>B: more{end}"));
            }
            (Some(text), _) => self.write_text(format!("{text}\n# more{end}")),
            (None, Some(script)) => {
                self.page().send(EditorMsg::Written { text: format!("{script}\n// more{end}") });
            }
            (None, None) => return,
        }
        self.left.remove(before);
    }

    /// Types or pastes, and reloads before the editor has run it.
    fn type_and_reload(&mut self, before: &Made) {
        if self.chance.one_in(3) {
            self.paste(before);
        } else {
            self.type_on(before);
        }
        let typed = Made::of(self.page());
        self.look();
        if self.is_held_back() {
            return;
        }

        let page = self.tabs.pop().expect("a tab").reload();
        let back = Made::of(&page);
        let is_back = if typed.text.is_some() {
            back.text == typed.text
        } else {
            back.script == typed.script
        };
        assert!(is_back, "{typed:?}\n{back:?}\n{:?}", self.log);
        self.tabs.push(page);
    }

    /// Replaces all of the script or the text with one that runs, or fails early or late.
    fn paste(&mut self, before: &Made) {
        let is_script = before.script.is_some() && before.text.is_none();
        if is_script && self.chance.one_in(2) {
            let (mark, end) = (self.mark(), *self.chance.pick(&["}", "("]));
            self.page()
                .send(EditorMsg::Written { text: format!("// {mark}.\nnode A * 3 {{ {end}") });
        } else {
            let text = self.new_text();
            self.write_text(text);
        }
    }

    /// A scenario or a diagram that has little in common with any other.
    fn new_text(&mut self) -> String {
        let mark = self.mark();
        if self.chance.one_in(2) {
            let end = *self.chance.pick(&["B-->>A: bye", "Note over B: crashes", "end"]);
            return format!("sequenceDiagram\n%% {mark}.\nA->>B: hi\n{end}");
        }
        let steps = [
            "paxos\ncrash A1",
            "paxos\ncrahs A1",
            "paxos\nP1: propose blue\nwait until A1 sends Accepted\ncrash P1",
            "commit\ncrash R1",
            "own\nwait 5ms",
            "nothing",
        ];
        format!("# {mark}.\nscenario {}", self.chance.pick(&steps))
    }

    fn mark(&mut self) -> String {
        if self.trouble == Trouble::LongTexts && self.chance.one_in(2) {
            return noise(self.log.len() as u64);
        }
        format!("{:03} ", self.log.len()).repeat(200)
    }

    fn write_text(&self, text: String) {
        self.page().send(TextMsg::Shown);
        self.page().send(TextMsg::Written { text });
    }

    fn open_draft(&mut self) {
        let drafts = storage::all(&*self.page().platform);
        if !drafts.is_empty() {
            let (item, _) = self.chance.pick(&drafts);
            self.page().send(DraftMsg::Opened(item.clone()));
        }
    }

    /// Whether the browser asks before a reload, which the user then declines.
    fn is_held_back(&mut self) -> bool {
        let asks = self.page().asks_before_unload();
        self.look();
        assert!(!asks || self.has_warned, "asks without a word after {:?}", self.log);
        asks
    }

    fn reload(&mut self) {
        if self.is_held_back() {
            return;
        }
        let keeps_all = matches!(self.trouble, Trouble::None | Trouble::LongTexts);
        let seen = |page: &Page| {
            let rest = (keeps_all && !self.has_dropped_steps).then(|| screen(page));
            (Made::of(page), rest)
        };
        let page = self.tabs.pop().expect("a tab");
        let before = seen(&page);
        let page = page.reload();
        assert_eq!(seen(&page), before, "{:?}", self.log);
        self.tabs.push(page);
    }

    /// What a new tab shows when it opens a draft, and what Undo and Redo lead to from there.
    fn reachable(&self) -> (BTreeSet<Made>, BTreeSet<Made>) {
        let mut listed = BTreeSet::from(STARTS.map(|start| Made::of(&Page::open(start))));
        let mut steps = BTreeSet::new();
        for (item, _) in storage::all(&*self.page().platform) {
            let page = Page::open_in(&self.profile.copy(), "gallery");
            page.send(DraftMsg::Opened(item));
            listed.insert(Made::of(&page));
            let (undo, redo) = (page.model().edits.undo.len(), page.model().edits.redo.len());
            for (msg, count) in [(EditMsg::Redone, redo), (EditMsg::Undone, redo + undo)] {
                for _ in 0..count {
                    page.send(msg.clone());
                    steps.insert(Made::of(&page));
                }
            }
        }
        (listed, steps)
    }
}

fn walk(seed: u64, trouble: Trouble) {
    let mut chance = Chance::new(seed);
    let profile = Rc::<Profile>::default();
    profile.is_blocked.set(trouble == Trouble::BlockedStorage);
    let mut walk = Walk {
        tabs: vec![Page::open_in(&profile, chance.pick::<&str>(&STARTS))],
        chance,
        trouble,
        profile,
        left: BTreeSet::new(),
        copies: BTreeSet::new(),
        has_dropped_steps: false,
        has_warned: false,
        log: vec![format!("seed {seed}, {trouble:?}")],
    };
    for _ in 0..ACTIONS {
        walk.act();
    }

    // A tab whose draft the other one has gone on with keeps its version when it is left.
    let mut is_held_back = false;
    for _ in 0..walk.tabs.len() {
        is_held_back |= walk.is_held_back();
        walk.reload();
        walk.tabs.reverse();
    }
    if is_held_back {
        return;
    }

    if walk.has_dropped_steps {
        walk.left.clear();
    }
    walk.left.extend(walk.tabs.iter().map(Made::of));
    let (listed, steps) = walk.reachable();
    let lost = walk.left.iter().find(|made| !listed.contains(made) && !steps.contains(made));
    assert_eq!(lost, None, "lost after {:?}", walk.log);
    assert_eq!(walk.copies.difference(&listed).next(), None, "no copy after {:?}", walk.log);
}

mod thorough {
    use super::*;

    #[test]
    fn nothing_that_a_user_has_made_is_lost_and_a_reload_changes_nothing() {
        slow::seeds(14).for_each(|seed| walk(seed, Trouble::None));
    }

    #[test]
    fn a_reload_stays_at_an_ending_that_shares_its_moment_with_another_note() {
        let page = Page::open("write");
        type_text(&page, "scenario commit\nwait 20ms\npause R1");
        assert!(matches!(page.model().telling.notes(), [.., a, b] if a.moment == b.moment));
        let before = screen(&page);
        assert_eq!(screen(&page.reload()), before);
    }

    #[test]
    fn texts_that_are_too_long_for_a_link_come_back_too() {
        slow::seeds(2).for_each(|seed| walk(seed, Trouble::LongTexts));
    }

    #[test]
    fn what_the_storage_refuses_is_told_and_the_browser_asks_before_a_reload() {
        slow::seeds(4).for_each(|seed| walk(seed, Trouble::FullStorage));
        slow::seeds(2).for_each(|seed| walk(seed, Trouble::BlockedStorage));
    }
}
