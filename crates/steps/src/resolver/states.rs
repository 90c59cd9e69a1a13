//! The states that nodes display, for steps such as `wait until S3 is leader`.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::shown::{Item, Tone};
use splitbrain_scenario::text::{Word, words};
use splitbrain_sim::protocol::NodeId;

use super::Resolver;
use crate::names::{NodePattern, bare_word};

/// What may follow a displayed word, as in "followers", "aborted" and "committed".
const ENDINGS: [&str; 4] = ["", "s", "ed", "ted"];
/// The most states that an error lists.
const LISTED_MAX: usize = 8;

/// The words of the state that a phrase such as `is the leader` names; `None` for another phrase.
pub fn state_named(phrase: Word) -> Option<Vec<String>> {
    let mut all = Vec::from_iter(words(phrase.text).map(bare_word));
    if all.len() < 2 || !["is", "are"].contains(&all.remove(0).as_str()) {
        return None;
    }
    if all.len() > 1 && ["the", "a", "an"].contains(&all[0].as_str()) {
        all.remove(0);
    }
    Some(all)
}

/// Whether the words of a state are `elected`, as in `is elected` or `is elected leader`.
pub fn is_election(named: &[String]) -> bool {
    named == ["elected"] || named == ["elected", "leader"] || named == ["elected", "primary"]
}

impl Resolver<'_> {
    /// Whether a node, or any, is in a state that begins with these words, which may be inflected.
    pub(super) fn is_in_state(&self, pattern: NodePattern, named: &[String]) -> bool {
        let is_named = |state: &String| {
            let state = Vec::from_iter(words(state).map(bare_word));
            let agree = |(shown, typed): (&String, &String)| {
                typed.strip_prefix(shown.as_str()).is_some_and(|end| ENDINGS.contains(&end))
            };
            named.len() <= state.len() && state.iter().zip(named).all(agree)
        };
        let nodes = pattern.map_or(0..self.sim.world().existing_count(), |it| it.0..it.0 + 1);
        nodes.map(NodeId).any(|node| {
            self.states(node).iter().any(is_named) || is_election(named) && self.nodes().leads(node)
        })
    }

    /// The sentence that says what a node is at the end of a wait, or what the nodes are.
    pub(super) fn states_in_words(&self, pattern: NodePattern) -> Option<LocalizedText> {
        let nodes = pattern.map_or(0..self.sim.world().existing_count(), |it| it.0..it.0 + 1);
        let mut states = Vec::new();
        for state in nodes.flat_map(|node| self.states(NodeId(node))) {
            if !states.contains(&state) && states.len() < LISTED_MAX {
                states.push(state);
            }
        }
        if states.is_empty() {
            return None;
        }

        let list = LocalizedText::new(states.join("”, “"), states.join("”“"));
        Some(match pattern.map(|node| self.nodes().name(node)) {
            Some(name) => {
                localized!("In the end {name} is “{}”.", "最后 {name} 的状态是“{}”。", list)
            }
            None => {
                localized!("In the end the nodes show “{}”.", "最后各节点显示的状态有“{}”。", list)
            }
        })
    }

    /// All that the stage says a node is, in English and in lower case.
    fn states(&self, id: NodeId) -> Vec<String> {
        let (protocol, world) = (&self.setup.protocol, self.sim.world());
        let (me, node) = (world.original(id), world.node(id));
        let Some(state) = &node.state else { return vec!["crashed".into(), "down".into()] };
        let role = protocol.node_role(me, state).map(|role| role.name.en.to_string());
        let shown = protocol.show_node(me, Some(state), &node.synced);
        let mut states = Vec::from_iter(role.into_iter().chain(shown.status.map(|it| it.en)));
        for item in shown.items {
            // A decision such as "commit" is a state, but a decided value such as "x=1" is not.
            if let Item::Cell(cell) = item.item
                && matches!(cell.tone, Tone::Decided | Tone::Undone)
                && cell.text.en.chars().all(char::is_alphabetic)
            {
                states.push(cell.text.en);
            }
        }
        if node.paused {
            states.push("paused".into());
        }
        if protocol.cost_view().blocked(world).iter().any(|block| block.node == id) {
            states.push("blocked".into());
        }
        states.retain(|state| !state.is_empty());
        states.iter_mut().for_each(|state| state.make_ascii_lowercase());
        states.dedup();
        states
    }
}
