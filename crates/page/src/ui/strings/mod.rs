//! Texts that several features share. Each feature has its own in a file `strings.rs`.

pub mod budget;
pub mod codes;
pub mod sentences;

use splitbrain_base::words;

pub(crate) use splitbrain_presentation::text::fault_words as faults;

words! {
    GALLERY: "Stories", "讲解";
    THEME: "Theme", "主题";
    SHARE: "Share", "分享";
    EXPLORE: "Model-check", "模型检查";
    EXPERIMENTS: "Experiments", "实验";
    MORE: "More", "更多";
    MENU: "Menu", "菜单";
    CLOSE: "Close", "关闭";
    OPEN_FULL: "Open full view ↗", "打开完整视图 ↗";
    STORY: "Story", "讲解";
    RULES: "Rules", "规则";
    FAULTS: "Faults", "故障";
    SCRIPT: "Requests and faults", "请求与故障";
    FAULT_NEW: "Add fault", "添加故障";
    UNDO: "Undo", "撤销";
    REDO: "Redo", "重做";
    EDIT: "Edit", "编辑";
    DELETE: "Delete", "删除";
    NODE: "Node", "节点";
    APPLY: "Apply", "应用";
    CANCEL: "Cancel", "取消";
    SIDES: "Compare", "对比";
    PUT_BESIDE: "Compare with…", "对比…";
    PUT_BESIDE_TITLE: "Compare this run", "对比这次运行";
    PICTURE: "Cluster", "集群";
    TOOLS: "Tools", "工具";
    CRASH: "Crash", "崩溃";
    LEGEND: "Message types", "消息类型";
    TOOL_HINT_NODE: "Click a node.", "点击一个节点。";
    ASK_TITLE: "Send request", "发送请求";
    DIAGRAM: "Timeline", "时间线";
    LOG: "Events", "事件";
    VIEWS: "View", "视图";
    STATE: "State", "状态";
    TO_THE_RULE: "go to the rule", "转到该规则";
    PLAY: "Play", "播放";
    PAUSE: "Pause", "暂停";
    CLICK_TO_PLAY: "Play or pause", "播放或暂停";
    SHEETS: "Details", "详情";
    SHARE_TITLE: "Share this run", "分享这次运行";
    SHARE_EXPERIMENT: "Share this experiment", "分享这个实验";
    SAVE_FILE: "Save as file", "保存为文件";
    NEW: "New blank scenario", "新建空白场景";
    OPEN_FILE: "Open a file…", "打开文件…";
    DEFINITION: "Definition", "定义";
    IN_GLOSSARY: "Open the glossary", "打开术语表";
    NOT_EDITABLE: "That can’t be changed in this run.", "这次运行不支持此修改。";
    FAILURES: "Failures", "典型故障";
    SITE_MENU: "Protocols and tools", "协议与工具";
    HELP: "Help", "帮助";
}
