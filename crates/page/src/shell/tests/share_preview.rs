//! While Share is open, the page is what the link's reader will see.

use splitbrain_base::lang::Lang;
use splitbrain_draw::figure::FigureKind;
use splitbrain_render::display::Start;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::slow;

use super::headless::Page;
use super::random_actions::act;
use super::text_scenario::{text, type_text};
use crate::features::sharing::address::start_of_figure;
use crate::features::sharing::moments::moments;
use crate::features::sharing::quotation::quotation;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::state::panels::{PanelMsg, Sheet, Tab};
use crate::state::playback::PlaybackMsg;
use crate::state::ring::RingMsg;
use crate::state::selection::{SelectionMsg, Tool};
use crate::state::settings::SettingsMsg;
use crate::state::sharing::{ExportMsg, Site};
use crate::state::story::WritingMsg;
use crate::state::text_scenario::TextMsg;

const SHARE: Msg = Msg::DialogOpened { dialog: Dialog::Share };
const BLOCKED: &str =
    "scenario commit n=2\nC1: transfer 30 from Checking to Savings\nat 26ms\ncrash C1\n";
const QUESTION: &str = "Can <b>2PC</b> block?";
const ANSWER: &str = "Yes, until the coordinator is back.";

/// A blocked commit that was made by mouse, and one that was written.
fn blocked_runs() -> [Page; 2] {
    let by_mouse = Page::visit("#commit.sandbox");
    by_mouse.send(PlaybackMsg::Paused);
    by_mouse.seek(26);
    by_mouse.send(FaultMsg::FaultInjected { fault: Fault::Crash { node: NodeId(0) } });
    let written = Page::visit("#commit");
    type_text(&written, BLOCKED);
    [by_mouse, written]
}

fn fill_in(page: &Page) {
    page.send(WritingMsg::QuestionTyped { text: QUESTION.into() });
    page.rest();
    page.send(WritingMsg::AnswerTyped { text: format!("{ANSWER}\n") });
    page.rest();
}

fn shown_link(page: &Page) -> String {
    page.document().attributes(".shared-link", "value")[0].to_string()
}

/// Opens the link that Share shows in a fresh page, and compares the two. Returns that page.
#[track_caller]
fn assert_reader_sees_the_same(author: &Page) -> Page {
    let link = shown_link(author);
    let reader = Page::visit(&link);
    let (width, height, lang) = {
        let settings = &author.model().settings;
        (settings.width, settings.height, settings.lang)
    };
    reader.send(SettingsMsg::Resized { width, height });
    reader.send(SettingsMsg::LangSet { lang });

    let [ours, theirs] = [author, &reader].map(Page::document);
    for part in [".asked-head h1", ".lead .answer", ".moment-row", ".stage svg text"] {
        assert_eq!(ours.texts(part), theirs.texts(part), "{part} of {link}");
    }
    let keys = [&ours, &theirs].map(|it| it.attributes(".look-up input", "value"));
    assert_eq!(keys[0], keys[1], "{link}");
    let seen = |page: &Page| {
        let (run, model) = (page.run(), page.model());
        let picture = run.player.borrow().picture(run.playhead);
        (run.playhead, picture, model.telling.answer().map(|answer| answer.text()))
    };
    assert_eq!(seen(author), seen(&reader), "{link}");
    reader
}

/// Chooses each row of Picture, and checks its link and the start of its figure.
#[track_caller]
fn assert_every_row_opens_as_shown(page: &Page) {
    let choices = moments(&page.model(), &page.run()).choices;
    for (label, msg) in choices {
        println!("{label}");
        page.send(msg);
        assert_reader_sees_the_same(page);

        let start = start_of_figure(&page.model());
        if let Some((key, value)) = start.map(Start::option) {
            let figure = Page::visit(&format!("?embed=1&ui=player&{key}={value}#{}", page.link()));
            assert_eq!(figure.run().playhead, page.run().playhead, "{label}");
        }
    }
}

#[test]
fn a_row_before_a_restart_or_a_heal_opens_before_it() {
    for faults in ["26c0.400r0", "26x0.400a"] {
        let page = Page::visit(&format!("#commit?n=2&until=2000&f={faults}"));
        page.send(SHARE);
        let choices = moments(&page.model(), &page.run()).choices;
        let blocked =
            choices.into_iter().find(|(label, _)| label.contains("R1 and R2 are blocked"));
        page.send(blocked.expect("the row").1);
        assert!(shown_link(&page).starts_with("?upto=400#"), "{}", shown_link(&page));
        assert_eq!(assert_reader_sees_the_same(&page).run().faults_applied(), 1);
    }
}

