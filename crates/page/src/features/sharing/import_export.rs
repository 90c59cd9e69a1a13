//! Import and export: opening the links and files of scenarios; saving runs and pictures.

use splitbrain_base::chunk::Chunk;
use splitbrain_catalog::{self as catalog, Decoding};
use splitbrain_draw::figure::{Drawings, FigureKind};
use splitbrain_narration::story::resting_time;
use splitbrain_presentation::comparison;
use splitbrain_presentation::events::diagram::hideable::Hideable;
use splitbrain_presentation::export::Format;
use splitbrain_presentation::player::LocalizedText;
use splitbrain_render::display::DisplayOptions;
use splitbrain_render::options::{Options, View};
use splitbrain_render::picture::Picture;
use splitbrain_render::player::{Playing, Side};
use splitbrain_render::still::Still;
use splitbrain_scenario::address::payload_of;
use splitbrain_scenario::link::comments::without_comments;
use splitbrain_scenario::link::error::LinkErrorKind;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::text::{payload_with_text, script_file};
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_scenario::{file, link, names, typed};
use splitbrain_sim::time::Time;

use crate::features::editor;
use crate::features::edits::run_length;
use crate::features::notices::problems;
use crate::features::open::{choose_pace, fail, open_fresh, open_sandbox};
use crate::features::panels::header::title;
use crate::features::sharing::arrival::{has_senders_story, keep_text};
use crate::features::sharing::exports;
use crate::features::sharing::file_name::{file_stem, readme_image};
use crate::features::sharing::gif_recording;
use crate::features::sharing::quotation::quotation;
use crate::features::sharing::strings as words;
use crate::features::sharing::{address, preview};
use crate::features::story::answer;
use crate::features::story::writing::update::true_story;
use crate::state::model::Model;
use crate::state::msg::{Cmd, Outcome};
use crate::state::sharing::{Copied, ExportMsg, ReadmeTheme, StartGif};
use crate::tool::toolbox::Replay;

const EVENTS_AT_ONCE: u32 = 10_000;
/// The width in px of a README's image, whose labels stay legible when a phone scales it down.
const README_WIDTH: u32 = 400;

/// Returns the payload of the link to what is open.
pub type WriteLink = fn(&Model) -> Result<String, LocalizedText>;

/// Opens the link of a run. Only one that `is_followed`, as the page's address, opens at its
/// answer.
pub fn open_link(model: &mut Model, payload: &str, is_followed: bool) -> Outcome {
    if let Some(scenario) = catalog::sandboxes::sandbox_named(&payload_of(payload))? {
        return Ok(open_sandbox(model, scenario));
    }
    Ok(match catalog::decode_link(payload) {
        Ok(Decoding::Done(decoded)) => {
            let name = names::unabbreviated(&payload_of(payload));
            let is_named = decoded.scenario.base == Some(name.as_str());
            choose_pace(model, has_story(&decoded.scenario, is_named));
            let may_be_answered = is_followed && payload_of(payload).contains('?');
            let stage = answer::opens_at_answer(model, &decoded.scenario);
            let cmds = open_fresh(model, decoded.scenario, decoded.provenance);
            run_length::reach_inputs(model, typed::link_fixes_length(payload));
            if let Some(stage) = stage
                && may_be_answered
            {
                answer::open_at_answer(model, stage);
            }
            if let Some(link) = payload_with_text(payload) {
                keep_text(model, link);
            }
            cmds
        }
        Ok(Decoding::NeedsChunk(file)) => return Err(file),
        Err(error) => {
            let text = problems::sentence(&error.message());
            let cmds = fail(model, text, error.arrived(), payload);

            // A user who types a name into the address probably wants that topic.
            let is_name = error.kind == LinkErrorKind::UnknownScenario && !payload.contains('?');
            let has_search = !model.is_figure();
            if is_name
                && has_search
                && let Some(problem) = &mut model.notices.problem
            {
                problem.query = Some(error.text.replace(['.', '-', '_'], " "));
            }
            cmds
        }
    })
}

/// Whether a scenario opens as a story. One of the gallery does only if it `is_unedited`.
fn has_story(scenario: &Scenario, is_unedited: bool) -> bool {
    is_unedited && scenario.story.directs() || has_senders_story(scenario)
}

pub fn open_file(model: &mut Model, text: &str) -> Outcome {
    Ok(match catalog::decode_file(text) {
        Ok(Decoding::Done(decoded)) => {
            choose_pace(model, has_story(&decoded.scenario, true));
            let cmds = open_fresh(model, decoded.scenario, decoded.provenance);
            run_length::reach_inputs(model, typed::file_fixes_length(text));
            editor::update::show_whole(model);
            cmds
        }
        Ok(Decoding::NeedsChunk(file)) => return Err(file),
        Err(error) => fail(model, problems::sentence(&error.message()), None, ""),
    })
}

