//! Sets a characteristic failure up in the sandbox, as one edit.

use splitbrain_scenario::link::decode;
use splitbrain_scenario::scenario::{Scenario, Story};
use splitbrain_sim::time::Time;

use crate::features::edits::update::{edit, resuming};
use crate::features::playback;
use crate::state::model::Model;
use crate::state::msg::Cmd;
use crate::state::playback::{Endless, PACE_US_PER_MS, Playback, ahead_of};
use crate::state::story::Mode;

/// A failure that would take longer to watch is played faster.
const WATCHED_MS_MAX: f64 = 40_000.0;

pub fn stage(model: &mut Model, link: &str) -> Vec<Cmd> {
    let Ok(decoded) = decode(link, &splitbrain_catalog::protocols()) else { return Vec::new() };
    let source = decoded.scenario;
    let staged = Scenario {
        base: None,
        story: Story::default(),
        compared_with: Vec::new(),
        until: source.until.max(ahead_of(Time::ZERO)),
        ..source.to_scenario()
    };
    model.story.mode = Mode::Workbench;
    let cmds = resuming(model, |model| edit(model, |scenario| *scenario = staged));
    let inputs = source.requests.iter().map(|it| it.at).chain(source.faults.iter().map(|it| it.at));
    let start = Time(inputs.min().map_or(0, |first| first.us().saturating_sub(10_000)));
    let speed = source.until.since(start) as f64 / PACE_US_PER_MS / WATCHED_MS_MAX;
    model.playback.speed = Playback::new(Some(speed.max(1.0))).speed;
    (model.playback.length.endless, model.playback.watched_until) = (Some(Endless::Sandbox), start);
    playback::update::seek(model, start);
    cmds
}
