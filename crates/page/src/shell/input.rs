//! Hands a link or a file to the feature that can open it.
//!
//! `browser/location.rs` turns the fragment into `Msg::LinkArrived`. The name of a story usually
//! opens at once, and an intact link or a sandbox with the small chunk `links`
//! (`features/sharing/arrival.rs`). For any other link, `catalog::decode_link` returns a
//! `ValidScenario` or names the chunk to download first, and `catalog::open_sides` starts the
//! player.

use splitbrain_base::chunk::File;
use splitbrain_base::localized;
use splitbrain_catalog::{self as catalog, Decoding};
use splitbrain_experiment::one_run::link_of_file;
use splitbrain_import::binary_kind;
use splitbrain_import::trace::read::{Source, is_linked};
use splitbrain_render::destination::example_name;
use splitbrain_renderer::destination::Destination;
use splitbrain_renderer::input::{InputKind, classify_decoded};
use splitbrain_scenario::address::payload_of;
use splitbrain_scenario::encoding::DecodedFile;
use splitbrain_scenario::file::error::FileError;
use splitbrain_scenario::image_metadata::{self, Kind};
use splitbrain_scenario::link::repair::unescape;
use splitbrain_scenario::names::unabbreviated;
use splitbrain_scenario::text::script_file;

use crate::features::drafts::strings::NOT_HERE;
use crate::features::editor;
use crate::features::notices::problems;
use crate::features::open::{fail, play_if_bare};
use crate::features::sharing::import_export;
use crate::shell::chunks::{
    CODE, DECODER, EXPERIMENT, LANES, MERMAID, SERVERS, TEXT, TRACE_IMPORT, editing, loaded,
};
use crate::state::drafts::DRAFT_ADDRESS;
use crate::state::imported_trace::Replay;
use crate::state::model::{Model, Place};
use crate::state::msg::{Cmd, NamedFile, Outcome};
use crate::state::options::Layer;
use crate::tools::imported_history::open::{self as history, is_history};
use crate::tools::{code, imported_trace, servers};

/// The start of the fragment in which `www/embed.js` hands over the text of its element.
const ELEMENT_TEXT: &str = "#input=";

/// Opens the fragment of the address, or a string that a script or a field has given.
pub fn link(model: &mut Model, text: &str, is_pasted: bool) -> Outcome {
    if let Some(escaped) = text.strip_prefix(ELEMENT_TEXT) {
        return (editing()?.open_text)(model, &unescape(escaped, b'%'));
    }
    // The store opens the entry's draft if there is one, with the code of the chunk `editing`.
    if text.trim_prefix('#') == DRAFT_ADDRESS {
        return editing().map(|_| fail(model, NOT_HERE.into(), None, ""));
    }
    // One word is a link, so a figure need not fetch the code that tells other inputs apart.
    if is_pasted && text.trim().contains(|it: char| it.is_whitespace() || it == '{') {
        return (editing()?.open_text)(model, text);
    }
    open_link(model, text, is_pasted)
}

/// Opens the text of an element or of `load()`.
pub fn text(model: &mut Model, text: &str) -> Outcome {
    if text.trim().is_empty() {
        let why = localized!(
            "There is nothing to show. Give a run, or a scenario’s text.",
            "没有可显示的内容。请提供 run 或场景文本。"
        );
        return Ok(fail(model, why, None, ""));
    }
    match classify_decoded("", &DecodedFile::of_text(text)) {
        InputKind::Steps(steps) => Ok(show_address((loaded(&TEXT)?.load)(model, &steps)?, model)),
        InputKind::Scenario(_) | InputKind::Script(_) | InputKind::Mermaid(_) => {
            file(model, "", text.as_bytes())
        }
        InputKind::Link(link) => open_link(model, &link, true),
        // Any text can be read as a log, which would hide a mistake in a first line or a link.
        _ if text.trim().contains('\n') => (loaded(&TEXT)?.load)(model, text),
        _ => open_link(model, text, true),
    }
}

