//! The target `trace_link` of `decoders.rs`, under libFuzzer.

#![no_main]

splitbrain_fuzz::fuzz!("trace_link");
