//! The one line that sums up a model check, in the page and on the command line.

use splitbrain_base::lang::Lang;
use splitbrain_base::text;

use crate::model_check::assumptions::Spell;
use crate::model_check::properties::NOT_SELECTED;
use crate::model_check::report::{CheckReport, Unchecked, Verdict};

/// The verdict on a built-in protocol's goal that nobody asked for, and a brief search left open.
const LEFT_OPEN: Verdict = Verdict::NotChecked(Unchecked::BriefSearch);

/// The verdict on all the properties that the user asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Overall {
    Holds,
    Violated,
    NotChecked,
}

impl Overall {
    pub fn of(report: &CheckReport) -> Overall {
        let verdicts = report.properties.iter().map(|result| result.verdict);
        let mut asked = verdicts.filter(|it| ![NOT_SELECTED, LEFT_OPEN].contains(it)).peekable();
        if report.is_violated() {
            Overall::Violated
        } else if asked.peek().is_some() && asked.all(|verdict| verdict == Verdict::Holds) {
            Overall::Holds
        } else {
            Overall::NotChecked
        }
    }
}

impl CheckReport {
    /// The verdict with its scope, in lower case: `holds with crash=1, for 1 request (A: go)`.
    /// `spell` writes the budget.
    pub fn verdict_line(&self, overall: Overall, spell: Spell, lang: Lang) -> String {
        let scope = self.scope(spell, lang);
        match overall {
            Overall::Violated => text!(lang, "violated with {scope}", "被违反：{scope}"),
            Overall::NotChecked => text!(lang, "not checked with {scope}", "未检查完：{scope}"),
            Overall::Holds if !self.unshown_rules().is_empty() => text!(
                lang,
                "holds with {scope}; a rule is off, and this search does not show its effect",
                "成立：{scope}；有规则被关闭，而这次搜索没有显示它的影响"
            ),
            Overall::Holds if self.properties.iter().any(|it| it.verdict == LEFT_OPEN) => text!(
                lang,
                "holds with {scope}; liveness is not checked",
                "成立：{scope}；活性未检查"
            ),
            Overall::Holds => text!(lang, "holds with {scope}", "成立：{scope}"),
        }
    }

    /// What was tried: the budget, whether a `limit` has removed runs, and the requests.
    pub fn scope(&self, spell: Spell, lang: Lang) -> String {
        let mut scope = if self.bounds.budget.stated_items().is_empty() {
            text!(lang, "no faults", "没有故障")
        } else {
            spell(&self.bounds.budget).get(lang).to_string()
        };
        if self.pruned > 0 {
            scope += &text!(lang, ", within its limit", "，在 limit 之内");
        }
        if let events @ 1.. = self.bounds.prefix_events {
            scope +=
                &text!(lang, ", from event {events} of its run", "，从第 {events} 个事件之后开始");
        }
        scope + &self.requests_tried(lang)
    }

    fn requests_tried(&self, lang: Lang) -> String {
        // A counterexample stands whatever other orders would do.
        let mut violated = self.properties.iter().filter(|it| it.verdict == Verdict::Violated);
        let is_ordered = self.implied.orders_requests && violated.all(|it| it.run.is_none());

        let listed = self.requests.listed.get(lang);
        match self.requests.count {
            0 => text!(lang, ", without requests", "，没有请求"),
            1 => text!(lang, ", for 1 request ({listed})", "，1 个请求（{listed}）"),
            count if is_ordered => text!(
                lang,
                ", for {count} requests in the given order ({listed})",
                "，{count} 个请求按给定顺序到达（{listed}）"
            ),
            count => {
                text!(lang, ", for {count} requests ({listed})", "，{count} 个请求（{listed}）")
            }
        }
    }
}
