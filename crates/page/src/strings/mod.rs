//! Every string of the page, in both languages: one without its translation does not compile.

/// Declares texts: `NAME: "English", "Chinese";`
macro_rules! words {
    ($($name:ident: $en:literal, $zh:literal;)*) => {
        $(pub const $name: splitbrain_base::lang::StaticText =
            splitbrain_base::lang::StaticText::new($en, $zh);)*
    };
}

pub mod changes;
pub mod costs;
pub mod editor;
pub mod embeds;
pub mod explorer;
pub mod faults;
pub mod gallery;
pub mod imported_history;
pub mod imported_trace;
pub mod lanes;
pub mod logs;
pub mod problems;
pub mod ring;
pub mod rounds;
pub mod sentences;
pub mod side_rows;
pub mod story;

use splitbrain_base::lang::StaticText;

words! {
    // The frame of the page.
    BRAND: "Splitbrain", "Splitbrain";
    GALLERY: "Gallery", "示例";
    GALLERY_OPEN: "Choose a scenario", "选择场景";
    OTHER_LANG: "中文", "English";
    THEME: "Theme", "主题";
    THEME_AUTO: "as the device", "跟随系统";
    THEME_LIGHT: "light", "浅色";
    THEME_DARK: "dark", "深色";
    THEME_CONTRAST: "high contrast", "高对比度";
    SHARE: "Share", "分享";
    EXPLORE: "Search every schedule", "穷举所有调度";
    MORE: "More", "更多";
    CLOSE: "Close", "关闭";
    OPEN_FULL: "Open full ↗", "完整打开 ↗";
    // Story.
    STORY: "Story", "讲解";
    NOTE_BACK: "Previous note", "上一条讲解";
    NOTE_NEXT: "Next note", "下一条讲解";
    TRY_THIS: "Try this", "试一试";
    // Rules and set-up.
    RULES: "Rules", "规则";
    BREAK_ONE: "Switch one off and see what goes wrong", "关掉一条试试";
    SETUP: "Set-up", "设置";
    SEED: "Seed", "种子";
    SEED_NEW: "New seed", "换一个种子";
    UNTIL: "Run length, ms", "运行时长，毫秒";
    LOSS: "Random loss, %", "随机丢包率（%）";
    VALUE_MAJORITY: "majority", "多数派";
    VALUE_ALL: "all", "全部";
    CAVEATS: "What the model leaves out", "模型没有包含的";
    // Faults.
    FAULTS: "Faults", "故障";
    SCRIPT: "Requests and faults", "请求与故障";
    FAULT_ADD: "+ Something fails", "+ 发生故障";
    FAULT_NEW: "Something fails", "发生故障";
    FAULT_SENTENCE: "At {at} ms: {what}", "{at} ms：{what}";
    REQUEST_ADD: "+ A client asks", "+ 客户端请求";
    REQUEST_SENTENCE: "At {at} ms a client asks {node} {what}", "{at} ms：客户端请求 {node} {what}";
    REQUEST_KIND: "What the client asks for", "客户端请求什么";
    UNDO: "Undo", "撤销";
    REDO: "Redo", "重做";
    EDIT: "Edit", "编辑";
    DELETE: "Delete", "删除";
    NO_FAULTS: "Nothing fails yet. Click a node or a message, or pick a tool above the picture.",
        "还没有故障。点击节点或消息，或在画面上方选一个工具。";
    FOUND_NOTHING: "found nothing to act on", "没有作用对象";
    NOT_HERE: "not on this side: names a node it does not have", "此侧不发生：没有这个节点";
    AFTER_END: "after the end of the run", "在运行结束之后";
    NOT_ASKED_HERE: "not on this side: it takes no such request", "此侧不发生：不接受这样的请求";
    TIME_MS: "Time, ms", "时间，毫秒";
    KIND: "Kind", "种类";
    NODE: "Node", "节点";
    NODES: "Nodes on one side", "一侧的节点";
    FROM: "From", "从";
    TO: "To", "到";
    NTH: "Nth message on the link", "该链路上的第几条消息";
    BY_MS: "By, ms", "多少毫秒";
    RATE: "Clock rate, ‰", "时钟速率,‰";
    APPLY: "Apply", "应用";
    CANCEL: "Cancel", "取消";
    BAD_TIME: "A time is a number of milliseconds, like 38 or 38.5.", "时间是毫秒数，如 38 或 38.5。";
    BAD_NUMBER: "That is not a number that fits here.", "这里需要一个合适的数字。";
    BAD_SIDE: "Choose at least one node, and leave one out.", "至少选一个节点，并至少留下一个。";
    BAD_LINK: "A link needs two different nodes.", "链路需要两个不同的节点。";
    // Side by side.
    SIDES: "Compare", "对比";
    ALL_HOLD: "all hold", "全部成立";
    RULES_AS_THEY_ARE: "All settings as they come", "全部为默认设置";
    SIDE_REMOVE: "Take away", "移除";
    PUT_BESIDE: "Compare with…", "对比…";
    PUT_BESIDE_TITLE: "Compare this run", "对比这次运行";
    BESIDE_SAME: "The same protocol: switch one of its rules off and compare.",
        "同一协议：关掉它的一条规则，然后对比。";
    BESIDE_OTHER: "The same requests and faults, as far as it knows them.",
        "同样的请求和故障，只要对它有意义。";
    BESIDE_HOW:
        "Same requests, same faults, another protocol. Click a side to see its rules and state.",
        "同样的请求，同样的故障，另一个协议。点击一侧可查看它的规则和状态。";
    BESIDE_FULL: "There is no room for more. Take one away first.", "没有更多位置。请先移除一侧。";
    // Branches.
    BRANCHES: "Branches", "分支";
    BRANCH_NOW: "this run", "当前运行";
    BRANCH_BACK: "return", "返回";
    BRANCH_HERE: "Branch here", "在此分支";
    // The picture.
    PICTURE: "Cluster", "集群";
    TOOLS: "Tools", "工具";
    SELECT: "Select", "选择";
    CRASH: "Crash", "崩溃";
    RESTART: "Restart", "重启";
    PAUSE_NODE: "Pause", "暂停节点";
    CUT: "Cut", "切断";
    DROP: "Drop", "丢弃";
    DELAY: "Delay", "延迟";
    DUPLICATE: "Duplicate", "重复";
    CORRUPT: "Corrupt", "损坏";
    SKEW: "Set clock wrong", "时钟偏移";
    SLOW: "Slow", "放慢";
    LOSE_DISK: "Wipe disk", "磁盘数据丢失";
    ASK: "Client request", "客户端请求";
    HEAL_ALL: "Repair all", "全部恢复";
    LEGEND: "Message types", "消息类型";
    TOOL_HINT_NODE: "Click a node.", "点击一个节点。";
    TOOL_HINT_MESSAGE: "Click a message in flight.", "点击一条在途消息。";
    TOOL_HINT_CUT: "Draw a line between nodes, or click one.",
        "在节点之间画线，或点击一个节点。";
    TOOL_HINT_SLOW: "Click a node, or a message to slow its link.",
        "点击节点，或点击消息以放慢其链路。";
    // Acts in menus.
    ACT_ASK: "A client asks…", "客户端请求…";
    BAD_WORD: "1 to 12 small letters or digits.", "1 到 12 个小写字母或数字。";
    ASK_TITLE: "A client asks", "客户端请求";
    // The diagram and the log.
    DIAGRAM: "Space-time diagram", "时空图";
    LOG: "Events", "事件";
    LOG_EARLIER: "earlier events", "更早的事件";
    LOG_LATER: "later events", "更晚的事件";
    LOG_FUTURE: "still to come", "尚未发生";
    LOG_EMPTY: "Nothing has happened.", "什么都还没有发生。";
    VIEWS: "View", "视图";
    // State.
    STATE: "State", "状态";
    MEMORY: "in memory", "内存中";
    ON_DISK: "on disk", "磁盘上";
    UNSYNCED: "not yet on disk", "尚未落盘";
    TIMERS: "timers", "定时器";
    CLOCK: "own clock", "本地时钟";
    CHANGED: "changed", "已变化";
    SQUARES: "▪ has answered, ▫ has not", "▪ 已答复，▫ 尚未答复";
    GONE: "lost in the crash", "崩溃中丢失";
    NOTHING: "nothing", "无";
    MORE_ROWS: "… select the node to see all", "……选中节点可查看全部";
    // Properties.
    PROPERTIES: "Must always hold", "必须始终成立";
    SHOW: "show", "查看";
    VERDICT_HOLDS: "holds", "成立";
    VERDICT_VIOLATED: "violated", "被违反";
    VERDICT_LATER: "will be violated", "将被违反";
    VERDICT_WAITING: "not yet", "尚未达到";
    VERDICT_STALLED: "stalled", "停滞";
    VERDICT_IMPOSSIBLE: "impossible at present", "目前不可能";
    RESTS_ON: "Why:", "原因：";
    RULES_BROKEN: "Switched off in this run:", "本次运行中关掉的规则：";
    TO_THE_RULE: "go to the rule", "转到该规则";
    KEEP_IT: "Switch the rule back on", "重新打开规则";
    // Transport.
    TRANSPORT: "Transport", "播放控制";
    TO_START: "To the start", "回到开头";
    STEP_BACK: "One event back", "后退一个事件";
    STEP_ON: "One event on", "前进一个事件";
    PLAY: "Play", "播放";
    PAUSE: "Pause", "暂停";
    SPEED: "Speed", "速度";
    CLICK_TO_PLAY: "Play or pause", "播放或暂停";
    SHEETS: "Details", "详情";
    // Share.
    SHARE_TITLE: "Share this run", "分享这次运行";
    LINK: "Link", "链接";
    COPY: "Copy", "复制";
    COPIED: "Copied", "已复制";
    COPY_FAILED: "Select it and copy by hand", "请手动选择复制";
    START_HERE: "start at this moment", "从此刻开始";
    EMBED_CODE: "Embed code", "嵌入代码";
    EMBED_FOR: "For", "用于";
    EMBED_SHOWS: "Shows", "显示";
    EMBED_PAGE: "In the page", "放进页面";
    EMBED_ONCE: "Once, in the site's set-up", "在站点设置中（一次）";
    EMBED_TELLS: "start where the picture tells most", "从画面最能说明问题处开始";
    PREVIEW: "Preview", "预览";
    QR: "QR code of the link", "链接的二维码";
    QR_TOO_LONG: "The link is too long for a QR code that phones can read off a screen.",
        "链接太长，手机难以从屏幕上识别它的二维码。";
    NOTHING_UPLOADED: "Nothing is uploaded: everything is in the link.", "不上传任何内容：一切都在链接里。";
    LEN_OK: "fits everywhere", "到处都能用";
    LEN_MAIL: "some mail programs may break it", "有些邮件程序可能会截断它";
    LEN_CHAT: "chats may split it: send the file instead", "聊天软件可能会截断它：请改发文件";
    SAVE_FILE: "Save as file", "保存为文件";
    PICTURES: "Pictures at the playhead", "播放位置的图片";
    PICTURES_HINT: "Dropped or pasted here, they open the run again.", "拖放或粘贴到这里，即可再次打开运行。";
    PICTURE_DIAGRAM: "Space-time diagram", "时空图";
    PICTURE_CLUSTER: "Cluster", "集群";
    PICTURE_RING: "Ring", "环";
    EXPORT: "For other tools", "供其他工具使用";
    EXPORT_MERMAID: "Mermaid", "Mermaid";
    COPY_MERMAID: "Copy what is in view for Mermaid", "复制可见部分（Mermaid）";
    EXPORT_SHIVIZ: "ShiViz", "ShiViz";
    EXPORT_ITF: "ITF trace", "ITF 轨迹";
    EXPORT_EVENTS: "Event log", "事件日志";
    EXPORT_HISTORY: "Client history (EDN)", "客户端历史 (EDN)";
    NEW: "Start with an empty stage", "从空场景开始";
    OPEN_FILE: "Open a file…", "打开文件…";
    FILES: "File", "文件";
    // Help.
    HELP: "Help", "帮助";
    OWN_TRACES:
        "Drop a log, spans or a counterexample of your own system on the page, and it is drawn as a run is.",
        "把你自己系统的日志、span 或反例拖到页面上，它会像运行一样画出来。";
    OWN_TRACES_MORE: "What can be read", "能读取什么";
    DOCUMENTATION: "Documentation, with runs to try", "文档，内含可运行的示例";
    KEYS: "Keys", "按键";
    KEYS_ON: "Keys are on", "按键已启用";
    FULLSCREEN: "Full screen", "全屏";
    PRINCIPLE:
        "Everything you do here is a request or a fault with a time. The same list of them and the same seed always give the same run.",
        "你在这里做的一切都是带时间的请求或故障。同样的列表和种子总是得到同样的运行。";
    // Trouble.
    NOT_FETCHED: "A part of this page could not be fetched: is there a network?",
        "页面的一部分未能加载：网络是否可用?";
    FETCH_AGAIN: "Try again", "重试";
    PASTE: "Paste the whole link", "粘贴完整链接";
    OPEN: "Open", "打开";
    OPEN_GALLERY: "Open the gallery", "打开示例";
    SIMULATING: "simulating", "正在模拟";
}

