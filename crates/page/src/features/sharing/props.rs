//! What Share's tabs are drawn from.

use std::rc::Rc;

use splitbrain_base::lang::LocalizedText;
use splitbrain_draw::figure::Drawings;
use splitbrain_render::display::Start;
use splitbrain_scenario::text::text_of_link;
use yew::prelude::*;

use crate::features::editor;
use crate::features::figure::source::EmbeddedRun;
use crate::features::panels::header::title;
use crate::features::sharing::address;
use crate::features::sharing::file_name::file_stem;
use crate::features::sharing::moments::{Moments, moments};
use crate::features::sharing::quotation::quotation;
use crate::features::story::writing::heading;
use crate::features::text_scenario::reading::Reading;
use crate::state::model::{Model, Run};
use crate::state::sharing::{Copied, GifExport, Heading, Site};
use crate::state::text_scenario::Origin;
use crate::tool::{Part, toolbox};
use crate::ui::context::{Link, UiContext};

#[derive(PartialEq)]
pub struct ShareProps {
    pub ui: UiContext,
    pub site: Site,
    /// The whole link, or why no link can hold the run.
    pub link: Result<String, LocalizedText>,
    pub payload: AttrValue,
    pub title: AttrValue,
    pub moments: Moments,
    pub is_playing: bool,
    /// Whether a reader who opens the link at its moment has passed a question with choices.
    pub skips_predictions: bool,
    pub embedded: Rc<EmbeddedRun>,
    pub figure_start: Option<Start>,
    /// The key that the ring looks up.
    pub lookup: Option<String>,
    /// The answer with the link, if the run has one.
    pub quotation: Option<String>,
    /// The content of the fields and its revision, if the user can write it.
    pub heading: Option<(Heading, u32)>,
    pub copied: Option<Copied>,
    /// Whether the editor has a newer text than the link.
    pub is_outdated: bool,
    /// The line and the words of the error in the scenario's text.
    pub error: Option<(u32, LocalizedText)>,
    pub has_ring: bool,
    /// Whether this is an imported trace and no run of a scenario.
    pub imported: bool,
    /// Whether this is a Mermaid diagram, which has no events to export.
    pub is_diagram: bool,
    /// The section that a tool adds for its run, which replaces the Save button.
    pub of_tool: Option<Html>,
    /// The scenario's text, if somebody has written it or the editor shows it.
    pub text: Option<String>,
    /// The name of saved files, without their extension.
    pub file_stem: String,
    pub gif: Option<GifStatus>,
    pub theme: &'static str,
}

impl ShareProps {
    pub fn new(
        ui: &UiContext,
        model: &Model,
        run: &Run,
        link: Option<&Link>,
        drawings: Drawings,
    ) -> ShareProps {
        let site = Site { page: ui.platform.address(), previews: ui.platform.link("previews") };
        let payload = link.cloned().unwrap_or_else(|| Ok(AttrValue::default()));
        let link = payload.clone().map(|payload| address::of_link(model, &site, &payload));
        let payload = payload.unwrap_or_default();

        let error = model.text.current().and_then(|text| Reading::of(text)?.error.as_ref());
        let shown = model.text.current();
        let shown = shown.filter(|text| text.origin == Origin::Printed || model.is_diagram());
        let sharing = if heading::is_editable(model) { model.sharing.as_ref() } else { None };
        let first_prediction = model.telling.cues.predictions.first().map(|asked| asked.note);

        ShareProps {
            ui: ui.clone(),
            title: title(model, run).into(),
            moments: moments(model, run),
            is_playing: model.playback.is_playing(),
            skips_predictions: first_prediction.is_some() && model.story.note > first_prediction,
            embedded: Rc::new(EmbeddedRun::new(model, drawings)),
            figure_start: address::start_of_figure(model),
            lookup: address::linked_key(model).map(String::from),
            quotation: link.as_ref().ok().and_then(|link| quotation(model, link)),
            heading: sharing.map(|it| (it.heading.clone(), it.revision)),
            copied: model.copied,
            is_outdated: editor::update::unlinked_text(model).or(model.text.unlinked()).is_some(),
            error: error.map(|it| (it.line, it.message.clone())),
            has_ring: model.has_ring(),
            imported: model.permits().is_some(),
            is_diagram: model.is_diagram(),
            of_tool: toolbox::shown(model).and_then(|tool| tool.view(Part::Share, ui, model)),
            text: text_of_link(&payload).or(shown.map(|it| it.text.clone())),
            file_stem: file_stem(model, run),
            gif: model.gif.as_ref().map(GifStatus::of),
            theme: model.settings.shown_theme(),
            site,
            link,
            payload,
        }
    }
}

/// What Share shows of a [`GifExport`].
#[derive(Clone, Copy, PartialEq)]
pub enum GifStatus {
    Recording { done: usize, frames: usize },
    Saved { bytes: usize },
    Failed,
}

impl GifStatus {
    pub fn of(export: &GifExport) -> GifStatus {
        match export {
            GifExport::Recording(it) => {
                GifStatus::Recording { done: it.awaited.index, frames: it.frames.len() }
            }
            GifExport::Saved { bytes } => GifStatus::Saved { bytes: *bytes },
            GifExport::Failed => GifStatus::Failed,
        }
    }
}
