//! What the verdicts of a check assume beside their budget, and how a user can lift it.

use serde::{Deserialize, Serialize};
use splitbrain_base::lang::{Lang, LocalizedText, StaticText, grouped_by};
use splitbrain_base::{localized, text};
use splitbrain_explorer::Budget;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_sim::scheduler::SimulationConfig;

use crate::model_check::properties::NOT_SELECTED;
use crate::model_check::report::{CheckReport, Expectation, Method};
use crate::model_check::words;

/// The ids of the assumptions that only a line of the script or a key of the link brings in.
const WRITTEN_BY_AUTHOR: &[&str] =
    &["order", "delay", "crash-targets", "pause-targets", "ordered-writes"];

pub struct Assumption {
    /// The name that programs match on.
    pub id: &'static str,
    /// In lower case, without a full stop, as is `lift`.
    pub text: LocalizedText,
    /// How to search without it; `None` if it has removed no run, or cannot be lifted.
    pub lift: Option<LocalizedText>,
}

/// The assumptions that follow from a scenario and its script, and not from the report's bounds.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Implied {
    pub is_script: bool,
    pub has_reliable_links: bool,
    pub has_timers: bool,
    /// Some node gets different requests.
    pub orders_requests: bool,
    pub orders_writes: bool,
    pub has_local_messages: bool,
    pub has_guessed_request: bool,
    /// The node types at which a named request has waited for another, with commas between them.
    pub queuing_types: String,
    /// The same for the operations of register clients.
    pub queuing_clients: String,
}

impl Implied {
    pub(super) fn of<P: ProtocolView>(setup: &SimulationConfig<P>) -> Implied {
        let SimulationConfig { protocol, requests, .. } = setup;
        let differs = |(_, node, request): &(_, _, P::Request)| {
            let first = requests.iter().find(|(_, other, _)| other == node);
            first.is_some_and(|(.., first)| first != request)
        };
        let implied = Implied {
            has_reliable_links: protocol.hooks().and_then(|hooks| hooks.reliable_links()).is_some(),
            orders_requests: requests.iter().any(differs),
            ..Implied::default()
        };

        let Some(script) = protocol.script().map(|script| script.restrictions()) else {
            return implied;
        };

        let types = |bits: u64| {
            let nodes = if bits == 0 { Vec::new() } else { protocol.cluster().nodes };
            let queuing = nodes.iter().filter(|node| bits >> node.id.0 & 1 == 1);
            let mut types: Vec<&str> = queuing.map(|node| node.role.en).collect();
            types.dedup();
            types.join(", ")
        };
        Implied {
            is_script: true,
            has_timers: script.has_timers,
            orders_writes: script.orders_writes,
            has_local_messages: script.has_sent_to_itself
                && protocol.hooks().is_some_and(|hooks| hooks.has_local_messages()),
            has_guessed_request: script.has_guessed_request,
            queuing_types: types(script.queuing_nodes),
            queuing_clients: types(script.queuing_clients),
            ..implied
        }
    }
}

impl Assumption {
    fn new(id: &'static str, text: LocalizedText) -> Assumption {
        Assumption { id, text, lift: None }
    }

    fn lifted_by(self, lift: LocalizedText) -> Assumption {
        self.lifted_if(true, lift)
    }

    fn lifted_if(self, has_removed_runs: bool, lift: LocalizedText) -> Assumption {
        Assumption { lift: has_removed_runs.then_some(lift), ..self }
    }

    fn described(&self, lang: Lang) -> String {
        let assumed = self.text.get(lang);
        match &self.lift {
            Some(lift) => {
                text!(
                    lang,
                    "{assumed} (for a second check: {})",
                    "{assumed}（可另行检查：{}）",
                    lift.get(lang)
                )
            }
            None => assumed.to_string(),
        }
    }
}

/// Writes a whole budget for its reader: in words, or as it is typed.
pub type Spell = fn(&Budget) -> LocalizedText;

/// A budget as it is typed, such as `crash=1,restart=1`.
pub fn typed_budget(budget: &Budget) -> LocalizedText {
    LocalizedText::same(budget.to_string())
}

/// A budget as an option that can be pasted into a shell.
pub fn budget_option(budget: &Budget) -> LocalizedText {
    let budget = budget.to_string();
    let quote = if budget.contains(' ') { "'" } else { "" };
    LocalizedText::same(format!("--budget {quote}{budget}{quote}"))
}

fn remove(words: &str) -> LocalizedText {
    localized!("remove \"{words}\"", "删除“{words}”")
}

impl CheckReport {
    /// Lists the assumptions of the verdicts other than the budget, in lower case.
    pub fn assumptions(&self, lang: Lang) -> String {
        let mut all = String::new();
        for assumption in self.assumed(budget_option) {
            let separator = match assumption.id {
                _ if all.is_empty() => StaticText::default(),
                "fairness" => StaticText::new("; ", "；"),
                _ => StaticText::new(", ", "，"),
            };
            all += separator.get(lang);
            all += &assumption.described(lang);
        }
        all
    }

