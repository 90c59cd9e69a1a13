//! Which part of the visualizer opens a link that belongs to no tool.

pub const WRITE: &str = "write";
pub const GALLERY: &str = "gallery";
pub const MODEL_CHECK: &str = "model-check";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    /// A Mermaid diagram.
    Diagram,
    /// The editor, with an example of a scenario's text.
    Write,
    Run,
}

impl Destination {
    pub fn of(link: &str) -> Destination {
        if example_name(link).is_some() {
            Destination::Write
        } else if splitbrain_mermaid::link::is_link(link) {
            Destination::Diagram
        } else {
            Destination::Run
        }
    }
}

/// The section that an address names: empty for `gallery`, and `None` outside the gallery.
pub fn gallery_section(address: &str) -> Option<&str> {
    let rest = address.strip_prefix(GALLERY)?;
    if rest.is_empty() { Some(rest) } else { rest.strip_prefix('.') }
}

/// The example that an address names: empty for `write`, and `None` for any other part of the page.
pub fn example_name(address: &str) -> Option<&str> {
    let rest = address.rsplit('#').next()?.strip_prefix(WRITE)?;
    if rest.is_empty() { Some(rest) } else { rest.strip_prefix('.') }
}
