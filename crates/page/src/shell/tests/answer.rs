//! A link to somebody's own run opens at its answer.

use splitbrain_base::lang::Lang;
use splitbrain_narration::answer::Row;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use super::endings::{opened_with, send};
use super::headless::Page;
use crate::features::sharing::quotation::quotation;
use crate::features::story::narrator;
use crate::state::edits::EditMsg;
use crate::state::faults::FaultMsg;
use crate::state::options::Options;
use crate::state::playback::PlaybackMsg;
use crate::state::settings::SettingsMsg;
use crate::state::story::StoryMsg;
use crate::state::text_scenario::TextMsg;

const BLOCKED: &str = "commit?n=2&until=400&f=26c0";
const NO_MAJORITY: &str = "raft?q=300-0-wx1&until=1500&f=290c2.290c3";

#[test]
fn a_link_opens_at_its_end_or_at_its_violation() {
    for (link, result) in [(BLOCKED, "so they are blocked"), (NO_MAJORITY, "is still waiting")] {
        let page = Page::visit(&format!("#{link}"));
        page.document().assert_says(".lead strong", result);
        assert_eq!(page.run().playhead.time, page.run().until(), "{link}");
        assert!(!page.model().playback.is_playing(), "{link}");
    }
    let page = Page::visit("#threephase?n=2&f=40x2&until=3000");
    page.document().assert_says(".lead.broken strong", r"aborted, so Atomicity is violated\.$");
    page.document().assert_says(".answer-rows .steps strong", "^R2 is cut off");
    page.document().assert_says(".answer-rows .violation", "^Atomicity is violated");
    let violation = page.run().player.borrow().violations(Lang::En).remove(0);
    assert_eq!(page.run().playhead.applied, violation.event + 1);
}

#[test]
fn each_row_leads_to_its_step_and_one_button_plays_from_the_start() {
    let page = Page::visit(&format!("#{BLOCKED}"));
    let answer = page.model().telling.answer().cloned().expect("an answer");
    assert_eq!(page.document().count(".answer-rows .when"), answer.rows.len());
    assert_eq!(page.document().count(".answer-rows .here"), 0);
    let moment = answer.rows.last().expect("a row").moment;
    page.send(StoryMsg::AnswerFollowed { moment });
    assert_eq!(page.run().playhead.time, Time::from_ms(26));
    page.document().assert_says(".answer-rows .here", "^C1, the coordinator, crashes");
    assert_eq!(page.document().count(".from-start"), 1);

    // The answer stays while the run plays.
    page.send(StoryMsg::StartedAgain);
    assert!(page.model().playback.is_playing() && page.run().playhead < moment);
    page.document().assert_says(".lead strong", "so they are blocked");
    assert_eq!(page.document().count(".answer-rows .when"), answer.rows.len());
}

#[test]
fn no_step_is_folded_and_a_fold_opens_within_its_row() {
    let faults = "300c2.800r2.1300c3.1800r3.2300c4.2800r4.3300c2.3800r2.4300c3.4800r3";
    let page = Page::visit(&format!("#raft?until=6000&f={faults}"));
    let steps = page.document().texts(".answer-rows .steps").concat();
    assert_eq!((steps.matches("crashes").count(), steps.matches("restarts").count()), (5, 5));
    assert_eq!(page.document().count(".answer-rows .routine"), 0);

    let rows = page.model().telling.answer().cloned().expect("an answer").rows.clone();
    let folded = |row: &Row| row.lines.iter().filter(|line| line.is_folded).count();
    let row = rows.iter().position(|row| folded(row) > 0).expect("a fold");
    assert_eq!(
        page.document().texts(".answer-rows .fold")[0],
        format!("{} more", folded(&rows[row]))
    );
    page.send(StoryMsg::FoldSwitched { row });
    assert_eq!(page.document().count(".answer-rows .routine"), folded(&rows[row]));
}

#[test]
fn the_timeline_can_have_the_whole_pane() {
    let page = Page::visit(&format!("#{BLOCKED}"));
    page.send(StoryMsg::RowsShown { shown: false });
    assert_eq!(page.document().count(".answer-rows li"), 0);
    assert_eq!(page.document().attributes(".answer-rows h2 button", "aria-expanded"), ["false"]);
}

