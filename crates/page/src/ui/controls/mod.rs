//! Components that know nothing of runs.

pub mod choices;
pub mod dialog;
pub(crate) mod dropdown;
pub mod icon;
pub mod reveal;
pub(crate) mod rule_row;
pub(crate) mod sentence;
pub(crate) mod switch;

/// The class of a control that can do nothing now. It is invisible but keeps its place, so that
/// nothing shifts when it appears.
pub fn idle_unless(is_useful: bool) -> Option<&'static str> {
    (!is_useful).then_some("idle-control")
}
