//! Starts the page, or the worker of the explorer.

/// The page runs in browsers only. The native program is `splitbrain`, the command line.
fn main() {
    #[cfg(browser)]
    splitbrain_page::shell::browser::start();
}
