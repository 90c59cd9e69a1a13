//! Which addresses, links and files belong to tests of real programs.

pub use splitbrain_code::link::is_test;

/// The address of the page that asks for a module.
pub const ADDRESS: &str = "code";
/// The address that runs the example.
pub const EXAMPLE: &str = "code.example";

/// Whether the text is the address of the page that asks for a module, or the link of a test.
pub fn is_address(text: &str) -> bool {
    matches!(text.trim_start_matches('#'), ADDRESS | EXAMPLE) || is_test(text)
}

/// Whether a file is a program for an operating system: ELF, Mach-O, PE, or a script.
pub fn is_executable(bytes: &[u8]) -> bool {
    let magic: [&[u8]; 5] = [b"\x7fELF", b"\xcf\xfa\xed\xfe", b"\xca\xfe\xba\xbe", b"MZ", b"#!"];
    magic.iter().any(|magic| bytes.starts_with(magic))
}
