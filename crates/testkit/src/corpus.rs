//! The corpus: other projects' test files, which are not in the repository.

use std::io::{self, Write};
use std::path::PathBuf;
use std::{env, fs, thread};

use serde_json::Value as Json;

use crate::repo_path;

const VARIABLE: &str = "SPLITBRAIN_CORPUS";

/// The folder that `SPLITBRAIN_CORPUS` names. A relative path starts at the repository's root.
pub struct Corpus {
    folder: PathBuf,
}

impl Corpus {
    /// Returns the corpus, or reports that the calling test is skipped if the variable is not set.
    pub fn open() -> Option<Corpus> {
        let thread = thread::current();
        Corpus::open_for(thread.name().unwrap_or("a test"))
    }

    /// Like [`Corpus::open`], but `what` names the part that is skipped.
    pub fn open_for(what: &str) -> Option<Corpus> {
        let Some(folder) = env::var_os(VARIABLE).filter(|folder| !folder.is_empty()) else {
            // The test harness captures `eprintln!`, but not a direct write.
            let line = format!("SKIPPED {what}: {VARIABLE} is not set\n");
            io::stderr().write_all(line.as_bytes()).expect("stderr is open");
            return None;
        };
        Some(Corpus { folder: repo_path(folder) })
    }

    /// Returns the path of a file or folder. Panics if it is missing.
    pub fn path(&self, name: &str) -> PathBuf {
        let path = self.folder.join(name);
        assert!(path.exists(), "{} is missing: check {VARIABLE}", path.display());
        path
    }

    pub fn bytes(&self, name: &str) -> Vec<u8> {
        fs::read(self.path(name)).expect(name)
    }

    pub fn json(&self, name: &str) -> Json {
        serde_json::from_slice(&self.bytes(name)).expect(name)
    }
}
