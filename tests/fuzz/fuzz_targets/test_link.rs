//! The target `test_link` of `real_programs.rs`, under libFuzzer.

#![no_main]

splitbrain_fuzz::fuzz!("test_link");
