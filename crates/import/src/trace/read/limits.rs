//! Limits of what is read and shown, and names that all formats share.

/// The size of a file at most, and of several together.
pub const TRACE_BYTES_MAX: usize = 128 << 20;
/// The number of events that are read at most.
pub const EVENTS_MAX: usize = 1_000_000;
/// The number of events that are shown at a time.
pub const EVENTS_SHOWN_MAX: usize = 20_000;
pub const HOSTS_MAX: usize = 100;
/// The choice that gives each variable a lane, in place of the name of a variable, or shows the
/// spans of all traces together.
pub const EACH: &str = "*";
