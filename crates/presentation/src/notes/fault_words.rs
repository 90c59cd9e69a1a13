//! A fault in the few words that stand on its line in the timeline.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_sim::fault::Fault;

use crate::cluster::groups::cut_off;
use crate::events::lanes::At;
use crate::notes::fault_titles::faults_sentence;
use crate::notes::unsent::unsent_by;
use crate::player::{Moment, Player};
use crate::text::words::{ms, name, names};

/// The words for faults that share a highlight, and their sentence if that says more. A node's
/// fault stands on its lane, so its words do not name it.
pub fn fault_words(
    player: &dyn Player,
    faults: &[&Fault],
    at: At,
) -> (LocalizedText, Option<LocalizedText>) {
    if let [fault] = faults
        && let Some(words) = short_label(player, fault, at)
    {
        return (words, None);
    }
    let words = match faults[0] {
        Fault::Cut { .. } | Fault::CutOneWay { .. } | Fault::Partition { .. } => {
            localized!("links cut", "链路切断")
        }
        Fault::Heal { .. } => localized!("links healed", "链路恢复"),
        Fault::DriftClock { .. } => localized!("clock drifts", "时钟漂移"),
        Fault::SlowNode { step_us: 0, .. } | Fault::SlowLink { extra_us: 0, .. } => {
            localized!("normal speed", "恢复正常速度")
        }
        Fault::SlowNode { .. } => localized!("slows down", "变慢"),
        Fault::SlowLink { from, to, .. } => {
            let [from, to] = [*from, *to].map(|node| name(player.cluster(), node));
            localized!("{from} → {to} slow", "{from} → {to} 变慢")
        }
        Fault::Twin { .. } => localized!("twin", "孪生节点"),
        Fault::Rot { .. } => localized!("bit rot", "位衰减"),
        _ => localized!("fault", "故障"),
    };
    (words, Some(faults_sentence(player, faults, at)))
}

/// Returns a label of a few words for a fault; `None` if describing it takes a sentence.
fn short_label(player: &dyn Player, fault: &Fault, at: At) -> Option<LocalizedText> {
    let name = |node| name(player.cluster(), node);
    Some(match *fault {
        Fault::TearWrite { .. } if player.simulation().tears_write(at.event) => {
            localized!("crashes in a write", "写盘时崩溃")
        }
        Fault::Crash { .. } if !unsent_by(player, at.event).is_empty() => {
            localized!("crashes before it sends", "发送前崩溃")
        }
        Fault::Crash { .. } | Fault::TearWrite { .. } => localized!("crashes", "崩溃"),
        Fault::Restart { .. } => localized!("restarts", "重启"),
        Fault::RestartDiskLost { .. } => localized!("restarts, disk lost", "重启，磁盘已清空"),
        Fault::Pause { .. } => localized!("pauses", "暂停"),
        Fault::Resume { .. } => localized!("resumes", "继续运行"),
        Fault::Partition { ref side } => {
            localized!("{} cut off", "{} 被隔离", names(player.cluster(), side))
        }
        Fault::Cut { a, b } => {
            let (a, b) = (name(a), name(b));
            localized!("{a} ↔ {b} cut", "{a} ↔ {b} 切断")
        }
        Fault::CutOneWay { from, to } => {
            let (from, to) = (name(from), name(to));
            localized!("{from} → {to} cut", "{from} → {to} 切断")
        }
        Fault::Heal { a, b } => {
            let (a, b) = (name(a), name(b));
            localized!("{a} ↔ {b} healed", "{a} ↔ {b} 恢复")
        }
        Fault::HealCuts | Fault::HealEverything => healed(player, at),
        Fault::JumpClock { by_us, .. } => {
            let (sign, by) = (if by_us < 0 { '−' } else { '+' }, ms(by_us.unsigned_abs()));
            localized!("clock {sign}{by} ms", "时钟 {sign}{by} ms")
        }
        _ => return None,
    })
}

/// The words for the end of all cuts, which name the node that was cut off if it is only one.
fn healed(player: &dyn Player, at: At) -> LocalizedText {
    let before = Moment { applied: at.event, time: at.time };
    let picture = player.picture(before);
    let side = picture.partition.as_ref().map_or_default(|(_, side)| side.as_slice());
    match cut_off(side, &player.groups(&picture, before))[..] {
        [node] if !side.is_empty() => {
            let node = name(player.cluster(), node);
            localized!("{node} rejoins", "{node} 重新连通")
        }
        _ => localized!("healed", "已恢复"),
    }
}
