//! The target `trace` of `decoders.rs`, under libFuzzer.

#![no_main]

splitbrain_fuzz::fuzz!("trace");
