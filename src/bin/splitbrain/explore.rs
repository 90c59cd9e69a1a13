//! The command `explore`: explores every state of a model and prints the shortest run that violates
//! a property.

use std::io::Write;
use std::thread;
use std::time::{Duration, Instant};

use splitbrain::catalog::{self, PROTOCOLS, own_scripts};
use splitbrain::explorer::budget::Budget;
use splitbrain::explorer::exploration::{Exploration, Finding};
use splitbrain::explorer::model::Expectation;
use splitbrain::explorer::reference_specs::{self, Entry, MODELS};
use splitbrain::explorer::settings::WalkSettings;
use splitbrain::explorer::settings::{BLOCK, Order, Reductions, SearchStatus, Settings};
use splitbrain::explorer::timed_search::TIMED_RUNS;
use splitbrain::presentation::comparison;
use splitbrain::presentation::violation_search::{SearchScope, TimedFind, ViolationSearch};
use splitbrain::scenario::link;
use splitbrain::scenario::scenario::{Scenario, Story};
use splitbrain::sim::params::{ParamKind, Params};
use splitbrain::sim::time::Time;

use super::{Stop, finish, read_scenario, said};

/// The default memory limit for states.
const MEGABYTES: u64 = 2048;
/// The number of events simulated at a time.
const EVENTS_AT_ONCE: u32 = 1 << 12;
/// The default length of a random walk.
const STEPS: u32 = 200;
/// The default time for runs with running clocks.
const TIMED_SEARCH: Duration = Duration::from_secs(10);
/// What is said of a search in a protocol that reads clocks.
const CLOCKS_STOOD_STILL: &str =
    "clocks stood still in the search: what depends on their readings is not proved";
/// The same for a script.
const SCRIPT_CLOCKS_STOOD_STILL: &str = "clocks stood still in the search, where n.clock is none: \
    what depends on their readings is not proved";
const NO_TIMED_RUN: &str = "no run at the pace of the timers was found that takes these steps";
pub const BROKEN_AT_ONCE: &str = "broken in the first state of the search";
const NO_TIMER_ENDED: &str = "no timer ended in the search: allow that with, for instance, timer=2";

/// The options of the command.
struct Options<'a> {
    /// Arguments that are not options: a model and its settings.
    words: Vec<&'a str>,
    settings: Settings,
    threads: usize,
    time: Option<Duration>,
    /// The faults that may happen in a scenario.
    budget: Option<&'a str>,
    /// The start of the search, in ms of the scenario's own run.
    from: u64,
    /// The property to violate.
    property: Option<&'a str>,
    /// In a scenario, every state is explored, even if it differs by nothing that matters.
    every_state: bool,
}

pub fn explore(arguments: &[&str], out: &mut impl Write) -> Result<(), Stop> {
    let options = Options::read(arguments)?;
    match &options.words[..] {
        [] => list(out),
        // A reference model. With a budget it is the protocol of the same name.
        [name, settings @ ..]
            if options.budget.is_none() && reference_specs::find(name).is_some() =>
        {
            explore_model(name, settings, &options, out)
        }
        [input] if may_be_scenario(input) => explore_scenario(input, &options, out),
        [name, ..] => {
            let names: Vec<&str> = MODELS.iter().map(|entry| entry.name).collect();
            Err(said(format!("there is no model \"{name}\" (there are {})", names.join(", "))))
        }
    }
}

/// Whether the argument could be a link or a file.
fn may_be_scenario(input: &str) -> bool {
    let is_name = input.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    !is_name || input == "-" || PROTOCOLS.iter().any(|protocol| protocol.id == input)
}

fn explore_model(
    name: &str,
    settings: &[&str],
    options: &Options<'_>,
    out: &mut impl Write,
) -> Result<(), Stop> {
    let Some(entry) = reference_specs::find(name) else { return Ok(()) };
    if options.settings.symmetry && !entry.symmetric {
        return Err(said(format!("{name} has no interchangeable members")));
    }
    let mut params = Params::default();
    for setting in settings {
        let (key, value) = setting
            .split_once('=')
            .ok_or_else(|| said(format!("\"{setting}\" is not a setting such as n=3")))?;
        params.set(entry.params, key, value).map_err(said)?;
    }
    let mut exploration = (entry.explore)(&params, options.settings).map_err(said)?;
    let took = options.carry_on(&mut *exploration);
    report(&*exploration, took, out)
}

