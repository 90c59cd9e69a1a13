//! Habits of other languages, each with the way in which scripts say the same.

use splitbrain_base::lang::StaticText;

use crate::error::{Complaint, TextRange};
use crate::lexer::{Token, TokenKind};
use crate::tree::Name;

/// Signs of other languages, and the sign or the advice for them.
const SIGNS: &[(&str, &str)] = &[
    ("===", "=="),
    ("!==", "!="),
    ("++", "+= 1"),
    ("--", "-= 1"),
    ("&", "&&"),
    ("|", "||"),
    ("?.", "."),
    ("->", "=>"),
];

/// The error of a token that no script can have.
pub(crate) fn foreign_token<E: Complaint>(text: &str, token: Token) -> Option<E> {
    let (range, word) = (token.range, token.range.of(text));
    let control = |c: char| c.is_control() && c != '\t' && c != '\r';
    match token.kind {
        TokenKind::UnclosedText => Some(E::at(
            range,
            "unterminated string: the closing quote is missing on this line",
            "字符串在本行缺少结束引号",
        )),
        TokenKind::Unknown if "“”„‟«»‘’".contains(word) => Some(
            E::at(range, "strings use straight quotes", "字符串要用英文直引号").mended_by("\""),
        ),
        TokenKind::Unknown if E::HAS_WORDS && text[range.start as usize..].starts_with("~>") => {
            Some(no_leads_to(TextRange { end: range.end + 1, ..range }))
        }
        TokenKind::Unknown if word == "`" => Some(E::at(
            range,
            "strings use straight quotes and are joined with \"+\": \"held by \" + x",
            "字符串要用英文直引号，并用“+”连接：\"held by \" + x",
        )),
        TokenKind::Unknown => Some(E::at(
            range,
            format_args!("unexpected \"{}\"", word.escape_debug()),
            format_args!("此处不应出现“{}”", word.escape_debug()),
        )),
        TokenKind::Text | TokenKind::Comment if word.contains(control) => {
            Some(E::at(range, "this string contains a control character", "字符串中含有控制字符"))
        }
        TokenKind::Sign if word == "..." => {
            Some(E::at(range, "lists are joined with \"+\": xs + [x]", "列表用“+”连接：xs + [x]"))
        }
        TokenKind::Sign => {
            let (_, ours) = SIGNS.iter().find(|(foreign, _)| *foreign == word)?;
            let error = E::at(
                range,
                format_args!("use \"{ours}\" instead of \"{word}\""),
                format_args!("请用“{ours}”代替“{word}”"),
            );
            Some(if ours.contains(' ') { error } else { error.mended_by(*ours) })
        }
        _ => None,
    }
}

/// What to say to a statement that begins like one of another language.
pub(crate) fn foreign_statement<E: Complaint>(word: &str, range: TextRange) -> Option<E> {
    let advice = match word {
        "while" | "do" | "loop" => StaticText::new(
            "unbounded loops are not supported: iterate with \"for x in xs { … }\", or repeat \
             with a timer",
            "不支持无界循环：请用“for x in xs { … }”遍历列表，或用定时器重复执行",
        ),
        "var" | "const" => StaticText::new("declare variables with \"let\"", "变量用“let”声明"),
        "function" | "def" | "func" | "fn" => StaticText::new(
            "declare functions next to a node's handlers or at the top level: \"fn f(x) { … }\"",
            "函数要与节点的处理函数并列声明，或声明在顶层：“fn f(x) { … }”",
        ),
        "switch" | "match" | "case" => StaticText::new(
            "write branches as \"if … { … } else if … { … }\"",
            "分支写作“if … { … } else if … { … }”",
        ),
        "break" | "continue" => StaticText::new(
            "a loop always visits every item; use \"return\" to leave the function",
            "循环总是遍历所有元素；可用“return”退出函数",
        ),
        "try" | "throw" | "await" | "async" => return Some(no_waiting(range)),
        _ => return None,
    };
    Some(E::at(range, advice.en, advice.zh))
}

pub(crate) fn no_waiting<E: Complaint>(range: TextRange) -> E {
    E::at(
        range,
        "a handler runs to completion; use a message or a timer to continue later",
        "处理函数会一次执行完；后续工作请交给消息或定时器",
    )
}

