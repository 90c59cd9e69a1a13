//! Chooses what a saved player shows: its moments, their notes, and how long each stays.

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_draw::figure::player::{self as drawn, Frame, PlayerFigure, height_for};
use splitbrain_draw::figure::{Drawings, FigureKind};
use splitbrain_layout::Size;
use splitbrain_presentation::narration::{Narration, reading};
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_scenario::comparison::SIDES_MAX;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::protocol::PropertyKind;
use splitbrain_sim::time::Time;

use crate::display::moment_at;
use crate::options::Options;
use crate::picture::Picture;
use crate::rows;
use crate::story::telling_time;
use crate::words::{Setting, rules_off, side_title};

/// Each frame adds about a kilobyte to the compressed file.
const FRAMES_MAX: usize = 48;
/// Between two notes, so many frames show what happens.
const STEPS_MAX: usize = 4;
const STEP_SECONDS: f64 = 0.5;

pub struct Side<'a> {
    pub player: &'a dyn Player,
    /// A trace has none.
    pub scenario: Option<&'a Scenario>,
}

impl Side<'_> {
    fn setting(&self) -> Option<Setting<'_>> {
        Some((self.scenario?, self.player.cluster()))
    }
}

/// Finished runs, and what is told of the first.
pub struct Playing<'a> {
    pub sides: Vec<Side<'a>>,
    pub narration: &'a Narration,
    /// Shown before the first note.
    pub summary: &'a str,
    pub end: Time,
    pub title: &'a str,
    pub payload: &'a str,
}

impl Playing<'_> {
    /// Draws the player at a moment, or else at the telling one. `None` if a drawing is missing.
    pub fn draw(
        &self,
        at: Option<Moment>,
        options: &Options,
        drawings: Drawings,
    ) -> Option<Picture> {
        let Options { lang, theme, display, .. } = options;
        let first = self.sides.first()?;
        let player = first.player;
        let at = at.unwrap_or_else(|| self.telling_moment(player));
        let has_rings = self.sides.iter().all(|side| side.player.ring(None, at).is_some());
        let of = match display.view.as_str() {
            "spacetime" | "table" => FigureKind::Spacetime,
            view if has_rings && view != "topology" => FigureKind::Ring,
            _ => FigureKind::Cluster,
        };
        let width = f64::from(options.width);
        let height = options.height.map_or(height_for(width, display.is_picture_alone), f64::from);
        let figure = PlayerFigure {
            sides: &self.drawn_sides(*lang),
            of,
            shown: options.show.iter().copied().collect(),
            size: Size::new(width, height),
            is_picture_alone: display.is_picture_alone,
            rules_off: first
                .scenario
                .map(|own| rules_off(own, first.player, *lang))
                .unwrap_or_default(),
            note_times: self.narration.notes.iter().map(|note| note.moment.time).collect(),
            end: self.end,
            lang: *lang,
            theme,
            title: self.title,
            payload: self.payload,
            drawings,
        };
        let still = self.frame(player, at, options);
        let svg = if options.animate {
            let frames = self.frames(player, at, options);
            figure.animated(&frames, frames.iter().position(|frame| frame.at == at)?)?
        } else {
            figure.still(&still)?
        };
        let parts = [still.note, still.violation];
        Some(Picture { svg, description: parts.join(" ").trim().to_string() })
    }

    /// Sides that are too many for pictures get rows.
    fn drawn_sides(&self, lang: Lang) -> Vec<drawn::Side<'_>> {
        let settings: Vec<Setting> = self.sides.iter().filter_map(Side::setting).collect();
        let manners: Vec<_> = self.sides.iter().map(|side| side.player.manner()).collect();
        let sides = self.sides.iter().zip(&manners).map(|(side, manner)| {
            let title = side.setting().map(|own| side_title(own, &settings, lang));
            let title = title.unwrap_or_default();
            let names =
                rows::row_name(manner.filter(|_| rows::are_distinct(&manners)), &title, lang);
            let scenario = side.scenario.filter(|_| self.sides.len() > SIDES_MAX);
            let row = scenario.and_then(|scenario| rows::row(side.player, scenario, names));
            drawn::Side { player: side.player, title: title.whole(), row }
        });
        sides.collect()
    }

    /// Without notes, the middle event.
    fn telling_moment(&self, player: &dyn Player) -> Moment {
        let middle = || Some(player.outline(player.event_count() / 2)?.time);
        moment_at(player, telling_time(self.narration).or_else(middle).unwrap_or_default())
    }

    fn frame(&self, player: &dyn Player, at: Moment, options: &Options) -> Frame {
        let notes = &self.narration.notes;
        let latest = notes.iter().map(|note| note.moment).rfind(|moment| *moment <= at);
        // A question and its answer are at the same event, and the picture shows the answer.
        let told = notes.iter().filter(|note| Some(note.moment) == latest);
        let mut note = told.map(|note| note.text.get(options.lang)).collect::<Vec<_>>().join(" ");
        // What the author says of the whole run is not true of a changed one.
        if note.is_empty() && self.narration.difference.is_none() {
            note = self.summary.to_string();
        }
        let is_listed = self.sides.len() == 1 && !options.display.hides_properties;
        let violation = first_violation(player, at, options.lang).filter(|_| is_listed);
        let seconds = reading::seconds(&note, player.cluster());
        Frame { at, note, violation: violation.unwrap_or_default(), seconds }
    }

    /// The start, the notes, and some events between them. `still` is always among them.
    fn frames(&self, player: &dyn Player, still: Moment, options: &Options) -> Vec<Frame> {
        let notes = &self.narration.notes;
        let every = notes.len().div_ceil(FRAMES_MAX - 3).max(1);
        let mut stops: Vec<Moment> = notes.iter().step_by(every).map(|note| note.moment).collect();
        let last = notes.last().map_or_else(|| moment_at(player, self.end), |note| note.moment);
        stops.extend([Moment::default(), still, last]);
        stops.sort();
        stops.dedup();
        let room = FRAMES_MAX.saturating_sub(stops.len()) / stops.len();
        let steps = if notes.is_empty() { room } else { room.min(STEPS_MAX) } as u64;
        let mut frames = Vec::new();
        for (index, stop) in stops.iter().enumerate() {
            frames.push(self.frame(player, *stop, options));
            let Some(next) = stops.get(index + 1) else { break };
            let events = u64::from(next.applied.saturating_sub(stop.applied));
            for step in 1..=steps {
                let applied = stop.applied + (events * step / (steps + 1)) as u32;
                let Some(event) = applied.checked_sub(1).and_then(|last| player.outline(last))
                else {
                    continue;
                };
                let at = moment_at(player, event.time);
                if frames.last().is_some_and(|frame: &Frame| frame.at < at) && at < *next {
                    frames.push(Frame { seconds: STEP_SECONDS, ..self.frame(player, at, options) });
                }
            }
        }
        frames
    }
}

fn first_violation(player: &dyn Player, at: Moment, lang: Lang) -> Option<String> {
    let reached = player.violations(lang).into_iter().filter(|found| found.event < at.applied);
    let violation = reached.min_by_key(|found| found.event)?;
    let property = player.cluster().properties.get(violation.property)?;
    let (name, at) = (property.text.name(lang), violation.at);
    Some(match property.property.kind {
        PropertyKind::Safety => {
            text!(lang, "{name} violated at {at} ms", "{name}在 {at} ms 被违反")
        }
        PropertyKind::Liveness => {
            text!(lang, "{name} stalled at {at} ms", "{name}在 {at} ms 判定停滞")
        }
    })
}