fn explore_scenario(input: &str, options: &Options<'_>, out: &mut impl Write) -> Result<(), Stop> {
    let (scenario, _) = read_scenario(input)?;
    let script = own_scripts::script_of(&scenario);
    let asked = script.and_then(own_scripts::budget);
    let budget =
        Budget::parse(options.budget.or(asked.as_deref()).unwrap_or_default()).map_err(said)?;
    let settings = Settings {
        symmetry: !options.every_state,
        relevant_only: !options.every_state,
        stop_at_violation: true,
        ..options.settings
    };
    let ground = options.ground(&scenario, budget)?;
    let mut hunt = catalog::search_violation(&scenario, ground, settings).map_err(said)?;
    let took = options.carry_on(&mut *hunt);
    writeln!(out, "budget {}", budget.text())?;
    let found = hunt.counterexample();
    if let Some(found) = &found {
        print_run(found, out)?;
    } else if let Some(finding) = hunt.findings().iter().find(|finding| finding.is_violation()) {
        let has_steps = finding.run.as_ref().is_some_and(|steps| !steps.is_empty());
        writeln!(out, "{}", if has_steps { NO_TIMED_RUN } else { BROKEN_AT_ONCE })?;
    }
    let Reductions { interchangeable, relevant_only } = hunt.reductions();
    if let [others @ .., last] = &interchangeable[..] {
        let names = others.join(", ");
        writeln!(out, "states that differ only by an exchange of {names} and {last} count as one")?;
    }
    if relevant_only {
        writeln!(out, "messages that no longer matter are left out")?;
    }
    match script {
        Some(text) => untested(text, budget).try_for_each(|remark| writeln!(out, "{remark}"))?,
        None if hunt.reads_clock() => writeln!(out, "{CLOCKS_STOOD_STILL}")?,
        None => {}
    }
    if found.is_none() && hunt.reads_clock() {
        out.flush()?;
        let time = options.time.map_or(TIMED_SEARCH, |time| time.saturating_sub(took));
        if let Some(TimedFind { property: (_, name), scenario }) = try_timed(&*hunt, time, out)? {
            print_run(&scenario, out)?;
            return Ok(writeln!(out, "violated {name} in a random run with running clocks")?);
        }
    }
    report(&*hunt, took, out)
}

/// What a search with this budget leaves out of a script, as remarks for its author.
pub fn untested(script: &str, budget: Budget) -> impl Iterator<Item = &'static str> {
    let clocks = own_scripts::uses_clocks(script).then_some(SCRIPT_CLOCKS_STOOD_STILL);
    let timers = (budget.timers == 0 && own_scripts::has_timers(script)).then_some(NO_TIMER_ENDED);
    clocks.into_iter().chain(timers)
}

/// Tries runs with running clocks for some time. If none violates anything, says their number.
fn try_timed(
    search: &dyn ViolationSearch,
    time: Duration,
    out: &mut impl Write,
) -> Result<Option<TimedFind>, Stop> {
    let (began, mut runs) = (Instant::now(), 0);
    while runs < TIMED_RUNS && began.elapsed() < time {
        if let Some(found) = search.try_timed_run(runs) {
            return Ok(Some(found));
        }
        runs += 1;
    }
    writeln!(out, "nothing found in {runs} random runs with running clocks")?;
    Ok(None)
}

/// Prints the links of a counterexample, and its story.
fn print_run(found: &Scenario, out: &mut impl Write) -> Result<(), Stop> {
    let found = catalog::validate(found.clone()).map_err(said)?;
    let hash = comparison::trace_hash(&finish(&found)?);
    let bare = Scenario { base: None, story: Story::default(), ..found.to_scenario() };
    let bare = catalog::validate(bare).map_err(said)?;
    let link = |scenario| link::encode(scenario, Some(hash), PROTOCOLS).map_err(said);
    writeln!(out, "link {}", link(&bare)?)?;
    writeln!(out, "with its story {}", link(&found)?)?;
    for note in &found.story.notes {
        writeln!(out, "{:>8}  {}", note.at.to_string(), note.text.en)?;
    }
    Ok(())
}

impl<'a> Options<'a> {
    /// Explores until the search ends or reaches a limit; returns the duration.
    fn carry_on(&self, exploration: &mut dyn Exploration) -> Duration {
        let began = Instant::now();
        let in_time = || self.time.is_none_or(|time| began.elapsed() < time);
        // A small limit is checked more often, so that it isn't exceeded by much.
        let block = (self.settings.states_max / 16).clamp(1, BLOCK as u64) as usize;
        while exploration.status() == SearchStatus::Running && in_time() {
            exploration.advance(block, self.threads);
        }
        began.elapsed()
    }

    /// The start and the limits of a search in a scenario.
    fn ground(&self, scenario: &Scenario, budget: Budget) -> Result<SearchScope, Stop> {
        let mut player = catalog::open(scenario).map_err(said)?;
        while !player.advance(EVENTS_AT_ONCE).finished {}
        let names =
            player.cluster().properties.iter().map(|name| name.text.en.to_ascii_lowercase());
        let wanted = self.property.map(|property| {
            let wanted = property.to_ascii_lowercase();
            let index = names.clone().position(|name| name.starts_with(&wanted));
            index.ok_or_else(|| said(format!("there is no property \"{property}\"")))
        });
        let events = if self.from == 0 { 0 } else { player.events_until(Time::from_ms(self.from)) };
        Ok(SearchScope { events, budget, wanted: wanted.transpose()? })
    }

