//! The example: the broadcast node of the guide (`www/example-node`), with its bug and fixed.

use splitbrain_base::words;
use splitbrain_maelstrom::{Nemesis, Options, Workload};
use splitbrain_page::ui::context::UiContext;
use splitbrain_runner::Invocation;
use splitbrain_runner::worker::Job;
use yew::prelude::*;

use crate::code::msg::CodeMsg;
use crate::code::work::Build;

/// The run of [`job`] on the buggy build, for browsers that can't run it. `splitbrain test` writes
/// it with `--no-shrink --record`.
pub const RECORDING: &[u8] = include_bytes!("example.sbrec");

words! {
    RUN: "Run the example", "运行示例";
    OFFER:
        "No module at hand? This Rust node spreads values by gossip, and has a bug.",
        "手头没有模块？这个 Rust 节点用 gossip 传播数据，其中有一个 bug。";
    BUGGY:
        "This node gossips only when a client adds a value. If a partition drops that message, nothing sends it again.",
        "这个节点只在客户端添加数据时发送 gossip。消息一旦因分区而丢失，就不会再重发。";
    FIXED:
        "This build also gossips once a second, so every value arrives after the partition heals.",
        "这个构建每秒还会发送一次 gossip，因此分区恢复后所有数据都能送达。";
    RUN_FIXED: "Run the fixed build", "运行修复后的构建";
    RUN_BUGGY: "Run the buggy build", "运行有 bug 的构建";
    DOWNLOADING: "Downloading the example…", "正在下载示例…";
    NOT_DOWNLOADED: "The example could not be downloaded", "无法下载示例";
}

impl Build {
    pub fn file_name(self) -> &'static str {
        match self {
            Build::Buggy => "example-broadcast.wasm",
            Build::Fixed => "example-broadcast-fixed.wasm",
        }
    }

    pub fn of(program: &Invocation) -> Option<Build> {
        [Build::Buggy, Build::Fixed].into_iter().find(|build| build.file_name() == program.path)
    }
}

/// The example's job: ten requests and two partitions, few enough to read every message.
pub fn job() -> Job {
    let options = Options {
        node_count: 3,
        time_limit_ms: 5_000,
        rate_millihertz: 2_000,
        nemeses: vec![Nemesis::Partition],
        nemesis_interval_ms: 2_000,
        ..Options::new(Workload::Broadcast)
    };
    Job { program: Invocation::default(), options, seed: 1, plan: None }
}

/// Draws the "Run the example" offer on the page that asks for a module.
pub fn offer(ui: &UiContext) -> Html {
    html! {
        <div class="example">
            <p>{ ui.t(OFFER) }</p>
            <button type="button" onclick={ui.on_click(CodeMsg::ExampleAsked(Build::Buggy))}>
                { ui.t(RUN) }
            </button>
        </div>
    }
}

/// Explains the shown program if it is the example, and offers its other build if that can run.
pub fn explanation(ui: &UiContext, program: &Invocation, can_run: bool) -> Html {
    let (text, label, other) = match Build::of(program) {
        Some(Build::Buggy) => (BUGGY, RUN_FIXED, Build::Fixed),
        Some(Build::Fixed) => (FIXED, RUN_BUGGY, Build::Buggy),
        None => return Html::default(),
    };
    html! {
        <div class="example">
            <p>{ ui.t(text) }</p>
            if can_run {
                <button type="button" onclick={ui.on_click(CodeMsg::ExampleAsked(other))}>
                    { ui.t(label) }
                </button>
            }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use splitbrain_maelstrom::{Verdict, ViolationKind};
    use splitbrain_runner::Recording;

    use super::*;

    #[test]
    fn the_recording_is_of_the_buggy_build_and_loses_a_write() {
        let recording = Recording::decode(RECORDING).expect("a recording");
        assert_eq!(Build::of(&recording.program), Some(Build::Buggy));
        let run = recording.replay(None).expect("the recorded run");
        assert_eq!(Ok(run.plan), job().to_plan());
        let Verdict::Violated(violation) = run.report.verdict else { panic!("no violation") };
        assert_eq!(violation.kind, ViolationKind::LostWrite);
    }
}
