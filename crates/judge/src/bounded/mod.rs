//! Checks for the histories of real systems, which can be long and full of timeouts.
//!
//! The checks that search take a [`Budget`](crate::budget::Budget). All return a [`Decision`]: the
//! history holds, or this is its first illegal response, or the check ended for this reason and has
//! explained the history up to there.
//!
//! Each function checks one object, so keys are ignored, except in [`register_levels`]. Operations
//! must be sorted by invocation. Those of one session keep their order even where they overlap, as
//! they do under a coarse clock. For transactions, see
//! [`transactions::check_levels`](crate::transactions::check_levels).
//!
//! ```
//! use splitbrain_judge::bounded;
//! use splitbrain_judge::budget::Budget;
//! use splitbrain_judge::object::CasRegister;
//! use splitbrain_judge::{Operation, Outcome};
//!
//! // Write 1, delete, and read 1. A delete is a write of `None`.
//! let history = [
//!     Operation::new(1, 0, CasRegister::Write(Some(1)), 0, Outcome::Ok(1)),
//!     Operation::new(1, 0, CasRegister::Write(None), 2, Outcome::Ok(3)),
//!     Operation::new(2, 0, CasRegister::Read(Some(1)), 4, Outcome::Ok(5)),
//! ];
//! let decision = bounded::register(&history, None, &Budget::unlimited());
//! assert_eq!(decision.violated().map(|violated| violated.operation), Some(2));
//! ```

pub mod across_keys;
mod anomaly;
mod bank;
pub(crate) mod bisect;
mod collection;
mod counter;
mod decision;
mod levels;
pub mod lock;
mod queue;
mod register;
pub(crate) mod search;
pub(crate) mod session_order;
mod set;
mod text;

pub use crate::bounded::anomaly::Anomaly;
pub use crate::bounded::bank::{Bank, BankRules, bank};
pub use crate::bounded::collection::{queue, stack};
pub use crate::bounded::counter::{Counter, counter};
pub use crate::bounded::decision::{Decision, Undecided, Violated};
pub use crate::bounded::levels::register_levels;
pub use crate::bounded::lock::{Releaser, lock};
pub use crate::bounded::register::register;
pub use crate::bounded::set::{Set, SetLevel, set};
pub use crate::bounded::text::text;
