//! What the statements of a whole program tell before it runs.

use crate::error::{ScriptError, TextRange};
use crate::program::{Expr, ExprKind, Operator, Program, Statement, StatementKind, TIMER_MS_MAX};
use crate::value::Value;

/// The errors with which a script can still be read, so that its released links open.
pub fn tolerated_errors(program: &Program) -> Vec<ScriptError> {
    [overlong_timers(program), repeated_keys(program)].concat()
}

/// The errors of the keys that `search` or `tolerate` has twice.
pub fn repeated_keys(program: &Program) -> Vec<ScriptError> {
    let errors = program.repeated_keys.iter().map(|range| {
        let key = range.of(&program.text);
        let mut en = format!("\"{key}\" is stated twice: give it one count");
        let mut zh = format!("“{key}”重复出现：请只写一个次数");
        let is_of_search = program.text[range.end as usize..].trim_start().starts_with('=');
        if is_of_search && matches!(key, "crash" | "pause") {
            en += &format!(", as in {key}=2 of Worker or Hub");
            zh += &format!("，例如 {key}=2 of Worker or Hub");
        }
        ScriptError::new(*range, en, zh)
    });
    errors.collect()
}

/// The errors of the constant durations that no timer can have. A node halts at such a timer.
fn overlong_timers(program: &Program) -> Vec<ScriptError> {
    let mut found: Vec<(TextRange, i64)> = Vec::new();
    let mut check = |duration: &Expr| {
        found.extend(
            constant(duration).filter(|ms| *ms > TIMER_MS_MAX).map(|ms| (duration.range, ms)),
        );
    };
    let timers = program.roles.iter().flat_map(|role| &role.timers);
    for timer in timers.filter(|timer| !timer.is_deadline) {
        check(&timer.span.max.as_ref().unwrap_or(&timer.span.min).value);
    }
    each_statement(program, &mut |statement| {
        if let StatementKind::Start(_, Some(span)) = &statement.kind {
            check(span.max.as_ref().unwrap_or(&span.min));
        }
    });
    let errors = found.into_iter().map(|(range, ms)| {
        ScriptError::new(
            range,
            format!(
                "a timer lasts at most a week, {TIMER_MS_MAX} ms, and this is {ms}: divide all \
                 durations by the same number"
            ),
            format!(
                "定时器最长一周，即 {TIMER_MS_MAX} 毫秒，这里是 {ms}：请把所有时长除以同一个数"
            ),
        )
    });
    errors.collect()
}

/// The value of a sum or a product of constants.
fn constant(expr: &Expr) -> Option<i64> {
    match &expr.kind {
        ExprKind::Constant(Value::Number(number)) => Some(*number),
        ExprKind::Operation(Operator::Plus, a, b) => constant(a)?.checked_add(constant(b)?),
        ExprKind::Operation(Operator::Times, a, b) => constant(a)?.checked_mul(constant(b)?),
        _ => None,
    }
}

fn each_statement(program: &Program, visit: &mut impl FnMut(&Statement)) {
    for role in &program.roles {
        let handlers = [&role.on_start, &role.on_request, &role.on_read, &role.on_write];
        for body in handlers.into_iter().chain(&role.on_message).flatten() {
            walk(&body.statements, visit);
        }
        role.requests.iter().for_each(|request| walk(&request.body.statements, visit));
        role.timers.iter().for_each(|timer| walk(&timer.body.statements, visit));
    }
    program.functions.iter().for_each(|body| walk(&body.statements, visit));
    program.branches.iter().for_each(|branch| walk(&branch.body.statements, visit));
}

fn walk(statements: &[Statement], visit: &mut impl FnMut(&Statement)) {
    for statement in statements {
        visit(statement);
        match &statement.kind {
            StatementKind::If { then, otherwise, .. } => {
                walk(then, visit);
                walk(otherwise, visit);
            }
            StatementKind::For { body, .. } => walk(body, visit),
            _ => {}
        }
    }
}
