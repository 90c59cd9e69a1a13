//! Words about a run's settings, which the page and its figures share.

use splitbrain_base::lang::Lang;
use splitbrain_base::{text, words};
use splitbrain_catalog::scripts::SCRIPTS;
use splitbrain_narration::story::cues::is_unmentioned;
use splitbrain_presentation::player::{ClusterInfo, ParamText, Player};
use splitbrain_scenario::scenario::Scenario;

/// The id of the protocol of scripts.
const OWN: &str = "own";

words! {
    VALUE_MAJORITY: "majority", "多数派";
    VALUE_ALL: "all", "全部";
    RULES_AS_THEY_ARE: "Default settings", "默认设置";
}

/// One side of a comparison.
pub type Setting<'a> = (&'a Scenario, &'a ClusterInfo);

pub fn value_words(lang: Lang, param: &ParamText, value: &str) -> String {
    match (param.label(value), value) {
        (Some(words), _) => words.get(lang).to_string(),
        (None, "majority") => VALUE_MAJORITY.get(lang).to_string(),
        (None, "all") => VALUE_ALL.get(lang).to_string(),
        (None, other) => other.to_string(),
    }
}

/// The state of a rule as a sentence. A rule with several values is told by its `value`.
pub fn rule_sentence(title: &str, value: Option<&str>, is_on: bool, lang: Lang) -> String {
    match value {
        Some(value) => text!(lang, "“{title}” is set to “{value}”.", "“{title}”设为“{value}”。"),
        None if is_on => text!(lang, "The rule “{title}” is on.", "规则“{title}”已开启。"),
        None => text!(lang, "The rule “{title}” is off.", "规则“{title}”已关闭。"),
    }
}

/// The words of a rule's value in a sentence, without the prefix of a value that keeps the rule.
pub fn rule_value(lang: Lang, rule: &ParamText, value: &str) -> String {
    rule.words(value).map_or_else(|| value_words(lang, rule, value), |words| words.get(lang).into())
}

/// A parameter with its value: `Servers: 5`. A value with a colon of its own is in parentheses.
fn setting_words(lang: Lang, param: &ParamText, value: &str) -> String {
    let (title, value) = (param.title.get(lang), rule_value(lang, param, value));
    if value.contains([':', '：']) {
        text!(lang, "{title} ({value})", "{title}（{value}）")
    } else {
        format!("{title}: {value}")
    }
}

/// The sentence for a built-in rule that is off, with this value.
pub fn rule_off(rule: &ParamText, value: &str, lang: Lang) -> String {
    let value = (!rule.is_switch()).then(|| rule_value(lang, rule, value));
    rule_sentence(rule.title.get(lang), value.as_deref(), false, lang)
}

/// A sentence for each rule that is off.
pub fn rules_off(scenario: &Scenario, player: &dyn Player, lang: Lang) -> Vec<String> {
    let mut sentences = Vec::new();
    for rule in player.cluster().rules_off(&scenario.params) {
        if !is_unmentioned(scenario, rule.spec.key) {
            sentences.push(rule_off(rule, scenario.params.get(&rule.spec), lang));
        }
    }
    let scripts = if scenario.protocol == OWN { SCRIPTS.get() } else { None };
    let of_script = scripts.map_or_default(|it| (it.rules)((it.text)(scenario)));
    for rule in of_script.iter().filter(|rule| !rule.is_on) {
        let value = (!rule.values.is_empty()).then(|| rule.value.get(lang));
        sentences.push(rule_sentence(rule.title.get(lang), value, false, lang));
    }
    sentences
}

/// The title of a side, in parts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SideTitle {
    pub first: String,
    /// The further parts, with ` · ` between them.
    pub more: String,
}

impl SideTitle {
    /// The title on one line.
    pub fn whole(&self) -> String {
        if self.more.is_empty() {
            self.first.clone()
        } else {
            format!("{} · {}", self.first, self.more)
        }
    }
}

/// The title of a side: its protocol if the sides have several, and the parameters in which it
/// differs from others of the same protocol.
pub fn side_title(side: Setting, all: &[Setting], lang: Lang) -> SideTitle {
    let (own, cluster) = side;
    let alike: Vec<Setting> =
        all.iter().copied().filter(|(other, _)| other.protocol == own.protocol).collect();
    let mut words = Vec::new();
    let mut as_usual = Vec::new();
    if alike.len() < all.len() {
        words.push(cluster.protocol.get(lang).to_string());
    }
    for param in &cluster.params {
        let value = own.params.get(&param.spec);
        if alike.iter().any(|(other, _)| other.params.get(&param.spec) != value) {
            let list = if value == param.spec.default { &mut as_usual } else { &mut words };
            list.push(setting_words(lang, param, value));
        }
    }
    if words.is_empty() && own.protocol == OWN {
        words.extend(script_title(side, &alike, lang));
    }
    if words.is_empty() && as_usual.len() == 1 {
        words = as_usual;
    }
    if words.is_empty() {
        words.push(RULES_AS_THEY_ARE.get(lang).to_string());
    }
    SideTitle { first: words.remove(0), more: words.join(" · ") }
}

/// What tells a script from the others: its title, or else its first line that they don't have.
fn script_title((own, cluster): Setting, alike: &[Setting], lang: Lang) -> Option<String> {
    if alike.iter().filter(|(_, other)| other.protocol == cluster.protocol).count() == 1 {
        return Some(cluster.protocol.get(lang).to_string());
    }
    fn text(scenario: &Scenario) -> &str {
        scenario.params.changed().find(|(key, _)| *key == "text").map_or("", |(_, text)| text)
    }
    let others = || alike.iter().map(|(other, _)| text(other)).filter(|other| *other != text(own));
    let is_own = |line: &&str| {
        !line.trim().is_empty() && others().any(|other| other.lines().all(|one| one != *line))
    };
    let line = text(own).lines().find(is_own)?;
    Some(line.split("//").next().unwrap_or(line).trim().to_string())
}
