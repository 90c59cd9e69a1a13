//! `explore` for a scenario or a script.

use std::io::Write;
use std::time::Duration;

use splitbrain::catalog::{self, PROTOCOLS};
use splitbrain::check::model_check::ModelCheck;
use splitbrain::check::model_check::details::Explanation;
use splitbrain::check::model_check::report::{
    Budget, CheckReport, Expectation, Method, PropertyResult, Verdict,
};
use splitbrain::check::model_check::verdict_line::Overall;
use splitbrain::check::violation_search::SearchScope;
use splitbrain::explorer::settings::{Reductions, Settings};
use splitbrain::presentation::comparison;
use splitbrain::protocols::listing;
use splitbrain::scenario::link;
use splitbrain::scenario::scenario::{Scenario, Story};
use splitbrain::scenario::validate::ValidScenario;
use splitbrain::sim::time::Time;

use super::ExploreArgs;
use super::report::{print_json, print_steps, print_totals};
use crate::constants::Constants;
use crate::error::{CliError, Outcome, invalid};
use crate::input::read_scenario;
use crate::model_check::{self, Findings, PrintedRuns};
use crate::progress::Progress;
use crate::searched::Searched;
use crate::simulation::{Snapshots, simulate};
use crate::warnings::{unused_settings, warning};

/// The number of events simulated at a time.
const EVENTS_AT_ONCE: u32 = 1 << 12;

pub fn explore(
    target: &str,
    args: &ExploreArgs,
    out: &mut impl Write,
) -> Result<Outcome, CliError> {
    let small = listing::exploration(target).and_then(|exploration| exploration.small);
    let small = if args.budget.is_none() && args.from.is_none() { small } else { None };
    let (input, budget) =
        small.map_or((target, args.budget.as_deref()), |it| (it.link, Some(it.budget)));
    let from_ms = small.map_or(args.from, |small| small.from_ms);

    let input = with_settings(input, &args.params)?;
    let (scenario, mut caveats) = read_scenario(&input, &args.constants, &Constants::default())?;
    caveats.extend(unused_settings(&scenario));

    let reduces = !args.every_state;
    let settings = Settings { symmetry: reduces, relevant_only: reduces, ..args.settings() };
    let allowed = model_check::budget(budget, &scenario)?.unwrap_or_default();
    let scope = scope(&scenario, allowed.budget, from_ms, args)?;
    let mut check = catalog::model_check(&scenario, scope, settings).map_err(invalid)?;
    allowed.apply(&mut *check)?;
    if args.safety || args.liveness {
        check.select_liveness(args.liveness);
    }

    let searched = Searched::scenario(&scenario, from_ms)?;
    let took = model_check::finish(&mut *check, &args.pace());

    // Other settings may have other sizes.
    let is_resized = args.params.iter().any(|setting| setting.starts_with("n="));
    let caveat = if is_resized { None } else { small.and_then(|small| small.caveat) };
    caveats.extend(caveat.map(|text| warning("small-scenario", text.into())));

    let mut findings = Findings::of(&*check, &scenario);
    findings.caveats.extend(caveats);
    let overall = Overall::of(&findings.report);

    if args.json {
        print_json(&searched, &findings, check.first_search().counts, out)?;
    } else {
        let property = args.property.as_ref().map(|_| "--property");
        let selection = property.or(args.safety.then_some("--safety"));
        let name = target.split_once('?').map_or(target, |(name, _)| name);
        writeln!(out, "{name}: {}", findings.verdict_line(overall, selection))?;
        writeln!(out, "scenario {input}\nsearching {searched}")?;
        print_check(&*check, &findings, took, out)?;
    }
    Ok(match overall {
        Overall::Holds => Outcome::Success,
        Overall::Violated => Outcome::Failure,
        Overall::NotChecked => Outcome::Undecided,
    })
}

/// The link with these settings in place of its own.
fn with_settings(link: &str, settings: &[String]) -> Result<String, CliError> {
    if settings.is_empty() {
        return Ok(link.to_string());
    }
    if let Some(setting) = settings.iter().find(|setting| !setting.contains('=')) {
        return Err(invalid(format!(
            "invalid setting \"{setting}\": expected KEY=VALUE, such as n=3"
        )));
    }
    let key = |pair: &str| pair.split('=').next().map(str::to_string);
    let (name, pairs) = link.split_once('?').unwrap_or((link, ""));
    let kept = pairs
        .split('&')
        .filter(|pair| !pair.is_empty() && settings.iter().all(|new| key(new) != key(pair)));
    let pairs: Vec<&str> = kept.chain(settings.iter().map(String::as_str)).collect();
    Ok(format!("{name}?{}", pairs.join("&")))
}

fn scope(
    scenario: &ValidScenario,
    budget: Budget,
    from_ms: Option<u32>,
    args: &ExploreArgs,
) -> Result<SearchScope, CliError> {
    let events = match from_ms {
        None => 0,
        Some(ms) => {
            let mut player = catalog::open(scenario).map_err(invalid)?;
            while !player.advance(EVENTS_AT_ONCE).finished {}
            player.events_until(Time::from_ms(ms.into()))
        }
    };
    let wanted = args.property.as_deref().map(|name| model_check::find_property(scenario, name));
    Ok(SearchScope { events, budget, wanted: wanted.transpose()? })
}

