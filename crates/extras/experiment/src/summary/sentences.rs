//! The summary in words, in both languages.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_base::prose::joined;
use splitbrain_presentation::measures::{Measure, Unit};

use crate::numbers::{self, capitalized, count, counted};
use crate::statistics::{Comparison, Estimate, Statistic};
use crate::summary::{SettingSummary, Share, Summary};

/// With more settings than this, only the runner-up is compared with the best.
const COMPARED_MAX: usize = 5;

impl Summary {
    /// Sentences about the whole experiment: its result or its best setting, how that compares with
    /// the others, and the runs that did not finish or that violate a property.
    pub fn sentences(&self) -> Vec<LocalizedText> {
        if let [only] = &self.settings[..] {
            return only.sentences();
        }
        let mut sentences: Vec<LocalizedText> = self.best_sentence().into_iter().collect();
        sentences.extend(self.safety_sentence());
        let shown = if self.settings.len() <= COMPARED_MAX { COMPARED_MAX } else { 1 };
        let label = |setting: usize| LocalizedText::same(&self.settings[setting].label);
        for (other, comparison) in self.comparisons.iter().take(shown) {
            let compare = |best| comparison_sentence(&label(best), &label(*other), comparison);
            sentences.extend(self.best.map(compare));
        }
        let sum = |of: fn(&SettingSummary) -> Share| Share {
            hits: self.settings.iter().map(|setting| of(setting).hits).sum(),
            runs: self.settings.iter().map(|setting| setting.runs).sum(),
            first_seed: None,
        };
        sentences.extend(unfinished_sentence(sum(|it| it.unfinished), self.measure));
        let skipped = sum(|it| Share { hits: it.not_applicable(), ..it.broken });
        sentences.extend(not_applicable_sentence(skipped.hits, skipped.runs, self.measure));
        sentences.extend(self.undecided_sentence(sum(|it| it.undecided)));
        sentences.extend(cutoff_sentences(sum(|it| it.over_limit), sum(|it| it.script_errors)));
        sentences.extend(self.violations_sentence(sum(|it| it.broken)));
        sentences
    }

    fn best_sentence(&self) -> Option<LocalizedText> {
        let best = &self.settings[self.best?];
        let (estimate, subject) = (best.headline?, self.statistic.of(self.measure));
        let value = numbers::estimate_in_full(&estimate, self.measure.unit());
        let is_tied =
            |it: &&SettingSummary| it.headline.is_some_and(|it| it.value == estimate.value);
        let (tied, label) = (self.settings.iter().filter(is_tied).count(), &best.label);
        let best = if self.measure.is_higher_better() {
            StaticText::new("highest", "最高")
        } else {
            StaticText::new("lowest", "最低")
        };
        Some(match tied {
            1 => localized!(
                "{label} has the {0} {1}: {2}.",
                "{1}：{label} {0}，为 {2}。",
                best,
                subject,
                value
            ),
            _ => localized!(
                "{tied} settings tie for the {0} {1}. {label} has {2}.",
                "{1}：{tied} 组配置并列{0}，其中 {label} 为 {2}。",
                best,
                subject,
                value
            ),
        })
    }

    /// Keeps a setting with a violation from looking better than one without.
    fn safety_sentence(&self) -> Option<LocalizedText> {
        let Some(best) = self.best.map(|best| &self.settings[best]) else {
            self.settings.iter().find(|it| it.broken.hits > 0)?;
            let safe = &self.settings.iter().find(|it| it.is_safe_but_unranked())?.label;
            return Some(localized!(
                "The settings are not ranked: {safe} has no value, but unlike others it violates \
                 nothing.",
                "各组配置不作排名：{safe} 没有数值，但与其他配置不同，它没有违反任何性质。"
            ));
        };
        let safe = &self.settings.iter().find(|it| it.runs > 0 && it.broken.hits == 0)?.label;
        let label = &best.label;
        (best.broken.hits > 0).then(|| {
            localized!(
                "But {label} has runs with a violation, and {safe} has none.",
                "但 {label} 有违反性质的运行，而 {safe} 没有。"
            )
        })
    }

    /// For `broken` these are the runs without a value. If all are undecided, none was checked.
    fn undecided_sentence(&self, all: Share) -> Option<LocalizedText> {
        let is_news = self.measure != Measure::Broken && (1..all.runs).contains(&all.hits);
        let text = numbers::unfinished(all.hits, all.runs, Unit::Flag);
        is_news.then(|| localized!("{} for violations.", "{}是否违反性质。", text))
    }

    fn violations_sentence(&self, all: Share) -> Option<LocalizedText> {
        let mut affected = self.settings.iter().filter(|setting| setting.broken.hits > 0);
        let first = affected.next()?;
        let (label, seed) = (&first.label, first.broken.first_seed?);
        let (some, settings) = (affected.count() + 1, self.settings.len());
        let (hits, runs) = (count(all.hits), count(all.runs));
        Some(localized!(
            "{hits} of {runs} runs violated a property, in {some} of {settings} settings. The \
                 first is {label}, seed {seed}.",
            "{runs} 次运行中有 {hits} 次违反了性质，涉及 {settings} 组配置中的 {some} 组。\
                 第一次出现在 {label}，种子 {seed}。"
        ))
    }
}

