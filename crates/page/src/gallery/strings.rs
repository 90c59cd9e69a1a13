//! Words of the front door, the gallery and the search.

use splitbrain_base::lang::{Lang, StaticText};

use crate::strings::words;

words! {
    QUESTION: "Three acceptors have to agree on one value.", "三个接受者要就一个值达成一致。";
    QUESTION_MORE: "Any of them may crash. How do they do it?", "其中任何一个都可能崩溃。怎么办到？";
    CLICK_TO_CRASH: "Press a node to crash it.", "点一下节点，就能让它崩溃。";
    WORKBENCH: "Open it large", "放大打开";
    DOORS: "Or begin with your question", "或者从你的问题开始";
    HAPPENED: "It happened", "真实发生过";
    CLIENT: "client", "客户端";
    CHALLENGES: "Can you break it?", "你能破坏它吗？";
    OWN: "Your own", "你自己的";
    WRITE_PROTOCOL: "Write your own protocol", "编写自己的协议";
    WRITE_PROTOCOL_MORE: "Thirty lines that run as you type. Then search every schedule.",
        "三十行代码，边写边运行，再穷举所有调度。";
    GO_ON_WRITING: "Go on with your script", "继续写你的脚本";
    EXERCISES: "Exercises: mend a protocol", "练习：修好一个协议";
    OPEN_TRACE: "Open a trace of your system", "打开你自己系统的记录";
    OPEN_TRACE_MORE:
        "Logs, spans, JSON lines, TLC or ITF. Or drop the files anywhere: they stay in this browser.",
        "日志、span、JSON 行、TLC 或 ITF，也可以把文件拖到页面上。文件不会离开浏览器。";
    JUDGE_HISTORY: "Judge what your clients were told", "判定你的客户端得到的答复";
    JUDGE_HISTORY_MORE: "A history of Jepsen, Knossos or Porcupine, or JSON.",
        "Jepsen、Knossos、Porcupine 的历史记录，或 JSON。";
    EMPTY_STAGE: "An empty stage", "空白舞台";
    EMPTY_STAGE_MORE: "Choose the nodes, the requests and the faults.", "自己选节点、请求和故障。";
    STORIES: "Stories", "讲解";
    BEGIN: "Begin", "开始";
    CONTINUE: "Go on", "继续";
    SEEN: "seen", "已看完";
    MORE_STORIES: "More:", "更多：";
    SEARCH: "Search", "搜索";
    SEARCH_HINT: "Search: 2PC, split brain, virtual nodes…", "搜索：2PC、脑裂、虚拟节点……";
    ALSO_ABOUT_IT: "Also about it", "也与此有关";
    CHAPTERS: "To read", "文档";
    START_HERE: "start here", "从这里开始";
    TO_READ: "to read", "文档";
    NEXT: "Next:", "下一个：";
    NOTHING_FOUND: "Nothing found.", "没有找到。";
}

pub fn all_stories(count: usize, lang: Lang) -> String {
    match lang {
        Lang::En => format!("All {count} stories"),
        Lang::Zh => format!("全部 {count} 个讲解"),
    }
}

pub fn minutes(count: u32, lang: Lang) -> String {
    match lang {
        Lang::En => format!("{count} min"),
        Lang::Zh => format!("{count} 分钟"),
    }
}

/// How much of a path is left: `6 stories, 5 min` or `2 of 6 seen, 3 min left`.
pub fn way(seen: usize, stories: usize, minutes: u32, lang: Lang) -> String {
    match (lang, seen) {
        (Lang::En, 0) => format!("{stories} stories, {minutes} min"),
        (Lang::En, seen) if seen == stories => "all seen".to_string(),
        (Lang::En, seen) => format!("{seen} of {stories} seen, {minutes} min left"),
        (Lang::Zh, 0) => format!("{stories} 个讲解，{minutes} 分钟"),
        (Lang::Zh, seen) if seen == stories => "已全部看完".to_string(),
        (Lang::Zh, seen) => format!("已看 {seen}/{stories}，还剩 {minutes} 分钟"),
    }
}

/// What the search took the words for, around its name.
pub const TAKEN_FOR: StaticText = StaticText::new("Results for ", "搜索结果：");

pub fn found(count: usize, lang: Lang) -> String {
    match (lang, count) {
        (Lang::En, 1) => "1 story".to_string(),
        (Lang::En, count) => format!("{count} stories"),
        (Lang::Zh, count) => format!("{count} 个讲解"),
    }
}

pub fn solved(solved: usize, all: usize, lang: Lang) -> String {
    match lang {
        Lang::En => format!("{solved} of {all} solved"),
        Lang::Zh => format!("已完成 {solved}/{all}"),
    }
}
