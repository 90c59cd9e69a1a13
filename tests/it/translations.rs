//! Texts that await a translation. English is enough to begin with: these are shown in English in
//! both languages, and listed here with every run of the tests.
//!
//! `TRANSLATED=1 cargo test --test it translations` fails while there are any.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

/// What a text without a translation is made by.
const CONSTRUCTORS: [&str; 2] = ["StaticText::en(", "LocalizedText::en("];

#[test]
fn texts_without_a_translation_are_listed() {
    let mut waiting = Vec::new();
    for path in sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join("crates")) {
        let text = fs::read_to_string(&path).expect("a readable source");
        let lines = text.lines().take_while(|line| *line != "#[cfg(test)]");
        for (number, line) in lines.enumerate().filter(|(_, line)| awaits(line)) {
            let shown = path.strip_prefix(env!("CARGO_MANIFEST_DIR")).unwrap_or(&path).display();
            waiting.push(format!("{shown}:{}: {}", number + 1, line.trim()));
        }
        // What these say by default is English.
        for (method, what) in [("fn note(", "notes"), ("fn finding(", "findings")] {
            if text.contains("impl ProtocolView for ") && !text.contains(method) {
                waiting.push(format!("{}: the {what}", path.display()));
            }
        }
    }
    if !waiting.is_empty() {
        // Written straight out, for the output of a test that passes is not shown.
        let list = waiting.join("\n  ");
        let _ = writeln!(std::io::stderr(), "note: texts that await a translation:\n  {list}");
    }
    let is_strict = std::env::var_os("TRANSLATED").is_some();
    assert!(!is_strict || waiting.is_empty(), "{} texts await a translation", waiting.len());
}

/// An empty string stands for the Chinese of a story.
fn awaits(line: &str) -> bool {
    let code = line.trim();
    let is_comment = code.starts_with("//");
    let is_made = CONSTRUCTORS.iter().any(|constructor| code.contains(constructor));
    !is_comment && (is_made || code == "\"\"," || code.ends_with("\", \"\"),"))
}

fn sources(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("a file").path();
        if path.is_dir() {
            found.extend(sources(&path));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            found.push(path);
        }
    }
    found.sort();
    found
}

#[test]
fn a_text_without_a_translation_is_recognised() {
    assert!(awaits("    StaticText::en(\"node\"),") && awaits("        (\"A title\", \"\"),"));
    assert!(!awaits("    StaticText::new(\"node\", \"节点\"),"));
}
