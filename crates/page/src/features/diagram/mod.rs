//! Mermaid sequence diagrams, which are played as they are written.

pub mod functions;
pub mod open;
pub mod view;
