//! What the tools need to know of files, to tell whether they take them.

use splitbrain_base::chunk;
use splitbrain_import::binary_kind;
use splitbrain_import::history::read::HISTORY_BYTES_MAX;
use splitbrain_page::shell::input::decoded_all;
use splitbrain_page::state::msg::READ_BYTES_MAX;
use splitbrain_page::tool::InputFile;
use splitbrain_renderer::input::{InputKind, classify_decoded};
use splitbrain_scenario::encoding::DecodedFile;

const _: () = assert!(READ_BYTES_MAX == HISTORY_BYTES_MAX, "histories are the largest files");

/// A text file, with its name.
pub type File<'a> = (&'a str, DecodedFile<'a>);

/// Asks `takes` about the files and their kinds. No tool for texts takes files among which is a
/// module, a recording, a scenario's text or a diagram. The error is the decoder's chunk.
pub fn ask<T: Default>(
    files: &[InputFile],
    takes: impl FnOnce(&[File], &[InputKind]) -> T,
) -> Result<T, &'static chunk::File> {
    if files.iter().any(|(_, bytes)| binary_kind(bytes).is_some()) {
        return Ok(T::default());
    }

    let files = decoded_all(files)?;
    let kinds = Vec::from_iter(files.iter().map(|(name, file)| classify_decoded(name, file)));
    let is_written = |kind: &InputKind| matches!(kind, InputKind::Steps(_) | InputKind::Mermaid(_));
    Ok(if kinds.iter().any(is_written) { T::default() } else { takes(&files, &kinds) })
}

/// Whether one of several files has invalid bytes, for which the page refuses them all.
pub fn are_refused(kinds: &[InputKind]) -> bool {
    kinds.len() > 1 && kinds.iter().any(|kind| matches!(kind, InputKind::Invalid(_)))
}
