//! How messages change the model: plain functions, tested without a browser and without the page's
//! views. What is here belongs to the first download; `editing` and what it calls come in a chunk.

pub mod editing;
pub mod open;
#[cfg(test)]
mod tests;

use splitbrain_base::chunk::File;

use crate::model::Model;
use crate::msg::{Cmd, Msg};
use crate::playback;
use crate::settings;

/// Applies a message; the commands for the browser are returned. A message that the first download
/// does not handle comes back as an error: it is for [`editing::update`].
pub fn update(model: &mut Model, msg: Msg) -> Result<Vec<Cmd>, Msg> {
    match msg {
        Msg::LinkArrived { payload } => return open::link(model, payload),
        Msg::SearchAsked => {
            model.awaits_search = true;
            return Err(msg);
        }
        Msg::SearchReached => model.awaits_search = false,
        Msg::SearchTyped { text } => model.query = text,
        Msg::ProblemClosed => model.problem = None,
        Msg::BannerClosed => model.banner = None,
        Msg::FetchFailed { then } => open::fetch_failed(model, then),
        Msg::FetchedAgain => {
            if let Some(then) =
                model.failed_download.take().and_then(|failed_download| failed_download.then)
            {
                return update(model, *then);
            }
        }
        Msg::FetchGivenUp => open::give_up_fetching(model),
        Msg::FrameArrived { .. }
        | Msg::PlayToggled
        | Msg::Played
        | Msg::Paused
        | Msg::Stepped { .. }
        | Msg::NoteStepped { .. }
        | Msg::SoughtTo { .. }
        | Msg::SoughtToEvent { .. }
        | Msg::WentHome
        | Msg::WentToEnd
        | Msg::SpeedChanged { .. }
        | Msg::SpeedPicked { .. } => return Ok(playback::update::update(model, msg)),
        Msg::LangPicked
        | Msg::LangSet { .. }
        | Msg::ThemePicked { .. }
        | Msg::ThemeSet { .. }
        | Msg::KeysSwitched
        | Msg::Resized { .. }
        | Msg::SchemeChanged { .. }
        | Msg::MotionChanged { .. } => return Ok(settings::update::update(model, msg)),
        Msg::TextCopied { what } => model.copied = Some(what),
        Msg::SeedAsked => return Ok(vec![Cmd::DrawSeed]),
        other => return Err(other),
    }
    Ok(Vec::new())
}

/// Loads a chunk, and then applies the message again.
pub fn fetch(file: &'static File, msg: Msg) -> Vec<Cmd> {
    vec![Cmd::Fetch { file, then: Box::new(msg) }]
}
