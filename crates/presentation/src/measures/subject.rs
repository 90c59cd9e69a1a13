//! Which measures apply to a scenario, decided without simulating it.

use splitbrain_base::lang::StaticText;
use splitbrain_judge::operation::Action;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::{Effects, Goal, NodeId};
use splitbrain_sim::scheduler::{Simulation, SimulationConfig};
use splitbrain_sim::world::World;

use crate::cluster::roles::RoleStyle;
use crate::events::lanes::Clients;
use crate::measures::Measure;
use crate::measures::requests::{accesses, last_fault, measured_requests};
use crate::protocol_view::ProtocolView;
use crate::verdict::checks::unless;

/// The facts about a scenario that decide which measures apply to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Subject {
    /// What the protocol declares in its [`MeasureView`](crate::views::MeasureView).
    declared: Vec<Measure>,
    has_requests: bool,
    has_reads: bool,
    has_client_nodes: bool,
    has_goal: bool,
    has_quorum: bool,
    has_faults: bool,
    has_crash: bool,
    has_request_after_faults: bool,
    has_write_after_fault: bool,
    /// Whether a node works on one request at a time.
    has_queues: bool,
}

impl Subject {
    pub fn of<P: ProtocolView>(setup: &SimulationConfig<P>) -> Subject {
        let protocol = &setup.protocol;
        let sim = Simulation::new(setup);
        let world = sim.world();
        let requests = measured_requests(setup, world);

        let is_script = protocol.script().is_some();
        let has_sessions = protocol.client_view().clients() == Clients::Nodes;
        let last_fault = last_fault(setup);
        let mut faults = setup.faults.iter().filter(|fault| fault.at <= setup.until);

        // Most goals are idle until somebody asks for something.
        let has_goal = protocol.measure_view().has_goal()
            && (!has_sessions && !setup.requests.is_empty()
                || first_goal(protocol, world) != Goal::Idle);

        Subject {
            declared: protocol.measure_view().measures(),
            has_requests: !requests.is_empty(),
            has_reads: requests
                .iter()
                .any(|(_, node, request)| is_read(protocol, world, *node, request)),
            has_client_nodes: has_sessions && !requests.is_empty(),
            has_goal,
            has_quorum: quorum_in(protocol, world).is_some(),
            has_faults: last_fault.is_some(),
            has_crash: faults
                .any(|timed| matches!(timed.fault, Fault::Crash { .. } | Fault::TearWrite { .. })),
            has_request_after_faults: requests.last().map(|(at, ..)| *at) >= last_fault,
            has_write_after_fault: requests.iter().rev().any(|(at, node, request)| {
                setup.faults.first().is_none_or(|fault| fault.at <= *at)
                    && !is_read(protocol, world, *node, request)
            }),
            has_queues: !requests.is_empty()
                && (has_sessions
                    || protocol.client_view().clients() == Clients::Others && !is_script),
        }
    }

    /// Returns the facts for the same scenario with random faults, which are assumed to include a
    /// crash and to be followed by a request.
    #[must_use]
    pub fn with_random_faults(self) -> Subject {
        Subject { has_faults: true, has_crash: true, has_request_after_faults: true, ..self }
    }

    /// The measures that apply, in the order of [`Measure::ALL`].
    pub fn applicable(&self) -> Vec<Measure> {
        Measure::ALL.iter().copied().filter(|measure| self.why_not(*measure).is_none()).collect()
    }

