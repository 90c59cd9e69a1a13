//! The cluster, the ring or the timeline as an image of its own, for `render` and for Share.

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_draw::figure::{Drawings, Figure, FigureKind, sides};
use splitbrain_draw::timeline::image::{early_end, has_rows};
use splitbrain_narration::Narration;
use splitbrain_narration::answer::Answer;
use splitbrain_narration::story::cues::{key_time, notes_on_side, scenes_on_side};
use splitbrain_narration::story::figure_notes::last_moment_at;
use splitbrain_narration::story::last_fault::time_with_fault;
use splitbrain_presentation::cluster::grid::GridChoice;
use splitbrain_presentation::notes::Note;
use splitbrain_presentation::notes::scene::Scene;
use splitbrain_presentation::player::{Moment, moment_at};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;
use splitbrain_timeline::axis::{Axis, LANES_MAX, lanes_fit};

use crate::extent::times_to_show;
use crate::options::{Options, View};
use crate::picture::Picture;
use crate::player::Side;
use crate::words::{Setting, rules_off, side_title};

/// The most rows of arrows in the image of a run without notes.
const IMAGE_ROWS_MAX: usize = 500;

/// Runs or a trace, of which an image is drawn.
pub struct Still<'a> {
    /// At least one. Only a timeline shows more than the first.
    pub sides: &'a [Side<'a>],
    /// The scenario with the notes of its first side, if an author has written any.
    pub told: Option<(&'a Scenario, &'a Narration)>,
    /// The answer of the first side, if the run has been told.
    pub answer: Option<&'a Answer>,
    pub title: &'a str,
    pub payload: &'a str,
    /// Where a timeline begins.
    pub from: Time,
    pub at: Moment,
    /// Whether the user has asked for `at`. Otherwise it is the end, and a story's key moment, a
    /// user's last note with a fault, or an earlier end of a long timeline takes its place.
    pub is_asked: bool,
    pub grid: GridChoice,
}

/// The words around the picture of a side.
#[derive(Default)]
struct Captions {
    title: String,
    notes: Vec<Note>,
    scenes: Vec<Scene>,
    rules_off: Vec<String>,
}

impl Still<'_> {
    /// `None` if the run has no ring to draw, or a drawing is missing.
    pub fn draw(&self, options: &Options, drawings: Drawings) -> Option<Picture> {
        let Still { title, payload, from, is_asked, .. } = *self;
        let (lang, width, of) = (options.lang, options.width.into(), self.kind(options));
        let is_timeline = of == FigureKind::Spacetime;

        let key = match self.told {
            Some((scenario, narration)) if !is_asked && !is_timeline => {
                let player = self.sides[0].player;
                let time =
                    key_time(narration, scenario).or_else(|| time_with_fault(narration, player));
                time.map(|time| last_moment_at(narration, player, time))
            }
            _ => None,
        };
        let at = key.unwrap_or(self.at);

        let sides = if is_timeline { self.sides } else { &self.sides[..1] };
        let captions = Vec::from_iter((0..sides.len()).map(|side| self.captions(side, of, lang)));
        let mut figures = Vec::new();
        for (index, (side, captions)) in sides.iter().zip(&captions).enumerate() {
            figures.push(Figure {
                of,
                player: side.player,
                at: if index == 0 { at } else { moment_at(side.player, at.time) },
                from,
                axis: options.display.axis,
                notes: &captions.notes,
                lookup: options.display.lookup.as_deref(),
                scenes: &captions.scenes,
                read_timeline: None,
                hidden: self.told.map_or_default(|(scenario, _)| scenario.story.hidden()),
                is_compared: sides.len() > 1,
                shown: options.show.iter().copied().collect(),
                grid: self.grid.clone(),
                width: sides::side_width(width, sides.len()),
                lang,
                theme: options.theme,
                title: if sides.len() > 1 { &captions.title } else { title },
                footnotes: &captions.rules_off,
                payload,
            });
        }

        let is_whole = is_asked || from > Time::ZERO || !is_timeline;
        let end = |(figure, side)| match is_whole {
            true => None,
            false => shortened(figure, times_to_show(side, self.answer).pop().unwrap_or_default()),
        };
        let ends = Vec::from_iter(figures.iter().zip(sides).map(end));
        for (figure, end) in figures.iter_mut().zip(&ends) {
            if let Some((at, footnotes)) = end {
                (figure.at, figure.footnotes) = (*at, footnotes);
            }
        }

        let svg = match &figures[..] {
            [figure] => figure.svg_with(drawings),
            _ => sides::svg(&figures, width, title, drawings),
        };
        let warning = figures.iter().find_map(lack_of_rows);
        Some(Picture { svg: svg?, description: String::new(), warning })
    }

    fn kind(&self, options: &Options) -> FigureKind {
        let player = self.sides[0].player;
        match options.view {
            Some(View::Run(kind)) => kind,
            _ if options.display.view == "spacetime" => FigureKind::Spacetime,
            _ if options.display.view == "topology" => FigureKind::Cluster,
            _ if player.ring().picture(None, self.at).is_some() => FigureKind::Ring,
            _ if player.disks().has_stripe() => FigureKind::Cluster,
            _ => FigureKind::Spacetime,
        }
    }

    fn captions(&self, index: usize, of: FigureKind, lang: Lang) -> Captions {
        let side = &self.sides[index];
        let Some(own) = side.setting() else { return Captions::default() };
        let settings: Vec<Setting> = self.sides.iter().filter_map(Side::setting).collect();
        let notes = match self.told {
            Some((scenario, narration)) if of != FigureKind::Cluster => {
                notes_on_side(narration, scenario, index, side.player)
            }
            _ => Vec::new(),
        };
        let scenes = match self.told {
            Some((scenario, narration)) => scenes_on_side(narration, scenario, index, side.player),
            None => Vec::new(),
        };
        let title = side_title(own, &settings, lang).whole();
        Captions { title, notes, scenes, rules_off: rules_off(own.0, side.player, lang) }
    }
}

/// Why a timeline for which rows were asked has the axis of time instead, if it has.
fn lack_of_rows(figure: &Figure) -> Option<String> {
    if figure.of != FigureKind::Spacetime || figure.axis != Some(Axis::Rows) || has_rows(figure) {
        return None;
    }
    let why = match lanes_fit(figure.player) {
        true => "the run has too many rows; --at ends it earlier".to_string(),
        false => format!("rows have room for {LANES_MAX} nodes"),
    };
    Some(format!("the timeline is drawn in proportion to time, because {why}"))
}

/// The moment at which a timeline ends if its run is too long for an image, with footnotes that say
/// so. It is no earlier than `outcome`.
fn shortened(figure: &Figure, outcome: Time) -> Option<(Moment, Vec<String>)> {
    let end = early_end(figure, IMAGE_ROWS_MAX)?.max(moment_at(figure.player, outcome));
    if end.time >= figure.at.time {
        return None;
    }
    let (shown, whole) = (end.time.us() / 1_000, figure.at.time.us() / 1_000);
    let mut footnotes = figure.footnotes.to_vec();
    footnotes.push(text!(
        figure.lang,
        "This shows the first {shown} ms of {whole} ms.",
        "这里只显示 {whole} ms 中的前 {shown} ms。"
    ));
    Some((end, footnotes))
}
