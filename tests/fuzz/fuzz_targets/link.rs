//! The target `link` of `decoders.rs`, under libFuzzer.

#![no_main]

splitbrain_fuzz::fuzz!("link");
