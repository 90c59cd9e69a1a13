//! Sets `cfg(browser)` where the browser's code is compiled, for the page and for the screens.

use std::env;

fn main() {
    // Cargo rebuilds forever for a missing file, and this is one that both packages have.
    println!("cargo::rerun-if-changed=Cargo.toml");
    println!("cargo::rustc-check-cfg=cfg(browser)");
    let is_wasm = env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32");
    if is_wasm || env::var_os("CARGO_FEATURE_BROWSER").is_some() {
        println!("cargo::rustc-cfg=browser");
    }
}
