//! Messages that ask for the levels of a history of registers and carry them back in one reply.
//! [`worker`](crate::history::view::worker) has all verdicts, with progress.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use splitbrain_presentation::events::lanes::verdict::{SHOWN, level_text};
use splitbrain_presentation::export::worker_message::{decode, encode};

use crate::history::read::read;
use crate::history::view::judging::Judging;
use crate::history::view::levels::LevelStatus;
use crate::history::view::{Choices, Status};

#[derive(Serialize, Deserialize)]
struct Request<'a> {
    text: Cow<'a, str>,
    choices: Cow<'a, Choices>,
}

#[derive(Serialize, Deserialize)]
struct Reply {
    heading: String,
    /// In the order of [`SHOWN`].
    levels: Vec<Status>,
}

/// Identifies a request. The reply repeats it, so that a late reply is not taken for the verdict
/// on another history.
pub fn heading(text: &str, choices: &Choices) -> String {
    encode(&(text.len(), choices))
}

/// The message that asks a worker to judge the history in `text`.
pub fn request(text: &str, choices: &Choices) -> String {
    encode(&Request { text: text.into(), choices: Cow::Borrowed(choices) })
}

/// Answers a request; `None` if it is damaged or holds no history.
pub fn reply(request: &str) -> Option<String> {
    let Request { text, choices } = decode(request)?;
    let judged = Judging::new(read(&text, None).ok()?, &choices).ok()?.unjudged();
    let levels = judged.judge_levels(&choices).into_iter().map(|level| level.standing).collect();
    Some(encode(&Reply { heading: heading(&text, &choices), levels }))
}

/// The verdicts in a reply, if it answers the request with this heading.
pub fn levels(reply: &str, heading: &str) -> Option<Vec<LevelStatus>> {
    let reply = decode::<Reply>(reply).filter(|reply| reply.heading == heading)?;
    let named = |(standing, level)| LevelStatus { name: level_text(level).0, standing };
    Some(reply.levels.into_iter().zip(SHOWN).map(named).collect())
}
