//! What Write, Undo and drafts need of the chunk that reads Mermaid.

use splitbrain_base::chunk::File;
use splitbrain_scenario::text::Diagnostic;

use crate::state::model::Model;
use crate::state::msg::Cmd;

/// The functions, or the file to fetch for them.
pub type Diagrams = Result<&'static DiagramFunctions, &'static File>;

pub struct DiagramFunctions {
    /// Opens a diagram, with an empty undo history.
    pub open: fn(&mut Model, &str) -> Vec<Cmd>,
    /// Replaces the open run with a diagram, in the same draft.
    pub show: fn(&mut Model, &str) -> Vec<Cmd>,
    /// Returns the line of each step, and the first mistake.
    pub outline: fn(&str) -> (Vec<u32>, Option<Diagnostic>),
}
