//! Values of scripts: plain data that is compared, sorted and hashed by its contents. Copies share
//! their storage, and a change never shows in another copy.

use std::cmp::Ordering;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The largest number of values in one value, all the way down. Long texts count as several.
pub const SIZE_MAX: u32 = 10_000;
/// How deep lists, sets and maps may stand in each other.
pub(crate) const NESTING_MAX: u8 = 32;

/// The weight of a list, set or map without its items.
const EMPTY_WEIGHT: u32 = 5;
const NAME_BYTES: usize = 5;
/// The longest text that is put together, and the most that is shown of a value, in bytes.
pub const TEXT_BYTES_MAX: usize = 1_000;

/// A node: its number in the cluster, and the name that people read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Node {
    pub id: u16,
    name: [u8; NAME_BYTES],
}

impl Hash for Node {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u16(self.id);
    }
}

impl Node {
    /// `None` if the name is too long.
    pub fn new(id: u16, text: &str) -> Option<Node> {
        let mut name = [0; NAME_BYTES];
        name.get_mut(..text.len())?.copy_from_slice(text.as_bytes());
        Some(Node { id, name })
    }

    pub fn name(&self) -> &str {
        let length = self.name.iter().position(|byte| *byte == 0).unwrap_or(NAME_BYTES);
        std::str::from_utf8(&self.name[..length]).unwrap_or_default()
    }
}

/// A value of a script. The order of the variants is the order of values of different kinds.
#[derive(Clone, Debug, Default)]
pub enum Value {
    #[default]
    None,
    Bool(bool),
    Number(i64),
    Text(Arc<str>),
    Node(Node),
    List(Arc<Items<Value>>),
    /// Sorted, each item once.
    Set(Arc<Items<Value>>),
    /// Keys with their values, sorted by key.
    Map(Arc<Items<(Value, Value)>>),
}

/// The items of a list, set or map.
#[derive(Clone, Debug)]
pub struct Items<T> {
    pub list: Vec<T>,
    /// The number of values in it, all the way down.
    size: u32,
    breadth: u32,
    weight: u32,
    nesting: u8,
    /// A hash of the items, so that a state is recognised without a look at all that is in it.
    digest: u64,
}

/// What a list, set or map consists of.
pub trait Item: Hash + Ord {
    fn size(&self) -> u32;
    /// The size without what is inside of a list, set or map: hashing an item looks at no more.
    fn flat_size(&self) -> u32;
    /// The memory that it takes, in numbers that would take as much.
    fn weight(&self) -> u32;
    fn nesting(&self) -> u8;
}

impl Item for Value {
    fn size(&self) -> u32 {
        match self {
            Value::Text(text) => 1 + text.len() as u32 / 16,
            Value::List(items) | Value::Set(items) => items.size,
            Value::Map(items) => items.size,
            _ => 1,
        }
    }

    fn flat_size(&self) -> u32 {
        if self.has_items() { 1 } else { self.size() }
    }

    fn weight(&self) -> u32 {
        match self {
            Value::Text(_) => 1 + self.size(),
            Value::List(items) | Value::Set(items) => items.weight,
            Value::Map(items) => items.weight,
            _ => 1,
        }
    }

    fn nesting(&self) -> u8 {
        match self {
            Value::List(items) | Value::Set(items) => items.nesting,
            Value::Map(items) => items.nesting,
            _ => 0,
        }
    }
}

impl Item for (Value, Value) {
    fn size(&self) -> u32 {
        self.0.size().saturating_add(self.1.size())
    }

    fn flat_size(&self) -> u32 {
        self.0.flat_size() + self.1.flat_size() - 1
    }

    fn weight(&self) -> u32 {
        self.0.weight().saturating_add(self.1.weight())
    }

    fn nesting(&self) -> u8 {
        self.0.nesting().max(self.1.nesting())
    }
}

