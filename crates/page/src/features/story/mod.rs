//! Stories: notes at which playback waits, the nodes and messages that they highlight, and the
//! explanation of a violation.

pub(crate) mod answer;
pub(crate) mod answer_rows;
pub(crate) mod answer_view;
mod approach;
pub(crate) mod around_note;
pub(crate) mod band;
pub(crate) mod challenge;
pub mod course;
pub(crate) mod course_links;
pub(crate) mod course_record;
pub(crate) mod exercise;
pub(crate) mod export;
pub(crate) mod giveaway;
pub(crate) mod lesson;
pub(crate) mod menu;
pub mod narrator;
pub(crate) mod next_story;
pub mod note_list;
pub(crate) mod note_picture;
mod note_pieces;
pub(crate) mod note_text;
pub(crate) mod prediction;
pub(crate) mod prediction_view;
pub(crate) mod rule_switch;
pub(crate) mod source;
pub(crate) mod strings;
pub mod update;
pub(crate) mod violation_band;
pub(crate) mod what_happened;
pub(crate) mod writing;
