//! What the trace viewer does, with an example and a way to open a file.

use splitbrain_base::words;
use splitbrain_page::state::msg::Msg;
use splitbrain_page::ui::context::UiContext;
use yew::prelude::*;

words! {
    TITLE: "Open a trace or a log", "打开追踪记录或日志";
    LEAD: "See a run of your system as a timeline. Splitbrain reads plain and JSON logs, \
        vector clocks, OpenTelemetry spans and TLC counterexamples.",
        "把系统的一次运行画成时间线。支持纯文本和 JSON 日志、向量时钟、OpenTelemetry span 和 TLC 反例。";
    OPEN: "Open files…", "打开文件…";
    EXAMPLE: "Example: a stale read", "示例：过期读";
    HINT: "Or drop one file per node anywhere on the page. Nothing is uploaded.",
        "也可以把每个节点的文件拖到页面上。不会上传任何内容。";
}

pub fn intro(ui: &UiContext) -> Html {
    let example =
        Msg::FileRead { name: "example.log".into(), bytes: include_bytes!("example.log").into() };
    html! {
        <>
            <p>{ ui.t(LEAD) }</p>
            <p>
                <button type="button" class="primary" onclick={ui.on_click(Msg::FileAsked)}>
                    { ui.t(OPEN) }
                </button>
                { " " }
                <button type="button" onclick={ui.on_click(example)}>{ ui.t(EXAMPLE) }</button>
            </p>
            <p class="hint">{ ui.t(HINT) }</p>
        </>
    }
}
