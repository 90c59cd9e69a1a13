//! What a reader of the results should know about how the experiment was set up.

use std::borrow::Borrow;
use std::collections::BTreeSet;

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_base::prose::joined;
use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_presentation::measures::Measure;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::text::scripted;
use splitbrain_presentation::verdict::caveats::beyond_tolerance;
use splitbrain_scenario::comparison::Part;
use splitbrain_scenario::registry;
use splitbrain_scenario::scenario::TimedRequest;
use splitbrain_sim::fault::{Fault, twinned_nodes};
use splitbrain_sim::params::Params;
use splitbrain_sim::protocol::Protocol;
use splitbrain_sim::scheduler::{Simulation, SimulationConfig};

use crate::chaos::{Chaos, Outage, heal_time};
use crate::experiment::Experiment;
use crate::load::Load;
use crate::protocols::Protocols;
use crate::setting::Grid;
use crate::template::Template;
use crate::tied;
use crate::vary::{self, Variable};

/// The most items of a list that a note names.
const LISTED_MAX: usize = 8;

/// The notes on the load, the faults and the parameters.
pub(crate) fn of_settings(
    experiment: &Experiment,
    grid: &Grid,
    templates: &[Template],
    protocols: &dyn Protocols,
) -> Vec<LocalizedText> {
    let mut notes = Vec::from_iter(templates.iter().find_map(Template::load_note));
    notes.extend(of_chaos(experiment));
    notes.extend(of_requests(experiment));
    notes.extend(of_scenario(experiment, grid, templates, protocols));
    notes.extend(of_params(grid, templates, protocols));
    notes.extend(of_durability(experiment, grid, templates));
    notes.extend(tied::keys_note(experiment, protocols.infos()));
    notes
}

/// What the scenario brings into every run: its own requests and faults, and its regions.
fn of_scenario(
    experiment: &Experiment,
    grid: &Grid,
    templates: &[Template],
    protocols: &dyn Protocols,
) -> Vec<LocalizedText> {
    let mut lists: [Vec<(&str, LocalizedText)>; 4] = Default::default();
    for (setting, Template { scenario, .. }) in grid.settings.iter().zip(templates) {
        let Ok(cluster) = protocols.make(scenario).map(|protocol| protocol.cluster()) else {
            continue;
        };
        let cluster = experiment.named_cluster(cluster);
        let texts = [
            enumerated(&scenario.requests, |request| scripted::request(&cluster, request)),
            enumerated(&scenario.faults, |fault| scripted::fault(&cluster, fault)),
            scripted::late_inputs(&cluster, scenario).unwrap_or_default(),
            LocalizedText::same(experiment.regions.map_or_default(|it| it.members(&cluster))),
        ];
        lists.iter_mut().zip(texts).for_each(|(list, text)| list.push((&setting.label, text)));
    }

    let [requests, faults, late, regions] = lists.map(|list| first_of_settings(&list));
    let ms = experiment.regions.map_or(0, |it| it.latency_ms);

    let notes = [
        requests.map(|list| {
            localized!(
                "Every run has the scenario's own requests: {}",
                "每次运行都带有场景自带的请求：{}",
                list
            )
        }),
        faults.map(|list| {
            localized!(
                "Every run has the scenario's own faults: {}",
                "每次运行都带有场景自带的故障：{}",
                list
            )
        }),
        late.map(|late| localized!("But {}", "但{}", late)),
        regions.map(|list| {
            localized!(
                "Messages take {ms} ms between these regions: {}",
                "消息在这些区域之间需要 {ms} 毫秒：{}",
                list
            )
        }),
    ];
    notes.into_iter().flatten().collect()
}

fn enumerated<T>(items: &[T], describe: impl Fn(&T) -> LocalizedText) -> LocalizedText {
    let mut texts: Vec<LocalizedText> = items.iter().take(LISTED_MAX).map(describe).collect();
    let more = items.len() - texts.len();
    texts.extend((more > 0).then(|| localized!("and {more} more", "另有 {more} 个")));
    texts
        .into_iter()
        .reduce(|all, one| localized!("{}; {}", "{}；{}", all, one))
        .unwrap_or_default()
}

