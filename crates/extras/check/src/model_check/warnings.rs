//! Signs that a search covered less than its user may think.

use splitbrain_base::lang::StaticText;
use splitbrain_base::localized;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::script::warning::{Warning, WarningKind};

use crate::model_check::invariants::Reach;
use crate::model_check::report::Budget;

/// Returns the warnings about a search. `has_budget` is false if neither script nor user gave a
/// fault budget.
pub fn of_search(
    protocol: &impl ProtocolView,
    budget: Budget,
    has_budget: bool,
    reach: &Reach,
) -> Vec<Warning> {
    let mut warnings = protocol.script().map_or_default(|script| script.warnings());
    // What has not run in a part of the states may run in the rest.
    if reach.unused_budget.is_none() {
        warnings.retain(|warning| warning.kind != WarningKind::NeverRan);
    }

    let mut warn = |kind, text| warnings.push(Warning { kind, line: None, text });
    if !has_budget {
        let text = localized!(
            "no budget was given, so no faults were injected: try crash=1,lose=1",
            "没有给出预算，因此没有注入故障：可以试试 crash=1,lose=1"
        );
        warn(WarningKind::NoSearch, text);
    }

    let unused = reach.unused_budget.as_deref().unwrap_or_default();
    // Restarts are in the budget by default, one for each crash.
    let is_implied = |key: &str| key == "restart" && unused.contains(&"torn");
    for key in unused.iter().copied().filter(|key| !is_implied(key)) {
        let why = match key {
            "lose" | "duplicate"
                if protocol.hooks().and_then(|hooks| hooks.reliable_links()).is_some() =>
            {
                StaticText::new(": reliable links hide it", "：可靠链路屏蔽了它")
            }
            _ => requirement(key),
        };
        let text = localized!(
            "the budget allows \"{key}\", which could never happen{}",
            "预算允许“{key}”，但它从未能够发生{}",
            why
        );
        warn(WarningKind::UnusedFault, text);
    }

    if budget.timers == 0 && reach.has_armed_timer {
        let text = localized!(
            "no timer fired in the search: add, for example, timer=2 to the budget",
            "搜索中没有定时器触发：可以在预算中加上 timer=2"
        );
        warn(WarningKind::TimerBudget, text);
    } else if reach.timers_ran_out {
        let timers = budget.timers;
        let text = localized!(
            "time stops when a timer is due after timer={timers} is used up, so longer runs are \
             not covered",
            "timer={timers} 用完后，时间会在下一个定时器到期时停止，因此不涵盖更长的运行"
        );
        warn(WarningKind::TimerBudget, text);
    }
    warnings
}

/// The usual reason why a fault of this kind cannot happen.
fn requirement(key: &str) -> StaticText {
    match key {
        "disk" | "restart" => StaticText::new(": it needs a crash", "：它需要先有崩溃"),
        "torn" => StaticText::new(": it needs a write to disk", "：它需要有磁盘写入"),
        "lose" | "duplicate" => {
            StaticText::new(": it needs a message to another node", "：它需要有发给其他节点的消息")
        }
        "timer" => StaticText::new(": it needs a running timer", "：它需要有正在计时的定时器"),
        "twin" => {
            StaticText::new(": it needs a node that is not a client", "：它需要有客户端以外的节点")
        }
        "lie" => StaticText::new(
            ": it needs a message for which the protocol has lies",
            "：它需要协议为某条消息定义了谎言",
        ),
        "rot" => StaticText::new(
            ": it needs stored data that can rot",
            "：它需要有可能发生位衰减的存储数据",
        ),
        _ => StaticText::default(),
    }
}
