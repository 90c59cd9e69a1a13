//! What the views of all protocols share.

pub mod event_phrases;
pub mod links;
pub(crate) mod measures;
pub(crate) mod phrases;
pub mod roles;
pub(crate) mod shown;
pub(crate) mod state;
pub(crate) mod unchecked;
pub(crate) mod verbs;

/// The text of a note whose English label is that of the run's text, given its Chinese.
macro_rules! translated {
    ($note:expr, $($zh:tt)+) => {
        splitbrain_presentation::note_text::NoteText::new(
            splitbrain_base::lang::LocalizedText::new($note.to_string(), format!($($zh)+)),
        )
    };
}
pub(crate) use translated;
