//! Texts of the transport.

use splitbrain_base::lang::Lang;
use splitbrain_base::words;

words! {
    TRANSPORT: "Playback controls", "播放控制";
    TO_START: "Go to start", "回到开头";
    STEP_BACK: "Previous event", "上一个事件";
    STEP_ON: "Next event", "下一个事件";
    RUNNING: "Running", "运行中";
    PAUSED: "Paused", "已暂停";
    SPEED: "Speed", "速度";
    SIMULATING: "simulating", "正在模拟";
}

/// The title of a sandbox. Nodes are called servers where others are their clients.
pub fn sandbox(count: usize, has_clients: bool, lang: Lang) -> String {
    let (en, zh) = if has_clients { ("server", "台服务器") } else { ("node", "个节点") };
    match lang {
        Lang::En if count == 1 => format!("Sandbox, 1 {en}"),
        Lang::En => format!("Sandbox, {count} {en}s"),
        Lang::Zh => format!("沙盒，{count} {zh}"),
    }
}