impl<T: Item> Items<T> {
    pub fn new(mut list: Vec<T>) -> Items<T> {
        list.shrink_to_fit();
        let (mut size, mut breadth, mut weight, mut nesting) = (1_u32, 0_u32, EMPTY_WEIGHT, 0);
        let mut digest = Digest::default();
        for item in &list {
            size = size.saturating_add(item.size());
            breadth = breadth.saturating_add(item.flat_size());
            weight = weight.saturating_add(item.weight());
            nesting = item.nesting().max(nesting);
            item.hash(&mut digest);
        }
        Items {
            list,
            size,
            breadth,
            weight,
            nesting: nesting.saturating_add(1),
            digest: digest.finish(),
        }
    }
}

/// The sizes of several values together.
pub(crate) fn total_size(values: &[Value]) -> u32 {
    values.iter().map(Item::size).fold(0, u32::saturating_add)
}

impl Value {
    pub const TRUE: Value = Value::Bool(true);

    pub fn text(text: &str) -> Value {
        Value::Text(text.into())
    }

    pub fn list(items: Vec<Value>) -> Value {
        Value::List(Arc::new(Items::new(items)))
    }

    pub fn set(mut items: Vec<Value>) -> Value {
        if !items.is_sorted_by(|a, b| a < b) {
            items.sort();
            items.dedup();
        }
        Value::sorted_set(items)
    }

    /// `items` are sorted, and none is there twice.
    pub(crate) fn sorted_set(items: Vec<Value>) -> Value {
        Value::Set(Arc::new(Items::new(items)))
    }

    /// `entries` are sorted by key, and no key is there twice.
    pub fn map(entries: Vec<(Value, Value)>) -> Value {
        Value::Map(Arc::new(Items::new(entries)))
    }

    /// Whether the value counts as true: `none` and `false` don't, everything else does.
    pub fn holds(&self) -> bool {
        !matches!(self, Value::None | Value::Bool(false))
    }

    /// The value at a place of a list or under a key of a map.
    pub fn get(&self, key: &Value) -> Option<&Value> {
        match (self, key) {
            (Value::Map(entries), key) => {
                let at = entries.list.binary_search_by(|(known, _)| known.cmp(key)).ok()?;
                Some(&entries.list[at].1)
            }
            (Value::List(items), Value::Number(at)) => items.list.get(usize::try_from(*at).ok()?),
            _ => None,
        }
    }

    /// Whether the value consists of others.
    pub fn has_items(&self) -> bool {
        matches!(self, Value::List(_) | Value::Set(_) | Value::Map(_))
    }

    /// One of [`Value::items`] by its place.
    pub fn item(&self, place: usize) -> Option<&Value> {
        match self {
            Value::List(items) | Value::Set(items) => items.list.get(place),
            Value::Map(entries) => entries.list.get(place).map(|(key, _)| key),
            _ => None,
        }
    }

    /// What a loop goes through: the items of a list or set, or the keys of a map.
    pub fn items(&self) -> Option<Vec<Value>> {
        match self {
            Value::List(items) | Value::Set(items) => Some(items.list.clone()),
            Value::Map(entries) => Some(entries.list.iter().map(|(key, _)| key.clone()).collect()),
            _ => None,
        }
    }

    /// The number of items; 0 if the value has none.
    pub fn count(&self) -> usize {
        match self {
            Value::List(items) | Value::Set(items) => items.list.len(),
            Value::Map(entries) => entries.list.len(),
            _ => 0,
        }
    }

    /// The flat sizes of all items together, which is the work of making the value again.
    pub fn breadth(&self) -> u32 {
        match self {
            Value::List(items) | Value::Set(items) => items.breadth,
            Value::Map(entries) => entries.breadth,
            _ => 0,
        }
    }

    fn rank(&self) -> u8 {
        match self {
            Value::None => 0,
            Value::Bool(_) => 1,
            Value::Number(_) => 2,
            Value::Text(_) => 3,
            Value::Node(_) => 4,
            Value::List(_) => 5,
            Value::Set(_) => 6,
            Value::Map(_) => 7,
        }
    }

