//! From the open run to a draft, and back.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_catalog as catalog;
use splitbrain_narration::story::subject::has_story_of_gallery;
use splitbrain_presentation::text::scripted;
use splitbrain_scenario::file;
use splitbrain_sim::time::Time;

use crate::features::drafts::storage::{Work, title_of_script};
use crate::features::drafts::strings;
use crate::features::edits::update::present_version;
use crate::features::sharing::import_export;
use crate::features::{editor, edits, playback};
use crate::state::document::Document;
use crate::state::drafts::{DraftMsg, Item, Reason};
use crate::state::model::{Model, Place, Run};
use crate::state::msg::{Cmd, Outcome};
use crate::state::playback::Endless;
use crate::state::story::NoteDraft;
use crate::ui::strings::sentences;

/// The number of faults that a draft names in the list.
const DETAIL_FAULTS: usize = 2;

/// The work on the open scenario, which has this link if one can hold it.
pub fn work_of(model: &Model, link: Option<&str>) -> Option<Work> {
    let run = model.run()?;
    let Document { scenario: whole, text, note, .. } = &model.document()?;

    let lang = model.settings.lang;
    let script = editor::update::draft(model);
    let note = note.as_ref();

    let has_own_story = whole.story != Default::default() && !has_story_of_gallery(whole);
    let title = match (whole.story.title.get(lang), script) {
        ("", Some(script)) => title_of_script(&script.text),
        ("", None) => run.cluster.protocol.get(lang).into(),
        (title, _) => title.into(),
    };

    let file = || file::to_json(whole, None, &catalog::protocols()).ok();
    Some(Work {
        title: strings::with_faults(title, whole.faults.len(), lang),
        detail: detail(run, script.map(|script| script.text.as_str()), lang),
        saved_ms: 0,
        is_automatic: false,
        playhead_us: run.playhead.time.us(),
        playhead_events: run.playhead.applied,
        is_written: script.is_some() || note.is_some() || has_own_story || text.is_written(),
        base: whole.base.unwrap_or_default().into(),
        run: link.map(String::from).or_else(file)?,
        script: script.map(|script| script.text.clone()),
        hidden: script.map_or(0, |script| script.hidden),
        text: text.unlinked().map(String::from),
        note: note.map(|note| note.text.clone()).unwrap_or_default(),
        note_us: note.map_or(0, |note| note.at.us()),
    })
}

/// The last faults and the last request, then the size of a script or else the changed settings.
fn detail(run: &Run, script: Option<&str>, lang: Lang) -> String {
    let scenario = &run.scenario;
    let mut parts = Vec::new();
    for fault in &scenario.faults[scenario.faults.len().saturating_sub(DETAIL_FAULTS)..] {
        parts.push(scripted::fault(&run.cluster, fault).get(lang).to_string());
    }
    if let Some(request) = scenario.requests.last() {
        parts.push(sentences::request_at(&run.cluster, &run.forms_by_node(), request, lang));
    }
    if let Some(lines) = script.map(|text| text.lines().count()) {
        parts.push(text!(lang, "{lines} lines", "{lines} 行"));
    } else if run.script().is_none() {
        parts.extend(scenario.params.changed().map(|(key, value)| format!("{key}={value}")));
    }
    parts.join(" · ")
}

pub fn update(model: &mut Model, msg: &DraftMsg) -> Outcome {
    match msg {
        DraftMsg::Opened(item) => open(model, item),
        // The store keeps the copy, because only it has the storage.
        DraftMsg::KeepAsked => Ok(Vec::new()),
        DraftMsg::NoticeClosed => {
            model.drafts.notice = None;
            Ok(Vec::new())
        }
        DraftMsg::Returned { draft, playhead, earlier } => {
            let cmds = draft.as_ref().map_or(Ok(Vec::new()), |item| restore(model, item))?;
            model.edits.earlier = earlier.clone();
            if playhead.time > Time::ZERO {
                playback::update::return_to(model, *playhead);
            }
            Ok(cmds)
        }
    }
}

fn open(model: &mut Model, item: &Rc<Item>) -> Outcome {
    let Some(work) = Work::read(item) else { return Ok(Vec::new()) };
    if work.script.is_some() {
        catalog::scripts::script_reader()?;
    }
    let playhead = work.playhead();

    // Among the runs of one visit, the open run and the earlier one change places.
    let mut earlier = model.edits.earlier.clone();
    let is_it =
        |known: &Rc<Item>| if item.key.is_empty() { known == item } else { known.key == item.key };
    let is_of_visit = model.place == Place::Run && earlier.iter().any(is_it);
    earlier.retain(|known| !is_it(known));
    let present = present_version(model);

    let mut cmds = if work.run.starts_with('{') {
        import_export::open_file(model, &work.run)?
    } else {
        import_export::open_link(model, &work.run, false)?
    };
    // A script is worth more than a run that no longer opens.
    if let Some(script) = work.script
        && model.notices.problem.is_some()
    {
        cmds = editor::update::open(model, &script)?;
    }
    if model.notices.problem.is_some() {
        return Ok(cmds);
    }

    if playhead.time > Time::ZERO {
        playback::update::return_to(model, playhead);
    }
    cmds.extend([Cmd::AddEntry, Cmd::ShowLink]);
    cmds.extend(restore(model, item)?);
    if is_of_visit && let Some(present) = present {
        model.edits.earlier = earlier;
        // A link does not say that its run is a sandbox.
        if present.length.endless == Some(Endless::Sandbox) {
            model.playback.length.endless = present.length.endless;
        }
        edits::earlier::keep(model, &present, Reason::Switched);
    }
    Ok(cmds)
}

/// Adds the texts that only the draft has to its open run.
fn restore(model: &mut Model, item: &Rc<Item>) -> Outcome {
    let Some(work) = Work::read(item) else { return Ok(Vec::new()) };
    let mut cmds = Vec::new();
    if let Some(script) = &work.script {
        catalog::scripts::script_reader()?;
        cmds = editor::update::restore(model, script, work.hidden);
    }
    model.text.typed = work.text;
    if model.text.is_written() {
        model.show_text();
    }
    if !work.note.is_empty() {
        let at = Time(work.note_us);
        model.playback.playing = false;
        playback::update::seek(model, at);
        model.story.writing = Some(NoteDraft { at, text: work.note, old: None });
    }
    if item.key.is_empty() {
        model.drafts.unsaved = Some(item.clone());
    } else {
        model.drafts.open = Some(item.clone());
    }
    model.edits.is_of_draft = true;
    Ok(cmds)
}
