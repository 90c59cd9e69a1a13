//! The diagram of a short run, which is drawn by its steps.

use splitbrain_draw::figure::diagram::lay_out;
use splitbrain_draw::figure::{Figure, FigureKind};
use splitbrain_draw::lanes::layer_at;
use splitbrain_draw::spacetime::aim::{Aim, Target, target};
use splitbrain_draw::spacetime::laid_out::LaidOut;
use splitbrain_layout::diagram::ArrowEnd;
use splitbrain_layout::internal::StepText;
use splitbrain_presentation::internal::steps::Meaning;
use splitbrain_scenario_testkit::runs::{finished, open};
use splitbrain_sim::time::Time;

use crate::figure::figure;

fn drawn(link: &str, width: f64) -> LaidOut {
    let scenario = open(link);
    let player = finished(&scenario);
    let figure = Figure { width, ..figure(&*player, FigureKind::Spacetime, scenario.until, "") };
    lay_out(&figure, layer_at(&*player, figure.at), Some(scenario.until))
}

/// Checks that all labels are there and none covers another. Returns whether the run is short.
fn assert_labelled(link: &str, width: f64) -> bool {
    let diagram = drawn(link, width);
    let Some(run) = diagram.steps.as_ref().and_then(|it| it.steps.short.as_ref()) else {
        return false;
    };
    let texts = &diagram.step_texts;
    let rows = texts.iter().flat_map(|text| &text.rows);
    let written: String = rows.map(|(row, _)| row.text.replace(' ', "")).collect();
    for (line, _) in run.labels.iter().flat_map(|label| &label.lines) {
        assert!(written.contains(&line.replace(' ', "")), "{link} at {width}: {line}");
    }
    assert_eq!(overlapping(texts), None, "{link} at {width}");
    assert_eq!(diagram.axes.size.width, width, "{link}");
    true
}

fn overlapping(texts: &[StepText]) -> Option<(&StepText, &StepText)> {
    texts.iter().enumerate().find_map(|(index, text)| {
        Some((texts[..index].iter().find(|other| other.rect.overlaps(&text.rect))?, text))
    })
}

#[test]
fn a_narrow_figure_runs_down_and_keeps_its_labels() {
    assert!(assert_labelled("paxos.forget", 340.0));
    assert!(drawn("paxos.forget", 340.0).axes.down);
    assert!(!drawn("commit.transfer", 1_600.0).axes.down);
}

#[test]
fn lanes_name_values_decisions_and_ballots() {
    for (link, wanted) in [
        ("paxos.crash", &["“blue”", "ballot 1·P1", "·P2"][..]),
        ("commit.transfer", &["T1 committed"]),
    ] {
        let scene = drawn(link, 720.0).scene;
        for text in wanted {
            assert!(scene.bars.iter().any(|bar| bar.text(0.0).contains(text)), "{link}: {text}");
        }
    }
}

fn lines(link: &str, meaning: Meaning) -> Vec<String> {
    let steps = drawn(link, 720.0).steps.clone().expect("steps").steps;
    let lines = steps.short.iter().flat_map(|run| &run.labels).flat_map(|label| &label.lines);
    lines.filter(|line| line.1 == meaning).map(|line| line.0.clone()).collect()
}

#[test]
fn a_message_has_the_label_that_it_has_in_flight() {
    assert_eq!(lines("commit.transfer", Meaning::Message)[0], "Prepare T1");
}

#[test]
fn each_server_shows_the_entry_that_it_stores() {
    let stored = lines("raft", Meaning::Value);
    assert_eq!(stored, ["log[2]: x=1, term 1"; 3]);
    assert!(lines("raft", Meaning::LostValue).is_empty());
}

#[test]
fn an_overwritten_entry_is_struck_out() {
    let stored = lines("raft.figure8", Meaning::Value);
    let lost = lines("raft.figure8", Meaning::LostValue);
    assert!(lost.iter().any(|entry| entry.ends_with("term 2")), "{lost:?}");
    assert!(lost.iter().all(|entry| stored.contains(entry)), "{lost:?} of {stored:?}");
}

#[test]
fn a_fault_right_after_a_step_is_the_last_line_of_its_label() {
    let texts = drawn("paxos?q=5-0-blue&f=5001uc0", 720.0).step_texts;
    let meanings = Vec::from_iter(texts[0].rows.iter().map(|(_, meaning)| *meaning));
    assert!(matches!(meanings[..], [Meaning::Event, .., Meaning::Fault]), "{texts:?}");
}

#[test]
fn labels_that_zooming_out_crowds_out_move_further_off() {
    let mut source = (*drawn("commit.transfer", 1_600.0)).clone();
    source.axes.view.span *= 20.0;
    let texts = LaidOut::new(source).step_texts;
    assert!(texts.iter().any(StepText::is_crowded_out));
    assert_eq!(overlapping(&texts), None);
}

#[test]
fn a_lost_message_ends_at_its_receiver() {
    let diagram = drawn("paxos?q=0-0-blue&f=2d0-4-1", 1_600.0);
    let lost = diagram.scene.shapes.arrows.iter().find(|arrow| arrow.end == ArrowEnd::Lost);
    let (axes, cross) = (&diagram.axes, lost.expect("a lost message").to);
    assert!(cross.distance(axes.place(axes.position(cross), axes.across(4))) < 10.0);
}

#[test]
fn a_click_on_a_step_means_its_time() {
    let diagram = drawn("paxos.crash", 720.0);
    for message in &diagram.content.window.messages {
        let (node, time) = (message.name.from, message.sent_at);
        let point = diagram.axes.point(time, node.index());
        assert_eq!(diagram.axes.time_at(point), time);
        assert_eq!(
            target(&diagram, Aim::Lanes, Time(u64::MAX), point),
            Some(Target::Lane(node, time))
        );
    }
}

mod thorough {
    use super::*;

    #[test]
    fn stories_keep_their_labels() {
        let stories =
            splitbrain_catalog::entries().step_by(9).zip([720.0, 340.0].into_iter().cycle());
        let short = stories.filter(|(entry, width)| assert_labelled(entry.id, *width)).count();
        assert!(short > 5, "only {short} stories are short");
    }
}
