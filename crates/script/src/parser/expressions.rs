//! Expressions, with the operators of JavaScript and their precedence.

use crate::error::{Complaint, TextRange};
use crate::lexer::TokenKind;
use crate::literals::number_value;
use crate::parser::{Parser, habits};
use crate::tree::{Expr, ExprKind, Name};

/// Operators with two operands, from the weakest to the strongest.
const PRECEDENCE: &[&[&str]] = &[
    &["??", "||"],
    &["&&"],
    &["==", "!="],
    &["<", ">", "<=", ">="],
    &["+", "-"],
    &["*", "/", "%"],
];

fn precedence(sign: &str) -> Option<usize> {
    PRECEDENCE.iter().position(|signs| signs.contains(&sign))
}

impl<'a, E: Complaint> Parser<'a, E> {
    pub(super) fn expr(&mut self) -> Result<Expr<'a>, E> {
        let nesting = self.nesting;
        self.nest()?;
        let condition = self.binary(0)?;
        let expr = if self.eat("?") {
            let then = self.expr()?;
            self.expect(":")?;
            let otherwise = self.expr()?;
            let range = condition.range.to(otherwise.range);
            let kind = ExprKind::Conditional(Box::new([condition, then, otherwise]));
            Expr { range, kind }
        } else {
            condition
        };
        self.nesting = nesting;
        Ok(expr)
    }

    /// Operators that bind at least as strongly as `weakest`.
    fn binary(&mut self, weakest: usize) -> Result<Expr<'a>, E> {
        let nesting = self.nesting;
        let mut left = self.unary()?;
        loop {
            let sign = self.word();
            let Some(strength) = precedence(sign).filter(|found| *found >= weakest) else {
                self.nesting = nesting;
                return Ok(left);
            };
            // Each operator puts what stands before it one level deeper.
            self.nest()?;
            self.step();
            let right = self.binary(strength + 1)?;
            let range = left.range.to(right.range);
            left = Expr { range, kind: ExprKind::Binary(sign, Box::new(left), Box::new(right)) };
        }
    }

    fn unary(&mut self) -> Result<Expr<'a>, E> {
        let (start, sign) = (self.range(), self.word());
        if sign != "!" && sign != "-" {
            return self.postfix();
        }
        let nesting = self.nesting;
        self.nest()?;
        self.step();
        let operand = self.unary()?;
        self.nesting = nesting;
        let range = start.to(operand.range);
        Ok(Expr { range, kind: ExprKind::Unary(sign, Box::new(operand)) })
    }

    /// A value with what is taken of it: `.name`, `.name(…)` and `[key]`.
    fn postfix(&mut self) -> Result<Expr<'a>, E> {
        let nesting = self.nesting;
        let mut value = self.atom()?;
        loop {
            self.nest()?;
            let kind = if self.is("[") && !self.is_new_line() {
                self.step();
                let key = self.expr()?;
                self.expect("]")?;
                ExprKind::Index(Box::new(value), Box::new(key))
            } else if self.eat(".") {
                let name = self.member_name()?;
                match self.is("(") && !self.is_new_line() {
                    true => ExprKind::Method(Box::new(value), name, self.arguments()?),
                    false => ExprKind::Member(Box::new(value), name),
                }
            } else {
                self.nesting = nesting;
                return Ok(value);
            };
            let start = match &kind {
                ExprKind::Index(of, _) | ExprKind::Method(of, ..) | ExprKind::Member(of, _) => {
                    of.range
                }
                _ => self.range(),
            };
            value = Expr { range: self.since(start), kind };
        }
    }

    fn member_name(&mut self) -> Result<Name<'a>, E> {
        if self.kind() == Some(TokenKind::Number) {
            return Err(E::at(self.range(), "only integers are supported", "只支持整数"));
        }
        self.any_name("a name", "名字")
    }

    /// Values in parentheses, one of which may be a function: `x => x + 1`.
    fn arguments(&mut self) -> Result<Vec<Expr<'a>>, E> {
        self.expect("(")?;
        self.list_until(")", |parser| {
            if parser.word_after(1) != "=>" {
                return parser.expr();
            }
            let item = parser.new_name("a name", "名字")?;
            parser.step();
            let value = parser.expr()?;
            let range = item.range.to(value.range);
            Ok(Expr { range, kind: ExprKind::Lambda(item, Box::new(value)) })
        })
    }

    pub(super) fn atom(&mut self) -> Result<Expr<'a>, E> {
        let (start, word) = (self.range(), self.word());
        let kind = match (self.kind(), word) {
            (Some(TokenKind::Number), _) => {
                self.step();
                ExprKind::Number(number(word, start)?)
            }
            (Some(TokenKind::Text), _) => {
                self.step();
                ExprKind::Text(&word[1..word.len() - 1])
            }
            (Some(TokenKind::Name), _) => {
                self.step();
                if let Some(error) = habits::foreign_call(word, start) {
                    return Err(error);
                }
                // `x = await f()`: `await` is a name like any other, but then nothing can follow.
                let is_followed = self.kind() == Some(TokenKind::Name) && !self.is_new_line();
                if word == "await" && is_followed {
                    return Err(habits::no_waiting(start));
                }
                if word == "new" && self.word().starts_with(|c: char| c.is_ascii_uppercase()) {
                    let (made, end) = (self.word(), self.range());
                    return Err(habits::foreign_new(made, start.to(end)));
                }
                let name = Name { text: word, range: start };
                match self.is("(") && !self.is_new_line() {
                    true => ExprKind::Call(name, self.arguments()?),
                    false => ExprKind::Name(word),
                }
            }
            (_, "(") => {
                self.step();
                let inner = self.expr()?;
                self.expect(")")?;
                inner.kind
            }
            (_, "[") => {
                self.step();
                ExprKind::List(self.list_until("]", Parser::expr)?)
            }
            (_, "{") => {
                self.step();
                ExprKind::Map(self.list_until("}", Parser::entry)?)
            }
            _ => return Err(self.expected("a value", "一个值")),
        };
        Ok(Expr { range: self.since(start), kind })
    }

    /// `name: value`, `"text": value` or `[key]: value`
    fn entry(&mut self) -> Result<(Expr<'a>, Expr<'a>), E> {
        let range = self.range();
        let key = if self.eat("[") {
            let key = self.expr()?;
            self.expect("]")?;
            key
        } else if self.kind() == Some(TokenKind::Text) {
            self.atom()?
        } else {
            let name = self.any_name("a key", "键")?;
            Expr { range, kind: ExprKind::Text(name.text) }
        };
        self.expect(":")?;
        Ok((key, self.expr()?))
    }
}

fn number<E: Complaint>(digits: &str, range: TextRange) -> Result<i64, E> {
    number_value(digits).ok_or_else(|| E::at(range, "this number is too large", "这个数太大"))
}
