//! Scripts as scenarios, and the scripts of the gallery.

mod editing;
mod rules;
pub mod sandboxes;
mod topics;

use splitbrain_base::lang::LocalizedText;
use splitbrain_scenario::gallery::{Entry, ExperimentStory, Gallery, Source, Topic, build};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::script::{follow, follow_assumptions, requests};
use splitbrain_script::error::{LineStarts, ScriptError};
use splitbrain_script::lexer::{TokenKind, tokens};
use splitbrain_script::literals::replace_value;
use splitbrain_script::program::{Exercise, Program, Property, PropertyKind};
pub use splitbrain_script::{LANGUAGE_VERSION, is_script};
use splitbrain_sim::assumptions::{ME, ME_LOCAL};
use splitbrain_sim::protocol::Configured;

use crate::facts;
pub use crate::own::program::MISTAKES;
use crate::own::program::{ANSWERED, read};
pub use crate::own::stories::editing::{Constant, constants, errors, with_constants};
pub use crate::own::stories::rules::{Rule, annotates_diagram, is_lesson, rules, switch};
pub use crate::own::stories::topics::{ScriptTopic, TOPICS};
use crate::own::{OwnProtocol, PLAIN, TEXT};
use crate::story_file::include_stories;

include_stories!(OwnProtocol, "own");

impl Gallery for OwnProtocol {
    const ID: &'static str = "own";
    const ENTRIES: &'static [&'static [Entry]] = &[files::STORIES, files::STARTS, files::FROZEN];
    const SOURCES: &'static [Source] = files::SOURCES;
    const EXPERIMENTS: &'static [ExperimentStory] = files::EXPERIMENTS;
    const TOPIC: Topic = facts::own::TOPIC;

    fn plain() -> Scenario {
        scripted(PLAIN, &[])
    }
}

/// The scenario of one of our scripts, which tests read, with these rules off.
fn scripted(text: &str, off: &[&str]) -> Scenario {
    let plain = |_| build::plain(OwnProtocol::ID, Program::default().run_ms(), &[]);
    let mut scenario = as_stored(text).unwrap_or_else(plain);
    switch(&mut scenario, off);
    scenario
}

/// The scenario of a script, with the requests that it asks for.
pub fn scenario(text: &str) -> Result<Scenario, ScriptError> {
    let mut scenario = as_stored(text)?;
    build::set(&mut scenario, OwnProtocol::PARAMS, ME.key, ME_LOCAL);
    Ok(scenario)
}

/// The same as stories have it: stored links start from those, and don't have the key [`ME`].
fn as_stored(text: &str) -> Result<Scenario, ScriptError> {
    let program = read(text)?;
    let requests = requests(&program.script);
    let mut scenario = build::plain(OwnProtocol::ID, program.run_ms, &[]);
    build::set(&mut scenario, OwnProtocol::PARAMS, TEXT, text);
    follow_assumptions(&mut scenario.network, &Program::default(), &program.script);
    Ok(Scenario { requests, ..scenario })
}

/// A scenario with an earlier version of its script, in which the same rules are off.
fn frozen(mut scenario: Scenario, id: &'static str, earlier: &str) -> Scenario {
    let Ok(program) = read(text(&scenario)) else { return scenario };
    let rules = program.script.appearance.rules.iter();
    let off: Vec<&str> = rules.filter(|it| !it.is_on).map(|it| it.name.as_str()).collect();
    if let Ok(old) = read(earlier) {
        follow_assumptions(&mut scenario.network, &program.script, &old.script);
    }
    build::set(&mut scenario, OwnProtocol::PARAMS, TEXT, earlier);
    switch(&mut scenario, &off);
    Scenario { base: Some(id), ..scenario }
}

/// The script of a story alone, with all rules on.
fn with_all_rules(story: &Scenario) -> Scenario {
    scripted(text(story), &[])
}

/// Replaces a part of a scenario's script. One that is not there is left alone; a test sees to it
/// that every experiment changes its scenario.
fn replace(scenario: &mut Scenario, old: &str, new: &str) {
    if let Ok(changed) = followed(scenario, &text(scenario).replacen(old, new, 1)) {
        *scenario = changed;
    }
}

/// The scenario after a change of its script. Its requests stay until the script asks for others,
/// and its duration and network until the script needs others. A duration set by hand is never
/// shortened. A change beyond its constants makes it a new script, whose messages to `me` are
/// local.
pub fn with_text(scenario: &Scenario, text: &str) -> Result<Scenario, ScriptError> {
    let mut changed = followed(scenario, text)?;
    if without_constants(self::text(scenario)) != without_constants(text) {
        build::set(&mut changed, OwnProtocol::PARAMS, ME.key, ME_LOCAL);
    }
    Ok(changed)
}

/// A script without the values of its constants.
fn without_constants(text: &str) -> String {
    let mut rest = text.to_string();
    constants(text).iter().rev().for_each(|constant| replace_value(&mut rest, constant, ""));
    rest
}

