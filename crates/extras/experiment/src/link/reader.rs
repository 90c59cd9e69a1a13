//! Reads an experiment's link. The scenario's own reader gets the pairs that are not the
//! experiment's; its errors are moved back to their place in the whole link.

use splitbrain_base::localized;
use splitbrain_presentation::measures::{DEADLINE_MS_DEFAULT, Measure, Unit};
use splitbrain_presentation::notes::unsent::{DropsAndCrash, drops_and_crashes};
use splitbrain_scenario::link::error::{LinkError, LinkErrorKind};
use splitbrain_scenario::link::repair::is_of_links;
use splitbrain_scenario::link::syntax::{NONE, SourceSpan, print_request};
use splitbrain_scenario::link::{self, Decoded, PAYLOAD_BYTES_MAX, checksum, compressed};
use splitbrain_scenario::registry::{self, ProtocolInfo};
use splitbrain_scenario::scenario::{ENGINE_EPOCH, Scenario};
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::time::Time;

use super::{DEADLINE, KEYS, is_experiment, is_own_pair, payload, values, with_pairs};
use crate::chaos::Chaos;
use crate::error::ExperimentError;
use crate::experiment::{Experiment, RUNS_DEFAULT, Vary};
use crate::notes::forces_timeout;
use crate::protocols::Protocols;
use crate::regions::{self, Regions};
use crate::roles;
use crate::tied::{self, ELECTION, SPREAD, SPREAD_PAIR};
use crate::valid::{ValidExperiment, measures_of};

/// The least duration of runs that wait for something, unless the link has `until`. A scenario's
/// own duration is only just enough for its one run.
pub const UNTIL_DEFAULT: Time = Time::from_ms(10_000);

/// Reads the link in a text. One without the experiment's keys gets their defaults.
pub fn read(text: &str, protocols: &dyn Protocols) -> Result<ValidExperiment, ExperimentError> {
    let payload = payload(text);
    let pairs = Pairs::split(&payload, protocols.infos())?;
    let vary = pairs.parsed("vary", values::parse_vary)?.unwrap_or_default();
    let Decoded { scenario, provenance } = pairs.scenario(&vary, protocols.infos())?;

    let measure = pairs.parsed("measure", values::parse_measure)?;
    let (chaos, at_leader) = pairs.parsed("chaos", values::parse_aimed_chaos)?.unwrap_or_default();
    // A shared experiment keeps its meaning.
    let is_shared = checksum::sealed_link(&payload).is_some_and(is_experiment);
    if !is_shared {
        check_repeatable(&scenario, protocols.infos())?;
    }
    let sets_election = pairs.value(ELECTION).is_some() || vary.iter().any(|it| it.key == ELECTION);
    let ties_spread = match pairs.value(SPREAD) {
        Some(_) => pairs.own.iter().any(|pair| pair.text == SPREAD_PAIR),
        None => !is_shared && sets_election && tied::has_usual_spread(&scenario, protocols.infos()),
    };

    let experiment = Experiment {
        ties_spread,
        aimed: pairs.aimed()?,
        at_leader,
        deadline_ms: pairs.parsed(DEADLINE, values::parse_deadline)?.unwrap_or(DEADLINE_MS_DEFAULT),
        regions: pairs.parsed(regions::KEY, Regions::parse)?.flatten(),
        keeps_majority: is_shared,
        runs: pairs.parsed("runs", values::parse_runs)?.unwrap_or(RUNS_DEFAULT),
        vary,
        load: pairs.parsed("load", values::parse_load)?.flatten(),
        chaos,
        goal: pairs.parsed("goal", values::parse_goal)?.flatten(),
        ..Experiment::new(scenario.to_scenario(), measure.unwrap_or(Measure::Broken))
    };
    let experiment = experiment.written_like(&scenario, protocols.infos());

    let given = Given {
        measure: measure.is_some(),
        until: pairs.value("until").is_some(),
        requests: is_shared || pairs.value("q").is_some(),
        keys: is_shared || pairs.value(tied::KEYS).is_some(),
    };
    let valid = completed(experiment, given, protocols);
    let valid = valid.map_err(|error| match error.key.and_then(|key| pairs.value(key)) {
        Some(value) => error.at(value),
        None => error,
    })?;

    let same = valid.epoch()..=ENGINE_EPOCH;
    Ok(match provenance.map(|made| made.epoch).filter(|epoch| !same.contains(epoch)) {
        Some(epoch) => valid.with_note(localized!(
            "The link was made with engine {epoch}, and this is {ENGINE_EPOCH}: \
                 results may differ",
            "链接由引擎 {epoch} 生成，当前引擎为 {ENGINE_EPOCH}，结果可能不同"
        )),
        None => valid,
    })
}

