//! Texts of two-phase commit.
