//! What the lanes of the diagram show: the chips that reveal routine messages, and the requests of
//! clients with the verdict on their answers, which come with the protocols that have such clients.

pub(crate) mod chips;
pub(crate) mod next_break;
mod statements;
mod strings;
pub(crate) mod update;
pub(crate) mod verdicts;
