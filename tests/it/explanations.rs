//! A run tells its refusals, and names only causes without which it would have gone otherwise.

use std::collections::BTreeSet;
use std::fs;

use splitbrain::catalog;
use splitbrain::scenario::scenario::Scenario;
use splitbrain::sim::fault::{Fault, TimedFault};
use splitbrain::sim::time::Time;
use splitbrain_base::lang::Lang;
use splitbrain_draw::symbols::CROSS;
use splitbrain_narration::ViolationStory;
use splitbrain_narration::blame::suspects;
use splitbrain_narration::highlights::Highlights;
use splitbrain_narration::highlights::refusals::refusal_of;
use splitbrain_presentation::refusal::Rule;
use splitbrain_render::run::Run;
use splitbrain_scenario_testkit::{generate, runs};
use splitbrain_steps::{Source, resolve};
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::snapshot::assert_snapshot;

use crate::cli::commands::printed;

const FOLDER: &str = "tests/explanations";

fn typed(name: &str) -> Scenario {
    let text = fs::read_to_string(format!("{FOLDER}/{name}.scenario")).unwrap();
    let resolved = resolve(Source { text: &text, script: None, keys: Default::default() });
    resolved.unwrap_or_else(|it| panic!("{name}: {:?}", it.error)).scenario.to_scenario()
}

fn run(scenario: &Scenario) -> Run {
    Run::new(runs::valid(scenario), runs::finished_sides(scenario)).unwrap()
}

/// The notes of a run in order, and then the explanation of its violation.
fn transcript(scenario: &Scenario, lang: Lang) -> String {
    let narration = run(scenario).told(0).narration;
    let mut text = String::new();
    for note in &narration.notes {
        text += &format!("{:>5}  {}\n", note.moment.time.us() / 1_000, note.text.get(lang));
    }
    if let Some(ViolationStory { headline, reason, .. }) = &narration.violation {
        text += format!("    ✗  {} {}", headline.get(lang), reason.get(lang)).trim_end();
        text.push('\n');
    }
    text
}

#[test]
fn a_refusal_has_a_row_in_the_timeline() {
    let svg = printed(&["render", &format!("{FOLDER}/stale-candidate.scenario")], "");
    assert!(svg.contains("S2 denies S3 its vote") && svg.contains("restriction)"));
}

#[test]
fn a_lost_broadcast_names_only_its_own_receivers() {
    let text = "scenario pbft\nC1: write x = 1\ndrop every Prepare from S2 to S1 S3\n\
                drop every Prepare from S3 to S1 S4";
    let resolved = resolve(Source { text, script: None, keys: Default::default() });
    let mut scenario = resolved.ok().unwrap().scenario.to_scenario();
    scenario.faults.truncate(4);
    scenario.faults.sort_by_key(|timed| match timed.fault {
        Fault::Drop { message } => (message.from, message.to),
        _ => unreachable!(),
    });
    // S2's second loss comes after S3's loss to S4, and before its loss to S1.
    scenario.faults[1..].rotate_right(1);
    for timed in &mut scenario.faults[1..] {
        timed.at = timed.at + 1;
    }
    let notes = transcript(&scenario, Lang::En);
    assert!(notes.contains("S2’s Prepare to S1 and S3 is lost"), "{notes}");
    assert!(notes.contains("S3’s Prepare to S1 and S4 is lost"), "{notes}");
}

#[test]
fn the_axis_of_time_marks_a_violation() {
    for (link, crosses) in [("own.commitwait", 1), ("own.commitwait?waits=true", 0)] {
        let svg = printed(&["render", link, "--view", "spacetime"], "");
        assert_eq!(svg.matches(CROSS).count(), crosses, "{link}");
    }
}

#[test]
fn redlock_has_no_tokens() {
    let scenario = typed("held-write");
    assert!(!transcript(&scenario, Lang::En).contains("token"));
    assert!(!transcript(&scenario, Lang::Zh).contains("令牌"));
}

