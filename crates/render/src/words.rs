//! Words about a run's settings, which the page and its figures share.

use splitbrain_base::lang::Lang;
use splitbrain_base::{text, words};
use splitbrain_catalog::internal::SCRIPTS;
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
    let known = param.values.iter().find(|(other, _)| *other == value);
    match (known, value) {
        (Some((_, words)), _) => words.get(lang).to_string(),
        (None, "majority") => VALUE_MAJORITY.get(lang).to_string(),
        (None, "all") => VALUE_ALL.get(lang).to_string(),
        (None, other) => other.to_string(),
    }
}

/// Each rule that is off, with its value if it has several.
pub fn rules_off(scenario: &Scenario, player: &dyn Player, lang: Lang) -> Vec<String> {
    let off = |title: &str| text!(lang, "{title} off", "{title} 已关闭");
    let of_protocol = player.cluster().rules_off(&scenario.params).map(|rule| {
        let title = rule.title.get(lang);
        let value = value_words(lang, rule, scenario.params.get(&rule.spec));
        if rule.is_switch() {
            off(title)
        } else {
            text!(lang, "{title}: {value}", "{title}：{value}")
        }
    });
    let scripts = SCRIPTS.get().filter(|_| scenario.protocol == OWN);
    let of_script = scripts.map(|it| (it.rules)((it.text)(scenario))).unwrap_or_default();
    let of_script = of_script.iter().filter(|rule| !rule.is_on);
    let of_script = of_script.map(|rule| {
        let title = rule.title.get(lang);
        let value = rule.value.get(lang);
        if rule.values.is_empty() {
            off(title)
        } else {
            text!(lang, "{title}: {value}", "{title}：{value}")
        }
    });
    of_protocol.chain(of_script).collect()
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
            let value = value_words(lang, param, value);
            list.push(format!("{}: {value}", param.title.get(lang)));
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
