//! What the diagram's lanes show: chips that reveal routine messages, and client operations with
//! their consistency verdicts. The latter are loaded with the protocols that have such clients.

pub(crate) mod chips;
pub(crate) mod next_break;
mod statements;
mod strings;
pub(crate) mod update;
pub mod verdicts;