#[test]
fn a_key_that_was_looked_up_is_in_the_link_the_figure_and_the_image() {
    for key in ["user:7", "a b&c=#+%é/键"] {
        let page = Page::visit("#ring?v=3&keys=24&until=100");
        page.send(RingMsg::KeyPicked { name: Some(key.into()) });
        page.send(SHARE);
        let reader = assert_reader_sees_the_same(&page);
        assert_eq!(reader.document().attributes(".look-up input", "value"), [key]);

        let start = &key[..3];
        let figure = Page::visit(&shown_link(&page).replacen('?', "?embed=1&ui=player&", 1));
        assert!(figure.document().text(".figure").contains(start), "{key}");
        page.send(ExportMsg::PictureAsked { of: FigureKind::Ring, png: false });
        assert!(page.platform.download.borrow().1.contains(start), "{key}");

        page.send(Msg::DialogClosed);
        assert_eq!(page.model().ring.key.as_deref(), Some(key));
        reader.follow("ring.join");
        assert_eq!(reader.model().ring.key, None);
    }
}

#[test]
fn a_link_opens_with_its_question_its_answer_and_its_moment() {
    for page in blocked_runs() {
        let playhead = page.run().playhead;
        page.send(SHARE);
        assert_eq!((page.run().playhead, page.model().playback.is_playing()), (playhead, false));
        assert_eq!(page.model().sharing.as_ref().expect("Share").heading.answer, "");
        page.document().assert_says(".lead .result", "voted yes");
        assert_reader_sees_the_same(&page);

        fill_in(&page);
        assert_eq!(page.run().playhead, playhead);
        let reader = assert_reader_sees_the_same(&page).document();
        assert_eq!(reader.text(".asked-head h1"), QUESTION);
        assert_eq!(reader.text(".lead .result"), ANSWER);
        reader.assert_says(".lead .simulated", "^Simulated result: .*so they are blocked");

        let quotation = quotation(&page.model(), "link").expect("an answer");
        let both = format!("> **Author’s answer:** {ANSWER}\n>\n> **Simulated result:** The");
        assert!(quotation.contains(&both) && quotation.ends_with("\n\nlink"), "{quotation}");
    }
}

#[test]
fn typed_words_appear_at_once_and_are_one_step_of_undo() {
    let [page, _] = blocked_runs();
    page.send(SHARE);
    let (link, steps) = (page.link(), page.model().edits.undo.len());
    page.send(WritingMsg::QuestionTyped { text: "Can".into() });
    page.send(WritingMsg::AnswerTyped { text: "Ye".into() });
    assert_eq!(page.document().text(".asked-head h1"), "Can");
    assert_eq!(page.document().text(".lead .result"), "Ye");

    fill_in(&page);
    assert_eq!(page.model().edits.undo.len(), steps + 1);
    page.send(EditMsg::Undone);
    assert_eq!((page.link(), page.document().count(".asked-head h1")), (link, 0));

    // Closing saves what the pause has not.
    page.send(WritingMsg::AnswerTyped { text: "Yes.".into() });
    page.press("Escape");
    assert_eq!(Page::open(&page.link()).document().text(".lead .result"), "Yes.");
}

#[test]
fn the_choice_of_a_picture_and_the_playhead_follow_each_other() {
    for page in blocked_runs() {
        page.send(SHARE);
        let choices = moments(&page.model(), &page.run()).choices;
        assert!(choices.len() > 3);
        for (index, (label, msg)) in choices.into_iter().enumerate().skip(1) {
            page.send(msg);
            let chosen = moments(&page.model(), &page.run()).chosen;
            let shown = moments(&page.model(), &page.run()).choices[chosen].1.clone();
            let playhead = page.run().playhead;
            // Lines of one event have one picture.
            page.send(shown);
            assert!(chosen >= index && page.run().playhead == playhead, "{label}");
            assert_reader_sees_the_same(&page);
        }
        page.seek(26);
        page.document().assert_says(".moment-field option[selected]", "^26 ms: ");
    }
}

#[test]
fn a_change_of_the_run_takes_the_authors_answer_away_and_undo_brings_it_back() {
    for author in blocked_runs() {
        author.send(SHARE);
        fill_in(&author);
        let reader = Page::visit(&shown_link(&author));
        for page in [author, reader] {
            page.seek(100);
            page.send(FaultMsg::FaultInjected { fault: Fault::Restart { node: NodeId(0) } });
            let changed = Page::visit(&format!("#{}", page.link()));
            for seen in [&page, &changed].map(Page::document) {
                seen.assert_says(
                    ".lead .answer .result",
                    "^The transaction is (aborted|committed)",
                );
                assert_eq!(seen.text(".asked-head h1"), QUESTION);
            }

            page.send(EditMsg::Undone);
            assert_eq!(page.document().text(".lead .answer .result"), ANSWER);
            assert_eq!(Page::open(&page.link()).document().text(".lead .result"), ANSWER);
        }
    }
}

