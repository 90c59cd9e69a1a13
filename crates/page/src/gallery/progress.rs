//! The stories that were seen to their last note, and the challenges that were solved. Only this
//! browser remembers them.

use crate::gallery::has_seen;
use crate::model::Model;
use crate::msg::Cmd;

/// The key in the browser's storage.
pub const KEY: &str = "seen";

/// Remembers a story that was seen, or a challenge that was solved.
pub fn mark_seen(model: &mut Model, id: &str) -> Vec<Cmd> {
    if has_seen(&model.gallery.seen, id) {
        return Vec::new();
    }
    model.gallery.seen.push_str(id);
    model.gallery.seen.push(' ');
    vec![Cmd::Remember { key: KEY, value: model.gallery.seen.clone() }]
}
