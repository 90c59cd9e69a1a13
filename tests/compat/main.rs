//! Programs written against the released library keep compiling and working.

#![allow(deprecated, reason = "released names stay as deprecated aliases")]

mod closed_types;
mod dyn_player;
// The example as it was released; never edit it. Only its test runs here, not its `main`.
#[expect(dead_code)]
#[rustfmt::skip]
mod ping;
mod property_ids;
#[rustfmt::skip]
mod shapes;
#[rustfmt::skip]
mod shapes_earlier;
