//! Parts of lists, sets and maps, such as `size`, `has(…)` and `filter(…)`.

use crate::error::{ScriptError, TextRange};
use crate::interpreter::{Computed, Machine, costs, kind_of};
use crate::parts::Part;
use crate::program::{Expr, Operator};
use crate::value::{Item, Value};

impl Machine<'_> {
    /// The items of a list or set, or the keys of a map.
    pub fn items(&mut self, range: TextRange, of: &Value) -> Computed<Vec<Value>> {
        self.count_items(range, of)?;
        Ok(of.items().unwrap_or_default())
    }

    /// Counts the work of going through all items, and returns how many there are.
    pub(super) fn count_items(&mut self, range: TextRange, of: &Value) -> Computed<usize> {
        self.work(range, costs::copy(of.breadth()))?;
        if of.has_items() {
            return Ok(of.count());
        }
        let kind = kind_of(of);
        Err(ScriptError::new(
            range,
            format!("this is {}, and not a list, a set or a map", kind.en),
            format!("这里是{}，而不是列表、集合或映射", kind.zh),
        ))
    }

    /// A part that takes nothing.
    pub fn part(&mut self, range: TextRange, of: &Value, part: Part) -> Computed<Value> {
        if part == Part::Size && of.has_items() {
            return Ok(Value::Number(of.count() as i64));
        }
        let count = self.count_items(range, of)?;
        self.work(range, costs::scan(of.size()))?;
        let mut each = (0..count).filter_map(|place| of.item(place));
        let one = match part {
            Part::First => Some(each.next()),
            Part::Last => Some(each.next_back()),
            Part::Max => Some(each.max()),
            Part::Min => Some(each.min()),
            _ => None,
        };
        if let Some(one) = one {
            return Ok(one.cloned().unwrap_or_default());
        }
        let mut items = of.items().unwrap_or_default();
        if matches!(part, Part::Sorted | Part::Distinct) {
            self.work(range, costs::sort(&items))?;
            items.sort();
        }
        Ok(match part {
            Part::Sum => self.sum(range, items)?,
            Part::IsSorted => Value::Bool(items.is_sorted()),
            Part::Same => Value::Bool(items.array_windows().all(|[a, b]| a == b)),
            Part::Distinct => Value::Bool(items.array_windows().all(|[a, b]| a != b)),
            Part::Values => match of {
                Value::Map(entries) => {
                    Value::list(entries.list.iter().map(|(_, value)| value.clone()).collect())
                }
                _ => Value::list(items),
            },
            _ => Value::list(items),
        })
    }

    /// Adds all items. Lists are joined, all at once.
    fn sum(&mut self, range: TextRange, items: Vec<Value>) -> Computed<Value> {
        if !items.is_empty() && items.iter().all(|item| matches!(item, Value::List(_))) {
            return self.list(range, items.iter().filter_map(Value::items).flatten().collect());
        }
        let mut items = items.into_iter();
        let first = items.next().unwrap_or(Value::Number(0));
        self.work(range, costs::copy(items.len() as u32))?;
        items.try_fold(first, |sum, item| self.operate(range, Operator::Plus, sum, item))
    }

    /// A part that takes a value.
    pub fn method(
        &mut self,
        range: TextRange,
        of: &Value,
        part: Part,
        argument: Value,
    ) -> Computed<Value> {
        // What is missing has nothing in it.
        let items = if *of == Value::None { 0 } else { self.count_items(range, of)? };
        self.work(range, costs::compare_each(of, &argument))?;
        let place = || (0..items).position(|place| of.item(place) == Some(&argument));
        match (part, &argument) {
            (Part::Has, _) => Ok(Value::Bool(place().is_some())),
            (Part::IndexOf, _) => Ok(place().map_or(Value::None, |at| Value::Number(at as i64))),
            (_, Value::Number(count)) => {
                let count = usize::try_from(*count).unwrap_or(0).min(items);
                let taken = if part == Part::Take { 0..count } else { count..items };
                Ok(Value::list(taken.filter_map(|place| of.item(place).cloned()).collect()))
            }
            (_, other) => {
                let kind = kind_of(other);
                Err(ScriptError::new(
                    range,
                    format!("this takes a number of items, and not {}", kind.en),
                    format!("这里需要个数，而不是{}", kind.zh),
                ))
            }
        }
    }

    /// A part that takes a function and calls it for each item.
    pub fn each_item(
        &mut self,
        range: TextRange,
        of: &Value,
        part: Part,
        item: u16,
        value: &Expr,
    ) -> Computed<Value> {
        let items = if *of == Value::None { 0 } else { self.count_items(range, of)? };
        // The results of `map`, and the places of the items that `filter` and `count` keep.
        let (mut results, mut kept) = (Vec::new(), Vec::new());
        for (place, one) in (0..items).filter_map(|place| of.item(place)).enumerate() {
            self.set_local(item, one.clone());
            let result = self.eval(value)?;
            match part {
                Part::Map => results.push(result),
                Part::All if !result.holds() => return Ok(Value::Bool(false)),
                Part::Any if result.holds() => return Ok(Value::TRUE),
                Part::Find if result.holds() => return Ok(one.clone()),
                Part::Filter | Part::Count if result.holds() => kept.push(place),
                _ => {}
            }
        }
        let result = match part {
            Part::All | Part::Any => Value::Bool(part == Part::All),
            Part::Find => Value::None,
            Part::Count => Value::Number(kept.len() as i64),
            Part::Filter => filtered(of, &kept),
            _ => self.list(range, results)?,
        };
        self.check(range, &result)?;
        Ok(result)
    }
}

/// The items at these places, as a value of the same kind.
fn filtered(of: &Value, places: &[usize]) -> Value {
    let items = || places.iter().filter_map(|place| of.item(*place).cloned()).collect();
    match of {
        Value::Set(_) => Value::sorted_set(items()),
        Value::Map(entries) => {
            Value::map(places.iter().map(|place| entries.list[*place].clone()).collect())
        }
        _ => Value::list(items()),
    }
}
