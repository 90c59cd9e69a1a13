//! What a run is told against: the author's scenario, and what the reader has changed in it.

use std::cell::RefCell;
use std::rc::Rc;

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_catalog as catalog;
use splitbrain_presentation::player::{ClusterInfo, Player};
use splitbrain_scenario::annotation::is_annotated;
use splitbrain_scenario::comparison::{self, ScriptMapping};
use splitbrain_scenario::gallery::{Entry, Lesson};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_sim::fault::TimedFault;

use crate::Narration;
use crate::ending::Change;
use crate::highlights::Highlights;
use crate::story::explanation::Explanation;

pub type SharedPlayer = Rc<RefCell<Box<dyn Player>>>;

/// One side of a scenario, simulated to its end.
#[derive(Clone)]
pub struct ToldRun {
    /// The scenario with all of its sides.
    pub script: Rc<Scenario>,
    /// That of this side alone.
    pub scenario: Rc<Scenario>,
    pub mapping: Rc<ScriptMapping>,
    pub player: SharedPlayer,
    pub cluster: Rc<ClusterInfo>,
}

/// The run that is told, and what it is compared with.
pub struct Subject {
    pub run: ToldRun,
    /// The run's position among the sides of the scenario.
    pub side: usize,
    pub all_sides: Vec<SharedPlayer>,
    pub lesson: Lesson,
    /// The scenario that the notes were written for, if it is another one.
    pub original: Option<ValidScenario>,
    /// The rules whose values differ from those of the author's run.
    pub switched: Vec<&'static str>,
    /// A rule that the author has broken has another value now.
    pub is_here_changed: bool,
    pub change: Option<Change>,
    /// What is known of the run from before it grew; its scan goes on from there.
    pub highlights: Highlights,
    pub earlier: Option<Rc<Narration>>,
    /// The run goes on beyond its present end.
    pub is_endless: bool,
    /// The explanation of the ending, if that is known from before the run grew.
    pub explanation: Option<Rc<Explanation>>,
}

impl Subject {
    /// A run that is told for the first time. `opened` is the scenario before the reader's edits.
    pub fn new(
        run: ToldRun,
        side: usize,
        all_sides: Vec<SharedPlayer>,
        opened: Option<&ValidScenario>,
    ) -> Subject {
        let original = original(&run.script, opened);
        let mut switched = Vec::new();
        let mut is_here_changed = false;

        if let Some(authored) = original.as_ref().and_then(|whole| comparison::side(whole, side)) {
            let specs = run.cluster.params.iter().map(|param| param.spec);
            let rules = specs.filter(|spec| {
                spec.is_rule && run.scenario.params.get(spec) != authored.params.get(spec)
            });
            switched.extend(rules.map(|spec| spec.key));
            is_here_changed = run
                .cluster
                .rules_off(&authored.params)
                .any(|rule| switched.contains(&rule.spec.key));
        }

        let mut highlights =
            Highlights::new(original.as_ref().map(|whole| authored_faults(&run, whole)));
        highlights.is_compared = !run.script.compared_with.is_empty();

        Subject {
            highlights,
            earlier: None,
            side,
            all_sides,
            lesson: lesson(&run.script),
            original,
            is_here_changed,
            change: change(&run, &switched),
            switched,
            is_endless: false,
            explanation: None,
            run,
        }
    }
}

/// Whether the run is a story of the gallery as its author wrote it, which shows no generated note.
pub(super) fn is_gallery_story(Subject { run, .. }: &Subject) -> bool {
    !run.script.story.notes.is_empty()
        && entry_of(&run.script).is_some_and(|entry| (entry.make)().eq_ignoring_names(&run.script))
}

/// Whether the run is a side that the reader has added to a story of the gallery, so that none of
/// the author's notes is about it.
pub(super) fn is_added_to_gallery_story(Subject { run, side, original, .. }: &Subject) -> bool {
    let is_added = original.as_ref().is_some_and(|it| *side > it.compared_with.len());
    is_added && has_story_of_gallery(&run.script)
}

