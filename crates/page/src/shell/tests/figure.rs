//! The playback of a figure in somebody's page.

use splitbrain_draw::figure::Drawings;
use splitbrain_narration::story::figure_notes;
use splitbrain_presentation::notes::reading;
use splitbrain_scenario::json::Json;
use splitbrain_scenario_testkit::runs::link_of;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;
use splitbrain_steps::resolve;

use super::headless::Page;
use crate::features::figure::source::Source;
use crate::shell::host_events::{self, HostSnapshot};
use crate::shell::tests::story::{update, wait};
use crate::shell::tests::{fresh, run};
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::options::{Layer, Options};
use crate::state::playback::PlaybackMsg;

const STEP_MS: u32 = 100;
const CUT_OFF: &str = include_str!("../../../../../tests/inputs/cutoff.scenario");

fn figure(payload: &str, options: Options) -> Model {
    let mut model = fresh(Options { embed: true, layer: Layer::Player, ..options });
    update(&mut model, Msg::LinkArrived { payload: payload.to_string() });
    model
}

fn link_of_text(text: &str) -> String {
    let resolved = resolve(splitbrain_steps::Source { text, script: None, keys: "" });
    link_of(&resolved.unwrap_or_else(|_| panic!("{text}")).scenario)
}

/// Plays until it stops, or for two minutes. Returns each note that was shown unfaded, with its
/// real ms.
fn watch(model: &mut Model) -> Vec<(String, u32)> {
    let mut shown: Vec<(String, u32)> = Vec::new();
    for _ in 0..120_000 / STEP_MS {
        let source = Source::new(model);
        let frame = source.playing(|playing| source.frame(playing, run(model).playhead));
        match shown.last_mut() {
            _ if frame.is_faded => {}
            Some((last, ms)) if *last == frame.note => *ms += STEP_MS,
            _ => shown.push((frame.note, STEP_MS)),
        }
        if !model.playback.is_playing() {
            break;
        }
        wait(model, STEP_MS);
    }
    let summary = &run(model).scenario.story.summary.en;
    shown.retain(|(note, _)| note != summary);
    shown
}

#[test]
fn each_note_stays_for_its_reading_time_also_in_a_loop() {
    let mut model = figure("paxos.crash", Options { looped: true, ..Options::default() });
    update(&mut model, Msg::Playback(PlaybackMsg::Played));
    let shown = watch(&mut model);
    let count = figure_notes::stops(&model.telling.told.narration).len();
    assert!(shown.len() > count, "{shown:?}");
    for (note, ms) in &shown[..count] {
        let needed_ms = 1_000.0 * reading::seconds(note, &run(&model).cluster);
        assert!(f64::from(ms + 2 * STEP_MS) >= needed_ms, "{ms} ms for {note}");
    }
}

#[test]
fn the_play_button_tells_the_written_notes_once_from_the_beginning() {
    let text = include_str!("../../../../../tests/figures/stale-leader.scenario");
    let own = link_of_text(text);
    for link in ["paxos.crash", &own] {
        let mut model = figure(link, Options::default());
        assert!(run(&model).playhead.time > Time::ZERO);
        update(&mut model, Msg::Playback(PlaybackMsg::PlayToggled));
        assert_eq!(run(&model).playhead.time, Time::ZERO);
        let shown = Vec::from_iter(watch(&mut model).into_iter().map(|(note, _)| note));
        let written = run(&model).scenario.story.notes.iter().map(|note| &*note.text.en);
        // A question and its answer have one time, and are shown together.
        assert_eq!(shown.join(" "), Vec::from_iter(written).join(" "));
    }
    // The event `note` counts the generated ones too.
    assert!(figure(&own, Options::default()).telling.notes().len() > 4);
}

#[test]
fn a_figure_with_a_caption_has_no_generated_note_until_it_plays() {
    for start in ["", "&t=300"] {
        let link = "#commit?n=2&until=400&f=26c0";
        let note = |page: &Page| page.document().text(".figure .told").to_string();
        assert_ne!(note(&Page::visit(&format!("?embed=1&ui=player{start}{link}"))), "");
        let page = Page::visit(&format!("?embed=1&ui=player&hide=title{start}{link}"));
        assert_eq!(note(&page), "");
        page.seek(30);
        assert!(note(&page).contains("crashes"), "{}", note(&page));
    }
}

