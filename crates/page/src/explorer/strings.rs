//! Texts of the explorer.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_draw::violation_shares::ViolationShare;
use splitbrain_presentation::player::LocalizedText;
use splitbrain_presentation::search_job::{Budget, Escape, Outcome, Reductions, SearchTask};
use splitbrain_sim::world::action::FaultBudget;

use crate::explorer::{Task, inevitable_from};
use crate::strings::words;

words! {
    TITLE: "Can it go wrong?", "会出错吗？";
    HOW: "Tries every order in which messages can arrive, first without faults, then with some, \
        and shows the shortest run that breaks a promise.",
        "尝试消息到达的所有次序，先不加故障，再加一些，然后给出违反承诺的最短运行。";
    RULES_INTACT: "All rules are kept, so there may be nothing to find. Switch one off first.",
        "所有规则都被遵守，可能什么也找不到。先关掉一条规则试试。";
    RULES_BROKEN: "Switched off:", "已关掉：";
    BUDGET: "At most, in one run", "一次运行中最多";
    WANTED: "Break", "要违反的";
    ANY: "any promise", "任意一条";
    FROM: "Begin", "起点";
    FROM_START: "at the start", "从开头";
    FROM_HERE: "here, after what the run has done up to the playhead:", "从这里，即运行到播放头为止之后：";
    LIMITS: "Stop after", "最多";
    STATES: "states", "状态数";
    MEGABYTES: "MB of memory", "内存（MB）";
    SECONDS: "seconds", "秒";
    START: "Search every schedule", "穷举所有调度";
    AGAIN: "Search again", "重新查找";
    EFFORT: "How hard to look", "查找的力度";
    START_WITHIN: "Search within these bounds", "在这些界限内查找";
    PAUSE: "Pause", "暂停";
    RESUME: "Go on", "继续";
    STOP: "Stop", "停止";
    OPEN: "Open the run", "打开这次运行";
    WORKING: "Searching…", "查找中……";
    PAUSED: "Paused", "已暂停";
    SHRINKING: "Found. Taking out of the run whatever it does not need…", "已找到，正在去掉运行中不需要的部分……";
    EXHAUSTED: "Nothing breaks within these bounds: every run that they allow was tried.",
        "在这些界限内没有反例：允许的所有运行都已试过。";
    AT_STATES: "Nothing was found within these bounds; the search stopped at its limit of states.",
        "在这些界限内没有找到反例；查找因达到状态数上限而停止。";
    AT_MEMORY: "Nothing was found within these bounds; the search stopped at its limit of memory.",
        "在这些界限内没有找到反例；查找因达到内存上限而停止。";
    AT_TIME: "Nothing was found within these bounds; the search stopped at its limit of time.",
        "在这些界限内没有找到反例；查找因达到时间上限而停止。";
    FOUND_WITH_CLOCKS: "Broken in a random run with running clocks. A shorter run may exist.",
        "在一次时钟走动的随机运行中被违反。可能还有更短的运行。";
    ALLOW_MORE: "Search again with one more", "再多允许一次，重新查找：";
    NO_SCRIPT:
        "No script takes these steps at the pace of the timers, so there is no run to open; \
        these are the steps.",
        "按定时器的节奏没有脚本能走出这些步骤，因此没有可打开的运行；步骤如下。";
    STEPS: "The steps", "步骤";
    NUMBERS: "Numbers", "统计";
    COUNT_STATES: "states", "状态";
    COUNT_GENERATED: "steps taken", "走过的步";
    COUNT_DEPTH: "longest run", "最长运行";
    COUNT_WAITING: "still to go through", "待处理";
    COUNT_MEMORY: "memory", "内存";
    COUNT_TIME: "time", "用时";
    COUNT_RATE: "states a second", "每秒状态数";
    INEVITABLE: "When did it become inevitable?", "从何时起不可避免？";
    INEVITABLE_HOW:
        "From moments all along this run, random futures are tried under the same bounds. Where \
         all of them break it, every schedule is searched for a way out.",
        "从这次运行的各个时刻出发，在同样的界限下尝试随机的未来。如果它们全都违反，就在所有调度中寻找出路。";
    NO_ESCAPE: " The search confirms it: no schedule ends without breaking it.",
        "搜索证实了这一点：没有哪种调度能在不违反的情况下结束。";
    ESCAPE_UNKNOWN: " There are too many schedules to rule out a way out.",
        "调度太多，无法排除存在出路。";
    ESCAPE_BEFORE: " At the earlier moment the search still found a way out.",
        "在较早的那个时刻，搜索仍找到了出路。";
    CHALLENGE: "Challenge", "挑战";
    TO_BREAK: "Break:", "要违反的：";
    OTHER_RULES: "Rules, set-up or requests have been changed: this is another challenge now.",
        "规则、设置或请求已被改动：这已是另一个挑战。";
    TOO_MUCH: "More was done than the challenge allows.", "做的比挑战允许的多。";
    NOT_YET: "Not broken yet.", "尚未违反。";
    MET: "✓ Solved:", "✓ 成功：";
    ANSWER: "Show me an answer", "给我看答案";
    ANSWER_SHOWN: "Answer shown:", "已显示答案：";
    TOO_LONG: "no link can hold this scenario", "没有链接装得下这个场景";
    SCRIPT_NEEDS_WORKER:
        "A script is searched in the background, and the browser does not allow that here. \
         Open the run in a page of its own.",
        "脚本的搜索要在后台进行，而浏览器在这里不允许这样做。请在单独的页面中打开这次运行。";
    BAD_NUMBER: "Each of these is a whole number, 0 or more.", "这些都应是不小于 0 的整数。";
}

