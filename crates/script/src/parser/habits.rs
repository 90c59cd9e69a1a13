//! Habits of other languages, each with the way in which scripts say the same.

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
pub fn foreign_token<E: Complaint>(text: &str, token: Token) -> Option<E> {
    let (range, word) = (token.range, token.range.of(text));
    let control = |c: char| c.is_control() && c != '\t' && c != '\r';
    match token.kind {
        TokenKind::UnclosedText => Some(E::at(
            range,
            "this text has no closing quote on its line",
            "这段文字在本行没有结束的引号",
        )),
        TokenKind::Unknown if "“”„‟«»‘’".contains(word) => {
            Some(E::at(range, "texts stand in straight quotes", "文字要用直引号").mended_by("\""))
        }
        TokenKind::Unknown if word == "`" => Some(E::at(
            range,
            "texts stand in straight quotes, and are joined with \"+\": \"held by \" + x",
            "文字用直引号，并用“+”连接：\"held by \" + x",
        )),
        TokenKind::Unknown => Some(E::at(
            range,
            format_args!("\"{}\" means nothing here", word.escape_debug()),
            format_args!("“{}”在这里没有意义", word.escape_debug()),
        )),
        TokenKind::Text | TokenKind::Comment if word.contains(control) => {
            Some(E::at(range, "this text has a control character", "这段文字含有控制字符"))
        }
        TokenKind::Sign if word == "..." => {
            Some(E::at(range, "lists are joined with \"+\": xs + [x]", "列表用“+”连接：xs + [x]"))
        }
        TokenKind::Sign => {
            let (_, ours) = SIGNS.iter().find(|(foreign, _)| *foreign == word)?;
            let error = E::at(
                range,
                format_args!("\"{word}\" is written \"{ours}\" here"),
                format_args!("“{word}”在这里写作“{ours}”"),
            );
            Some(if ours.contains(' ') { error } else { error.mended_by(*ours) })
        }
        _ => None,
    }
}

/// What to say to a statement that begins like one of another language.
pub fn foreign_statement<E: Complaint>(word: &str, range: TextRange) -> Option<E> {
    let (en, zh) = match word {
        "while" | "do" | "loop" => (
            "there is no endless loop: \"for x in xs { … }\" goes through a list, and a timer comes back later",
            "没有无限循环：“for x in xs { … }”遍历列表，定时器可以稍后再来",
        ),
        "var" | "const" => ("a variable is made with \"let\"", "变量用“let”声明"),
        "function" | "def" | "func" | "fn" => (
            "a function stands beside the reactions of a node, or outside of all nodes: \"fn f(x) { … }\"",
            "函数写在节点的反应旁边，或写在所有节点之外：“fn f(x) { … }”",
        ),
        "switch" | "match" | "case" => (
            "choices are written \"if … { … } else if … { … }\"",
            "分支写作“if … { … } else if … { … }”",
        ),
        "break" | "continue" => (
            "a loop goes through its whole list; \"return\" leaves the function",
            "循环会遍历整个列表；“return”离开函数",
        ),
        "try" | "throw" | "await" | "async" => (
            "a reaction runs to its end at once; what comes later is another message or a timer",
            "反应会立即执行完；稍后发生的事由别的消息或定时器处理",
        ),
        _ => return None,
    };
    Some(E::at(range, en, zh))
}

/// What to say to a call with a function that no script can write.
pub fn foreign_call<E: Complaint>(name: &str, range: TextRange) -> Option<E> {
    let is_foreign = ["setTimeout", "setInterval"].contains(&name);
    is_foreign.then(|| {
        E::at(
            range,
            "what happens later is a timer of the node: timer t(50) { … }, begun with \"start t\"",
            "稍后发生的事由节点的定时器决定：timer t(50) { … }，用“start t”启动",
        )
    })
}

/// The error of a value that is made with `new`: `new Set()`.
pub fn foreign_new<E: Complaint>(made: &str, range: TextRange) -> E {
    let ours = match made {
        "Set" => "set()",
        "Map" | "Object" => "{}",
        _ => "[]",
    };
    let error = E::at(
        range,
        format_args!("there is no \"new\": this is written {ours}"),
        format_args!("没有“new”：这里写作 {ours}"),
    );
    if made == "Set" { error.mended_by("set") } else { error }
}

/// The error of a function of `Math`, at both names.
pub fn foreign_math<E: Complaint>(name: Name, range: TextRange) -> E {
    match name.text {
        "max" | "min" => E::at(
            range,
            format_args!("it is written {}(a, b)", name.text),
            format_args!("写作 {}(a, b)", name.text),
        )
        .mended_by(name.text),
        "random" => E::at(
            range,
            "what is left to chance is said by \"either … or\", or by the span of a timer",
            "随机的选择用“either … or”，或用定时器的时间范围",
        ),
        _ => E::at(
            range,
            "numbers are whole, with + - * / %, max(a, b) and min(a, b)",
            "数都是整数，可用 + - * / %、max(a, b) 和 min(a, b)",
        ),
    }
}

/// What to say to a part of a list that other languages have.
pub fn foreign_part(name: &str) -> Option<(&'static str, &'static str)> {
    Some(match name {
        "shift" | "pop" | "slice" | "splice" => (
            "a part of a list is xs.first, xs.last, xs.take(n) or xs.drop(n): xs = xs.drop(1)",
            "列表的一部分写作 xs.first、xs.last、xs.take(n) 或 xs.drop(n)：xs = xs.drop(1)",
        ),
        "includes" | "contains" => ("it is written xs.has(x)", "写作 xs.has(x)"),
        "some" | "every" => (
            "it is written xs.any(x => …) or xs.all(x => …)",
            "写作 xs.any(x => …) 或 xs.all(x => …)",
        ),
        "forEach" => ("a loop is written for x in xs { … }", "循环写作 for x in xs { … }"),
        _ => return None,
    })
}

/// What to say to a name that other languages have.
pub fn foreign_name(name: &str) -> Option<(&'static str, &'static str, Option<&'static str>)> {
    Some(match name {
        "null" | "undefined" | "nil" | "None" | "NULL" => {
            ("nothing is \"none\"", "没有值写作“none”", Some("none"))
        }
        "True" => ("it is written \"true\"", "写作“true”", Some("true")),
        "False" => ("it is written \"false\"", "写作“false”", Some("false")),
        "this" | "self" => (
            "a node's variables are called by their names alone, and the node itself is \"me\"",
            "节点的变量直接用名字，节点自己是“me”",
            None,
        ),
        "Math" | "random" | "rand" => (
            "what is left to chance is said by \"either … or\", or by the span of a timer",
            "随机的选择用“either … or”，或用定时器的时间范围",
            None,
        ),
        "Date" | "now" | "time" => (
            "a node's own clock is \"clock\", in milliseconds",
            "节点自己的时钟是“clock”，单位毫秒",
            None,
        ),
        "console" | "print" | "println" | "log" => {
            ("\"note …\" puts words beside the event", "“note …”在事件旁写一句话", None)
        }
        "length" | "len" | "count" => {
            ("the number of items is \"xs.size\"", "个数是“xs.size”", None)
        }
        _ => return None,
    })
}
