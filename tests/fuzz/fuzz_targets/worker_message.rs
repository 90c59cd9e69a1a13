//! The target `worker_message` of `decoders.rs`, under libFuzzer.

#![no_main]

splitbrain_fuzz::fuzz!("worker_message");
