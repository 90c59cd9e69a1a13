//! The commands that take a trace of a real system.

use std::fs;
use std::path::{Path, PathBuf};

use splitbrain_testkit::snapshot::assert_snapshot;

use crate::cli::commands::{printed, refused, splitbrain};

fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden/foreign").join(name)
}

fn sample(name: &str) -> String {
    fs::read_to_string(path(name)).expect("a sample")
}

/// The output of a command that succeeds and says how it read the trace.
fn read(arguments: &[&str], input: &str) -> String {
    let output = splitbrain(arguments, input);
    let notes = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{arguments:?}: {notes}");
    assert!(notes.starts_with("splitbrain: read as format="), "{arguments:?}: {notes}");
    String::from_utf8(output.stdout).expect("text")
}

#[test]
fn the_command_line_takes_traces_where_they_mean_something() {
    let log = path("threads.log").display().to_string();
    let itf = path("lease.itf.json").display().to_string();
    let history = path("../exports/busy.edn").display().to_string();
    let told = read(&["run", &log], "");
    assert!(told.starts_with("     1  web-1  POST /order\n     2  db-1   BEGIN  <- 1\n"), "{told}");
    let payload = read(&["link", "encode", &log], "");
    assert_eq!(read(&["run", payload.trim()], ""), told);
    assert_eq!(read(&["run", "-"], &sample("threads.log")), told);
    assert_eq!(printed(&["link", "decode", payload.trim()], ""), sample("threads.log"));
    let mermaid = read(&["export", "mermaid", &log], "");
    // Mermaid would take a name such as db-x1 for an arrow, and one with a port for a text.
    assert!(mermaid.contains("    participant p1 as db-1\n"), "{mermaid}");
    assert!(mermaid.contains("    p0->>p1: POST /order\n    Note over p1: BEGIN\n"), "{mermaid}");
    assert_eq!(mermaid.matches("POST /order").count(), 1, "{mermaid}");
    let told = read(&["run", &itf], "");
    assert!(told.contains("     3  bob    acquire\n"), "{told}");
    for (arguments, said) in [
        (&["export", "itf", &log][..], "an imported trace can't be exported as itf"),
        (&["explore", &log, "--budget", "crash=1"], "expected a scenario, but this is a trace"),
        (
            &["run", &log, "--until", "5"],
            "--until does not apply to an imported trace, which has no simulated clock",
        ),
        (&["run", &log, "--check"], "an imported trace has no properties to check"),
        (
            &["run", &history],
            &format!("this is a client history, not a trace; try splitbrain judge {history}"),
        ),
        (
            &["run", "paxos", "--host", "a"],
            "the options for reading a trace do not apply to a scenario",
        ),
    ] {
        assert_eq!(refused(arguments, ""), said, "{arguments:?}");
    }
}

/// The drawing, as text: reviewed as a difference.
#[test]
fn drawn_traces_look_like_this() {
    for (name, golden) in [("threads.log", "threads.svg"), ("lease.itf.json", "lease.svg")] {
        let (from, golden) = (path(name).display().to_string(), path(golden));
        let svg = read(&["render", &from, "--view", "spacetime"], "");
        assert_snapshot(golden, &svg);
        assert!(svg.contains("<metadata data-name=\"splitbrain\"></metadata>"));
    }
}

mod thorough {
    #[test]
    #[cfg(target_os = "linux")]
    fn a_trace_that_does_not_fit_in_memory_is_refused() {
        let within_200_mb = |lines: usize| {
            let mut shell = crate::cli::commands::isolated("sh");
            shell.args([
                "-c",
                "ulimit -v 200000 && exec \"$0\" run -",
                crate::cli::commands::PROGRAM,
            ]);
            crate::cli::commands::output_of(&mut shell, "a line\n".repeat(lines).as_bytes())
        };
        assert!(within_200_mb(1_000).status.success());
        let refused = within_200_mb(999_000);
        let message = String::from_utf8_lossy(&refused.stderr);
        assert_eq!(refused.status.code(), Some(1), "{message}");
        assert!(message.contains("does not fit in the 195 MB of memory"), "{message}");
    }
}