impl SettingSummary {
    /// Sentences about this setting. The first has its main result. None of them names the setting.
    pub fn sentences(&self) -> Vec<LocalizedText> {
        if self.runs == 0 {
            return Vec::new();
        }
        let mut sentences = Vec::new();
        if self.measure != Measure::Broken {
            sentences.extend(self.result_sentence());
            sentences.extend(self.reported().filter_map(numbers::runs_needed_for).last());
            sentences.extend(self.nonzero_sentence());
            sentences.extend(self.baseline_sentence());
            sentences.extend(unfinished_sentence(self.unfinished, self.measure));
            sentences.extend(not_applicable_sentence(
                self.not_applicable(),
                self.runs,
                self.measure,
            ));
        }
        sentences.push(self.violations_sentence());
        sentences.extend(cutoff_sentences(self.over_limit, self.script_errors));
        sentences
    }

    /// The headline estimate, and the far tail unless that is the headline.
    fn reported(&self) -> impl Iterator<Item = &Estimate> {
        let is_tail = |it: &&Estimate| matches!(it.statistic, Statistic::Quantile(10 | 990));
        let tail = self.estimates.iter().find(is_tail).filter(|it| Some(**it) != self.headline);
        self.headline.iter().chain(tail)
    }

    fn result_sentence(&self) -> Option<LocalizedText> {
        if self.unfinished.hits >= self.unfinished.runs {
            return None;
        }
        let mut estimates = Vec::new();
        for estimate in self.reported() {
            let value = numbers::estimate_in_full(estimate, self.measure.unit());
            let statistic = &estimate.statistic;
            let title = LocalizedText::new(statistic.title(Lang::En), statistic.title(Lang::Zh));
            estimates.push(localized!("{} {}", "{} {}", title, value));
        }
        let (title, runs) = (self.measure.title(), counted(self.unfinished.runs, "run"));
        (!estimates.is_empty()).then(|| {
            let estimates = joined(estimates, StaticText::new(", ", "，"));
            LocalizedText::new(
                format!("{} in {runs}: {}.", capitalized(title.en), estimates.en),
                format!("{} 次运行的{}：{}。", count(self.unfinished.runs), title.zh, estimates.zh),
            )
        })
    }

    /// For counts of rare events, whose mean says little about how often they happen.
    fn nonzero_sentence(&self) -> Option<LocalizedText> {
        let is_rare = self.measure.unit() == Unit::Count && self.measure.prefers_mean();
        let (title, share) = (self.measure.title(), share_text(self.nonzero));
        (is_rare && self.nonzero.runs > 0 && self.unfinished.hits == 0)
            .then(|| localized!("Runs with {}: {}.", "{}不为零的运行：{}。", title, share))
    }

    fn baseline_sentence(&self) -> Option<LocalizedText> {
        let median = self.baseline.filter(|median| median.value.is_finite())?;
        let median = numbers::value(median.value, self.measure.unit(), Lang::En);
        Some(localized!(
            "Without faults the median is {median}: the wait for a request, and its latency.",
            "无故障时中位数为 {median}，即等待下一个请求及其正常延迟。"
        ))
    }

    fn violations_sentence(&self) -> LocalizedText {
        let (broken, undecided) = (self.broken, self.undecided.hits);
        if undecided == self.runs {
            return LocalizedText::new(
                "No run was checked for violations, so their share is unknown.",
                "没有任何运行得到性质检查的结论，违反性质的比例未知。",
            );
        }
        let (hits, runs) = (count(broken.hits), count(self.runs));
        let share = match (broken.hits, undecided) {
            // Undecided runs are no evidence of correctness.
            (0, _) | (_, 0) => share_text(Share { runs: self.runs - undecided, ..broken }),
            _ => localized!("at least {hits} of {runs}", "{runs} 次中至少 {hits} 次"),
        };
        let mut en = format!("Runs with a violation: {}.", share.en);
        let mut zh = format!("违反性质的运行：{}。", share.zh);
        if let Some(seed) = broken.first_seed {
            en += &format!(" The first is seed {seed}.");
            zh += &format!("第一次出现在种子 {seed}。");
        }
        if undecided > 0 {
            en += &format!(" Another {} got no verdict.", counted(undecided, "run"));
            zh += &format!("另有 {} 次运行未能判定。", count(undecided));
        }
        LocalizedText { en, zh }
    }
}

