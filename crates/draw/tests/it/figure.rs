//! Figures: the page's drawings as files of their own.

use splitbrain_base::lang::Lang;
use splitbrain_catalog as catalog;
use splitbrain_draw::figure::{Figure, FigureKind, THEMES, WIDTH};
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_scenario_testkit::runs::{finished, open};
use splitbrain_sim::time::Time;
use splitbrain_testkit::svg::elements;

use crate::drawings::golden;

pub fn figure<'a>(
    player: &'a dyn Player,
    of: FigureKind,
    until: Time,
    title: &'a str,
) -> Figure<'a> {
    let at = Moment { applied: player.events_until(until), time: until };
    Figure {
        of,
        player,
        at,
        from: Time::ZERO,
        hidden: Default::default(),
        is_compared: false,
        axis: None,
        notes: &[],
        lookup: None,
        scenes: &[],
        read_timeline: None,
        shown: Default::default(),
        grid: Default::default(),
        width: WIDTH,
        lang: Lang::En,
        theme: THEMES[0],
        title,
        footnotes: &[],
        payload: "paxos?n=3&e=1",
    }
}

#[test]
fn pictures_of_a_blocked_commit_look_like_this() {
    let player = finished(&open("commit.blocked"));
    for of in [FigureKind::Cluster, FigureKind::Spacetime] {
        let svg = figure(&*player, of, Time::from_ms(150), "Blocked").svg().expect("a picture");
        golden(&format!("figure-{}.svg", of.name()), &svg.replace("><", ">\n<"));
    }
    let player = finished(&open("ring.join"));
    let svg =
        figure(&*player, FigureKind::Ring, Time::from_ms(1_100), "Join").svg().expect("a picture");
    golden("figure-ring.svg", &svg.replace("><", ">\n<"));
}

#[test]
fn what_people_write_stays_text() {
    let player = finished(&open("paxos.peace"));
    let title = "</title><script>alert(1)</script>\u{1} & \"x\"";
    let svg = figure(&*player, FigureKind::Cluster, Time(0), title).svg().expect("a picture");
    assert!(!elements(&svg).contains("script"));
    assert!(svg.contains("&lt;script&gt;alert(1)") && !svg.contains('\u{1}'), "{svg}");
}

#[test]
fn the_cluster_of_disks_is_saved_with_the_bits_of_flipped_words() {
    let player = finished(&open("disks?q=none&f=10e2-6.10e4-3.10e4-5&until=50"));
    let svg = figure(&*player, FigureKind::Cluster, Time::from_ms(20), "Bits").svg().expect("bits");
    elements(&svg);
    // A bit is a digit in a box. The numbers above the columns have none.
    let boxed = svg.split("/><text").filter_map(|rest| rest.split_once('>'));
    let bits = boxed.filter(|(_, text)| text.starts_with("0<") || text.starts_with("1<")).count();
    assert_eq!((bits, svg.matches(r#"stroke-width="2.2""#).count()), (2 * 13, 3));
    assert!(
        svg.contains(">fixes bit 6<") && svg.contains(">fails<") && !svg.contains("Click"),
        "{svg}"
    );
}

mod thorough {
    use splitbrain_testkit::slow;

    use super::*;

    #[test]
    fn every_picture_of_the_gallery_is_whole_and_needs_no_page() {
        for entry in catalog::entries() {
            let scenario = (entry.make)();
            let player = finished(&scenario);
            for (index, of) in FigureKind::ALL.into_iter().enumerate() {
                // Each kind gets both languages, in the middle of a run and at its end.
                for part in slow::half_for(entry.protocol, [2, 1, 3]) {
                    let until = Time(scenario.until.us() * part / 3);
                    let mut figure = figure(&*player, of, until, entry.id);
                    figure.theme = THEMES[(index + part as usize) % THEMES.len()];
                    figure.lang = if part == 2 { Lang::Zh } else { Lang::En };
                    let Some(svg) = figure.svg() else {
                        assert!(
                            of == FigureKind::Ring && scenario.protocol != "ring",
                            "{}",
                            entry.id
                        );
                        continue;
                    };
                    elements(&svg);
                    let of_a_page = ["var(", "color-mix", "class=", "tabindex", "NaN", "inf"];
                    let untitled = svg.replace(entry.id, "").replace("information", "");
                    let found = of_a_page.iter().find(|word| untitled.contains(*word));
                    assert_eq!(found, None, "{} {}", entry.id, of.name());
                }
            }
        }
    }
}
