//! What only a script can tell: the reasons behind its verdicts, and what it declares about its
//! timers, requests, faults, words and marks.

use serde::{Deserialize, Serialize};
use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::params::Params;
use splitbrain_sim::protocol::{Goal, NodeId, Property, Protocol};
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Network;
use splitbrain_sim::world_view::WorldView;

use crate::cluster::cluster_info::PropertyText;
use crate::script::marks::NoteMark;
use crate::script::requests::FormsByNode;
use crate::script::run::{MessageWords, OpenGoals, RanPart, Recorded};
use crate::script::table::{Checks, Table};
use crate::script::warning::{RuleOff, Warning};
use crate::shown::ShownMark;

/// The reasons why a single run can leave a script's property unchecked.
pub const NEITHER_TRUE_NOR_FALSE: StaticText =
    StaticText::new("it is neither true nor false in some state", "它在某个状态下既非真也非假");
pub const NODE_HALTED: StaticText =
    StaticText::new("a node halts at an error", "有节点因错误而停止");
pub const HISTORY_UNDECIDED: StaticText =
    StaticText::new("the history checker could not decide it", "历史检查器无法判定");

/// The liveness property of a script with named requests.
pub const ANSWERED: PropertyText = PropertyText::new(
    Property::liveness("Every request is answered"),
    StaticText::new("Every request is answered", "每个请求都得到响应"),
);

/// The id of the property that every script has: it has no runtime error.
pub const SCRIPT_RUNS_ID: &str = "The script runs — no reaction and no property goes wrong";

/// A reason not to trust a pass.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Doubt {
    pub cause: Cause,
    /// The name of the property or `limit`; `None` if it can concern every property.
    pub property: Option<String>,
    /// The line in the script, from 1, as is `column`.
    pub line: u32,
    pub column: u32,
    /// In lower case, without a full stop.
    #[serde(with = "crate::export::worker_message::TextDef")]
    pub text: LocalizedText,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Cause {
    /// A formula failed to evaluate.
    Error,
    /// A node halted at an error.
    Halt,
    /// A condition is a number or a collection.
    NotBoolean,
    /// No property judges the `transactions`.
    Transactions,
}

/// The value of one `eventually` formula in one state.
pub struct GoalState {
    pub name: String,
    /// Whether the formula is an `eventually always`.
    pub is_lasting: bool,
    /// `None` if it is unknown, or no goal is set yet.
    pub is_true: Option<bool>,
    /// Why it is false.
    pub evidence: LocalizedText,
}

/// What leaves runs out of a search, beside the script's assumptions about the network and clocks.
/// It covers what this protocol value and its clones have run so far.
pub struct Restrictions<'a> {
    /// The items of the `search` line that name nodes, such as `crash=1 of Worker`.
    pub targeted_faults: &'a str,
    /// The nodes at which a named request has waited for another, one bit each.
    pub queuing_nodes: u64,
    /// The same for the operations of register clients.
    pub queuing_clients: u64,
    pub has_sent_to_itself: bool,
    /// An answer has ended the oldest of several different requests.
    pub has_guessed_request: bool,
    pub has_timers: bool,
    /// The script says `writes ordered`.
    pub orders_writes: bool,
}

pub trait ScriptView<P: Protocol = Self> {
    /// The doubts that follow from the script's source, and those that this protocol value and its
    /// clones have met while running.
    fn doubts(&self) -> Vec<Doubt>;

    fn goal_states(&self, seen: &P::Observer, world: &dyn WorldView<P>) -> Vec<GoalState>;

    /// The marks on the variables that are read by the properties which the run has `violated`.
    fn marks(
        &self,
        world: &dyn WorldView<P>,
        seen: &P::Observer,
        violated: &[Property],
    ) -> Vec<ShownMark>;

    /// Whether a node shows its variables, because its script does not say what to show.
    fn shows_variables(&self, node: NodeId) -> bool;

    fn table(&self, world: &dyn WorldView<P>, checks: Checks) -> Option<Table>;

    /// See `ScriptRun::values`.
    fn values(&self, world: &dyn WorldView<P>, node: NodeId) -> Vec<(String, String)>;

    /// Whether the script has both named requests that wait for answers and an `eventually`. The
    /// simulator knows them as one goal, and a playback tells them apart.
    fn has_two_goals(&self) -> bool;

    fn open_goals(&self, world: &dyn WorldView<P>) -> OpenGoals;

    fn restrictions(&self) -> Restrictions<'_>;

    fn forms_by_node(&self) -> FormsByNode;

    /// `None` if the script states no fault model.
    fn fault_model(&self) -> Option<&dyn StatedFaultModel>;

    /// What the fault at `index` means for the script's requests, links and fault model, without a
    /// full stop. `before` is the world that it finds.
    fn fault_remark(
        &self,
        faults: &[TimedFault],
        index: usize,
        before: &dyn WorldView<P>,
    ) -> Option<LocalizedText>;

    /// Adds the last step's `history` records to `seen` without judging them. If there are any,
    /// returns all its transactions: sorted by client, and those of a client by their beginning.
    /// `None` if the script never records one.
    fn record_transactions(
        &self,
        seen: &mut P::Observer,
        world: &dyn WorldView<P>,
    ) -> Option<Recorded>;

    /// `None` if the script has no words for this kind of message.
    fn message_words(&self, message: &P::Message, lang: Lang) -> Option<MessageWords>;

    fn mark(&self, note: &P::Note) -> Option<NoteMark>;

    /// What the script says of a run that has settled in this world, without a full stop.
    fn ending(&self, world: &dyn WorldView<P>, goal: Goal) -> Option<LocalizedText>;

    /// The variables that a property reads in this world, each with its node.
    fn variables_read(
        &self,
        property: Property,
        seen: &P::Observer,
        world: &dyn WorldView<P>,
    ) -> Vec<(NodeId, &'static str)>;

    /// Calls `react`, which runs a handler, and returns the parts of the script that ran, in order.
    fn ran(&self, react: &mut dyn FnMut()) -> Vec<RanPart>;

    /// Returns this protocol with the script's `sometimes` as its only properties, and the list of
    /// them. Each is a safety property that is violated when its condition is true. `None` if there
    /// are none.
    fn examples(&self) -> Option<(P, Vec<Property>)>;

    /// Whether a handler or a property depends on a clock, which stands still during model
    /// checking. Reading it at a restart does not count.
    fn uses_clocks(&self) -> bool;

    /// Changes the parameters for a search with crashes, if single runs assume more of the disk
    /// than the script can rely on.
    fn weaken_disk(&self, params: &mut Params);

    /// Starts to record which parts of the script run, in this value and in all of its clones.
    fn watch_coverage(&self);

    /// Warnings about the parts that have not run since [`ScriptView::watch_coverage`], and about a
    /// missing `ask`.
    fn warnings(&self) -> Vec<Warning>;

    /// The script's rules that are off, unless it is an exercise, whose rules grade it.
    fn rules_off(&self) -> Vec<RuleOff>;

    /// Whether the script has an `exercise` line, whose goal applies only to its own run.
    fn is_exercise(&self) -> bool;

    /// The line of the property or `sometimes` with this name, from 1.
    fn line_of(&self, property: &str) -> Option<u32>;
}

/// The faults that a script claims to tolerate.
pub trait StatedFaultModel {
    /// Says why a run that ends at `until` is outside the model, without a full stop.
    fn breach(
        &self,
        network: &Network,
        faults: &[TimedFault],
        until: Time,
    ) -> Option<LocalizedText>;
    /// Whether the script claims progress although these nodes never restart.
    fn may_stay_down(&self, nodes: &[NodeId]) -> bool;
}
