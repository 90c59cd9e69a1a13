//! Decides which of the visualizer's inputs a file, a pasted text or the text of an element is.
//! [`Destination`](crate::destination::Destination) tells where a link leads.

use html_escape::decode_html_entities;
use splitbrain_catalog::hints::is_known_name;
use splitbrain_mermaid::detect::{EXTENSIONS as MERMAID_EXTENSIONS, is_mermaid};
use splitbrain_scenario::encoding::DecodedFile;
pub use splitbrain_scenario::input::InputKind;
use splitbrain_scenario::input::{SCRIPT_EXTENSION, detect};
use splitbrain_scenario::text::{BYTES_MAX, EXTENSION, after_keyword, is_scenario, name_in_header};

const LOG_EXTENSIONS: [&str; 4] = [".log", ".jsonl", ".out", ".itf.json"];

/// Classifies an input. `name` is the name of its file, or empty if it has none.
///
/// The first kind that is recognized wins: Mermaid, steps, a script, a picture, a scenario in JSON.
/// What is left is a link.
pub fn classify_decoded<'a>(name: &str, file: &DecodedFile<'a>) -> InputKind<'a> {
    match classify_written(name, file, |_| is_named_as_log(name)) {
        Some(written) => file.invalid.map_or(written, InputKind::Invalid),
        None => detect(name, file),
    }
}

/// Whether a file's name shows that a program has written it.
pub fn is_named_as_log(name: &str) -> bool {
    LOG_EXTENSIONS.iter().any(|extension| name.ends_with(extension))
}

/// A Mermaid diagram, the steps of a scenario, or the content of a figure's block or element.
/// `is_log` is asked about a text whose first line only resembles that of a scenario.
pub fn classify_written(
    name: &str,
    file: &DecodedFile,
    is_log: impl Fn(&str) -> bool,
) -> Option<InputKind<'static>> {
    let is_named = name.ends_with(EXTENSION);
    // In UTF-16, a text has twice as many bytes.
    let is_named_mermaid = MERMAID_EXTENSIONS.iter().any(|extension| name.ends_with(extension));
    if !is_named && !is_named_mermaid && file.bytes.len() > 2 * BYTES_MAX {
        return None;
    }

    let text = file.content().replace("\r\n", "\n").replace('\r', "\n");
    if let Some(figure) = of_block(&text).or_else(|| of_element(&text)) {
        return Some(figure);
    }

    if is_named_mermaid || is_mermaid(&text) {
        return Some(InputKind::Mermaid(text));
    }

    // A scenario in JSON may have any name.
    let is_steps = has_steps(&text, is_log) || is_named && !text.trim_start().starts_with('{');
    is_steps.then_some(InputKind::Steps(text))
}

/// Whether a text is meant as a scenario. After a known name, any mistake is the scenario's.
fn has_steps(text: &str, is_log: impl Fn(&str) -> bool) -> bool {
    let is_known = |name: &str| name.ends_with(SCRIPT_EXTENSION) || is_known_name(name);
    is_scenario(text) || name_in_header(text).is_some_and(is_known) && !is_log(text)
}

/// Classifies the content of a figure's block, which is a text or begins with a link.
pub fn classify_block(content: &str) -> InputKind<'static> {
    if is_mermaid(content) {
        return InputKind::Mermaid(content.to_string());
    }
    if after_keyword(content).is_some() {
        return InputKind::Steps(content.to_string());
    }
    InputKind::Link(content.trim().lines().next().unwrap_or_default().to_string().into())
}

/// The content of a text that is one fenced `splitbrain` or `mermaid` block.
fn of_block(text: &str) -> Option<InputKind<'static>> {
    let (opening, rest) = text.trim_start().split_once('\n')?;
    let info = opening.trim_start_matches(['`', '~']);
    let fence = &opening[..opening.len() - info.len()];
    let is_of_mermaid = info.trim_start().starts_with("mermaid");
    if fence.len() < 3 || !is_of_mermaid && !info.contains("splitbrain") {
        return None;
    }
    let content = blank_lines_before(rest, text) + rest.trim_end().strip_suffix(fence)?;
    Some(if is_of_mermaid { InputKind::Mermaid(content) } else { classify_block(&content) })
}

/// The steps or the diagram between the tags of a `<split-brain>` in HTML.
fn of_element(html: &str) -> Option<InputKind<'static>> {
    let (_, tag) = html.split_once("<split-brain")?;
    let (_, rest) = tag.split_once('>')?;
    // Prettier breaks lines inside tags, so none is matched with its `>`.
    let (mut content, _) = rest.split_once("</split-brain")?;
    let mut text = blank_lines_before(rest, html);
    if let Some((before, tag)) = content.split_once("<pre") {
        let (attributes, inside) = tag.split_once('>')?;
        text.extend(before.matches('\n').chain(attributes.matches('\n')));
        content = inside.split("</pre").next()?;
    }
    text += &decode_html_entities(content);
    let is_html = html.trim_start().starts_with('<');
    if is_html && is_mermaid(&text) {
        return Some(InputKind::Mermaid(text));
    }
    (is_html && after_keyword(&text).is_some()).then_some(InputKind::Steps(text))
}

/// An empty line for each line of `whole` before its `suffix`.
fn blank_lines_before(suffix: &str, whole: &str) -> String {
    whole[..whole.len() - suffix.len()].matches('\n').collect()
}
