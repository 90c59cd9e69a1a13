//! Language, theme, keys and size, which no link carries, and the dialogs for them.

pub mod help;
pub mod more;
pub mod strings;
pub mod update;
