//! `check-links`: links in files of documentation.

use std::fs;
use std::path::PathBuf;

use regex_lite::Regex;
use splitbrain::scenario::scenario::ENGINE_EPOCH;
use splitbrain::scenario::text::link_with_text;

use crate::cli::commands::{printed, splitbrain};

/// Sealed, with the hash of its run.
const DUEL: &str = "paxos.duel?c=N.05Q1I4I&e=1.2d66757b";

/// A folder of its own, with these files.
fn folder(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder =
        std::env::temp_dir().join(format!("splitbrain-links-{name}-{}", std::process::id()));
    let _ = fs::remove_dir_all(&folder);
    for (file, text) in files {
        let path = folder.join(file);
        fs::create_dir_all(path.parent().expect("a folder")).expect("made");
        fs::write(path, text).expect("written");
    }
    folder
}

fn checked(folder: &PathBuf, more: &[&str]) -> (bool, String) {
    let mut arguments = vec!["check-links", folder.to_str().expect("text")];
    arguments.extend(more);
    let output = splitbrain(&arguments, "");
    let _ = fs::remove_dir_all(folder);
    (output.status.success(), String::from_utf8(output.stdout).expect("text"))
}

#[test]
fn a_link_whose_text_has_an_error_is_broken() {
    let text = "scenario commit n=2\nC1: transfer 30 from Checking to Savings\n";
    let sealed = printed(&["link", "encode", "commit?n=2&q=0-0-t1a2b30"], "");
    for (step, holds) in [("", true), ("crahs C1", false), ("crash C7", false)] {
        let link = link_with_text(sealed.trim(), &format!("{text}{step}\n"));
        let html = format!("<split-brain run=\"{}\"></split-brain>", link.replace('&', "&amp;"));
        let md = format!("[A](https://x.org/?upto=5#{link})\n\n```splitbrain\n{link}\n```\n");
        let (is_fine, out) = checked(&folder("text", &[("a.html", &html), ("b.md", &md)]), &[]);
        assert_eq!(is_fine, holds, "{out}");
        assert_eq!(
            out.matches("has an error in line 3").count(),
            if holds { 0 } else { 3 },
            "{out}"
        );
    }
}

#[test]
fn links_that_hold_are_counted() {
    let md = format!("See [a duel](https://x.org/p/?t=38#{DUEL}), or paxos#learning.\n# paxos\n");
    let html = format!("<iframe src=\"../s/?embed=1#{}\">", DUEL.replace('&', "&amp;"));
    let files = [
        ("a.md", md.as_str()),
        ("deep/b.html", html.as_str()),
        ("c.bin", "https://x.org/#paxos.never"),
        (".hidden/d.md", "https://x.org/#paxos.never"),
        ("e.md", "[anchor](chapter.html#ring) and https://y.org/#ring-buffer"),
    ];
    let folder = folder("good", &files);
    assert_eq!(checked(&folder, &[]), (true, String::from("2 links, 0 broken\n")));
}

#[test]
fn links_that_do_not_are_named_with_file_and_line() {
    let other_run = format!("paxos.duel?e={ENGINE_EPOCH}.00000000");
    let text = format!(
        "one\nhttps://x.org/#{}.\nhttps://x.org/#paxos.never?n=3\n`https://x.org/#{other_run}`\n",
        &DUEL[..DUEL.len() - 2]
    );
    let folder = folder("bad", &[("a.md", text.as_str())]);
    let (whole, told) = checked(&folder, &[]);
    assert!(!whole);
    for part in [
        "a.md:2:",
        "truncated",
        "a.md:3:",
        "paxos.never",
        "a.md:4:",
        "differs from the one",
        "3 links, 3",
    ] {
        assert!(told.contains(part), "{part}: {told}");
    }
}

#[test]
fn elements_name_runs_too() {
    let text = format!(
        "<split-brain run=\"{}\"></split-brain>\n<split-brain\n  run=\"paxos.never\">\n\
         <split-brain run=\"nothing\"> {{{{< splitbrain run=\"commit.blocked\" >}}}}\n\
         run=\"make\"\n",
        DUEL.replace('&', "&amp;")
    );
    let folder = folder("elements", &[("a.md", text.as_str())]);
    let (whole, told) = checked(&folder, &[]);
    assert!(!whole && told.contains("a.md:3: paxos.never"), "{told}");
    assert!(told.contains("a.md:4: nothing") && told.ends_with("4 links, 2 broken\n"), "{told}");
}

