//! A figure plays through, and waits at a note until there is time to read it.

use splitbrain_sim::time::Time;

use crate::features::figure::hold::{
    hold_ms, is_paced, next_stop, next_stop_in_instant, stop_moments,
};
use crate::features::figure::rest;
use crate::features::playback::update as playback;
use crate::features::story::prediction;
use crate::state::figure::Hold;
use crate::state::model::Model;
use crate::state::msg::Cmd;
use crate::state::playback::{PlaybackMsg, SPEEDS};

pub fn play_back(model: &mut Model, msg: PlaybackMsg) -> Vec<Cmd> {
    let was_playing = model.playback.is_playing();
    match msg {
        PlaybackMsg::FrameArrived { .. }
        | PlaybackMsg::Paused
        | PlaybackMsg::SpeedChanged { .. } => {}
        _ => rest::leave(model),
    }
    match msg {
        PlaybackMsg::FrameArrived { now_ms } if was_playing && is_paced(model) => {
            let passed_ms = model.playback.begin_frame(now_ms);
            advance(model, passed_ms);
            return if model.finished() { Vec::new() } else { vec![Cmd::Simulate] };
        }
        PlaybackMsg::Played | PlaybackMsg::PlayToggled if was_playing => {}
        // Whoever presses Play has read the note that is shown. A script may play from the start.
        PlaybackMsg::Played | PlaybackMsg::PlayToggled => {
            let now = model.run().map(|run| run.playhead.time).filter(|now| *now > Time::ZERO);
            model.figure.hold =
                Hold { place: now.map(|now| (model.generation, now)), left_ms: 0.0 };
        }
        _ => {}
    }
    playback::update(model, msg)
}

/// The time that the playhead reaches `passed_ms` after `now`.
pub fn time_after(model: &Model, now: Time, passed_ms: f64) -> Time {
    if hold_ms(model, now) > 0.0 {
        return now;
    }
    let reached = playback::time_after(model, now, passed_ms);
    next_stop(model, now).map_or(reached, |stop| stop.min(reached))
}

fn advance(model: &mut Model, passed_ms: f64) {
    let Some(now) = model.run().map(|run| run.playhead.time) else { return };
    let held_ms = hold_ms(model, now);
    let left_ms = held_ms - passed_ms * SPEEDS[model.playback.speed];
    model.figure.hold = Hold { place: Some((model.generation, now)), left_ms };
    if held_ms > 0.0 {
        return;
    }
    let stop = next_stop(model, now).filter(|stop| *stop == time_after(model, now, passed_ms));
    match next_stop_in_instant(model).or_else(|| stop_moments(model, stop?).first().copied()) {
        Some(stop) => {
            model.figure.hold = Hold::default();
            model.move_playhead(stop);
            model.playback.carry_ms = 0.0;
            if prediction::is_awaited_at(model, stop.time) {
                model.playback.pause();
            }
        }
        None => playback::advance_playhead(model, passed_ms),
    }
}