/// [`with_text`] with the key [`ME`] as it is.
fn followed(scenario: &Scenario, text: &str) -> Result<Scenario, ScriptError> {
    let new = read(text)?;
    let mut changed = scenario.clone();
    if let Ok(old) = read(self::text(scenario)) {
        follow(&mut changed, &old.script, &new.script);
    }
    build::set(&mut changed, OwnProtocol::PARAMS, TEXT, text);
    Ok(changed)
}

/// The script of a scenario of this protocol.
pub fn text(scenario: &Scenario) -> &str {
    scenario.params.get(&OwnProtocol::PARAMS[0])
}

/// The part of a script that is shown to who opens it: of an exercise all that comes before it.
pub fn shown(text: &str) -> &str {
    let start = read(text).ok().and_then(|program| Some(program.script.exercise.as_ref()?.start));
    start.and_then(|start| text.get(..start as usize)).unwrap_or(text)
}

/// The part of a script that is [`shown`], with the comments that `chinese` translates.
pub fn shown_in_chinese(text: &str) -> String {
    let mut shown = shown(text).to_string();
    let Ok(program) = read(text) else { return shown };
    for token in tokens(&shown).into_iter().rev().filter(|it| it.kind == TokenKind::Comment) {
        let words = token.range.of(text).trim_start_matches(['/', ' ']);
        let end = token.range.end as usize;
        // A line break would turn the rest of a comment into code.
        let chinese = program.script.appearance.in_chinese(words).replace('\n', " ");
        shown.replace_range(end - words.len()..end, &chinese);
    }
    shown
}

/// The question and the hint of an exercise.
pub fn exercise(text: &str) -> Option<[LocalizedText; 2]> {
    let Exercise { question, hint, .. } = read(text).ok()?.script.exercise.clone()?;
    Some([question, hint].map(|[en, zh]| LocalizedText { en, zh }))
}

/// Where the properties of a script stand.
pub struct PropertyLines {
    /// The names of `always` and `final`, each with its line.
    pub named: Vec<(String, u32)>,
    /// The same of every `eventually`.
    pub goals: Vec<(String, u32)>,
    /// Whether it has an `eventually`, and not just the goal that every request is answered.
    pub declares_goal: bool,
}

impl PropertyLines {
    /// The goals that a verdict with this text is about: the only one, or those that it quotes.
    pub fn missed_goals(&self, verdict: &str) -> impl Iterator<Item = &(String, u32)> {
        let is_only = self.goals.len() == 1;
        self.goals.iter().filter(move |(name, _)| is_only || verdict.contains(&format!("“{name}”")))
    }
}

pub fn property_lines(text: &str) -> PropertyLines {
    let mut lines = PropertyLines { named: Vec::new(), goals: Vec::new(), declares_goal: false };
    let Ok(program) = read(text) else { return lines };
    let starts = LineStarts::of(text);
    for Property { kind, name, range, .. } in &program.script.properties {
        let list =
            if *kind == PropertyKind::Eventually { &mut lines.goals } else { &mut lines.named };
        list.push((name.clone(), starts.index(range.start) + 1));
    }
    lines.declares_goal = !lines.goals.is_empty();
    if !lines.declares_goal
        && let Some(range) = program.awaited
    {
        lines.goals.push((ANSWERED.to_string(), starts.index(range.start) + 1));
    }
    lines
}

/// Whether the script looks at clocks, which stand still in a search.
pub fn uses_clocks(text: &str) -> bool {
    read(text).is_ok_and(|program| program.script.uses_clocks())
}

/// Whether the script has timers, which end in a search only if its budget allows that.
pub fn has_timers(text: &str) -> bool {
    read(text).is_ok_and(|program| program.script.has_timers())
}

/// The script of a scenario; `None` if it is of another protocol.
pub fn script_of(scenario: &Scenario) -> Option<&str> {
    (scenario.protocol == OwnProtocol::ID).then(|| text(scenario))
}

/// What the script wants a search of every schedule to allow, such as `crash=1,timer=2`.
pub fn budget(text: &str) -> Option<String> {
    read(text).ok()?.script.search.as_deref().map(last_of_each_key)
}

/// The whole `search` line as a budget: [`budget`] with `partition`, `heal`, `until` and `of`.
pub fn search_line(text: &str) -> Option<String> {
    let script = &read(text).ok()?.script;
    let assumed = script.assumptions;
    let items = [
        assumed.until_ms.map(|ms| format!("until={ms}")),
        assumed.heals.map(|count| format!("heal={count}")),
        Some(format!("partition={},{}", assumed.partitions, script.search.as_ref()?)),
    ];
    let line = Vec::from_iter(items.into_iter().flatten()).join(",") + &script.targeted_faults;
    Some(last_of_each_key(&line))
}

/// A budget without the items that a later one overrides.
fn last_of_each_key(budget: &str) -> String {
    let mut items: Vec<&str> = Vec::new();
    for item in budget.split(',') {
        items.retain(|earlier| earlier.split('=').next() != item.split('=').next());
        items.push(item);
    }
    items.join(",")
}