    /// The assumptions that have removed runs which the author may not expect, a line each.
    /// A violation does not depend on those, but its wording may depend on a guess.
    pub fn unstated(&self, spell: Spell, lang: Lang) -> Vec<String> {
        let mut all = self.assumed(spell);
        all.retain(|assumption| match assumption.id {
            "answer-order" => true,
            _ if assumption.lift.is_none() || self.is_violated() => false,
            "reliable-links" => self.crashes() > 0,
            "clocks" => self.bounds.assumptions.drift_permille == 0,
            "heals" => self.bounds.budget.bounds.heals.is_none(),
            id => !WRITTEN_BY_AUTHOR.contains(&id),
        });
        all.iter().map(|it| text!(lang, "assumed: {}", "假设：{}", it.described(lang))).collect()
    }

    /// All assumptions, one by one.
    pub fn assumed(&self, spell: Spell) -> Vec<Assumption> {
        let judges_goal = self.properties.iter().any(|result| {
            result.expectation == Expectation::Eventually && result.verdict != NOT_SELECTED
        });
        let mut all = Vec::from_iter(self.reliability());
        all.extend(self.network());
        all.extend(self.recoveries(judges_goal, spell));
        all.extend(self.faults_left_out());
        all.extend(self.requests());
        all.extend(self.limit());
        all.extend(judges_goal.then(|| self.fairness()));
        all
    }

    fn crashes(&self) -> u32 {
        let faults = self.bounds.budget.faults;
        faults.crashes.saturating_add(faults.torn_writes)
    }

    fn reliability(&self) -> Option<Assumption> {
        let text = match self.crashes() {
            0 => localized!("reliable links", "可靠链路"),
            _ => localized!(
                "reliable links that save sends on disk atomically with the handler's write",
                "可靠链路把发送的消息与处理函数的写入一起原子地存盘"
            ),
        };
        let assumption = Assumption::new("reliable-links", text);
        self.implied.has_reliable_links.then(|| assumption.lifted_by(remove("network reliable")))
    }

    /// The order of messages, their delay, and the rates of clocks.
    fn network(&self) -> [Assumption; 3] {
        let assumed = self.bounds.assumptions;
        let [order, delay, clocks] = words::network(&self.bounds);
        let is_of_script = assumed.connections || self.implied.has_reliable_links;
        let unordered = match is_of_script {
            true => remove("ordered"),
            false => LocalizedText::same("fifo=0"),
        };
        // The search without time has all runs of any timing.
        let needs_timing = |method| match method {
            Method::Zones => true,
            Method::Fairness => assumed.delay.is_some(),
            Method::Untimed | Method::RandomRuns => false,
        };
        let is_timed = self.implied.is_script
            && !assumed.untimed
            && self.properties.iter().any(|result| needs_timing(result.method));
        let drifting = match assumed.drift_permille {
            0 => localized!("add \"drift 1%\"", "加上“drift 1%”"),
            _ => localized!("raise \"drift\"", "调大“drift”"),
        };
        [
            Assumption::new("order", order)
                .lifted_if(assumed.connections || self.bounds.ordered, unordered),
            Assumption::new("delay", delay)
                .lifted_if(is_timed && assumed.delay.is_some(), remove("network delay")),
            Assumption::new("clocks", clocks).lifted_if(is_timed, drifting),
        ]
    }

    /// Whether the budget's cuts heal, its crashed nodes restart and its pauses end. A run may stop
    /// before they do, so that removes runs only for a goal.
    fn recoveries(&self, judges_goal: bool, spell: Spell) -> impl Iterator<Item = Assumption> {
        let (faults, bounds) = (self.bounds.budget.faults, self.bounds.budget.bounds);
        let cuts = faults.cuts.saturating_add(bounds.partitions);
        let heals = match bounds.heals {
            Some(0) => Some(localized!("cuts never heal", "切断的链路永不恢复")),
            _ if cuts == 0 => None,
            Some(count) if count < cuts => {
                Some(localized!("only {count} of the cuts can heal", "只有 {count} 次切断会恢复"))
            }
            _ => Some(localized!("every cut heals", "切断的链路都会恢复")),
        };

        let restarts = faults.restarts.saturating_add(faults.lost_disks);
        let after_crashes = match restarts {
            _ if self.crashes() == 0 => None,
            0 => Some(localized!("crashed nodes stay down", "崩溃的节点不再重启")),
            count if count < self.crashes() => Some(localized!(
                "only {count} of the crashes can end in a restart",
                "只有 {count} 次崩溃之后会重启"
            )),
            _ => Some(localized!("crashed nodes restart", "崩溃的节点都会重启")),
        };

        let (mut unhealed, mut down) = (self.bounds.budget, self.bounds.budget);
        unhealed.bounds.heals = Some(0);
        down.faults.restarts = 0;
        down.faults.lost_disks = 0;

        let ending = |id, text, ends: bool, budget: Budget| {
            Assumption::new(id, text).lifted_if(judges_goal && ends, spell(&budget))
        };
        let pauses = (faults.pauses > 0).then(|| localized!("every pause ends", "暂停都会结束"));
        let all = [
            heals.map(|text| ending("heals", text, bounds.heals != Some(0), unhealed)),
            after_crashes.map(|text| ending("restarts", text, restarts > 0, down)),
            pauses.map(|text| Assumption::new("pauses", text)),
        ];
        all.into_iter().flatten()
    }