/// The labels of a fault budget, in the order of its keys.
pub const BUDGET_WORDS: [StaticText; 9] = [
    StaticText::new("messages lost", "丢失的消息"),
    StaticText::new("messages doubled", "重复的消息"),
    StaticText::new("crashes", "崩溃"),
    StaticText::new("crashes amid a write", "写入途中崩溃"),
    StaticText::new("restarts (empty: as crashes)", "重启（留空：同崩溃次数）"),
    StaticText::new("disks lost", "磁盘数据丢失"),
    StaticText::new("pauses", "暂停"),
    StaticText::new("links cut", "切断的链路"),
    StaticText::new("timers that fire", "触发的定时器"),
];

/// The faults of a budget in the singular, in the order of its keys.
const ALLOWED_WORDS: [StaticText; 9] = [
    StaticText::new("message lost", "条消息丢失"),
    StaticText::new("message doubled", "条消息重复"),
    StaticText::new("crash", "次崩溃"),
    StaticText::new("crash amid a write", "次写入途中崩溃"),
    StaticText::new("restart", "次重启"),
    StaticText::new("disk wiped", "次磁盘数据丢失"),
    StaticText::new("pause", "次暂停"),
    StaticText::new("link cut", "条链路切断"),
    StaticText::new("time-out", "次超时"),
];

/// Suggestions of what to allow next, with their keys in the budget.
pub const MORE: [(&str, StaticText); 3] = [
    ("timer", StaticText::new("timer that fires", "触发定时器")),
    ("crash", StaticText::new("crash and restart", "崩溃和重启")),
    ("lose", StaticText::new("message lost", "丢失消息")),
];

pub fn found_behind() -> LocalizedText {
    LocalizedText::new(
        "The search has found a run that breaks it; open it from “Search every schedule”.",
        "已找到反例；可在“穷举所有调度”中打开。",
    )
}

/// The faults that a budget allows, as a list.
fn allowed(budget: Budget, lang: Lang) -> Option<String> {
    let counts = budget.counts().into_iter().zip(ALLOWED_WORDS);
    let allowed = counts.filter(|(count, _)| *count > 0);
    let allowed: Vec<String> =
        allowed.map(|(count, word)| format!("{count} {}", counted(count, word, lang))).collect();
    let comma = if lang == Lang::En { ", " } else { "、" };
    (!allowed.is_empty()).then(|| allowed.join(comma))
}

/// The words for so many of something: `message lost`, `messages lost`.
fn counted(count: u32, word: StaticText, lang: Lang) -> String {
    let word = word.get(lang);
    if lang == Lang::Zh || count == 1 {
        return word.to_string();
    }
    let (noun, rest) = word.split_at(word.find(' ').unwrap_or(word.len()));
    let ending = if noun.ends_with("sh") { "es" } else { "s" };
    format!("{noun}{ending}{rest}")
}

/// What a challenge allows, after the property to break.
pub fn with(bounds: FaultBudget, lang: Lang) -> String {
    match (lang, allowed(Budget { faults: bounds, timers: 0 }, lang)) {
        (Lang::En, None) => "with delays alone.".to_string(),
        (Lang::En, Some(allowed)) => format!("with delays and at most {allowed}."),
        (Lang::Zh, None) => "只能使用延迟。".to_string(),
        (Lang::Zh, Some(allowed)) => format!("可使用延迟，以及至多 {allowed}。"),
    }
}

