//! The plots of experiments, with made-up results of many shapes.

use std::rc::Rc;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_draw::figure::THEMES;
use splitbrain_experiment::plot::{Mark, PlotData, PlotKind};
use splitbrain_experiment::setting::{Axis, AxisValue, Grid};
use splitbrain_experiment::statistics::Statistic;
use splitbrain_experiment::table::{Batch, Table};
use splitbrain_layout::{Point, Rect};
use splitbrain_plots::layout::{Cursor, PlotSpec, Scene, TextRole, layout};
use splitbrain_plots::{Plot, PlotFigure};
use splitbrain_presentation::measures::{Measure, Row};
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::svg::elements;
use yew::prelude::*;

use crate::drawings::{paper, render};

fn axis(key: &str, labels: impl IntoIterator<Item = impl ToString>) -> Axis {
    let value =
        |label: String| AxisValue { number: label.parse().ok(), text: label.clone(), label };
    let values = labels.into_iter().map(|label| value(label.to_string())).collect();
    Axis { key: key.into(), title: LocalizedText::same(format!("title of {key}")), values }
}

fn grid(sides: &[&str], axes: Vec<Axis>) -> Grid {
    Grid::new(sides.iter().map(|side| side.to_string()).collect(), axes)
}

fn data(
    grid: &Grid,
    measure: Measure,
    runs: u64,
    mut value: impl FnMut(u64, u64) -> Option<u64>,
) -> PlotData {
    let mut table = Table::new(grid.clone(), 1);
    for setting in 0..grid.settings.len() {
        let row = |seed| {
            let values =
                vec![(measure, value(setting as u64, seed)), (Measure::Baseline, Some(40_000))];
            Row { values, ..Row::default() }
        };
        table.accept(&Batch { setting, seeds: 1..1 + runs }, (1..=runs).map(row).collect());
    }
    PlotData::new(&table, measure)
}

fn scene(data: &PlotData, kind: PlotKind, selected: Option<Mark>) -> Scene {
    let statistic = Statistic::default_for(data.measure);
    layout(&PlotSpec { data, kind, statistic, selected, width: 800.0, lang: Lang::En })
}

fn texts(scene: &Scene, is_wanted: fn(TextRole) -> bool) -> Vec<&str> {
    let wanted = scene.texts.iter().filter(|(role, _)| is_wanted(*role));
    wanted.map(|(_, label)| label.text.as_str()).collect()
}

/// Every shape of settings with every shape of results.
fn samples() -> Vec<PlotData> {
    let long = "a_constant_of_a_script_with_a_name_that_is_much_too_long_for_any_phone";
    let grids = [
        grid(&["raft"], vec![]),
        grid(&["raft", "multipaxos", "vr, n=5"], vec![]),
        grid(&["raft"], vec![axis("spread", [450, 20, 100])]),
        grid(&["raft"], vec![axis("n", 1..=64)]),
        grid(&["raft", "vr"], vec![axis(long, ["on", "off", long])]),
        grid(&["raft"], vec![axis("spread", (1..=10).map(|it| it * it)), axis("loss", 0..7)]),
    ];
    let mut chance = Chance::new(1);
    let mut all = Vec::new();
    for grid in &grids {
        let mut below = |end: u64| chance.between(0, end - 1);
        all.extend([
            data(grid, Measure::Recovery, 40, |at, _| Some(50_000 + below(99_000 << (at % 9)))),
            data(grid, Measure::Leader, 20, |at, _| (below(4) >= at % 5).then(|| below(1 << 20))),
            data(grid, Measure::Leader, 3, |_, _| None),
            data(grid, Measure::Leader, 0, |_, _| None),
            data(grid, Measure::Messages, 1, |_, _| Some(24)),
            data(grid, Measure::Stale, 10, |_, _| Some(0)),
            data(grid, Measure::Answered, 20, |_, _| {
                (below(90) > 0).then(|| 1_000_000 - below(999))
            }),
            data(grid, Measure::Broken, 20, |at, _| Some((below(10) < at).into())),
        ]);
    }
    all
}

