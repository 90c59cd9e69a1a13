//! Keeps an output from replacing a file that the command has read.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use same_file::Handle;

use crate::error::{CliError, file_error, invalid};

/// Files are recorded as they are opened, because one input may name another.
static INPUTS: Mutex<Vec<PathBuf>> = Mutex::new(Vec::new());

/// Records an input; `-` is standard input, which may be a file.
pub fn add(input: impl Into<PathBuf>) {
    INPUTS.lock().unwrap_or_else(PoisonError::into_inner).push(input.into());
}

/// Fails if the output is one of the inputs so far, under whatever name.
pub fn check(output: &Path) -> Result<(), CliError> {
    let Some(target) = handle(output) else { return Ok(()) };
    let inputs = INPUTS.lock().unwrap_or_else(PoisonError::into_inner);
    let mut handles = inputs.iter().filter_map(|input| match input.to_str() {
        Some("-") => Handle::stdin().ok(),
        _ => handle(input),
    });
    if handles.any(|input| input == target) {
        return Err(invalid(format!(
            "{} is an input, and the output would replace it; name another file",
            output.display()
        )));
    }
    Ok(())
}

/// Writes a file, unless it is an input.
pub fn write(output: &Path, content: impl AsRef<[u8]>) -> Result<(), CliError> {
    check(output)?;
    fs::write(output, content).map_err(file_error(output))
}

/// Only a regular file can be lost, and opening a named pipe would block.
fn handle(path: &Path) -> Option<Handle> {
    path.is_file().then(|| Handle::from_path(path).ok())?
}