fn open_link(model: &mut Model, text: &str, is_pasted: bool) -> Outcome {
    let is_kept_trace = imported_trace::open::is_bare_address(text);
    let destination = if is_kept_trace { Destination::Trace } else { Destination::of(text) };

    // Tests, histories and traces also need the browser commands in the chunk `editing`.
    let cmds = match destination {
        Destination::Code => {
            return Ok((editing().and(loaded(&CODE))?.open_link)(model, text, is_pasted));
        }
        Destination::History if !is_pasted => {
            return Ok((editing().and(loaded(&LANES))?.open_history)(model, &[]));
        }
        Destination::Servers => {
            return Ok((editing().and(loaded(&SERVERS))?.open_link)(model, text, is_pasted));
        }
        Destination::Write => (editing().and(loaded(&TEXT))?.open_example)(
            model,
            example_name(text).unwrap_or_default(),
        )?,
        Destination::Trace => {
            (editing().and(loaded(&TRACE_IMPORT))?.open_link)(model, text, is_pasted)
        }
        Destination::Diagram => (loaded(&MERMAID)?.open_link)(model, text),
        Destination::Experiment => (loaded(&EXPERIMENT)?.open_link)(model, text)?,
        Destination::Run | Destination::History => {
            import_export::open_link(model, text, !is_pasted)?
        }
    };
    if is_pasted {
        return Ok(show_address(cmds, model));
    }
    play_if_bare(model, &unabbreviated(&payload_of(text)));
    Ok(cmds)
}

pub fn file(model: &mut Model, name: &str, bytes: &[u8]) -> Outcome {
    if binary_kind(bytes).is_some() || model.is_testing() && code::address::is_executable(bytes) {
        return Ok((loaded(&CODE)?.open_file)(model, name, bytes));
    }

    let named = [(name, decoded(bytes)?)];
    let open_history =
        |model: &mut Model| -> Outcome { Ok((loaded(&LANES)?.open_history)(model, &named)) };

    let cmds = match classify_decoded(name, &named[0].1) {
        InputKind::Steps(text) if model.layer() != Layer::Full => {
            (loaded(&TEXT)?.load)(model, &text)?
        }
        InputKind::Steps(text) => show_address((loaded(&TEXT)?.open)(model, &text, None)?, model),
        InputKind::Mermaid(text) => {
            show_address((loaded(&MERMAID)?.open_text)(model, &text), model)
        }
        InputKind::History(_) => open_history(model)?,
        other if servers::open::takes(model, &other, name) => {
            (loaded(&SERVERS)?.open_files)(model, &named)
        }
        other if is_history(model, &other) => open_history(model)?,
        InputKind::Trace(source) | InputKind::Servers(source) => {
            show_address((loaded(&TRACE_IMPORT)?.open_source)(model, source), model)
        }
        InputKind::Link(text) => open_link(model, &text, true)?,
        InputKind::Script(text) => {
            let cmds = editor::update::open(model, &text)?;
            // A configuration may have a line such as `node a {`, too. It is no draft until edited.
            if name.is_empty()
                && model.editor.draft.as_ref().is_some_and(|it| !it.errors.is_empty())
            {
                model.drafts.untouched = Some(model.changes());
            }
            show_address(cmds, model)
        }
        InputKind::Scenario(text) => match link_of_file(&text, &catalog::protocols()) {
            Ok(Some(with_roles)) => open_link(model, &with_roles, true)?,
            Ok(None) => show_address(import_export::open_file(model, &text)?, model),
            Err(error) => fail(model, problems::sentence(&error.message()), None, ""),
        },
        InputKind::Picture => fail(model, problems::no_run_in_picture(), None, ""),
        InputKind::Binary => {
            fail(model, problems::sentence(&FileError::NotAnObject.message()), None, "")
        }
        InputKind::Invalid(invalid) => {
            fail(model, problems::sentence(&invalid.refusal(name)), None, "")
        }
    };

    warn_of_replacements(model, &named);
    Ok(cmds)
}

