//! Keys from a file or from standard input, one per line, read line by line.

use std::io::{BufRead, BufReader, Cursor, Read};
use std::path::Path;

use splitbrain_scenario::encoding::{InvalidText, decode, has_cr_line_ends, is_utf16};
use splitbrain_servers::keys::KEY_BYTES_MAX;

use crate::error::{CliError, file_error, invalid};
use crate::input;
use crate::output::note;

const BUFFER_BYTES: usize = 1 << 16;
const UTF8_MARK: &[u8] = "\u{feff}".as_bytes();

/// Calls `use_key` with every key and its line number, from 1. Empty lines are skipped, and a
/// file without keys is an error.
pub fn each(
    path: &str,
    mut use_key: impl FnMut(u64, &[u8]) -> Result<(), CliError>,
) -> Result<(), CliError> {
    let mut source = open(path)?;
    let (mut key, mut line, mut has_keys, mut is_utf8) = (Vec::new(), 0, false, true);
    loop {
        key.clear();
        line += 1;
        let mut limited = source.by_ref().take(KEY_BYTES_MAX as u64 + 2);
        if limited.read_until(b'\n', &mut key).map_err(file_error(path))? == 0 {
            let empty = || invalid(format!("{} has no keys", input::label(path)));
            return has_keys.then_some(()).ok_or_else(empty);
        }
        if key.ends_with(b"\n") {
            key.pop();
        }
        if key.ends_with(b"\r") {
            key.pop();
        }
        if key.len() > KEY_BYTES_MAX {
            return Err(invalid(format!(
                "{path}: the key on line {line} is longer than {KEY_BYTES_MAX} bytes"
            )));
        }
        if is_utf8 && str::from_utf8(&key).is_err() {
            is_utf8 = false;
            note(format!(
                "{path}: line {line} is not UTF-8; keys are hashed as the bytes they are"
            ));
        }
        if !key.is_empty() {
            has_keys = true;
            use_key(line, &key)?;
        }
    }
}

/// Keys are hashed as the bytes that they are, unless a mark says that they are UTF-16.
fn open(path: &str) -> Result<Box<dyn BufRead>, CliError> {
    let mut source = BufReader::with_capacity(BUFFER_BYTES, input::open(path)?);
    if source.fill_buf().map_err(file_error(path))?.starts_with(UTF8_MARK) {
        source.consume(UTF8_MARK.len());
    }
    if !is_utf16(source.buffer()) && !has_cr_line_ends(source.buffer()) {
        return Ok(Box::new(source));
    }

    let mut bytes = Vec::new();
    source.read_to_end(&mut bytes).map_err(file_error(path))?;
    if is_utf16(&bytes) {
        let file = decode(&bytes);
        if let Some(InvalidText { line }) = file.invalid {
            note(format!("{path}: line {line} is not text; invalid characters are replaced"));
        }
        bytes = file.text.into_owned().into_bytes();
    }
    if has_cr_line_ends(&bytes) {
        bytes.iter_mut().filter(|byte| **byte == b'\r').for_each(|byte| *byte = b'\n');
    }
    Ok(Box::new(Cursor::new(bytes)))
}

/// Counts the keys, for algorithms that need their number beforehand.
pub fn count(path: &str) -> Result<u64, CliError> {
    if path == "-" || Path::new(path).exists() && !Path::new(path).is_file() {
        return Err(invalid("bounded needs the number of keys in advance: pass them in a file"));
    }
    let mut count = 0;
    each(path, |_, _| {
        count += 1;
        Ok(())
    })?;
    Ok(count)
}
