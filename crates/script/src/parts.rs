//! What every list, set, map or node has behind a dot, such as `size` and `filter(…)`.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Size,
    First,
    Last,
    Max,
    Min,
    Sum,
    Sorted,
    IsSorted,
    Same,
    Distinct,
    Keys,
    Values,
    Name,
    Up,
    Clock,
    Has,
    IndexOf,
    Take,
    Drop,
    Count,
    Any,
    All,
    Find,
    Filter,
    Map,
    Push,
    Add,
    Remove,
}

/// What stands in parentheses behind a part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Takes {
    /// There are no parentheses.
    Nothing,
    Value,
    /// A function of one item: `x => x > 1`
    Function,
    /// A value, and the part is a statement that changes what stands before it.
    Change,
}

const PARTS: &[(&str, Part, Takes)] = &[
    ("size", Part::Size, Takes::Nothing),
    ("first", Part::First, Takes::Nothing),
    ("last", Part::Last, Takes::Nothing),
    ("max", Part::Max, Takes::Nothing),
    ("min", Part::Min, Takes::Nothing),
    ("sum", Part::Sum, Takes::Nothing),
    ("sorted", Part::Sorted, Takes::Nothing),
    ("isSorted", Part::IsSorted, Takes::Nothing),
    ("same", Part::Same, Takes::Nothing),
    ("distinct", Part::Distinct, Takes::Nothing),
    ("keys", Part::Keys, Takes::Nothing),
    ("values", Part::Values, Takes::Nothing),
    ("name", Part::Name, Takes::Nothing),
    ("up", Part::Up, Takes::Nothing),
    ("clock", Part::Clock, Takes::Nothing),
    ("has", Part::Has, Takes::Value),
    ("indexOf", Part::IndexOf, Takes::Value),
    ("take", Part::Take, Takes::Value),
    ("drop", Part::Drop, Takes::Value),
    ("count", Part::Count, Takes::Function),
    ("any", Part::Any, Takes::Function),
    ("all", Part::All, Takes::Function),
    ("find", Part::Find, Takes::Function),
    ("filter", Part::Filter, Takes::Function),
    ("map", Part::Map, Takes::Function),
    ("push", Part::Push, Takes::Change),
    ("add", Part::Add, Takes::Change),
    ("remove", Part::Remove, Takes::Change),
];

impl Part {
    pub fn named(name: &str) -> Option<(Part, Takes)> {
        PARTS.iter().find(|(known, ..)| *known == name).map(|(_, part, takes)| (*part, *takes))
    }

    pub fn names() -> impl Iterator<Item = &'static str> {
        PARTS.iter().map(|(name, ..)| *name)
    }

    /// Whether only nodes have it. Maps may have such a key.
    pub fn is_of_nodes(self) -> bool {
        matches!(self, Part::Name | Part::Up | Part::Clock)
    }
}
