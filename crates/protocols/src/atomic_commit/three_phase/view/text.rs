//! Texts of three-phase commit.