#[test]
fn an_edited_answer_takes_the_room_of_the_first() {
    let page = Page::visit(&format!("#{BLOCKED}"));
    assert_eq!(page.document().count(".room"), 0);
    page.send(FaultMsg::FaultInjected { fault: Fault::Restart { node: NodeId(0) } });
    page.document().assert_says(".lead .answer strong", "^The transaction is aborted");
    page.document().assert_says(".lead .room", "so they are blocked");
    assert_eq!(page.document().count(".answer-rows .room"), 1);
}

#[test]
fn a_run_that_is_cut_short_says_so_last_and_can_be_continued() {
    let page = Page::visit("#commit?n=2&until=20&f=10p2.15g2");
    page.document().assert_says(".lead strong", "; the run stops at 20 ms, ");
    assert_eq!(page.document().count(".continue-run"), 1);
    page.send(EditMsg::RunContinued);
    page.document().assert_says(".lead .answer strong", "^The transaction is committed.$");
    assert_eq!(page.document().count(".continue-run"), 0);
}

#[test]
fn a_quotation_has_the_lead_and_the_rows_in_markdown() {
    let page = Page::visit(&format!("#{BLOCKED}"));
    let quotation = quotation(&page.model(), "link").expect("a quotation");
    assert!(quotation.starts_with("> **The transaction is undecided; "), "{quotation}");
    assert!(quotation.contains("\n> - C1, the coordinator, crashes. "), "{quotation}");
}

#[test]
fn write_has_the_rows_beside_its_steps_and_only_the_lead_in_the_band() {
    let page = Page::visit(&format!("#{BLOCKED}"));
    page.send(TextMsg::Shown);
    assert_eq!(page.document().count(".answer-rows") + page.document().count(".lead"), 0);
    page.document().assert_says(
        ".told-note .answer",
        "^The transaction is undecided.*blocked. C1.*crashes.\\s*$",
    );
}

#[test]
fn an_edit_has_its_note_before_the_run_is_narrated() {
    let mut model = opened_with(Options::default(), "sandbox");
    send(&mut model, PlaybackMsg::SoughtTo { time: Time::from_ms(400) });
    for (fault, note) in [
        (Fault::Crash { node: NodeId(3) }, "You crash S2"),
        (Fault::Restart { node: NodeId(3) }, "You restart S2"),
    ] {
        super::update(&mut model, FaultMsg::FaultInjected { fault }.into());
        narrator::sync(&mut model, &mut None, None, &|| false);
        let text = model.telling.edit_note.clone().expect(note);
        assert!(text.en.starts_with(note), "{}", text.en);
        send(&mut model, PlaybackMsg::Paused);
        assert_eq!(model.telling.edit_note, None);
    }
}

#[test]
fn stories_and_sandboxes_open_as_they_ask() {
    for (address, ms) in [
        (format!("?ui=story&t=10#{BLOCKED}"), 10),
        (format!("?ui=full&t=10#{BLOCKED}"), 10),
        (format!("?ui=story#{BLOCKED}"), 0),
        ("#commit.blocked".to_string(), 0),
        ("#commit.sandbox".to_string(), 0),
    ] {
        let page = Page::visit(&address);
        assert!(page.run().playhead.time <= Time::from_ms(ms + 1), "{address}");
        assert_eq!(page.document().count(".answer"), 0, "{address}");
    }
}

#[test]
fn a_moment_chooses_the_picture_and_the_marked_row() {
    let page = Page::visit(&format!("?t=26#{BLOCKED}"));
    assert_eq!(page.run().playhead.time, Time::from_ms(26));
    page.document().assert_says(".lead strong", "so they are blocked");
    let marked = page.document().text(".answer-rows .here").to_string();
    assert_eq!(page.document().count(".from-start"), 1);

    page.send(SettingsMsg::Resized { width: 360.0, height: 640.0 });
    let row = page.document().texts(".moment-row span")[1].to_string();
    assert!(marked.contains("crashes") && row.starts_with(&marked), "{row}");
}
