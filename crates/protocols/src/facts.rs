//! A module for each `protocol.toml` and `shared.toml`, named by its id. Each has `PROPERTIES`,
//! `CAVEATS`, `STATE_LABELS` and the function `param`, and that of a protocol also `PROTOCOL`,
//! `TOPIC` and `FACTS`. Single entries are constants such as `properties::AGREEMENT`.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::facts::{Facts, Unused};
use splitbrain_presentation::player::PropertyText;
use splitbrain_presentation::protocol_view::{NODES_ONLY_STOP, ParamWords, QUORUM_VALUES};
use splitbrain_scenario::gallery::Topic;
use splitbrain_sim::protocol::Property;

include!(concat!(env!("OUT_DIR"), "/all-facts.rs"));

fn find(params: &'static [(&'static str, ParamWords)], key: &str) -> Option<ParamWords> {
    params.iter().find(|(known, _)| *known == key).map(|(_, words)| *words)
}
