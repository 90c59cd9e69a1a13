//! The target `node_list` of `decoders.rs`, under libFuzzer.

#![no_main]

splitbrain_fuzz::fuzz!("node_list");
