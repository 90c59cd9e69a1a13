//! The target `script` of `decoders.rs`, under libFuzzer.

#![no_main]

splitbrain_fuzz::fuzz!("script");
