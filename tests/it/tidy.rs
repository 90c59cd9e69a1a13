//! Rules for the sources that neither Cargo nor Clippy can enforce. They are read as text.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use regex_lite::Regex;

/// The orphan rule keeps a protocol's view and stories in its crate. These are their files; all
/// others are the protocol itself.
const VIEW_FILES: &[&str] = &["view", "stories", "story_file", "facts", "listing", "lessons"];
/// These word a script's violations, whose texts read the state in which they are found.
const WORD_VIOLATIONS: [&str; 2] = ["own::history", "own::wording"];
/// What a protocol itself must not know: how it is shown, and how time passes.
const NOT_FOR_PROTOCOLS: &[&str] = &[
    "splitbrain_base::lang",
    "splitbrain_presentation",
    "splitbrain_scenario",
    "splitbrain_sim::recording",
    "splitbrain_sim::scheduler",
];

/// From the lowest.
const PAGE_LAYERS: [&[&str]; 4] = [&["state"], &["ui", "tool"], &["features"], &["shell"]];

/// The files that may look into a text.
const READ_TEXTS: [&str; 9] = [
    // The one module that finds names in our sentences.
    "crates/presentation/src/notes/reading.rs",
    // They decode the marks and the set phrases of stored stories, which can't be reworded.
    "crates/scenario/src/note_marks.rs",
    "crates/scenario/src/set_phrases.rs",
    // They read what a user's script has written, or make one of its identifiers.
    "crates/extras/check/src/model_check/invariants.rs",
    "crates/presentation/src/script/marks.rs",
    "crates/presentation/src/text/notation.rs",
    "crates/protocols/src/own/view/shown.rs",
    // They check and index texts, at build time and for the search.
    "crates/protocol-files/src",
    "crates/search/src/entry.rs",
];

const WORDS_PER_MAP: usize = 1_500;

/// As for a function, in clippy.toml.
const LINES_PER_NOTE: usize = 70;
const COLUMNS: usize = 100;
/// Files that may import each other in a circle. A protocol's own folder is left out: there the
/// protocol and its roles know each other.
const FILES_PER_CYCLE: usize = 8;

struct Source {
    path: PathBuf,
    /// Whether the file is part of a protocol, and not of its view or stories.
    is_protocol: bool,
    text: String,
    /// The text without comments and without what stands in string literals.
    code: String,
}

#[test]
fn protocols_know_neither_views_nor_the_scheduler() {
    let protocols: Vec<Source> = sources().into_iter().filter(|it| it.is_protocol).collect();
    assert!(!protocols.is_empty());
    let mut wrong = Vec::new();
    for source in protocols {
        for path in NOT_FOR_PROTOCOLS.iter().filter(|path| source.code.contains(*path)) {
            let module = module_of(&source);
            let is_wording = WORD_VIOLATIONS.iter().any(|it| module.contains(it));
            if !(is_wording && *path == "splitbrain_base::lang") {
                wrong.push(format!("{}: {path}", source.path.display()));
            }
        }
    }
    report("imports that belong in a view", &wrong);
}

/// Tests may drive a feature through the router.
#[test]
fn no_layer_of_the_page_imports_from_a_higher_one() {
    let level = |name: &str| PAGE_LAYERS.iter().position(|layer| layer.contains(&name));
    let mut wrong = Vec::new();
    for source in sources() {
        let module = module_of(&source);
        let Some(path) = module.strip_prefix("crates/page/src::") else { continue };
        if ["lib", "main"].contains(&path) || path.split("::").any(|part| part == "tests") {
            continue;
        }
        let own = path.split("::").next().and_then(level);
        let code = source.code.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
        let upward =
            imports(code).into_iter().filter(|it| it.split("::").next().and_then(level) > own);
        wrong.extend(upward.map(|import| format!("{path}: {import}")));
        if own.is_none() || code.contains("super::") {
            wrong.push(format!("{path}: is in no layer, or imports by a relative path"));
        }
        if code.contains("chunk!") && !path.starts_with("shell::chunks") {
            wrong.push(format!("{path}: declares a chunk outside of shell/chunks"));
        }
    }
    report("against the page's layers", &wrong);
}

