//! The front door and the gallery. Both tell of every story without the chunk of any protocol.

mod details;
mod icons;
pub(crate) mod index;
pub mod progress;
mod results;
mod search;
pub(crate) mod search_box;
mod small_picture;
pub mod start;
pub mod stories;
pub(crate) mod strings;
mod top;
pub(crate) mod update;

#[derive(Debug, Default)]
pub struct GalleryState {
    /// The stories that were seen to their end, each followed by a space.
    pub seen: String,
    /// How often the search was asked for.
    pub searches: u32,
    /// Whether the search was asked for and its field is not there yet.
    pub awaits_search: bool,
    pub query: String,
}

/// Messages about the search.
#[derive(Clone, Debug, PartialEq)]
pub enum SearchMsg {
    /// Moves to the search, and opens the gallery where there is none.
    Asked,
    /// The search field has the focus.
    Reached,
    Typed {
        text: String,
    },
}

/// Whether the story is among those of [`GalleryState::seen`].
pub fn has_seen(seen: &str, id: &str) -> bool {
    seen.split(' ').any(|known| known == id)
}
