//! Texts of the layouts: tabs, and the buttons that open and close parts of the page.

use splitbrain_base::words;

words! {
    SETUP: "Setup", "设置";
    CHECKS: "Checks", "检查";
    DETAILS: "Details", "详情";
    PLOT: "Plot", "曲线图";
    TIMELINE: "Timeline", "时间线";
    TIMELINE_OPTIONS: "Timeline options", "时间线选项";
    BREAK_IT: "Break it", "制造故障";
}
