//! The parameters: sizes, timeouts, and the rules that may be turned off.

use splitbrain_sim::params::{ParamError, ParamSpec, ParamValues, Params};
use splitbrain_sim::protocol::Configured;

use crate::pbft::Pbft;
use crate::quorum::majority;
use crate::replicated_log::timeouts;

/// The rules that can be turned off. All are true in the paper.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Rules {
    pub(super) checks_client_signature: bool,
    pub(super) accepts_once: bool,
    pub(super) counts_senders: bool,
    pub(super) waits_for_commits: bool,
    pub(super) compares_replies: bool,
    pub(super) checks_certificates: bool,
    pub(super) waits_for_view_changes: bool,
    pub(super) carries_prepared: bool,
    pub(super) takes_highest: bool,
    pub(super) verifies_new_view: bool,
    pub(super) joins_weak_quorum: bool,
}

const fn switch(key: &'static str) -> ParamSpec {
    ParamSpec::rule(key, &["on", "off"], "on")
}

/// The paper's `f` and `q` are the keys of faults and requests in links.
const PARAMS: [ParamSpec; 17] = [
    ParamSpec::number("clients", 1, 5, "2"),
    ParamSpec::number("n", 3, 100, "4"),
    ParamSpec::number("tolerate", 0, 33, "0"),
    ParamSpec::rule("quorum", &["safe", "majority", "2f1"], "safe"),
    switch("signed"),
    switch("once"),
    switch("distinct"),
    switch("commit"),
    ParamSpec::rule("replies", &["f1", "1"], "f1"),
    switch("proof"),
    switch("changes"),
    switch("carry"),
    switch("highest"),
    switch("verify"),
    ParamSpec::rule("join", &["f1", "1"], "f1"),
    timeouts::ELECTION,
    timeouts::RETRY,
];

impl Configured for Pbft {
    const PARAMS: &'static [ParamSpec] = &PARAMS;

    fn from_params(params: &Params) -> Result<Pbft, ParamError> {
        let values = params.values(Pbft::PARAMS);
        let n = values.number("n") as u16;
        let f = match values.number("tolerate") as u16 {
            0 => ((n - 1) / 3).max(1),
            f => f,
        };
        if n < 2 * f + 1 {
            let en = format!(
                "tolerate is {f}, but n gives only {n} replicas: {} is the fewest that can run, \
                 and {} keep running with {f} silent",
                2 * f + 1,
                3 * f + 1
            );
            let zh = format!(
                "tolerate 为 {f}，但 n 只给出 {n} 个副本：至少要 {} 个才能运行，\
                 要 {} 个才能在 {f} 个沉默时继续运行",
                2 * f + 1,
                3 * f + 1
            );
            return Err(ParamError::Text { key: "tolerate", en, zh });
        }
        let sizes =
            [("safe", (n + f + 1).div_ceil(2)), ("majority", majority(n)), ("2f1", 2 * f + 1)];
        Ok(Pbft {
            clients: values.number("clients") as u16,
            replicas: n,
            tolerated: f,
            quorum: values.choice("quorum", &sizes),
            rules: Rules::of(values),
            timeout_us: u64::from(values.number("election")) * 1_000,
            retry_us: u64::from(values.number("retry")) * 1_000,
            recovered: Default::default(),
        })
    }
}

impl Rules {
    fn of(values: ParamValues) -> Rules {
        Rules {
            checks_client_signature: values.is("signed", "on"),
            accepts_once: values.is("once", "on"),
            counts_senders: values.is("distinct", "on"),
            waits_for_commits: values.is("commit", "on"),
            compares_replies: values.is("replies", "f1"),
            checks_certificates: values.is("proof", "on"),
            waits_for_view_changes: values.is("changes", "on"),
            carries_prepared: values.is("carry", "on"),
            takes_highest: values.is("highest", "on"),
            verifies_new_view: values.is("verify", "on"),
            joins_weak_quorum: values.is("join", "f1"),
        }
    }
}
