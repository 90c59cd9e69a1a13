//! The characteristic failures of each protocol, which its toolbar and "Try next" offer first.

use splitbrain_base::lang::StaticText;
use yew::prelude::*;

use crate::state::edits::EditMsg;
use crate::ui::context::RenderContext;

pub struct Failure {
    pub name: StaticText,
    /// The scenario whose rules, network, requests and faults bring it about.
    pub link: &'static str,
}

const fn failure(link: &'static str, en: &'static str, zh: &'static str) -> Failure {
    Failure { name: StaticText::new(en, zh), link }
}

static FAILURES: &[Failure] = &[
    failure("paxos.duel", "Dueling proposers", "提议者互相抢占"),
    failure("paxos.gap", "Two values chosen", "选定两个值"),
    failure("commit?until=300&f=28c0", "Blocked participant", "参与者阻塞"),
    failure("commit.deadlock", "Deadlock", "死锁"),
    failure("threephase.partition", "Split decision", "决定不一致"),
    failure("threephase.survives", "Coordinator crash", "协调者崩溃"),
    failure("paxoscommit.dead", "Coordinator crash", "协调者崩溃"),
    failure(
        "paxoscommit?n=2&fprep=lazy&until=53&net=f10000&disk=f1000.33000&q=2-0-t1a2b30&f=13c1",
        "Forgotten vote",
        "遗忘投票",
    ),
    failure("ring.hot", "Hot spot", "热点"),
    failure("ring.modulo", "Mass move under modulo", "取模导致大量迁移"),
    failure("register.small", "Stale read", "过期读"),
    failure("register.clock", "Write lost to clock skew", "时钟偏差丢失写入"),
    failure("lock.fencing", "Stale lock holder", "过期的锁持有者"),
    failure("lock.redlock", "Two lock holders", "两个锁持有者"),
    failure("backup.redis", "Split brain", "脑裂"),
    failure("backup.github", "Lost write", "丢失写入"),
    failure("chain.slow", "Stale read", "过期读"),
    failure("chain.middle", "Broken chain", "链条中断"),
    failure("dynamo.sloppy", "Stale read", "过期读"),
    failure("dynamo.cart", "Deleted item returns", "已删除的商品重现"),
    failure("raft.stale", "Stale read", "过期读"),
    failure("raft.split", "Split vote", "选票瓜分"),
    failure("multipaxos.crash", "Leader crash", "领导者崩溃"),
    failure("multipaxos.gap", "Two values in a slot", "一个槽位两个值"),
    failure("vr.crash", "Primary crash", "主节点崩溃"),
    failure("vr.power", "Power failure", "全部断电"),
    failure(
        "pbft?until=300&q=20-0-wx1.20-1-wx2&f=10y2-1-5",
        "Equivocating primary",
        "主节点两面说法",
    ),
    failure("pbft.replies", "Lying replica", "副本说谎"),
    failure("swim.indirect", "False suspicion", "误判怀疑"),
    failure(
        "swim?n=3&suspect=off&until=4000&q=none&f=1000p0.3000g0",
        "Live node declared dead",
        "存活节点被判死亡",
    ),
    failure("disks.rebuild", "Lost stripe", "条带丢失"),
    failure("disks.hole", "Write hole", "写洞"),
];

pub fn of(protocol: &str) -> impl Iterator<Item = &'static Failure> {
    FAILURES.iter().filter(move |it| it.link.split(['.', '?']).next() == Some(protocol))
}

pub fn buttons(context: &RenderContext) -> Html {
    let (ui, protocol) = (context.ui, context.run.scenario.protocol);
    let button = |&Failure { name, link }| {
        let onclick = ui.on_click(EditMsg::FailureStaged { link });
        html! { <button type="button" class="fault" {onclick}>{ ui.t(name) }</button> }
    };
    of(protocol).map(button).collect()
}