/// The bounds of a search in a sentence.
pub fn bounds(budget: Budget, lang: Lang) -> String {
    match (lang, allowed(budget, lang)) {
        (Lang::En, None) => "Messages in every order, no faults.".to_string(),
        (Lang::En, Some(allowed)) => format!("Messages in every order, and at most {allowed}."),
        (Lang::Zh, None) => "消息按任意次序到达，没有故障。".to_string(),
        (Lang::Zh, Some(allowed)) => format!("消息按任意次序到达，并且至多 {allowed}。"),
    }
}

/// What was done for a protocol that reads clocks.
pub fn timed_runs(runs: u32, lang: Lang) -> String {
    match lang {
        Lang::En => format!(
            "Clocks stood still in the search. Random runs with running clocks were tried as well: {runs}, and no counterexample was found. That is no proof."
        ),
        Lang::Zh => format!(
            "搜索时时钟不走。另外试了 {runs} 次时钟走动的随机运行，没有找到反例，但这不是证明。"
        ),
    }
}

/// What was done to go through fewer states, which changes no verdict.
pub fn reductions(reductions: &Reductions, lang: Lang) -> Vec<String> {
    let Reductions { interchangeable, relevant_only } = reductions;
    let mut sentences = Vec::new();
    if let [others @ .., last] = &interchangeable[..] {
        sentences.push(match lang {
            Lang::En => format!(
                "States that differ only by an exchange of {} and {last} count as one.",
                others.join(", ")
            ),
            Lang::Zh => {
                format!("只差在 {} 与 {last} 互换的状态算作一个。", others.join("、"))
            }
        });
    }
    if *relevant_only {
        let left_out = StaticText::new(
            "Messages that no longer matter are left out.",
            "不再起作用的消息被略去。",
        );
        sentences.push(left_out.get(lang).to_string());
    }
    sentences
}

/// The state of a task in a sentence.
pub fn verdict(task: &Task, lang: Lang) -> String {
    let word = match &task.report.outcome {
        Outcome::Failed(why) => return why.clone(),
        Outcome::Found if task.report.is_timed_find() => FOUND_WITH_CLOCKS,
        Outcome::Found => {
            let steps = task.report.steps.len();
            return match lang {
                Lang::En => format!("Broken in {steps} steps, and no run breaks it in fewer."),
                Lang::Zh => format!("{steps} 步即出错，没有更短的运行。"),
            };
        }
        Outcome::Working | Outcome::Shrinking if task.paused => PAUSED,
        Outcome::Working => WORKING,
        Outcome::Shrinking => SHRINKING,
        Outcome::Exhausted => EXHAUSTED,
        Outcome::StoppedAtStates => AT_STATES,
        Outcome::StoppedAtMemory => AT_MEMORY,
        Outcome::StoppedAtTime => AT_TIME,
        Outcome::Counted => return String::new(),
    };
    word.get(lang).to_string()
}

/// `From 63 ms on all of 40 random futures break it; at 62 ms 55% did.`
pub fn inevitable(strip: &[ViolationShare], is_whole: bool, lang: Lang) -> String {
    let found = inevitable_from(strip).filter(|_| is_whole);
    let Some((first, before)) = found else {
        return match (is_whole, lang) {
            (true, Lang::En) => "No moment that was looked at makes it inevitable.".to_string(),
            (true, Lang::Zh) => "所看的各时刻都没有使它不可避免。".to_string(),
            (false, _) => WORKING.get(lang).to_string(),
        };
    };
    let mut text = shares_around(first, before, lang);
    text += if first.escape == Escape::Impossible { NO_ESCAPE } else { ESCAPE_UNKNOWN }.get(lang);
    if before.is_some_and(|before| before.escape == Escape::Exists) {
        text += ESCAPE_BEFORE.get(lang);
    }
    text
}

/// How many futures break it from the first inevitable moment, and from the one before.
fn shares_around(first: ViolationShare, before: Option<ViolationShare>, lang: Lang) -> String {
    let share = |share: ViolationShare| share.broken * 100 / share.of.max(1);
    match (lang, before) {
        (Lang::En, Some(before)) => format!(
            "From {} ms on every one of {} random futures breaks it; from {} ms {}% did.",
            first.from,
            first.of,
            before.from,
            share(before)
        ),
        (Lang::Zh, Some(before)) => format!(
            "自 {} ms 起，{} 个随机未来全都违反；从 {} ms 出发有 {}%。",
            first.from,
            first.of,
            before.from,
            share(before)
        ),
        (Lang::En, None) => {
            format!("Every one of {} random futures breaks it from the start on.", first.of)
        }
        (Lang::Zh, None) => format!("从一开始，{} 个随机未来就全都违反。", first.of),
    }
}

/// Whether the task tries random futures of each moment.
pub fn tries_futures(task: &Task) -> bool {
    matches!(task.request.task, SearchTask::Futures { .. })
}
