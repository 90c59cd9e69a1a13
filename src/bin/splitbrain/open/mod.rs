//! The command `open`: shows a run, a script, a trace, a history or a test in the browser, offline.

mod browser;
mod figure;
mod page;

use std::io::Write;
use std::path::{self, Path, PathBuf};

use clap::Args;
use splitbrain::experiment;
use splitbrain::scenario::address::payload_of;
use splitbrain::scenario::imported_history::HISTORY_BYTES_MAX;
use splitbrain::scenario::imported_trace::{TRACE_BYTES_MAX, is_linked};
use splitbrain::scenario::text::{link_with_text, text_of_link};
use splitbrain_code::link::is_test;
use splitbrain_import::{BinaryKind, binary_kind};
use splitbrain_render::destination::{GALLERY, WRITE};
use splitbrain_renderer::destination::HISTORY;
use splitbrain_renderer::input::InputKind;
use splitbrain_runner::Recording;
use splitbrain_servers::link as servers_link;

use self::page::Content;
use crate::error::{CliError, file_error, invalid};
use crate::input::{RawInput, check_length, label, read_bytes};
use crate::output::{is_stdout, note, write_temporary};
use crate::protected;
use crate::test::links;
use crate::text_scenario::TextScenario;
use crate::trace;
use crate::trace_args::TraceArgs;

const EXAMPLES: &str = "\
Environment:
  BROWSER          browser commands to try, separated as in PATH; %s stands for the address
  SPLITBRAIN_PAGE  a single-file page (splitbrain.html) to use instead of the embedded one

Examples:
  splitbrain open 'paxos.crash?adopt=ignore'
  splitbrain open lease.sb
  splitbrain open system.log
  splitbrain open nginx.conf
  splitbrain open failure.sbrec
  splitbrain open node.wasm
  splitbrain open history.edn --no-browser -o history.html";

/// Show a run, a script, a trace, a history or a test in the browser
///
/// Writes the page and the input into one HTML file, prints its address and opens it. Nothing is
/// sent over the network.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct OpenArgs {
    /// A link, or a file with a scenario, a script, a trace, a history, servers, a saved image,
    /// a WASI module or a recording; - reads standard input [default: the gallery]
    #[arg(value_name = "LINK|FILE")]
    input: Option<String>,
    /// The WASI module to run, if the link is that of a test
    #[arg(long, value_name = "FILE", requires = "input", conflicts_with = "TraceArgs")]
    bin: Option<String>,
    /// Write the HTML file here instead of the temporary directory; - prints it and opens nothing
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
    /// Only print the address
    #[arg(long)]
    no_browser: bool,
    #[command(flatten)]
    trace: TraceArgs,
}

pub fn open(args: &OpenArgs, out: &mut impl Write) -> Result<(), CliError> {
    let html = match page::load()? {
        Some(page) => page::with_content(&page, &content_of(args)?)?,
        None => figure::document(args.input.as_deref(), &args.trace)?,
    };
    let path = match &args.output {
        Some(path) if is_stdout(path) => return Ok(out.write_all(html.as_bytes())?),
        Some(path) => protected::write(path, html).map(|()| path.clone())?,
        // It is kept, because there is no telling when the browser has read it.
        None => {
            write_temporary(html.as_bytes(), ".html").map_err(file_error(std::env::temp_dir()))?
        }
    };
    let path = path::absolute(&path).map_err(file_error(&path))?;
    writeln!(out, "{}", browser::file_url(&path))?;
    out.flush()?;
    if !args.no_browser && !browser::launch(&path) {
        note("could not start a browser: open the address above yourself, or set BROWSER");
    }
    Ok(())
}

fn content_of(args: &OpenArgs) -> Result<Content, CliError> {
    match &args.input {
        Some(argument) if args.trace.is_given() => trace_content(argument, &args.trace),
        Some(argument) => {
            let raw = RawInput::read(argument, HISTORY_BYTES_MAX)?;
            match &args.bin {
                Some(module) => test_content(&raw, module),
                None => content(&raw),
            }
        }
        None if args.trace.is_given() => Err(invalid("no trace was given")),
        None => Ok(Content::link("", GALLERY)),
    }
}