    /// Why a measure does not apply, as a clause in lower case; `None` if it applies.
    pub fn why_not(&self, measure: Measure) -> Option<StaticText> {
        let is_declared = self.declared.contains(&measure);
        let declared = unless(is_declared, "this protocol does not have it", "该协议没有这项指标");

        match measure {
            Measure::Leader | Measure::Leaderless => {
                unless(is_declared, "this protocol elects no leader", "该协议不选举领导者")
            }
            Measure::Elections => self.why_not(Measure::Leader),
            Measure::Reelection => self.why_not(Measure::Leader).or(unless(
                self.has_faults,
                "no fault hits the leader; add one, as in f=2000cL",
                "没有针对领导者的故障；请添加一个，例如 f=2000cL",
            )),
            Measure::Failover => self.why_not(Measure::Reelection).or(unless(
                self.has_write_after_fault,
                "no client writes after a fault; add a load with writes",
                "故障之后没有客户端写入；请添加含写请求的负载",
            )),
            Measure::Service | Measure::Queued => {
                unless(self.has_queues, "no client queues requests", "没有客户端将请求排队")
            }
            Measure::Recovery => self.why_no_recovery(),
            Measure::Baseline => self.why_no_recovery().or(unless(
                self.has_client_nodes,
                "no client node sends a request",
                "没有客户端节点发出请求",
            )),
            Measure::Latency
            | Measure::LatencyP90
            | Measure::LatencyP99
            | Measure::LatencyMax
            | Measure::Answered
            | Measure::Available
            | Measure::MessagesPerAnswer
            | Measure::WritesPerAnswer => unless(
                self.has_requests,
                "the scenario has no request that gets a response",
                "场景中没有会得到响应的请求",
            ),
            Measure::Stale => {
                unless(self.has_reads, "no client reads a register", "没有客户端读取寄存器")
            }
            Measure::Majority => {
                unless(self.has_quorum, "this protocol has no quorum", "该协议没有 Quorum")
            }
            Measure::Moved | Measure::Peak | Measure::Accused | Measure::Lost | Measure::Excess => {
                declared
            }
            Measure::First | Measure::All => {
                declared.or(unless(self.has_crash, "no node crashes", "没有节点崩溃"))
            }
            Measure::Messages | Measure::Writes | Measure::Broken => None,
        }
    }

    fn why_no_recovery(&self) -> Option<StaticText> {
        let no_sign = if self.has_client_nodes {
            unless(
                self.has_request_after_faults,
                "no client sends a request after the last fault",
                "最后一个故障之后没有客户端发出请求",
            )
        } else if self.declared.contains(&Measure::All) {
            // The goal of a failure detector is about crashes only.
            self.why_not(Measure::All)
        } else {
            unless(
                self.has_goal,
                "the scenario has neither client requests nor a liveness goal",
                "场景中既没有客户端请求，也没有活性目标",
            )
        };
        unless(self.has_faults, "the scenario has no fault", "场景中没有故障").or(no_sign)
    }
}

/// The nodes that [`Measure::Majority`] counts: the voters of the protocol's first quorum, or else
/// all nodes that are neither clients nor services such as a monitor.
pub(super) fn servers_in<P: ProtocolView>(protocol: &P, world: &World<P>) -> Vec<NodeId> {
    if let Some(quorum) = protocol.quorums(world).into_iter().next() {
        return quorum.voters;
    }
    let nodes = protocol.cluster().nodes;
    let serves = |id: NodeId| {
        let role = world.node(id).state.as_ref().and_then(|state| protocol.node_role(id, state));
        role.is_none_or(|role| {
            // A script's clients have a style of their own only if they read or write.
            let is_client = role.style.is_client() || nodes[id.index()].is_client;
            !is_client && role.style != RoleStyle::Service
        })
    };
    (0..protocol.nodes()).map(NodeId).filter(|id| serves(*id)).collect()
}

/// The size of the protocol's largest quorum. Scripts declare none, and get a majority of their
/// servers.
pub(super) fn quorum_in<P: ProtocolView>(protocol: &P, world: &World<P>) -> Option<usize> {
    if protocol.script().is_none() {
        return protocol.quorums(world).iter().map(|quorum| quorum.size).max();
    }
    let servers = servers_in(protocol, world).len();
    (servers > 0).then_some(servers / 2 + 1)
}

fn first_goal<P: ProtocolView>(protocol: &P, world: &World<P>) -> Goal {
    let mut seen = P::Observer::default();
    protocol.observe(&mut seen, world, &mut Vec::new());
    protocol.goal(&seen, world)
}

pub(super) fn is_read<P: ProtocolView>(
    protocol: &P,
    world: &World<P>,
    node: NodeId,
    request: &P::Request,
) -> bool {
    match (protocol.client_view().clients(), world.node(node).state.clone()) {
        (Clients::Readers, _) => accesses(protocol, node, request)
            .is_some_and(|all| all.iter().any(|access| !access.writes)),
        // Only the client knows what a request means, so it is given to a clone of the client.
        (Clients::Nodes, Some(mut client)) => {
            protocol.on_request(node, &mut client, request, &mut Effects::new(0));
            let sessions = protocol.client_view().sessions(&client, false);
            let mut accesses =
                sessions.iter().flat_map(|session| [session.open, session.answered]).flatten();
            accesses.any(|access| matches!(access.action, Action::Read(_)))
        }
        _ => false,
    }
}
