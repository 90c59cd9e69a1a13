//! What a reader of the results should know about how the experiment was set up.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::measures::Measure;
use splitbrain_scenario::comparison::Part;
use splitbrain_sim::fault::Fault;

use crate::chaos::{Chaos, Outage, heal_time};
use crate::experiment::Experiment;
use crate::setting::Grid;
use crate::template::Template;
use crate::vary::{self, Variable};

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
pub(crate) fn of_chaos(experiment: &Experiment) -> Vec<LocalizedText> {
    let Experiment { scenario, chaos, measure, .. } = experiment;
    let has = |kind: Outage| chaos.iter().any(|item| item.key() == kind.key());
    let is_cut = |fault: &Fault| {
        matches!(fault, Fault::Partition { .. } | Fault::Cut { .. } | Fault::CutOneWay { .. })
    };
    let cuts = [
        has(Outage::Cut),
        has(Outage::Partition),
        scenario.faults.iter().any(|it| is_cut(&it.fault)),
    ];
    let shifts = chaos.iter().any(|item| matches!(item, Chaos::Shift { .. }));
    let never_ends = Outage::ALL.into_iter().any(has) && heal_time(chaos).is_none();
    let notes = [
        (
            cuts.into_iter().filter(|cuts| *cuts).count() > 1,
            "Links are cut for more than one reason, and healing one cut can end another early",
            "链路会因多种原因被切断，恢复其中一种可能提前结束另一种",
        ),
        (
            shifts && scenario.faults.is_empty(),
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

/// What the Markov model predicts for the share of runs that lose data, if the model applies.
pub(crate) fn of_durability(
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
    let (mut en, mut zh) = (Vec::new(), Vec::new());
    for (setting, template) in grid.settings.iter().zip(templates) {
        let (stripe, until_ms) = (template.redundancy?, scenario.until.us() as f64 / 1e3);
        let percent = three_digits(100.0 * stripe.loss_within(life_ms, repair_ms, until_ms));
        let seconds = three_digits(stripe.mean_time_to_loss(life_ms, repair_ms) / 1e3);
        let label = match grid.settings.len() {
            1 => String::new(),
            _ => format!("{}: ", setting.label),
        };
        en.push(format!("{label}{percent}% (MTTDL {seconds} s)"));
        zh.push(format!("{label}{percent}%（MTTDL {seconds} 秒）"));
    }
    let (en, zh) = (en.join("; "), zh.join("；"));
    Some(localized!(
        "Data loss in the Markov model, where disks fail independently and a replacement is \
             rebuilt at once: {en}",
        "马尔可夫模型（磁盘故障相互独立，换盘后立即完成重建）预测的数据丢失率：{zh}"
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
