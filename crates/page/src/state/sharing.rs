//! Messages that save or copy a run, and the GIF that is being recorded.

use splitbrain_draw::figure::FigureKind;
use splitbrain_draw::figure::player::Frame;
use splitbrain_presentation::export::Format;

/// What was copied last, so that its button can confirm it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Copied {
    Link,
    /// The answer, as a quotation.
    Answer,
    Embed,
    /// The Markdown block of a text scenario.
    Block,
    Readme,
    /// The operations of a proof as a history of their own, or the command that repeats a test.
    Test,
    /// A sequence diagram.
    Diagram,
}

/// Requests to save or copy the run in some format.
#[derive(Clone, Debug, PartialEq)]
pub enum ExportMsg {
    SaveAsked,
    ExportAsked {
        format: Format,
    },
    /// Copies the part that the space-time diagram shows, as a sequence diagram.
    DiagramCopied,
    /// Copies the run's present link to the page at `address`. A tap on Copy also saves the field
    /// that it leaves, after which the link that is shown is outdated.
    LinkCopied {
        address: String,
    },
    /// The same for the answer as a quotation.
    QuotationCopied,
    PictureAsked {
        of: FigureKind,
        png: bool,
    },
    /// Saves the player as an SVG that plays by itself.
    AnimationAsked {
        theme: ReadmeTheme,
    },
    Gif(GifMsg),
}

/// The theme of one of a README's two images.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadmeTheme {
    Light,
    Dark,
}

#[derive(Clone, Debug, PartialEq)]
pub enum GifMsg {
    Asked {
        of: FigureKind,
    },
    /// The browser has painted a frame. Its RGBA `pixels` are empty if that has failed.
    Painted {
        frame: FrameId,
        pixels: Vec<u8>,
    },
    Cancelled,
}

/// A frame of one of a run's animations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FrameId {
    pub of: FigureKind,
    pub index: usize,
}

/// The GIF that was asked for in the open Share dialog.
pub enum GifExport {
    Recording(Box<GifRecording>),
    Saved { bytes: usize },
    Failed,
}

pub struct GifRecording {
    /// The frame that the browser is painting.
    pub awaited: FrameId,
    /// All frames, with the seconds for which each stays.
    pub frames: Vec<(Frame, f64)>,
    /// In CSS pixels.
    pub height: u32,
    /// The model's generation of the run that is recorded.
    pub generation: u32,
    pub encoder: Box<dyn GifEncoder>,
}

/// A GIF file that is being written. It is a trait so that the encoder stays in its chunk.
pub trait GifEncoder {
    /// Appends a frame of RGBA pixels. `None` if it doesn't have the file's size.
    fn add(&mut self, pixels: Vec<u8>, seconds: f64) -> Option<()>;
    fn finish(self: Box<Self>) -> Option<Vec<u8>>;
}

/// Starts a GIF of a width and a height in pixels.
pub type StartGif = fn(u16, u16) -> Option<Box<dyn GifEncoder>>;
