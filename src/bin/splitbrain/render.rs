//! The command `render`: draws a moment of a run, or the plot of an experiment, as an SVG image.

use std::io::Write;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};

use clap::builder::{PossibleValuesParser, RangedI64ValueParser};
use clap::{Args, value_parser};
use splitbrain::experiment::statistics::Statistic;
use splitbrain::lang::Lang;
use splitbrain::presentation::events::diagram::hideable::Hideable;
use splitbrain::sim::time::Time;
use splitbrain_draw::figure::{THEMES, WIDTH};
use splitbrain_mermaid::DiagramPlayer;
use splitbrain_render::display::DisplayOptions;
use splitbrain_render::options::{HEIGHTS, LANGS, Options, View, WIDTHS, lang_tag, parse_time};
use splitbrain_render::picture::{Picture, Subject};
use splitbrain_render::run::Run;
use splitbrain_renderer::plot::{self, Plot, VIEWS, parse_statistic};
use splitbrain_renderer::trace::{Purpose, Trace};
use splitbrain_timeline::axis::Axis;

use crate::choice::one_of;
use crate::error::{CliError, invalid};
use crate::input::{self, Input};
use crate::output::{is_stdout, warn};
use crate::progress::Progress;
use crate::protected;
use crate::simulation::{Simulation, Snapshots};
use crate::sweep::{self, threads};
use crate::trace;
use crate::trace_args::TraceArgs;

/// The value of `--theme` that draws the two images of a figure.
const BOTH: &str = "both";

/// The extensions of picture formats that `render` can't write.
const OTHER_FORMATS: [&str; 13] = [
    "png", "apng", "jpg", "jpeg", "gif", "webp", "avif", "bmp", "tif", "tiff", "pdf", "eps", "mp4",
];

const EXAMPLES: &str = "\
Examples:
  splitbrain render raft.overwrite --view player --theme both -o figure8.svg
  splitbrain render paxos.crash --animate -o playing.svg
  splitbrain render paxos.crash --view cluster --at 110 -o crash.svg
  splitbrain render paxos.crash --from 100 --to 150 --width 1200 -o part.svg
  splitbrain render raft.even --axis time --show heartbeats,prevotes -o all.svg
  splitbrain render 'raft?q=none&runs=200&vary=spread-20-150' --view cdf -o cdf.svg";

/// Draw a run, or the plot of an experiment, as an SVG image
///
/// The image matches the page. That of a scenario embeds its link without comments, so it can be
/// reopened; that of a trace holds only what it shows. The view player is what an embedded figure
/// shows: the nodes with their state, its summary, and the note. Of a side-by-side comparison, the
/// other views draw the first run.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct RenderArgs {
    #[arg(help = input::HELP)]
    scenario: String,
    /// What to draw [default: ring if the run has one, cluster with the stored bits for disks,
    /// otherwise spacetime; for an experiment, the page's first plot]
    #[arg(long, value_parser = one_of(VIEWS, View::name))]
    view: Option<View>,
    /// Draw the player as an SVG that plays by itself, also in an img element
    #[arg(long)]
    animate: bool,
    /// What an experiment's line plot or heat map shows: mean, median, min, max, or a quantile such
    /// as p99
    #[arg(long, value_parser = parse_statistic)]
    statistic: Option<Statistic>,
    /// The time to draw: 400 (milliseconds), 1500us, 20ms or 3s [default: the link's t, otherwise
    /// the end, or for the player the key moment]
    #[arg(long, visible_alias = "to", value_name = "TIME", value_parser = parse_time)]
    at: Option<Time>,
    /// Where the timeline starts
    #[arg(long, value_name = "TIME", value_parser = parse_time, default_value = "0")]
    from: Time,
    /// How the timeline is drawn: as the rows of a sequence diagram, or in proportion to
    /// time [default: the link's axis, otherwise rows unless there are too many]
    #[arg(long, value_parser = one_of(Axis::ALL, Axis::key))]
    axis: Option<Axis>,
    /// Items to show that the timeline hides by default, separated by commas
    #[arg(long, value_name = "PARTS", value_delimiter = ',')]
    #[arg(value_parser = one_of(Hideable::ALL, Hideable::key))]
    show: Vec<Hideable>,
    /// The width of the image
    #[arg(long, value_name = "PIXELS", default_value_t = WIDTH as u32)]
    #[arg(value_parser = pixels(WIDTHS))]
    width: u32,
    /// The height of the player [default: what suits its width]
    #[arg(long, value_name = "PIXELS", value_parser = pixels(HEIGHTS))]
    height: Option<u32>,
    /// The color theme; both writes FILE.svg and FILE-dark.svg, for use as a figure's images
    #[arg(long, default_value = THEMES[0])]
    #[arg(value_parser = PossibleValuesParser::new(THEMES.into_iter().chain([BOTH])))]
    theme: String,
    /// The language of the labels
    #[arg(long, default_value = "en", value_parser = one_of(LANGS, lang_tag))]
    lang: Lang,
    /// Write the SVG to this file; - is standard output, the default
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
    #[command(flatten)]
    trace: TraceArgs,
}