/// Reads the link of a single run: its scenario, and apart from it the faults that name roles.
pub fn scenario_and_aims(
    text: &str,
    infos: &[ProtocolInfo],
) -> Result<(Scenario, Vec<TimedFault>), ExperimentError> {
    let payload = payload(text);
    let pairs = Pairs::split(&payload, infos)?;
    Ok((pairs.scenario(&[], infos)?.scenario.to_scenario(), pairs.aimed()?))
}

/// Checks an experiment after choosing its measure and its duration, unless it has them. A plain
/// protocol loses the timeout that scripts its first election.
pub fn with_defaults(
    experiment: Experiment,
    has_measure: bool,
    has_until: bool,
    protocols: &dyn Protocols,
) -> Result<ValidExperiment, ExperimentError> {
    check_repeatable(&experiment.scenario, protocols.infos())?;
    let given = Given { measure: has_measure, until: has_until, requests: false, keys: true };
    completed(experiment, given, protocols)
}

/// Refuses a crash before sending, as in a text: with other seeds, its faults are another crash.
fn check_repeatable(scenario: &Scenario, infos: &[ProtocolInfo]) -> Result<(), ExperimentError> {
    // A story that drops messages as their sender crashes does not mean the instant of sending.
    let story = || Some(link::decode(scenario.base?, infos).ok()?.scenario);
    let is_of_story = |faults: &[TimedFault]| {
        story().is_some_and(|story| faults.iter().all(|it| story.faults.contains(it)))
    };
    let mut crashes = drops_and_crashes(&scenario.faults).into_iter();
    match crashes.find(|it| !is_of_story(&scenario.faults[it.positions.clone()])) {
        Some(DropsAndCrash { at, .. }) => Err(ExperimentError::of(
            "f",
            localized!(
                "an experiment can’t repeat the crash before sending at {at} ms, because it acts \
                 on the messages of one run; make it a plain crash instead",
                "实验无法重复 {at} ms 的发送前崩溃，因为它作用于某一次运行中的消息；请改为普通的崩溃"
            ),
        )),
        None => Ok(()),
    }
}

/// What needs no default.
struct Given {
    measure: bool,
    until: bool,
    requests: bool,
    keys: bool,
}

fn completed(
    mut experiment: Experiment,
    given: Given,
    protocols: &dyn Protocols,
) -> Result<ValidExperiment, ExperimentError> {
    let needs_time = |experiment: &Experiment| waits(experiment) || experiment.has_aims();
    let lengthen = |experiment: &mut Experiment| {
        if !given.until && needs_time(experiment) {
            experiment.scenario.until = experiment.scenario.until.max(UNTIL_DEFAULT);
        }
    };

    if !given.measure {
        // Every scenario has this measure, so the check can tell which others it has.
        experiment.measure = Measure::Broken;
        lengthen(&mut experiment);
        let valid = ValidExperiment::new(experiment.clone(), protocols)?;
        let of_goal = experiment.goal.iter().flat_map(|goal| goal.measures());
        let hits_leader = experiment.aimed.iter().any(|it| roles::print(it).ends_with('L'));
        let implied = [
            (experiment.deadline_ms != DEADLINE_MS_DEFAULT).then_some(Measure::Available),
            hits_leader.then_some(Measure::Failover),
            hits_leader.then_some(Measure::Reelection),
            experiment.load.map(|_| Measure::Latency),
        ];
        let mut wanted =
            of_goal.chain(implied.into_iter().flatten()).chain(valid.measures().iter().copied());
        experiment.measure =
            wanted.find(|it| valid.measures().contains(it)).unwrap_or(Measure::Broken);
    }
    lengthen(&mut experiment);

    if !given.keys {
        tied::add_keys(&mut experiment, protocols.infos());
    }
    let info = registry::find(protocols.infos(), experiment.scenario.protocol);
    // The plain scenario's own duration is too short for an election that nobody forces.
    if let Some(plain) = info.map(|info| (info.plain)())
        && !given.requests
        && experiment.scenario.base.is_none()
        && (needs_time(&experiment) || experiment.scenario.until > plain.until)
    {
        experiment
            .scenario
            .requests
            .retain(|it| !forces_timeout(it) || !plain.requests.contains(it));
    }

    ValidExperiment::new(experiment, protocols)
}