/// The first text that is not empty, with its setting if other settings have another.
fn first_of_settings(texts: &[(&str, LocalizedText)]) -> Option<LocalizedText> {
    let (label, first) = texts.iter().find(|(_, text)| !text.is_empty())?;
    Some(if texts.iter().all(|(_, text)| text == first) {
        first.clone()
    } else {
        localized!(
            "{} (for {label}; other settings differ)",
            "{}（以 {label} 为例，其他配置有所不同）",
            first
        )
    })
}

/// What does not apply to some side of a comparison.
pub(crate) fn of_sides(
    grid: &Grid,
    parts: &[Part],
    variables: &[Vec<Variable>],
) -> Vec<LocalizedText> {
    let mut notes = Vec::new();
    for ((side, Part { mapping, .. }), variables) in grid.sides.iter().zip(parts).zip(variables) {
        let (faults, requests) = (mapping.faults_left_out.len(), mapping.requests_left_out.len());
        if faults + requests > 0 {
            notes.push(localized!(
                "{side} leaves out what doesn't apply to it (faults: {faults}, \
                     requests: {requests})",
                "{side} 略去了不适用的部分（故障 {faults} 个，请求 {requests} 个）"
            ));
        }
        for key in grid.axes.iter().map(|axis| &axis.key) {
            if vary::find(variables, key) == Ok(None) {
                notes.push(localized!(
                    "{side} has no parameter \"{key}\", so its runs are the same for all values",
                    "{side} 没有参数“{key}”，因此各取值下的运行相同"
                ));
            }
        }
    }
    notes
}

/// Where random faults may not do what one expects.
fn of_chaos(experiment: &Experiment) -> Vec<LocalizedText> {
    let Experiment { scenario, chaos, measure, .. } = experiment;
    let has = |kind: Outage| chaos.iter().any(|item| item.key() == kind.key());

    let is_cut = |fault: &Fault| {
        matches!(fault, Fault::Partition { .. } | Fault::Cut { .. } | Fault::CutOneWay { .. })
    };
    let cuts = [
        has(Outage::Cut),
        has(Outage::Partition),
        scenario.faults.iter().chain(&experiment.aimed).any(|it| is_cut(&it.fault)),
    ];

    let shifts = chaos.iter().any(|item| matches!(item, Chaos::Shift { .. }));
    let never_ends = Outage::ALL.into_iter().any(has) && heal_time(chaos).is_none();
    let is_of_leader =
        matches!(measure, Measure::Failover | Measure::Reelection | Measure::Leaderless);
    let has_twin = scenario.faults.iter().any(|it| matches!(it.fault, Fault::Twin { .. }));

    let notes = [
        (
            is_of_leader && !scenario.faults.is_empty() && !experiment.has_aims(),
            "The faults name nodes by number, which need not be the leader; aim them at \
             whichever node leads",
            "故障按编号指定节点，它未必是领导者；请改为针对当时的领导者",
        ),
        (
            is_of_leader && !experiment.aimed.is_empty() && !shifts,
            "A fault at a fixed time may always come at the same point between two heartbeats; \
             shift it at random by up to one interval",
            "固定时刻的故障可能总落在两次心跳之间的同一位置；请将它随机推迟至多一个心跳间隔",
        ),
        (
            has_twin && experiment.vary.iter().any(|vary| vary.key == "n"),
            "A twin's side does not grow with n: every added node talks to the original",
            "孪生节点一侧不会随 n 增大：新增的节点都与原节点通信",
        ),
        (
            cuts.into_iter().filter(|cuts| *cuts).count() > 1,
            "Links are cut for more than one reason, and healing one cut can end another early",
            "链路会因多种原因被切断，恢复其中一种可能提前结束另一种",
        ),
        (
            shifts && scenario.faults.is_empty() && experiment.aimed.is_empty(),
            "\"shift\" has no effect, because the scenario has no faults of its own",
            "场景本身没有故障，因此“shift”不起作用",
        ),
        (
            never_ends && *measure == Measure::Recovery,
            "Random faults continue until the run ends, so many runs have no time to recover; add \
             \"heal\" to \"chaos\"",
            "随机故障一直持续到运行结束，许多运行来不及恢复；请在“chaos”中加入“heal”",
        ),
    ];

    let notes = notes.into_iter().filter(|(applies, ..)| *applies);
    notes.map(|(_, en, zh)| LocalizedText::new(en, zh)).collect()
}

