//! The address of a link that opens the page as it is now.

use splitbrain_base::lang::Lang;
use splitbrain_catalog as catalog;
use splitbrain_presentation::player::Moment;
use splitbrain_render::display::{Start, percent_encoded};
use splitbrain_scenario::link;
use splitbrain_sim::time::Time;

use crate::features::sharing::arrival::has_senders_story;
use crate::state::model::{Model, Run};
use crate::state::panels::Sheet;
use crate::state::sharing::Site;

/// The whole link with this payload.
pub fn of_link(model: &Model, site: &Site, payload: &str) -> String {
    let mut options = Vec::new();
    if let Some((key, value)) = start_of_link(model).map(Start::option) {
        options.push(format!("{key}={value}"));
    }
    // The name of a story opens as one anyway.
    let is_name = model.run().is_some_and(|run| run.edited().base == Some(payload));
    if model.story.waits_at_notes && model.story.question.is_none() && !is_name {
        options.push(String::from("ui=story"));
    }
    let shows_nodes_of_diagram = model.is_diagram() && model.panels.sheet == Some(Sheet::Cluster);
    if model.ring.shows_cluster && model.has_ring() || shows_nodes_of_diagram {
        options.push(String::from("view=topology"));
    }
    options.extend(model.options.axis.map(|axis| format!("axis={}", axis.key())));
    options.extend(linked_key(model).map(|key| format!("lookup={}", percent_encoded(key))));

    let lang = model.settings.lang;
    let preview = site.previews.as_deref().and_then(|folder| preview(folder, payload, lang));
    let mark = if options.is_empty() { "" } else { "?" };
    format!("{}{mark}{}#{payload}", preview.as_ref().unwrap_or(&site.page), options.join("&"))
}

/// The key that is looked up, if the run has a ring.
pub fn linked_key(model: &Model) -> Option<&str> {
    if model.has_ring() { model.ring.key.as_deref() } else { None }
}

/// The moment at which a link to the playhead opens.
pub fn linked_moment(model: &Model) -> Option<Moment> {
    let run = model.run()?;
    Some(playhead(model, run).moment(&**run.player.borrow(), run.until()))
}

/// The playhead as a link says it; `None` where a link opens by itself.
fn start_of_link(model: &Model) -> Option<Start> {
    let (run, story) = (model.run()?, &model.story);
    let is_default = if story.question.is_some() {
        // Without a moment, a text that has no words for a reader opens in Write.
        let opens_in_write = model.text.is_written() && !has_senders_story(run.edited());
        let has_violation = model.telling.answer().is_none_or(|it| it.violation.is_some());
        run.playhead == run.moment(run.until()) && !has_violation && !opens_in_write
    } else {
        run.playhead.time == Time::ZERO && !run.edited().story.is_found()
    };
    (!is_default).then(|| playhead(model, run))
}

/// The playhead for a figure's code. At the start or the end there is none, so that the figure
/// rests on its key moment, and plays from the start.
pub fn start_of_figure(model: &Model) -> Option<Start> {
    let run = model.run()?;
    let is_inside = run.playhead.time > Time::ZERO && !is_at_end(model, run);
    is_inside.then(|| playhead(model, run))
}

/// Whether nothing that is told comes after the playhead.
pub fn is_at_end(model: &Model, run: &Run) -> bool {
    let is_after_answer = model.telling.answer().is_some_and(|it| it.note.moment <= run.playhead);
    is_after_answer || run.playhead.time >= model.end_of(run)
}

/// The playhead by its time, or within an instant by its last event.
fn playhead(model: &Model, run: &Run) -> Start {
    let Moment { applied, time } = run.playhead;
    if run.playhead == run.moment(time) {
        return Start::At(time);
    }
    let last = applied.checked_sub(1).and_then(|last| run.player.borrow().outline(last));
    match last {
        // A link opens at the first side of a comparison, and counts its events.
        Some(last) if last.time == time && model.side > 0 => Start::At(time),
        Some(last) if last.time == time => Start::Step(applied),
        _ => Start::UpTo(time),
    }
}

/// Whether an address leads to its user's own computer.
pub fn is_local(address: &str) -> bool {
    let Some((scheme, rest)) = address.split_once("://") else { return false };
    let authority = rest.split('/').next().unwrap_or(rest);
    let host = authority.trim_end_matches(|it: char| it.is_ascii_digit()).strip_suffix(':');
    let host = host.unwrap_or(authority);
    let is_loopback = host
        .strip_prefix("127.")
        .is_some_and(|rest| rest.split('.').all(|number| number.parse::<u8>().is_ok()));
    scheme == "file"
        || is_loopback
        || host.ends_with(".localhost")
        || ["localhost", "[::1]", "0.0.0.0"].contains(&host)
}

/// Returns the address of a built-in story's preview page, which gives chat apps a title and
/// picture and then redirects. An edited story has none, because the picture would show another
/// run.
fn preview(folder: &str, payload: &str, lang: Lang) -> Option<String> {
    let (id, pairs) = payload.split_once('?').unwrap_or((payload, ""));
    let is_seal = |pair: &str| pair.starts_with("c=") || pair.starts_with("e=");
    let entry = catalog::entry(id)?;
    if !pairs.split_terminator('&').all(is_seal) {
        return None;
    }
    // An older link may start from a frozen copy of the story.
    let linked = link::decode(payload, &catalog::protocols()).ok()?;
    if linked.scenario.base != Some(entry.id) {
        return None;
    }
    let ending = if lang == Lang::Zh { ".zh" } else { "" };
    Some(format!("{folder}{}{ending}.html", entry.id))
}

#[cfg(test)]
mod tests {
    use super::is_local;

    #[test]
    fn only_the_own_computer_is_local() {
        for site in ["localhost:8080", "127.0.0.1:80", "127.0.0.1", "[::1]:80", "a.localhost"] {
            assert!(is_local(&format!("http://{site}/sb/")), "{site}");
        }
        for site in ["example.org", "127.example.org", "localhost.example.org:80"] {
            assert!(!is_local(&format!("https://{site}/localhost")), "{site}");
        }
        assert!(is_local("file:///tmp/splitbrain.html"));
    }
}