/// Whether the results would suffer from runs that end early.
fn waits(experiment: &Experiment) -> bool {
    experiment.load.is_some()
        || experiment.chaos.iter().any(|item| !matches!(item, Chaos::Shift { .. }))
        || measures_of(experiment).any(|it| {
            it.unit() == Unit::Micros
                || matches!(it, Measure::Answered | Measure::Available | Measure::Elections)
        })
}

/// A payload in pieces, without its seal.
struct Pairs<'a> {
    /// The scenario's id, or a whole packed link.
    head: &'a str,
    own: Vec<SourceSpan<'a>>,
    others: Vec<SourceSpan<'a>>,
}

impl<'a> Pairs<'a> {
    fn split(payload: &'a str, infos: &[ProtocolInfo]) -> Result<Pairs<'a>, ExperimentError> {
        // Experiment keys may have been added to a link that was shared with its seal.
        let added = checksum::sealed_link(payload).map(|sealed| &payload[sealed.len()..]);
        let added = added.and_then(|added| added.strip_prefix('&'));
        let is_sealed = checksum::unseal(payload).is_ok_and(|pairs| pairs.is_some())
            || added.is_some_and(|added| added.split('&').all(is_own_pair));
        let is_damaged = payload.len() > PAYLOAD_BYTES_MAX
            || !payload.chars().all(is_of_links) && !compressed::is_packed(payload)
            || !is_sealed && checksum::unseal(payload).is_err();
        if is_damaged {
            // The scenario's reader finds these errors before it looks at any key.
            link::decode(payload, infos)?;
        }

        let ends: &[char] = if compressed::is_packed(payload) { &['?', '&'] } else { &['?'] };
        let head = payload.split(ends).next().unwrap_or_default();
        let query =
            payload.get(head.len() + 1..).map(|text| SourceSpan { text, at: head.len() + 1 });

        let pairs = query.into_iter().flat_map(|query| query.split('&')).skip(is_sealed.into());
        let (own, others): (Vec<_>, Vec<_>) = pairs.partition(|pair| is_own_pair(pair.text));
        for (index, pair) in own.iter().enumerate() {
            let (key, value) = pair.text.split_once('=').unwrap_or((pair.text, ""));
            let kind = if value.is_empty() {
                LinkErrorKind::NoValue
            } else if own[..index]
                .iter()
                .chain(&others)
                .any(|other| value_of(*other, key).is_some())
            {
                LinkErrorKind::RepeatedKey
            } else {
                continue;
            };
            return Err(LinkError::new(kind, Some(pair.at + 1), key.to_string()).into());
        }

        Ok(Pairs { head, own, others })
    }

    fn value(&self, key: &str) -> Option<SourceSpan<'a>> {
        self.own.iter().chain(&self.others).find_map(|pair| value_of(*pair, key))
    }

    fn parsed<T>(
        &self,
        key: &str,
        parse: fn(SourceSpan) -> Result<T, ExperimentError>,
    ) -> Result<Option<T>, ExperimentError> {
        self.value(key).map(parse).transpose()
    }

