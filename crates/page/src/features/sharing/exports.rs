//! Exports in the formats of other tools. Each is whole, or is refused with the command that makes
//! it: a checker would pass a history that ends before its violation.

use std::ops::Range;

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_catalog as catalog;
use splitbrain_presentation::export::{self, Format};
use splitbrain_scenario::link;

use crate::features::notices::problems::sentence;
use crate::features::playback::update::take_in_progress;
use crate::features::sharing::file_name::file_stem;
use crate::features::sharing::strings as words;
use crate::features::story::export::{MEGABYTES_MAX, exported_text};
use crate::state::model::{Model, Run};
use crate::state::msg::Cmd;
use crate::state::notices::Problem;
use crate::state::sharing::Copied;

/// The most events that the page exports. It doesn't respond meanwhile.
const EVENTS_MAX: u32 = 100_000;
/// The same for ITF, in which each event has the state of every node.
const STATES_MAX: u32 = 20_000;
const EVENTS_AT_ONCE: u32 = 1_000;

pub fn download(model: &mut Model, format: Format) -> Vec<Cmd> {
    simulate(model, format);
    let Some(run) = model.run() else { return Vec::new() };
    let text = text_of_run(model, run, format, 0..run.events, "");
    save(model, format, text)
}

/// Saves an export under the name of the open run, or says why there is none.
pub fn save(model: &mut Model, format: Format, text: Result<String, LocalizedText>) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let name = format!("{}.{}", file_stem(model, run), format.extension());
    deliver(model, format, text, |text| Cmd::Download { name, text })
}

/// Copies the part of the run that the timeline shows, for Mermaid.
pub fn copy_diagram(model: &mut Model) -> Vec<Cmd> {
    simulate(model, Format::Mermaid);
    let Some(run) = model.run() else { return Vec::new() };
    let (from, to) = run.in_view.get();
    let part = export::part(&**run.player.borrow(), from, to);
    let flags = format!(" --from {}us --to {}us", from.us(), to.us());
    let text = text_of_run(model, run, Format::Mermaid, part, &flags);
    deliver(model, Format::Mermaid, text, |text| Cmd::Copy { text, what: Copied::Diagram })
}

/// Simulates what is left of the run, or enough to know that it is too long.
fn simulate(model: &mut Model, format: Format) {
    let Some(run) = model.run().filter(|run| !run.finished) else { return };
    let mut player = run.player.borrow_mut();
    while !player.progress().finished && player.event_count() <= events_max(format) {
        player.advance(EVENTS_AT_ONCE);
    }
    drop(player);
    take_in_progress(model);
}

fn text_of_run(
    model: &Model,
    run: &Run,
    format: Format,
    part: Range<u32>,
    flags: &str,
) -> Result<String, LocalizedText> {
    let arguments = || {
        let side = catalog::validate((*run.scenario).clone()).ok();
        let link = side.and_then(|side| link::encode(&side, None, &catalog::protocols()).ok());
        let input = link.map_or_else(|| "FILE".to_string(), |link| format!("'{link}'"));
        let notes = if format == Format::Mermaid { " --notes" } else { "" };
        format!("{input}{flags}{notes}")
    };

    // No command exports the test of a real program, whose events are all in memory anyway.
    if run.whole.is_some() {
        let is_cut = !run.finished && part.end == run.events;
        let events = if is_cut { u32::MAX } else { part.end - part.start };
        check_length(format, events, arguments)?;
    }

    if let Some(why) = format.omission(&**run.player.borrow(), part.end) {
        return Err(sentence(&why));
    }
    exported_text(model, run, format, part).ok_or_else(|| {
        let why = localized!(
            "The page exports at most {MEGABYTES_MAX} MB, and this is more.",
            "页面最多能导出 {MEGABYTES_MAX} MB，而这里的内容更多。"
        );
        if run.whole.is_some() { with_command(&why, format, &arguments()) } else { why }
    })
}

/// Refuses an export that is too long for the page. `arguments` are those of its command.
pub fn check_length(
    format: Format,
    events: u32,
    arguments: impl FnOnce() -> String,
) -> Result<(), LocalizedText> {
    let max = events_max(format);
    if events <= max {
        return Ok(());
    }
    let why = localized!(
        "The page exports at most {max} events in this format, and there are more.",
        "页面最多能以此格式导出 {max} 个事件，而这里的事件更多。"
    );
    Err(with_command(&why, format, &arguments()))
}

fn with_command(why: &LocalizedText, format: Format, arguments: &str) -> LocalizedText {
    let command = format!("splitbrain export {} {arguments}", format.name());
    localized!(
        "{} This command exports it all: {command}",
        "{}以下命令可以全部导出：{command}",
        why
    )
}

fn events_max(format: Format) -> u32 {
    if format == Format::Itf { STATES_MAX } else { EVENTS_MAX }
}

fn deliver(
    model: &mut Model,
    format: Format,
    text: Result<String, LocalizedText>,
    cmd: impl FnOnce(String) -> Cmd,
) -> Vec<Cmd> {
    match text {
        Ok(text) => {
            model.notices.banner = format.warning(&text);
            vec![cmd(text)]
        }
        Err(why) => refuse(model, why),
    }
}

pub fn refuse(model: &mut Model, why: LocalizedText) -> Vec<Cmd> {
    model.notices.problem = Some(Problem::of_edit(words::NOT_EXPORTED.into(), why));
    Vec::new()
}
