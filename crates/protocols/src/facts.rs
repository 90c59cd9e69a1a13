//! A module for each `protocol.toml` and `shared.toml`, named by its id. Each has `PROPERTIES` and
//! `STATE_LABELS`, and that of a protocol also `PROTOCOL`, `TOPIC` and the function `cluster`.
//! Single entries are constants such as `properties::AGREEMENT`.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::cluster::cluster_info::{ClusterInfo, Mode, ParamText, PropertyText};
use splitbrain_presentation::protocol_view::NODES_ONLY_STOP;
use splitbrain_scenario::gallery::Topic;
use splitbrain_sim::params::ParamSpec;
use splitbrain_sim::protocol::Property;

include!(concat!(env!("OUT_DIR"), "/all-facts.rs"));

/// The part of a [`ParamText`] that several protocols can take from one file.
pub struct ParamWords {
    title: StaticText,
    meaning: StaticText,
    values: &'static [(&'static str, StaticText)],
    keeps: &'static [&'static str],
    is_liveness_only: bool,
    is_list: bool,
}

/// The values to offer for the size of a quorum.
const QUORUM_VALUES: &[(&str, StaticText)] = &[
    ("majority", StaticText::new("a majority", "多数派")),
    ("all", StaticText::new("all of them", "全部")),
    ("1", StaticText::new("1", "1")),
    ("2", StaticText::new("2", "2")),
    ("3", StaticText::new("3", "3")),
    ("4", StaticText::new("4", "4")),
];

/// Pairs each parameter with its texts and modes, and skips those that have none.
fn param_texts(
    specs: &[ParamSpec],
    known: &[(&str, &ParamWords, &'static [Mode])],
) -> Vec<ParamText> {
    let text = |spec: &ParamSpec| {
        let (_, words, unused_with) = *known.iter().find(|(key, ..)| *key == spec.key)?;
        let ParamWords { title, meaning, values, keeps, is_liveness_only, is_list } = *words;
        Some(ParamText {
            spec: *spec,
            title,
            meaning,
            values,
            keeps,
            unused_with,
            is_liveness_only,
            is_list,
        })
    };
    specs.iter().filter_map(text).collect()
}