    fn aimed(&self) -> Result<Vec<TimedFault>, ExperimentError> {
        let items = self.value("f").into_iter().flat_map(|list| list.split('.'));
        let aimed = items.filter(|item| roles::is_aimed(item.text)).map(roles::parse);
        let mut aimed = aimed.collect::<Result<Vec<_>, _>>()?;
        aimed.sort_by_key(|timed| timed.at);
        Ok(aimed)
    }

    /// The pairs for the scenario's own reader, which knows no roles, in pieces with their places.
    fn pieces(&self) -> Vec<SourceSpan<'a>> {
        let mut pieces = Vec::new();
        for pair in &self.others {
            pieces.push(SourceSpan { text: "&", at: pair.at - 1 });
            let Some(list) = value_of(*pair, "f") else {
                pieces.push(*pair);
                continue;
            };
            let mut kept = list.split('.').filter(|item| !roles::is_aimed(item.text));
            pieces.extend([
                pair.slice(0, "f=".len()),
                kept.next().unwrap_or(SourceSpan { text: NONE, ..list }),
            ]);
            pieces.extend(kept.flat_map(|item| [SourceSpan { text: ".", at: item.at - 1 }, item]));
        }
        pieces
    }

    fn scenario(&self, vary: &[Vary], infos: &[ProtocolInfo]) -> Result<Decoded, ExperimentError> {
        let query: String = self.pieces().iter().map(|piece| piece.text).collect();
        if compressed::is_packed(self.head) {
            let Decoded { scenario, provenance } = link::decode(self.head, infos)?;
            let pairs = query.strip_prefix('&').unwrap_or_default();
            let changed = link::decode(&with_pairs(&scenario, pairs, infos)?, infos);
            let changed = changed.map_err(|error| LinkError { position: None, ..error })?;
            return Ok(Decoded { provenance, ..changed });
        }
        let decode = |added: &[String]| {
            let query = (query.clone() + &added.concat()).replacen('&', "?", 1);
            link::decode(&format!("{}{query}", self.head), infos)
        };
        decode(&[]).or_else(|error| {
            // `f=0c6&vary=n-5-7` names a node that the default `n` lacks, but all settings have.
            let open = vary.iter().filter(|vary| self.value(&vary.key).is_none());
            let firsts: Vec<String> =
                open.map(|it| format!("&{}={}", it.key, it.values[0])).collect();
            let requests = Vec::from_iter(self.unscripted(infos));
            let mut attempts = firsts.chunks(1).chain([&firsts[..], &requests]);
            attempts.find_map(|added| decode(added).ok()).ok_or_else(|| self.located(error))
        })
    }

    /// The pair with the sample requests that an experiment keeps. With other `clients`, those that
    /// it drops anyway go to the wrong nodes.
    fn unscripted(&self, infos: &[ProtocolInfo]) -> Option<String> {
        if self.own.is_empty() {
            return None;
        }
        let info = registry::find(infos, self.head)?;
        let has_load = self.value("load").is_some_and(|load| load.text != NONE);
        let samples = (info.plain)().requests;
        let kept: Vec<String> =
            samples.iter().filter(|it| !forces_timeout(it)).map(print_request).collect();
        info.has_clients
            .then(|| format!("&q={}", if has_load { NONE.into() } else { kept.join(".") }))
    }

    /// Moves an error from the link without the experiment's pairs to the whole one.
    fn located(&self, mut error: LinkError) -> ExperimentError {
        if let LinkErrorKind::UnknownKey { known } = &mut error.kind {
            known.extend(KEYS);
        }
        if let Some(position) = error.position {
            let mut start = self.head.len();
            for piece in self.pieces() {
                // An error at the end of a piece belongs to it, not to the separator.
                if position > start && !["&", "."].contains(&piece.text) {
                    error.position = Some(position - start + piece.at);
                }
                start += piece.text.len();
            }
        }
        error.into()
    }
}

fn value_of<'a>(pair: SourceSpan<'a>, key: &str) -> Option<SourceSpan<'a>> {
    pair.split_once('=').filter(|(found, _)| found.text == key).map(|(_, value)| value)
}