#[test]
fn a_figure_without_a_link_shows_paxos() {
    for query in ["?embed=1", "?embed=1&ui=player", "?ui=diagram"] {
        let page = Page::visit(query);
        assert!(page.link().starts_with("paxos.crash"), "{query}");
        assert_eq!(page.document().count(".door"), 0, "{query}");
    }
}

#[test]
fn a_figure_tells_a_stall_from_a_violation() {
    let stalled = Page::visit("?embed=1&ui=player&t=900#paxos.duel").document();
    stalled.assert_says(".violated", "^! .* stalled");
    let violated = Page::visit("?embed=1&ui=player&t=150#paxos.crash?adopt=ignore").document();
    violated.assert_says(".violated", "^✗ .* violated");
}

#[test]
fn a_figure_names_no_violation_if_there_is_none_or_it_is_hidden() {
    for rest in ["&hide=properties#paxos.forget", "#paxos.peace"] {
        let document = Page::visit(&format!("?embed=1&ui=player&t=900{rest}")).document();
        assert_eq!([document.count(".figure"), document.count(".violated")], [1, 0], "{rest}");
    }
}

#[test]
fn a_figure_with_a_rule_off_does_not_tell_the_authors_story() {
    let document = Page::visit("?embed=1&ui=player&t=150#paxos.crash?adopt=ignore").document();
    let note = document.text(".figure .told");
    assert!(note.contains("green") && !note.contains("never be anything else"), "{note}");
}

#[test]
fn a_figure_rests_at_its_image_and_a_script_starts_it_from_the_beginning() {
    for (link, title, said) in [
        ("paxos.crash", "A proposer crashes", ""),
        ("commit?n=2&until=400&f=26c0", "", "so they are blocked"),
    ] {
        let page = Page::visit(&format!("?embed=1&ui=player#{link}"));
        assert!(
            page.model().figure.is_at_rest() && page.run().playhead.time > Time::ZERO,
            "{link}"
        );
        let document = page.document();
        let note = document.text(".figure .told");
        assert!(!note.is_empty() && note.contains(said), "{link}: {note}");
        assert!(document.text(".figure").contains(title), "{link}");
        page.send(PlaybackMsg::Stepped { events: 1 });
        assert!(!page.model().figure.is_at_rest(), "{link}");
        assert!(page.run().playhead.time <= Time::from_ms(5), "{link}");
    }
    let page = Page::visit("?embed=1&ui=player&t=0#paxos.crash");
    assert_eq!(page.run().playhead.time, Time::ZERO);
}

#[test]
fn a_timeline_figure_has_no_chips_and_no_band_and_fades_nothing() {
    let page = Page::visit("?embed=1&ui=player&view=spacetime#commit.blocked");
    for _ in 0..2 {
        let document = page.document();
        assert!(document.count(".all-rows li") > 3);
        assert_eq!([".chip", ".told", ".veil", ".future *"].map(|it| document.count(it)), [0; 4]);
        page.seek(20);
    }
}

#[test]
fn a_figure_rests_on_its_fault_unless_it_has_a_time() {
    let link = link_of_text(CUT_OFF);
    let page = Page::visit(&format!("?embed=1&ui=player#{link}"));
    page.document().assert_says(".figure .told", "commits the second write");
    page.document().assert_says(".figure", "no majority");

    let late = Page::visit(&format!("?embed=1&ui=player&t=9000#{link}"));
    late.document().assert_says(".figure .told", "rejoins");
}

const STUCK: &str = "scenario commit n=2\nC1: transfer 30 from Checking to Savings\n\
    wait until R1 R2 vote yes\ncrash C1\nwait 100ms\nnote Both are stuck.\nwait 100ms\n\
    restart C1\nwait until R1 R2 abort\n";

