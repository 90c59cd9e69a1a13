//! The options of `splitbrain judge` that the page has a field for.

use crate::interface::Control;

pub const MODEL: Control = Control::new("model", "Model", "模型");
pub const INITIAL: Control = Control::new("initial", "Initial value", "初始值");
pub const FORMAT: Control = Control::new("format", "Format", "格式");
pub const KEYS: Control = Control::new("keys", "Keys", "键");
pub const ORDER: Control = Control::new("order", "Order", "顺序");
pub const FIELD: Control = Control::new("field", "Field names", "字段名");
pub const IGNORE_FIELD: Control = Control::new("ignore-field", "Ignored fields", "忽略的字段");
pub const FUNCTION: Control = Control::new("function", "Functions", "函数");
pub const OUTCOME: Control = Control::new("outcome", "Meanings of errors", "错误的含义");
pub const EMPTY: Control = Control::new("empty", "Empty result", "空结果");
pub const HISTORY: Control = Control::new("history", "History name", "历史记录名称");
pub const CAS_TELLS: Control = Control::new(
    "cas-tells",
    "A failed cas found a different value",
    "失败的 cas 说明值与预期不同",
);
pub const IGNORE_RESPONSES: Control =
    Control::new("ignore-responses", "Ignore the responses to writes", "忽略写入的响应值");
pub const LOCK_OWNER: Control =
    Control::new("lock-owner", "Only the holder may release a lock", "只有持有者才能释放锁");
pub const ALLOW_NEGATIVE: Control =
    Control::new("allow-negative", "Balances may be negative", "允许余额为负");