pub(crate) fn no_leads_to<E: Complaint>(range: TextRange) -> E {
    E::at(
        range,
        "write “a leads to b” as eventually \"name\": !a || b. If a can turn false before b is true, \
         keep it in a \"remember\"",
        "“a 导致 b”写作 eventually \"名称\": !a || b。如果 a 可能在 b 为真之前变为假，请用“remember”记住它",
    )
}

pub(crate) fn no_assert<E: Complaint>(range: TextRange) -> E {
    E::at(
        range,
        "there is no \"assert\": state an invariant at the top level, always \"name\": condition",
        "没有“assert”：请在顶层声明不变式，always \"名称\": 条件",
    )
}

pub(crate) fn no_ranges<E: Complaint>(range: TextRange) -> E {
    E::at(
        range,
        "there are no ranges of numbers: loop over a list, for i in [0, 1, 2] { … }",
        "不支持数字区间：请遍历列表，for i in [0, 1, 2] { … }",
    )
}

pub fn destructuring<E: Complaint>(range: TextRange) -> E {
    E::at(
        range,
        "there is no destructuring: use one name at a time, let a = xs[0], b = xs[1]",
        "不支持解构：请逐个声明，let a = xs[0], b = xs[1]",
    )
}

/// What to say to a call of a function that other languages have.
pub fn foreign_function<E: Complaint>(name: Name) -> Option<E> {
    Some(match name.text {
        "assert" | "require" | "expect" => no_assert(name.range),
        "range" => no_ranges(name.range),
        "sleep" | "wait" | "await" => no_waiting(name.range),
        "randint" | "choice" | "oneOf" => foreign_math(Name { text: "random", ..name }, name.range),
        "count" => return None,
        text => {
            let (advice, _) = foreign_name(text)?;
            E::at(name.range, advice.en, advice.zh)
        }
    })
}

/// What to say to a top-level line that begins with a word of other model checkers.
pub(crate) fn foreign_declaration<E: Complaint>(word: &str, range: TextRange) -> Option<E> {
    let ours = match word {
        "assert" => return Some(no_assert(range)),
        "invariant" | "safety" => "always",
        "liveness" => "eventually",
        "exists" | "reachable" | "possibly" | "witness" | "cover" => "sometimes",
        "untimed" => "search untimed",
        "links" | "channels" => "network",
        "ordered" | "fifo" | "FIFO" | "tcp" | "TCP" => "network ordered",
        "reliable" => "network reliable",
        "delay" | "latency" => "network delay",
        _ => return foreign_assumption(word, range),
    };
    Some(instead(ours, word, range))
}

/// What to say to another word for an assumption, after `network`.
pub(crate) fn foreign_assumption<E: Complaint>(word: &str, range: TextRange) -> Option<E> {
    let advice = match word {
        "fifo" | "FIFO" | "tcp" | "TCP" | "inorder" => {
            return Some(instead("ordered", word, range));
        }
        "latency" => return Some(instead("delay", word, range)),
        "perfect" => return Some(instead("reliable", word, range)),
        "skew" | "clock" | "clocks" => StaticText::new(
            "bound the rate of clocks with a line such as drift 10%, or offset one with skew S1 40",
            "请用 drift 10% 这样的一行限定时钟速率，或用 skew S1 40 设定时钟偏差",
        ),
        "unordered" | "udp" | "UDP" | "async" | "asynchronous" => StaticText::new(
            "by default, messages arrive in any order and after any delay: remove this",
            "默认情况下，消息可以乱序到达，延迟不限：请删除这一项",
        ),
        "unreliable" | "lossy" | "lose" | "loss" | "duplicate" => StaticText::new(
            "messages are lost or duplicated only if the budget says so: search lose=1",
            "只有预算允许时消息才会丢失或重复：search lose=1",
        ),
        _ => return None,
    };
    Some(E::at(range, advice.en, advice.zh))
}

/// What to say to an assumption on a `search` line.
pub(crate) fn misplaced_assumption<E: Complaint>(word: &str, range: TextRange) -> Option<E> {
    let line = match word {
        "network" | "ordered" | "fifo" | "tcp" => "network ordered",
        "delay" | "latency" => "network delay 0..10",
        "reliable" => "network reliable",
        "drift" => "drift 10%",
        "skew" => "skew S1 40",
        _ => return None,
    };
    Some(E::at(
        range,
        format_args!("an assumption has a line of its own: {line}"),
        format_args!("假设要单独写一行：{line}"),
    ))
}

