//! The names that a scenario's text can use, for completion and for `splitbrain gallery`.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText, name_and_meaning};
use splitbrain_base::localized;
use splitbrain_catalog as catalog;
use splitbrain_catalog::scripts::SCRIPTS;
use splitbrain_presentation::cluster::cluster_info::ParamText;
use splitbrain_scenario::constants::key;
use splitbrain_scenario::link::syntax::print_latency;
use splitbrain_scenario::script::OWN;
use splitbrain_scenario::text::words;
use splitbrain_scenario::validate::{ScenarioError, ValidScenario};
use splitbrain_scenario::writer_names::{WriterNames, is_account};
use splitbrain_sim::params::ParamKind;

use crate::base::bare;
use crate::requests::Requests;
use crate::verbs::verbs;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Vocabulary {
    pub nodes: Vec<Term>,
    pub settings: Vec<Setting>,
    pub requests: Vec<Request>,
    pub messages: Vec<Term>,
    /// What a wait can name in this protocol, besides the verbs that all have.
    pub verbs: Vec<&'static str>,
    pub properties: Vec<Term>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Term {
    pub name: String,
    /// May be empty.
    pub meaning: LocalizedText,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Setting {
    pub key: String,
    pub value: String,
    /// The words to choose from; empty for a number.
    pub values: Vec<Term>,
    /// Its name in words.
    pub meaning: LocalizedText,
    /// What it does; may be empty.
    pub explanation: LocalizedText,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Request {
    pub example: String,
    /// The nodes that take it.
    pub nodes: Vec<String>,
}

pub fn vocabulary(scenario: &ValidScenario) -> Result<Vocabulary, ScenarioError> {
    let bare = bare(scenario);
    // A player knows properties that the protocol does not.
    let (protocol, player) = (catalog::setup_of(&bare)?.protocol, catalog::play(&bare)?);
    let cluster = player.cluster();

    let phrases = Requests::new(scenario.protocol, &protocol, cluster);
    let mut requests: Vec<Request> = Vec::new();
    for node in &cluster.nodes {
        for example in phrases.examples(node.id) {
            match requests.iter_mut().find(|known| known.example == example) {
                Some(known) if known.nodes.last() == Some(&node.name) => {}
                Some(known) => known.nodes.push(node.name.clone()),
                None => requests.push(Request { example, nodes: vec![node.name.clone()] }),
            }
        }
    }

    let term = |name: &str, text: StaticText| Term { name: name.into(), meaning: text.into() };
    let meaning = |text| name_and_meaning(text).1.unwrap_or_default();
    let explained = |text: StaticText| StaticText::new(meaning(text.en), meaning(text.zh));

    let mut nodes = Vec::from_iter(cluster.nodes.iter().map(|node| term(&node.name, node.role)));
    add_names(&scenario.names, &mut nodes, &mut requests);

    Ok(Vocabulary {
        nodes,
        settings: settings(scenario, &cluster.params),
        requests,
        verbs: verbs(scenario.protocol),
        messages: cluster.message_kinds.iter().map(|kind| term(kind.name, kind.meaning)).collect(),
        properties: cluster
            .properties
            .iter()
            .map(|it| term(it.title(Lang::En), explained(it.text)))
            .collect(),
    })
}

/// Adds those of a writer's names that steps accept for nodes.
fn add_names(names: &WriterNames, nodes: &mut Vec<Term>, requests: &mut [Request]) {
    for (id, name) in names.pairs() {
        if is_account(id) || !words(name).eq([name.as_str()]) {
            continue;
        }
        nodes.push(Term { name: name.clone(), meaning: LocalizedText::same(id) });
        for request in requests.iter_mut().filter(|request| request.nodes.contains(id)) {
            request.nodes.push(name.clone());
        }
    }
}

/// The settings of the protocol or its script, and then the usual ones of the network.
pub(crate) fn settings(scenario: &ValidScenario, texts: &[ParamText]) -> Vec<Setting> {
    let mut settings =
        if scenario.protocol == OWN { constants(scenario) } else { parameters(scenario, texts) };
    let link = scenario.network.default;
    let latency = localized!(
        "Latency in µs: fixed (f) or uniform (u)",
        "延迟（微秒）：固定（f）或均匀分布（u）"
    );
    let shared = [
        ("seed", scenario.seed.to_string(), localized!("Random seed", "随机种子")),
        ("net", print_latency(&link.latency), latency),
        (
            "loss",
            link.loss_ppm.to_string(),
            localized!("Losses per million messages", "每百万条消息的丢失数"),
        ),
        (
            "fifo",
            u8::from(link.fifo).to_string(),
            localized!("1 for ordered links", "1 表示链路保序"),
        ),
    ];
    for (key, value, meaning) in shared {
        let (values, explanation) = Default::default();
        settings.push(Setting { key: key.to_string(), value, values, meaning, explanation });
    }
    settings
}

fn parameters(scenario: &ValidScenario, texts: &[ParamText]) -> Vec<Setting> {
    let specs = scenario.info().specs.iter().filter(|spec| spec.kind != ParamKind::Text);
    let settings = specs.map(|spec| {
        let values = match spec.kind {
            ParamKind::Choice(values) => values,
            ParamKind::Quorum { .. } => &["majority", "all", "1", "2"],
            ParamKind::Number { .. } | ParamKind::Text => &[],
        };
        let text = texts.iter().find(|text| text.spec.key == spec.key);
        Setting {
            key: spec.key.to_string(),
            value: scenario.params.get(spec).to_string(),
            values: values.iter().map(|value| value_term(value, text)).collect(),
            explanation: text.map_or_default(|text| text.meaning.into()),
            meaning: text.map_or_default(|text| text.title.into()),
        }
    });
    settings.collect()
}

fn value_term(value: &str, setting: Option<&ParamText>) -> Term {
    let described = setting.and_then(|it| it.values.iter().find(|(known, _)| *known == value));
    Term { name: value.into(), meaning: described.map_or_default(|(_, text)| (*text).into()) }
}

fn constants(scenario: &ValidScenario) -> Vec<Setting> {
    let Some(scripts) = SCRIPTS.get() else { return Vec::new() };
    let script = (scripts.text)(scenario);
    let rules = (scripts.rules)(script);
    // No key sets a list or a map.
    let constants = (scripts.constants)(script).into_iter();
    let settings = constants.filter(|it| !it.value.starts_with(['[', '{'])).map(|constant| {
        let rule = rules.iter().find(|rule| rule.name == constant.name);
        let values = match constant.value.as_str() {
            "true" | "false" => vec!["true".to_string(), "false".to_string()],
            _ => rule.iter().flat_map(|rule| &rule.values).map(|it| it.en.clone()).collect(),
        };
        Setting {
            key: key(&constant.name),
            value: constant.value.trim_matches('"').to_string(),
            values: values.iter().map(|value| value_term(value, None)).collect(),
            explanation: rule.map_or_default(|rule| rule.meaning.clone()),
            meaning: rule.map_or_default(|rule| rule.title.clone()),
        }
    });
    settings.collect()
}
