//! Records the run's animation as a GIF. Each message draws or encodes one frame, so the page stays
//! responsive.

use splitbrain_draw::figure::{Drawings, FigureKind, ReadTimeline};
use splitbrain_presentation::events::diagram::hideable::Hideable;
use splitbrain_render::display::DisplayOptions;
use splitbrain_render::options::Options;

use crate::features::sharing::file_name::file_stem;
use crate::features::sharing::import_export::playing;
use crate::state::model::Model;
use crate::state::msg::{Cmd, PIXEL_RATIO};
use crate::state::sharing::{FrameId, GifExport, GifMsg, GifRecording, StartGif};

/// The width in CSS pixels. At this one, nodes have room for all their state, and text is large on
/// a slide.
const WIDTH: u32 = 720;
/// The height in CSS pixels from which a timeline scrolls, so that it fits a slide.
const TIMELINE_HEIGHT_MAX: u32 = WIDTH;

pub fn update(model: &mut Model, msg: GifMsg, start: StartGif, drawings: Drawings) -> Vec<Cmd> {
    // Share may have closed while the encoder was downloaded or a frame was painted.
    if model.sharing.is_none() {
        model.gif = None;
        return Vec::new();
    }
    let next = match (msg, model.gif.take()) {
        (GifMsg::Cancelled, _) => return Vec::new(),
        (GifMsg::Asked { of }, _) => begin(model, of, start, drawings),
        (GifMsg::Painted { frame, pixels }, Some(GifExport::Recording(recording)))
            if frame == recording.awaited =>
        {
            add_frame(model, recording, pixels, drawings)
        }
        // A frame of a recording that was cancelled or replaced.
        (GifMsg::Painted { .. }, export) => {
            model.gif = export;
            return Vec::new();
        }
    };
    let (export, cmd) = next.unzip();
    model.gif = Some(export.unwrap_or(GifExport::Failed));
    Vec::from_iter(cmd)
}

fn begin(
    model: &Model,
    of: FigureKind,
    start: StartGif,
    drawings: Drawings,
) -> Option<(GifExport, Cmd)> {
    let options = options(model, of);
    let (frames, mut height) = playing(model, &options.display, |playing| {
        let whole = playing.saved(playing.image_moment(), &options, drawings);
        (playing.animation_frames(), whole.size.height as u32)
    })?;
    if of == FigureKind::Spacetime && model.runs.len() == 1 {
        height = height.min(TIMELINE_HEIGHT_MAX);
    }

    let pixels = |length: u32| u16::try_from(length * PIXEL_RATIO).ok();
    let encoder = start(pixels(WIDTH)?, pixels(height)?)?;
    let (awaited, generation) = (FrameId { of, index: 0 }, model.generation);
    let timelines = Vec::from_iter(model.runs.iter().map(|_| ReadTimeline::default()));
    let recording = GifRecording { awaited, frames, height, generation, timelines, encoder };
    paint_awaited(model, Box::new(recording), drawings)
}

/// Encodes the awaited frame, and then asks for the next one or saves the file.
fn add_frame(
    model: &Model,
    mut recording: Box<GifRecording>,
    pixels: Vec<u8>,
    drawings: Drawings,
) -> Option<(GifExport, Cmd)> {
    if recording.generation != model.generation {
        return None;
    }
    let (_, seconds) = recording.frames.get(recording.awaited.index)?;
    recording.encoder.add(pixels, *seconds)?;
    recording.awaited.index += 1;
    if recording.awaited.index < recording.frames.len() {
        return paint_awaited(model, recording, drawings);
    }

    let name = format!("{}-{}.gif", file_stem(model, model.run()?), recording.awaited.of.name());
    let bytes = recording.encoder.finish()?;
    Some((GifExport::Saved { bytes: bytes.len() }, Cmd::DownloadBytes { name, bytes }))
}

fn paint_awaited(
    model: &Model,
    recording: Box<GifRecording>,
    drawings: Drawings,
) -> Option<(GifExport, Cmd)> {
    let id = recording.awaited;
    let (frame, _) = recording.frames.get(id.index)?;
    let options = Options { height: Some(recording.height), ..options(model, id.of) };
    let svg = playing(model, &options.display, |playing| {
        // The side with the focus is drawn first.
        let mut saved = playing.saved(frame.at, &options, drawings);
        let timelines = recording.timelines.iter().cycle().skip(model.side);
        for (side, timeline) in saved.figure.sides.iter_mut().zip(timelines) {
            side.read_timeline = Some(timeline);
        }
        saved.still(frame)
    })??;
    Some((GifExport::Recording(recording), Cmd::PaintFrame { frame: id, svg }))
}

/// The options of a view's frames, in the page's theme and language.
fn options(model: &Model, of: FigureKind) -> Options {
    let view = match of {
        FigureKind::Spacetime => "spacetime",
        FigureKind::Cluster => "topology",
        FigureKind::Ring => "ring",
    };
    let (view, axis, lookup) = (view.to_string(), model.asked_axis(), model.ring.key.clone());
    Options {
        width: WIDTH,
        // Like paper, a GIF has no controls.
        is_for_paper: true,
        show: Hideable::ALL.into_iter().filter(|it| model.lanes.shown.contains(*it)).collect(),
        theme: model.settings.shown_theme(),
        lang: model.settings.lang,
        display: DisplayOptions { view, axis, lookup, ..DisplayOptions::default() },
        ..Options::default()
    }
}
