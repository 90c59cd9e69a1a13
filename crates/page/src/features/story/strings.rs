//! Texts of stories: the notes, what they are about, and what broke.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::{localized, text, words};
use splitbrain_sim::time::Time;

use crate::state::story::ReadingPace;
use crate::ui::strings::sentences::ms_whole;

words! {
    MODES: "Mode", "模式";
    RUN: "Run", "运行";
    START: "Start", "开始";
    GO_ON: "Continue", "继续";
    SHOW_TIMELINE: "Show timeline", "显示时间线";
    BREAK_IT_YOURSELF: "Break it yourself", "自己动手破坏";
    REPEATS: "From here on, the run repeats itself.", "之后会一直这样重复下去。";
    RING_HINT: "Each key belongs to the next virtual node clockwise. Add a node or crash one, and \
        watch which keys move.",
        "每个键归顺时针方向的下一个虚拟节点所有。添加节点或让节点崩溃，看看哪些键会迁移。";
    SANDBOX_HINT: "Inject a fault or send a request, and watch.",
        "注入故障或发送请求，看看会发生什么。";
    OPEN_SANDBOX: "Open the sandbox", "打开沙盒";
    TRY_NEXT: "Try next", "接下来试试";
    WATCH_STORIES: "Watch the stories", "观看讲解";
    KEEP_RUNNING: "Keep running", "继续运行";
    CONTINUE_RUN: "Continue the run", "继续模拟";
    ANSWER: "Answer", "答案";
    LESS: "Less", "收起";
    FROM_START: "Play from the start", "从头播放";
    AGAIN: "Replay", "重播";
    SOURCE: "Source: ", "来源：";
    READ_CHAPTER: "Read the chapter", "阅读对应章节";
    ALL_STORIES: "All stories", "全部讲解";
    YOUR_RUN: "Your run", "你的运行";
    BACK_TO_ORIGINAL: "Restore the original", "恢复原始运行";
    SAME_RUN: "This change makes no difference to the run. Try it with a crash.",
        "这处改动对运行没有影响。让节点崩溃再试试。";
    WHY: "Why?", "为什么？";
    WHY_IT_BROKE: "Why it was violated", "违反的原因";
    RULE_MISSED: "This is where the rule matters.", "规则正是在这一步起作用。";
    WHAT_HAPPENED: "What happened", "发生了什么";
    ALL_EVENTS: "All events", "全部事件";
    NOTHING_YET: "Nothing yet. Faults, elections, commits and replies will appear here.",
        "暂时还没有。播放时，选举、故障、提交和响应会显示在这里。";
    FIX_RULES: "Turn the rules back on", "重新启用这些规则";
    FIX_RULE: "Turn the rule back on", "重新启用规则";
    COMPARE_RULES: "Compare with the rules on", "与启用这些规则时对比";
    COMPARE_RULE: "Compare with the rule on", "与启用规则时对比";
    BACK_TO_VIOLATION: "Back to the violation", "回到违反处";
    STEP_BACK: "Previous step", "上一步";
    STEP_NEXT: "Next step", "下一步";
    PACE_USUAL: "Reading pace", "按阅读速度";
    NOTE: "Note", "说明";
    PRESENT: "Present", "演示";
    END_PRESENTATION: "Exit presentation", "退出演示";
    WRITE: "Write", "编写";
    WRITE_NOTE: "Add note here", "在此添加说明";
    WHAT_HAPPENS: "What happens here?", "这里发生了什么？";
    SHOWN_WHEN: "Shown at", "显示于";
    QUESTION_WAITS: "Playback pauses at a question. The next note at this time is the answer.",
        "播放会停在问题处。同一时刻的下一条说明就是答案。";
    DONE: "Done", "完成";
    ANSWER_SEEN: "Not counted: you have seen what comes next.", "不计分：你已经看过后面的经过。";
    PICK_REPEATED: "Not counted: only your first pick counts.", "不计分：只有第一次选择计分。";
    NOTE_BACK: "Previous note", "上一条说明";
    NOTE_NEXT: "Next note", "下一条说明";
}

/// The label of a fold that hides `count` lines.
pub fn more(count: usize, lang: Lang) -> String {
    text!(lang, "{count} more", "另有 {count} 条")
}

pub fn pace(pace: ReadingPace, lang: Lang) -> String {
    match pace {
        ReadingPace::Usual => PACE_USUAL.get(lang).to_string(),
        ReadingPace::Half => format!("{} × ½", PACE_USUAL.get(lang)),
        ReadingPace::Faster => format!("{} × 1½", PACE_USUAL.get(lang)),
        ReadingPace::Double => format!("{} × 2", PACE_USUAL.get(lang)),
    }
}

/// The tag of a run that differs from the author's.
pub fn your_run(rules_off: usize) -> LocalizedText {
    let en = YOUR_RUN.en;
    let zh = YOUR_RUN.zh;
    match rules_off {
        0 => LocalizedText::new(en, zh),
        1 => localized!("{en}: 1 rule off", "{zh}：关闭了 1 条规则"),
        _ => localized!("{en}: {rules_off} rules off", "{zh}：关闭了 {rules_off} 条规则"),
    }
}

/// Describes a safety violation that playback has passed.
pub fn broken_at(time: Time, what: &str, lang: Lang) -> String {
    let time = ms_whole(time);
    text!(lang, "✗ Violated at {time}. {what}", "✗ 在 {time} 被违反。{what}")
}

/// Describes a liveness stall that playback has passed.
pub fn stalled_at(time: Time, what: &str, lang: Lang) -> String {
    let time = ms_whole(time);
    text!(lang, "! Stalled at {time}: {what}", "! 在 {time} 停滞：{what}")
}

/// Tells a note's author that these names will be highlighted.
pub fn lights_up(names: &[&str], lang: Lang) -> String {
    let names = names.join(StaticText::new(", ", "、").get(lang));
    text!(lang, "Highlights {names}", "高亮 {names}")
}

pub fn next_story(title: StaticText, lang: Lang) -> String {
    text!(lang, "Next: {}", "下一个：{}", title.get(lang))
}

pub fn notes(count: usize, lang: Lang) -> String {
    let s = if count == 1 { "" } else { "s" };
    text!(lang, "{count} note{s}", "{count} 条说明")
}

pub fn place(index: usize, count: usize, lang: Lang) -> String {
    text!(lang, "{} of {count}", "{} / {count}", index + 1)
}