    /// Whether both are of the same kind, such as two numbers.
    pub fn is_like(&self, other: &Value) -> bool {
        self.rank() == other.rank()
    }
}

impl PartialEq for Value {
    fn eq(&self, other: &Value) -> bool {
        match (self, other) {
            (Value::List(a), Value::List(b)) | (Value::Set(a), Value::Set(b)) => a == b,
            (Value::Map(a), Value::Map(b)) => a == b,
            _ => self.cmp(other) == Ordering::Equal,
        }
    }
}

impl Eq for Value {}

impl PartialOrd for Value {
    fn partial_cmp(&self, other: &Value) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Value {
    fn cmp(&self, other: &Value) -> Ordering {
        match (self, other) {
            (Value::Bool(a), Value::Bool(b)) => a.cmp(b),
            (Value::Number(a), Value::Number(b)) => a.cmp(b),
            (Value::Text(a), Value::Text(b)) => a.cmp(b),
            (Value::Node(a), Value::Node(b)) => a.id.cmp(&b.id),
            (Value::List(a), Value::List(b)) | (Value::Set(a), Value::Set(b)) => {
                a.list.cmp(&b.list)
            }
            (Value::Map(a), Value::Map(b)) => a.list.cmp(&b.list),
            _ => self.rank().cmp(&other.rank()),
        }
    }
}

/// Hashes are a part of links: this decides them, and not how values are stored.
impl Hash for Value {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u8(self.rank());
        match self {
            Value::None => {}
            Value::Bool(value) => state.write_u8(u8::from(*value)),
            Value::Number(number) => state.write_i64(*number),
            Value::Text(text) => state.write(text.as_bytes()),
            Value::Node(node) => state.write_u16(node.id),
            Value::List(items) | Value::Set(items) => state.write_u64(items.digest),
            Value::Map(entries) => state.write_u64(entries.digest),
        }
    }
}

impl<T: PartialEq> PartialEq for Items<T> {
    fn eq(&self, other: &Items<T>) -> bool {
        self.digest == other.digest && self.list == other.list
    }
}

impl<T: Eq> Eq for Items<T> {}

/// A 64-bit hash that is the same on every platform. Its results are kept in traces, so it never
/// changes.
struct Digest(u64);

impl Default for Digest {
    fn default() -> Digest {
        Digest(0xcbf2_9ce4_8422_2325)
    }
}

impl Digest {
    fn word(&mut self, word: u64) {
        let mixed = (self.0.rotate_left(23) ^ word).wrapping_mul(0x9fb2_1c65_1e98_df25);
        self.0 = mixed ^ (mixed >> 29);
    }
}

impl Hasher for Digest {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(8) {
            self.word(chunk.iter().rev().fold(0, |word, byte| word << 8 | u64::from(*byte)));
        }
        self.word(bytes.len() as u64);
    }

    fn write_u8(&mut self, value: u8) {
        self.word(value.into());
    }

    fn write_u16(&mut self, value: u16) {
        self.word(value.into());
    }

    fn write_u64(&mut self, value: u64) {
        self.word(value);
    }

    fn write_i64(&mut self, value: i64) {
        self.word(value as u64);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sets_and_maps_do_not_depend_on_the_order_of_their_making() {
        let numbers = |numbers: &[i64]| numbers.iter().copied().map(Value::Number).collect();
        let (one, other) = (Value::set(numbers(&[3, 1, 2, 1])), Value::set(numbers(&[1, 2, 3])));
        assert_eq!((&one, hash(&one)), (&other, hash(&other)));
        assert_ne!(one, Value::list(numbers(&[1, 2, 3])));
        assert_eq!(one.to_string(), "{1, 2, 3}");
    }

    #[test]
    fn what_is_nowhere_is_smaller_than_everything() {
        assert!(Value::None < Value::Number(i64::MIN));
        assert!(Value::list(vec![]) < Value::list(vec![Value::None]));
    }

    fn hash(value: &Value) -> u64 {
        let mut digest = Digest::default();
        value.hash(&mut digest);
        digest.finish()
    }
}