/// Returns the payload of the link to the current scenario. It includes the trace hash once that is
/// known.
pub fn scenario_link(model: &Model) -> Result<String, LocalizedText> {
    let whole = model.run().and_then(|run| run.whole.as_ref());
    if let Some(text) = model.text.current().filter(|text| !text.link.is_empty()) {
        return Ok(text.link.clone());
    }
    if model.is_diagram() {
        return Err(words::DIAGRAM_WITHOUT_LINK.into());
    }
    let Some(whole) = whole else { return Ok(String::new()) };
    let whole = &without_stale_notes(model, whole);
    link::encode(whole, model.known_hash(), &catalog::protocols())
        .map_err(|error| problems::sentence(&error.message()))
}

/// Returns the scenario without user-written notes whose events no longer happen.
fn without_stale_notes(model: &Model, whole: &ValidScenario) -> ValidScenario {
    let story = model.run().and_then(|run| true_story(model, run));
    let Some(story) = story else { return whole.clone() };
    let scenario = Scenario { story, ..whole.to_scenario() };
    catalog::validate(scenario).unwrap_or_else(|_| whole.clone())
}

pub fn update(
    model: &mut Model,
    msg: ExportMsg,
    link: WriteLink,
    gif: &Chunk<StartGif>,
    drawings: Drawings,
) -> Outcome {
    if msg == (ExportMsg::ExportAsked { format: Format::Itf }) {
        catalog::know_types()?;
    }
    Ok(match msg {
        ExportMsg::SaveAsked => save(model),
        ExportMsg::ExportAsked { format } => exports::download(model, format),
        ExportMsg::DiagramCopied => exports::copy_diagram(model),
        ExportMsg::LinkCopied { site } => {
            copy(link(model).ok().map(|payload| address::of_link(model, &site, &payload)))
        }
        ExportMsg::QuotationCopied { site } => copy(
            link(model)
                .ok()
                .and_then(|payload| quotation(model, &address::of_link(model, &site, &payload))),
        ),
        ExportMsg::PreviewDue => preview::follow(model),
        ExportMsg::PictureAsked { of, png } => picture(model, of, png, drawings),
        ExportMsg::AnimationAsked { theme } => animation(model, theme, drawings),
        ExportMsg::Gif(msg) => {
            gif_recording::update(model, msg, *gif.get().ok_or(gif.file)?, drawings)
        }
    })
}

fn copy(text: Option<String>) -> Vec<Cmd> {
    Vec::from_iter(text.map(|text| Cmd::Copy { what: Copied::text(&text), text }))
}

fn save(model: &mut Model) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    if model.is_diagram()
        && let Some(last) = &model.text.last
    {
        let text = model.text.typed.clone().unwrap_or_else(|| last.text.clone());
        return vec![Cmd::Download { name: format!("{}.mmd", file_stem(model, run)), text }];
    }
    let Some(whole) = &run.whole else { return Vec::new() };
    let (whole, stem) = (without_stale_notes(model, whole), file_stem(model, run));
    let last = model.text.current().map(|last| last.text.clone());
    if let Some(text) = model.text.typed.clone().or(last)
        && model.is_writing_text()
    {
        let script = script_file(&text).zip(model.run().and_then(|run| run.script()?.source()));
        let script = script.map(|(name, (_, text))| (name.to_string(), text.to_string()));
        let files = [(format!("{stem}.scenario"), text)].into_iter().chain(script);
        return files.map(|(name, text)| Cmd::Download { name, text }).collect();
    }
    if let Some(text) = editor::update::file(model) {
        return vec![Cmd::Download { name: format!("{stem}.sb"), text }];
    }
    match file::to_json(&whole, model.known_hash(), &catalog::protocols()) {
        Ok(text) => vec![Cmd::Download { name: format!("{stem}.json"), text }],
        Err(error) => fail(model, problems::sentence(&error.message()), None, ""),
    }
}

/// Returns the link payload to embed in a saved picture. It is empty for a trace or a test, whose
/// link holds much that the picture doesn't show.
fn payload_in_picture(model: &Model) -> Result<String, LocalizedText> {
    if model.is_imported() {
        let of_diagram = model.run().and_then(|run| Some(run.player.borrow().written()?.payload()));
        return Ok(of_diagram.unwrap_or_default());
    }
    scenario_link(model).map(|link| without_comments(&link))
}

/// Calls `with` on the open runs and their notes. `None` if no run is open.
pub fn playing<T>(
    model: &Model,
    display: &DisplayOptions,
    with: impl FnOnce(&Playing) -> T,
) -> Option<T> {
    let (run, lang) = (model.run()?, model.settings.lang);
    // The notes are those of the side with the focus, which therefore comes first.
    let mut runs: Vec<_> = model.runs.iter().map(|run| (run, run.player.borrow())).collect();
    runs.rotate_left(model.side);
    let sides = runs.iter().map(|(run, player)| Side {
        player: &***player,
        scenario: run.whole.is_some().then_some(&*run.scenario),
    });
    Some(with(&Playing {
        sides: sides.collect(),
        narration: &model.telling.told.narration,
        answer: model.telling.answer().map(AsRef::as_ref),
        summary: &run.named_summary(&run.scenario.story, lang),
        end: run.simulated,
        lang,
        display,
    }))
}