/// The keys and what they do, for the help dialog.
pub const KEY_LIST: &[(&str, StaticText)] = &[
    ("Space", StaticText::new("on to the next note; play or pause", "继续下一条讲解；播放或暂停")),
    ("Enter", StaticText::new("why a promise broke", "为什么被破坏")),
    ("F", StaticText::new("present: picture and note alone", "演示：只有画面和讲解")),
    ("N", StaticText::new("write a note here", "在这里写一条讲解")),
    (
        "← →",
        StaticText::new(
            "one event back or on; with Shift ten",
            "后退或前进一个事件；加 Shift 为十个",
        ),
    ),
    ("PageUp PageDown", StaticText::new("previous or next note", "上一条或下一条讲解")),
    ("Home End", StaticText::new("start or end of the run", "运行的开头或结尾")),
    ("+ −", StaticText::new("faster or slower", "加快或减慢")),
    ("1 – 9", StaticText::new("select a node", "选择节点")),
    ("C R", StaticText::new("crash or restart the selected node", "让选中的节点崩溃或重启")),
    ("P H", StaticText::new("cut the selected node off; heal cuts", "隔离选中的节点；恢复链路")),
    (
        "D L U",
        StaticText::new(
            "drop, delay or duplicate the selected message",
            "丢弃、延迟或重复选中的消息",
        ),
    ),
    ("W", StaticText::new("a client asks", "客户端请求")),
    ("Z", StaticText::new("undo; Ctrl Y to redo", "撤销；Ctrl Y 重做")),
    ("B", StaticText::new("keep this run as a branch", "把这次运行保留为分支")),
    (
        "V",
        StaticText::new(
            "diagram or event list; ring or cluster, with Shift what is below",
            "时空图或事件列表；哈希环或集群，加 Shift 切换下方视图",
        ),
    ),
    (
        "O",
        StaticText::new(
            "an order that explains what clients saw; in a comparison, the other side",
            "能解释客户端所见的一种顺序；对比时切换到另一侧",
        ),
    ),
    ("J", StaticText::new("the next promise that breaks", "下一个被打破的保证")),
    ("S", StaticText::new("share", "分享")),
    ("?", StaticText::new("this help", "本帮助")),
    (
        "Esc",
        StaticText::new("close, let go of the tool or the selection", "关闭；放下工具或取消选择"),
    ),
];