#[test]
fn runs_beyond_the_axis_are_counted_and_lead_to_the_worst() {
    let value = |_, seed| match seed {
        7 => None,
        8 | 9 => Some(9_000_000),
        _ => Some(seed * 100),
    };
    let scene =
        scene(&data(&grid(&["raft"], vec![]), Measure::Leader, 1000, value), PlotKind::Cdf, None);
    let count = scene.texts.iter().find(|(role, _)| matches!(role, TextRole::Beyond(_)));
    let (_, count) = count.expect("a count");
    assert_eq!(count.text, "+3 runs");
    assert_eq!(scene.target_at(count.rect.centre()).map(|target| target.mark.seed), Some(7));
    let notes = texts(&scene, |role| role == TextRole::Note);
    assert_eq!(notes, ["raft · 1,000 runs · 1 unfinished · 95% confidence band: ±4.3 points"]);
}

#[test]
fn equal_curves_get_a_legend() {
    let data = data(&grid(&["raft", "vr"], vec![]), Measure::Leader, 50, |_, seed| Some(seed));
    assert_eq!(scene(&data, PlotKind::Cdf, None).swatches.len(), 2);
}

#[test]
fn a_heat_map_frames_the_best_of_each_row_and_hatches_unfinished_runs() {
    let grid = grid(&["raft"], vec![axis("spread", [100, 20]), axis("latency", [1, 2])]);
    let medians = [Some(3_000), Some(5_000), Some(4_000), None];
    let data = data(&grid, Measure::Leader, 9, |at, seed| {
        if (at, seed) == (0, 1) { None } else { medians[at as usize] }
    });
    let scene = scene(&data, PlotKind::HeatMap, None);
    assert_eq!(texts(&scene, |role| matches!(role, TextRole::Value { .. })), ["4", "3", "–", "5"]);
    assert_eq!(
        texts(&scene, |role| matches!(role, TextRole::Value { is_best: true, .. })),
        ["3", "5"]
    );
    let picked = |rect: &Rect| scene.target_at(rect.centre()).map(|target| target.mark.setting);
    assert_eq!(scene.hatched.iter().map(picked).collect::<Vec<_>>(), [Some(0), Some(3)]);
}

#[test]
fn a_heat_map_frames_no_violation_beside_a_safe_setting_without_a_value() {
    let row = |value| Row { values: vec![(Measure::Leader, value)], ..Row::default() };
    let stalls = |value| Row { violated: vec!["Progress".into()], ..row(value) };
    let frames = |other: Row| {
        let mut table = Table::new(grid(&["raft"], vec![axis("x", [1, 2]), axis("y", [1])]), 1);
        table.accept(&Batch { setting: 0, seeds: 1..2 }, vec![stalls(Some(3_000))]);
        table.accept(&Batch { setting: 1, seeds: 1..2 }, vec![other]);
        let scene = scene(&PlotData::new(&table, Measure::Leader), PlotKind::HeatMap, None);
        scene.cells.iter().map(|cell| cell.is_best).collect::<Vec<_>>()
    };
    assert_eq!(frames(row(None)), [false, false]);
    assert_eq!(frames(stalls(None)), [true, false]);
    assert_eq!(frames(row(Some(4_000))), [true, false]);
}

#[test]
fn a_saved_plot_needs_no_page_and_keeps_text_as_text() {
    let grid = grid(&["<b>&", "vr"], vec![axis("\"><i>", ["<u>", "off"])]);
    let data = &data(&grid, Measure::Recovery, 30, |at, seed| (seed > at).then_some(seed * 999));
    for (kind, theme) in PlotKind::ALL.into_iter().zip(THEMES) {
        let (statistic, selected) = (Statistic::P90, Some(Mark { setting: 1, seed: 4 }));
        let (width, lang, title, payload) = (600.0, Lang::Zh, "", "raft?runs=30&n=3");
        let svg =
            PlotFigure { data, kind, statistic, selected, width, lang, theme, title, payload }
                .svg();
        elements(&svg);
        assert!(svg.contains("&lt;b&gt;&amp;") && svg.contains("raft?runs=30&amp;n=3"));
        let unwanted = ["var(", "color-mix", "class=", "NaN", "<b>", "<i>", "<u>"];
        assert_eq!(unwanted.iter().find(|word| svg.contains(*word)), None, "{kind:?}");
    }
}