fn print_check(
    check: &dyn ModelCheck,
    findings: &Findings,
    took: Duration,
    out: &mut impl Write,
) -> Result<(), CliError> {
    let report = &findings.report;
    writeln!(out, "budget {:#}", report.bounds.budget)?;

    let is_violated = |at: usize| report.properties[at].verdict == Verdict::Violated;
    let first = check.runs().iter().find(|(position, _)| is_violated(*position));
    if let Some((_, scenario)) = first {
        print_links(scenario, out)?;
    }

    writeln!(out, "assuming {}", findings.assumptions())?;
    let search = check.first_search();
    let Reductions { interchangeable, relevant_only } = &search.reductions;
    if let [others @ .., last] = &interchangeable[..] {
        let names = others.join(", ");
        writeln!(out, "symmetry reduction: {names} and {last} are interchangeable")?;
    }
    if *relevant_only {
        writeln!(out, "messages that can no longer affect their receiver are ignored")?;
    }

    let mut printed = PrintedRuns::default();
    for (position, (result, explanation)) in findings.results().enumerate() {
        print_result((result, explanation), findings, &mut printed, out)?;
        let is_first = first.is_some_and(|(first, _)| *first == position);
        if let Some(link) = result.run.as_ref().and_then(|run| run.link.as_ref())
            && !is_first
        {
            writeln!(out, "      splitbrain run '{link}'")?;
        }
    }

    if report.random_runs > 0 && !report.is_violated() {
        writeln!(out, "nothing found in {} random runs with running clocks", report.random_runs)?;
    }
    for warning in findings.warnings() {
        let line = warning.line.map_or_default(|line| format!("line {line}: "));
        writeln!(out, "warning: {line}{}", warning.text.en)?;
    }

    print_totals(search.status, search.counts, report.is_violated(), (check.states(), took), out)?;
    print_violations(check, report, out)
}

/// The lines that programs parse, in the order in which the violations were found.
fn print_violations(
    check: &dyn ModelCheck,
    report: &CheckReport,
    out: &mut impl Write,
) -> Result<(), CliError> {
    let mut results: Vec<_> = report.properties.iter().enumerate().collect();
    results.sort_by_key(|(position, _)| check.runs().iter().position(|run| run.0 == *position));
    for (_, result) in results.into_iter().filter(|(_, it)| it.verdict == Verdict::Violated) {
        let name = &result.name;
        match &result.run {
            Some(_) if result.method == Method::RandomRuns => {
                writeln!(out, "violated {name} in a random run with running clocks")?;
            }
            Some(run) => writeln!(out, "violated {name} in {} steps", run.steps.len())?,
            None => {}
        }
    }
    Ok(())
}

fn print_result<'a>(
    (result, explanation): (&'a PropertyResult, &'a Explanation),
    findings: &Findings,
    printed: &mut PrintedRuns<'a>,
    out: &mut impl Write,
) -> Result<(), CliError> {
    let (name, title) = (&result.name, &result.title.en);
    let evidence = findings.evidence(result, explanation);
    let steps = result.run.as_ref().map_or(0, |run| run.steps.len());
    match (result.verdict, result.expectation) {
        (Verdict::Holds, Expectation::Sometimes) => {
            return Ok(writeln!(out, "reached {name} in {steps} steps")?);
        }
        (Verdict::Violated, Expectation::Sometimes) => {
            writeln!(out, "never {name}\n      {evidence}")?;
        }
        (Verdict::Holds, _) => writeln!(out, "holds {name}\n      {evidence}")?,
        (Verdict::NotChecked(_), _) => writeln!(out, "not checked {name}\n      {evidence}")?,
        (Verdict::Violated, _) => writeln!(out, "a run that violates {title}:")?,
    }
    match (explanation.run(), &result.run) {
        (Some(found), _) => Ok(printed
            .lines(name, found)
            .iter()
            .try_for_each(|line| writeln!(out, "      {line}"))?),
        (None, Some(run)) => print_steps(&run.steps, run.loop_start, out),
        (None, None) => Ok(()),
    }
}

/// Prints the links of a counterexample, without and with its story.
fn print_links(found: &Scenario, out: &mut impl Write) -> Result<(), CliError> {
    let found = catalog::validate(found.clone()).map_err(invalid)?;
    let hash = comparison::trace_hash(&simulate(&found, Snapshots::Few, &Progress::hidden())?);
    let base = catalog::sandboxes::bare_base(&found);
    let bare = Scenario { base, story: Story::default(), ..found.to_scenario() };
    let bare = catalog::validate(bare).map_err(invalid)?;
    for (label, scenario) in [("link", &bare), ("with its story", &found)] {
        match link::encode(scenario, Some(hash), PROTOCOLS) {
            Ok(link) => writeln!(out, "{label} {link}")?,
            // The verdict matters more than its link.
            Err(error) => writeln!(out, "no link: {error}")?,
        }
    }
    Ok(())
}