    /// The nodes, messages and writes that the budget's faults leave alone.
    fn faults_left_out(&self) -> impl Iterator<Item = Assumption> {
        let faults = self.bounds.budget.faults;
        let only = |id, key, verb: StaticText| {
            let targets = self.bounds.budget.targets(key)?;
            let names = targets.as_str();
            let text = localized!("only {names} may {}", "只有 {names} 会{}", verb);
            Some(Assumption::new(id, text).lifted_by(remove(&format!("of {names}"))))
        };
        let hits_messages = faults.drops > 0 || faults.duplicates > 0;
        let local = (self.implied.has_local_messages && hits_messages).then(|| {
            let text = localized!(
                "a message to \"me\" is never lost or duplicated",
                "发给“me”的消息不会丢失或重复"
            );
            let lift = localized!("send it to another node", "把它发给另一个节点");
            Assumption::new("local-messages", text).lifted_by(lift)
        });
        let writes = (self.implied.orders_writes && self.crashes() > 0).then(|| {
            let text = localized!("a forced write flushes lazy ones", "强制写入会刷出延迟写入");
            Assumption::new("ordered-writes", text).lifted_by(remove("writes ordered"))
        });
        let crashes = only("crash-targets", "crash", StaticText::new("crash", "崩溃"));
        let pauses = only("pause-targets", "pause", StaticText::new("pause", "暂停"));
        [crashes, pauses, local, writes].into_iter().flatten()
    }

    fn requests(&self) -> impl Iterator<Item = Assumption> {
        let Implied { queuing_types: types, queuing_clients: clients, .. } = &self.implied;
        let queue = (!types.is_empty()).then(|| {
            let text = localized!(
                "requests to {types} are served one at a time",
                "{types} 一次只处理一个请求"
            );
            let lift = localized!(
                "add \"concurrent requests\" to the node",
                "在节点中加上“concurrent requests”"
            );
            Assumption::new("request-queue", text).lifted_by(lift)
        });

        let sessions = (!clients.is_empty()).then(|| {
            let text = localized!(
                "each {clients} runs one operation at a time",
                "每个 {clients} 一次只执行一个操作"
            );
            let lift = localized!("ask different clients", "把请求交给不同的客户端");
            Assumption::new("sequential-clients", text).lifted_by(lift)
        });

        let order = self.implied.orders_requests.then(|| {
            let text = localized!(
                "each node gets its requests in the given order",
                "每个节点按给定顺序收到请求"
            );
            let lift = localized!("ask in another order", "换一种请求顺序");
            Assumption::new("request-order", text).lifted_by(lift)
        });

        let guess = self.implied.has_guessed_request.then(|| {
            let text = localized!(
                "an answer ends the oldest open request, which is a guess",
                "响应结束的是最早的未完成请求，这只是推测"
            );
            Assumption::new("answer-order", text)
        });

        [queue, sessions, order, guess].into_iter().flatten()
    }

    fn limit(&self) -> Option<Assumption> {
        let count = grouped_by(self.pruned, ',');
        let text = localized!(
            "within the limit (pruned states: {count})",
            "在 limit 之内（剪去 {count} 个状态）"
        );
        (self.pruned > 0).then(|| Assumption::new("limit", text).lifted_by(remove("limit")))
    }

    fn fairness(&self) -> Assumption {
        let assumed = self.bounds.assumptions;
        if assumed.delay.is_some() && !assumed.untimed {
            let text = localized!(
                "for liveness, faults end and scheduling is fair",
                "对于活性，故障终会停止且调度公平"
            );
            return Assumption::new("fairness", text);
        }
        let text = localized!(
            "for liveness, faults end, scheduling is fair, and messages then arrive before timers \
             fire",
            "对于活性，故障终会停止，调度公平，此后消息先于定时器到达"
        );
        let Implied { is_script, has_reliable_links, has_timers, .. } = self.implied;
        let can_race = is_script && has_timers && !has_reliable_links && !assumed.untimed;
        let lift = localized!("add \"network delay\"", "加上“network delay”");
        Assumption::new("fairness", text).lifted_if(can_race, lift)
    }
}