/// Rewording a sentence must not change what code does with it.
#[test]
fn no_code_takes_our_own_texts_apart() {
    let (mut wrong, mut unused) = (Vec::new(), Vec::from(READ_TEXTS));
    for source in sources() {
        let is_test = module_of(&source).split("::").any(|part| part == "tests");
        if is_test || source.path.starts_with("crates/testing") {
            continue;
        }

        let code = source.code.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
        for line in text_surgery(code) {
            match READ_TEXTS.into_iter().find(|reader| source.path.starts_with(reader)) {
                Some(reader) => unused.retain(|it| *it != reader),
                None => wrong.push(format!("{}:{line}", source.path.display())),
            }
        }
    }
    report("sentences that are split, searched or spliced", &wrong);
    assert!(unused.is_empty(), "these need no exception: {unused:?}");
}

#[test]
fn text_surgery_is_found() {
    assert_eq!(text_surgery("a.en.contains(x);\nnodes.contains(x);\nzh.replace(a, b);"), [1, 3]);
    assert_eq!(text_surgery("note.get(lang).split_once(x)"), [1]);
    assert_eq!(text_surgery("a.en.trim_end();\na.en.trim_end_matches(x);"), [2]);
}

/// The lines that call a method of `str` that looks into a text in one of the languages.
fn text_surgery(code: &str) -> Vec<usize> {
    let text = r"(\b(en|zh)|\.get\((lang|Lang::\w+)\))\s*";
    let searches = "contains|starts_with|ends_with|r?find|r?split|match";
    let edits = r"strip_|replace|trim_\w*(matches|fix)";
    let call = Regex::new(&format!(r"{text}\.({searches}|{edits})")).expect("a pattern");
    call.find_iter(code).map(|found| code[..found.end()].lines().count()).collect()
}

#[test]
fn languages_kept_apart_are_found() {
    assert_eq!(languages_apart("fn note_zh() {}\nlet (ring, en, zh) = look();"), [1, 2]);
    assert_eq!(languages_apart("match (lang, n) {\n    (Lang::Zh, _) => \"是\",\n}"), [1]);
    assert!(languages_apart("match lang {\n    Lang::Zh => text.zh,\n}\n\"是\"").is_empty());
}

/// These tell where to find things, so the things have to be there.
#[test]
fn the_maps_name_files_that_exist() {
    let tops = ["crates/", "tests/", "src/", "tools/", "docs/", "www/"];
    let mut wrong = Vec::new();
    // The guide to the tests also names commands, and files of other projects.
    for (file, tops) in [("ARCHITECTURE.md", &tops[..]), ("tests/README.md", &tops[..2])] {
        let map = fs::read_to_string(file).expect("a map");
        let quoted = map.split('`').skip(1).step_by(2);
        let paths = quoted.filter(|quoted| tops.iter().any(|top| quoted.starts_with(top)));
        let missing = paths.filter(|path| !Path::new(path).exists());
        wrong.extend(missing.map(|path| format!("{file}: {path}")));
    }
    report("paths without a file", &wrong);
}

#[test]
fn the_map_stays_short() {
    let map = fs::read_to_string("ARCHITECTURE.md").expect("the map");
    let words = map.split_whitespace().count();
    assert!(words <= WORDS_PER_MAP, "{words} words: move a detail to the comment of its module");
}

#[test]
fn the_guide_to_the_tests_lists_their_folders() {
    let guide = fs::read_to_string("tests/README.md").expect("the guide");
    let row = Regex::new(r"(?m)^\| `([\w-]+)/` \|").expect("a pattern");
    let mut listed = Vec::from_iter(row.captures_iter(&guide).map(|row| row[1].to_string()));

    let mut folders = Vec::new();
    for entry in fs::read_dir("tests").expect("the tests") {
        let entry = entry.expect("a file");
        if entry.path().is_dir() {
            folders.push(entry.file_name().to_string_lossy().into_owned());
        }
    }

    listed.sort();
    folders.sort();
    assert_eq!(listed, folders, "tests/README.md needs one row for each folder");
}