#[test]
fn the_lead_says_if_no_further_request_can_succeed() {
    for (link, is_unavailable) in [
        ("chain.sandbox?until=6000&f=200c5.210c3", true),
        ("chain.sandbox?until=6000&f=210c3", false),
        ("commit.sandbox?until=3000&f=200c0", true),
        ("commit.sandbox?until=3000&f=200c0.300r0", false),
        ("commit.sandbox?until=3000&f=200c2", true),
        ("raft.sandbox?until=3000&f=400c2", false),
    ] {
        let lead = run(&runs::open(link)).answer().expect(link).lead.text().en;
        assert_eq!(lead.contains("now asked"), is_unavailable, "{link}\n{lead}");
    }
}

#[test]
fn neither_of_two_sufficient_faults_is_blamed() {
    let told = |faults| transcript(&runs::open(&format!("backup?until=2000&f={faults}")), Lang::En);
    assert!(told("380c2").contains("ms after S1 crashed"));
    let both = told("380x2.381c2");
    assert!(both.contains("is the new primary") && !both.contains("ms after"), "{both}");
}

#[test]
fn simultaneous_crashes_are_one_step() {
    let violation = run(&runs::open("own.minisr")).told(0).narration.violation.unwrap();
    let faults = violation.steps.iter().filter(|step| step.is_fault);
    let faults: Vec<&str> = faults.map(|step| step.text.en.as_str()).collect();
    assert_eq!(faults, ["B2 and B3 crash."]);
}

mod thorough {
    use super::*;

    fn generated(seeds: u64) -> impl Iterator<Item = Scenario> {
        let built_in = catalog::PROTOCOLS.iter().filter(|info| info.id != "own");
        built_in.flat_map(move |info| {
            (0..seeds).map(move |seed| generate::scenario(seed, &generate::anything(info)))
        })
    }

    fn stories() -> impl Iterator<Item = Scenario> {
        catalog::entries().filter(|it| it.protocol != "own").map(|it| (it.make)())
    }

    fn with_rules_kept(story: Scenario) -> Scenario {
        let mut kept = story.clone();
        for rule in runs::info(story.protocol).specs.iter().filter(|spec| spec.is_rule) {
            runs::set(&mut kept, rule.key, rule.default);
        }
        catalog::validate(kept).map_or(story, |kept| kept.to_scenario())
    }

    /// Random runs seldom need a fault for their violation, but most stories do.
    fn stories_with_further_faults() -> impl Iterator<Item = Scenario> {
        stories().filter(|it| it.compared_with.is_empty()).zip(0..).filter_map(
            |(mut scenario, seed)| {
                let mut chance = Chance::new(seed);
                let nodes = catalog::open(&scenario).ok()?.cluster().nodes.len() as u16;
                for _ in 0..2 {
                    let at = Time(chance.between(1, scenario.until.us()));
                    scenario.faults.push(TimedFault { at, fault: chance.fault(nodes.max(2)) });
                }
                scenario.faults.sort_by_key(|fault| fault.at);
                Some(catalog::validate(scenario).ok()?.to_scenario())
            },
        )
    }

    fn without(scenario: &Scenario, is_blamed: impl Fn(&TimedFault) -> bool) -> Scenario {
        let mut scenario = scenario.clone();
        scenario.faults.retain(|it| !is_blamed(it));
        scenario
    }

    #[test]
    fn typed_questions_have_their_golden_notes() {
        let paths = fs::read_dir(FOLDER).unwrap().map(|entry| entry.unwrap().file_name());
        let names: BTreeSet<String> =
            paths.filter_map(|it| Some(it.to_str()?.strip_suffix(".scenario")?.into())).collect();
        for (lang, file) in [(Lang::En, "notes.en.txt"), (Lang::Zh, "notes.zh.txt")] {
            let all =
                names.iter().map(|name| format!("{name}\n{}", transcript(&typed(name), lang)));
            assert_snapshot(format!("{FOLDER}/{file}"), &all.collect::<Vec<_>>().join("\n"));
        }
    }

