//! The target `scenario_file` of `decoders.rs`, under libFuzzer.

#![no_main]

splitbrain_fuzz::fuzz!("scenario_file");
