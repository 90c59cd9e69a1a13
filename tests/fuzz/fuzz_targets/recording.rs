//! The target `recording` of `real_programs.rs`, under libFuzzer.

#![no_main]

splitbrain_fuzz::fuzz!("recording");
