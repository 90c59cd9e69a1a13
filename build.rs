//! Embeds the single-file page for `splitbrain open`.
//!
//! `SPLITBRAIN_PAGE` is the absolute path of a page that is already built. Otherwise the feature
//! `page` builds one. With neither the embedded page is empty, so that `cargo build` needs no tools
//! for WebAssembly.

use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

const PAGE_SOURCES: [&str; 7] =
    ["Cargo.lock", "Trunk.toml", "crates", "docs", "index.html", "tools", "www"];

fn main() -> Result<(), String> {
    println!("cargo::rerun-if-changed=build.rs");
    if env::var_os("CARGO_FEATURE_CLI").is_none() {
        return Ok(());
    }
    println!("cargo::rerun-if-env-changed=SPLITBRAIN_PAGE");
    let folder = PathBuf::from(env::var_os("OUT_DIR").ok_or("OUT_DIR is not set")?);
    let out = folder.join("page.html");
    let page = match env::var_os("SPLITBRAIN_PAGE").filter(|path| !path.is_empty()) {
        Some(path) => {
            let path = PathBuf::from(path);
            println!("cargo::rerun-if-changed={}", path.display());
            fs::read_to_string(&path)
                .map_err(|error| format!("SPLITBRAIN_PAGE: {}: {error}", path.display()))?
        }
        None if env::var_os("CARGO_FEATURE_PAGE").is_some() => return build_page(&folder, &out),
        None => String::new(),
    };
    fs::write(&out, page).map_err(|error| format!("{}: {error}", out.display()))
}

/// Builds the page as `make offline` does, but in `folder`, because the source may be Cargo's copy.
fn build_page(folder: &Path, out: &Path) -> Result<(), String> {
    for source in PAGE_SOURCES {
        println!("cargo::rerun-if-changed={source}");
    }
    let mut script = Command::new("bash");
    script.arg("tools/offline.sh").arg(out).stdout(io::stderr());
    for (name, _) in env::vars_os().filter(|(name, _)| describes_this_build(name)) {
        script.env_remove(name);
    }
    script.env("CARGO_TARGET_DIR", folder.join("target"));
    script.envs(["TRUNK_BUILD_DIST", "SPLITBRAIN_DIST"].map(|name| (name, folder.join("dist"))));
    match script.status() {
        Ok(status) if status.success() => Ok(()),
        Ok(_) => Err("the page could not be built: see the error above".into()),
        Err(error) => Err(format!("the feature `page` needs bash: {error}")),
    }
}

/// Whether a variable has this build's target, features, flags or compiler. The page has its own.
fn describes_this_build(name: &OsStr) -> bool {
    let name = name.to_string_lossy();
    ["CARGO_CFG_", "CARGO_FEATURE_"].iter().any(|prefix| name.starts_with(prefix))
        || ["CARGO", "CARGO_ENCODED_RUSTFLAGS", "CARGO_MAKEFLAGS", "RUSTC", "RUSTUP_TOOLCHAIN"]
            .contains(&&*name)
}
