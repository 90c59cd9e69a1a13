//! Embeds the single-file page for `splitbrain open`.
//!
//! `SPLITBRAIN_PAGE` is the absolute path of the file that `make offline` writes. Without it the
//! embedded page is empty, so that `cargo build` needs no tools for WebAssembly.

use std::path::PathBuf;
use std::{env, fs};

fn main() -> Result<(), String> {
    println!("cargo::rerun-if-changed=build.rs");
    if env::var_os("CARGO_FEATURE_CLI").is_none() {
        return Ok(());
    }
    println!("cargo::rerun-if-env-changed=SPLITBRAIN_PAGE");
    let page = match env::var_os("SPLITBRAIN_PAGE").filter(|path| !path.is_empty()) {
        Some(path) => {
            let path = PathBuf::from(path);
            println!("cargo::rerun-if-changed={}", path.display());
            fs::read_to_string(&path)
                .map_err(|error| format!("SPLITBRAIN_PAGE: {}: {error}", path.display()))?
        }
        None => String::new(),
    };
    let out = PathBuf::from(env::var_os("OUT_DIR").ok_or("OUT_DIR is not set")?).join("page.html");
    fs::write(&out, page).map_err(|error| format!("{}: {error}", out.display()))
}
