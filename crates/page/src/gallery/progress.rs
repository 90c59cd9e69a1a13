//! The stories that were seen to their last note, and the challenges that were solved. Only this
//! browser remembers them.

use crate::model::Model;
use crate::msg::Cmd;

/// The key in the browser's storage.
pub const KEY: &str = "seen";

/// Remembers a story that was seen, or a challenge that was solved.
pub fn mark_seen(model: &mut Model, id: &str) -> Vec<Cmd> {
    if has_seen(&model.seen, id) {
        return Vec::new();
    }
    model.seen.push_str(id);
    model.seen.push(' ');
    vec![Cmd::Remember { key: KEY, value: model.seen.clone() }]
}

/// Whether the story is among those of [`Model::seen`].
pub fn has_seen(seen: &str, id: &str) -> bool {
    seen.split(' ').any(|known| known == id)
}
