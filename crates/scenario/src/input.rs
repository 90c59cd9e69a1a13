//! Tells a script, a picture, a scenario file and a link apart. The crates above add the kinds that
//! they can read.

use std::borrow::Cow;

use crate::encoding::{DecodedFile, InvalidText};
use crate::file::is_scenario;
use crate::image_metadata::{self, Kind};
use crate::link::repair::sealed_link_in;

/// The extension of scripts.
pub const SCRIPT_EXTENSION: &str = ".sb";

/// The kind of an input, with its decoded text. The text has not been parsed and may have errors.
///
/// [`detect`] returns no `Steps` or `Mermaid`. `splitbrain-render` adds those, because it knows the
/// catalog.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum InputKind<'a> {
    /// A scenario's text, without any markup around it. Its lines keep their numbers.
    Steps(String),
    /// The same of a Mermaid diagram, which may be of a kind that can't be drawn.
    Mermaid(String),
    /// A link, perhaps among other words or taken from a saved picture. Also any unknown text.
    Link(Cow<'a, str>),
    /// A scenario file, or any other JSON object.
    Scenario(Cow<'a, str>),
    /// A protocol in the script language.
    Script(Cow<'a, str>),
    /// An SVG or PNG file that holds no link.
    Picture,
    /// Anything else that is not valid text.
    Invalid(InvalidText),
}

/// Detects the kind of an input. `name` is the name of its file, or empty if it was pasted, piped
/// or given as an argument.
pub fn detect<'a>(name: &str, file: &DecodedFile<'a>) -> InputKind<'a> {
    if let Some(invalid) = file.invalid
        && image_metadata::kind(file.bytes) != Kind::Png
    {
        return InputKind::Invalid(invalid);
    }
    if let Some(kind) = script_or_picture(name, file) {
        return kind;
    }

    let text = uncommented_content(file);
    if is_object(&text) { InputKind::Scenario(text) } else { InputKind::Link(text) }
}

/// The kinds that are certain, whatever else a text may resemble.
pub fn script_or_picture<'a>(name: &str, file: &DecodedFile<'a>) -> Option<InputKind<'a>> {
    let format = image_metadata::kind(file.bytes);
    if format == Kind::Png {
        return Some(link_in_picture(file.bytes).unwrap_or(InputKind::Picture));
    }

    let text = file.content();
    if is_script(name, &text) {
        return Some(InputKind::Script(text));
    }
    if let Some(link) = link_in_picture(file.bytes) {
        return Some(link);
    }
    if format != Kind::Svg || !text.contains("<svg") {
        return None;
    }

    let mentions_link = sealed_link_in(text.trim()).is_some();
    Some(if mentions_link { InputKind::Link(text) } else { InputKind::Picture })
}

/// The [content](DecodedFile::content) of a file, without any comment lines above a scenario.
pub fn uncommented_content<'a>(file: &DecodedFile<'a>) -> Cow<'a, str> {
    let text = file.content();
    scenario_below_comments(&text).map_or(text, Cow::Owned)
}

/// Whether a text begins as a JSON object does.
pub fn is_object(text: &str) -> bool {
    // Hugo's shortcodes begin with two braces.
    text.trim_start().strip_prefix('{').is_some_and(|inside| !inside.starts_with('{'))
}

fn link_in_picture(bytes: &[u8]) -> Option<InputKind<'static>> {
    let payload = image_metadata::payload(bytes).filter(|payload| !payload.is_empty())?;
    Some(InputKind::Link(payload.into()))
}

/// If the text is a scenario below comment lines, returns it with those lines blanked, so that line
/// numbers stay the same.
fn scenario_below_comments(text: &str) -> Option<String> {
    let is_comment = |line: &&str| {
        let line = line.trim_start();
        line.is_empty() || line.starts_with("//") || line.starts_with('#')
    };
    let comments = text.split_inclusive('\n').take_while(is_comment);
    let (above, rest) = text.split_at(comments.clone().map(str::len).sum());
    let is_below = !above.trim().is_empty() && is_scenario(rest) && rest.contains("\"scenario\"");
    is_below.then(|| "\n".repeat(comments.count()) + rest)
}

/// Whether the input is a script. A log can have a line such as `node A {`, too, so a file without
/// the script extension must also begin with a declaration.
fn is_script(name: &str, text: &str) -> bool {
    name.ends_with(SCRIPT_EXTENSION)
        || ((name.is_empty() || splitbrain_script::begins_with_declaration(text))
            && splitbrain_script::is_script(text))
}
