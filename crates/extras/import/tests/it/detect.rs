//! Telling the kind of an input, whether it is a file or was pasted.

use splitbrain_import::{BinaryKind, InputKind, binary_kind, detect};
use splitbrain_scenario::encoding::{InvalidText, decode_text};

const SEALED: &str = "https://x.org/#paxos.duel?c=N.05Q1I4I&e=1.2d66757b";
const SCRIPT: &str = "// A lock.\nconst n = 2\nnode A { }\n";
const LOG: &str = "ask\nc {\"c\":1}\nhear\ns {\"c\":1,\"s\":1}\n";
const HISTORY: &str = "{:process 0, :type :invoke, :f :read}\n";
const SCENARIO: &str = "{\n  \"scenario\": \"paxos\"\n}\n";

fn kind(name: &str, bytes: impl AsRef<[u8]>) -> &'static str {
    match detect(name, bytes.as_ref()) {
        InputKind::Link(_) => "link",
        InputKind::Scenario(_) => "scenario",
        InputKind::Script(_) => "script",
        InputKind::History(_) => "history",
        InputKind::Trace(_) => "trace",
        InputKind::Steps(_) | InputKind::Mermaid(_) | InputKind::Servers(_) => {
            unreachable!("only `classify` finds these")
        }
        InputKind::Picture => "picture",
        InputKind::Binary => "binary",
        InputKind::Invalid(_) => "invalid",
    }
}

fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(bytes).collect()
}

#[test]
fn the_kind_depends_neither_on_a_name_nor_on_the_encoding() {
    let mail = format!("Hi,\n\n> see {SEALED}\nA {{ and a }}.\n");
    let noted = format!("{{\"scenario\": \"paxos\", \"title\": \"like {SEALED}\"}}");
    for (text, expected) in [
        ("paxos.duel?n=5\n", "link"),
        ("See [a duel](https://x.org/p/#paxos.duel).", "link"),
        ("[a duel](https://x.org/p/#paxos.duel)", "link"),
        ("<split-brain run=\"paxos.duel\">", "link"),
        ("{{< splitbrain run=\"paxos.duel\" >}}", "link"),
        (&mail, "link"),
        (SCENARIO, "scenario"),
        (&noted, "scenario"),
        (SCRIPT, "script"),
        (HISTORY, "history"),
        ("[{:process 0, :type :invoke, :f :read}]", "history"),
        ("0 :invoke :read nil\n0 :ok :read 1\n", "history"),
        (LOG, "trace"),
        ("[{\"traceId\": \"a\", \"id\": \"b\"}]", "trace"),
        ("<34>ask\n<34>c {\"c\":1}\n", "trace"),
        ("(?<host>\\w+)> (?<event>.*)\n\nweb> order #12\n", "trace"),
        ("web> asks\ndb> hears\n", "trace"),
    ] {
        for name in ["", "a.txt"] {
            let encodings = [
                text.as_bytes().to_vec(),
                format!("\u{feff}{}", text.replace('\n', "\r\n")).into_bytes(),
                utf16(text, u16::to_le_bytes),
                utf16(text, u16::to_be_bytes),
                text.replace('\n', "\r").into_bytes(),
                format!("```text\n{text}\n```\n").into_bytes(),
            ];
            for (number, bytes) in encodings.iter().enumerate() {
                assert_eq!(kind(name, bytes), expected, "{name:?}, encoding {number}: {text}");
            }
        }
    }
}

#[test]
fn a_file_that_only_mentions_a_link_or_a_node_keeps_its_kind() {
    assert_eq!(kind("a.log", format!("{LOG}open {SEALED}\nc {{\"c\":2}}\n")), "trace");
    assert_eq!(kind("a.json", format!("[{{\"name\": \"{SEALED}\"}}]")), "trace");
    assert_eq!(kind("a.txt", format!("; {SEALED}\n0 :invoke :read nil\n")), "history");
    assert_eq!(kind("a.log", format!("started\nnode A {{\n{LOG}")), "trace");
    let prose = "GET\nhttps://x.org/#paxos.duel\n";
    assert_eq!((kind("a.log", prose), kind("", prose)), ("trace", "link"));
    // The saved output of `explore`.
    assert_eq!(kind("found.log", format!("budget crash=1\nlink {SEALED}\n")), "link");
}