#[test]
fn screen_readers_get_the_selected_run_and_a_table() {
    let data = data(&grid(&["raft"], vec![]), Measure::Leader, 1000, |_, seed| Some(seed * 1000));
    let page = render(html! {
        <Plot
            surface={paper()} lang={Lang::En} data={Rc::new(data)} kind={PlotKind::Cdf}
            statistic={Statistic::MEDIAN} selected={Mark { setting: 0, seed: 900 }}
        />
    });
    assert!(page.contains("aria-valuetext=\"raft, seed 900: 900 ms, rank 900 of 1,000\""));
    assert!(page.contains("<td>500 ms (469–532 ms)</td>"));
}

mod thorough {
    use super::*;

    #[test]
    fn no_text_collides_or_leaves_the_plot() {
        for (index, data) in samples().iter().enumerate() {
            for kind in PlotKind::ALL {
                for (width, lang) in [(328.0, Lang::En), (328.0, Lang::Zh), (828.0, Lang::En)] {
                    let statistic = Statistic::default_for(data.measure);
                    let selected = data.mark(data.samples.len() / 2, statistic);
                    let scene = layout(&PlotSpec { data, kind, statistic, selected, width, lang });
                    let what = format!("sample {index}, {kind:?} at {width}");
                    assert!(scene.size.width == width || kind == PlotKind::HeatMap, "{what}");
                    assert_eq!(scene.cursor.is_some(), selected.is_some(), "{what}");
                    let bounds =
                        Rect::new(-0.1, -0.1, scene.size.width + 0.2, scene.size.height + 0.2);
                    for (at, (_, label)) in scene.texts.iter().enumerate() {
                        assert!(label.rect.is_inside(&bounds), "{what}: {label:?}");
                        let hit =
                            scene.texts[..at].iter().find(|it| it.1.rect.overlaps(&label.rect));
                        assert_eq!(hit, None, "{what}: {label:?}");
                    }
                    let lines = scene.curves.iter().chain(&scene.bands).flat_map(|it| &it.points);
                    for point in lines.chain(scene.dots.iter().map(|dot| &dot.at)) {
                        assert!(
                            Rect::around(*point, 0.0, 0.0).is_inside(&bounds),
                            "{what}: {point:?}"
                        );
                    }
                    assert!(scene.targets.iter().all(|it| data.find(it.mark).is_some()), "{what}");
                }
            }
        }
    }

    #[test]
    fn a_click_on_a_curve_picks_the_run_that_is_drawn_there() {
        let grid = grid(&["raft"], vec![axis("spread", [20, 100])]);
        let data =
            data(&grid, Measure::Leader, 50, |at, seed| Some((seed * 7 % 50 + 9 * at) * 1000));
        let plain = scene(&data, PlotKind::Cdf, None);
        assert_eq!(
            texts(&plain, |role| matches!(role, TextRole::Name(_))),
            ["spread=20", "spread=100"]
        );
        assert!(plain.swatches.is_empty(), "labels are at the lines");
        for mark in (0..2).flat_map(|setting| (1..=50).map(move |seed| Mark { setting, seed })) {
            let cursor = scene(&data, PlotKind::Cdf, Some(mark)).cursor;
            let Some(Cursor::Ring { at, .. }) = cursor else { panic!("{mark:?} has no ring") };
            assert_eq!(plain.target_at(at).map(|target| target.mark), Some(mark));
        }
        assert_eq!(plain.target_at(Point::new(400.0, 0.0)), None);
    }
}
