//! Saves and replays the recordings of `test`.

use std::fs::{self, File};
use std::path::Path;

use splitbrain_code::link::is_test;
use splitbrain_runner::{Example, Log, RECORDING_BYTES_MAX, Recording, Results, Row, Run};

use super::links;
use crate::error::{CliError, file_error, invalid};
use crate::input::{check_length, label, read_bytes};
use crate::output::{note, write_temporary};
use crate::protected;

/// Fails before a long test if its recording could not be written. An existing file stays as it is
/// for now.
pub fn check(path: &Path) -> Result<(), CliError> {
    protected::check(path)?;
    let existed = path.exists();
    File::options().append(true).create(true).open(path).map_err(file_error(path))?;
    if !existed {
        fs::remove_file(path).map_err(file_error(path))?;
    }
    Ok(())
}

/// Saves a run's recording, by default as a new temporary file, and returns its path. The verdict
/// matters more than the recording, so a failure is only a warning.
pub fn save(run: &Run, path: Option<&Path>) -> Option<String> {
    let megabytes = RECORDING_BYTES_MAX >> 20;
    let too_large = || invalid(format!("it is larger than the limit of {megabytes} MB"));
    let bytes = run.recording.as_ref().and_then(Recording::encode).ok_or_else(too_large);
    let saved = bytes.and_then(|bytes| match path {
        Some(path) => fs::write(path, bytes).map(|()| path.into()).map_err(file_error(path)),
        None => write_temporary(&bytes, ".sbrec").map_err(file_error(std::env::temp_dir())),
    });
    let path = saved.inspect_err(|error| note(format!("the recording was not saved: {error}")));
    Some(path.ok()?.to_string_lossy().into_owned())
}

pub fn replay(path: &str, log: Log) -> Result<Results, CliError> {
    if is_test(path) && !Path::new(path).exists() {
        return Err(links::misplaced_link(path));
    }
    let bytes = read_bytes(path, RECORDING_BYTES_MAX)?;
    check_length(label(path), &bytes, RECORDING_BYTES_MAX)?;
    let in_file = |error| invalid(format!("{}: {error}", label(path)));
    let recording = Recording::decode(&bytes).map_err(in_file)?;
    let program = recording.program.clone();
    let run = recording.replay(log).map_err(in_file)?;
    let example = Example::new(&run, None, None);
    Ok(Results::new(program, run.plan.options.clone(), vec![Row::new(&run)], example))
}
