//! Several runs of one scenario, side by side or as rows.

pub mod dialog;
pub mod side_rows;
pub mod sides;
pub mod strings;
pub mod update;
