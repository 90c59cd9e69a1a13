//! The stories' summaries, which only the gallery needs.

use splitbrain_base::lang::StaticText;
use splitbrain_protocols::listing::SUMMARIES;

/// The summary of a story, or of a section of the gallery.
pub fn summary(id: &str) -> StaticText {
    let texts = SUMMARIES.lines().find_map(|line| line.strip_prefix(id)?.strip_prefix('\t'));
    let texts = texts.and_then(|texts| texts.split_once('\t'));
    texts.map(|(en, zh)| StaticText::new(en, zh)).unwrap_or_default()
}
