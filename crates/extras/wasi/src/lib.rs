//! Runs WASI programs deterministically: the same module, seed and inputs give the same outputs on
//! every machine and engine.
//!
//! Start with [`Program`], a loaded module. A [`Process`] is one execution of a program. It runs
//! only inside [`Process::react`], until all of its threads are blocked. Time, randomness, the
//! thread schedule and the file system are simulated, so a module has no access to the network, the
//! host's files or a real clock.
//!
//! ```
//! use splitbrain_wasi::{Clocks, End, Launch, Program};
//!
//! let module = wat::parse_str(r#"(module (memory 1) (func (export "_start")))"#)?;
//! let mut process = Program::load(&module)?.start(Launch::default());
//! let reaction = process.react(Clocks::default(), Some("a line for stdin"));
//! assert_eq!(reaction.end, Some(End::Exited(0)));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! An engine's fuel never affects a clock or the schedule, which is why the engines agree.

#![warn(missing_docs)]
#![warn(clippy::disallowed_macros, clippy::disallowed_types)]

mod abi;
mod disk;
pub mod engine;
mod file_system;
mod host;
mod jitter;
pub mod limits;
mod module;
mod process;
mod program;
mod random;
mod reaction;
mod threads;

pub use disk::Disk;
pub use limits::Limit;
pub use module::{LoadError, Module, is_webassembly};
pub use process::Process;
pub use program::Program;
pub use reaction::{Clocks, End, Launch, Output, Reaction, Trap};
