//! A user's title, summary and notes as one packed value of a readable link. Its fields are the
//! title, the summary, and each note's time in µs and text.

use splitbrain_base::lang::LocalizedText;
use splitbrain_sim::time::Time;

use crate::link::packed_text;
use crate::note_marks::{author_of, restore, stored_notes};
use crate::scenario::{Author, Story, StoryNote};

/// With its dot, the key can't be the name of a script's constant.
pub const KEY: &str = "scenario.story";
/// No valid story has a tab in its texts.
const SEPARATOR: char = '\t';

/// Whether a readable link, which has one field for both languages, can hold a text.
pub fn can_hold(text: &LocalizedText) -> bool {
    author_of(text) == Author::Annotator
}

/// Packs a story; `None` if it has more than this value can hold.
pub fn pack(story: &Story) -> Option<String> {
    let notes = stored_notes(story);
    let mut texts = notes.iter().map(|note| &note.text).chain([&story.title, &story.summary]);
    if !story.try_this.is_empty() || !texts.all(can_hold) {
        return None;
    }
    let mut fields = format!("{}{SEPARATOR}{}", story.title.en, story.summary.en);
    for note in &notes {
        fields += &format!("{SEPARATOR}{}{SEPARATOR}{}", note.at.us(), note.text.en);
    }
    (fields.len() <= packed_text::TEXT_BYTES_MAX).then(|| packed_text::pack(&fields))
}

/// The story in a value; `None` if it is damaged.
pub fn unpack(value: &str) -> Option<Story> {
    let fields = packed_text::unpack(value)?;
    let mut fields = fields.split(SEPARATOR);
    let mut story = Story { title: LocalizedText::same(fields.next()?), ..Story::default() };
    story.set_summary(LocalizedText::same(fields.next()?), Author::Annotator);
    let mut notes = Vec::new();
    while let Some(us) = fields.next() {
        let text = LocalizedText::same(fields.next()?);
        notes.push(StoryNote::new(Time(us.parse().ok()?), text, Author::Annotator));
    }
    restore(&mut story, notes);
    Some(story)
}

/// The title, the summary and the texts of the notes that a payload stores.
pub fn texts_in(payload: &str) -> Vec<String> {
    let value = payload.split('&').find_map(|pair| pair.strip_prefix(KEY)?.strip_prefix('='));
    let fields = value.and_then(packed_text::unpack).unwrap_or_default();
    let is_text = |(index, _): &(usize, &str)| *index == 0 || index % 2 == 1;
    fields.split(SEPARATOR).enumerate().filter(is_text).map(|(_, text)| text.to_string()).collect()
}