/// "52 of 1,000, or 5.2% (95% CI 3.91–6.76%)". No hit is a bound, not "never".
fn share_text(share: Share) -> LocalizedText {
    let ((low, high), hits, runs) = (share.interval(), count(share.hits), count(share.runs));
    if share.hits == 0 {
        let high = numbers::value(high, Unit::Flag, Lang::En);
        return localized!(
            "none of {runs}, so below {high} (95% CI)",
            "{runs} 次中没有出现，即比例低于 {high}（95% 置信区间）"
        );
    }
    let (value, low, high) = (share.hits as f64 / share.runs as f64, Some(low), Some(high));
    let estimate = Estimate { statistic: Statistic::Mean, value, low, high, seed: 0 };
    let percent = numbers::estimate_in_full(&estimate, Unit::Flag);
    localized!("{hits} of {runs}, or {}", "{runs} 次中有 {hits} 次，占 {}", percent)
}

fn unfinished_sentence(share: Share, measure: Measure) -> Option<LocalizedText> {
    let text = numbers::unfinished(share.hits, share.runs, measure.unit());
    let ranking = match measure.unit() {
        Unit::Flag => StaticText::new("", ""),
        _ => StaticText::new(
            " Unfinished runs rank as the worst, and a setting that has any has no mean.",
            "未完成的运行按最差计，含有这类运行的配置没有均值。",
        ),
    };
    let sentence = localized!("{}.{}", "{}。{}", text, ranking);
    (share.hits > 0).then_some(sentence)
}

pub(crate) fn not_applicable_sentence(
    hits: usize,
    runs: usize,
    measure: Measure,
) -> Option<LocalizedText> {
    let why = match measure {
        Measure::Failover | Measure::Reelection => StaticText::new(
            "a fault found no leader to hit, or the leader kept its term",
            "故障没有命中领导者，或领导者保住了任期",
        ),
        Measure::First | Measure::All => {
            StaticText::new("no crash lasted until it was detected", "没有崩溃持续到被检测出来")
        }
        Measure::Recovery | Measure::Baseline => {
            StaticText::new("a fault did not happen", "故障没有发生")
        }
        Measure::Available => StaticText::new(
            "no deadline is within the run, or a fault found nobody in its role",
            "没有请求的时限落在运行之内，或故障所指的角色无人担任",
        ),
        Measure::Majority => StaticText::new(
            "the protocol has no quorum, or a fault found nobody in its role",
            "协议没有 Quorum，或故障所指的角色无人担任",
        ),
        _ => StaticText::new("a fault found nobody in its role", "故障所指的角色无人担任"),
    };
    let (some, all) = (count(hits), count(runs));
    (hits > 0).then(|| {
        localized!(
            "Not applicable to {some} of {all} runs, which are left out: {}.",
            "{all} 次运行中有 {some} 次不适用，未计入统计：{}。",
            why
        )
    })
}

fn cutoff_sentences(over_limit: Share, errors: Share) -> impl Iterator<Item = LocalizedText> {
    let sentence = |share: Share, en: &str, zh: &str| {
        let en = format!("{} {en}.", counted(share.hits, "run"));
        let zh = format!("{} 次运行{zh}。", count(share.hits));
        (share.hits > 0).then_some(LocalizedText { en, zh })
    };
    let limit = sentence(
        over_limit,
        "stopped early at a limit of the simulator",
        "因达到模拟器的上限而提前停止",
    );
    let error = sentence(errors, "hit a runtime error in the script", "遇到了脚本的运行时错误");
    limit.into_iter().chain(error)
}

/// Describes how `ours` compares with `theirs`, starting with the one that wins more seeds.
pub(crate) fn comparison_sentence(
    ours: &LocalizedText,
    theirs: &LocalizedText,
    comparison: &Comparison,
) -> LocalizedText {
    let Comparison { better, worse, p, .. } = *comparison;
    let (a, b) = if better >= worse { (ours, theirs) } else { (theirs, ours) };
    let (wins, losses) = (count(better.max(worse)), count(better.min(worse)));
    let (seeds, p) = (count(comparison.seeds()), numbers::p_value(p));

    if comparison.seeds() == 0 {
        localized!(
            "{} and {} can't be compared: no seed has a value for both.",
            "{} 与 {} 无法比较：没有哪个种子在两者中都有数值。",
            a,
            b
        )
    } else if better + worse == 0 {
        localized!(
            "No difference between {} and {} on any seed.",
            "{} 与 {} 在每个种子上的结果都相同。",
            a,
            b
        )
    } else if comparison.is_clear() {
        localized!(
            "Seed by seed, {} beats {}: better on {wins} of {seeds}, worse on {losses} \
                 (sign test, {p}).",
            "逐个种子比较，{} 优于 {}：{seeds} 个种子中 {wins} 个更好，\
                 {losses} 个更差（符号检验，{p}）。",
            a,
            b
        )
    } else {
        localized!(
            "Seed by seed, there is no clear difference between {} and {}: {wins} to \
                 {losses} (sign test, {p}).",
            "逐个种子比较，{} 与 {} 没有明显差异：{wins} 比 {losses}（符号检验，{p}）。",
            a,
            b
        )
    }
}