fn pixels(range: RangeInclusive<u32>) -> RangedI64ValueParser<u32> {
    value_parser!(u32).range(i64::from(*range.start())..=i64::from(*range.end()))
}

/// A theme, and the file for its picture; `None` is standard output.
type Target = (&'static str, Option<PathBuf>);

pub fn render(args: &RenderArgs, out: &mut impl Write) -> Result<(), CliError> {
    let RenderArgs { view, animate, statistic, at, from, width, height, lang, .. } = *args;
    let display = DisplayOptions::of_link(&args.scenario);
    let options = Options {
        view,
        animate,
        statistic: statistic.map(Statistic::key),
        at,
        from,
        show: args.show.clone(),
        width,
        height,
        is_for_paper: false,
        caution: None,
        theme: THEMES[0],
        lang,
        display: DisplayOptions { axis: args.axis.or(display.axis), ..display },
    };

    options.check().map_err(invalid)?;
    let targets = targets(args)?;

    let input = if options.is_plot() {
        Input::Experiment(sweep::input::read(&args.scenario, None)?)
    } else {
        args.trace.read(&args.scenario)?
    };
    // Neither picture is written if one can't be.
    targets.iter().filter_map(|(_, file)| file.as_deref()).try_for_each(protected::check)?;
    let (subject, mut warnings) = subject(input, &options)?;

    for (theme, file) in targets {
        let Picture { svg, warning, .. } =
            subject.draw(&Options { theme, ..options.clone() }).map_err(invalid)?;
        warnings.extend(warning.filter(|warning| !warnings.contains(warning)));
        match file {
            Some(file) => protected::write(&file, svg)?,
            None => out.write_all(svg.as_bytes())?,
        }
    }

    warnings.into_iter().try_for_each(|warning| warn(Some(warning), out))
}

fn targets(args: &RenderArgs) -> Result<Vec<Target>, CliError> {
    let extension = args.output.as_deref().and_then(Path::extension).unwrap_or_default();
    if let Some(format) = OTHER_FORMATS.iter().find(|it| extension.eq_ignore_ascii_case(it)) {
        let format = format.to_uppercase();
        let advice = match format.as_str() {
            "GIF" | "APNG" | "MP4" => {
                "for an animation, use --animate, or open the run with `splitbrain open` and \
                 click Share > Image > GIF"
            }
            _ => "name a .svg file and convert it, or save a PNG with Share in the page",
        };
        return Err(invalid(format!("render writes only SVG, not {format}; {advice}")));
    }
    if let Some(theme) = THEMES.into_iter().find(|theme| *theme == args.theme) {
        return Ok(vec![(theme, args.output.clone().filter(|path| !is_stdout(path)))]);
    }
    let stem = args.output.as_deref().and_then(Path::to_str).and_then(|it| it.strip_suffix(".svg"));
    let stem =
        stem.ok_or_else(|| invalid("--theme both needs -o with a file name that ends in .svg"))?;
    Ok(vec![("light", args.output.clone()), ("dark", Some(format!("{stem}-dark.svg").into()))])
}

/// Simulates or reads an input, and returns it with its warnings.
pub fn subject(
    input: Input,
    options: &Options,
) -> Result<(Box<dyn Subject>, Vec<String>), CliError> {
    Ok(match input {
        Input::Scenario(decoded) => {
            let Simulation { scenario, sides, warning, .. } =
                Simulation::run(*decoded, None, Snapshots::Many)?;
            (Box::new(Run::new(scenario, sides).map_err(invalid)?), Vec::from_iter(warning))
        }
        Input::Trace(linked) => {
            let trace = Trace {
                player: trace::read_for(&linked, Purpose::Drawing)?,
                name: linked.link.source.name,
            };
            (Box::new(trace), Vec::new())
        }
        Input::Diagram(parsed, _) => (Box::new(DiagramPlayer::new(*parsed)), Vec::new()),
        Input::Experiment(experiment) => {
            // Before the runs, which may take long.
            plot::choose(&experiment, options).map_err(invalid)?;
            let work = (&experiment, &plot::measures(&experiment)[..]);
            let table = threads::table(work, threads::all_cores(), &Progress::start("Running"))?;
            let results = plot::Results::new(&experiment, &table);
            let warnings = results.notes.clone();
            (Box::new(Plot { experiment, results }), warnings)
        }
    })
}
