//! The whole budget of a search, as the command line, the page and reports spell it.

use std::fmt;
use std::str::FromStr;

use splitbrain_sim::assumptions::{SearchBounds, Targets};
use splitbrain_sim::world::action::UNBOUNDED;

use crate::budget::{self, Budget, ParseBudgetError};
use crate::full_budget::{FULL_KEYS, FullBudget};

/// The keys of a budget beside [`FULL_KEYS`].
pub const BOUND_KEYS: &[&str] = &["partition", "heal", "until"];

/// Everything that `--budget` can say, such as `crash=1,partition=1,heal=0,until=2000`.
///
/// `crash` and `pause` can name the nodes that they may hit: `crash=1 of Worker or S1`.
///
/// Missing counts are 0, with these exceptions: each crashed node restarts, each cut heals, and
/// with `until`, in ms, any number of timers fire. Printing leaves out the counts that are 0 by
/// default, except with `{:#}`.
///
/// ```
/// use splitbrain_explorer::SearchBudget;
///
/// let budget: SearchBudget = "cut=1, heal=0, lose=0".parse()?;
/// assert_eq!(budget.to_string(), "cut=1,heal=0");
/// # Ok::<(), splitbrain_explorer::ParseBudgetError>(())
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SearchBudget {
    /// The faults and timer firings.
    pub counts: FullBudget,
    /// The partitions, the heals and the time.
    pub bounds: SearchBounds,
}

impl SearchBudget {
    /// Joins the parts of a budget.
    pub fn new(counts: FullBudget, bounds: SearchBounds) -> SearchBudget {
        SearchBudget { counts, bounds }
    }

    /// Each key with its number. Arbitrary faults and [`BOUND_KEYS`] are listed only if set.
    pub fn items(&self) -> Vec<(&'static str, u32)> {
        let SearchBounds { partitions, heals, until_us, .. } = self.bounds;
        let until_ms = until_us.map(|us| u32::try_from(us / 1_000).unwrap_or(u32::MAX));
        let bounds =
            BOUND_KEYS.iter().zip([(partitions > 0).then_some(partitions), heals, until_ms]);
        let mut items: Vec<_> = self.counts.items().collect();
        items.extend(bounds.filter_map(|(key, number)| Some((*key, number?))));
        items
    }

    /// The nodes that the fault with this key may hit; `None` if it may hit all.
    pub fn targets(&self, key: &str) -> Option<Targets> {
        let mut bounds = self.bounds;
        targets_mut(&mut bounds, key).copied().filter(|targets| !targets.is_all())
    }

    /// Returns the items to print: those that are not 0, and zeros that override a default.
    pub fn stated_items(&self) -> Vec<(&'static str, u32)> {
        let faults = self.counts.benign.faults;
        let mut items = self.items();
        items.retain(|(key, number)| match *key {
            key if *number > 0 || self.targets(key).is_some() => true,
            "restart" => faults.crashes.saturating_add(faults.torn_writes) > faults.lost_disks,
            "timer" => self.bounds.until_us.is_some(),
            key => BOUND_KEYS.contains(&key),
        });
        items
    }
}

impl From<Budget> for SearchBudget {
    fn from(budget: Budget) -> SearchBudget {
        SearchBudget::new(budget.into(), SearchBounds::default())
    }
}

impl FromStr for SearchBudget {
    type Err = ParseBudgetError;

    fn from_str(text: &str) -> Result<SearchBudget, ParseBudgetError> {
        budget::refuse_repeats(text).map_err(ParseBudgetError)?;
        let mut bounds = SearchBounds::default();
        let mut counts = Vec::new();
        for item in text.split(',').map(str::trim).filter(|item| !item.is_empty()) {
            let (item, names) = item.split_once(char::is_whitespace).unwrap_or((item, ""));
            let (key, count) = budget::parse_item(item).map_err(ParseBudgetError)?;
            if !names.is_empty() {
                set_targets(&mut bounds, key, names).map_err(ParseBudgetError)?;
            }
            match (key, count) {
                ("partition", count) => bounds.partitions = count,
                ("heal", count) => bounds.heals = Some(count),
                ("until", ms) => bounds.until_us = Some(u64::from(ms) * 1_000),
                (key, _) if FULL_KEYS.contains(&key) => counts.push(item),
                (key, _) => {
                    let known = [&FULL_KEYS, BOUND_KEYS].concat();
                    return Err(ParseBudgetError(budget::unknown_key(key, &known)));
                }
            }
        }
        let any_timers = budget::item_text(("timer", UNBOUNDED));
        if bounds.until_us.is_some() && !counts.iter().any(|item| item.starts_with("timer=")) {
            counts.push(&any_timers);
        }
        let counts = FullBudget::parse(&counts.join(",")).map_err(ParseBudgetError)?;
        Ok(SearchBudget { counts, bounds })
    }
}

