//! What the narration tells of the disk array, and its findings in Chinese.

use splitbrain_presentation::localized;
use splitbrain_presentation::player::LocalizedText;
use splitbrain_presentation::remark::RemarkKind::Answer;
use splitbrain_presentation::remark::{Remark, Remarked};
use splitbrain_sim::protocol::Goal;
use splitbrain_sim::world_view::{WorldView, is_running};

use crate::disks::controller::spaced;
use crate::disks::{CONTROLLER, Disks, Failure, Finding, Request, Response};

pub fn remark(on: Remarked<Disks>) -> Option<Remark> {
    let Remarked::Response(response) = on else { return None };
    Some(Answer.says(answer(response)))
}

fn answer(response: &Response) -> LocalizedText {
    let reason = |failure| match failure {
        Failure::Unreadable => localized!("too few shards are readable", "可读的分片不足"),
        Failure::TimedOut => localized!("too few disks reply", "响应的磁盘不足"),
    };
    match (response.request, response.result) {
        (Request::Read(block), Ok(value)) => {
            localized!("returns {block} = {value}", "返回 {block} = {value}")
        }
        (Request::Write(block, _), Ok(value)) => {
            localized!("has written {block} = {value}", "成功写入 {block} = {value}")
        }
        (Request::Read(block), Err(failure)) => {
            localized!("cannot read {block}: {}", "无法读取 {block}：{}", reason(failure))
        }
        (Request::Write(block, _), Err(failure)) => {
            localized!("cannot write {block}: {}", "无法写入 {block}：{}", reason(failure))
        }
    }
}

pub fn goal_text(world: &dyn WorldView<Disks>, goal: Goal) -> LocalizedText {
    match goal {
        Goal::Idle => localized!("no requests yet", "尚无请求"),
        Goal::Reached => localized!("the controller has no open request", "控制器没有未完成的请求"),
        Goal::Possible => localized!("a request is in progress", "有请求正在处理"),
        Goal::Impossible if is_running(world, CONTROLLER) => {
            localized!("a write cannot reach enough disks", "写入无法到达足够多的磁盘")
        }
        Goal::Impossible => localized!("the controller is not running", "控制器没有在运行"),
    }
}

pub(crate) fn finding(finding: &Finding) -> LocalizedText {
    let zh = match finding {
        Finding::Expected(stripes) => {
            let stripes: Vec<String> = stripes.iter().map(|stripe| spaced(stripe)).collect();
            format!("各磁盘上应当是 {}", stripes.join(" 或 "))
        }
        Finding::RightRead { block, value } => format!("读 {block} 返回了正确的值 {value}"),
        Finding::WrongRead { block, value, expected } => {
            format!("读 {block} 返回了 {value} 而不是 {expected}，且没有报错")
        }
        Finding::WrongWrite { block, value, expected } => {
            format!("控制器把 {block} 当成了 {value} 而不是 {expected}，并据此写入分片")
        }
        Finding::Intact { intact, of } => format!("{of} 个分片中有 {intact} 个完好"),
        Finding::Lost { intact: 0, .. } => String::from("没有完好的分片"),
        Finding::Lost { intact, needed } => {
            format!("条带需要 {needed} 个分片，只有 {intact} 个完好")
        }
        Finding::Leak { disk, difference } => {
            format!("{disk} 上新旧两个份额的异或是 {difference}，恰好等于两个秘密的异或")
        }
    };
    LocalizedText::new(finding.to_string(), zh)
}