#[test]
fn a_script_with_errors_is_still_a_script() {
    assert_eq!(kind("a.sb", "nothing"), "script");
    assert_eq!(kind("", "cnost n = 2\nnode A { }"), "script");
}

#[test]
fn a_picture_stands_for_its_link() {
    let svg = b"<svg><metadata id=\"splitbrain\">paxos?n=3&amp;p=1</metadata></svg>";
    assert_eq!(detect("a.svg", svg), InputKind::Link("paxos?n=3&p=1".into()));
    assert_eq!(kind("a.svg", "<svg>\n</svg>"), "picture");
    assert_eq!(kind("a.png", b"\x89PNG\r\n\x1a\n"), "picture");
    assert_eq!(kind("a.bin", (0..=255).collect::<Vec<u8>>()), "invalid");
}

#[test]
fn text_is_decoded_without_its_byte_order_mark() {
    for bytes in
        [&b"\xef\xbb\xbfcaf\xc3\xa9"[..], b"\xff\xfec\0a\0f\0\xe9\0", b"\xfe\xff\0c\0a\0f\0\xe9"]
    {
        assert_eq!(decode_text(bytes).as_deref(), Ok("café"), "{bytes:?}");
    }
}

#[test]
fn no_encoding_is_guessed() {
    for (bytes, line) in [
        (&b"caf\xe9"[..], 1),
        (b"\xef\xbb\xbf\xef\xbf\xbd\r\ncaf\xe9", 2),
        (b"a\rb\r\x80", 3),
        (b"\xff\xfea\0\n\0\0\xd8", 2),
        (&utf16("a\nb\n", u16::to_le_bytes)[2..], 1),
    ] {
        assert_eq!(decode_text(bytes), Err(InvalidText { line }), "{bytes:?}");
    }
}

#[test]
fn every_line_keeps_its_number() {
    for (file, text) in [
        (&b"\xef\xbb\xbfa\rb\r"[..], "a\nb\n"),
        (b"a\n\xef\xbb\xbfb\n", "a\nb\n"),
        (b"\n```text\r\na\r\n```\r\n", "\n\na\r\n"),
        (b"~~~~\n```\n~~~~", "\n```\n"),
        (b"```\na\n```\n```\nb\n```", "```\na\n```\n```\nb\n```"),
        (b"```splitbrain\npaxos\n```", "```splitbrain\npaxos\n```"),
    ] {
        assert_eq!(decode_text(file).as_deref(), Ok(text));
    }
}

#[test]
fn json_is_a_scenario_only_if_it_sets_something() {
    assert_eq!(kind("a.json", "{\"seed\": 5}"), "scenario");
    assert_eq!(kind("a.json", format!("// Found on Monday.\n{SCENARIO}")), "scenario");
    for text in ["{}", "{ }\n", "null", "[]", "{\"v\": 0, \"msg\": \"a\"}\n{\"v\": 0}\n"] {
        assert_eq!(kind("a.json", text), "trace", "{text}");
    }
    for text in ["{}", "null", "{\"error\": {\"code\": 404}}"] {
        let InputKind::Trace(source) = detect("a.json", text.as_bytes()) else { panic!("{text}") };
        let error = source.read().expect_err(text).to_string();
        assert!(error.contains("none of the known forms"), "{error}");
    }
}

#[test]
fn modules_and_recordings_are_known_by_their_first_bytes() {
    let module = [b"\0asm\x01\0\0\0", SEALED.as_bytes()].concat();
    let recording = b"splitbrain recording 1\nx\x9c";
    assert_eq!(binary_kind(&module), Some(BinaryKind::Module));
    assert_eq!(binary_kind(recording), Some(BinaryKind::Recording));
    assert_eq!([kind("node.sb", module), kind("", recording)], ["binary"; 2]);
    assert_eq!(binary_kind(b"splitbrain recording failed\n"), None);
}
