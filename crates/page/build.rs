//! Sets `cfg(browser)` where the browser's code is compiled.

use std::env;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(browser)");
    let is_wasm = env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32");
    if is_wasm || env::var_os("CARGO_FEATURE_BROWSER").is_some() {
        println!("cargo::rustc-cfg=browser");
    }
}
