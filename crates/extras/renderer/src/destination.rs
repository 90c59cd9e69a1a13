//! Which part of the page opens a link. The page, the plugins and `check-links` all decide by this.

use splitbrain_code::link::is_test;
use splitbrain_experiment::link::is_experiment;
use splitbrain_experiment::one_run::names_roles;
use splitbrain_import::trace::read::is_linked;
use splitbrain_render::destination as visualizer;

/// The address of the page that asks for a module.
pub const CODE: &str = "code";
/// The address that runs the example of a real program.
pub const CODE_EXAMPLE: &str = "code.example";
pub const HISTORY: &str = "history";

/// The [visualizer's destinations](visualizer::Destination), and those of the tools.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    Diagram,
    Write,
    Run,
    /// The test of a real program, or the page that asks for one.
    Code,
    /// The page that checks histories.
    History,
    /// The user's servers before and after a change.
    Servers,
    Trace,
    /// An experiment, or one run whose faults name nodes by their roles.
    Experiment,
}

impl Destination {
    pub fn of(link: &str) -> Destination {
        match visualizer::Destination::of(link) {
            visualizer::Destination::Diagram => Destination::Diagram,
            visualizer::Destination::Write => Destination::Write,
            visualizer::Destination::Run => match link.trim_start_matches('#') {
                CODE | CODE_EXAMPLE => Destination::Code,
                HISTORY => Destination::History,
                _ if is_test(link) => Destination::Code,
                _ if splitbrain_servers::link::is_link(link) => Destination::Servers,
                _ if is_linked(link) => Destination::Trace,
                _ if is_experiment(link) || names_roles(link) => Destination::Experiment,
                _ => Destination::Run,
            },
        }
    }
}
