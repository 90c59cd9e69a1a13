//! Words of drafts.

use splitbrain_base::lang::Lang;
use splitbrain_base::{text, words};

words! {
    DRAFTS: "Your drafts", "你的草稿";
    KEPT:
        "What you write or edit is saved in this browser until you delete it, or the browser clears the site’s data. Of the earlier runs that are kept automatically, the latest 50 stay. Use Share to keep a copy elsewhere.",
        "你编写或修改的内容会保存在此浏览器中，直到你删除它，或浏览器清除本站数据。自动保留的早先运行只保存最近 50 个。可以通过“分享”另存一份。";
    EARLIER: "Earlier runs of this visit", "本次访问中早先的运行";
    EARLIER_IS_KEPT: "The earlier run is kept.", "之前的运行已保留。";
    EARLIER_IS_UNSAVED: "The earlier run is not saved, and a reload loses it.",
        "之前的运行没有保存，刷新页面后就会丢失。";
    OPEN_IT: "Open it", "打开";
    KEEP_RUN: "Keep a copy of this run", "为当前运行保留副本";
    AUTOMATIC: "kept automatically", "自动保留";
    COPY: "kept copy", "保留的副本";
    UNSAVED: "not saved", "未保存";
    NONE: "No drafts yet.", "还没有草稿。";
    WRITTEN: "Scripts, scenarios and notes", "脚本、场景和讲解";
    EDITED: "Edited runs", "修改过的运行";
    UNTITLED: "Untitled", "未命名";
    DELETE_ALL: "Delete all edited runs", "删除所有修改过的运行";
    UNDO_DELETE: "Undo delete", "撤销删除";
    RESTORE: "Restore your draft", "恢复草稿";
    NOT_SAVED:
        "Your work is not saved, because this browser’s storage is full or blocked. Save it as a file under Share, or make room under “Your drafts” in the menu.",
        "你的修改没有保存，因为浏览器的存储空间已满或被禁用。请通过“分享”存为文件，或在菜单的“你的草稿”中腾出空间。";
    NOT_HERE:
        "This work is too long for a link, and this browser has no draft of it. Open its file, or ask its sender for one.",
        "这份内容太长，放不进链接，此浏览器中也没有它的草稿。请打开它的文件，或向发送者索取。";
}

/// The entry of the header's menu that lists the drafts, of which `earlier` are of this visit.
pub fn menu_entry(earlier: usize, lang: Lang) -> String {
    match earlier {
        0 => DRAFTS.get(lang).into(),
        _ => text!(lang, "Earlier runs ({earlier}) and drafts", "早先的运行（{earlier}）和草稿"),
    }
}

pub fn with_faults(title: String, faults: usize, lang: Lang) -> String {
    match faults {
        0 => title,
        1 => text!(lang, "{title} · 1 fault", "{title} · 1 个故障"),
        _ => text!(lang, "{title} · {faults} faults", "{title} · {faults} 个故障"),
    }
}

pub fn undone(steps: usize, lang: Lang) -> String {
    let s = if steps == 1 { "" } else { "s" };
    text!(lang, "{steps} step{s} to redo", "可重做 {steps} 步")
}

pub fn age(saved_ms: u64, now_ms: u64, lang: Lang) -> String {
    let minutes = now_ms.saturating_sub(saved_ms) / 60_000;
    let (hours, days) = (minutes / 60, minutes / (24 * 60));
    match minutes {
        _ if saved_ms == 0 => text!(lang, "from an earlier version", "来自较早的版本"),
        _ if days >= 2 => text!(lang, "{days} days ago", "{days} 天前"),
        _ if hours >= 2 => text!(lang, "{hours} hours ago", "{hours} 小时前"),
        2.. => text!(lang, "{minutes} minutes ago", "{minutes} 分钟前"),
        _ => text!(lang, "just now", "刚刚"),
    }
}
