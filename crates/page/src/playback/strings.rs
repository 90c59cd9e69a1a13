//! Texts of the transport.

use crate::strings::words;

words! {
    TRANSPORT: "Transport", "播放控制";
    TO_START: "To the start", "回到开头";
    STEP_BACK: "One event back", "后退一个事件";
    STEP_ON: "One event on", "前进一个事件";
    SPEED: "Speed", "速度";
    SIMULATING: "simulating", "正在模拟";
}
