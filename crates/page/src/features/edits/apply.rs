//! The one way to edit: [`apply_edit`] makes a new scenario and runs it, at the playhead's time.

use splitbrain_catalog as catalog;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::time::Time;

use crate::features::edits::history::{add_step, present_version};
use crate::features::edits::rerun::replace_runs;
use crate::features::edits::{refusal, run_length};
use crate::features::faults::timing::{SeekTarget, shown_after};
use crate::features::playback;
use crate::state::edits::{Edited, NotApplied};
use crate::state::model::Model;
use crate::state::msg::Cmd;
use crate::state::options::Layer;
use crate::state::playback::{Endless, RunLength};
use crate::state::story::Restart;

/// A change of the scenario, and how the page follows it. Start from one of the constructors, and
/// set what differs: `Edit { resume: Resume::No, ..Edit::played(change) }`.
pub struct Edit<'a> {
    pub change: Change<'a>,
    pub resume: Resume,
    pub text: InText,
    /// Whether only names or notes change, so that there is no earlier run to keep as a draft.
    pub is_same_run: bool,
}

pub enum Change<'a> {
    /// Changes a copy of the scenario, which keeps the writer's names.
    Adjust(Box<dyn FnOnce(&mut Scenario) + 'a>, Length),
    /// Puts another scenario in its place.
    Replace(ValidScenario),
}

/// How long the edited run is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Length {
    /// As long as its scenario says.
    Given,
    /// It grows until it has settled or is stuck. The playhead passes an input that is added at it.
    UntilSettled,
}

/// What playback does after an edit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resume {
    /// It stays as it is.
    No,
    /// It plays on from the playhead, unless the reader holds it.
    Here,
    /// The story goes to this place once the new run is narrated.
    Story(Restart),
}

/// What an edit does to the text in which the user has written the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InText {
    /// The text gets the edit, and then decides what runs.
    Amend,
    /// The same, but its later steps keep their times, as a program expects, even of a figure.
    AmendAtFixedTimes,
    /// The text stays behind, in its draft and in the undo history.
    Leave,
}

