//! `splitbrain open`, with stand-ins for the page and the browser. The real ones are in
//! `tests/browser/tests/open.mjs`.

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Output};

use base64ct::{Base64, Encoding};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::cli::commands::{PROGRAM, isolated, output_of};
use crate::cli::stored_tests::{LINK, RECORDING};

const PAGE: &str = "<head><meta http-equiv=Content-Security-Policy content=\"default-src 'none'\">\
                    <link href=\"data:application/wasm;base64,\"></head>";

/// A working folder with the page, which is also the temporary folder.
struct Folder(TempDir);

impl Folder {
    fn new() -> Folder {
        let folder = Folder(tempfile::tempdir().expect("a folder"));
        fs::write(folder.path("page.html"), PAGE).expect("a page");
        folder
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn open(&self, arguments: &[&str]) -> Command {
        let mut command = isolated(PROGRAM);
        command.arg("open").args(arguments).current_dir(&self.0).env("TMPDIR", self.0.path());
        command.env("SPLITBRAIN_PAGE", "page.html").env("BROWSER", "./no-such-browser");
        command
    }

    /// The HTML file for an input, and what its loader is given.
    fn written(&self, input: &str, stdin: &str) -> (String, Value) {
        self.written_for(&[input], stdin)
    }

    fn written_for(&self, arguments: &[&str], stdin: &str) -> (String, Value) {
        let mut command = self.open(&[arguments, &["--no-browser", "-o", "out.html"]].concat());
        let output = output_of(&mut command, stdin.as_bytes());
        assert!(output.status.success() && output.stderr.is_empty(), "{output:?}");
        let html = fs::read_to_string(self.path("out.html")).expect("the file");
        let data = html.split("id=\"splitbrain-content\">").nth(1).expect("the content");
        let content = serde_json::from_str(data.split('<').next().expect("text")).expect("JSON");
        (html, content)
    }
}

fn stderr(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

#[test]
fn a_link_is_in_the_file_with_its_view_options() {
    let (_, content) = Folder::new().written("https://x.org/p/?t=140&lang=zh#paxos?n=5", "");
    let expected =
        json!({"query": "?t=140&lang=zh", "fragment": "#paxos?n=5", "files": [], "waits": false});
    assert_eq!(content, expected);
}

#[test]
fn servers_are_dropped_on_the_page_even_if_they_are_one_line() {
    let folder = Folder::new();
    for text in ["cache1:11211,cache2:11211", "upstream u {\n  server a:80;\n}"] {
        let (_, content) = folder.written("-", text);
        assert_eq!(content["files"][0]["base64"], Base64::encode_string(text.as_bytes()));
    }
    assert_eq!(folder.written("servers", "").1["fragment"], "#servers");
}

#[test]
fn a_trace_enters_the_address_only_if_it_is_given_as_a_link() {
    let stored = |name| format!("{}/tests/compat/73304a52/{name}", env!("CARGO_MANIFEST_DIR"));
    let folder = Folder::new();
    let fragment = |arguments: &[&str]| {
        let output = output_of(&mut folder.open(&[arguments, &["-o", "-"]].concat()), b"");
        let html = String::from_utf8_lossy(&output.stdout);
        let (_, rest) = html.split_once("\"fragment\":\"#").expect("a fragment");
        rest.split('"').next().expect("its end").to_string()
    };
    assert_eq!(fragment(&[&stored("images/trace.svg")]), "gallery");
    assert_eq!(fragment(&[&stored("trace.log"), "--text", "above"]), "gallery");
    let link = fs::read_to_string(stored("trace.link")).expect("a link");
    assert_eq!(fragment(&[&link]), link);
}

#[test]
fn a_dash_prints_the_file_and_opens_nothing() {
    let folder = Folder::new();
    let output = output_of(&mut folder.open(&["paxos", "-o", "-"]), b"");
    assert_eq!(stderr(&output), "");
    assert_eq!(output.stdout, folder.written("paxos", "").0.as_bytes());
    assert!(!folder.path("-").exists());
}

#[test]
fn a_file_of_any_length_arrives_whole_and_stays_text() {
    let folder = Folder::new();
    let markup = "</script><script>alert(1)</script><!--";
    let log = format!("{markup}\nc {{\"c\":1}}\n").repeat(10_000);
    let (html, content) = folder.written("-", &log);
    let bytes = Base64::decode_vec(content["files"][0]["base64"].as_str().expect("text"));
    assert_eq!(bytes.expect("Base64"), log.as_bytes());
    assert!(!html.contains(markup));
    let (html, content) =
        folder.written(&format!("https://x.org/?{markup}#paxos.duel?c=N.05Q1I4I&e=1.2d66757b"), "");
    assert_eq!(content["query"], format!("?{markup}"));
    assert!(!html.contains(markup));
}

#[test]
fn bad_input_writes_no_file() {
    let folder = Folder::new();
    for (input, page, cause) in [
        ("pasta", "page.html", "unknown scenario \"pasta\""),
        ("none.log", "page.html", "none.log: no such file"),
        ("paxos", "none.html", "SPLITBRAIN_PAGE: none.html: "),
        ("paxos", concat!(env!("CARGO_MANIFEST_DIR"), "/index.html"), "not the single-file page"),
    ] {
        let output = output_of(folder.open(&[input]).env("SPLITBRAIN_PAGE", page), b"");
        assert!(output.status.code() == Some(1) && stderr(&output).contains(cause), "{output:?}");
    }
    assert_eq!(fs::read_dir(&folder.0).expect("the folder").count(), 1);
}

#[test]
#[cfg(unix)]
fn without_a_browser_the_address_of_a_private_file_is_printed() {
    use std::os::unix::fs::PermissionsExt;

    let folder = Folder::new();
    for browser in ["./no-such-browser", "false"] {
        let output = output_of(folder.open(&["paxos"]).env("BROWSER", browser), b"");
        assert!(
            output.status.success() && stderr(&output).contains("start a browser"),
            "{output:?}"
        );
        let address = String::from_utf8(output.stdout).expect("text");
        let name = address.trim_end().rsplit('/').next().expect("a name");
        assert!(address.starts_with("file:///") && name.ends_with(".html"), "{address}");
        let mode = fs::metadata(folder.path(name)).expect("the file").permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
    }
}

#[test]
#[cfg(unix)]
fn the_first_command_in_browser_that_works_gets_the_address() {
    let folder = Folder::new();
    fs::write(folder.path("my browser"), "echo \"$@\" > arguments").expect("a script");
    for (browser, before) in
        [("false:./none:sh 'my browser'", ""), ("sh 'my browser' --app=%s:false", "--app=")]
    {
        let mut command = folder.open(&["paxos", "-o", "a b#é.html"]);
        let output = output_of(command.env("BROWSER", browser), b"");
        assert_eq!(stderr(&output), "");
        let address = String::from_utf8(output.stdout).expect("text");
        assert!(address.ends_with("/a%20b%23%C3%A9.html\n"), "{address}");
        let arguments = fs::read_to_string(folder.path("arguments")).expect("the browser ran");
        assert_eq!(arguments, format!("{before}{address}"));
    }
}

#[test]
fn a_test_opens_from_its_recording_its_module_or_its_link_with_the_module() {
    let folder = Folder::new();
    let names = |content: &Value| {
        let files = content["files"].as_array().expect("a list").iter();
        (content["fragment"].clone(), files.map(|file| file["name"].clone()).collect::<Value>())
    };
    fs::write(folder.path("n.wasm"), b"\0asm\x01\0\0\0").expect("a file");
    let opened = |input: &str| names(&folder.written(input, "").1);
    assert_eq!(opened(RECORDING), (json!("#gallery"), json!(["failure.sbrec"])));
    assert_eq!(opened("n.wasm"), (json!("#gallery"), json!(["n.wasm"])));
    assert_eq!(opened(LINK), (json!(format!("#{LINK}")), json!([])));
    let (_, content) = folder.written_for(&[LINK, "--bin", "./n.wasm"], "");
    assert_eq!(names(&content), (json!(format!("#{LINK}")), json!(["n.wasm"])));

    fs::write(folder.path("cut.sbrec"), &fs::read(RECORDING).expect("a file")[..99])
        .expect("a file");
    for (arguments, cause) in [
        (&["cut.sbrec"][..], "cut.sbrec: the recording is damaged"),
        (&["absent.wasm"], "absent.wasm: no such file"),
        (&[&LINK[..99]], "truncated"),
        (&[LINK, "--bin", "page.html"], "page.html is not a WebAssembly module"),
        (&["paxos", "--bin", "n.wasm"], "--bin needs the link"),
    ] {
        let output = output_of(&mut folder.open(arguments), b"");
        assert!(!output.status.success() && stderr(&output).contains(cause), "{output:?}");
    }
}

mod thorough {
    use super::*;

    #[test]
    fn without_the_page_a_run_plays_by_itself_and_one_line_says_how_to_get_it() {
        let is_embedded = cfg!(feature = "page")
            || option_env!("SPLITBRAIN_PAGE").is_some_and(|path| !path.is_empty());
        let open = |input: &[&str], stdin: &str| {
            let (folder, arguments) = (Folder::new(), [input, &["-o", "-"]].concat());
            output_of(folder.open(&arguments).env_remove("SPLITBRAIN_PAGE"), stdin.as_bytes())
        };
        if is_embedded {
            return assert_eq!(stderr(&open(&[], "")), "");
        }
        let markup = "// <img src=x>\nnode A { on request { send M() to A } on M() {} }\nask A";
        for (input, stdin, shown) in [
            ("paxos.crash", "", "@keyframes"),
            ("-", markup, "<title>&lt;img src=x&gt;</title>"),
            ("paxos?runs=5", "", "<svg"),
        ] {
            let output = open(&[input], stdin);
            let html = String::from_utf8_lossy(&output.stdout);
            assert!(html.contains(shown) && !html.contains("<img"), "{input}: {}", stderr(&output));
            assert!(
                stderr(&output).lines().next().is_some_and(|it| it.contains("`--features page`"))
            );
        }
        for input in [&[][..], &[RECORDING]] {
            let output = open(input, "");
            assert!(output.status.code() == Some(1) && output.stdout.is_empty(), "{output:?}");
            assert!(stderr(&output).contains("`--features page`"), "{output:?}");
        }
    }
}
