//! The state, sections and paths of the gallery.

use splitbrain_render::destination::gallery_section;

use crate::state::course::{Bookmark, Record};

/// The sections of the gallery besides those of the protocols, which have the protocol's id.
pub const COURSE: &str = "course";
pub const EXPERIMENTS: &str = "experiments";
pub const INCIDENTS: &str = "incidents";
pub const DESIGNS: &str = "bugs";
pub const CHALLENGES: &str = "challenges";
pub(crate) const EXERCISES: &str = "exercises";

#[derive(Debug, Default)]
pub struct GalleryState {
    pub seen: Seen,
    /// The present attempt at the course.
    pub record: Record,
    /// Where the lesson that is being opened is to go on.
    pub resumes_at: Option<Bookmark>,
    /// The section that the address names; empty for the gallery as a whole.
    pub section: String,
    /// The story from whose page the gallery was opened.
    pub came_from: Option<&'static str>,
    /// Whether the front page's figure is scrolled out of view.
    pub is_demo_out_of_view: bool,
}

/// The ids of the stories that were watched to the end, and of the challenges that were solved.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Seen(pub Vec<String>);

impl Seen {
    pub fn has(&self, id: &str) -> bool {
        self.0.iter().any(|known| known == id)
    }
}

/// Messages about the run on the front page.
#[derive(Clone, Debug, PartialEq)]
pub enum DemoMsg {
    /// The figure was scrolled into or out of view.
    Scrolled { is_in_view: bool },
    /// The edited run is to be shown on a page of its own.
    Opened,
}

/// The section that an address names: empty for all stories, and `None` outside the gallery.
pub(crate) fn section_of(address: &str) -> Option<&str> {
    match address {
        // People guess these from the links in the header.
        "stories" => Some(""),
        EXERCISES => Some(EXERCISES),
        _ => gallery_section(address),
    }
}

/// The id of a section of the gallery, which is also its address.
pub(crate) fn section_id(section: &str) -> String {
    format!("gallery.{section}")
}

pub(crate) fn section_address(section: &str) -> String {
    format!("#{}", section_id(section))
}
