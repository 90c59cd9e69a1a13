//! A small scripting language for protocols. A script declares nodes that handle messages, timers
//! and client requests, and properties over the states of all nodes. Values are plain data, loops
//! iterate over lists, and each handler's cost is limited, so that every script terminates and
//! behaves the same on every machine.
//!
//! This crate does not depend on the simulator. `splitbrain-protocols` turns a script into a
//! protocol.
//!
//! A script arrives in a link, so it is untrusted. Its cost is counted in steps and values, which
//! are the same on every machine; `interpreter/costs.rs` says what each operation costs.
//! `tests/hostile-scripts.txt` has a script for each way to be costly.
//!
//! Start with [`read`], which turns a text into a [`Program`], and [`interpreter::react`], which
//! runs a node's handler for one event. [`mistakes`] lists all errors of a script.

#![warn(clippy::disallowed_macros, clippy::disallowed_types)]

mod all_errors;
mod appearance;
pub mod completion;
pub mod conditions;
pub mod constants;
pub mod coverage;
pub mod display;
mod durations;
pub mod error;
pub mod faults;
pub mod interpreter;
pub mod lexer;
pub mod literals;
mod parser;
mod parts;
pub mod program;
pub mod requests;
mod resolver;
pub mod shown;
pub mod spelling;
pub mod survey;
mod symmetry;
pub mod tagged;
mod tree;
pub mod value;

pub use crate::all_errors::mistakes;
use crate::error::{Complaint, ScriptError, Unreadable};
use crate::program::{Formula, Program};
use crate::value::Value;

/// The version of the scripting language. It increases whenever the meaning of an existing script
/// changes.
pub const LANGUAGE_VERSION: u32 = 5;

/// Returns whether a text is a protocol script, which is recognized by a line that declares a node.
pub fn is_script(text: &str) -> bool {
    text.trim_start_matches(lexer::BYTE_ORDER_MARK).lines().any(|line| {
        let mut words = line.split_whitespace();
        words.next() == Some("node") && matches!(words.nth(1), Some("{" | "*"))
    })
}

/// Returns whether the first word of a text, after any comments, is a keyword that begins a
/// declaration of a script.
pub fn begins_with_declaration(text: &str) -> bool {
    let mut lines = text.lines().map(str::trim_start);
    let first = lines.find(|line| !line.is_empty() && !line.starts_with("//"));
    let word = first.and_then(|line| line.split(|c: char| !c.is_ascii_alphabetic()).next());
    word.is_some_and(|word| parser::DECLARATIONS.contains(&word))
}

/// A function that evaluates a script's constant expression, such as a `const`, before the script
/// runs. The `u32` is the number of steps left. [`interpreter::constant`] is such a function.
pub type Compute = fn(&Program, &Formula, &mut u32) -> Result<Value, ScriptError>;

/// Parses a script, resolves its names and runs the static checks. Returns the program, or an error
/// of the script.
pub fn read(text: &str) -> Result<Program, ScriptError> {
    read_with(text, interpreter::constant)
}

/// Parses and checks a script as [`read`] does, but builds no error message. Returns `None` if the
/// script is invalid.
pub fn program(text: &str) -> Option<Program> {
    read_with::<Unreadable>(text, interpreter::constant).ok()
}

/// Returns an error of a script, or `None` if the script is valid. `compute` evaluates the script's
/// constants. It is a parameter so that this function need not link the interpreter itself.
pub fn mistake(text: &str, compute: Compute) -> Option<ScriptError> {
    read_with(text, compute).err()
}

/// Parses a script and resolves its names. The error type `E` decides whether errors have messages.
fn read_with<E: Complaint>(text: &str, compute: Compute) -> Result<Program, E> {
    resolver::resolve(text, &parser::parse(text)?, compute)
}