impl<'a> Edit<'a> {
    /// The usual edit: the run grows until it has settled, and plays on.
    pub fn played(change: impl FnOnce(&mut Scenario) + 'a) -> Edit<'a> {
        let change = Change::Adjust(Box::new(change), Length::UntilSettled);
        Edit { change, resume: Resume::Here, text: InText::Amend, is_same_run: false }
    }

    /// An edit that leaves the run's length and playback alone.
    pub fn plain(change: impl FnOnce(&mut Scenario) + 'a) -> Edit<'a> {
        let change = Change::Adjust(Box::new(change), Length::Given);
        Edit { change, resume: Resume::No, text: InText::Amend, is_same_run: false }
    }

    /// Puts another scenario in the place of the present one and of its text.
    pub fn replacing(scenario: ValidScenario) -> Edit<'a> {
        let change = Change::Replace(scenario);
        Edit { change, resume: Resume::No, text: InText::Leave, is_same_run: false }
    }
}

/// Runs the edited scenario in place of the present one, as one step of Undo. If it is invalid, a
/// card says why, and the present run stays.
pub fn apply_edit(model: &mut Model, edit: Edit) -> Edited {
    let Edit { change, resume, text, is_same_run } = edit;
    let before = present_version(model).ok_or(NotApplied::Unchanged)?;
    let (scenario, growth) = match change {
        Change::Adjust(adjust, length) => adjusted(model, adjust, length)?,
        Change::Replace(scenario) => (scenario, None),
    };
    if Some(&scenario) == before.document.scenario.as_ref() {
        return Err(NotApplied::Unchanged);
    }

    // These are read from the old run.
    let watched_until = if is_same_run { Time::ZERO } else { model.playback.watched_until };
    let was_intact_lesson = model.lesson_taken().is_some() && model.changed_lesson().is_none();
    let run_of_text = run_of_text(model, text);
    model.edits.aimed_at = aimed_at(model);

    // A seek that restores the playhead after the previous edit may still be in progress.
    let time = model.playback.seek_target.unwrap_or(before.playhead.time);
    let mut cmds = replace_runs(model, &scenario, time, length_after_edit(model))?;
    add_step(model, before, Some(&*scenario), watched_until);
    model.text.edited_run = run_of_text;
    model.text.keeps_times = text == InText::AmendAtFixedTimes;

    // The browser's Back is to return to the lesson, and not to leave it.
    if was_intact_lesson && model.changed_lesson().is_some() {
        cmds.insert(0, Cmd::AddEntry);
    }

    if let Some(growth) = growth {
        grow(model, growth);
    }
    match resume {
        Resume::No => {}
        Resume::Here => play_on(model),
        Resume::Story(restart) => model.story.restart = Some(restart),
    }
    Ok(cmds)
}

/// Plays on from the playhead after an edit, unless the reader holds the run.
pub(crate) fn play_on(model: &mut Model) {
    if !model.playback.is_held() {
        model.playback.play();
        model.story.restart = Some(Restart::Here);
        model.story.settling_ms = 0.0;
    }
}

/// Whether an edit with these commands overwrites the browser's entry of the run before it.
pub fn overwrites_entry(cmds: &[Cmd]) -> bool {
    cmds.contains(&Cmd::ShowLink) && !cmds.contains(&Cmd::AddEntry)
}

/// Whether an edit is written into a text, which is then run.
pub(super) fn edits_text(model: &Model) -> bool {
    model.text.is_written() && model.layer() == Layer::Full
}

/// What is left to do for [`Length::UntilSettled`] once the new run has started.
struct Growth {
    /// Whether an earlier version has told how long the run is.
    is_length_known: bool,
    shown: Option<SeekTarget>,
}

/// Applies `adjust` to a copy of the scenario, and validates that.
fn adjusted(
    model: &mut Model,
    adjust: impl FnOnce(&mut Scenario),
    length: Length,
) -> Result<(ValidScenario, Option<Growth>), NotApplied> {
    let run = model.run().ok_or(NotApplied::Unchanged)?;
    let whole = run.whole.as_ref().ok_or(NotApplied::Unchanged)?;
    let mut scenario = whole.to_scenario();
    adjust(&mut scenario);

    let mut growth = None;
    if length == Length::UntilSettled {
        let known = run_length::known_length(model, &scenario);
        scenario.until = known.unwrap_or(scenario.until);
        let shown = shown_after(model, &scenario);
        growth = Some(Growth { is_length_known: known.is_some(), shown });
    }

    // The writer's names stay even if `adjust` puts another scenario in this one's place.
    scenario.names = whole.names.clone();
    if !model.editor.shows_write && outdates_answer(whole, &scenario) {
        scenario.story.clear_summary();
    }

    match catalog::validate(scenario.clone()) {
        Ok(scenario) => Ok((scenario, growth)),
        Err(error) => {
            let reason = refusal::reason(run, &scenario, &error);
            Err(refusal::refuse(model, reason))
        }
    }
}

/// Whether an edit keeps its user's answer, but changes more of the run than its length.
fn outdates_answer(before: &Scenario, after: &Scenario) -> bool {
    let as_before =
        || Scenario { story: before.story.clone(), until: before.until, ..after.clone() };
    after.story.users_answer().is_some_and(|summary| *summary == before.story.summary)
        && as_before() != *before
}

fn grow(model: &mut Model, Growth { is_length_known, shown }: Growth) {
    model.playback.length.grows = !is_length_known;
    run_length::follow(model);
    match shown {
        Some(SeekTarget::Instant(time)) => playback::update::seek(model, time),
        Some(SeekTarget::Moment(moment)) => playback::update::seek_within_instant(model, moment),
        None => {}
    }
}

/// The run that the written text gives, if that text is to get the edit. It is amended by the
/// difference between that run and the edited one.
fn run_of_text(model: &Model, text: InText) -> Option<ValidScenario> {
    let is_amended = match text {
        InText::Amend => edits_text(model),
        InText::AmendAtFixedTimes => model.text.is_written(),
        InText::Leave => return None,
    };
    let open = if is_amended { model.run()?.whole.clone() } else { None };
    model.text.edited_run.clone().or(open)
}

/// The kind of message that each fault of the first side hit when it first hit one.
fn aimed_at(model: &Model) -> Vec<(TimedFault, &'static str)> {
    let Some(run) = model.runs.first() else { return Vec::new() };
    let outcomes = run.player.borrow().fault_outcomes();
    let kinds = outcomes.into_iter().filter_map(|outcome| {
        let kind = model.edits.kind_aimed_at(&outcome).or_else(|| run.kind_hit_by(&outcome))?;
        Some((TimedFault { at: outcome.at, fault: outcome.fault }, kind))
    });
    kinds.collect()
}

/// Returns how the run may grow after an edit. Only a sandbox stays endless; a run that is still
/// growing keeps growing.
fn length_after_edit(model: &Model) -> RunLength {
    let endless = model.playback.length.endless.filter(|it| *it == Endless::Sandbox);
    RunLength { endless, grows: model.playback.length.grows, is_full: false }
}
