//! What clients saw: bars for their operations on the lanes of the diagram, and the verdict on
//! their answers above it. It comes with the protocols that have such clients.

pub mod derived;
pub mod next_break;
mod statements;
pub mod strings;
pub mod verdicts;
