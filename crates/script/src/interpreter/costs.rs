//! The steps that work on lists, sets, maps and texts counts as. They follow from sizes alone and
//! are counted before the work is done, so that no step takes much longer than any other.

use crate::program::{Change, Operator};
use crate::value::{Item, Value, total_size};

/// One step copies so many items, or compares so many values.
const COPIED_PER_STEP: u32 = 4;
const COMPARED_PER_STEP: u32 = 8;
/// A value is written as text only in part, with no more than about so many of the values in it.
const WRITTEN_MAX: u32 = 300;

/// Copying so many items.
pub fn copy(items: u32) -> u32 {
    items / COPIED_PER_STEP
}

/// Making a list or set of these items.
pub fn collect(items: &[Value]) -> u32 {
    copy(items.iter().map(Item::flat_size).fold(0, u32::saturating_add))
}

/// Looking at so many values.
pub fn scan(size: u32) -> u32 {
    size / COMPARED_PER_STEP
}

pub fn compare(left: &Value, right: &Value) -> u32 {
    scan(left.size().min(right.size()))
}

pub fn sort(items: &[Value]) -> u32 {
    scan(total_size(items).saturating_mul(halvings(items.len())))
}

/// Finding a key among so many sorted ones.
pub fn search(count: usize, key: &Value) -> u32 {
    scan(key.size().saturating_mul(halvings(count)))
}

/// Finding the value under a key of a map, or at a place of a list.
pub fn look_up(of: &Value, key: &Value) -> u32 {
    search(of.count(), key).min(scan(of.size()))
}

/// Comparing a value with each item.
pub fn compare_each(of: &Value, value: &Value) -> u32 {
    scan(of.size().min(value.size().saturating_mul(of.count() as u32)))
}

/// Writing a value as text.
pub fn write(value: &Value) -> u32 {
    value.size().min(WRITTEN_MAX)
}

fn halvings(count: usize) -> u32 {
    usize::BITS - count.leading_zeros()
}

pub fn operation(operator: Operator, left: &Value, right: &Value) -> u32 {
    let copied = || copy(left.breadth() + right.breadth());
    let merged = || copied() + scan(left.size() + right.size());
    match (operator, left, right) {
        (_, Value::Number(_), Value::Number(_)) => 0,
        (Operator::Plus, Value::List(_), Value::List(_)) => copied(),
        (Operator::Plus | Operator::Minus, Value::Set(_), Value::Set(_)) => merged(),
        (Operator::Plus | Operator::Minus, Value::Set(_), Value::List(items)) => {
            merged() + sort(&items.list)
        }
        (Operator::Plus, ..) => write(left) + write(right),
        _ => compare(left, right),
    }
}

/// Changing the part of `target` that the keys lead to. All that it is a part of is made again.
pub fn change(target: &Value, keys: &[Value], change: Change, value: &Value) -> u32 {
    let (mut part, mut steps) = (target, 0);
    for key in keys {
        steps += look_up(part, key) + copy(part.breadth() + key.flat_size() + value.flat_size());
        part = part.get(key).unwrap_or(&Value::None);
    }
    let copied = copy(part.breadth() + value.flat_size());
    steps
        + match change {
            Change::Set => 0,
            Change::Plus => operation(Operator::Plus, part, value),
            Change::Minus => operation(Operator::Minus, part, value),
            Change::Push => copied,
            Change::Add => copied + look_up(part, value),
            Change::Remove => copied + compare_each(part, value),
        }
}
