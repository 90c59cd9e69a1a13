//! What the gallery's index says of a story.

use splitbrain_protocols::listing::STORY_INDEX;

/// Whether a story is in no list that readers see. Its id still opens.
pub fn is_unlisted(story: &str) -> bool {
    let mut rows = STORY_INDEX.lines().map(|row| row.split('\t'));
    rows.any(|mut row| row.next() == Some(story) && row.next() == Some("unlisted"))
}