/// Whether a request makes a server time out, which starts an election.
pub fn forces_timeout(request: &TimedRequest) -> bool {
    request.word.as_str() == "timeout"
}

/// Where the requests decide what is measured.
fn of_requests(experiment: &Experiment) -> Vec<LocalizedText> {
    let Experiment { scenario, load, measure, .. } = experiment;
    let mut notes = Vec::new();
    if let Some(TimedRequest { at, .. }) = scenario.requests.iter().find(|it| forces_timeout(it)) {
        notes.push(localized!(
            "Every run has a scripted timeout at {at} ms, which doesn't wait for a timer",
            "每次运行都带有脚本安排在 {at} 毫秒的超时，它不等待定时器"
        ));
    }
    if *measure == Measure::Failover
        && let Some(Load { every_ms, writes_percent }) = load
    {
        notes.push(localized!(
            "The resolution is the time between writes: a request comes every {every_ms} ms, and \
             {writes_percent}% are writes",
            "分辨率为写请求的间隔：每 {every_ms} 毫秒一个请求，其中 {writes_percent}% 是写请求"
        ));
    }
    notes
}

/// The parameters that have no effect with the values of the others.
pub(crate) fn unused(protocol: &DynProtocol, params: &Params) -> Vec<&'static str> {
    let cluster = protocol.cluster();
    let keys = cluster.params.iter().map(|text| text.spec.key);
    keys.filter(|key| cluster.mode_without(key, params).is_some()).collect()
}

fn no_effect(key: &str) -> LocalizedText {
    localized!(
        "\"{key}\" has no effect with these values of the other parameters",
        "其他参数取这些值时，“{key}”不起作用"
    )
}

/// Parameters that are set or varied in vain, and the sizes that a Byzantine protocol derives.
fn of_params(grid: &Grid, templates: &[Template], protocols: &dyn Protocols) -> Vec<LocalizedText> {
    let settings = || grid.settings.iter().zip(templates);
    let changed = templates.iter().flat_map(|it| {
        let keys = it.scenario.params.changed().map(|(key, _)| key);
        keys.filter(|key| !it.ties_spread || *key != tied::SPREAD)
    });

    let mut notes = Vec::new();
    for key in BTreeSet::from_iter(changed) {
        let affected = settings().filter(|(_, template)| template.unused.contains(&key));
        let labels: Vec<&str> = affected.map(|(setting, _)| &*setting.label).collect();
        if labels.len() == grid.settings.len() {
            notes.push(no_effect(key));
        } else if !labels.is_empty() {
            let labels = listed(&labels);
            notes.push(localized!(
                "\"{key}\" has no effect in: {labels}",
                "“{key}”在这些配置中不起作用：{labels}"
            ));
        }
    }
    notes.extend(of_suspicion(templates));

    let setup =
        |it: &Template| registry::setup_of(protocols.make(&it.scenario).ok()?, &it.scenario).ok();
    let sizes = settings().filter_map(|(setting, template)| {
        let setup =
            Some(template).filter(|it| it.why_not(Measure::Excess).is_none()).and_then(setup)?;
        let f = setup.protocol.measure_view().byzantine_max()?;
        let quorum = setup.protocol.quorums(Simulation::new(&setup).world()).pop()?;
        Some(format!("{}/{}, f = {f} ({})", quorum.size, quorum.voters.len(), setting.label))
    });
    let sizes = listed(&sizes.collect::<Vec<_>>());
    notes
        .extend((!sizes.is_empty()).then(|| localized!("Quorum size: {sizes}", "Quorum：{sizes}")));

    notes.extend(templates.first().and_then(setup).and_then(|setup| of_twins(&setup)));
    notes
}

