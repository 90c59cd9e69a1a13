//! Commands about the page itself, which come with the means to edit.

/// A command about the page itself: its address, its focus, its fields.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum PageCmd {
    /// Finds the line of the script at a point of the screen, or that of the caret.
    FindLine(Option<(f64, f64)>),
    /// Takes the focus from a drawing that was clicked, so that Space goes on.
    LeaveDrawing,
    /// Says in the address whether a story is told, so that a reload shows the same.
    ShowMode { is_story: bool },
}
