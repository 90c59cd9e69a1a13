//! Why a property that several protocols share has not been put to the test.

use splitbrain_base::lang::StaticText;
use splitbrain_judge::clients::WatchedClients;
use splitbrain_judge::operation::Action;
use splitbrain_presentation::verdict::checks::{SoFar, TOO_MANY_ORDERS, unless};
use splitbrain_sim::protocol::Property;

use crate::register_clients::{FRESH, LINEARIZABLE};
use crate::replicated_log::{EXACTLY_ONCE, STATE_MACHINES};

pub const NO_WRITE: StaticText =
    StaticText::new("no write has been acknowledged yet", "尚无写入得到确认");
pub const NOT_REPLICATED: StaticText =
    StaticText::new("no entry has reached a second server yet", "尚无条目到达第二台服务器");

/// Returns `why`, unless the observer has reported evidence for the property.
pub fn without_evidence(property: Property, so_far: &SoFar, why: StaticText) -> Option<StaticText> {
    (!so_far.has_evidence_for(property)).then_some(why)
}

/// The reason for a property of clients' histories, or `otherwise` for any other property.
pub fn of_clients(
    property: Property,
    so_far: &SoFar,
    clients: Option<&WatchedClients>,
    otherwise: Option<StaticText>,
) -> Option<StaticText> {
    match property {
        LINEARIZABLE if clients.is_some_and(WatchedClients::has_stopped) => Some(TOO_MANY_ORDERS),
        LINEARIZABLE => {
            unless(has_result(so_far), "no operation has returned a value yet", "尚无操作返回值")
        }
        FRESH if !so_far.has_read() => {
            Some(StaticText::new("no client has read a register yet", "尚无客户端读过寄存器"))
        }
        FRESH if !so_far.has_plain_read() => Some(StaticText::new(
            "it does not apply after an add or a compare-and-swap",
            "不适用于加法或比较并交换之后的寄存器",
        )),
        FRESH => unless(
            has_read_after_write(so_far),
            "no read has followed a completed write yet",
            "尚无读取发生在已完成的写入之后",
        ),
        _ => otherwise,
    }
}

/// Whether a read or an update has completed. Any history of writes alone is linearizable.
fn has_result(so_far: &SoFar) -> bool {
    so_far.lanes.operations.iter().any(|operation| {
        !matches!(operation.access.action, Action::Write(_))
            && operation.answered().is_some_and(|at| at.event < so_far.applied)
    })
}

fn has_read_after_write(so_far: &SoFar) -> bool {
    let mut first_write = [u32::MAX; 256];
    for operation in &so_far.lanes.operations {
        let Some(end) = operation.answered().filter(|at| at.event < so_far.applied) else {
            continue;
        };
        let written = &mut first_write[usize::from(operation.access.key)];
        match operation.access.action {
            Action::Read(_) if *written <= operation.asked.event => return true,
            Action::Write(_) => *written = end.event.min(*written),
            _ => {}
        }
    }
    false
}

/// What a property of a replicated log waits for.
pub fn of_log(property: Property) -> StaticText {
    match property {
        STATE_MACHINES => {
            StaticText::new("no two servers have applied an entry yet", "尚无两台服务器应用过条目")
        }
        EXACTLY_ONCE => StaticText::new("no write has been applied yet", "尚无写入被应用"),
        _ => StaticText::new("nothing is committed yet", "尚无条目被提交"),
    }
}