/// A filter that ignores its item is an `if` in disguise.
#[test]
fn a_condition_is_an_if() {
    let mut paths = Vec::new();
    for folder in ["benches", "crates", "examples", "src", "tests", "tools", "www"] {
        collect(&root().join(folder), &mut paths);
    }
    let mut wrong = Vec::new();
    for path in paths {
        let text = fs::read_to_string(&path).expect("a source file is readable");
        let lines = disguised_conditions(&text).into_iter();
        wrong.extend(lines.map(|line| format!("{}:{line}", path.display())));
    }
    report("filters that ignore their item", &wrong);
}

#[test]
fn disguised_conditions_are_found() {
    let code = "a.filter(|_| on);\na.filter(|it| on);\na.filter(move |_x| on);\n// .filter(|_| on)";
    assert_eq!(disguised_conditions(code), [1, 3]);
    assert_eq!(disguised_conditions("a\n.filter(\n    |_| on)"), [3]);
}

/// The lines on which a call of `filter` takes a closure that ignores its argument.
fn disguised_conditions(text: &str) -> Vec<usize> {
    if !text.contains("|_") {
        return Vec::new();
    }
    let code = strip(text);
    let mut lines = Vec::new();
    for (start, call) in code.match_indices(".filter(") {
        let closure = code[start + call.len()..].trim_start().trim_start_matches("move ");
        if closure.starts_with("|_") {
            lines.push(code[..=code.len() - closure.len()].lines().count());
        }
    }
    lines
}

#[test]
fn files_begin_with_what_they_are() {
    let wrong: Vec<String> = sources()
        .iter()
        .filter(|source| !source.text.starts_with("//!"))
        .map(|source| source.path.display().to_string())
        .collect();
    report("files without a module comment", &wrong);
}

/// For a selector such as `a:has(b) li` or `a:has(b) :first-child`, Chromium restyles all such
/// elements whenever an element comes or goes. That took a third of each frame.
#[test]
fn styles_after_has_name_a_class() {
    let condition = Regex::new(r":has\([^()]*\)").expect("a pattern");
    let mut wrong = Vec::new();
    for file in fs::read_dir(root().join("www/styles")).expect("the styles") {
        let path = file.expect("a file").path();
        if path.ends_with("print.css") || path.ends_with("paper.css") {
            continue;
        }
        let text = fs::read_to_string(&path).expect("a style sheet");
        for line in text.lines() {
            let selector = line.split('{').next().unwrap_or_default();
            let after = selector.split_once(":has(").and_then(|(_, rest)| rest.split_once(") "));
            let after = condition.replace_all(after.map_or("", |(_, after)| after), ":has");
            let words = after.split([' ', ',', '>', '(']);
            let is_wide = |word: &str| {
                word.starts_with(|first: char| first == '*' || first.is_alphabetic())
                    || word.starts_with(':') && word != ":is"
            };
            if words.into_iter().any(is_wide) {
                wrong.push(format!("{}: {selector}", path.display()));
            }
        }
    }
    report("selectors that make each frame slow", &wrong);
}

#[test]
fn nothing_is_left_undone() {
    let mut wrong = Vec::new();
    for source in sources() {
        if source.code.contains("#[ignore") || source.code.contains("allow(dead_code)") {
            wrong.push(format!("{}: ignored or dead", source.path.display()));
        }
        if source.path.starts_with("crates/catalog") && source.code.contains("#[test]") {
            wrong.push(format!("{}: unit tests are not built here", source.path.display()));
        }
        if source.text.contains("TODO") {
            wrong.push(format!("{}: TODO", source.path.display()));
        }
    }
    report("unfinished", &wrong);
}

