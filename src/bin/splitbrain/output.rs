//! Standard output for results, standard error for messages, and temporary files.

use std::fmt::Display;
use std::io::{self, BufWriter, ErrorKind, Stdout, Write};
use std::path::{Path, PathBuf};

use serde::Serialize;
use splitbrain::check::model_check::details::Caution;

use crate::error::CliError;
use crate::printable::{printable, printable_text};
use crate::repeats;
use crate::verdict_json::WarningJson;

/// Buffered standard output, in which control characters are escaped.
pub struct Output {
    /// Not locked, because any thread that runs out of memory may print a last result.
    stdout: BufWriter<Stdout>,
    outlives_reader: bool,
}

impl Output {
    /// With `outlives_reader`, writes to a closed pipe are dropped and succeed. A check piped into
    /// `head` then still ends with its verdict.
    pub fn new(outlives_reader: bool) -> Output {
        Output { stdout: BufWriter::new(io::stdout()), outlives_reader }
    }

    fn or_dropped<T>(&self, result: io::Result<T>, dropped: T) -> io::Result<T> {
        match result {
            Err(error) if self.outlives_reader && error.kind() == ErrorKind::BrokenPipe => {
                Ok(dropped)
            }
            result => result,
        }
    }
}

impl Write for Output {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let result = self.stdout.write_all(&printable(bytes)).map(|()| bytes.len());
        self.or_dropped(result, bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        let result = self.stdout.flush();
        self.or_dropped(result, ())
    }
}

/// Whether the name of an output file stands for standard output.
pub fn is_stdout(path: &Path) -> bool {
    path == Path::new("-")
}

/// Prints a value as one line of JSON.
pub fn json_line(value: &impl Serialize, out: &mut impl Write) -> Result<(), CliError> {
    serde_json::to_writer(&mut *out, value).map_err(io::Error::from)?;
    Ok(writeln!(out)?)
}

/// Prints a command's result as one JSON object, with `warnings` if an option was overridden.
pub fn json_report(report: &impl Serialize, out: &mut impl Write) -> Result<(), CliError> {
    json_report_with(report, &[], out)
}

/// Like [`json_report`], with the command's own warnings.
pub fn json_report_with(
    report: &impl Serialize,
    own: &[Caution],
    out: &mut impl Write,
) -> Result<(), CliError> {
    #[derive(Serialize)]
    struct Warned<'a, T> {
        #[serde(flatten)]
        report: T,
        #[serde(skip_serializing_if = "Vec::is_empty")]
        warnings: Vec<WarningJson<'a>>,
    }
    let warnings = repeats::OF_PROGRAM.iter().chain(own).map(Into::into).collect();
    json_line(&Warned { report, warnings }, out)
}

/// Prints a message on standard error. If that is closed, there is nowhere to report it.
pub fn note(message: impl Display) {
    let _ = writeln!(io::stderr(), "splitbrain: {}", printable_text(&message.to_string()));
}

/// Prints a warning, if there is one, after the output so far.
pub fn warn(warning: Option<impl Display>, out: &mut impl Write) -> Result<(), CliError> {
    out.flush()?;
    if let Some(warning) = warning {
        note(warning);
    }
    Ok(())
}

/// Writes a file that has a random name, is readable only by its owner and outlives the program.
pub fn write_temporary(bytes: &[u8], suffix: &str) -> io::Result<PathBuf> {
    let mut file = tempfile::Builder::new().prefix("splitbrain-").suffix(suffix).tempfile()?;
    file.write_all(bytes)?;
    Ok(file.into_temp_path().keep()?)
}
