//! What the narration tells of the disk array, and its notes and findings in Chinese.

use splitbrain_presentation::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::player::LocalizedText;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::RemarkKind::{Answer, Loss, Outcome, Step};
use splitbrain_presentation::remark::{Remark, Remarked};
use splitbrain_sim::protocol::Goal;
use splitbrain_sim::world_view::{WorldView, is_running};

use crate::disks::controller::spaced;
use crate::disks::{CONTROLLER, DiskSet, Disks, Failure, Finding, Note, Request, Response};

pub fn remark(array: &Disks, on: Remarked<Disks>, naming: Naming) -> Option<Remark> {
    Some(match on {
        Remarked::Note(note @ (Note::CannotRebuild { .. } | Note::MarksStale(_))) => {
            Loss.says(array.note(note, naming))
        }
        Remarked::Note(note @ Note::Reconstructs { .. }) => Step.says(array.note(note, naming)),
        Remarked::Note(note) => Outcome.says(array.note(note, naming)),
        Remarked::Finding(_) => return None,
        Remarked::Response(response) => Answer.says(answer(response)),
    })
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

fn listed(disks: DiskSet) -> LocalizedText {
    let names: Vec<String> = disks.iter().map(|disk| disk.to_string()).collect();
    LocalizedText::new(names.join(", "), names.join("、"))
}

pub(crate) fn note(note: Note) -> LocalizedText {
    let zh = match note {
        Note::Corrects { bit } => format!("纠正了校正子指向的第 {bit} 位"),
        Note::DetectsError => String::from("检测到无法纠正的错误"),
        Note::Reconstructs { block, from } => format!("用 {} 恢复出 {block}", listed(from).zh),
        Note::Rebuilds { disk, from } => format!("用 {} 重建 {disk}", listed(from).zh),
        Note::CannotRebuild { disk, readable, needed } => {
            format!("无法重建 {disk}：需要 {needed} 个分片，只能读到 {readable} 个")
        }
        Note::Scrubs { repairs } => format!("巡检条带，重写 {}", listed(repairs).zh),
        Note::Replays => String::from("重放日志中的写入"),
        Note::Resyncs => String::from("发现有未完成的写入，重新同步条带"),
        Note::MarksStale(disks) => format!("把错过写入的 {} 标记为过期", listed(disks).zh),
    };
    LocalizedText::new(note.to_string(), zh)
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