impl fmt::Display for SearchBudget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let items = if f.alternate() { self.items() } else { self.stated_items() };
        let texts = items.into_iter().map(|item| match self.targets(item.0) {
            Some(targets) => format!("{} of {}", budget::item_text(item), targets.as_str()),
            None => budget::item_text(item),
        });
        f.write_str(&Vec::from_iter(texts).join(","))
    }
}

fn targets_mut<'a>(bounds: &'a mut SearchBounds, key: &str) -> Option<&'a mut Targets> {
    match key {
        "crash" => Some(&mut bounds.crash_targets),
        "pause" => Some(&mut bounds.pause_targets),
        _ => None,
    }
}

/// Parses the `of Worker or S1` after the count of the fault `key`.
fn set_targets(bounds: &mut SearchBounds, key: &str, text: &str) -> Result<(), String> {
    let words: Vec<&str> = text.split_whitespace().collect();
    let pairs = words.chunks(2).enumerate().map(|(index, pair)| match pair {
        [joint, name] if *joint == if index == 0 { "of" } else { "or" } => Some(*name),
        _ => None,
    });
    let names: Vec<&str> = pairs.collect::<Option<_>>().ok_or_else(|| {
        format!(
            "invalid budget after {key}: expected a comma, or nodes as in crash=1 of Worker or S1"
        )
    })?;
    let targets = targets_mut(bounds, key).ok_or_else(|| {
        format!(
            "only crash and pause can name nodes, but not {key}; torn and disk hit those of crash"
        )
    })?;
    *targets = Targets::new(&names).ok_or_else(|| {
        format!("the names after \"of\" can have at most {} characters", Targets::BYTES_MAX)
    })?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_printed_forms_are_read_back() {
        let items = [
            "crash=2",
            "restart=0",
            "disk=1",
            "torn=1",
            "timer=0",
            "timer=any",
            "until=50",
            "partition=1",
            "heal=0",
            "twin=1",
            "pause=0 of Worker or S1",
        ];
        for subset in 0..1 << items.len() {
            let chosen = items.iter().enumerate().filter(|(bit, _)| subset >> bit & 1 == 1);
            let text = Vec::from_iter(chosen.map(|(_, item)| *item)).join(", ");
            if text.matches("timer").count() == 2 {
                assert!(text.parse::<SearchBudget>().is_err_and(|it| it.0.contains("twice")));
                continue;
            }
            let budget: SearchBudget = text.parse().expect(&text);
            assert_eq!(format!("{budget}").parse(), Ok(budget), "{text}");
            assert_eq!(format!("{budget:#}").parse(), Ok(budget), "{text}");
        }
    }

    #[test]
    fn misplaced_targets_are_refused() {
        let error = |text: &str| text.parse::<SearchBudget>().expect_err(text).0;
        assert!(error("lose=1 of Worker").starts_with("only crash and pause"));
        for text in ["crash=1 of", "crash=1 Worker", "crash=1 of A B", "crash=1 lose=1"] {
            assert!(error(text).contains("expected a comma"), "{text}");
        }
        assert!(error(&format!("crash=1 of {}", "W".repeat(300))).contains("at most 63"));
    }

    #[test]
    fn a_zero_is_printed_where_it_is_no_default() {
        let printed = |text: &str| text.parse::<SearchBudget>().expect(text).to_string();
        assert_eq!(printed("lose=0"), "");
        assert_eq!(printed("restart=0,crash=1"), "crash=1,restart=0");
        assert_eq!(printed("until=50,partition=1"), "timer=any,partition=1,until=50");
    }
}