/// Opens files together, or the first if they can't be joined.
pub fn files(model: &mut Model, files: &[NamedFile]) -> Outcome {
    if files.iter().any(|(_, bytes)| binary_kind(bytes).is_some()) {
        return Ok((loaded(&CODE)?.open_files)(model, files.to_vec()));
    }
    let named = files.iter().map(|(name, bytes)| Ok((&name[..], decoded(bytes)?)));
    let named = named.collect::<Result<Vec<history::File>, &File>>()?;
    let kinds = Vec::from_iter(named.iter().map(|(name, file)| classify_decoded(name, file)));
    let steps = kinds.iter().find(|kind| matches!(kind, InputKind::Steps(_)));
    let diagram = kinds.iter().find(|kind| matches!(kind, InputKind::Mermaid(_)));
    let are_servers = servers::open::takes_all(model, &named, &kinds);
    let invalid = named.iter().zip(&kinds).find_map(|((name, _), kind)| match kind {
        InputKind::Invalid(invalid) if !are_servers => Some(invalid.refusal(name)),
        _ => None,
    });

    let cmds = if let Some(why) = invalid {
        fail(model, problems::sentence(&why), None, "")
    } else if let Some(InputKind::Steps(text)) = steps {
        let wanted = script_file(text).and_then(|path| path.rsplit('/').next());
        let script = named.iter().find(|(name, _)| Some(*name) == wanted);
        let script = script.map(|(_, file)| file.content());
        show_address((loaded(&TEXT)?.open)(model, text, script.as_deref())?, model)
    } else if let Some(InputKind::Mermaid(text)) = diagram {
        show_address((loaded(&MERMAID)?.open_text)(model, text), model)
    } else if are_servers {
        (loaded(&SERVERS)?.open_files)(model, &named)
    } else if kinds.iter().any(|kind| is_history(model, kind)) {
        (loaded(&LANES)?.open_history)(model, &named)
    } else if named.iter().any(|(name, file)| Source::of_decoded(name, file).is_some()) {
        show_address((loaded(&TRACE_IMPORT)?.open_files)(model, &named), model)
    } else {
        return files.first().map_or(Ok(Vec::new()), |(name, bytes)| file(model, name, bytes));
    };
    warn_of_replacements(model, &named);
    Ok(cmds)
}

pub fn unreadable(model: &mut Model, name: &str) -> Vec<Cmd> {
    let why = localized!(
        "“{name}” can’t be read. If it is a folder, open it and drop the files that it contains.",
        "无法读取“{name}”。如果它是文件夹，请打开它并拖入其中的文件。"
    );
    fail(model, why, None, "")
}

/// The decoder is a large download, which neither UTF-8 nor a picture needs.
fn decoded(bytes: &[u8]) -> Result<DecodedFile<'_>, &'static File> {
    match str::from_utf8(bytes) {
        Ok(text) => Ok(DecodedFile::of_text(text)),
        Err(_) if image_metadata::kind(bytes) == Kind::Png => {
            Ok(DecodedFile { bytes, ..DecodedFile::of_text("") })
        }
        Err(_) => Ok(loaded(&DECODER)?(bytes)),
    }
}

/// Says so if a log with invalid bytes has opened.
fn warn_of_replacements(model: &mut Model, files: &[history::File]) {
    let warning = files.iter().find_map(|(name, file)| Some(file.invalid?.warning(name)));
    if let Some(warning) = warning
        && model.notices.problem.is_none()
        && model.place != Place::History
    {
        model.notices.banner = Some(problems::sentence(&warning));
    }
}

/// Gives what has opened its own entry in the history, unless opening has failed.
fn show_address(mut cmds: Vec<Cmd>, model: &Model) -> Vec<Cmd> {
    if model.notices.problem.is_none() {
        cmds.extend([Cmd::AddEntry, Cmd::ShowLink]);
    }
    cmds
}

/// The chunk to load before [`run`].
pub fn chunk_needed_by(link: &str) -> Option<&'static File> {
    if is_linked(link) {
        return loaded(&TRACE_IMPORT).err();
    }
    if let Some(file) = catalog::sandboxes::sandbox_chunk(&payload_of(link)) {
        return Some(file);
    }
    match catalog::decode_link(link) {
        Ok(Decoding::NeedsChunk(file)) => Some(file),
        Ok(Decoding::Done(_)) | Err(_) => None,
    }
}

/// Plays a link's whole run without showing it.
pub fn run(link: &str) -> Result<Replay, String> {
    if is_linked(link) {
        return (TRACE_IMPORT.get().ok_or("a part of the page could not be fetched")?.run)(link);
    }
    if code::address::is_test(link) {
        return Err("this is the test of a real program; open it with load()".into());
    }
    if Destination::of(link) == Destination::Diagram {
        return Err("a Mermaid diagram is not simulated; open it with load()".into());
    }
    import_export::run(link)
}