#[test]
fn a_note_is_gone_once_a_later_step_may_have_made_it_false() {
    let by_timeout = "scenario commit n=2\nC1: transfer 30 from Checking to Savings\n\
        drop Yes from R2 to C1\nwait until R1 R2 vote yes\nnote Both are stuck.\n\
        wait until R1 R2 abort\n";
    for text in [STUCK, &format!("{STUCK}note Both abort.\n"), by_timeout] {
        let model = figure(&link_of_text(text), Options::default());
        let frames = Source::new(&model).playing(|playing| playing.animation_frames());
        let player = run(&model).player.borrow();
        let last_progress = player.simulation().activity().expect("a run").last_progress;
        let restart =
            run(&model).scenario.faults.iter().find(|it| matches!(it.fault, Fault::Restart { .. }));
        let false_from = restart.map_or(last_progress, |it| it.at);

        let (late, early): (Vec<_>, Vec<_>) =
            frames.iter().map(|(frame, _)| frame).partition(|it| it.at.time >= false_from);
        assert!(early.iter().any(|it| it.note == "Both are stuck."), "{text}");
        assert!(!late.is_empty() && late.iter().all(|it| !it.note.contains("stuck")), "{text}");
    }

    let note_at = |ms: u64| {
        let page = Page::visit(&format!("?embed=1&ui=player&t={ms}#{}", link_of_text(STUCK)));
        page.document().text(".figure .told").to_string()
    };
    assert_eq!([150, 900].map(note_at), ["Both are stuck.", ""]);
}

/// The details of the events `caption` since the snapshot.
fn captions(snapshot: &mut HostSnapshot, model: &Model) -> Vec<Json> {
    let events = host_events::since(snapshot, model, Drawings::ALL).into_iter();
    events.filter(|(name, _)| *name == "caption").map(|(_, detail)| detail).collect()
}

fn written_caption(model: &Model, index: usize) -> Json {
    let text = Json::text(&run(model).scenario.story.notes[index].text.en);
    Json::object(vec![("index", Json::Whole(index as u64)), ("text", text)])
}

#[test]
fn the_host_is_told_each_written_note_when_it_is_shown() {
    let mut model = figure(&link_of_text(CUT_OFF), Options::default());
    let mut snapshot = HostSnapshot::default();
    assert_eq!(captions(&mut snapshot, &model), [written_caption(&model, 3)]);
    assert_eq!(captions(&mut snapshot, &model), []);

    update(&mut model, Msg::Playback(PlaybackMsg::PlayToggled));
    let mut told = captions(&mut snapshot, &model);
    let empty = Json::object(vec![("index", Json::Null), ("text", Json::text(""))]);
    assert_eq!(told, [empty]);
    for _ in 0..120_000 / STEP_MS {
        wait(&mut model, STEP_MS);
        told.extend(captions(&mut snapshot, &model));
        let source = Source::new(&model);
        let frame = source.playing(|playing| source.frame(playing, run(&model).playhead));
        let Some(Json::Object(fields)) = told.last() else { panic!("{told:?}") };
        assert_eq!(fields[1].1, Json::text(&frame.note));
        if !model.playback.is_playing() {
            break;
        }
    }
    assert_eq!(told[1..], [0, 1, 2, 3, 4].map(|index| written_caption(&model, index)));
}

#[test]
fn a_generated_caption_has_no_index() {
    let page = Page::visit("?embed=1&ui=player&t=30#commit?n=2&until=400&f=26c0");
    let text = Json::text(page.document().text(".figure .told").trim());
    let expected = Json::object(vec![("index", Json::Null), ("text", text)]);
    assert_eq!(captions(&mut HostSnapshot::default(), &page.model()), [expected]);
}

#[test]
fn the_whole_page_tells_its_host_the_note_in_its_band() {
    let page = Page::visit("?embed=1&ui=full#paxos.crash");
    let second = page.run().scenario.story.notes[1].at;
    page.seek(second.us().div_ceil(1_000));
    let told = captions(&mut HostSnapshot::default(), &page.model());
    assert_eq!(told, [written_caption(&page.model(), 1)]);
}
