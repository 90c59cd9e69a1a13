//! Passes links, files and messages on to the chunk `code`, and fetches it for them.

use splitbrain_base::chunk;
use splitbrain_base::chunk::File;

use crate::code::update;
use crate::context::CodeViews;
use crate::model::Model;
use crate::msg::{Cmd, Msg};

chunk! {
    static CODE: CodeFunctions = "code" of CodeFunctions { update: update::update };
    pub static CODE_VIEWS: CodeViews = "code" beside(CODE_FILE, "1") of CodeViews {
        page: |_, _| Default::default(),
        results: |_| Default::default(),
        toolbar: |_| Default::default(),
        menu: |_| Default::default(),
        stderr: |_| Default::default(),
        setup: |_| Default::default(),
    };
}

/// The file of the chunk `code`, in which other functions come along.
pub static CODE_FILE: &File = CODE.file;

struct CodeFunctions {
    update: fn(&mut Model, Msg) -> Result<Vec<Cmd>, Msg>,
}

/// Applies the chunk's own messages, and those that mean something else in a test. Others come
/// back.
pub fn update(model: &mut Model, msg: Msg) -> Result<Vec<Cmd>, Msg> {
    match CODE.get() {
        Some(chunk) => (chunk.update)(model, msg),
        None => Err(msg),
    }
}
