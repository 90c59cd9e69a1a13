//! The run on the front page, and the addresses that the page links to.

use splitbrain_narration::story::cues::is_unmentioned;
use splitbrain_narration::story::explanation::EXPLAIN;
use splitbrain_presentation::cluster::roles::RoleStyle;
use splitbrain_protocols::listing::{CARDS, GROUPS};

use super::headless::Page;
use super::*;
use crate::features::gallery::demo;
use crate::features::gallery::demo_figure::CAPTIONS;
use crate::features::story::narrator;
use crate::state::course::lessons;
use crate::state::gallery::{DemoMsg, Seen};
use crate::state::panels::{Dropdown, PanelMsg};
use crate::state::story::StoryMsg;
use crate::state::story_index::{self, experiments, topics};

const FRAME_MS: u32 = 20;

/// Applies a message as the store does, with the story that follows the run.
fn send(model: &mut Model, msg: impl Into<Msg>) -> Vec<Cmd> {
    let mut cmds = update(model, msg.into());
    if cmds.contains(&Cmd::Simulate) {
        model.runs.iter().for_each(|run| _ = run.player.borrow_mut().advance(u32::MAX));
        playback::update::follow_simulation(model);
    }
    cmds.extend(narrator::sync(model, &mut None, Some(EXPLAIN), &|| true));
    cmds
}

fn frame(model: &mut Model, ms: u32) -> Vec<Cmd> {
    send(model, PlaybackMsg::FrameArrived { now_ms: f64::from(ms) })
}

/// The real millisecond at which the condition first holds.
fn first_ms(condition: impl Fn(&Run) -> bool) -> u32 {
    let mut model = opened("");
    let found = (0..30_000).step_by(FRAME_MS as usize).find(|ms| {
        frame(&mut model, *ms);
        condition(run(&model))
    });
    found.expect("it happens in the loop")
}

fn node(model: &Model, name: &str) -> NodeId {
    run(model).cluster.nodes.iter().find(|node| node.name == name).expect("a node").id
}

#[test]
fn a_message_moves_within_a_second_and_an_invariant_is_violated_within_ten() {
    let flies = first_ms(|run| !run.player.borrow().picture(run.playhead).flying.is_empty());
    assert!(flies < 1_000, "{flies}");
    let violated = first_ms(|run| {
        let violations = run.player.borrow().violations(Lang::En);
        violations.iter().any(|found| found.event < run.playhead.applied)
    });
    assert!((7_000..10_000).contains(&violated), "{violated}");
    let captions = CAPTIONS.map(|(from, ..)| first_ms(|run| run.playhead.time >= from) + FRAME_MS);
    assert_eq!(captions.map(|ms| ms / 1_000), [0, 3, 7, 12]);
}

#[test]
fn the_loop_replays_one_recording_and_leaves_no_trace() {
    let mut model = opened("");
    let (generation, events) = (model.generation, run(&model).events);
    let mut restarts = Vec::new();
    for ms in (0..41_000).step_by(FRAME_MS as usize) {
        let before = run(&model).playhead.time;
        assert_eq!(frame(&mut model, ms), [], "nothing is simulated, stored or shown as a link");
        if run(&model).playhead.time < before {
            restarts.push(ms / 1_000);
        }
    }
    assert_eq!(restarts, [19, 39]);
    assert_eq!((model.generation, run(&model).events), (generation, events));
    assert_eq!((model.place, &model.gallery.seen), (Place::Start, &Seen::default()));
    assert_eq!(model.notices.announcement, "", "a screen reader is left in peace");
}