#[test]
fn write_keeps_its_summary_line() {
    let [_, page] = blocked_runs();
    page.send(SHARE);
    fill_in(&page);
    page.send(Msg::DialogClosed);
    page.seek(100);
    page.send(FaultMsg::FaultInjected { fault: Fault::Restart { node: NodeId(0) } });
    let text = text(&page);
    assert!(
        text.contains(&format!("title {QUESTION}\nsummary {ANSWER}\n")) && text.contains("restart")
    );
}

#[test]
fn closing_returns_to_the_sandbox_the_story_or_write() {
    let [sandbox, written] = blocked_runs();
    let story = Page::visit("?t=20#paxos.crash");
    for page in [sandbox, written, story] {
        let screen = |page: &Page| {
            let shown = [".told-note", ".lead", ".of-steps", ".right-pane"];
            let document = page.document();
            (shown.map(|it| document.texts(it).concat()), page.model().is_sandbox())
        };
        let before = screen(&page);
        page.send(SHARE);
        assert_eq!(page.document().count(".right-pane") + page.document().count("dialog"), 0);
        page.send(Msg::DialogClosed);
        assert_eq!(screen(&page), before);

        // So do a reload, and a click on something that needs the panel's place.
        page.send(SHARE);
        let page = page.reload();
        assert_eq!((page.model().is_sandbox(), page.model().sharing.is_some()), (before.1, false));
        page.send(SettingsMsg::Resized { width: 1440.0, height: 900.0 });
        for msg in [Msg::from(PanelMsg::TabPicked { tab: Tab::Rules }), TextMsg::Shown.into()] {
            page.send(SHARE);
            page.send(msg);
            assert_eq!(page.document().count(".share"), 0);
        }
    }
}

#[test]
fn a_story_shows_its_note_as_its_link_does() {
    let page = Page::visit("#paxos.crash");
    page.send(SHARE);
    assert_eq!(shown_link(&page), format!("?ui=story#{}", page.link()));
    let (_, third_note) = moments(&page.model(), &page.run()).choices.swap_remove(3);
    page.send(third_note);
    assert!(page.run().playhead.time > Time::ZERO);
    let reader = assert_reader_sees_the_same(&page).document();
    assert_eq!(reader.text(".told-note p"), page.document().text(".told-note p"));
    assert_eq!(reader.count(".lead") + page.document().count(".heading-fields"), 0);
}

#[test]
fn a_tool_in_hand_does_not_change_the_shared_picture() {
    let page = Page::visit("#raft.sandbox");
    page.send(PlaybackMsg::Paused);
    page.seek(6);
    page.pick(Tool::Drop);
    page.send(SHARE);
    assert!(page.flying().len() > 1);
    assert_reader_sees_the_same(&page);
}

#[test]
fn copied_ends_when_the_text_changes() {
    let [page, _] = blocked_runs();
    page.send(SHARE);
    let changes = [
        Msg::from(PlaybackMsg::SoughtTo { time: Time::from_ms(5) }),
        WritingMsg::QuestionTyped { text: "Why?".into() }.into(),
    ];
    for change in changes {
        page.send(ExportMsg::LinkCopied { site: Site::default() });
        assert_eq!(
            page.document().texts(".copy-buttons button"),
            ["Copied", "Copy with the answer"]
        );
        page.send(change);
        assert_eq!(page.document().text(".copy-buttons button"), "Copy link");
    }
    assert_eq!(page.document().count(".gauge"), 0);
}

#[test]
fn why_is_offered_only_if_it_has_something_to_add() {
    let page = Page::visit("#commit?n=2&until=2000&f=30074uc2.94822ur2");
    page.send(SHARE);
    fill_in(&page);
    let reader = Page::visit(&shown_link(&page));
    assert!(reader.document().count(".answer-rows li") > 0 && !reader.html().contains("Why?"));
}

#[test]
fn an_error_in_the_text_is_told_to_its_author_and_its_reader() {
    for title in ["", "title It blocks\n"] {
        let page = Page::visit("#commit");
        type_text(&page, &BLOCKED.replace("crash C1", &format!("{title}crash C7")));
        page.send(SHARE);
        page.document().assert_says(".share .banner", r"has an error\. Line \d: .*C7");
        let queries = ["", "?embed=1&ui=full", "?embed=1&ui=player", "?ui=diagram&readonly"];
        let links = queries.map(|query| format!("{query}#{}", page.link()));
        for link in links.into_iter().chain([shown_link(&page)]) {
            Page::visit(&link).document().assert_says(".banner", r"has an error\. Line \d: .*C7");
        }
    }
    let [_, page] = blocked_runs();
    page.send(SHARE);
    assert_eq!(page.document().count(".banner"), 0);
    for link in [shown_link(&page), format!("?embed=1&ui=player#{}", page.link())] {
        assert_eq!(Page::visit(&link).document().count(".banner"), 0);
    }
}

