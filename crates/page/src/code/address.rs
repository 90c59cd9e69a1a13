//! Which addresses, links and files belong to tests of real programs.

pub use splitbrain_code::link::is_test;
use splitbrain_import::binary_kind;

use crate::msg::Msg;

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

/// Whether the message brings a module, a recording or an address of this feature.
pub fn opens_test(msg: &Msg) -> bool {
    match msg {
        Msg::LinkArrived { payload: text } | Msg::LinkPasted { text } => is_address(text),
        Msg::FileRead { bytes, .. } => binary_kind(bytes).is_some(),
        Msg::FilesRead { files } => files.iter().any(|(_, bytes)| binary_kind(bytes).is_some()),
        _ => false,
    }
}
