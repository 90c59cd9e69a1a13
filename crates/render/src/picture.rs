//! Draws a [`Subject`] with the options of `render`. A run and a diagram are subjects, and a tool
//! adds its own.

use splitbrain_base::lang::Lang;
use splitbrain_draw::figure::Drawings;
use splitbrain_mermaid::DiagramPlayer;
use splitbrain_narration::Narration;
use splitbrain_presentation::player::{Player, moment_at};
use splitbrain_presentation::text::writer_names::named_summary;
use splitbrain_presentation::written::WrittenRun;
use splitbrain_scenario::link::comments::without_comments;
use splitbrain_sim::time::Time;
use splitbrain_timeline::axis::Axis;

use crate::options::Options;
use crate::player::{Playing, Side};
use crate::run::Run;
use crate::still::Still;

/// Something that has a picture.
pub trait Subject {
    fn title(&self, lang: Lang) -> &str;

    /// Draws the picture, or says why the options don't suit this subject.
    fn draw(&self, options: &Options) -> Result<Picture, String>;
}

pub struct Picture {
    pub svg: String,
    /// What the picture shows, for those who can't see it. May be empty.
    pub description: String,
    /// What was asked for and could not be done.
    pub warning: Option<String>,
}

/// A subject whose events a [`Player`] has.
pub struct Timeline<'a> {
    /// What errors call the subject, such as "run".
    pub noun: &'static str,
    pub title: &'a str,
    pub player: &'a dyn Player,
    /// `--from` and `--at` on the player's axis.
    pub from: Time,
    pub at: Option<Time>,
    pub end: Time,
    /// The link that the picture holds. May be empty.
    pub payload: &'a str,
}

impl Subject for Run {
    fn title(&self, lang: Lang) -> &str {
        match (self.scenario.story.title.get(lang), self.sides.first()) {
            ("", Some(side)) => side.cluster.protocol.get(lang),
            (title, _) => title,
        }
    }

    fn draw(&self, options: &Options) -> Result<Picture, String> {
        let players = Vec::from_iter(self.sides.iter().map(|side| side.player.borrow()));
        let sides = self
            .sides
            .iter()
            .zip(&players)
            .map(|(side, player)| Side { player: &***player, scenario: Some(&side.scenario) });
        let sides = Vec::from_iter(sides);

        let timeline = Timeline {
            noun: "run",
            title: self.title(options.lang),
            player: sides.first().ok_or("the scenario has no run")?.player,
            from: options.from,
            at: options.at,
            end: self.scenario.until,
            payload: &without_comments(&self.payload),
        };
        timeline.draw_sides(sides, Some(self), options)
    }
}

impl Subject for DiagramPlayer {
    fn title(&self, lang: Lang) -> &str {
        match WrittenRun::title(self) {
            "" => self.cluster().protocol.get(lang),
            title => title,
        }
    }

    fn draw(&self, options: &Options) -> Result<Picture, String> {
        if options.display.axis == Some(Axis::Time) {
            return Err("a diagram has steps, and no axis of time".into());
        }
        let timeline = Timeline {
            noun: "diagram",
            title: Subject::title(self, options.lang),
            player: self,
            from: options.from,
            at: options.at,
            end: self.end(),
            payload: &self.payload(),
        };
        timeline.draw(options)
    }
}

impl Timeline<'_> {
    /// Draws the events without a narration.
    pub fn draw(&self, options: &Options) -> Result<Picture, String> {
        self.draw_sides(vec![Side { player: self.player, scenario: None }], None, options)
    }

    /// Only a simulated `run` has notes and an answer.
    fn draw_sides(
        &self,
        sides: Vec<Side>,
        run: Option<&Run>,
        options: &Options,
    ) -> Result<Picture, String> {
        options.check()?;
        if options.is_plot() {
            return Err("only an experiment has plots".into());
        }

        let Timeline { noun, title, player, from, end, payload, .. } = *self;
        let of_link = options.display.start.map(|start| start.moment(player, end));
        let at = self.at.map(|time| moment_at(player, time.min(end))).or(of_link);

        if options.is_player() {
            let Options { lang, ref display, .. } = *options;
            let untold = Narration::default();
            let narration = run.map_or(&untold, Run::narration);
            let answer = run.and_then(Run::answer);
            let summary =
                &run.map_or_default(|run| named_summary(&run.scenario.story, lang, player));
            let playing = Playing { sides, narration, answer, summary, end, lang, display };
            let picture = playing.draw(at, options, (title, payload), Drawings::ALL);
            return picture.ok_or_else(|| format!("this {noun} has nothing to render"));
        }

        let is_asked = at.is_some();
        let at = at.unwrap_or_else(|| match run {
            Some(run) if from == Time::ZERO => moment_at(player, run.rests_at()),
            _ => moment_at(player, end),
        });

        // A run without notes and faults is not told for its picture.
        let (told, answer) = match run {
            Some(run) if run.scenario.story.directs() => {
                (Some((&**run.scenario.shared(), run.narration())), run.answer())
            }
            Some(run) if !run.scenario.faults.is_empty() => (None, run.answer()),
            _ => (None, None),
        };
        let (sides, grid) = (&sides[..], Default::default());
        let still = Still { sides, told, answer, title, payload, from, at, is_asked, grid };
        let picture = still.draw(options, Drawings::ALL);
        picture.ok_or_else(|| format!("this {noun} has no ring to render"))
    }
}

impl Picture {
    /// The width and the height in whole px, for the attributes of an `img`.
    pub fn size(&self) -> (u32, u32) {
        let attribute = |start: &str| {
            let (value, _) = self.svg.split_once(start)?.1.split_once('"')?;
            Some(value.parse::<f64>().ok()?.round() as u32)
        };
        (attribute(" width=\"").unwrap_or_default(), attribute(" height=\"").unwrap_or_default())
    }
}
