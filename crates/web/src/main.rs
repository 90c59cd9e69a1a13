//! Plugs the tools into the page and starts it, or one of their workers.

/// The page runs in browsers only. The native program is `splitbrain`, the command line.
fn main() {
    #[cfg(feature = "tools")]
    splitbrain_page::tool::register(&splitbrain_screens::TOOLBOX);

    #[cfg(all(feature = "tools", any(target_arch = "wasm32", feature = "browser")))]
    if splitbrain_screens::browser::serve_if_worker() {
        return;
    }
    #[cfg(any(target_arch = "wasm32", feature = "browser"))]
    splitbrain_page::shell::browser::mount();
}
