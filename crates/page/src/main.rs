//! Starts the page, or the worker of the explorer.

#[cfg(target_arch = "wasm32")]
fn main() {
    splitbrain_page::shell::browser::start();
}

/// The page runs in browsers only. The native program is `splitbrain`, the command line.
#[cfg(not(target_arch = "wasm32"))]
fn main() {}
