//! Words of the editor for protocols of one's own.

use splitbrain_base::lang::Lang;
use splitbrain_base::prose::sentence;
use splitbrain_base::{text, words};
use splitbrain_script::error::ScriptError;

words! {
    STOP: "Stop", "停止";
    EFFORT: "Bounds and limits", "界限与上限";
    SCENARIO: "Scenario", "场景";
    PROTOCOL: "Protocol", "协议";
    OWN_PROTOCOL: "Your own protocol", "自定义协议";
    SCRIPT: "Script", "脚本";
    HIDE_SCRIPT: "Hide script", "隐藏脚本";
    NO_RULES: "This script declares no rules.", "这个脚本没有声明规则。";
    LANGUAGE: "Reference", "语言参考";
    MISTAKE: "has an error", "有错误";
    LAST_THAT_RAN: "Showing the last valid version", "当前显示最后一个有效版本";
    KEYS:
        "Tab indents, Ctrl+Space completes, and Ctrl+/ toggles a comment. To leave the editor, press Escape and then Tab.",
        "按 Tab 键缩进，Ctrl+空格补全，Ctrl+/ 切换注释。要离开编辑器，先按 Esc 键，再按 Tab 键。";
    LOADING: "Loading the editor…", "正在加载编辑器…";
    WIDTH: "Width of the editor", "编辑器宽度";
    EXAMPLES: "Examples", "示例";
    WRAP: "Wrap", "自动换行";
    CONSTANTS: "Constants", "常量";
    SHOW_SCRIPT: "Show script", "显示脚本";
    RAN: "Lines executed in this step", "这一步执行的代码";
    SEARCH: "Model-check", "模型检查";
    EXERCISE: "Exercise", "练习";
    HINT: "Hint", "提示";
    HAS_TO_HOLD:
        "These properties must hold in this run, and the invariants in every checked interleaving:",
        "以下性质必须在本次运行中成立，其中的不变式还须在检查的每种交错中成立：";
    NOT_SOLVED:
        "Not solved yet: the model checker found no counterexample, but this run fails a property (✗).",
        "尚未完成：模型检查没有找到反例，但本次运行有性质未满足（✗）。";
    EDIT_SCRIPT: "Edit the script below to fix the bug.", "请修改下面的脚本，修复这个缺陷。";
    CHECK_NOW: "To test your fix, press Model-check.", "请点击“模型检查”，检验你的修改。";
    WAS_SOLVED: "solved", "已完成";
    SOLVED: "Solved: this run passes, and the model checker found no violation of an invariant.",
        "完成：本次运行已通过，模型检查也没有发现不变式被违反。";
    ACCEPTED_UNFINISHED:
        "Accepted, but not proved: this run passes, and the model checker found no counterexample but could not check everything.",
        "通过，但未经证明：本次运行没有问题，模型检查没有找到反例，但未能检查全部内容。";
    ACCEPTED_WITHOUT_CLOCKS:
        "Accepted, but not proved: this run passes, and the model checker found no counterexample with clocks frozen.",
        "通过，但未经证明：本次运行没有问题，模型检查在时钟静止的前提下没有找到反例。";
}

/// The label of a quick fix that replaces the erroneous code with `text`.
pub fn fix(text: &str, lang: Lang) -> String {
    match text.trim() {
        "" => text!(lang, "Remove it", "删除"),
        text => text!(lang, "Change to {text}", "改为 {text}"),
    }
}

/// Formats a script error as a sentence.
pub fn error(error: &ScriptError, lang: Lang) -> String {
    sentence(if lang == Lang::En { &error.en } else { &error.zh }, lang)
}

/// The `Line 4: ` prefix of a message about a line.
pub fn at_line(line: u32, lang: Lang) -> String {
    text!(lang, "Line {line}: ", "第 {line} 行：")
}

pub fn when_fixed(line: u32, lang: Lang) -> String {
    text!(lang, "fix line {line} first", "请先修复第 {line} 行")
}
