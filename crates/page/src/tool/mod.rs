//! How a tool plugs into the page, which names none. The page's binary [registers](register) a
//! [`Toolbox`](toolbox::Toolbox), and without one the page is the visualizer alone.

pub mod checker;
pub mod toolbox;

use splitbrain_base::chunk::File;
use splitbrain_base::lang::LocalizedText;
use splitbrain_scenario::json::Json;
use yew::Html;

pub use self::toolbox::register;
use crate::state::imported_file::ImportedFile;
use crate::state::model::Model;
use crate::state::msg::{Msg, Outcome};
use crate::state::panels::Tab;
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::platform::Platform;

/// The height in CSS pixels of a figure that shows a whole page.
pub const PAGE_HEIGHT: u32 = 760;

/// A tool. It keeps its state in [`Model::tool_states`], and its
/// [`ToolInfo`](crate::state::tools::ToolInfo) says what it permits.
///
/// It either shows a screen of its own ([`Model::show_screen`]), or a run that has no scenario.
pub trait Tool: Sync {
    /// Whether it opens this link. The page asks before the tool's chunk has loaded.
    fn opens_link(link: &str) -> bool
    where
        Self: Sized;

    /// The same for files that are opened together. The error is a chunk that the answer needs.
    fn opens_files(_: &Model, _: &[InputFile]) -> Result<bool, &'static File>
    where
        Self: Sized,
    {
        Ok(false)
    }

    fn open(&self, model: &mut Model, input: Input) -> Outcome;

    /// Applies one of its own messages. While it is shown, it gets all others first too, and `None`
    /// leaves one to the page.
    fn update(&self, model: &mut Model, msg: &Msg) -> Option<Outcome>;

    /// Draws a part of the page; `None` if it has no such part.
    fn view(&self, part: Part, ui: &UiContext, model: &Model) -> Option<Html>;

    /// The payload of the link to what it shows, or why no link can hold that. Without one, its
    /// screen has its id.
    fn link(&self, _: &Model) -> Option<Result<String, LocalizedText>> {
        None
    }

    fn status(&self, _: &Model) -> Status {
        Status::default()
    }

    /// The open file, which the tab keeps for Back and a reload.
    fn file(&self, _: &Model) -> Option<ImportedFile> {
        None
    }

    /// Opens what [`file`](Tool::file) has returned; `None` if it is damaged.
    fn reopen(&self, _: &mut Model, _: ImportedFile) -> Option<Outcome> {
        None
    }

    /// Reads or writes the browser's storage after a change, and returns a message that is due.
    fn follow(&self, _: &mut Model, _: &dyn Platform) -> Option<Msg> {
        None
    }

    /// Works before each frame while `has_time` holds, and returns whether it has finished.
    fn work(&self, _: &Model, _has_time: &dyn Fn() -> bool) -> bool {
        true
    }
}

/// The name and the content of a file. Pasted text has no name.
pub type InputFile<'a> = (&'a str, &'a [u8]);

/// What a tool is to open.
pub enum Input<'a> {
    /// A link that was pasted, or handed over by a script, gets an entry in the browser's history.
    /// Any other is the page's address.
    Link {
        link: &'a str,
        is_pasted: bool,
    },
    Files(&'a [InputFile<'a>]),
    /// The open run, from which the user has switched to its mode.
    OpenRun,
}

/// A part of the page that a tool may draw.
#[derive(Clone, Copy)]
pub enum Part<'a> {
    Screen,
    /// The whole dialog that is open, with its title and its close button. A tool draws the dialogs
    /// that it has opened itself, and the Share dialog while its screen is shown.
    Dialog,
    /// A bar above any run.
    AboveRun,
    /// This and the next four are the areas around a run that the tool has made.
    Column(&'a RenderContext<'a>),
    Events(&'a RenderContext<'a>),
    Toolbar(&'a RenderContext<'a>),
    /// The open menu of a node or a message.
    Menu(&'a RenderContext<'a>),
    Tab(Tab, &'a RenderContext<'a>),
    /// A section of Share, in place of the button that saves a file.
    Share,
}

/// What the rest of the page needs to know of a tool's state.
pub struct Status {
    /// The title of its screen, for the tab and the embedding page.
    pub title: LocalizedText,
    /// The height that a figure of its screen needs; `None` until that is known.
    pub height: Option<u32>,
    /// Whether the embedding page is to hear that its screen is ready.
    pub is_ready: bool,
    /// The payload for the address bar, if the link would put the user's input there, and with it
    /// into the browser's history.
    pub address: Option<String>,
    /// Whether it holds input that no link has, so that the page doesn't reload by itself.
    pub has_input: bool,
    /// Whether no file or storage has that input, so that the browser asks before it is lost.
    pub is_unsaved: bool,
    /// Its field in the state of the JavaScript API, which is named by its id.
    pub for_scripts: Option<Json>,
}

impl Default for Status {
    fn default() -> Status {
        Status {
            title: LocalizedText::default(),
            height: Some(PAGE_HEIGHT),
            is_ready: true,
            address: None,
            has_input: false,
            is_unsaved: false,
            for_scripts: None,
        }
    }
}
