//! The target `history` of `decoders.rs`, under libFuzzer.

#![no_main]

splitbrain_fuzz::fuzz!("history");