/// Where SWIM's timeouts differ from memberlist's, which expects `suspicion` − 2 confirmations.
fn of_suspicion(templates: &[Template]) -> Option<LocalizedText> {
    let differs = |template: &Template| {
        let changes = |key| template.scenario.params.changed().any(|(changed, _)| changed == key);
        changes("suspicion") && !changes("lifeguard")
    };
    templates.iter().any(differs).then(|| localized!(
        "With Lifeguard, a suspicion shrinks to its shortest time after two confirmations. Unlike \
         in memberlist, that is so for any value of \"suspicion\"",
        "启用 Lifeguard 时，怀疑在得到两次确认后才缩短到最短时间。与 memberlist 不同，\
         “suspicion”取任何值时都是如此"
    ))
}

/// The first few items of a list.
pub(crate) fn listed(items: &[impl Borrow<str>]) -> String {
    items[..items.len().min(LISTED_MAX)].join("; ")
        + if items.len() > LISTED_MAX { "; …" } else { "" }
}

fn of_twins(setup: &SimulationConfig<DynProtocol>) -> Option<LocalizedText> {
    let first = setup.protocol.nodes();
    let names_twin = |fault: &Fault| match fault {
        Fault::Twin { side, .. } => side.iter().any(|id| id.0 >= first),
        _ => false,
    };
    let are_apart = twinned_nodes(&setup.faults, first.into()).len() > 1
        && setup.faults.iter().filter(|it| names_twin(&it.fault)).count() < 2;
    are_apart.then(|| {
        localized!(
            "The twins don't talk to each other unless each has the other's number on its side; \
             their numbers start at {first}",
            "除非各自一侧包含对方的编号，否则孪生节点之间不通信；它们的编号从 {first} 开始"
        )
    })
}

/// What decides the result of a single run without showing in its events.
pub fn of_run(setup: &SimulationConfig<DynProtocol>) -> Vec<LocalizedText> {
    of_twins(setup).into_iter().chain(beyond_tolerance(setup)).collect()
}

/// What the Markov model predicts for the share of runs that lose data, if the model applies.
fn of_durability(
    experiment: &Experiment,
    grid: &Grid,
    templates: &[Template],
) -> Option<LocalizedText> {
    let Experiment { scenario, chaos, measure, .. } = experiment;
    let [Chaos::Outages { kind: Outage::Wipe, up_ms, down_ms }] = chaos[..] else { return None };
    if *measure != Measure::Lost || !scenario.faults.is_empty() {
        return None;
    }

    let (life_ms, repair_ms) = (f64::from(up_ms), f64::from(down_ms));
    let mut losses = Vec::new();
    for (setting, template) in grid.settings.iter().zip(templates) {
        let (stripe, until_ms) = (template.redundancy?, scenario.until.us() as f64 / 1e3);
        let percent = three_digits(100.0 * stripe.loss_within(life_ms, repair_ms, until_ms));
        let seconds = three_digits(stripe.mean_time_to_loss(life_ms, repair_ms) / 1e3);
        let label = match grid.settings.len() {
            1 => String::new(),
            _ => format!("{}: ", setting.label),
        };
        losses.push(localized!(
            "{label}{percent}% (MTTDL {seconds} s)",
            "{label}{percent}%（MTTDL {seconds} 秒）"
        ));
    }

    let losses = joined(losses, StaticText::new("; ", "；"));
    Some(localized!(
        "Data loss in the Markov model, where disks fail independently and a replacement is \
             rebuilt at once: {}",
        "马尔可夫模型（磁盘故障相互独立，换盘后立即完成重建）预测的数据丢失率：{}",
        losses
    ))
}

/// A positive number with at least three significant digits.
fn three_digits(number: f64) -> String {
    if !(1e-3..1e6).contains(&number) {
        return format!("{number:.2e}");
    }
    let decimals = (2.0 - libm::log10(number).floor()).max(0.0) as usize;
    format!("{number:.decimals$}")
}
