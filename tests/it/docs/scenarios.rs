//! The scenarios that the manual prints as code: each one runs, and every protocol has an example.

use std::collections::BTreeSet;

use splitbrain::catalog::PROTOCOLS;
use splitbrain::lang::Lang;
use splitbrain::scenario::script::OWN;
use splitbrain::scenario::text;
use splitbrain_scenario_testkit::docs::page;
use splitbrain_steps::{Resolved, Source, resolve, vocabulary};

const OPENING: &str = "```scenario\n";

/// A scenario with the paragraph that introduces it.
struct Example<'a> {
    lead: &'a str,
    text: &'a str,
}

fn examples(markdown: &str) -> Vec<Example<'_>> {
    let paragraphs = Vec::from_iter(markdown.split("\n\n"));
    let mut examples = Vec::new();
    for &[lead, next] in paragraphs.array_windows() {
        if let Some(block) = next.strip_prefix(OPENING) {
            examples.push(Example { lead, text: block.trim_end_matches(['`', '\n']) });
        }
    }
    examples
}

/// Returns the section of “Scenarios as text” that has this anchor.
fn section(anchor: &str, lang: Lang) -> String {
    let page = page("scenarios", lang);
    let (_, rest) = page.split_once(&format!("<a id=\"{anchor}\"></a>")).expect(anchor);
    rest.split("\n## ").next().unwrap_or(rest).to_string()
}

/// Returns what stands between backticks.
fn code_spans(markdown: &str) -> impl Iterator<Item = &str> {
    markdown.split('`').skip(1).step_by(2)
}

/// Runs a text, which must give neither an error nor a warning.
fn run(text: &str) -> Resolved {
    let source = Source { text, script: None, keys: "" };
    let resolved = resolve(source).unwrap_or_else(|failure| panic!("{text}\n{}", failure.error));
    assert_eq!(resolved.warnings, [], "{text}");
    resolved
}

/// Returns the words of a paragraph, with every node of a range such as “S1 to S3” or “A to C”.
fn words_with_ranges(paragraph: &str) -> BTreeSet<String> {
    let words = Vec::from_iter(paragraph.split(|c: char| !c.is_ascii_alphanumeric()));
    let mut found = BTreeSet::from_iter(words.iter().map(ToString::to_string));
    for range in words.array_windows() {
        if let [first, "to", last] = range
            && let (Some(from), Some(to)) = (first.chars().last(), last.chars().last())
            && let Some(prefix) = first.strip_suffix(from)
            && last.strip_suffix(to) == Some(prefix)
        {
            found.extend((from..=to).map(|end| format!("{prefix}{end}")));
        }
    }
    found
}

#[test]
fn the_printed_scenarios_run() {
    for name in ["start", "scenarios"] {
        for lang in [Lang::En, Lang::Zh] {
            let page = page(name, lang);
            let examples = examples(&page);
            assert!(!examples.is_empty(), "{name} in {lang:?}");
            for example in examples {
                run(example.text);
            }
        }
    }
}

#[test]
fn every_protocol_has_an_example() {
    for lang in [Lang::En, Lang::Zh] {
        let section = section("examples", lang);
        let shown =
            Vec::from_iter(examples(&section).iter().map(|it| run(it.text).scenario.protocol));
        // A script brings its own nodes and requests.
        for id in PROTOCOLS.iter().map(|info| info.id).filter(|id| *id != OWN) {
            assert!(shown.contains(&id), "scenarios.md#examples in {lang:?} has none for `{id}`");
        }
    }
}

#[test]
fn an_example_names_its_nodes_and_only_requests_that_they_take() {
    let section = section("examples", Lang::En);
    for Example { lead, text } in examples(&section) {
        let named = words_with_ranges(lead);
        for node in vocabulary(&run(text).scenario).expect("a vocabulary").nodes {
            assert!(named.contains(&node.name), "no {} in: {lead}", node.name);
        }

        let header = text.lines().next().expect("a first line");
        for request in code_spans(lead).filter(|span| span.contains(": ")) {
            run(&format!("{header}\n{request}"));
        }
    }
}

#[test]
fn the_cheat_sheet_has_only_valid_steps() {
    for lang in [Lang::En, Lang::Zh] {
        let section = section("cheat-sheet", lang);
        let lines = Vec::from_iter(code_spans(&section));
        run(lines[0]);
        let whole = lines.join("\n");
        let (steps, error) = text::steps(&whole);
        assert_eq!(error, None);
        assert_eq!(steps.len(), lines.len() - 1);
    }
}

#[test]
fn every_keyword_is_documented() {
    for lang in [Lang::En, Lang::Zh] {
        let page = page("scenarios", lang);
        for keyword in text::keywords() {
            let is_shown = [' ', '`'].iter().any(|end| page.contains(&format!("`{keyword}{end}")));
            assert!(is_shown, "scenarios.md in {lang:?} lacks `{keyword}`");
        }
    }
}