/// Links and scenario files are checked here. Errors in other files are left to the page, where
/// one can edit the script, write a regular expression for the log, or choose a model.
fn content(raw: &RawInput) -> Result<Content, CliError> {
    let kind = raw.classify();
    let (is_history, binary) = (matches!(kind, InputKind::History(_)), binary_kind(&raw.bytes));

    let bytes_max =
        if is_history || binary.is_some() { HISTORY_BYTES_MAX } else { TRACE_BYTES_MAX };
    check_length(raw.label(), &raw.bytes, bytes_max)?;

    match &kind {
        InputKind::Steps(text) => {
            let payload = TextScenario { path: raw.path(), text, keys: "" }.link()?;
            return Ok(Content::link("", &link_with_text(&payload, text)));
        }
        InputKind::Mermaid(text) => {
            raw.parse(kind.clone())?;
            // One that is too long for a link is handed over as a file.
            if let Ok(link) = splitbrain_mermaid::link::encode(text) {
                return Ok(Content::link("", &link));
            }
        }
        InputKind::Link(text) if servers_link::is_link(text) && !raw.looks_like_missing_file() => {
            servers_link::decode(text).map_err(invalid)?;
            return Ok(Content::link(query_of(text), &payload_of(text)));
        }
        // An old picture of a trace holds its link, which is not to enter the address bar.
        InputKind::Link(text) if is_linked(text) && raw.is_file() => {
            raw.parse(kind)?;
        }
        InputKind::Link(text) => {
            let payload = experiment::link::payload(text);
            if is_test(text) && !raw.looks_like_missing_file() {
                links::decode(text)?;
            } else if payload != GALLERY && payload != HISTORY && payload != WRITE {
                raw.parse(kind.clone())?;
            }
            let with_text = text_of_link(text).map(|steps| link_with_text(&payload, &steps));
            return Ok(Content::link(query_of(text), &with_text.unwrap_or(payload)));
        }
        InputKind::Binary if binary == Some(BinaryKind::Recording) => {
            let read = Recording::decode(&raw.bytes);
            read.map_err(|error| invalid(format!("{}: {error}", raw.label())))?;
        }
        InputKind::Binary if binary == Some(BinaryKind::Module) => {}
        InputKind::Scenario(_) | InputKind::Picture | InputKind::Binary | InputKind::Invalid(_) => {
            raw.parse(kind)?;
        }
        InputKind::Script(_)
        | InputKind::Trace(_)
        | InputKind::Servers(_)
        | InputKind::History(_) => {}
    }
    // These views are there at once. The start page would load a run that could replace the file.
    let view = if is_history { HISTORY } else { GALLERY };
    Ok(Content::link("", view).with_files([(&raw.name, &raw.bytes)]))
}

/// The link of a test opens, and then its module is dropped on the page.
fn test_content(link: &RawInput, path: &str) -> Result<Content, CliError> {
    let text = match link.classify() {
        InputKind::Link(text) if is_test(&text) => text,
        _ => return Err(invalid("--bin needs the link that splitbrain test prints for a failure")),
    };
    links::decode(&text)?;
    let bytes = read_bytes(path, HISTORY_BYTES_MAX)?;
    check_length(label(path), &bytes, HISTORY_BYTES_MAX)?;
    if binary_kind(&bytes) != Some(BinaryKind::Module) {
        return Err(invalid(format!("{} is not a WebAssembly module", label(path))));
    }
    let name = Path::new(path).file_name().unwrap_or_default().to_string_lossy().into_owned();
    Ok(Content::link(query_of(&text), &payload_of(&text)).with_module(name, bytes))
}

/// Several files are dropped on the page together. Overrides need a link.
fn trace_content(argument: &str, args: &TraceArgs) -> Result<Content, CliError> {
    if !args.has_overrides() {
        let files = args.files(argument)?;
        let files = files.iter().map(|(name, bytes)| (name, bytes));
        return Ok(Content::link("", GALLERY).with_files(files));
    }
    let input = args.read_trace(argument)?;
    trace::read(&input)?;
    let payload = input.encode().map_err(|_| {
        invalid("this trace is too long to be opened with options; set them in the page instead")
    })?;
    // The link is dropped as a file, which keeps it out of the address bar.
    Ok(Content::link("", GALLERY).with_files([(&input.link.source.name, &payload.into_bytes())]))
}

/// The query of an address with its `?`. It holds view options such as `t=140`.
fn query_of(link: &str) -> &str {
    let address = link.trim().split('#').next().unwrap_or_default();
    let is_address = address.contains("://") && !address.contains(char::is_whitespace);
    match address.find('?') {
        Some(at) if is_address => &address[at..],
        _ => "",
    }
}