    fn read(arguments: &[&'a str]) -> Result<Options<'a>, Stop> {
        let settings = Settings { bytes_max: MEGABYTES << 20, ..Settings::default() };
        let threads = thread::available_parallelism().map_or(1, usize::from);
        let mut options = Options {
            words: Vec::new(),
            settings,
            threads,
            time: None,
            budget: None,
            from: 0,
            property: None,
            every_state: false,
        };
        let mut walking = WalkSettings { walks: 0, steps: STEPS, seed: 1 };
        let mut arguments = arguments.iter();
        while let Some(argument) = arguments.next() {
            let mut number = || {
                let text =
                    arguments.next().ok_or_else(|| said(format!("{argument} wants a number")))?;
                let number = text.parse::<u32>().ok().filter(|number| *number > 0);
                number.map(u64::from).ok_or_else(|| {
                    said(format!("{argument} is \"{text}\", expected a number from 1"))
                })
            };
            match *argument {
                "--budget" => {
                    let text = arguments.next().ok_or_else(|| said("--budget wants a list"))?;
                    options.budget = Some(text);
                }
                "--property" => {
                    let text = arguments.next().ok_or_else(|| said("--property wants a name"))?;
                    options.property = Some(text);
                }
                "--from" => options.from = number()?,
                "--first" => options.settings.stop_at_violation = true,
                "--depth-first" => options.settings.order = Order::Depth,
                "--walks" => walking.walks = number()?,
                "--steps" => walking.steps = number()? as u32,
                "--seed" => walking.seed = number()?,
                "--symmetry" => options.settings.symmetry = true,
                "--every-state" => options.every_state = true,
                "--threads" => options.threads = number()? as usize,
                "--limit" => options.settings.states_max = number()?,
                "--memory" => options.settings.bytes_max = number()? << 20,
                "--time" => options.time = Some(Duration::from_secs(number()?)),
                option if option.starts_with("--") => {
                    return Err(said(format!("explore has no option \"{option}\"")));
                }
                word => options.words.push(word),
            }
        }
        if walking.walks > 0 {
            options.settings.order = Order::Walks(walking);
        }
        Ok(options)
    }
}

/// Prints the models and their settings.
fn list(out: &mut impl Write) -> Result<(), Stop> {
    for Entry { name, params, .. } in MODELS {
        write!(out, "{name}")?;
        for spec in *params {
            let default = spec.default;
            match spec.kind {
                ParamKind::Choice(values) => write!(out, " {}={}", spec.key, values.join("|"))?,
                _ => write!(out, " {}={default}", spec.key)?,
            }
        }
        writeln!(out)?;
    }
    Ok(())
}

fn report(exploration: &dyn Exploration, took: Duration, out: &mut impl Write) -> Result<(), Stop> {
    let (status, counts) = (exploration.status(), exploration.counts());
    let findings = exploration.findings();
    for finding in &findings {
        tell(finding, status, out)?;
    }
    let per_second = u128::from(counts.distinct) * 1000 / took.as_millis().max(1);
    let (milliseconds, bytes) = (took.as_millis(), counts.bytes / counts.distinct.max(1));
    writeln!(out, "{milliseconds} ms, {per_second} states a second, {bytes} bytes a state")?;
    let stopped = match status {
        SearchStatus::Exhausted | SearchStatus::StoppedAtViolation => None,
        SearchStatus::Running => Some("time"),
        SearchStatus::Walked => Some("walks"),
        SearchStatus::StoppedAtStates => Some("states"),
        SearchStatus::StoppedAtMemory => Some("memory"),
    };
    if let Some(limit) = stopped {
        let clean = match findings.iter().any(Finding::is_violation) {
            true => "",
            false => ", within these bounds nothing found",
        };
        let waiting = counts.waiting;
        writeln!(out, "stopped at the limit of {limit} with {waiting} states to go{clean}")?;
    }
    let (distinct, generated, depth) = (counts.distinct, counts.generated, counts.depth);
    writeln!(out, "distinct {distinct} generated {generated} depth {depth}")?;
    for finding in findings.iter().filter(|finding| finding.is_violation()) {
        let steps = finding.run.as_ref().map_or(0, Vec::len);
        writeln!(out, "violated {} in {steps} steps", finding.property)?;
    }
    Ok(())
}

/// Prints the result for one property, with the whole run of a violation.
fn tell(finding: &Finding, status: SearchStatus, out: &mut impl Write) -> Result<(), Stop> {
    let name = finding.property;
    let Some(run) = &finding.run else {
        if status == SearchStatus::Exhausted {
            let never = finding.expectation == Expectation::Sometimes;
            writeln!(out, "{} {name}", if never { "never" } else { "holds" })?;
        }
        return Ok(());
    };
    if !finding.is_violation() {
        return Ok(writeln!(out, "reached {name} in {} steps", run.len())?);
    }
    writeln!(out, "a run that violates {name}:")?;
    for (number, step) in run.iter().enumerate() {
        writeln!(out, "{:4}  {step}", number + 1)?;
    }
    if let Some(steps) = finding.loop_start {
        writeln!(out, "      and so on for ever, again from step {}", steps + 1)?;
    }
    Ok(())
}
