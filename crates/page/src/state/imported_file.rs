//! An imported trace or history, in the form in which its tab keeps it.

use std::rc::Rc;

/// The address of a trace that did not come in the address. It holds nothing of the file.
pub const TRACE_ADDRESS: &str = "trace";

#[derive(Clone)]
pub struct ImportedFile {
    /// It may be large, so it is compared by its pointer.
    pub content: Rc<str>,
    /// How the content is read and shown, as JSON.
    pub settings: String,
}
