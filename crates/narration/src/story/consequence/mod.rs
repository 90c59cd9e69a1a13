//! Runs a scenario again without the reader's faults. Runs are deterministic and draw random
//! numbers by key, so the two differ only in what those faults have changed.

use std::cell::RefCell;
use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_catalog as catalog;
use splitbrain_catalog::sandboxes::bare_base;
use splitbrain_presentation::player::{EventCategory, Player};
use splitbrain_presentation::verdict::settling::{EndState, settling};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Network;

use crate::consequence::{Consequence, Observations};
use crate::story::reruns::{Reruns, pause};
use crate::story::subject::SharedPlayer;

/// The most events after the first fault that are searched for the first difference.
const SEARCHED_MAX: u32 = 500;

/// The result of running a scenario again without the reader's faults, and comparing the runs.
#[derive(Clone, Debug, PartialEq)]
pub struct Rerun {
    /// The scenario without the faults.
    pub without: Scenario,
    pub consequence: Option<Consequence>,
    /// The first event after the first fault in which a node does what it would not have done.
    pub reaction: Option<u32>,
}

impl Rerun {
    /// `None` if the scenario has no fault with an effect besides the `authored` ones, or if its
    /// run is too long. `player` has simulated the scenario to its end.
    pub async fn of(
        scenario: &Scenario,
        player: &SharedPlayer,
        authored: &[TimedFault],
    ) -> Option<Rerun> {
        let mut without = scenario.clone();
        without.faults.retain(|timed| authored.contains(timed));
        let mut faults = player.borrow().fault_outcomes();
        faults.retain(|it| {
            it.event.is_some()
                && authored.iter().all(|known| (known.at, &known.fault) != (it.at, &it.fault))
        });
        let event = faults.first()?.event?;
        let other = Rc::new(RefCell::new(Reruns::default().run(&without).await?));
        let (ours, theirs) = (observations(player).await, observations(&other).await);
        let reaction = first_reaction(player, &other, event).await;
        let consequence =
            Consequence::of(&faults, (&**player.borrow(), &ours), (&**other.borrow(), &theirs));
        Some(Rerun { without, consequence, reaction })
    }
}

/// Whether a scenario settles without a violation at the latency of its sandbox. `None` unless its
/// own is higher, and it has that sandbox's settings and no fault.
pub(crate) async fn goes_well_when_faster(scenario: &Scenario) -> Option<bool> {
    let Network { default: link, links } = &scenario.network;
    if !scenario.faults.is_empty() || !links.is_empty() || link.loss_ppm > 0 {
        return None;
    }
    let sandbox = catalog::sandbox(bare_base(scenario).unwrap_or(scenario.protocol))?;
    let usual = sandbox.network.default.latency;
    if scenario.params != sandbox.params || link.latency.mean_us() <= usual.mean_us() {
        return None;
    }
    let mut faster = scenario.clone();
    faster.network.default.latency = usual;
    let player = Reruns::default().run(&faster).await?;
    Some(settling(&*player)?.state == EndState::Settled && player.violations(Lang::En).is_empty())
}

async fn observations(player: &SharedPlayer) -> Observations {
    let mut observations = Observations::new(&**player.borrow());
    while observations.scan(&**player.borrow()) {
        pause().await;
    }
    observations
}

async fn first_reaction(player: &SharedPlayer, other: &SharedPlayer, fault: u32) -> Option<u32> {
    for event in fault + 1..fault + SEARCHED_MAX {
        if is_reaction(&**player.borrow(), &**other.borrow(), event)? {
            return Some(event);
        }
        pause().await;
    }
    None
}

/// Whether a node takes a step worth telling in an event that the other run does not have.
fn is_reaction(player: &dyn Player, other: &dyn Player, event: u32) -> Option<bool> {
    let outline = player.outline(event)?;
    let acts = matches!(outline.kind, EventCategory::Timer | EventCategory::Deliver)
        && !player.words().remarks(event).is_empty();
    let earlier = other.events_until(Time(outline.time.us().saturating_sub(1)));
    let mut at_that_time = earlier..other.events_until(outline.time);
    let is_same = |theirs: u32| {
        other.outline(theirs).is_some_and(|it| (it.node, it.kind) == (outline.node, outline.kind))
    };
    Some(acts && !at_that_time.any(is_same))
}