#[test]
fn the_captions_are_true_of_the_run() {
    let model = opened("");
    let (run, player) = (run(&model), run(&model).player.borrow());
    let primaries = |time: Time| {
        let roles = player.roles(run.moment(time)).into_iter().zip(&run.cluster.nodes);
        let primaries = roles.filter(|(role, _)| role.style == RoleStyle::Leader);
        primaries.map(|(_, node)| node.name.to_string()).collect::<Vec<_>>().join(" ")
    };
    let starts = CAPTIONS.map(|(from, ..)| from);
    assert_eq!(starts.map(primaries), ["S1", "S1", "S1 S2", "S1 S2"]);
    assert_eq!([demo::SPLIT_BRAIN, Time::from_ms(312)].map(primaries), ["S1 S2", "S2"]);
    let is_cut = |time| !player.picture(run.moment(time)).cuts.is_empty();
    assert_eq!(starts.map(is_cut), [false, true, true, false]);
    let timeline = player.timeline();
    let answers = timeline.lines().filter_map(|line| line.trim().strip_prefix("answers "));
    assert_eq!(answers.collect::<Vec<_>>(), ["x = 1 is written", "x = 2 is written", "x is 1"]);
}

#[test]
fn the_loop_wants_no_frames_while_it_is_paused_or_out_of_view() {
    let mut model = opened("");
    for is_in_view in [false, true] {
        send(&mut model, DemoMsg::Scrolled { is_in_view });
        assert_eq!(model.wants_frames(), is_in_view);
    }
    press(&mut model, " ");
    assert!(!model.wants_frames());
}

#[test]
fn with_reduced_motion_the_figure_rests_at_the_split_brain() {
    let mut from_the_start = fresh(Options { reduced_motion: Some(true), ..Options::default() });
    send(&mut from_the_start, Msg::LinkArrived { payload: String::new() });
    let mut later = opened("");
    send(&mut later, SettingsMsg::MotionChanged { reduced: true });
    for model in [from_the_start, later] {
        assert!(!model.wants_frames());
        assert_eq!(run(&model).playhead.time, demo::SPLIT_BRAIN);
    }
}

#[test]
fn a_click_crashes_a_server_and_the_run_plays_out_in_place() {
    let mut model = opened("");
    seek(&mut model, 50);
    // Escape puts a tool away elsewhere.
    press(&mut model, "Escape");
    let s1 = node(&model, "S1");
    let mut cmds = send(&mut model, SelectionMsg::NodeClicked { node: s1, at: None });
    assert_eq!((status(&model, s1), demo::is_looping(&model)), (Status::Crashed, false));
    for ms in (0..200_000).step_by(100) {
        cmds.extend(frame(&mut model, ms));
    }
    assert!(model.is_story_over() && !model.playback.is_playing());
    let notes: Vec<&str> = model.telling.notes().iter().map(|note| note.text.en.as_str()).collect();
    assert!(notes.iter().any(|note| note.contains("You crash S1")), "{notes:?}");
    assert_eq!(model.place, Place::Start);
    assert!(!cmds.iter().any(|cmd| matches!(cmd, Cmd::Append { .. } | Cmd::AddEntry)));

    let end = run(&model).playhead;
    assert!(send(&mut model, DemoMsg::Opened).contains(&Cmd::ShowLink));
    assert_eq!((model.place, run(&model).playhead), (Place::Run, end));
    assert!(model.story.waits_at_notes);
}

#[test]
fn an_edit_that_needs_the_whole_page_leaves_the_front_page() {
    let mut model = opened("");
    send(&mut model, EditMsg::StageEmptied);
    assert_eq!((model.place, model.selection.tool), (Place::Run, Tool::Select));
}

#[test]
fn addresses_name_the_sections_of_the_gallery_and_the_model_checker() {
    for (address, section) in [("#gallery", ""), ("#gallery.incidents", "incidents")] {
        let model = opened(address);
        assert_eq!((model.place, model.gallery.section.as_str()), (Place::Gallery, section));
    }
    let model = opened("#model-check");
    assert_eq!((model.place, model.dialog), (Place::Run, Some(Dialog::Explore)));
}

#[test]
fn every_story_that_the_front_page_counts_is_a_tile_or_a_card() {
    let gallery = Page::open("gallery").document();
    let mut stories = [".story-tile", ".story-cards a", ".lesson-link"]
        .map(|it| gallery.attributes(it, "href"))
        .concat();
    let exercises = Page::open("gallery.exercises").document();
    stories.extend(exercises.attributes(".story-cards a", "href"));
    stories.sort_unstable();
    stories.dedup();

    // The models of real bugs have cards, but are examples of scripts and not stories to count.
    let all = story_index::topics();
    let designs = story_index::designs(&all);
    stories.retain(|link| designs.iter().all(|design| design.id != &link[1..]));
    Page::open("").document().assert_says(".doors .onward", &format!(r"\b{}\b", stories.len()));
    assert!(gallery.count(".small-picture") > 0);
    assert_eq!(gallery.count_empty(".small-picture"), 0);
}

