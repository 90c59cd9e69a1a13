//! The plot of an experiment.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::text;
use splitbrain_draw::figure::FigureKind;
use splitbrain_experiment::findings::{companions, notes};
use splitbrain_experiment::plot::{PlotData, PlotKind};
use splitbrain_experiment::statistics::Statistic;
use splitbrain_experiment::summary::Summary;
use splitbrain_experiment::table::Table;
use splitbrain_experiment::valid::ValidExperiment;
use splitbrain_plots::PlotFigure;
use splitbrain_presentation::measures::{Measure, Unit};
use splitbrain_render::options::{Options, View};
use splitbrain_render::picture::{Picture, Subject};
use splitbrain_scenario::link::comments::without_comments;
use splitbrain_sim::time::Time;

/// The views of a run, and then those of an experiment.
pub const VIEWS: [View; 7] = [
    View::Player,
    View::Run(FigureKind::Cluster),
    View::Run(FigureKind::Spacetime),
    View::Run(FigureKind::Ring),
    View::Plot(PlotKind::Cdf.key()),
    View::Plot(PlotKind::Line.key()),
    View::Plot(PlotKind::HeatMap.key()),
];

/// The heights that `www/embed.js` reserves for an experiment, and for its plot alone.
const PLAYER_HEIGHT: f64 = 590.0;
const PLOT_HEIGHT: f64 = 470.0;

/// An experiment that has been run.
pub struct Plot {
    pub experiment: ValidExperiment,
    pub results: Results,
}

impl Subject for Plot {
    fn title(&self, lang: Lang) -> &str {
        self.experiment.scenario.story.title.get(lang)
    }

    fn draw(&self, options: &Options) -> Result<Picture, String> {
        options.check()?;
        let svg = svg(&self.experiment, &self.results, options)?;
        let description = self.results.headline.get(options.lang).to_string();
        Ok(Picture { svg, description, warning: None })
    }
}

/// What is drawn and said of an experiment's runs.
#[derive(Clone)]
pub struct Results {
    data: PlotData,
    /// The first sentence of the summary.
    headline: LocalizedText,
    /// What the plot does not show.
    pub notes: Vec<String>,
}

impl Results {
    pub fn new(experiment: &ValidExperiment, table: &Table) -> Results {
        let summary = Summary::by(table, experiment.measure, default_statistic(experiment));
        Results {
            data: PlotData::new(table, experiment.measure),
            headline: summary.sentences().into_iter().next().unwrap_or_default(),
            notes: notes(experiment, table).into_iter().map(|note| note.en).collect(),
        }
    }
}

/// The kind of plot that the options ask for, and its statistic.
pub fn choose(
    experiment: &ValidExperiment,
    options: &Options,
) -> Result<(PlotKind, Statistic), String> {
    let has_run_options =
        options.at.is_some() || options.from > Time::ZERO || !options.show.is_empty();
    if has_run_options {
        return Err("--at, --from and --show apply to one run, not to an experiment".into());
    }
    if options.animate {
        return Err("an experiment has nothing to animate".into());
    }

    let asked = options.statistic.as_deref().map(parse_statistic).transpose()?;
    let kind = match options.view {
        Some(View::Player) | None => default_kind(experiment, asked),
        Some(view) => PlotKind::ALL
            .into_iter()
            .find(|kind| view == View::Plot(kind.key()))
            .ok_or("the views of an experiment are cdf, line and heatmap")?,
    };
    Ok((kind, statistic(experiment, kind, asked)?))
}

pub fn parse_statistic(text: &str) -> Result<Statistic, &'static str> {
    Statistic::from_key(text).ok_or("expected mean, median, min, max, or p0.1 to p99.9")
}

/// The page's first plot. A CDF shows all quantiles, so asking for a statistic skips it.
fn default_kind(experiment: &ValidExperiment, asked: Option<Statistic>) -> PlotKind {
    let mut kinds = PlotKind::suited_to(experiment.grid(), experiment.measure).into_iter();
    kinds.find(|kind| asked.is_none() || *kind != PlotKind::Cdf).unwrap_or(PlotKind::Line)
}

fn statistic(
    experiment: &ValidExperiment,
    kind: PlotKind,
    asked: Option<Statistic>,
) -> Result<Statistic, String> {
    if kind == PlotKind::Cdf && asked.is_some() {
        return Err("--statistic applies to line and heatmap; a CDF shows every quantile".into());
    }
    let measure = experiment.measure;
    if measure.unit() == Unit::Flag && matches!(asked, Some(Statistic::Quantile(_))) {
        return Err(format!("{} is a share of runs and has no quantiles", measure.key()));
    }
    Ok(asked.unwrap_or(default_statistic(experiment)))
}

/// That of the goal, or else the measure's own.
fn default_statistic(experiment: &ValidExperiment) -> Statistic {
    let goal = experiment.goal.as_ref().filter(|goal| goal.measure == experiment.measure);
    goal.map_or(Statistic::default_for(experiment.measure), |goal| goal.statistic)
}

/// The measures that the plots of an experiment show.
pub fn measures(experiment: &ValidExperiment) -> Vec<Measure> {
    let mut measures = experiment.needed_measures();
    measures.retain(|measure| [experiment.measure, Measure::Baseline].contains(measure));
    let beside = companions(experiment.measure).iter().filter(|it| **it != experiment.measure);
    measures.extend(beside.filter(|it| experiment.measures().contains(it)));
    measures
}

fn svg(
    experiment: &ValidExperiment,
    results: &Results,
    options: &Options,
) -> Result<String, String> {
    let (kind, statistic) = choose(experiment, options)?;
    let figure = PlotFigure {
        data: &results.data,
        kind,
        statistic,
        selected: None,
        width: options.width.into(),
        lang: options.lang,
        theme: options.theme,
        title: match &*experiment.title {
            "" => experiment.scenario.story.title.get(options.lang),
            written => written,
        },
        payload: &without_comments(experiment.link()),
    };

    if !options.is_player() {
        return Ok(figure.svg());
    }

    let height = if options.display.is_picture_alone { PLOT_HEIGHT } else { PLAYER_HEIGHT };
    let runs = (experiment.seeds().count() * experiment.settings().len()).to_string();
    let runs = text!(options.lang, "{runs} runs", "{runs} 次运行");
    let note =
        if options.display.is_picture_alone { "" } else { results.headline.get(options.lang) };
    let player = figure.as_player(options.height.map_or(height, f64::from), note, &runs);
    player.ok_or_else(|| "this experiment has nothing to render".into())
}
