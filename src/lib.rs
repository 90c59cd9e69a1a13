//! Splitbrain simulates distributed protocols and shows every message.
//!
//! A [scenario](scenario::scenario::Scenario) is everything that a run depends on. The
//! [scheduler](sim::scheduler) runs it, the [recording](sim::recording) keeps its events, and the
//! [presentation] turns them into plain data. The [explorer] is a model checker, which searches all
//! possible runs for violations. The [judge] checks histories of client operations for consistency.
//!
//! This crate re-exports the workspace. [`sim`], [`explorer`], [`judge`] and [`placement`] can also
//! be used alone, as `splitbrain-sim` and so on. `ARCHITECTURE.md` is the map of the code.
//!
//! # Example
//!
//! Open a link, crash a node, [play](catalog::play) the run, and read its violations:
//!
//! ```
//! use splitbrain::catalog;
//! use splitbrain::lang::Lang;
//! use splitbrain::scenario::gallery::build::add_fault;
//! use splitbrain::scenario::link;
//! use splitbrain::scenario::scenario::Scenario;
//! use splitbrain::sim::{Fault, NodeId, Time};
//!
//! // Paxos with one acceptor, which keeps its state only in memory. P1 proposes "blue" at 5 ms.
//! let opened = link::decode("paxos?n=1&store=none&q=5-0-blue", catalog::PROTOCOLS)?;
//! let mut scenario = Scenario::clone(&opened.scenario);
//!
//! // Crash the acceptor at 150 ms. Nodes 0 and 1 are the proposers.
//! add_fault(&mut scenario, 150, Fault::Crash { node: NodeId(2) });
//! let scenario = catalog::validate(scenario)?;
//!
//! let mut player = catalog::play(&scenario)?;
//! while !player.advance(1_000).finished {}
//!
//! // "blue" was chosen, and the crash has lost it.
//! let violations = player.violations(Lang::En);
//! assert_eq!(violations.len(), 1);
//! assert_eq!(player.property_id(violations[0].property), "Stability — chosen stays chosen");
//! assert_eq!(violations[0].at, Time::from_ms(150));
//! println!("{}", violations[0].text);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! The [`Player`](presentation::player::Player) also has the run's events, messages and states.
//! To search every schedule instead of playing one, use [`catalog::model_check()`].

pub use splitbrain_base::lang;
pub use splitbrain_check as check;
pub use splitbrain_experiment as experiment;
pub use splitbrain_experiment_runs as experiment_runs;
pub use splitbrain_judge as judge;
pub use splitbrain_narration as narration;
pub use splitbrain_placement as placement;
pub use splitbrain_protocols as protocols;
pub use splitbrain_script as script;
pub use splitbrain_sim as sim;

/// The built-in protocols, and the ways from a scenario to its run or its model check.
pub mod catalog {
    pub use splitbrain_catalog::*;
    pub use splitbrain_check::model_check;
}

/// The model checker, and reference models for it.
pub mod explorer {
    pub use splitbrain_explorer::*;
    pub use splitbrain_models as reference_specs;
}

/// Scenarios with their links and files, and the readers of real systems' traces and histories.
pub mod scenario {
    pub use splitbrain_import::history::read as imported_history;
    pub use splitbrain_import::trace::read as imported_trace;
    pub use splitbrain_scenario::*;
}

/// Runs, traces and histories as plain data and text.
pub mod presentation {
    pub use splitbrain_import::history::view as imported_history;
    pub use splitbrain_import::trace::view as imported_trace;
    pub use splitbrain_presentation::*;
}
