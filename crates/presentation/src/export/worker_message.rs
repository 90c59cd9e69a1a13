//! The format of messages between the page and its workers: JSON, derived by `serde`.
//!
//! Both ends are the same build, so the format may change at any time. The page calls these
//! functions only through chunks, which keeps `serde` out of its first download.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use splitbrain_base::lang::LocalizedText;

/// Serialises a message.
///
/// # Panics
///
/// If `T` has no form in JSON, such as a map whose keys are not strings.
pub fn encode<T: Serialize>(message: &T) -> String {
    serde_json::to_string(message).expect("worker messages have a form in JSON")
}

/// Parses the output of [`encode`]; `None` if the text is damaged or of another type.
pub fn decode<T: DeserializeOwned>(text: &str) -> Option<T> {
    serde_json::from_str(text).ok()
}

/// `splitbrain-base` does not depend on `serde`, so its text is mirrored here.
#[derive(Serialize, Deserialize)]
#[serde(remote = "LocalizedText")]
pub struct TextDef {
    en: String,
    zh: String,
}