/// The faults that belong to the run's story or to its experiment, whose author has explained them.
/// A run without a story has none.
pub(crate) fn story_faults(Subject { run, original, .. }: &Subject) -> Vec<TimedFault> {
    match original {
        _ if !run.script.story.tells() || is_annotated(&run.script.story) => Vec::new(),
        Some(original) if !is_experiment_made(&run.script) => authored_faults(run, original),
        _ => run.scenario.faults.clone(),
    }
}

/// The faults of a side that the author's script has, too. A side may number its nodes differently.
fn authored_faults(run: &ToldRun, original: &Scenario) -> Vec<TimedFault> {
    let shared = run.script.faults.iter().enumerate();
    let shared = shared.filter(|(index, _)| !run.mapping.faults_left_out.contains(index));
    let both = shared.zip(&run.scenario.faults);
    both.filter(|((_, fault), _)| original.faults.contains(fault))
        .map(|(_, own)| own.clone())
        .collect()
}

/// What the run has been changed for, if it has something to show at its end.
fn change(run: &ToldRun, switched: &[&'static str]) -> Option<Change> {
    let entry = entry_of(&run.script)?;
    if is_experiment_made(&run.script) {
        // A run that is cut short may end before what the answer tells.
        let is_whole = experiment_of(entry).is_some_and(|(_, made)| run.script.until >= made.until);
        return Some(Change::Experiment(if is_whole {
            entry.answer
        } else {
            StaticText::default()
        }));
    }
    let param = run.cluster.params.iter().find(|param| switched.contains(&param.spec.key));
    // Faults of the reader's own are an experiment to which nobody has written an answer.
    let Some(param) = param else { return Some(Change::Experiment(StaticText::default())) };
    let value = run.scenario.params.get(&param.spec);
    let value = param.label(value).unwrap_or_else(|| LocalizedText::same(value));
    Some(Change::Rule { title: param.title, value })
}

/// What the gallery entry that a scenario was made from is about.
pub fn lesson(scenario: &Scenario) -> Lesson {
    scenario.base.and_then(catalog::entry).map_or(Lesson::NONE, |entry| entry.lesson)
}

/// The scenario that the notes were written for, if it is another one: that of the gallery, or the
/// one that was opened with notes of its own.
pub fn original(script: &Scenario, opened: Option<&ValidScenario>) -> Option<ValidScenario> {
    let of_gallery = script.base.and_then(catalog::entry).map(|entry| (entry.make)());
    let of_gallery = of_gallery.filter(|scenario| scenario.story == script.story);
    let original = match of_gallery {
        Some(scenario) => catalog::validate(scenario).ok()?,
        None => opened?.clone(),
    };
    let is_other = !original.eq_ignoring_names(script) && has_story_of(script, &original);
    is_other.then_some(original)
}

/// Whether a scenario has the story of an earlier one. An edit takes the author's answer away.
pub fn has_story_of(script: &Scenario, earlier: &Scenario) -> bool {
    let unanswered = || {
        let mut story = earlier.story.clone();
        story.clear_summary();
        story
    };
    script.story == earlier.story || script.story == unanswered()
}

/// Whether the notes are those of the gallery.
pub fn has_story_of_gallery(script: &Scenario) -> bool {
    entry_of(script).is_some_and(|entry| (entry.make)().story == script.story)
}

pub fn entry_of(script: &Scenario) -> Option<&'static Entry> {
    script.base.and_then(catalog::entry)
}

/// The author's scenario, and the one that the entry's experiment makes of it.
pub fn experiment_of(entry: &Entry) -> Option<(Scenario, Scenario)> {
    let original = (entry.make)();
    let mut changed = original.clone();
    (entry.lesson.experiment?.change)(&mut changed);
    Some((original, changed))
}

/// Whether the script is what the experiment makes of the author's, however long it is and whatever
/// is told of it.
pub fn is_experiment_made(script: &Scenario) -> bool {
    let experiment = entry_of(script).and_then(experiment_of);
    experiment.is_some_and(|(_, changed)| {
        Scenario { until: script.until, story: script.story.clone(), ..changed }
            .eq_ignoring_names(script)
    })
}
