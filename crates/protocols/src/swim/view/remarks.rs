//! What the narration tells of SWIM, and how it states the liveness goal.

use splitbrain_presentation::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::player::LocalizedText;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::RemarkKind::{Answer, Outcome, Timeout};
use splitbrain_presentation::remark::{Remark, Remarked};
use splitbrain_sim::protocol::{Goal, NodeId};
use splitbrain_sim::world_view::{WorldView, is_running};

use crate::swim::{Census, Finding, Members, Spread, Status, Swim};

pub fn remark(swim: &Swim, on: Remarked<Swim>, naming: Naming) -> Option<Remark> {
    Some(match on {
        Remarked::Finding(
            finding @ (Finding::FalseSuspicion { .. }
            | Finding::Crash { spread: Spread::OneSuspects, .. }),
        ) => Timeout.says(swim.finding(finding, naming)),
        Remarked::Finding(finding) => Outcome.says(swim.finding(finding, naming)),
        Remarked::Response(Census { alive, suspect, dead }) => Answer.says(localized!(
            "reports {alive} alive, {suspect} suspect and {dead} dead",
            "报告 {alive} 个存活、{suspect} 个可疑、{dead} 个死亡"
        )),
    })
}

/// The goal is about crashes only, so the text adds whether some node is wrongly considered dead.
pub fn goal_text(world: &dyn WorldView<Swim>, goal: Goal) -> LocalizedText {
    let nodes = || (0..world.node_count()).map(NodeId);
    let is_down: Vec<bool> = nodes().map(|node| world.node(node).state.is_none()).collect();
    let running = nodes().filter(|node| is_running(world, *node));

    let views: Vec<&Members> =
        running.filter_map(|node| Some(&world.node(node).state?.members)).collect();
    let dead_in = |view: &Members, down: bool| {
        view.with_status(Status::Dead).filter(|member| is_down[member.index()] == down).count()
    };
    let (running, crashed) = (views.len(), is_down.iter().filter(|down| **down).count());
    let informed = views.iter().filter(|view| dead_in(view, true) == crashed).count();

    let text = match goal {
        Goal::Idle => localized!("no node has crashed", "没有节点崩溃"),
        _ if running == 0 => localized!("no node is running", "没有节点在运行"),
        _ if crashed == 0 => localized!("every crashed node has restarted", "崩溃的节点都已重启"),
        Goal::Reached => {
            localized!(
                "every running node knows of every crash",
                "每个运行中的节点都已得知所有崩溃"
            )
        }
        Goal::Possible | Goal::Impossible => localized!(
            "{informed} of {running} running nodes have declared every crashed node dead",
            "{running} 个运行中的节点里，有 {informed} 个已宣告所有崩溃的节点死亡"
        ),
    };

    match views.iter().any(|view| dead_in(view, false) > 0) {
        true => localized!(
            "{}, but some views list a live node as dead",
            "{}，但有节点把存活的成员当作已死亡",
            text
        ),
        false => text,
    }
}
