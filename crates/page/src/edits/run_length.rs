//! How long a changed run has to be: until every side of a comparison has done what it can, or
//! until one can say that a story gets nowhere any more. The run of the author may end before that.

use splitbrain_base::lang::Lang;
use splitbrain_catalog as catalog;
use splitbrain_presentation::comparison::Played;
use splitbrain_presentation::player::Player;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::protocol::PropertyKind;
use splitbrain_sim::time::Time;

use crate::story::narrator;

/// How many times longer a comparison may get.
const TIMES_MAX: u64 = 8;
const EVENTS_MAX: u32 = 20_000;
const MARKS_MAX: usize = 4_000;
/// The time that a run goes on after it is known to have stalled.
const MARGIN_US: u64 = 5_000;

/// The length after which no node remarks anything more; `None` if the present one is enough. A
/// side that never comes to rest, because its nodes ask again and again, leaves that to the others.
pub fn enough(scenario: &Scenario) -> Option<Time> {
    let (longest, sides) = played_longer(scenario)?;
    let ends = sides.iter().map(|side| {
        let last = last_remark(&*side.player);
        Time(last.us() + last.us() / 10)
    });
    let until = ends.filter(|end| *end < longest).max()?;
    (until > scenario.until).then_some(until)
}

/// Gives a changed story the length of the run that the author knows, if it is that one. Otherwise
/// it goes on until one can say that its goal is missed.
pub fn fit_to_story(scenario: &mut Scenario) {
    let known = scenario.base.and_then(catalog::entry).and_then(narrator::experiment_of);
    let known = known.into_iter().flat_map(|(original, changed)| [original, changed]);
    let is_same = |known: &Scenario| Scenario { until: known.until, ..scenario.clone() } == *known;
    if let Some(known) = known.into_iter().find(is_same) {
        scenario.until = known.until;
    } else if let Some(until) = enough_to_stall(scenario) {
        scenario.until = until;
    }
}

/// The length after which a goal that is out of reach at the end of the present run is known to be
/// missed; `None` if the present one is enough, or if the goal is reached after all.
fn enough_to_stall(scenario: &Scenario) -> Option<Time> {
    let (longest, sides) = played_longer(scenario)?;
    let stalls = sides.iter().filter_map(|side| {
        let cluster = side.player.cluster();
        let violations = side.player.violations(Lang::En).into_iter();
        let mut stalls = violations.filter(|violation| {
            cluster.properties[violation.property].property.kind == PropertyKind::Liveness
        });
        let stall = stalls.next()?;
        let began = side.player.outline(*stall.culprits.first()?)?.time;
        (began < scenario.until).then_some(stall.at)
    });
    let until = stalls.max()? + MARGIN_US;
    (until > scenario.until && until < longest).then_some(until)
}

/// The sides of a much longer run, and its length.
fn played_longer(scenario: &Scenario) -> Option<(Time, Vec<Played>)> {
    let longest = Time(scenario.until.us() * TIMES_MAX);
    let longer = catalog::validate(Scenario { until: longest, ..scenario.clone() }).ok()?;
    let mut sides = catalog::open_sides(&longer).ok()?;
    for side in &mut sides {
        side.player.advance(EVENTS_MAX);
    }
    Some((longest, sides))
}

fn last_remark(player: &dyn Player) -> Time {
    let window = player.window(Time::ZERO, player.progress().simulated, MARKS_MAX);
    let remarks = window.marks.iter().filter(|mark| mark.label.is_some());
    remarks.map(|mark| mark.time).max().unwrap_or_default()
}
