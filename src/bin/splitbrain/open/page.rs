//! The single-file page, and how an input gets into it.
//!
//! The input travels inside the HTML file and not in its address: addresses have a length limit,
//! and some launchers drop the fragment of a `file:` URL.

use std::borrow::Cow;
use std::{env, fs};

use base64ct::{Base64, Encoding};
use serde::Serialize;

use crate::error::{CliError, invalid};
use crate::protected;

/// Empty unless the program was built with a page; see `build.rs`.
const EMBEDDED: &str = include_str!(concat!(env!("OUT_DIR"), "/page.html"));
const LOADER: &str = include_str!("loader.js");

/// What `loader.js` opens.
#[derive(Serialize)]
pub struct Content {
    query: String,
    fragment: String,
    files: Vec<File>,
    /// Whether the files belong to the link, and so must not overtake it.
    waits: bool,
}

#[derive(Serialize)]
struct File {
    name: String,
    base64: String,
}

impl Content {
    pub fn link(query: &str, payload: &str) -> Content {
        let fragment = format!("#{payload}");
        Content { query: query.to_string(), fragment, files: Vec::new(), waits: false }
    }

    /// Adds the WebAssembly program that a link to a test needs. It opens after the link.
    pub fn with_module(self, name: String, bytes: Vec<u8>) -> Content {
        Content { waits: true, ..self.with_files([(&name, &bytes)]) }
    }

    /// Adds files, as names and contents, that are opened once the page shows the link.
    pub fn with_files<'a>(
        self,
        files: impl IntoIterator<Item = (&'a String, &'a Vec<u8>)>,
    ) -> Content {
        let files = files
            .into_iter()
            .map(|(name, bytes)| File { name: name.clone(), base64: Base64::encode_string(bytes) });
        Content { files: files.collect(), ..self }
    }
}

/// Returns the page that `SPLITBRAIN_PAGE` names, or else the embedded one, if there is one.
pub fn load() -> Result<Option<Cow<'static, str>>, CliError> {
    match env::var_os("SPLITBRAIN_PAGE").filter(|path| !path.is_empty()) {
        Some(path) => fs::read_to_string(&path)
            .inspect(|_| protected::add(&path))
            .map(|page| Some(Cow::Owned(page)))
            .map_err(|error| invalid(format!("SPLITBRAIN_PAGE: {}: {error}", path.display()))),
        None => Ok((!EMBEDDED.is_empty()).then_some(Cow::Borrowed(EMBEDDED))),
    }
}

/// Adds the content and its loader to the page. They go before the content security policy, which
/// applies to what follows it and allows only the page's own script.
pub fn with_content(page: &str, content: &Content) -> Result<String, CliError> {
    // `dist/index.html` has a policy too, but needs the files beside it.
    let is_single_file = page.contains("data:application/wasm");
    let policy = page.find("Content-Security-Policy").and_then(|at| page[..at].rfind("<meta"));
    let at = match policy {
        Some(at) if is_single_file => at,
        _ => return Err(invalid("SPLITBRAIN_PAGE is not the single-file page, splitbrain.html")),
    };
    // Without a `<`, no text can end the element that holds it.
    let json = serde_json::to_string(content).map_err(invalid)?.replace('<', "\\u003c");
    let (before, after) = page.split_at(at);
    let data = "<script type=\"application/json\" id=\"splitbrain-content\">";
    // The byte order mark declares the encoding however far back the page's own declaration moves.
    Ok(format!("\u{feff}{before}{data}{json}</script><script>{LOADER}</script>{after}"))
}
