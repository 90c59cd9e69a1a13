//! A file that a tool has open, in the form in which its tab keeps it.

use std::rc::Rc;

#[derive(Clone)]
pub struct ImportedFile {
    /// It may be large, so it is compared by its pointer.
    pub content: Rc<str>,
    /// How the content is read and shown, as JSON.
    pub settings: String,
}
