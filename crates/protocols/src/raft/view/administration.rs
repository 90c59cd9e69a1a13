//! Texts of the parameters about snapshots, about handing over, and about members.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::protocol_view::ParamWords;

use crate::raft::view::rules::ON;

pub const SNAPSHOT: ParamWords = (
    StaticText::new("What a snapshot holds", "快照的内容"),
    StaticText::new(
        "What is committed, with the term of its last entry and each client’s last command",
        "已提交的内容，连同最后一个条目的任期和每个客户端的最后一个命令",
    ),
    &[
        ("whole", ON),
        (
            "uncommitted",
            StaticText::new("off: entries that are not committed, too", "关闭：未提交的条目也算"),
        ),
        ("noterm", StaticText::new("off: the term is left out", "关闭：不含任期")),
        (
            "nosessions",
            StaticText::new("off: clients’ commands are left out", "关闭：不含客户端的命令"),
        ),
    ],
);

pub const INSTALL: ParamWords = (
    StaticText::new("Replace a log that conflicts", "替换冲突的日志"),
    StaticText::new(
        "A follower takes the snapshot in place of its log, unless that has the snapshot’s last entry",
        "跟随者以快照替换自己的日志，除非日志中已有快照的最后一个条目",
    ),
    &[
        ("conflict", ON),
        ("always", StaticText::new("off: replaces every log", "关闭：替换任何日志")),
        ("shorter", StaticText::new("off: replaces only shorter logs", "关闭：只替换较短的日志")),
    ],
);

pub const TRANSFER: ParamWords = (
    StaticText::new("Hand over to who has all", "移交给日志完整的服务器"),
    StaticText::new(
        "The next leader runs when it has the leader’s whole log",
        "下一任领导者拥有完整日志之后才竞选",
    ),
    &[
        ("ready", ON),
        ("early", StaticText::new("off: runs at once", "关闭：立即竞选")),
        ("lease", StaticText::new("off: the leader keeps its lease", "关闭：领导者保留租约")),
    ],
);

pub const CHANGE: ParamWords = (
    StaticText::new("Change members with care", "谨慎变更成员"),
    StaticText::new(
        "One at a time, after the last change and an entry of the leader’s term are committed",
        "每次一个；上一次变更和领导者本任期的一个条目提交之后才能变更",
    ),
    &[
        ("safe", ON),
        ("any", StaticText::new("off: any number at once", "关闭：一次变更任意多个")),
        (
            "overlap",
            StaticText::new("off: does not wait for the last change", "关闭：不等上一次变更提交"),
        ),
        (
            "2015",
            StaticText::new(
                "off: does not wait for an entry of its term, as until 2015",
                "关闭：不等本任期的条目提交，如 2015 年之前",
            ),
        ),
    ],
);

pub const JOINT: ParamWords = (
    StaticText::new("Old and new members decide", "新旧成员共同决定"),
    StaticText::new(
        "While several servers change, a majority of both groups is needed",
        "变更多个服务器期间，新旧两组都要有多数派同意",
    ),
    &[
        ("both", ON),
        ("new", StaticText::new("off: only the new ones decide", "关闭：只由新成员决定")),
        (
            "early",
            StaticText::new("off: does not wait until that is committed", "关闭：不等其提交就结束"),
        ),
    ],
);

pub const CATCHUP: ParamWords = (
    StaticText::new("New servers learn first", "新服务器先学习"),
    StaticText::new(
        "A new server gets the whole log before it counts",
        "新服务器先得到完整日志，然后才计票",
    ),
    &[("on", ON), ("off", StaticText::new("off: counts at once", "关闭：立即计票"))],
);

pub const REMOVED: ParamWords = (
    StaticText::new("Lead until the removal is committed", "领导到移除提交为止"),
    StaticText::new(
        "A leader that is removed brings this to the others before it goes",
        "被移除的领导者先把这件事告诉其他服务器，然后离开",
    ),
    &[("leads", ON), ("leaves", StaticText::new("off: goes at once", "关闭：立即离开"))],
);
