//! Prepares the program's split.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    // The tool that splits the program into chunks needs to know which functions refer to which.
    if std::env::var_os("CARGO_FEATURE_SPLIT").is_some() {
        println!("cargo::rustc-link-arg-bin=page=--emit-relocs");
    }
}
