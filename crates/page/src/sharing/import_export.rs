//! Import and export: opening links, files and pictures; saving scenarios, pictures and traces.

use splitbrain_base::chunk::File;
use splitbrain_catalog::{self as catalog, Decoding};
use splitbrain_draw::figure::{Figure, FigureKind, WIDTH};
use splitbrain_import::trace::read::is_linked;
use splitbrain_import::{Detected, decode_text, detect, is_latin1};
use splitbrain_presentation::comparison;
use splitbrain_presentation::export::{self, Format};
use splitbrain_presentation::player::LocalizedText;
use splitbrain_scenario::address::payload_of;
use splitbrain_scenario::file;
use splitbrain_scenario::file::error::FileError;
use splitbrain_scenario::link;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_sim::time::Time;

use crate::code;
use crate::editor;
use crate::experiments::route::{EXPERIMENT, is_experiment};
use crate::figure::loaded_drawings;
use crate::imported_history;
use crate::imported_trace::open::FOREIGN_FILE;
use crate::imported_trace::{self, Replay};
use crate::model::Model;
use crate::msg::{Cmd, Msg};
use crate::notices::problems;
use crate::sharing::{Copied, ExportMsg};
use crate::story::writing::update::true_story;
use crate::update::fetch;
use crate::update::open::{fail, mode_of, open_fresh, open_sandbox};

/// The number of events that is exported at most: more than other tools draw, and quick to write.
const EXPORTED_EVENTS_MAX: u32 = 20_000;
const EVENTS_AT_ONCE: u32 = 10_000;

/// Opens a link that holds more than a name, or a file, once the chunks it needs have loaded.
pub fn open(model: &mut Model, msg: Msg) -> Vec<Cmd> {
    let is_guessed = |bytes: &[u8]| is_latin1(bytes) && decode_text(bytes).is_some();
    let guessed = match &msg {
        Msg::FileRead { name, bytes } => is_guessed(bytes).then_some(name),
        Msg::FilesRead { files } => files.iter().find(|it| is_guessed(&it.1)).map(|it| &it.0),
        _ => None,
    };
    let warning = guessed.map(|name| problems::read_as_latin1(name));
    let cmds = open_any(model, msg);
    if warning.is_some() && model.notices.problem.is_none() {
        model.notices.banner = warning;
    }
    cmds
}

fn open_any(model: &mut Model, msg: Msg) -> Vec<Cmd> {
    let file = match &msg {
        Msg::FileRead { name, bytes } => Some(detect(name, bytes)),
        _ => None,
    };
    if let Some(cmds) = imported_history::open::open(model, &msg, file.as_ref()) {
        return cmds;
    }
    if let Some(cmds) = imported_trace::open::open(model, &msg, file.as_ref()) {
        return cmds;
    }
    let opened = match (&msg, file) {
        (Msg::LinkArrived { payload }, _) => open_payload(model, payload),
        (Msg::LinkPasted { text }, _) => {
            open_payload(model, text).map(|cmds| show_address(model, cmds))
        }
        (_, Some(Detected::Link(text))) => {
            let pasted = Msg::LinkPasted { text: text.into_owned() };
            return code::route::update(model, pasted).unwrap_or_else(|msg| open(model, msg));
        }
        (_, Some(Detected::Script(text))) => {
            return editor::update::open(model, &text, &msg).unwrap_or_default();
        }
        (_, Some(Detected::Scenario(text))) => {
            open_scenario(model, &text).map(|cmds| show_address(model, cmds))
        }
        (_, Some(Detected::Picture)) => Ok(fail(model, problems::no_run_in_picture(), None, "")),
        (_, Some(Detected::Binary)) => {
            Ok(fail(model, problems::sentence(&FileError::NotAnObject.message()), None, ""))
        }
        // Files that can't be joined are opened one by one: here the first.
        (Msg::FilesRead { files }, _) => {
            let first = files.first().cloned();
            let first = first.map(|(name, bytes)| Msg::FileRead { name, bytes });
            return first.map_or_else(Vec::new, |first| open(model, first));
        }
        _ => return Vec::new(),
    };
    opened.unwrap_or_else(|NeedsChunk(file)| fetch(file, msg))
}

/// Opens a link to a scenario. Other messages come back for [`open`], whose readers of traces and
/// histories a figure of a run does without.
pub fn open_scenario_link(model: &mut Model, msg: Msg) -> Result<Vec<Cmd>, Msg> {
    let Msg::LinkArrived { payload } = &msg else { return Err(msg) };
    let is_other =
        imported_history::open::is_address(payload) || code::address::is_address(payload);
    if is_linked(payload) || is_other {
        return Err(msg);
    }
    Ok(open_payload(model, payload).unwrap_or_else(|NeedsChunk(file)| fetch(file, msg)))
}

