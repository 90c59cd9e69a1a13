//! The menu under the title: earlier runs, and the protocol's stories, chapter and sandbox.

use splitbrain_base::lang::StaticText;
use splitbrain_catalog::sandboxes::sandbox_of;
use splitbrain_draw::memo::memo;
use splitbrain_scenario::frozen;
use splitbrain_scenario::gallery::Source;
use splitbrain_scenario::sandboxes::listed;
use yew::prelude::*;

use crate::features::drafts::list::earlier_runs;
use crate::features::open::GALLERY;
use crate::features::story::source::source;
use crate::features::story::{course, strings as words};
use crate::features::{failures, site_menu};
use crate::state::settings::Layout;
use crate::state::story_index::{Kind, Topic, topics};
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::strings::{self, sentences};

#[derive(PartialEq)]
struct MenuProps {
    ui: UiContext,
    protocol: &'static str,
    has_sandbox: bool,
    story: Option<&'static str>,
    chapter: &'static str,
    source: Option<&'static Source>,
    /// The characteristic failures of the protocol: the id of a story, and its name.
    failures: Vec<(&'static str, StaticText)>,
}

pub fn menu(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let props = MenuProps {
        ui: ui.clone(),
        protocol: run.scenario.protocol,
        has_sandbox: !model.is_imported(),
        story: run.edited().base,
        chapter: model.telling.facts().lesson.chapter,
        source: model.telling.facts().source,
        failures: failures::of_scenario(&run.scenario).map(|it| (it.story, it.name)).collect(),
    };
    // A phone has one menu for the title and the lesson's number.
    let lessons = if model.settings.layout == Layout::Narrow { lessons(context) } else { None };
    html! { <>{ lessons }{ earlier_runs(context) }{ memo(items, props) }</> }
}

/// The menu under the protocol's name, or under the lesson's number, which stands in its place.
pub fn under_protocol(context: &RenderContext) -> Html {
    lessons(context).unwrap_or_else(|| site_menu::sandboxes(context.ui))
}

fn lessons(context: &RenderContext) -> Option<Html> {
    let RenderContext { ui, model, .. } = *context;
    let open = model.lesson_taken()?;
    Some(html! {
        <>
            { course::list(ui, &model.gallery.record, Some(open.id)) }
            if model.settings.layout == Layout::Narrow {
                <hr />
            }
        </>
    })
}

fn items(props: &MenuProps) -> Html {
    let ui = &props.ui;
    let topics = topics();

    let is_open = |id: &str| Some(id) == props.story;
    let has_story = |topic: &&Topic| topic.stories.iter().any(|story| is_open(story.id));
    let of_script = props.story.and_then(|id| sandbox_of(frozen::original(id).unwrap_or(id)));
    let protocol = of_script.map_or(props.protocol, |sandbox| sandbox.topic);
    let of_protocol = || topics.iter().find(|topic| topic.id == protocol);
    let topic = topics.iter().find(has_story).or_else(of_protocol);

    let mut stories = Vec::from_iter(topic.into_iter().flat_map(|topic| &topic.stories));
    stories.retain(|story| matches!(story.kind, Kind::Path | Kind::More));
    let mut failures = props.failures.clone();
    failures.retain(|(_, name)| stories.iter().all(|story| ui.t(story.title) != ui.t(*name)));

    let stories = stories.iter().map(|story| {
        let current = is_open(story.id).then_some("page");
        let href = format!("#{}", story.id);
        html! { <a {href} aria-current={current}>{ ui.t(story.title) }</a> }
    });

    let sandbox = topic.map_or(props.protocol, |topic| topic.id);
    let sandbox = of_script.or(sandbox_of(sandbox)).map_or(listed(sandbox), |it| it.name);

    html! {
        <>
            { source(ui, props.source) }
            if !props.chapter.is_empty() && let Some(docs) = ui.platform.docs() {
                <a href={sentences::chapter(&docs, props.chapter, ui.lang)}>
                    { ui.t(words::READ_CHAPTER) }
                </a>
            }
            if props.has_sandbox {
                <a href={format!("#{sandbox}.sandbox")}>{ ui.t(words::OPEN_SANDBOX) }</a>
            }
            <a href={format!("#{GALLERY}")}>{ ui.t(words::ALL_STORIES) }</a>
            if !failures.is_empty() {
                <h2>{ ui.t(strings::FAILURES) }</h2>
            }
            // Links and not buttons, so that Back returns to this run.
            for (story, name) in &failures {
                <a href={format!("#{story}")}>{ ui.t(*name) }</a>
            }
            if let Some(topic) = topic {
                <h2>{ ui.t(topic.name) }</h2>
            }
            { for stories }
        </>
    }
}
