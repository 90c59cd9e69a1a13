//! Texts of the transport.

use splitbrain_base::words;

words! {
    TRANSPORT: "Playback controls", "播放控制";
    TO_START: "Go to start", "回到开头";
    STEP_BACK: "Previous event", "上一个事件";
    STEP_ON: "Next event", "下一个事件";
    RUNNING: "Running", "运行中";
    PAUSED: "Paused", "已暂停";
    FINISHED: "Finished", "已结束";
    SANDBOX: "Sandbox", "沙盒";
    SPEED: "Speed", "速度";
    WAIT_AT_NOTES: "Wait at notes", "在说明处等待";
    PLAY_THROUGH: "Play through", "连续播放";
    CONSTANT_SPEED: "Constant speed", "匀速播放";
    SIMULATING: "simulating", "正在模拟";
}
