//! Client histories of real systems: [`read`] parses their files, and [`view`] judges them and
//! explains the verdicts. [`layout`] has the geometry of their pictures.

pub mod controls;
pub mod layout;
pub mod read;
pub mod view;