/// Saves the run with all its notes as an animated SVG for a README, in the page's language.
fn animation(model: &mut Model, theme: ReadmeTheme, drawings: Drawings) -> Vec<Cmd> {
    let payload = match payload_in_picture(model) {
        Ok(payload) => payload,
        Err(why) => return fail(model, why, None, ""),
    };
    let Some(run) = model.run() else { return Vec::new() };
    let options = Options {
        animate: true,
        width: README_WIDTH,
        theme: if theme == ReadmeTheme::Dark { "dark" } else { "light" },
        lang: model.settings.lang,
        display: DisplayOptions { lookup: model.ring.key.clone(), ..DisplayOptions::default() },
        ..Options::default()
    };
    let picture = playing(model, &options.display, |playing| {
        playing.draw(None, &options, (&title(model, run), &payload), drawings)
    });
    let name = readme_image(&file_stem(model, run), theme);
    Vec::from_iter(picture.flatten().map(|picture| Cmd::Download { name, text: picture.svg }))
}

/// Saves the image that `render` draws, in the page's theme and language. Nodes are shown at the
/// playhead, once that has moved.
fn picture(model: &mut Model, of: FigureKind, png: bool, drawings: Drawings) -> Vec<Cmd> {
    let payload = match payload_in_picture(model) {
        Ok(payload) => payload,
        Err(why) => return fail(model, why, None, ""),
    };
    let Some(run) = model.run() else { return Vec::new() };

    let (lang, scenario) = (model.settings.lang, run.edited());
    let runs =
        if of == FigureKind::Spacetime { &model.runs[..] } else { std::slice::from_ref(run) };
    let players: Vec<_> = runs.iter().map(|run| run.player.borrow()).collect();
    let sides = runs.iter().zip(&players).map(|(run, player)| Side {
        player: &***player,
        scenario: run.whole.is_some().then_some(&*run.scenario),
    });

    let is_asked = of != FigureKind::Spacetime && run.playhead.time > Time::ZERO;
    let told = &model.telling.told;
    let end = resting_time(scenario, &told.narration, told.has_ending_note).min(run.simulated);
    let still = Still {
        sides: &Vec::from_iter(sides),
        told: scenario.story.directs().then_some((scenario, &told.narration)),
        answer: model.telling.answer().map(AsRef::as_ref),
        title: match scenario.story.title.get(lang) {
            "" => run.cluster.protocol.get(lang),
            title => title,
        },
        payload: &payload,
        from: Time::ZERO,
        at: if is_asked { run.playhead } else { runs[0].moment(end) },
        is_asked,
        grid: model.grid_choice(run),
    };

    let options = Options {
        view: Some(View::Run(of)),
        show: Hideable::ALL.into_iter().filter(|it| model.lanes.shown.contains(*it)).collect(),
        theme: model.settings.shown_theme(),
        lang,
        display: DisplayOptions {
            axis: model.asked_axis(),
            lookup: model.ring.key.clone(),
            ..DisplayOptions::default()
        },
        ..Options::default()
    };
    let Some(Picture { svg, .. }) = still.draw(&options, drawings) else { return Vec::new() };

    let name = |extension| format!("{}-{}.{extension}", file_stem(model, run), of.name());
    if png {
        return vec![Cmd::DownloadPixels { name: name("png"), svg, payload }];
    }
    vec![Cmd::Download { name: name("svg"), text: svg }]
}

/// Decodes the scenario of a link, or returns the error message.
pub fn scenario(link: &str) -> Result<ValidScenario, String> {
    let decoded = link::decode(link, &catalog::protocols());
    decoded.map(|decoded| decoded.scenario).map_err(|error| error.to_string())
}

pub fn link_to(scenario: &Scenario) -> Option<String> {
    let scenario = catalog::validate(scenario.clone().unnamed()).ok()?;
    link::encode(&scenario, None, &catalog::protocols()).ok()
}

/// Simulates a link's whole run without showing it, and returns its trace hash and its timeline as
/// text.
pub fn run(link: &str) -> Result<Replay, String> {
    let mut scenario = scenario(link)?;
    if !typed::link_fixes_length(link) {
        scenario = catalog::growth::grown_to_inputs(scenario).map_err(|it| it.to_string())?;
    }
    let mut sides = catalog::open_sides(&scenario).map_err(|error| error.to_string())?;
    for side in &mut sides {
        while !side.player.advance(EVENTS_AT_ONCE).finished {}
    }
    Ok((format!("{:016x}", comparison::trace_hash(&sides)), comparison::timeline(&sides)))
}
