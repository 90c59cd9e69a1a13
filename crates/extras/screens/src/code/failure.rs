//! Error messages for a worker's task that failed.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;

use crate::code::work::{Failure, SILENCE_MAX_MS};

impl Failure {
    pub fn text(&self) -> LocalizedText {
        let seconds = SILENCE_MAX_MS / 1_000;
        match self {
            Failure::NoJspi => LocalizedText::new(
                "This browser can’t run modules, because it lacks WebAssembly JavaScript Promise Integration (JSPI). It still opens recordings.",
                "这个浏览器不支持 WebAssembly JavaScript Promise Integration（JSPI），无法运行模块，但仍可以打开录制文件。",
            ),
            Failure::NoWorker => LocalizedText::new(
                "The worker that runs programs could not be started. Check your connection and try again. A sandboxed frame can’t start workers.",
                "无法启动用于运行程序的 Worker。请检查网络连接后重试。沙盒 iframe 不能启动 Worker。",
            ),
            Failure::NoDownload => {
                LocalizedText::new("Check your connection and try again.", "请检查网络连接后重试。")
            }
            Failure::NotBuilt => LocalizedText::new(
                "The worker and the example are still being built. Try again when the terminal of “make serve” says that they are ready.",
                "Worker 和示例仍在构建中。等“make serve”的终端提示它们已就绪后再试。",
            ),
            Failure::Refused(reason) => LocalizedText::new(reason.clone(), reason.clone()),
            Failure::Crashed(reason) => localized!(
                "The worker failed, so there is no verdict: {reason}",
                "Worker 出错，因此没有结论：{reason}"
            ),
            Failure::Unresponsive => LocalizedText::new(
                format!("Undecided: a node computed for {seconds} s without waiting, ")
                    + "probably in an infinite loop.",
                format!("无法判定：有节点连续计算了 {seconds} 秒而没有等待，很可能陷入了死循环。"),
            ),
        }
    }
}
