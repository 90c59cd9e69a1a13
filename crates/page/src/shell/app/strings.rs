//! Texts of the layouts: tabs, and the buttons that fold and close parts of the page.

use splitbrain_base::words;

words! {
    TEST: "Test", "测试";
    STDERR: "Stderr", "标准错误";
    SETUP: "Setup", "设置";
    DIAGRAM_TAB: "Diagram", "时空图";
    BREAK_IT: "Break it", "制造故障";
    SHOW_DIAGRAM: "Show diagram", "展开时空图";
    HIDE_DIAGRAM: "Hide diagram", "收起时空图";
    SHOW_TABLE: "Show table", "展开表格";
    HIDE_TABLE: "Hide table", "收起表格";
    CLOSE_STATE: "Close state panel", "关闭状态面板";
}
