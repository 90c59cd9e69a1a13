//! Reads the TOML files that describe the protocols and their stories, and compiles them to Rust
//! for the build scripts of `protocols` and `search`. `docs/adding-a-protocol.md` describes their
//! keys.
//!
//! Start with [`Files::read_and_watch`]. [`facts`] handles a protocol's description, and
//! [`stories`] its folder of stories.

pub mod facts;
pub mod gallery;
pub mod search;
mod searches;
mod sections;
pub mod stories;

use std::path::{Path, PathBuf};

use crate::facts::Facts;
use crate::stories::Folder;
use crate::stories::value::Result;

/// The parsed TOML files of all protocols.
pub struct Files {
    /// The contents of each `protocol.toml` and `shared.toml`.
    pub facts: Vec<Facts>,
    /// The contents of each folder of stories.
    pub folders: Vec<Folder>,
    /// The searches of all `searches.txt`, a line each.
    pub searches: String,
}

impl Files {
    /// Reads the files below the protocols' `src`, and has Cargo run the calling build script again
    /// when one changes.
    pub fn read_and_watch(src: &Path) -> Result<Files> {
        let mut paths = stories::paths_below(src)?;
        paths.sort();
        // Not all of `src`, or an edit of a protocol's code would rebuild the search. A new
        // protocol comes with a change to the catalog.
        watch(&src.join("../../catalog/src/lib.rs"));
        let is_read = |path: &&PathBuf| {
            path.ends_with("stories") || path.ends_with(searches::FILE) || facts::is_file(path)
        };
        paths.iter().filter(is_read).for_each(|path| watch(path));
        let mut files = Files { facts: Vec::new(), folders: Vec::new(), searches: String::new() };
        for path in paths {
            if path.ends_with(stories::INDEX) {
                files.folders.push(Folder::read(&path)?);
            } else if facts::is_file(&path) {
                files.facts.push(Facts::read(&path)?);
            } else if path.ends_with(searches::FILE) {
                files.searches += &searches::read(&path)?;
            }
        }
        Ok(files)
    }
}

/// Tells Cargo to run the build script again when the path changes.
fn watch(path: &Path) {
    println!("cargo::rerun-if-changed={}", path.display());
}
