//! What a fault means for a script's requests, reliable links and fault model.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world_view::WorldView;

use crate::own::OwnProtocol;
use crate::own::backlog::Backlog;
use crate::own::program::NamedProgram;
use crate::own::view::fault_model;

pub fn remark(
    program: &NamedProgram,
    faults: &[TimedFault],
    index: usize,
    before: &dyn WorldView<OwnProtocol>,
) -> Option<LocalizedText> {
    let fault = &faults.get(index)?.fault;
    let sentences = [
        fault_model::remark(&program.script, faults, index),
        on_requests(program, fault, before),
        if program.script.assumptions.reliable { on_links(program, fault, before) } else { None },
    ];
    sentences.into_iter().flatten().reduce(|all, next| localized!("{}. {}", "{}。{}", all, next))
}

fn on_requests(
    program: &NamedProgram,
    fault: &Fault,
    before: &dyn WorldView<OwnProtocol>,
) -> Option<LocalizedText> {
    let (Fault::Crash { node } | Fault::TearWrite { node }) = *fault else { return None };
    let name = program.script.nodes.get(node.index())?;
    let backlog = before.node(node).state?.backlog();
    let oldest = backlog.pending().next()?;
    Some(match backlog.pending().count() {
        1 => localized!(
            "{name}’s request “{oldest}” ends without an answer",
            "{name} 的请求“{oldest}”就此结束，不会有响应"
        ),
        count => localized!(
            "{name}’s {count} pending requests end without an answer",
            "{name} 的 {count} 个未完成请求就此结束，不会有响应"
        ),
    })
}

fn on_links(
    program: &NamedProgram,
    fault: &Fault,
    before: &dyn WorldView<OwnProtocol>,
) -> Option<LocalizedText> {
    let name = |node: NodeId| program.script.nodes.get(node.index());
    Some(match *fault {
        Fault::Drop { message } | Fault::Corrupt { message } => {
            let sender = name(message.from)?;
            localized!(
                "The link is reliable: {sender} retransmits the message, but only while it is up",
                "链路是可靠的：只要 {sender} 在运行，就会重传这条消息"
            )
        }
        Fault::Duplicate { .. } => localized!(
            "The link is reliable, so the receiver discards the second copy",
            "链路是可靠的，接收方会丢弃后到的那一份"
        ),
        Fault::Partition { .. } | Fault::Cut { .. } | Fault::CutOneWay { .. } => localized!(
            "Links are reliable, so what is lost is retransmitted once they heal",
            "链路是可靠的，丢失的消息会在恢复后重传"
        ),
        Fault::Crash { node } | Fault::TearWrite { node } => {
            let name = name(node)?;
            localized!(
                "Lost messages from and to {name} are retransmitted only if it restarts",
                "{name} 收发的消息若已丢失，要等它重启后才会重传"
            )
        }
        Fault::RestartDiskLost { node } => {
            let name = name(node)?;
            localized!(
                "{name} can no longer retransmit what it sent before",
                "{name} 无法再重传此前发出的消息"
            )
        }
        Fault::Restart { node } => {
            let name = name(node)?;
            let backlog = Backlog::on_disk(&program.script, node, before.node(node).synced);
            let (from, kind, _) = backlog.interrupted()?;
            let message = program.message(kind).0;
            localized!(
                "{name} handles {from}’s {message} again, because the crash came before its write",
                "崩溃发生在写盘完成之前，所以 {name} 重新处理 {from} 发来的 {message}"
            )
        }
        _ => return None,
    })
}
