//! The front page: the headline beside a live run, then topics, real incidents, ways to share a
//! run, and the tools for engineers.

use splitbrain_base::lang::StaticText;
use splitbrain_draw::memo::memo;
use yew::prelude::*;

use crate::features::gallery::cards::cards;
use crate::features::gallery::demo_figure::figure;
use crate::features::gallery::examples::examples;
use crate::features::gallery::icons::line_icon;
use crate::features::gallery::incidents::FEATURED;
use crate::features::gallery::top::{SANDBOX, bottom, top};
use crate::features::gallery::{course, icons, start_strings as words, strings};
use crate::features::open::{GALLERY, MODEL_CHECK};
use crate::state::course::Record;
use crate::state::drafts::{OLD_SCRIPT, PREFIX};
use crate::state::editor::FIRST_SCRIPT;
use crate::state::gallery::{INCIDENTS, Seen, section_address};
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::state::settings::Layout;
use crate::state::story_index::{story_count, topics_of_front_door};
use crate::ui::context::{RenderContext, UiContext};

/// The props of the sections around the figure. They are memoised on these, so playback does not
/// redraw them.
#[derive(Clone, PartialEq)]
struct Visitor {
    ui: UiContext,
    seen: Seen,
    record: Record,
    /// Whether the list of drafts is open, in which the last one may be deleted.
    is_listing: bool,
    /// Whether the figure stands beside the pitch, and not before it.
    is_wide: bool,
}

pub fn start(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let is_listing = matches!(model.dialog, Some(Dialog::Drafts));
    let is_wide = model.settings.layout == Layout::Wide;
    let (seen, record) = (model.gallery.seen.clone(), model.gallery.record.clone());
    let visitor = Visitor { ui: ui.clone(), seen, record, is_listing, is_wide };
    html! {
        <>
            { top(ui, model, context.loaded) }
            <main>
                <div class="hero">
                    { memo(pitch, visitor.clone()) }
                    { figure(context) }
                </div>
                { memo(shelves, visitor) }
                { memo(examples, ui.clone()) }
                { memo(for_engineers, ui.clone()) }
            </main>
            { bottom(ui, model) }
        </>
    }
}

fn pitch(Visitor { ui, record, is_wide, .. }: &Visitor) -> Html {
    let is_draft = |key: &String| key.starts_with(PREFIX) || key == OLD_SCRIPT;
    let has_drafts = ui.platform.storage().keys().iter().any(is_draft);
    let list_drafts = ui.on_click(Msg::DialogOpened { dialog: Dialog::Drafts });
    let resume = has_drafts.then(|| {
        html! {
            <button type="button" class="onward" onclick={list_drafts}>
                { ui.t(words::CONTINUE_WORK) }{ line_icon(icons::ARROW) }
            </button>
        }
    });
    // On a phone, the figure fills the first screen.
    let (above, below) = if *is_wide { (None, resume) } else { (resume, None) };
    // That line pushes the course's button off the screen.
    let above = above.map(|drafts| {
        html! { <div class="resume">{ course::continuation(ui, record) }{ drafts }</div> }
    });

    html! {
        <>
            <h1>
                { ui.t(words::HEADLINE_BEFORE) }
                <em>{ ui.t(words::HEADLINE_VERB) }</em>
                { ui.t(words::HEADLINE_AFTER) }
            </h1>
            { above }
            <div class="pitch">
                <p>{ ui.t(words::LEAD) }</p>
                <div class="pitch-buttons">
                    { course::button(ui, record) }
                    <a class="button" href={SANDBOX}>{ ui.t(words::OPEN_SANDBOX) }</a>
                </div>
                { course::parts(ui, record) }
                { below }
            </div>
        </>
    }
}

/// A text link with an arrow.
fn onward(href: String, text: &str) -> Html {
    html! { <a class="onward" {href}>{ text }{ line_icon(icons::ARROW) }</a> }
}

fn shelves(Visitor { ui, seen, .. }: &Visitor) -> Html {
    let incidents = FEATURED.iter().map(|incident| {
        html! {
            <li>
                <a href={format!("#{}", incident.story)}>
                    <time>{ incident.year }</time>
                    <div><b>{ incident.system }</b><span>{ ui.t(incident.summary) }</span></div>
                </a>
            </li>
        }
    });
    html! {
        <div class="shelves">
            <section class="doors" aria-labelledby="doors">
                <div class="shelf-head">
                    <h2 id="doors">{ ui.t(words::PICK_TOPIC) }</h2>
                    { onward(format!("#{GALLERY}"), &words::all_stories(story_count(), ui.lang)) }
                </div>
                { cards(ui, &topics_of_front_door(), seen) }
            </section>
            <section class="featured" aria-labelledby="featured">
                <div class="shelf-head">
                    <h2 id="featured">{ ui.t(strings::INCIDENTS) }</h2>
                    { onward(section_address(INCIDENTS), ui.t(words::ALL_INCIDENTS)) }
                </div>
                <ul>{ for incidents }</ul>
            </section>
        </div>
    }
}

fn for_engineers(ui: &UiContext) -> Html {
    let entry = |icon, title: StaticText, text: StaticText| {
        html! {
            <>
                { line_icon(icon) }
                <span><b>{ ui.t(title) }</b><span>{ ui.t(text) }</span></span>
            </>
        }
    };
    let link = |address: &str, entry: Html| {
        html! { <li><a href={format!("#{address}")}>{ entry }</a></li> }
    };

    let code = entry(icons::TERMINAL, words::TEST_CODE, words::TEST_CODE_TEXT);
    let model_check = entry(icons::TREE, words::MODEL_CHECK, words::MODEL_CHECK_TEXT);
    let history = entry(icons::HISTORY, words::CHECK_HISTORY, words::CHECK_HISTORY_TEXT);
    let trace = entry(icons::TRACE, strings::OPEN_TRACE, words::OPEN_TRACE_TEXT);
    let open_trace = ui.on_click(Msg::DialogOpened { dialog: Dialog::Tool("trace") });
    let script = entry(icons::CODE, strings::WRITE_PROTOCOL, words::WRITE_PROTOCOL_TEXT);

    html! {
        <section class="engineers" aria-labelledby="engineers">
            <div class="shelf-head">
                <h2 id="engineers">{ ui.t(words::FOR_ENGINEERS) }</h2>
                { ui.platform.source().map(|source| onward(source, ui.t(words::SOURCE))) }
            </div>
            <ul>
                { link("code", code) }
                { link(MODEL_CHECK, model_check) }
                { link("history", history) }
                <li>
                    <button type="button" onclick={open_trace}>{ trace }</button>
                </li>
                { link(FIRST_SCRIPT, script) }
            </ul>
        </section>
    }
}
