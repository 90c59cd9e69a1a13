//! Starts a browser on a local file.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, thread};

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_encode};

/// A launcher that still runs after this time is taken for the browser itself.
const LAUNCH_TIME: Duration = Duration::from_secs(2);
const POLL: Duration = Duration::from_millis(20);
const ESCAPED: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'/').remove(b':').remove(b'-').remove(b'.').remove(b'_');

/// Returns the URL of an absolute path.
pub fn file_url(path: &Path) -> String {
    if cfg!(windows) {
        let path = path.to_string_lossy().replace('\\', "/");
        // A network path brings its own `//host`.
        let root = if path.starts_with("//") { "" } else { "///" };
        format!("file:{root}{}", percent_encode(path.as_bytes(), ESCAPED))
    } else {
        format!("file://{}", percent_encode(path.as_os_str().as_encoded_bytes(), ESCAPED))
    }
}

/// Tries the commands in `BROWSER`, or else the system's launchers. Returns whether one started.
pub fn launch(path: &Path) -> bool {
    let commands: Vec<Command> = match env::var_os("BROWSER").filter(|list| !list.is_empty()) {
        Some(list) => {
            let url = file_url(path);
            env::split_paths(&list).filter_map(|entry| browser_command(&entry, &url)).collect()
        }
        None if has_desktop() => open::commands(path),
        None => Vec::new(),
    };
    commands.into_iter().any(starts)
}

/// An entry of `BROWSER` is a program's path, or a command line in which `%s` may stand for the
/// URL. No shell is involved.
fn browser_command(entry: &Path, url: &str) -> Option<Command> {
    let line = entry.to_str()?;
    let words = if entry.is_file() { vec![line.to_string()] } else { shlex::split(line)? };
    let (program, arguments) = words.split_first()?;
    let mut command = Command::new(program);
    command.args(arguments.iter().map(|argument| argument.replace("%s", url)));
    if !arguments.iter().any(|argument| argument.contains("%s")) {
        command.arg(url);
    }
    Some(command)
}

/// Without a display, `xdg-open` would start a text browser, which cannot run the page.
fn has_desktop() -> bool {
    let is_set = |name| env::var_os(name).is_some_and(|value| !value.is_empty());
    cfg!(any(windows, target_os = "macos"))
        || ["DISPLAY", "WAYLAND_DISPLAY", "WSL_DISTRO_NAME"].into_iter().any(is_set)
}

fn starts(mut command: Command) -> bool {
    // A browser that kept our output open would block whoever reads it.
    command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    let Ok(mut child) = command.spawn() else { return false };
    let began = Instant::now();
    while began.elapsed() < LAUNCH_TIME {
        match child.try_wait() {
            Ok(Some(status)) => return status.success(),
            Ok(None) => thread::sleep(POLL),
            Err(_) => return false,
        }
    }
    true
}