#[test]
fn every_protocol_has_golden_files_and_caveats() {
    let mut wrong = Vec::new();
    let is_protocol = |source: &Source| {
        source.path.starts_with("crates/protocols") && source.code.contains(" Protocol for ")
    };
    for source in sources().into_iter().filter(is_protocol) {
        let folder = source.path.parent().unwrap_or(&source.path).join("runs");
        let has_runs =
            fs::read_dir(root().join(&folder)).is_ok_and(|mut files| files.next().is_some());
        if !has_runs {
            wrong.push(format!("{} has no golden run", folder.display()));
        }
        let facts = fs::read_to_string(root().join(folder.with_file_name("protocol.toml")));
        let is_in_toml = facts.is_ok_and(|facts| facts.contains("\n[caveats]"));
        if is_in_toml == source.text.contains("\n//! # Caveats") {
            let advice = "needs its caveats in protocol.toml, and not again in its comment";
            wrong.push(format!("{} {advice}", source.path.display()));
        }
    }
    report("protocols without their proof", &wrong);
}

/// Behind the rule it breaks, in the comment that a protocol's file begins with.
#[test]
fn every_parameter_that_breaks_a_rule_is_named_beside_the_rule() {
    let mut wrong = Vec::new();
    let sources = sources();
    for source in sources.iter().filter(|source| source.path.starts_with("crates/protocols")) {
        let main = source.path.with_file_name("mod.rs");
        let main = sources.iter().find(|other| other.path == main);
        let rules = ["ParamSpec::rule(\"", "ParamSpec::quorum(\""];
        let keys = rules.iter().flat_map(|rule| source.text.split(rule).skip(1));
        for key in keys.filter_map(|rest| rest.split('"').next()) {
            let named = format!("`{key}`");
            let comment = main.map(|main| main.text.lines().take_while(|l| l.starts_with("//!")));
            if !comment.is_some_and(|mut lines| lines.any(|line| line.contains(&named))) {
                wrong.push(format!("{}: {key}", source.path.display()));
            }
        }
    }
    report("parameters that no numbered rule names", &wrong);
}

/// The numbers of the lines with a function for one language, a tuple of both, or a `match` on the
/// language that has Chinese in its arms.
fn languages_apart(text: &str) -> Vec<usize> {
    let lines: Vec<&str> = text.lines().collect();
    let indent = |line: &str| line.len() - line.trim_start().len();
    let is_chinese = |letter: char| matches!(letter, '\u{3000}'..='\u{9fff}' | '，' | '：');
    let mut found = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        let code = strip(line);
        let words = |start: &str, end: char| {
            let after = code.split_once(start).map_or("", |(_, after)| after);
            let part = after.split(end).next().unwrap_or_default();
            part.split(|letter: char| !letter.is_alphanumeric() && letter != '_')
        };
        let mut arms = lines[index + 1..].iter().take_while(|arm| indent(arm) > indent(line));
        if words("fn ", '(').any(|name| name.ends_with("_zh") || name.ends_with("_en"))
            || words("let (", '=').any(|name| name == "zh" || name.ends_with("_zh"))
            || words("match ", '{').any(|name| name == "lang")
                && code.trim_end().ends_with('{')
                && arms.clone().any(|arm| arm.contains("Lang::"))
                && arms.any(|arm| arm.contains(is_chinese))
        {
            found.push(index + 1);
        }
    }
    found
}

/// The lines of the longest arm of the `match` in `fn text`.
fn longest_arm(text: &str) -> usize {
    let function = text.split_once("fn text").and_then(|(_, rest)| rest.split("\n}\n").next());
    let arms = function.unwrap_or_default().split("\n        Note::");
    arms.map(|arm| arm.lines().count()).max().unwrap_or(0)
}

fn report(what: &str, wrong: &[String]) {
    assert!(wrong.is_empty(), "{what}:\n  {}", wrong.join("\n  "));
}

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// The Rust files in the `src` of every package.
fn sources() -> Vec<Source> {
    let mut paths = Vec::new();
    collect(&root().join("src"), &mut paths);
    for folder in splitbrain_testkit::crate_folders() {
        collect(&folder.join("src"), &mut paths);
    }
    paths.sort();
    let read = |absolute: PathBuf| {
        let text = fs::read_to_string(&absolute).expect("a source file is readable");
        let path = absolute.strip_prefix(root()).expect("inside").to_path_buf();
        Source { is_protocol: is_protocol(&path, &text), code: strip(&text), path, text }
    };
    paths.into_iter().map(read).collect()
}

