//! The model alone, without a store or views.

use splitbrain_base::lang::Lang;
use splitbrain_sim::time::Time;

use crate::features::playback;
use crate::shell::keyboard::{self, Focus, Modifier, Press};
use crate::shell::router;
use crate::state::model::{Model, Run};
use crate::state::msg::{Cmd, Msg};
use crate::state::options::{Options, Theme};
use crate::state::playback::PlaybackMsg;
use crate::state::settings::System;

pub fn fresh(options: Options) -> Model {
    Model::new(options, Lang::En, Theme::Auto, System::default())
}

pub fn opened(payload: &str) -> Model {
    let mut model = fresh(Options::default());
    update(&mut model, Msg::LinkArrived { payload: payload.to_string() });
    assert_eq!(model.notices.problem, None);
    model
}

/// Applies a message as the page does once all of its chunks have loaded.
pub fn update(model: &mut Model, msg: Msg) -> Vec<Cmd> {
    let generation = model.generation;
    let cmds = router::update(model, msg);
    if model.is_time_sliced() && model.generation != generation {
        // The store does so in a task of its own.
        model.runs.iter().for_each(|run| _ = run.player.borrow_mut().advance(u32::MAX));
        playback::update::follow_simulation(model);
    }
    cmds
}

pub fn run(model: &Model) -> &Run {
    model.run().expect("a run is open")
}

pub fn press(model: &mut Model, key: &str) -> Vec<Cmd> {
    let press =
        Press { key: key.to_string(), shift: false, modifier: Modifier::None, on: Focus::Page };
    keyboard::message_for(model, &press).map_or_else(Vec::new, |msg| update(model, msg))
}

pub fn seek(model: &mut Model, ms: u64) {
    update(model, Msg::Playback(PlaybackMsg::SoughtTo { time: Time::from_ms(ms) }));
}
