//! Walks files and folders, and finds the links in each file.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use splitbrain_scenario::encoding::{InvalidText, decode};

use crate::check_links::finder::{Finder, Found, Text};
use crate::check_links::{html, markdown, rst};
use crate::error::{CliError, file_error};

type Reader = fn(&mut Finder, Text);

/// How documents are read, by extension. A file of another kind is read as Markdown if it is given
/// by name. In a folder, only its figures are checked.
const READERS: [(&[&str], Reader); 5] = [
    (&["md", "markdown", "qmd", "rmd", "txt"], markdown::read),
    (&["mdx", "adoc", "org"], markdown::read_without_indented_code),
    (&["html", "htm", "xml", "vue", "astro", "svelte"], html::read),
    (&["rst"], rst::read),
    (&["ipynb"], markdown::read_notebook),
];
/// A larger file of an unknown kind is a video or an archive.
const OTHER_BYTES_MAX: u64 = 16 << 20;
/// Characters that code has, and a figure's link has not.
const OF_CODE: [char; 8] = ['\\', '"', '\'', '`', '$', '<', '(', ' '];

/// How a file was reached.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reached {
    ByName,
    InFolder,
    /// In installed code, such as Splitbrain's own page, which mentions figures without having any.
    InPackage,
}

/// What was found in files and folders.
#[derive(Default)]
pub struct Findings {
    /// Each with its file.
    pub links: Vec<(PathBuf, Found)>,
    /// The files whose links can't be checked, because they are not valid text.
    pub unreadable: Vec<(PathBuf, InvalidText)>,
    /// The folders that have been read, since a symbolic link may lead back to one.
    folders: BTreeSet<PathBuf>,
}

/// Reads files and folders in the order of their names, so that the report is the same everywhere.
pub fn find(paths: &[PathBuf], base: Option<&str>) -> Result<Findings, CliError> {
    let mut findings = Findings::default();
    paths.iter().try_for_each(|path| findings.add(path, Reached::ByName, base))?;
    Ok(findings)
}

impl Findings {
    fn add(&mut self, path: &Path, reached: Reached, base: Option<&str>) -> Result<(), CliError> {
        if path.is_dir() {
            self.add_folder(path, reached, base)
        } else if path.is_file() || reached == Reached::ByName {
            self.add_file(path, reached, base)
        } else {
            Ok(())
        }
    }

    fn add_folder(
        &mut self,
        folder: &Path,
        reached: Reached,
        base: Option<&str>,
    ) -> Result<(), CliError> {
        if !self.folders.insert(folder.canonicalize().map_err(file_error(folder))?) {
            return Ok(());
        }
        let is_package = reached == Reached::InPackage
            || folder.ends_with("node_modules")
            || folder.join("plugins/options.json").is_file();
        let reached = if is_package { Reached::InPackage } else { Reached::InFolder };

        let entries = fs::read_dir(folder).and_then(Iterator::collect::<Result<Vec<_>, _>>);
        let mut entries = entries.map_err(file_error(folder))?;
        entries.retain(|entry| !entry.file_name().as_encoded_bytes().starts_with(b"."));
        entries.sort_by_key(fs::DirEntry::file_name);
        entries.iter().try_for_each(|entry| self.add(&entry.path(), reached, base))
    }

    fn add_file(
        &mut self,
        path: &Path,
        reached: Reached,
        base: Option<&str>,
    ) -> Result<(), CliError> {
        let extension = path.extension().unwrap_or_default().to_string_lossy().to_ascii_lowercase();
        let known = READERS.iter().find(|(extensions, _)| extensions.contains(&&*extension));
        let named = (reached == Reached::ByName).then_some(markdown::read as Reader);
        let reader = known.map(|(_, read)| *read).or(named);
        let size = fs::metadata(path).map_err(file_error(path))?.len();
        if reader.is_none() && (reached == Reached::InPackage || size > OTHER_BYTES_MAX) {
            return Ok(());
        }

        let bytes = fs::read(path).map_err(file_error(path))?;
        let file = decode(&bytes);
        if reader.is_none() && file.text.contains('\0') {
            return Ok(());
        }
        let text = file.text.replace(['\0', '\u{feff}'], "").replace("\r\n", "\n");
        let text = Text { content: &text.replace('\r', "\n"), first_line: 1 };
        let found = match reader {
            Some(read) => found_by(read, Finder::new(base), text),
            None => figures_in_other(text, base),
        };

        // A folder may have any number of files in other encodings, as long as they have no links.
        match file.invalid {
            Some(invalid) if reached == Reached::ByName || !found.is_empty() => {
                self.unreadable.push((path.into(), invalid));
            }
            _ => self.links.extend(found.into_iter().map(|found| (path.into(), found))),
        }
        Ok(())
    }
}

fn found_by(read: Reader, mut finder: Finder, text: Text) -> Vec<Found> {
    read(&mut finder, text);
    finder.into_found()
}

/// The figures in a file of an unknown kind, such as a component or a template.
fn figures_in_other(text: Text, base: Option<&str>) -> Vec<Found> {
    let read: Reader = if text.content.contains(".. splitbrain::") {
        rst::read
    } else if text.content.contains("split-brain") || text.content.contains("splitbrain") {
        markdown::read_without_indented_code
    } else {
        return Vec::new();
    };
    let mut found = found_by(read, Finder::of_figures(base), text);

    // Code may put a figure together, or have it escaped in a string.
    found.retain(|Found { payload, .. }| match payload.ends_with('\n') {
        true => !payload.contains('\\'),
        false => payload.starts_with(char::is_alphanumeric) && !payload.contains(OF_CODE),
    });
    found
}
