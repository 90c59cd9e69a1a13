//! Refusals: the steps at which a rule makes a node reject, ignore or postpone something.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_base::prose::{brackets_around, space_before};

use crate::cluster::cluster_info::ClusterInfo;
use crate::remark::Remark;

/// The rule behind a refusal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    Switch(RuleSwitch),
    /// The name of a rule that no setting turns off.
    Fixed(StaticText),
}

/// A rule's parameter, and the value with which the node would not refuse.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RuleSwitch {
    pub key: &'static str,
    pub off: &'static str,
}

/// How much a refusal says about a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    /// Part of every request, and news only after a fault.
    Routine,
    /// Common under contention. An ending names it only if a rerun shows that it matters.
    Minor,
    Major,
}

/// A step at which a node refuses something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    pub rule: Rule,
    /// What the node does, in the words that follow its name: `rejects Prepare 1·P1`.
    pub act: LocalizedText,
    /// Why, in the words that follow “because”.
    pub reason: LocalizedText,
    pub weight: Weight,
    /// The act in about three words, if it has more.
    pub(crate) brief: Option<StaticText>,
    /// Whether the node only waits, and so decides nothing.
    pub is_wait: bool,
    /// The remark on the same note, which says less.
    pub replaces: Option<Remark>,
}

impl Rule {
    /// The rule of the parameter `key`, which the value `off` turns off.
    pub const fn switch(key: &'static str, off: &'static str) -> Rule {
        Rule::Switch(RuleSwitch { key, off })
    }

    /// A rule with this name, which no setting turns off.
    pub const fn fixed(en: &'static str, zh: &'static str) -> Rule {
        Rule::Fixed(StaticText::new(en, zh))
    }

    pub fn major(self, act: LocalizedText, reason: LocalizedText) -> Refusal {
        let (brief, replaces, weight) = (None, None, Weight::Major);
        Refusal { rule: self, act, reason, weight, brief, is_wait: false, replaces }
    }

    pub fn minor(self, act: LocalizedText, reason: LocalizedText) -> Refusal {
        Refusal { weight: Weight::Minor, ..self.major(act, reason) }
    }

    pub fn routine(self, act: LocalizedText, reason: LocalizedText) -> Refusal {
        Refusal { weight: Weight::Routine, ..self.major(act, reason) }
    }

    pub fn title(self, cluster: &ClusterInfo) -> StaticText {
        match self {
            Rule::Fixed(title) => title,
            Rule::Switch(RuleSwitch { key, .. }) => {
                let param = cluster.params.iter().find(|param| param.spec.key == key);
                param.map_or(StaticText::same(key), |param| param.title)
            }
        }
    }
}

impl Refusal {
    /// The same refusal, with a shorter form of its act for the timeline's chip.
    pub fn briefly(self, en: &'static str, zh: &'static str) -> Refusal {
        Refusal { brief: Some(StaticText::new(en, zh)), ..self }
    }

    /// The same refusal as one in which the node only waits. No answer gives it as its reason.
    pub fn waiting(self) -> Refusal {
        Refusal { is_wait: true, ..self }
    }

    /// The act in the fewest words that it has.
    pub fn brief_act(&self, lang: Lang) -> &str {
        self.brief.map_or(self.act.get(lang), |brief| brief.get(lang))
    }

    /// The act and its reason, followed by the name of the rule.
    pub fn with_rule(&self, cluster: &ClusterInfo) -> LocalizedText {
        let title = self.rule.title(cluster);
        let (open, close) = brackets_around(title.zh);
        localized!("{} ({})", "{}{open}{}{close}", self.with_reason(), title)
    }

    /// The act and its reason.
    pub fn with_reason(&self) -> LocalizedText {
        let space = space_before(&self.reason.zh);
        localized!("{}, because {}", "{}，因为{space}{}", self.act, self.reason)
    }
}