    #[test]
    fn every_protocol_tells_refusals_and_their_switches_remove_them() {
        let (mut protocols, mut wrong) = (BTreeSet::new(), Vec::new());
        for scenario in stories().chain(stories().map(with_rules_kept)).chain(generated(12)) {
            let player = runs::finished(&scenario);
            let highlights = Highlights::of(&*player);
            let notes = highlights.notes(0, None);
            let mut switches = BTreeSet::new();
            for highlight in highlights.all() {
                let Some(refusal) = refusal_of(highlight) else { continue };
                protocols.insert(scenario.protocol);
                let rule = refusal.rule.title(player.cluster());
                let note = notes.iter().find(|note| note.moment == highlight.moment());
                if !note
                    .is_some_and(|it| it.text.en.contains(rule.en) && it.text.zh.contains(rule.zh))
                {
                    wrong.push(format!("untold: {}", highlight.title.en));
                }
                if let Rule::Switch(switch) = refusal.rule
                    && switches.insert(switch.key)
                {
                    let mut off = scenario.clone();
                    runs::set(&mut off, switch.key, switch.off);
                    let other = runs::finished(&off);
                    let event = highlight.at.event;
                    if other.words().refusal(event).as_ref() == Some(refusal)
                        || other.trace_hash() == player.trace_hash()
                    {
                        wrong.push(format!("{}: {}", runs::link_of(&scenario), highlight.title.en));
                    }
                }
            }
        }
        assert!(wrong.is_empty(), "{wrong:#?}");
        assert_eq!(protocols.len(), catalog::PROTOCOLS.len() - 1, "{protocols:?}");
    }

    #[test]
    fn a_violation_needs_every_fault_and_rule_that_it_blames() {
        let (mut faults, mut rules) = (0, 0);
        for scenario in generated(40).chain(stories_with_further_faults()) {
            let player = runs::finished(&scenario);
            if player.violations(Lang::En).is_empty() {
                continue;
            }
            let Some(violation) = run(&scenario).told(0).narration.violation else { continue };
            let property = player.cluster().properties[violation.property].property.name;
            let holds = |other: &Scenario| !runs::violated(other).contains(&property);
            let link = runs::link_of(&scenario);
            for step in violation.steps.iter().filter(|step| step.is_fault) {
                let series = suspects(&*player, step.moment.applied - 1).pop().unwrap();
                let is_blamed = |it: &TimedFault| {
                    series.iter().any(|one| (one.at, &one.fault) == (it.at, &it.fault))
                };
                assert!(holds(&without(&scenario, is_blamed)), "{link}: {}", step.text.en);
                faults += 1;
            }
            for rule in player.cluster().rules_off(&scenario.params) {
                if violation.reason.en.contains(&format!("With “{}”", rule.title.en)) {
                    let mut kept = scenario.clone();
                    runs::set(&mut kept, rule.spec.key, rule.spec.default);
                    assert!(holds(&kept), "{link}: {}", violation.reason.en);
                    rules += 1;
                }
            }
        }
        assert!(faults >= 20 && rules >= 20, "only {faults} faults and {rules} rules are blamed");
    }

    #[test]
    fn a_takeover_needs_the_fault_from_which_it_is_dated() {
        let mut dated = 0;
        for (id, seed) in ["raft", "backup", "chain"]
            .into_iter()
            .flat_map(|id| (0..30).map(move |seed| (id, seed)))
        {
            let scenario = generate::scenario(seed, &generate::by_the_paper(runs::info(id), &[]));
            for takeover in run(&scenario).told(0).highlights.all() {
                let text = takeover.text().en;
                let Some((before, _)) = text.split_once(" ms after ") else { continue };
                let ms = before.rsplit(' ').next().unwrap().parse().unwrap();
                let is_blamed = |it: &TimedFault| {
                    (it.at + Time::from_ms(ms).us()).us().abs_diff(takeover.at.time.us()) <= 500
                };
                let other = runs::finished(&without(&scenario, is_blamed));
                let mut leaders = other.role_spans().iter().filter(|it| it.role.style.has_crown());
                assert!(
                    leaders.all(|it| it.from.time != takeover.at.time),
                    "{}: {text}",
                    runs::link_of(&scenario)
                );
                dated += 1;
            }
        }
        assert!(dated >= 10, "only {dated} takeovers are dated");
    }

    #[test]
    fn a_story_and_an_image_rest_before_the_aftermath() {
        for name in ["failover", "three-logs"] {
            let scenario = typed(name);
            let run = run(&scenario);
            assert!(run.rests_at().us() < scenario.until.us() / 2, "{name}: {}", run.rests_at());
            assert_eq!(run.told(0).schedule.end, run.rests_at(), "{name}");
        }
    }
}
