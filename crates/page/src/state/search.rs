//! The state and messages of the search.

#[derive(Clone, Debug, Default, PartialEq)]
pub struct SearchState {
    pub query: String,
    /// Whether the results are shown under the field.
    pub is_open: bool,
    /// The position of the result that Enter opens.
    pub active: usize,
    /// Whether the search was asked for and its field does not have the focus yet.
    pub is_awaited: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum SearchMsg {
    /// Moves to the field in the header, or opens the dialog where the header has none.
    Asked,
    /// The field was focused or clicked.
    Reached,
    Typed {
        text: String,
    },
    Moved {
        to: usize,
    },
    /// A result was chosen, or the user turned to something else.
    Left,
}
