//! The messages of the worker that checks a history, which can take too long for the page's own
//! thread.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use splitbrain_presentation::export::worker_message::{decode, encode};

use crate::history::read::{FileReader, Files, Options, Outcomes};
use crate::history::view::Choices;
use crate::history::view::judging::{Judging, Watch};
use crate::history::view::limits::Limits;
use crate::history::view::verdicts::Verdicts;

/// The memory limit in a browser, which allows a worker 4 GB at best. There is no time limit,
/// because the user can cancel.
pub const MEGABYTES: u32 = 2048;

#[derive(Serialize, Deserialize)]
struct Request<'a> {
    /// The request's id. Replies repeat it, so that a late one is not taken for the verdict on
    /// another history.
    number: u32,
    files: Cow<'a, Files>,
    options: Cow<'a, Options>,
    choices: Cow<'a, Choices>,
    #[serde(default)]
    outcomes: Outcomes,
}

/// The message that asks a worker to check the history in `files`.
pub fn request(number: u32, files: &Files, options: &Options, choices: &Choices) -> String {
    request_with(number, files, options, choices, Outcomes::default())
}

/// Like [`request`], with the meanings of Porcupine's errors.
pub fn request_with(
    number: u32,
    files: &Files,
    options: &Options,
    choices: &Choices,
    outcomes: Outcomes,
) -> String {
    let files = Cow::Borrowed(files);
    let options = Cow::Borrowed(options);
    encode(&Request { number, files, options, choices: Cow::Borrowed(choices), outcomes })
}

/// Answers a request with replies, each of which has all verdicts so far. Returns `None` if the
/// request is damaged or holds no history.
pub fn serve(request: String, now_ms: &dyn Fn() -> u64, send: &dyn Fn(&str)) -> Option<()> {
    let Request { number, files, options, choices, outcomes } = decode(&{ request })?;
    let reader = FileReader::new(&files, &options).with_outcomes(&outcomes);
    let judging = Judging::of(reader.read_all(files.text()).ok()?, &choices).ok()?;
    drop(files);
    let report = |verdicts: &Verdicts| send(&encode(&(number, verdicts)));
    report(&judging.check(Limits::new(None, MEGABYTES), Watch { now_ms, report: &report }));
    Some(())
}

/// The verdicts in a reply, if it answers the request with this number.
pub fn verdicts(reply: &str, number: u32) -> Option<Verdicts> {
    let (answered, verdicts): (u32, Verdicts) = decode(reply)?;
    (answered == number).then_some(verdicts)
}