#[test]
fn fenced_blocks_name_runs_too() {
    let text = "```splitbrain\npaxos.duel\nTwo proposers\n```\n\n~~~ splitbrain\npaxos.never\n~~~\n\n\
                .. code-block:: splitbrain\n\n   paxos.nowhere?n=3\n\n```\nmake splitbrain\n```\n";
    let folder = folder("fences", &[("a.md", text)]);
    let (whole, told) = checked(&folder, &[]);
    assert!(!whole && told.contains("a.md:7: paxos.never"), "{told}");
    assert!(
        told.contains("a.md:12: paxos.nowhere") && told.ends_with("3 links, 2 broken\n"),
        "{told}"
    );
}

#[test]
fn blocks_in_quotes_and_lists_name_runs_too() {
    let text = "> ```splitbrain\n>\n> paxos.never\n> ```\n\n- ```splitbrain\n  paxos.duel\n  ```\n\n\
                1. > ~~~splitbrain\n   > paxos.nowhere\n   > ~~~\n\nBegin with ```splitbrain\nand go on.\n";
    let (whole, told) = checked(&folder("nested", &[("a.md", text)]), &[]);
    assert!(!whole && told.contains("a.md:3: paxos.never"), "{told}");
    assert!(told.contains("a.md:11: paxos.nowhere"), "{told}");
    assert!(told.ends_with("3 links, 2 broken\n"), "{told}");
}

#[test]
fn with_a_base_every_link_of_it_is_checked() {
    let text = "https://x.org/s/#paxoss?n=3 https://y.org/#other https://x.org/s/#commit";
    let folder = folder("base", &[("a.md", text)]);
    let (whole, told) = checked(&folder, &["--base", "https://x.org/s/"]);
    assert!(!whole && told.contains("paxoss") && told.contains("2 links, 1 broken"), "{told}");
}

#[test]
fn the_table_of_figures_holds() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/figures");
    let table = fs::read_to_string(format!("{folder}/expected.tsv")).expect("the table");
    for row in table.lines() {
        let cells: Vec<&str> = row.split('\t').collect();
        let [file, arguments, status, pattern] = cells[..] else { panic!("{row}") };
        let arguments = arguments.replace('\'', "");
        let path = format!("{folder}/{file}");
        let arguments: Vec<&str> =
            arguments.split(' ').map(|word| if word == "{}" { &path } else { word }).collect();
        let output = splitbrain(&arguments, "");
        let told = String::from_utf8(output.stdout).expect("text");
        assert_eq!(output.status.code(), status.parse().ok(), "{row}: {told}");
        assert!(Regex::new(pattern).expect("a pattern").is_match(&told), "{row}: {told}");
    }
}

/// The lines of the links that are reported, in a file in which every link is broken.
fn lines_found(file: &str, text: &str) -> Vec<usize> {
    let name = format!("{file}-{}", text.len());
    let (_, told) = checked(&folder(&name, &[(file, text)]), &[]);
    let places = told.lines().filter_map(|line| line.split_once(&format!("{file}:")));
    let lines: Vec<usize> =
        places.filter_map(|(_, rest)| rest.split(':').next()?.parse().ok()).collect();
    assert!(told.ends_with(&format!("{0} links, {0} broken\n", lines.len())), "{text}\n{told}");
    lines
}

#[test]
fn figures_are_found_wherever_a_generator_draws_them() {
    let cases: &[(&str, &str, &[usize])] = &[
        ("a.md", "```splitbrain {height=300}\nhttps://x.org/?t=3#paxso.duel\n```", &[2]),
        ("a.md", "---\ntitle: A\n---\r\n\r\n~~~splitbrain,wide\r\nnone\r\n~~~", &[6]),
        ("a.md", "```splitbrain\n```", &[1]),
        ("a.md", "!!! note\n    ```splitbrain\n    none\n    ```", &[3]),
        ("a.md", "=== \"Tab\"\n\n    ??? tip\n\n        ```splitbrain\n        none\n", &[6]),
        ("a.md", "````{note}\n```{splitbrain}\n:height: 3\n\nnone\n```\n````", &[5]),
        ("a.md", "```{code-block} splitbrain\n---\ncaption: A\n---\nnone\n```", &[5]),
        ("a.md", ":::{splitbrain}\n:height: 3\n\nnone\n:::", &[4]),
        ("a.md", "```{splitbrain} none\nTitle\n```", &[1]),
        ("a.rst", ".. splitbrain:: none\n\n.. splitbrain:: autoplay\n\n   none", &[1, 5]),
        ("a.md", "```{raw} html\n<split-brain run='none'></split-brain>\n```", &[2]),
        ("a.md", "[a]: https://x.org/#paxos.none\n\n**https://x.org/#2pc.none**。", &[1, 3]),
        ("a.md", "{{< splitbrain\n  run=\"none\" />}}", &[2]),
        ("a.mdx", "<Tabs>\n\n    ```splitbrain\n    none\n    ```\n\n</Tabs>", &[4]),
        ("a.mdx", "<split-brain style={{ margin: 0 }}\n  run=\"none\" />", &[2]),
        ("a.html", "<SPLIT-BRAIN\nlabel='a > b'\nRUN=none></SPLIT-BRAIN>", &[3]),
        ("a.html", "<p>\n<a\nhref=\"../&#35;paxos.none\">\nhttps://x.org/#raft.none", &[3, 4]),
        (
            "a.rst",
            "- .. code:: splitbrain\n\n     none\n\n`a <https://x.org/#raft.none>`_",
            &[3, 5],
        ),
        ("a.rst", ".. note::\n\n   .. splitbrain::\n      :t: 3\n\n      none", &[6]),
        ("a.rst", ".. raw:: html\n\n   <split-brain\n     run=\"none\">", &[4]),
        (
            "a.ipynb",
            "{\"cells\": [{\"cell_type\": \"markdown\",\n\"source\": [\n\"```splitbrain\\n\",\n\"none\"]}]}",
            &[4],
        ),
    ];
    for (file, text, lines) in cases {
        assert_eq!(lines_found(file, text), *lines, "{text}");
    }
}