#[test]
fn the_front_page_leads_to_the_editor() {
    let page = Page::open("");
    let document = page.document();
    let mut links = document.texts("a").into_iter().zip(document.attributes("a", "href"));
    let link = links.find(|(text, _)| text.starts_with("Write your own protocol"));
    page.follow(link.expect("the link").1);
    assert_eq!(page.document().count(".editor .code"), 1);
}

#[test]
fn each_tile_opens_the_correct_protocol_with_its_name_and_its_tools() {
    let front = Page::open("").document();
    let tiles = front.attributes(".door", "href");
    for address in &tiles[..CARDS.len()] {
        let page = Page::open(address);
        let (run, document) = (page.run(), page.document());
        let mut rules_off = run.cluster.rules_off(&run.scenario.params);
        assert!(rules_off.all(|rule| is_unmentioned(&run.scenario, rule.spec.key)), "{address}");
        assert_eq!(document.text("header .protocol"), run.cluster.protocol.en);
        assert_eq!(document.count(".toolbar .palette"), 1, "{address}");
        assert_eq!(page.model().has_ring(), run.scenario.protocol == "ring");
    }
}

#[test]
fn the_sandbox_is_of_a_protocol_that_the_course_teaches() {
    let front = Page::open("").document();
    let page = Page::open(front.attributes(".pitch-buttons a", "href")[1]);
    let prefix = format!("{}.", page.run().scenario.protocol);
    assert!(page.model().is_sandbox() && lessons().any(|lesson| lesson.id.starts_with(&prefix)));
}

#[test]
fn the_examples_open_a_run_with_a_fault_as_a_page_and_as_a_figure() {
    let front = Page::open("").document();
    for (address, is_figure) in front.attributes(".examples a", "href").iter().zip([false, true]) {
        let page = Page::visit(&address.replace("&amp;", "&"));
        assert_eq!((page.model().is_figure(), page.run().scenario.faults.len()), (is_figure, 1));
    }
    assert_eq!(front.count(".examples a"), 2);
}

#[test]
fn the_source_is_linked_if_its_address_is_known() {
    let page = Page::open("");
    assert_eq!(page.document().count(".engineers .onward"), 0);
    page.platform.source.set(Some("https://example.org/code"));
    assert_eq!(
        page.document().attributes(".engineers .onward", "href"),
        ["https://example.org/code"]
    );
}

#[test]
fn the_menu_of_protocols_is_grouped_as_the_gallery_is() {
    let page = Page::open("raft.normal");
    page.send(PanelMsg::DropdownToggled { open: Some(Dropdown::Protocol) });
    let (menu, gallery) = (page.document(), Page::open("gallery").document());
    let (headings, names) = (menu.texts(".dropdown-list h2"), menu.texts(".dropdown-list a"));
    assert_eq!(headings, gallery.texts(".contents h2")[..GROUPS.len()]);
    assert_eq!(names, gallery.texts(".contents a")[1..=names.len()]);
}

#[test]
fn each_path_of_the_gallery_ends_with_a_next_step() {
    let topics = topics();
    let paths = topics.iter().map(|topic| topic.path(&topics)).chain([experiments(&topics)]);
    for last in paths.filter_map(|path| path.last().copied()) {
        let page = Page::open(last.id);
        page.send(PlaybackMsg::WentToEnd);
        if page.model().story.is_at_violation() {
            page.send(StoryMsg::Continued);
        }
        let document = page.document();
        let links = [".ended a", ".exercise a"].map(|it| document.attributes(it, "href")).concat();
        assert!(links.iter().any(|link| link[1..] != *last.id), "{}", last.id);
    }
}