/// A small protocol may have its view in the same file.
fn is_protocol(path: &Path, text: &str) -> bool {
    let module = path.with_extension("");
    let is_view = module.iter().any(|part| VIEW_FILES.iter().any(|view| part == *view))
        || text.contains("impl ProtocolView for ");
    path.starts_with("crates/protocols") && !is_view
}

fn collect(directory: &Path, paths: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(directory).expect("a source directory") {
        let path = entry.expect("a directory entry").path();
        if path.ends_with("target") || path.ends_with("node_modules") {
            continue;
        }
        if path.is_dir() {
            collect(&path, paths);
        } else if path.extension().is_some_and(|ext| ext == "rs") {
            paths.push(path);
        }
    }
}

/// Blanks out line comments and the insides of string literals on one line; enough for sources
/// that rustfmt has laid out.
fn strip(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for line in text.lines() {
        let mut chars = line.chars().peekable();
        let mut in_string = false;
        while let Some(c) = chars.next() {
            match c {
                '\\' if in_string => {
                    chars.next();
                }
                '\'' if !in_string && chars.peek() == Some(&'"') => {
                    chars.next();
                }
                '"' => in_string = !in_string,
                '/' if !in_string && chars.peek() == Some(&'/') => break,
                c if !in_string => out.push(c),
                _ => {}
            }
        }
        out.push('\n');
    }
    out
}

/// Everything named after `crate::`, groups spread out.
fn imports(code: &str) -> Vec<String> {
    let flat: String = code.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut found = Vec::new();
    for (at, root) in flat.match_indices("crate::") {
        spread("", &flat[at + root.len()..], &mut found);
    }
    found
}

/// The path of a file's module, after the folder of its package: `crates/sim/src::world::network`.
fn module_of(source: &Source) -> String {
    let path = source.path.with_extension("");
    let below = path.iter().skip_while(|part| *part != "src").skip(1);
    let parts = below.filter(|part| *part != "mod").map(|part| part.to_string_lossy());
    parts.fold(package_of(source), |module, part| format!("{module}::{part}"))
}

fn package_of(source: &Source) -> String {
    let src = source.path.ancestors().find(|folder| folder.ends_with("src"));
    src.expect("inside src").display().to_string()
}

/// The modules that a file names, by their positions. Its tests don't count.
fn imported(source: &Source, modules: &BTreeMap<String, usize>) -> Vec<usize> {
    let code = source.code.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
    let module_of_item = |path: String| {
        let path = format!("{}::{path}", package_of(source));
        let ends = path.match_indices("::").map(|(end, _)| end).chain([path.len()]);
        ends.filter_map(|end| modules.get(&path[..end])).last().copied()
    };
    with_paths_below(code, imports(code)).into_iter().filter_map(module_of_item).collect()
}

/// Adds the paths that begin with an imported module: `ring::update::f` after `use crate::ring`.
fn with_paths_below(code: &str, imports: Vec<String>) -> Vec<String> {
    let is_in_path = |c: char| c.is_alphanumeric() || c == '_' || c == ':';
    let paths: Vec<_> =
        code.split(|c| !is_in_path(c)).filter_map(|path| path.split_once("::")).collect();
    let mut found = imports.clone();
    for import in &imports {
        let module = import.trim_end_matches("::self");
        let below = paths.iter().filter(|(head, _)| module.rsplit("::").next() == Some(head));
        found.extend(below.map(|(_, rest)| format!("{module}::{rest}")));
    }
    found
}

/// Which files are reached by following imports, at least one.
fn reach(from: usize, imports: &[Vec<usize>]) -> Vec<bool> {
    let mut reached = vec![false; imports.len()];
    let mut next = imports[from].clone();
    while let Some(file) = next.pop() {
        if !std::mem::replace(&mut reached[file], true) {
            next.extend(&imports[file]);
        }
    }
    reached
}

