//! The controls of a live figure, which stand where its image draws a transport.

use splitbrain_base::lang::StaticText;
use splitbrain_draw::figure::player::{Frame, Layout, NARROW, clock};
use splitbrain_draw::scrubber::{ScrubberProps, scrubber};
use yew::prelude::*;

use crate::features::figure::keep_running;
use crate::features::figure::view::place;
use crate::features::playback::strings::TRANSPORT;
use crate::features::story::prediction_view;
use crate::features::story::strings::{NOTE_BACK, NOTE_NEXT};
use crate::state::edits::EditMsg;
use crate::state::playback::PlaybackMsg;
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::strings;

const LOADING: StaticText = StaticText::new("Loading…", "加载中…");

pub struct Controls {
    ui: UiContext,
    is_playing: bool,
    scrubber: Html,
    clock: String,
    /// The address of the full page with this run at this moment.
    full_address: String,
    /// What to try once the run has ended.
    keep_running: Html,
    /// The choices of a prediction at which the figure waits.
    choices: Html,
    can_undo: bool,
    /// The reader waits for the code that edits.
    is_loading: bool,
}

impl Controls {
    pub fn new(context: &RenderContext) -> Controls {
        let RenderContext { ui, model, run, derived, callbacks, .. } = *context;
        // An edit makes a run as long as it takes to prove that nothing more happens.
        let last_note = if model.is_users_run() { model.telling.notes().last() } else { None };
        let told = last_note.map_or(run.until(), |note| note.moment.time);
        let props = yew::props!(ScrubberProps {
            surface: ui.surface.clone(),
            lang: ui.lang,
            until: if model.is_endless() { run.until() } else { told.max(run.playhead.time) },
            time: run.playhead.time,
            glide: context.gliding(|views| views.gliding_handle),
            unit: run.cluster.unit,
            simulated: run.simulated,
            endless: model.is_endless(),
            notes: model.note_times(),
            on_seek: callbacks.on_seek.clone(),
        });
        let has_ended = model.is_endless() || model.is_at_last_note();
        Controls {
            ui: ui.clone(),
            is_playing: model.playback.is_playing(),
            scrubber: scrubber(props),
            clock: clock(derived.clock, run.cluster.unit, context.ui.lang),
            can_undo: !model.edits.undo.is_empty(),
            is_loading: model.notices.has_awaited_editing
                && context.loaded.editing.is_none()
                && model.notices.failed_download.is_none(),
            full_address: context.full_address(),
            choices: prediction_view::choices(context),
            keep_running: if has_ended {
                keep_running::button(context)
            } else {
                html! {}
            },
        }
    }

    pub fn draw(&self, layout: &Layout, frame: &Frame) -> Html {
        let ui = &self.ui;
        let Some(transport) = &layout.transport else { return self.overlay() };
        let (icon, label) = if self.is_playing {
            (Icon::Pause, strings::PAUSE)
        } else {
            (Icon::Play, strings::PLAY)
        };
        // On a phone, a violation fills the line under the note.
        let is_wide = transport.bar.width() >= NARROW;
        let foot = if is_wide || frame.violation.is_empty() { layout.foot() } else { None };
        let step = |icon, label, notes| {
            self.button("quiet step", icon, label, PlaybackMsg::NoteStepped { notes })
        };
        html! {
            <>
                if let Some(foot) = foot {
                    <div class="foot" style={place(&foot)}>
                        { self.choices.clone() }
                        if frame.violation.is_empty() {
                            <div class="try-next">{ self.keep_running.clone() }</div>
                        }
                        { self.edit_status() }
                        if is_wide {
                            { step(Icon::Back, NOTE_BACK, -1) }
                            { step(Icon::On, NOTE_NEXT, 1) }
                        }
                    </div>
                }
                if foot.is_none() {
                    <div class="foot corner">{ self.choices.clone() }{ self.edit_status() }</div>
                }
                <footer
                    class="transport" style={place(&transport.bar)} aria-label={ui.t(TRANSPORT)}
                >
                    { self.button("tbtn play", icon, label, PlaybackMsg::PlayToggled) }
                    { self.link("open-full", "↗") }
                </footer>
                <div class="on-bar" style={place(&transport.track)}>{ self.scrubber.clone() }</div>
                <b class="on-bar" style={place(&transport.clock)}>{ &self.clock }</b>
            </>
        }
    }

    /// A sign that the first edit waits for its code, or the button that takes an edit back.
    fn edit_status(&self) -> Html {
        let ui = &self.ui;
        html! {
            if self.is_loading {
                <b role="status">{ ui.t(LOADING) }</b>
            } else if self.can_undo {
                <button type="button" onclick={ui.on_click(EditMsg::Undone)}>
                    { ui.t(strings::UNDO) }
                </button>
            }
        }
    }

    /// A picture without a transport plays wherever it is clicked.
    fn overlay(&self) -> Html {
        let ui = &self.ui;
        html! {
            <>
                <button
                    type="button" class={classes!("overlay", (!self.is_playing).then_some("idle"))}
                    aria-label={ui.t(strings::CLICK_TO_PLAY)}
                    onclick={ui.on_click(PlaybackMsg::PlayToggled)}
                >
                    if !self.is_playing {
                        <span class="tbtn play">{ picture(Icon::Play) }</span>
                    }
                </button>
                { self.link("open-full corner", ui.t(strings::OPEN_FULL)) }
            </>
        }
    }

    fn button(&self, class: &'static str, icon: Icon, label: StaticText, msg: PlaybackMsg) -> Html {
        let (label, onclick) = (self.ui.t(label), self.ui.on_click(msg));
        html! {
            <button type="button" {class} aria-label={label} title={label} {onclick}>
                { picture(icon) }
            </button>
        }
    }

    fn link(&self, class: &'static str, text: &'static str) -> Html {
        let (href, label) = (self.full_address.clone(), self.ui.t(strings::OPEN_FULL));
        html! {
            <a {class} {href} target="_blank" rel="noopener" aria-label={label} title={label}>
                { text }
            </a>
        }
    }
}
