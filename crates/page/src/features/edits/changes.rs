//! What an edit changed, in words: `crash A2`, `remove “partition {A3} | rest”`.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_base::text;
use splitbrain_presentation::notes::unsent::{drops_and_crashes, sent_at};
use splitbrain_presentation::player::{ClusterInfo, Player};
use splitbrain_presentation::script::requests::FormsByNode;
use splitbrain_scenario::scenario::{Scenario, TimedRequest};
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::time::Time;

use crate::ui::derived::panels::label_of;
use crate::ui::strings::faults::{describe, node_name};
use crate::ui::strings::sentences;

const CHANGE: StaticText = StaticText::new("change “{}”", "修改“{}”");
const REMOVE: StaticText = StaticText::new("remove “{}”", "删除“{}”");
const SWITCH_OFF: StaticText = StaticText::new("turn “{}” off", "关闭“{}”");
const SWITCH_ON: StaticText = StaticText::new("turn “{}” on", "启用“{}”");
const COMPARISON: StaticText = StaticText::new("change the comparison", "修改对比");
const SEED: StaticText = StaticText::new("change the seed", "修改种子");
const PROTOCOL: StaticText = StaticText::new("change the protocol", "更换协议");
const OTHER: StaticText = StaticText::new("the last change", "上一处改动");

/// The scenario before and after an edit, and the context needed to describe the difference.
pub struct Change<'a> {
    pub cluster: &'a ClusterInfo,
    pub forms: &'a FormsByNode,
    pub before: &'a Scenario,
    pub after: &'a Scenario,
    /// The run of one of the two, which has the messages that their faults name.
    pub player: &'a dyn Player,
    pub lang: Lang,
}

impl Change<'_> {
    pub fn words(&self) -> String {
        // The cluster has words only for the requests and nodes of its own protocol.
        if self.before.protocol != self.after.protocol {
            return PROTOCOL.get(self.lang).to_string();
        }
        // Other settings may renumber the nodes, and then the same input looks different.
        // A crash before sending moves with them, and with the seed and the network.
        let (before, after) = (self.before, self.after);
        let has_same_setup = (&before.params, before.seed, &before.network)
            == (&after.params, after.seed, &after.network);
        if !has_same_setup && self.has_as_many_inputs() {
            return self.setting();
        }

        // A script may have thousands of requests, and an edit changes few.
        let (old, new) = strip_common(&self.before.requests, &self.after.requests);
        let (old_faults, new_faults) = strip_common(&before.faults, &after.faults);
        let (before, after) = (self.script(old, old_faults), self.script(new, new_faults));
        let added = first_missing(&after, &before);
        match (added, first_missing(&before, &after)) {
            (Some(added), None) => added.to_string(),
            (Some(_), Some(gone)) => self.with(CHANGE, gone),
            (None, Some(gone)) => self.with(REMOVE, gone),
            (None, None) => self.setting(),
        }
    }

    fn has_as_many_inputs(&self) -> bool {
        let count = |it: &Scenario| {
            let crashes = drops_and_crashes(&it.faults);
            let drops: usize = crashes.iter().map(|crash| crash.positions.len() - 1).sum();
            (it.requests.len(), it.faults.len() - drops)
        };
        count(self.before) == count(self.after)
    }

    /// Returns the time and description of each request and fault.
    fn script(&self, requests: &[TimedRequest], faults: &[TimedFault]) -> Vec<(Time, String)> {
        let requests = requests.iter().map(|request| {
            (request.at, sentences::request(self.cluster, self.forms, request, self.lang))
        });
        requests.chain(self.faults(faults)).collect()
    }

    /// The same for faults, of which a crash before sending is one, as in their list.
    fn faults(&self, faults: &[TimedFault]) -> Vec<(Time, String)> {
        let (cluster, lang) = (self.cluster, self.lang);
        let mut described = Vec::from_iter(faults.iter().map(|timed| {
            let label = label_of(self.player, timed);
            (timed.at, describe(cluster, &timed.fault, label.as_deref(), lang))
        }));
        for crash in drops_and_crashes(faults).into_iter().rev() {
            let sent = sent_at(self.player, crash.node, Time(crash.at.us().saturating_sub(1)));
            if sent.len() + 1 == crash.positions.len() {
                let name = node_name(cluster, crash.node);
                let words = text!(lang, "crash {name} before it sends", "让 {name} 在发送前崩溃");
                described.splice(crash.positions, [(crash.at, words)]);
            }
        }
        described
    }

    fn setting(&self) -> String {
        let before = self.before;
        let after = self.after;
        let params = &self.cluster.params;
        let changed = params
            .iter()
            .find(|param| before.params.get(&param.spec) != after.params.get(&param.spec));
        if let Some(param) = changed {
            let is_kept = after.params.get(&param.spec) == param.spec.default;
            let sentence = match (param.spec.is_rule && param.is_switch(), is_kept) {
                (false, _) => CHANGE,
                (true, true) => SWITCH_ON,
                (true, false) => SWITCH_OFF,
            };
            return self.with(sentence, param.title.get(self.lang));
        }
        let what = if before.compared_with != after.compared_with {
            COMPARISON
        } else if before.seed != after.seed {
            SEED
        } else {
            OTHER
        };
        what.get(self.lang).to_string()
    }

    fn with(&self, sentence: StaticText, what: &str) -> String {
        sentence.get(self.lang).replace("{}", what)
    }
}

/// Strips the common prefix and suffix from two lists.
fn strip_common<'a, T: PartialEq>(mut one: &'a [T], mut other: &'a [T]) -> (&'a [T], &'a [T]) {
    while !one.is_empty() && one.first() == other.first() {
        one = &one[1..];
        other = &other[1..];
    }
    while !one.is_empty() && one.last() == other.last() {
        one = &one[..one.len() - 1];
        other = &other[..other.len() - 1];
    }
    (one, other)
}

/// Returns the description of the first entry of `script` that `other` lacks.
fn first_missing<'a>(script: &'a [(Time, String)], other: &[(Time, String)]) -> Option<&'a str> {
    script.iter().find(|line| !other.contains(line)).map(|(_, words)| words.as_str())
}
