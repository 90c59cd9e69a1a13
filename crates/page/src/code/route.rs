//! Passes links, files and messages on to the chunk `code`, and fetches it for them.

use splitbrain_base::chunk;
use splitbrain_base::chunk::File;
use splitbrain_base::lang::LocalizedText;
use splitbrain_draw::spacetime::FaultMark;

use crate::code::address::opens_test;
use crate::code::{diagram, faults_panel, results, setup, share, state, stderr, tools, update};
use crate::context::{CodeViews, DrawPage};
use crate::model::Model;
use crate::msg::{Cmd, Msg};
use crate::playback::PlaybackMsg;
use crate::update::fetch;

chunk! {
    static CODE: CodeFunctions = "code" of CodeFunctions {
        update: update::update,
        set_pace: diagram::set_pace,
        link: share::link,
        share: share::section,
        is_opening: state::is_opening,
        fault_marks: diagram::fault_marks,
    };
    pub static CODE_VIEWS: CodeViews = "code" beside(CODE_FILE, "1") of CodeViews {
        page: setup::page,
        results: results::results,
        toolbar: tools::toolbar,
        menu: tools::menu,
        stderr: stderr::stderr,
        setup: faults_panel::faults_and_options,
        chip: diagram::idle_time_chip,
        scale: diagram::scale,
    };
}

/// The file of the chunk `code`, in which other functions come along.
pub static CODE_FILE: &File = CODE.file;

pub struct CodeFunctions {
    update: fn(&mut Model, Msg) -> Result<Vec<Cmd>, Msg>,
    /// Decides how far the playhead moves in the frame that arrives at this time.
    set_pace: fn(&mut Model, f64),
    pub link: fn(&Model) -> Result<String, LocalizedText>,
    /// A part of the Share dialog.
    pub share: DrawPage,
    /// Whether a file or a link is still being opened.
    pub is_opening: fn(&Model) -> bool,
    pub fault_marks: fn(&Model) -> Vec<FaultMark>,
}

/// The chunk's functions, while the page shows a test.
pub fn of_open_test(model: &Model) -> Option<&'static CodeFunctions> {
    CODE.get().filter(|_| model.is_testing())
}

/// Lets a test set the pace of a frame, before the page's playback gets it.
pub fn set_pace(model: &mut Model, msg: &Msg) {
    if let Msg::Playback(PlaybackMsg::FrameArrived { now_ms }) = msg
        && let Some(test) = of_open_test(model)
    {
        (test.set_pace)(model, *now_ms);
    }
}

/// Applies the chunk's own messages, and those that mean something else in a test. Others come
/// back.
pub fn update(model: &mut Model, msg: Msg) -> Result<Vec<Cmd>, Msg> {
    match CODE.get() {
        Some(chunk) => (chunk.update)(model, msg),
        None if opens_test(&msg) => Ok(fetch(CODE.file, msg)),
        None => Err(msg),
    }
}
