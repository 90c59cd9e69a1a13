//! Texts of the panels for rules, setup and branches.

use crate::strings::words;

words! {
    BREAK_ONE: "Switch one off and see what goes wrong", "关掉一条试试";
    SETUP: "Set-up", "设置";
    SEED: "Seed", "种子";
    SEED_NEW: "New seed", "换一个种子";
    UNTIL: "Run length, ms", "运行时长，毫秒";
    LOSS: "Random loss, %", "随机丢包率（%）";
    VALUE_MAJORITY: "majority", "多数派";
    VALUE_ALL: "all", "全部";
    CAVEATS: "What the model leaves out", "模型没有包含的";
    BRANCHES: "Branches", "分支";
    BRANCH_NOW: "this run", "当前运行";
    BRANCH_BACK: "return", "返回";
    BRANCH_HERE: "Branch here", "在此分支";
}
