//! Model checking of a scenario, for the command line and the page. The searches themselves are in
//! `splitbrain-explorer`; this crate runs them on the built-in protocols and words their results.
//!
//! Start with [`model_check()`], which gives a verdict for each property, or [`search_violation`],
//! which finds one run. [`search_job`] has both as the page's workers run them.

pub mod model_check;
mod rule_searches;
pub mod search_job;
mod searches;
pub mod violation_search;

pub use crate::rule_searches::rule_search;
pub use crate::searches::{model_check, search_violation};
