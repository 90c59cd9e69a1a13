//! Messages of a comparison.

/// Messages about the sides of a comparison.
#[derive(Clone, Debug, PartialEq)]
pub enum SideMsg {
    /// A side of a comparison got the focus.
    Picked {
        side: usize,
    },
    Switched,
    Added {
        protocol: &'static str,
    },
    Removed {
        side: usize,
    },
    /// One side is to be shown alone.
    Kept {
        side: usize,
    },
}