/// Reads one path or one `{group}` at the start of `rest`; returns what follows it.
fn spread<'a>(prefix: &str, rest: &'a str, found: &mut Vec<String>) -> &'a str {
    if let Some(mut inner) = rest.strip_prefix('{') {
        loop {
            inner = inner.trim_start_matches([' ', ',']);
            if inner.is_empty() || inner.starts_with('}') {
                return inner.get(1..).unwrap_or_default();
            }
            let after = spread(prefix, inner, found);
            if after.len() == inner.len() {
                return after;
            }
            inner = after.trim_start_matches(|c: char| c != ',' && c != '}');
        }
    }
    let end = rest.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(rest.len());
    let path = format!("{prefix}{}", &rest[..end]);
    match rest[end..].strip_prefix("::") {
        Some(deeper) => spread(&format!("{path}::"), deeper, found),
        None => {
            found.push(path);
            &rest[end..]
        }
    }
}

#[test]
fn the_reader_of_imports_reads_groups() {
    let code = "use crate::sim::{time::Time, fault::{Fault, Kind}};\nfn f(x: crate::view::A) {}";
    assert_eq!(
        imports(code),
        ["sim::time::Time", "sim::fault::Fault", "sim::fault::Kind", "view::A"]
    );
    let code = "use crate::ring::{self, Key};\nfn f() { ring::update::f(string::g()) }";
    assert_eq!(
        with_paths_below(code, imports(code)),
        ["ring::self", "ring::Key", "ring::update::f"]
    );
    assert_eq!(strip("let a = \"HashMap\"; // f32"), "let a = ; \n");
}

mod thorough {
    use super::*;

    /// A text has both languages in one value or one call: `words!`, `localized!` or `text!`.
    #[test]
    fn no_text_keeps_its_languages_apart() {
        let mut wrong = Vec::new();
        for source in sources() {
            // One defines these, and the other writes code that uses them.
            let is_below = ["crates/base", "crates/protocol-files"]
                .iter()
                .any(|it| source.path.starts_with(it));
            if !is_below {
                let lines = languages_apart(&source.text).into_iter();
                wrong.extend(lines.map(|line| format!("{}:{line}", source.path.display())));
            }
        }
        report("texts that should use the macros or types of `splitbrain_base`", &wrong);
    }

    #[test]
    fn import_cycles_stay_small() {
        let sources = sources();
        let modules = sources.iter().map(module_of).zip(0..).collect();
        let imports: Vec<Vec<usize>> =
            sources.iter().map(|source| imported(source, &modules)).collect();
        let reached: Vec<Vec<bool>> =
            (0..sources.len()).map(|from| reach(from, &imports)).collect();
        let mut wrong = Vec::new();
        for file in 0..sources.len() {
            let cycle: Vec<usize> =
                (0..sources.len()).filter(|to| reached[file][*to] && reached[*to][file]).collect();
            if cycle.len() > FILES_PER_CYCLE && cycle[0] == file && !sources[file].is_protocol {
                let names = cycle.iter().map(|file| sources[*file].path.display().to_string());
                wrong.push(format!("{}: {}", cycle.len(), names.collect::<Vec<_>>().join(" ")));
            }
        }
        report("files that import each other in a circle", &wrong);
    }

    #[test]
    fn lines_and_the_arms_of_notes_keep_their_size() {
        let mut wrong = Vec::new();
        for source in sources() {
            // One `match` words all notes of a protocol, and Clippy's limit is lifted for it.
            if source.path.ends_with("view/notes.rs") && longest_arm(&source.text) > LINES_PER_NOTE
            {
                wrong.push(format!("{}: an arm of fn text", source.path.display()));
            }
            for (number, line) in source.text.lines().enumerate() {
                let columns = line.chars().count();
                // A sentence of prose is one literal on a line of its own: rustfmt leaves it whole.
                let is_prose = line.trim_start().starts_with('"');
                if columns > COLUMNS && !is_prose {
                    let place = format!("{}:{}", source.path.display(), number + 1);
                    wrong.push(format!("{place}: {columns} columns"));
                }
            }
        }
        report("too long", &wrong);
    }
}
