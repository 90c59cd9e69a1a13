//! The list of drafts. It is read from the storage when it is shown, because other tabs add to it.

use std::rc::Rc;

use splitbrain_base::lang::StaticText;
use splitbrain_draw::memo::{memo, memo_with_hooks};
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::drafts::storage::{self, Work};
use crate::features::drafts::{steps, strings as words};
use crate::state::drafts::{DraftMsg, Item};
use crate::state::model::{Model, Place};
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::strings::{self, sentences};

#[derive(PartialEq)]
struct ListProps {
    ui: UiContext,
    /// The earlier runs of this visit.
    earlier: Vec<Rc<Item>>,
    /// Whether a run is open of which a copy can be kept.
    has_run: bool,
}

pub fn list(ui: &UiContext, model: &Model) -> Html {
    let has_run =
        model.place == Place::Run && model.document().is_some() && !model.options.readonly;
    let earlier = if has_run { model.edits.earlier.clone() } else { Vec::new() };
    let props = ListProps { ui: ui.clone(), earlier, has_run };
    memo_with_hooks("drafts".into(), |props, ctx| use_list(props).run(ctx), props)
}

#[hook]
fn use_list(props: &ListProps) -> Html {
    let ui = &props.ui;
    let deleted = use_state(Vec::<Rc<Item>>::new);
    let delete = {
        let (platform, deleted) = (ui.platform.clone(), deleted.clone());
        Callback::from(move |items: Vec<Rc<Item>>| {
            items.iter().for_each(|item| storage::delete(&*platform, item));
            deleted.set(items);
        })
    };
    let undo = {
        let (platform, deleted) = (ui.platform.clone(), deleted.clone());
        Callback::from(move |_: MouseEvent| {
            let mut left = (*deleted).clone();
            left.retain(|item| !storage::undelete(&*platform, item));
            deleted.set(left);
        })
    };

    let earlier = storage::refreshed(&*ui.platform, &props.earlier);
    let mut others = storage::all(&*ui.platform);
    others.retain(|(item, _)| earlier.iter().all(|(known, _)| known.key != item.key));
    let is_latest_written = others.first().is_some_and(|(_, work)| work.is_written);
    let (written, edited): (Vec<_>, Vec<_>) =
        others.into_iter().partition(|(_, work)| work.is_written);
    let runs = edited.iter().filter(|(_, work)| !work.is_copy).map(|(item, _)| item.clone());
    let runs: Vec<Rc<Item>> = runs.collect();
    // The latest draft comes first, so that a phone shows it without scrolling.
    let mut groups = [(words::WRITTEN, &written), (words::EDITED, &edited)];
    if !is_latest_written {
        groups.reverse();
    }
    html! {
        <div class="drafts">
            <p class="hint">{ ui.t(words::KEPT) }</p>
            if earlier.is_empty() && written.is_empty() && edited.is_empty() {
                <p>{ ui.t(words::NONE) }</p>
            }
            { group(ui, words::EARLIER, &earlier, &delete) }
            { for groups.map(|(heading, drafts)| group(ui, heading, drafts, &delete)) }
            <div class="buttons">
                if props.has_run {
                    <button type="button" onclick={ui.on_click(DraftMsg::KeepAsked)}>
                        { ui.t(words::KEEP_RUN) }
                    </button>
                }
                if !deleted.is_empty() {
                    <button type="button" onclick={undo}>{ ui.t(words::UNDO_DELETE) }</button>
                }
                if runs.len() > 1 {
                    <button type="button" onclick={delete.reform(move |_| runs.clone())}>
                        { ui.t(words::DELETE_ALL) }
                    </button>
                }
            </div>
        </div>
    }
}

fn group(
    ui: &UiContext,
    heading: StaticText,
    drafts: &[(Rc<Item>, Work)],
    delete: &Callback<Vec<Rc<Item>>>,
) -> Html {
    let rows = drafts.iter().map(|(item, work)| {
        let name = sentences::act_on(ui.t(strings::DELETE), title(ui, work), ui.lang);
        let deleted = vec![item.clone()];
        html! {
            <li>
                { open_button(ui, item, work) }
                if !item.key.is_empty() {
                    <button
                        type="button" class="quiet" aria-label={name}
                        onclick={delete.reform(move |_| deleted.clone())}
                    >
                        { picture(Icon::Close) }
                    </button>
                }
            </li>
        }
    });
    html! {
        if !drafts.is_empty() {
            <h3>{ ui.t(heading) }</h3>
            <ul>{ for rows }</ul>
        }
    }
}

fn title<'a>(ui: &UiContext, work: &'a Work) -> &'a str {
    if work.title.is_empty() { ui.t(words::UNTITLED) } else { &work.title }
}

fn open_button(ui: &UiContext, item: &Rc<Item>, work: &Work) -> Html {
    let open = ui.on_click(DraftMsg::Opened(item.clone()));
    let mark = if item.key.is_empty() {
        Some(words::UNSAVED)
    } else if work.is_copy {
        Some(words::COPY)
    } else {
        work.is_automatic.then_some(words::AUTOMATIC)
    };
    let undone = steps::undone(&item.steps);
    html! {
        <button type="button" class="quiet draft" onclick={open}>
            <b>{ title(ui, work) }</b>
            if !work.detail.is_empty() {
                <small>{ &work.detail }</small>
            }
            <small>
                if !item.key.is_empty() {
                    { words::age(work.saved_ms, ui.platform.unix_ms(), ui.lang) }
                    { mark.map(|_| " · ") }
                }
                { mark.map(|mark| ui.t(mark)) }
                if undone > 0 {
                    { " · " }{ words::undone(undone, ui.lang) }
                }
            </small>
        </button>
    }
}

/// Draws the earlier runs of this visit, for the menu under the run's title.
pub fn earlier_runs(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    if model.options.hides("faults") {
        return Html::default();
    }
    let draw = |(ui, earlier): &(UiContext, Vec<Rc<Item>>)| {
        let runs = storage::refreshed(&*ui.platform, earlier);
        html! {
            if !runs.is_empty() {
                <h2>{ ui.t(words::EARLIER) }</h2>
                { for runs.iter().map(|(item, work)| open_button(ui, item, work)) }
                <hr />
            }
        }
    };
    memo(draw, (ui.clone(), model.edits.earlier.clone()))
}

/// Draws the button that opens the latest answer to the open exercise, if there is one.
pub fn exercise_button(context: &RenderContext) -> Html {
    let draw = |(ui, base, _): &(UiContext, Option<&'static str>, u32)| {
        let mut drafts = storage::all(&*ui.platform).into_iter();
        let answer = drafts.find(|(_, work)| work.script.is_some() && Some(&*work.base) == *base);
        html! {
            if let Some((item, _)) = answer {
                <button type="button" class="small" onclick={ui.on_click(DraftMsg::Opened(item))}>
                    { ui.t(words::RESTORE) }
                </button>
            }
        }
    };
    memo(draw, (context.ui.clone(), context.run.edited().base, context.model.editor.document))
}
