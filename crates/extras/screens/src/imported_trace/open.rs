//! Opening and saving imported traces, and their links.

use splitbrain_base::localized;
use splitbrain_import::trace::read::{self as imported_trace, Options, Setting, Source, TraceLink};
use splitbrain_page::features::notices::problems::{file_not_here, sentence};
use splitbrain_page::features::open::fail;
use splitbrain_page::state::imported_file::ImportedFile;
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::Cmd;
use splitbrain_page::tool::toolbox::Replay;
use splitbrain_presentation::player::LocalizedText;
use splitbrain_renderer::input::{InputKind, classify_decoded};

use crate::files::File;
use crate::imported_trace::state::ImportedTrace;
use crate::imported_trace::{INFO, update};

pub fn link(model: &mut Model, link: &str, is_pasted: bool) -> Vec<Cmd> {
    if is_bare_address(link) {
        return fail(model, file_not_here(), None, "");
    }
    match imported_trace::decode_with(link) {
        Ok((linked, options)) => {
            let cmds = update::open(model, linked, options);
            if let (Some(opened), None) =
                (model.run_states.get_mut::<ImportedTrace>(), &model.notices.problem)
            {
                opened.is_from_link = true;
                opened.is_in_address = !is_pasted;
            }
            cmds
        }
        Err(error) => fail(model, sentence(&error.message()), error.arrived(), link),
    }
}

/// Whether this is the address of a trace that only its tab has.
pub fn is_bare_address(link: &str) -> bool {
    link.trim().rsplit('#').next() == Some(INFO.id)
}

/// The trace as its tab keeps it.
pub fn file(opened: &ImportedTrace) -> ImportedFile {
    let mut linked = opened.linked();
    let content = std::mem::take(&mut linked.source.text);
    ImportedFile { content, settings: imported_trace::to_json(&linked, &opened.options) }
}

/// Opens what [`file`] has returned; `None` if it is damaged.
pub fn reopen(model: &mut Model, file: ImportedFile) -> Option<Vec<Cmd>> {
    let (mut linked, options) = imported_trace::from_json(&file.settings).ok()?;
    linked.source.text = file.content;
    Some(update::open(model, linked, options))
}

/// Opens files as one trace, and says so if one has invalid bytes.
pub fn files(model: &mut Model, files: &[File]) -> Vec<Cmd> {
    let source = if let [(name, file)] = files
        && let InputKind::Trace(source) = classify_decoded(name, file)
    {
        Ok(source)
    } else {
        Source::of_decoded_files(files)
    };
    let cmds = match source {
        Ok(source) => {
            update::open(model, TraceLink { source, ..TraceLink::default() }, Options::default())
        }
        Err(error) => fail(model, sentence(&error.message()), None, ""),
    };

    let warning = files.iter().find_map(|(name, file)| Some(file.invalid?.warning(name)));
    if let (Some(warning), None) = (warning, &model.notices.problem) {
        model.notices.banner = Some(sentence(&warning));
    }
    cmds
}

/// The payload of a link to the whole trace, or why no link can hold it.
pub fn payload(opened: &ImportedTrace) -> Result<String, LocalizedText> {
    if !opened.is_from_link && !is_recognized(opened) {
        return Err(localized!(
            "This text was not recognized as a log and may hold passwords, so it has no link. \
             Enter an expression that reads it, or send the file.",
            "这段文本未被识别为日志，可能含有密码，因此没有链接。请输入解析它的表达式，或改为发送文件。"
        ));
    }
    imported_trace::encode_with(&opened.linked(), &opened.options)
        .map_err(|error| sentence(&error.message()))
}

/// Whether the text is known to be a trace. Some formats read any lines, even a configuration's.
fn is_recognized(ImportedTrace { whole, report, options, .. }: &ImportedTrace) -> bool {
    let is_log = whole.has_time || !whole.messages.is_empty() || *options != Options::default();
    match report.value(Setting::Format) {
        Some("plain" | "logfmt") => is_log,
        Some("json-lines") => is_log || whole.hosts.len() > 1,
        _ => true,
    }
}

/// Saves the text of the trace as it was imported.
pub fn save(opened: &ImportedTrace) -> Vec<Cmd> {
    let source = &opened.source;
    let is_file = source.files.is_empty() && !source.name.is_empty();
    let usual = || format!("trace.{}", opened.whole.origin.extension());
    let name = if is_file { source.name.clone() } else { usual() };
    vec![Cmd::Download { name, text: source.to_file() }]
}

/// Replays a link's whole trace without showing it, and returns its hash and timeline.
pub fn run(link: &str) -> Result<Replay, String> {
    let (linked, options) = imported_trace::decode_with(link).map_err(|error| error.to_string())?;
    update::run_whole(&linked, &options)
}
