//! The one layout of a figure, which its image and its live player share.

use splitbrain::catalog;
use splitbrain::lang::Lang;
use splitbrain_draw::figure::Drawings;
use splitbrain_draw::figure::player::{Layout, PlayerFigure};
use splitbrain_layout::{Rect, Size};
use splitbrain_presentation::player::moment_at;
use splitbrain_render::display::DisplayOptions;
use splitbrain_render::player::{Playing, Side};
use splitbrain_render::run::Run;
use splitbrain_scenario_testkit::runs::{finished_sides, open};

/// A phone, and the columns of VitePress and of Material.
const WIDTHS: [f64; 3] = [327.0, 624.0, 688.0];

fn with_story(run: &Run, lang: Lang, test: impl FnOnce(&Playing, &PlayerFigure)) {
    let players: Vec<_> = run.sides.iter().map(|side| side.player.borrow()).collect();
    let sides = run.sides.iter().zip(&players);
    let sides =
        sides.map(|(side, player)| Side { player: &***player, scenario: Some(&side.scenario) });
    let playing = Playing {
        sides: sides.collect(),
        narration: run.narration(),
        answer: None,
        summary: run.scenario.story.summary.get(lang),
        end: run.scenario.until,
        lang,
        display: &DisplayOptions::default(),
    };
    test(&playing, &playing.figure(Drawings::ALL));
}

fn played(link: &str) -> Run {
    let scenario = catalog::validate(open(link)).expect("valid");
    let sides = finished_sides(&scenario);
    Run::new(scenario, sides).expect("a run")
}

fn parts(layout: &Layout) -> Vec<Rect> {
    let panes = layout
        .panes
        .iter()
        .map(|pane| Rect { bottom: pane.room.bottom + pane.legend, ..pane.room });
    let single = [layout.card, layout.rows, layout.band, layout.transport.map(|it| it.bar)];
    let listed = layout.chips.iter().chain(&layout.headings).copied();
    listed.chain(panes).chain(single.into_iter().flatten()).collect()
}

fn assert_apart(layout: &Layout, size: Size, what: &str) {
    let parts = parts(layout);
    for (index, part) in parts.iter().enumerate() {
        let is_inside = part.is_inside(&Rect::new(0.0, 0.0, size.width, size.height));
        assert!(is_inside && part.width() > 0.0 && part.height() > 0.0, "{what}: {part:?}");
        assert!(parts[..index].iter().all(|other| !other.overlaps(part)), "{what}: {layout:?}");
    }
}

#[test]
fn a_figure_whose_height_is_given_has_no_overlap() {
    for link in ["raft.figure8", "commit.three", "disks.secret", "swim?n=200&until=100"] {
        with_story(&played(link), Lang::En, |playing, figure| {
            for (width, height) in [(327.0, 300.0), (327.0, 470.0), (688.0, 200.0), (960.0, 560.0)]
            {
                let size = Size::new(width, height);
                let layout = figure.scene(size, &playing.frame(Default::default())).layout;
                assert_apart(&layout, size, &format!("{link} in {size:?}"));
            }
        });
    }
}

mod thorough {
    use splitbrain::presentation::cluster::grid::has_grid;
    use splitbrain::presentation::notes::reading::named_nodes;
    use splitbrain_draw::figure::FigureKind;
    use splitbrain_render::options::{LANGS, Options, View};

    use super::*;

    /// The size in px of the smallest text, if no drawing is scaled.
    fn least_font(svg: &str) -> f64 {
        let sizes = svg.split(" font-size=\"").skip(1).filter_map(|rest| rest.split('"').next());
        sizes.filter_map(|size| size.trim_end_matches("px").parse().ok()).fold(16.0, f64::min)
    }

    /// Asserts that a phone shows the picture with its note, and each node that a note names.
    /// Figures of two runs side by side are skipped. Names are checked only in pictures of a
    /// cluster, and not in the grid that a large cluster becomes, which has no room for them.
    fn assert_phone_shows_what_is_told(playing: &Playing, figure: &PlayerFigure, story: &str) {
        let [side] = &figure.sides[..] else { return };
        let cluster = side.player.cluster();
        let size = Size::new(WIDTHS[0], figure.height(WIDTHS[0]));
        let layout = figure.scene(size, &playing.frame(Default::default())).layout;
        assert!(!layout.panes.is_empty(), "{story}");
        // A timeline has its notes among its rows.
        let shows_note = layout.band.map_or(figure.is_sequence, |band| band.bottom <= 640.0);
        assert!(shows_note, "{story}: {layout:?}");
        if has_grid(cluster) || figure.of != FigureKind::Cluster {
            return;
        }
        let options = Options { view: Some(View::Player), width: 327, ..Options::default() };
        let end = moment_at(side.player, playing.end);
        let svg = playing.draw(Some(end), &options, ("", ""), Drawings::ALL).expect("drawn").svg;
        // Only a node's name is centred on its shape, and so has no `x`.
        let names: Vec<&str> = svg.split("<text").filter(|text| text.starts_with(" y=")).collect();
        for node in playing.narration.notes.iter().flat_map(|it| named_nodes(&it.text.en, cluster))
        {
            let name = format!(">{}<", cluster.nodes[node.index()].name);
            assert!(names.iter().any(|text| text.contains(&name)), "{story}: {name}");
        }
    }

    #[test]
    fn every_story_keeps_one_layout_without_overlap_and_can_be_read_on_a_phone() {
        for (entry, lang) in catalog::entries().zip(LANGS.into_iter().cycle()) {
            with_story(&played(entry.id), lang, |playing, figure| {
                let times = [Default::default(), playing.end].into_iter();
                let times = times.chain(figure.note_times.first().copied());
                let frames =
                    times.map(|time| playing.frame(moment_at(figure.sides[0].player, time)));
                let frames: Vec<_> = frames.collect();
                for width in WIDTHS {
                    let what = format!("{} at {width} px", entry.id);
                    let size = Size::new(width, figure.height(width));
                    let first = figure.scene(size, &frames[0]).layout;
                    assert_apart(&first, size, &what);
                    assert!(first.transport.is_some_and(|it| it.track.width() > 120.0), "{what}");
                    for frame in &frames {
                        assert_eq!(figure.scene(size, frame).layout, first, "{what}");
                        let mut placed =
                            first.panes.iter().map(|it| figure.placement(it, frame.at));
                        assert!(placed.all(|it| it.is_some_and(|it| it.scale > 0.93)), "{what}");
                    }
                }
                assert_phone_shows_what_is_told(playing, figure, entry.id);
                // The plugins draw 360 px for a phone's column of 327.
                let options =
                    Options { view: Some(View::Player), width: 360, lang, ..Options::default() };
                let svg = playing.draw(None, &options, ("", ""), Drawings::ALL).expect("drawn").svg;
                let is_scaled =
                    svg.split(" scale(0.").skip(1).any(|rest| rest.as_bytes()[3] == b')');
                assert!(!is_scaled && least_font(&svg) * 327.0 / 360.0 >= 9.0, "{}", entry.id);
            });
        }
    }
}
