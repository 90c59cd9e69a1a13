//! Client histories of real systems: [`read`] parses their files, and [`view`] judges them and
//! explains the verdicts.

pub mod controls;
pub mod layout;
pub mod read;
pub mod view;