fn share_after_random_edits(start: &str, seed: u64) {
    let mut chance = Chance::new(seed);
    let page = Page::visit(start);
    if start == "#commit" {
        type_text(&page, BLOCKED);
    }
    let (width, height) = *chance.pick(&[(1280.0, 720.0), (360.0, 640.0)]);
    page.send(SettingsMsg::Resized { width, height });
    page.send(SettingsMsg::LangSet { lang: *chance.pick(&[Lang::En, Lang::Zh]) });
    page.send(PlaybackMsg::Stepped { events: 12 });

    // From the second round on, edits also happen while Share is open.
    for round in 0..4 {
        for _ in 0..4 {
            act(&page, &mut chance);
        }
        if page.model().dialog.is_some() {
            page.send(Msg::DialogClosed);
        }
        if page.model().sharing.is_none() {
            page.send(SHARE);
        }
        // A message that is clicked while Share is open has its label until its menu closes.
        page.send(SelectionMsg::Deselected);
        page.send(PlaybackMsg::Paused);
        page.send(PanelMsg::SheetPicked { sheet: Sheet::Cluster });
        if chance.one_in(2) {
            fill_in(&page);
        }
        if page.model().has_ring() && chance.one_in(2) {
            page.send(RingMsg::KeyPicked { name: Some(format!("user {}", chance.between(1, 99))) });
        }
        println!("{start}, seed {seed}, round {round}");
        assert_reader_sees_the_same(&page);
    }
}

/// The faults of a link: failures that each end, at once or later, by a repair.
fn failures_with_repairs(chance: &mut Chance) -> String {
    let (mut faults, mut at_ms) = (Vec::new(), 0);
    for _ in 0..chance.between(1, 2) {
        let node = chance.between(0, 2);
        let (failure, repair) =
            *chance.pick(&[("c", "r"), ("c", "w"), ("p", "g"), ("x", "h"), ("x", "a")]);
        at_ms += chance.between(0, 40);
        faults.push(format!("{at_ms}{failure}{node}"));
        at_ms += chance.pick(&[0, 30, 400]);
        let target = if failure == "x" { String::new() } else { node.to_string() };
        faults.push(format!("{at_ms}{repair}{target}"));
    }
    faults.join(".")
}

mod thorough {
    use super::*;

    #[test]
    fn after_random_edits_a_fresh_page_opens_the_link_as_its_author_sees_it() {
        let starts = [
            "#paxos.sandbox",
            "#commit.sandbox",
            "#raft.sandbox",
            "#ring.small.sandbox",
            "#commit?n=2&until=400&f=26c0",
            "#commit",
        ];
        for (start, index) in starts.into_iter().zip(0..) {
            slow::seeds(2).for_each(|seed| share_after_random_edits(start, seed * 100 + index));
        }
    }

    #[test]
    fn every_row_of_a_run_with_restarts_and_heals_opens_as_it_is_shown() {
        let runs =
            ["commit?n=2", "commit?net=f10000", "paxos?n=3", "ring?keys=24", "backup?seed=2"];
        for (run, index) in runs.into_iter().zip(0..) {
            for seed in slow::seeds(1) {
                let faults = failures_with_repairs(&mut Chance::new(seed * 100 + index));
                let page = Page::visit(&format!("#{run}&until=1500&f={faults}"));
                page.send(SHARE);
                assert_every_row_opens_as_shown(&page);
            }
        }
    }

    #[test]
    fn every_note_of_a_story_opens_as_it_is_shown() {
        let asks = "scenario commit n=2 net=f10000\nnote Ready?\nnote Go.\n\
            C1: transfer 30 from Checking to Savings\nat 26ms\ncrash C1\nat 200ms\nnote Stuck.\n\
            restart C1\nwait until R1 aborts\nnote What now?\nnote Both abort.\n";
        let written = Page::visit("#commit");
        type_text(&written, asks);
        let stories = [
            "#paxos.crash",
            "#commit.halfway",
            "#commit?n=2&beside=commit-coop-off&until=900&f=26c0.400r0",
        ];
        for page in stories.map(Page::visit).into_iter().chain([written]) {
            page.send(SHARE);
            assert_every_row_opens_as_shown(&page);
        }
    }
}
