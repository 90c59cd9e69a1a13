//! Recognises native executables, which the page cannot test.

pub use splitbrain_code::link::is_test;
pub use splitbrain_renderer::destination::{CODE as ADDRESS, CODE_EXAMPLE as EXAMPLE};

/// Whether a file is a program for an operating system: ELF, Mach-O, PE, or a script.
pub fn is_executable(bytes: &[u8]) -> bool {
    let magic: [&[u8]; 5] = [b"\x7fELF", b"\xcf\xfa\xed\xfe", b"\xca\xfe\xba\xbe", b"MZ", b"#!"];
    magic.iter().any(|magic| bytes.starts_with(magic))
}
