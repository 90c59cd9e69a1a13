//! The dialogs. Each is the content of `controls::dialog`.

pub mod ask;
pub mod compare;
pub mod embeds;
pub mod explore;
pub mod fault_form;
pub mod help;
pub mod more;
pub mod place;
pub mod share;