/// The error that other languages have another word for ours.
pub fn instead<E: Complaint>(ours: &str, word: &str, range: TextRange) -> E {
    let error = E::at(
        range,
        format_args!("use \"{ours}\" instead of \"{word}\""),
        format_args!("请用“{ours}”代替“{word}”"),
    );
    error.mended_by(ours)
}

/// What to say to a call with a function that no script can write.
pub(crate) fn foreign_call<E: Complaint>(name: &str, range: TextRange) -> Option<E> {
    let is_foreign = ["setTimeout", "setInterval"].contains(&name);
    is_foreign.then(|| {
        E::at(
            range,
            "use a timer to run code later: declare timer t(50) { … } and call \"start t\"",
            "延后执行请用定时器：声明 timer t(50) { … }，再用“start t”启动",
        )
    })
}

/// The error of a value that is made with `new`: `new Set()`.
pub(crate) fn foreign_new<E: Complaint>(made: &str, range: TextRange) -> E {
    let ours = match made {
        "Set" => "set()",
        "Map" | "Object" => "{}",
        _ => "[]",
    };
    let error = E::at(
        range,
        format_args!("there is no \"new\": write {ours}"),
        format_args!("没有“new”：这里写作 {ours}"),
    );
    if made == "Set" { error.mended_by("set") } else { error }
}

/// The error of a function of `Math`, at both names.
pub fn foreign_math<E: Complaint>(name: Name, range: TextRange) -> E {
    match name.text {
        "max" | "min" => E::at(
            range,
            format_args!("write {}(a, b)", name.text),
            format_args!("写作 {}(a, b)", name.text),
        )
        .mended_by(name.text),
        "random" => E::at(
            range,
            "for randomness, use \"either … or\" or a timer with a range",
            "需要随机性时，请用“either … or”或带时间范围的定时器",
        ),
        _ => E::at(
            range,
            "numbers are integers, with + - * / %, max(a, b) and min(a, b)",
            "数字都是整数，支持 + - * / %、max(a, b) 和 min(a, b)",
        ),
    }
}

/// What to say to a part of a list that other languages have.
pub fn foreign_part(name: &str) -> Option<(&'static str, &'static str)> {
    Some(match name {
        "shift" | "pop" | "slice" | "splice" => (
            "slice a list with xs.first, xs.last, xs.take(n) or xs.drop(n): xs = xs.drop(1)",
            "截取列表请用 xs.first、xs.last、xs.take(n) 或 xs.drop(n)：xs = xs.drop(1)",
        ),
        "includes" | "contains" => ("write xs.has(x)", "写作 xs.has(x)"),
        "some" | "every" => {
            ("write xs.any(x => …) or xs.all(x => …)", "写作 xs.any(x => …) 或 xs.all(x => …)")
        }
        "forEach" => ("write loops as for x in xs { … }", "循环写作 for x in xs { … }"),
        _ => return None,
    })
}

/// What to say to a name that other languages have.
pub fn foreign_name(name: &str) -> Option<(StaticText, Option<&'static str>)> {
    Some(match name {
        "null" | "undefined" | "nil" | "None" | "NULL" => {
            (StaticText::new("the null value is \"none\"", "空值写作“none”"), Some("none"))
        }
        "True" => (StaticText::new("write \"true\"", "写作“true”"), Some("true")),
        "False" => (StaticText::new("write \"false\"", "写作“false”"), Some("false")),
        "this" | "self" => (
            StaticText::new(
                "refer to a node's variables by name, and to the node itself as \"me\"",
                "节点的变量直接用名字访问，节点自身写作“me”",
            ),
            None,
        ),
        "Math" | "random" | "rand" => (
            StaticText::new(
                "for randomness, use \"either … or\" or a timer with a range",
                "需要随机性时，请用“either … or”或带时间范围的定时器",
            ),
            None,
        ),
        "Date" | "now" | "time" => (
            StaticText::new(
                "read the node's local clock with \"clock\", in milliseconds",
                "用“clock”读取节点的本地时钟，单位为毫秒",
            ),
            None,
        ),
        "console" | "print" | "println" | "log" => (
            StaticText::new(
                "use \"note …\" to print a message next to the event",
                "用“note …”在事件旁输出信息",
            ),
            None,
        ),
        "length" | "len" | "count" => {
            (StaticText::new("use \"xs.size\" for the length", "长度写作“xs.size”"), None)
        }
        _ => return None,
    })
}