/// A link or a file can be opened once this chunk has been loaded.
struct NeedsChunk(&'static File);

/// The chunk to load before a link can be opened.
pub fn chunk_needed_by(link: &str) -> Option<&'static File> {
    if is_linked(link) {
        return (!FOREIGN_FILE.is_here()).then_some(FOREIGN_FILE);
    }
    if let Some(protocol) = catalog::sandbox_protocol(&payload_of(link)) {
        return catalog::absent(protocol);
    }
    match catalog::decode_link(link) {
        Ok(Decoding::NeedsChunk(file)) => Some(file),
        Ok(Decoding::Done(_)) | Err(_) => None,
    }
}

fn open_payload(model: &mut Model, payload: &str) -> Result<Vec<Cmd>, NeedsChunk> {
    if is_experiment(payload) {
        let experiments = EXPERIMENT.get().ok_or(NeedsChunk(EXPERIMENT.file))?;
        return (experiments.open)(model, payload).map_err(NeedsChunk);
    }
    if let Some(protocol) = catalog::sandbox_protocol(&payload_of(payload)) {
        if let Some(file) = catalog::absent(protocol) {
            return Err(NeedsChunk(file));
        }
        if let Some(scenario) = catalog::sandbox(protocol) {
            return Ok(open_sandbox(model, scenario));
        }
    }
    Ok(match catalog::decode_link(payload) {
        Ok(Decoding::Done(decoded)) => {
            let is_named = decoded.scenario.base == Some(payload_of(payload).as_str());
            let mut known =
                model.story.shown_as.iter().filter(|(known, _)| *known == decoded.scenario);
            let before = known.next().map(|(_, mode)| *mode);
            let mode = mode_of(model, &decoded.scenario, is_named);
            model.story.mode = before.unwrap_or(mode);
            open_fresh(model, decoded.scenario, decoded.provenance)
        }
        Ok(Decoding::NeedsChunk(file)) => return Err(NeedsChunk(file)),
        Err(error) => fail(model, problems::sentence(&error.message()), error.arrived(), payload),
    })
}

fn open_scenario(model: &mut Model, text: &str) -> Result<Vec<Cmd>, NeedsChunk> {
    Ok(match catalog::decode_file(text) {
        Ok(Decoding::Done(decoded)) => {
            model.story.mode = mode_of(model, &decoded.scenario, true);
            let cmds = open_fresh(model, decoded.scenario, decoded.provenance);
            editor::update::show_whole(model);
            cmds
        }
        Ok(Decoding::NeedsChunk(file)) => return Err(NeedsChunk(file)),
        Err(error) => fail(model, problems::sentence(&error.message()), None, ""),
    })
}

/// The address bar follows what was opened, if it was.
fn show_address(model: &Model, mut cmds: Vec<Cmd>) -> Vec<Cmd> {
    if model.notices.problem.is_none() {
        cmds.push(Cmd::ShowLink);
    }
    cmds
}

/// The payload of the link to the present scenario; it vouches for the trace hash once that is
/// known.
pub fn current_link(model: &Model) -> Result<String, LocalizedText> {
    if let Some(experiment) = model.experiment() {
        return Ok(experiment.link.clone());
    }
    if let Some(test) = code::route::of_open_test(model) {
        return (test.link)(model);
    }
    if let Some(opened) = &model.imported_trace {
        return imported_trace::open::payload(opened);
    }
    let whole = model.run().and_then(|run| run.whole.as_ref());
    let Some(whole) = whole else { return Ok(String::new()) };
    let whole = &as_told(model, whole);
    link::encode(whole, model.known_hash(), &catalog::protocols())
        .map_err(|error| problems::sentence(&error.message()))
}

/// The scenario without notes that tell of another run.
fn as_told(model: &Model, whole: &ValidScenario) -> ValidScenario {
    let story = model.run().and_then(|run| true_story(model, run));
    let Some(story) = story else { return whole.clone() };
    let scenario = Scenario { story, ..whole.to_scenario() };
    catalog::validate(scenario).unwrap_or_else(|_| whole.clone())
}

pub fn update(model: &mut Model, msg: ExportMsg) -> Vec<Cmd> {
    match msg {
        ExportMsg::SaveAsked => save(model),
        ExportMsg::ExportAsked { format } => export(model, format),
        ExportMsg::DiagramCopied => copy_diagram(model),
        ExportMsg::PictureAsked { of, png } => picture(model, of, png),
    }
}