#[test]
fn what_is_shown_as_code_or_commented_out_is_no_figure() {
    for (file, text) in [
        ("b.md", "````markdown\n```splitbrain\nhttps://x.org/#paxos.none\n```\n````"),
        ("b.md", "Write `<split-brain run=\"none\">`.\n\n    <split-brain run=\"none\">"),
        ("b.md", "<!--\n<split-brain run=\"none\">\n\n```splitbrain\nnone\n```\n-->"),
        ("b.md", "```splitbrain-script\nnone\n```\n{{</* splitbrain run=\"none\" */>}}"),
        ("b.html", "<pre><b>&lt;split-brain</b> run=\"none\"&gt; x#paxos.<i>du</i>el</pre>"),
        ("b.html", "<script>'<split-brain run=\"none\">'</script><x-y run=\"none\">"),
        ("b.vue", "<split-brain :run=\"link\" /><split-brain run=\"{{ link }}\" />"),
        ("b.rst", "Write::\n\n   .. code-block:: splitbrain\n\n      none"),
        ("b.rst", ".. code-block:: rst\n\n   .. splitbrain::\n\n      none"),
    ] {
        assert_eq!(lines_found(file, text), [0_usize; 0], "{text}");
    }
}

#[test]
fn what_the_page_opens_is_not_broken() {
    let names = "sandbox 2pc 3pc.sandbox own.kafka.sandbox gallery gallery.raft model-check history \
                 code code.example raft?f=2000cL raft?q=none&runs=5";
    let text: String = names.split(' ').map(|name| format!("https://x.org/#{name}\n")).collect();
    let told = checked(&folder("page", &[("a.md", &text)]), &["--base", "https://x.org/"]);
    assert_eq!(told, (true, String::from("12 links, 0 broken\n")));
}

mod thorough {
    use super::*;

    #[test]
    fn this_projects_own_documentation_holds() {
        let root = env!("CARGO_MANIFEST_DIR");

        // The tests beside these sites have figures that are broken on purpose.
        let sites = fs::read_dir(format!("{root}/tests/docs")).expect("the folder");
        let sites = sites.flatten().map(|entry| entry.path()).filter(|path| path.is_dir());
        let mut arguments =
            vec!["check-links".into(), format!("{root}/README.md"), format!("{root}/docs")];
        arguments.extend(sites.map(|site| site.to_string_lossy().into_owned()));

        let told = printed(&Vec::from_iter(arguments.iter().map(String::as_str)), "");
        assert!(told.ends_with(" 0 broken\n"), "{told}");
    }

    #[test]
    fn the_blocks_that_the_plugins_draw_are_found_and_no_others() {
        let cases: Vec<serde_json::Value> =
            serde_json::from_str(include_str!("../../figures/blocks.json")).expect("the table");
        for (case, ending) in cases.iter().zip(["\n", "\r\n", "\r"].iter().cycle()) {
            let lines: Vec<String> = serde_json::from_value(case["lines"].clone()).expect("lines");
            let link = lines.iter().position(|line| line.contains("paxos.duel")).expect("a link");
            let text = lines.join(ending).replace("paxos.duel", "https://x.org/#paxos.none");
            let expected = Vec::from_iter(case.get("drawn").map(|_| link + 1));
            for file in ["c.md", "c.mdx"] {
                assert_eq!(lines_found(file, &text), expected, "{}", case["name"]);
            }
        }
    }
}
