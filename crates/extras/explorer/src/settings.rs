//! The settings, status and statistics of an exploration.

/// The number of states to explore between two checks of the limits.
pub const BLOCK: usize = 1 << 16;

/// The strategy of an exploration and its limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// Explores only one of all states that differ by a permutation of nodes.
    pub symmetry: bool,
    /// Drops messages that their receiver would ignore. Only the search of protocols can do this.
    pub relevant_only: bool,
    /// The limit of distinct states. It is checked once per block, so a few more may be explored.
    pub states_max: u64,
    /// The limit of memory for visited and pending states.
    pub bytes_max: u64,
    /// Stops at the first violation.
    pub stop_at_violation: bool,
    /// The search strategy.
    pub order: Order,
}

/// The order in which states are explored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// Breadth first: counterexamples are as short as possible.
    Breadth,
    /// Random walks: not all states, but some that are far away.
    Walks(WalkSettings),
}

impl Default for Settings {
    fn default() -> Settings {
        Settings {
            symmetry: false,
            relevant_only: false,
            states_max: u64::MAX,
            bytes_max: u64::MAX,
            stop_at_violation: false,
            order: Order::Breadth,
        }
    }
}

impl Settings {
    /// The status of a search that has states left.
    pub(super) fn status(&self, counts: Counts) -> SearchStatus {
        if counts.distinct >= self.states_max {
            SearchStatus::StoppedAtStates
        } else if counts.bytes >= self.bytes_max {
            SearchStatus::StoppedAtMemory
        } else {
            SearchStatus::Running
        }
    }
}

/// The statistics of a search, in TLC's terms.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Distinct states.
    pub distinct: u64,
    /// Initial states and steps, including steps to known states.
    pub generated: u64,
    /// The number of states on the longest of all shortest runs.
    pub depth: u32,
    /// States still to be explored.
    pub waiting: u64,
    /// The peak memory used for states so far.
    pub bytes: u64,
}

/// The state-space reductions that a search used. The verdict does not depend on them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reductions {
    /// The names of the nodes under symmetry reduction: states that differ only by a permutation of
    /// them count as one.
    pub interchangeable: Vec<String>,
    /// Whether messages that no longer matter were left out.
    pub relevant_only: bool,
}

/// The status of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchStatus {
    /// There are states left to explore.
    Running,
    /// Every reachable state has been explored.
    Exhausted,
    /// All random walks are done.
    Walked,
    /// The search reached [`Settings::states_max`].
    StoppedAtStates,
    /// The search reached [`Settings::bytes_max`].
    StoppedAtMemory,
    /// The search found a violation, and [`Settings::stop_at_violation`] is set.
    StoppedAtViolation,
    /// Nothing was explored, for the reason that [`Model::error`](crate::Model::error) gives.
    InvalidModel,
}

/// The number and length of random walks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WalkSettings {
    /// The number of walks.
    pub walks: u64,
    /// The most steps of one walk.
    pub steps: u32,
    /// The seed of the random choices.
    pub seed: u64,
}