fn file_name(scenario: &Scenario, extension: &str) -> String {
    format!("{}.{extension}", scenario.base.unwrap_or(scenario.protocol))
}

fn save(model: &mut Model) -> Vec<Cmd> {
    if let Some(opened) = &model.imported_trace {
        return imported_trace::open::save(opened);
    }
    let whole = model.run().and_then(|run| run.whole.clone());
    let Some(whole) = whole else { return Vec::new() };
    let whole = as_told(model, &whole);
    if let Some(text) = editor::update::file(model) {
        return vec![Cmd::Download { name: file_name(&whole, "sb"), text }];
    }
    match file::to_json(&whole, model.known_hash(), &catalog::protocols()) {
        Ok(text) => vec![Cmd::Download { name: file_name(&whole, "json"), text }],
        Err(error) => fail(model, problems::sentence(&error.message()), None, ""),
    }
}

/// Exports the simulated part of the run.
fn export(model: &mut Model, format: Format) -> Vec<Cmd> {
    if format == Format::Itf
        && let Err(file) = catalog::know_types()
    {
        return fetch(file, Msg::Export(ExportMsg::ExportAsked { format }));
    }
    let Some(run) = model.run() else { return Vec::new() };
    let name = file_name(&run.scenario, format.extension());
    let text = format.write(&**run.player.borrow(), 0..EXPORTED_EVENTS_MAX);
    model.notices.banner = format.warning(&text);
    vec![Cmd::Download { name, text }]
}

/// Copies the part of the run that the space-time diagram shows, for Mermaid.
fn copy_diagram(model: &mut Model) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let player = run.player.borrow();
    let (from, to) = run.in_view.get();
    let mut part = export::part(&**player, from, to);
    part.end = part.end.min(part.start.saturating_add(EXPORTED_EVENTS_MAX));
    let text = Format::Mermaid.write(&**player, part);
    drop(player);
    model.notices.banner = Format::Mermaid.warning(&text);
    vec![Cmd::Copy { text, what: Copied::Diagram }]
}

/// Saves the picture at the playhead, in the page's theme and language.
fn picture(model: &mut Model, of: FigureKind, png: bool) -> Vec<Cmd> {
    let payload = match current_link(model) {
        Ok(payload) => payload,
        // A trace that no link holds can be drawn all the same.
        Err(_) if model.is_imported() => String::new(),
        Err(why) => return fail(model, why, None, ""),
    };
    let Some(run) = model.run() else { return Vec::new() };
    let title = run.scenario.story.title.get(model.settings.lang);
    let player = run.player.borrow();
    let figure = Figure {
        of,
        player: &**player,
        at: run.playhead,
        from: Time::ZERO,
        shown: model.lanes.shown,
        grid: model.grid_choice(run),
        width: WIDTH,
        lang: model.settings.lang,
        theme: model.settings.shown_theme(),
        title: if title.is_empty() {
            player.cluster().protocol.get(model.settings.lang)
        } else {
            title
        },
        payload: &payload,
    };
    let Some(svg) = figure.svg_with(loaded_drawings()) else { return Vec::new() };
    let name = |extension| {
        let whole = file_name(&run.scenario, extension);
        whole.replace(&format!(".{extension}"), &format!("-{}.{extension}", of.name()))
    };
    if png {
        return vec![Cmd::DownloadPixels { name: name("png"), svg, payload }];
    }
    vec![Cmd::Download { name: name("svg"), text: svg }]
}

/// The scenario of a link alone, or why there is none.
pub fn scenario(link: &str) -> Result<ValidScenario, String> {
    let decoded = link::decode(link, &catalog::protocols());
    decoded.map(|decoded| decoded.scenario).map_err(|error| error.to_string())
}

pub fn link_to(scenario: &Scenario) -> Option<String> {
    let scenario = catalog::validate(scenario.clone()).ok()?;
    link::encode(&scenario, None, &catalog::protocols()).ok()
}

/// A link's whole run, shown nowhere: its trace hash, and its events as text.
pub fn run(link: &str) -> Result<Replay, String> {
    if is_linked(link) {
        return imported_trace::open::run(link);
    }
    if code::address::is_test(link) {
        return Err("this is the test of a real program; open it with load()".into());
    }
    let decoded = link::decode(link, &catalog::protocols()).map_err(|error| error.to_string())?;
    let mut sides = catalog::open_sides(&decoded.scenario).map_err(|error| error.to_string())?;
    for side in &mut sides {
        while !side.player.advance(EVENTS_AT_ONCE).finished {}
    }
    Ok((format!("{:016x}", comparison::trace_hash(&sides)), comparison::timeline(&sides)))
}
