//! The budget of an exploration: how many faults and timers may happen, and until when.

use std::fmt;
use std::str::FromStr;

use splitbrain_sim::assumptions::{SearchBounds, Targets};
use splitbrain_sim::world::action::{ArbitraryBudget, FaultBudget, UNBOUNDED};

/// Limits on the faults and timer firings of each explored run. The default allows none.
///
/// Its text is that of `--budget`. Printing leaves out the counts that are 0 by default, except
/// with `{:#}`.
///
/// ```
/// use splitbrain_explorer::Budget;
///
/// let budget: Budget = "cut=1, heal=0, lose=0".parse()?;
/// assert_eq!(budget.to_string(), "cut=1,heal=0");
/// # Ok::<(), splitbrain_explorer::ParseBudgetError>(())
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Budget {
    /// The number of crashes, pauses and faults of the network, by kind.
    pub faults: FaultBudget,
    /// The number of timers that may fire. With [`UNBOUNDED`], written `timer=any`, a search ends
    /// only if the protocol is periodic.
    pub timers: u32,
    /// Twins, lies and bit rot.
    pub arbitrary: ArbitraryBudget,
    /// The partitions, the heals, the time, and the nodes that faults may hit.
    pub bounds: SearchBounds,
}

/// The keys of [`Budget::faults`] and [`Budget::timers`], in the order in which they are shown.
pub const KEYS: [&str; 9] =
    ["lose", "duplicate", "crash", "torn", "restart", "disk", "pause", "cut", "timer"];
/// The keys of an [`ArbitraryBudget`], in the order of its [counts](ArbitraryBudget::counts).
pub const ARBITRARY_KEYS: [&str; 4] = ["twin", "lie", "rot", "byzantine"];
const BOUND_KEYS: [&str; 3] = ["partition", "heal", "until"];

impl Budget {
    /// A budget of only these faults and timer firings.
    pub fn new(faults: FaultBudget, timers: u32) -> Budget {
        Budget { faults, timers, ..Budget::default() }
    }

    /// Parses a budget such as `crash=1,partition=1,heal=0,until=2000`. `crash` and `pause` can
    /// name the nodes that they may hit: `crash=1 of Worker or S1`.
    ///
    /// Missing counts are 0, with these exceptions: each crashed node restarts, each cut heals, one
    /// node may twin or lie, and with `until`, in ms, any number of timers fire.
    ///
    /// [`str::parse`] does the same with an error type in place of the message.
    pub fn parse(text: &str) -> Result<Budget, String> {
        refuse_repeats(text)?;
        let mut budget = Budget::default();
        let (mut restarts, mut timers, mut byzantine) = (None, None, None);
        for item in text.split(',').map(str::trim).filter(|item| !item.is_empty()) {
            let (item, names) = item.split_once(char::is_whitespace).unwrap_or((item, ""));
            let (key, count) = parse_item(item)?;
            if !names.is_empty() {
                set_targets(&mut budget.bounds, key, names)?;
            }
            match key {
                "restart" => restarts = Some(count),
                "timer" => timers = Some(count),
                "byzantine" => byzantine = Some(count),
                "heal" => budget.bounds.heals = Some(count),
                "until" => budget.bounds.until_us = Some(u64::from(count) * 1_000),
                key => *budget.count(key)? = count,
            }
        }

        let faults = &mut budget.faults;
        let crashes = faults.crashes.saturating_add(faults.torn_writes);
        // A restart that finds the disk lost counts as a lost disk.
        faults.restarts = restarts.unwrap_or(crashes.saturating_sub(faults.lost_disks));
        budget.timers = timers.or(budget.bounds.until_us.map(|_| UNBOUNDED)).unwrap_or(0);
        budget.arbitrary.byzantine = match (byzantine, budget.arbitrary.has_byzantine_faults()) {
            (Some(0), true) => return Err("twin and lie need byzantine=1 or more".into()),
            (Some(1..), false) => {
                return Err("byzantine only limits who may twin or lie: add twin=1 or lie=1".into());
            }
            (count, is_needed) => count.unwrap_or(is_needed.into()),
        };
        Ok(budget)
    }

    /// The count of a key whose default is 0.
    fn count(&mut self, key: &str) -> Result<&mut u32, String> {
        Ok(match key {
            "lose" => &mut self.faults.drops,
            "duplicate" => &mut self.faults.duplicates,
            "crash" => &mut self.faults.crashes,
            "torn" => &mut self.faults.torn_writes,
            "disk" => &mut self.faults.lost_disks,
            "pause" => &mut self.faults.pauses,
            "cut" => &mut self.faults.cuts,
            "twin" => &mut self.arbitrary.twins,
            "lie" => &mut self.arbitrary.lies,
            "rot" => &mut self.arbitrary.rots,
            "partition" => &mut self.bounds.partitions,
            _ => {
                let known = [&KEYS[..], &ARBITRARY_KEYS, &BOUND_KEYS].concat().join(", ");
                return Err(format!("unknown fault \"{key}\" in the budget (known: {known})"));
            }
        })
    }

    /// The same faults and timer firings, without arbitrary faults and bounds.
    pub fn benign(&self) -> Budget {
        Budget::new(self.faults, self.timers)
    }

    /// Makes a budget from counts in the order of [`KEYS`].
    pub fn from_counts(counts: [u32; KEYS.len()]) -> Budget {
        let [drops, duplicates, crashes, torn_writes, restarts, lost_disks, pauses, cuts, timers] =
            counts;
        let faults = FaultBudget {
            drops,
            duplicates,
            crashes,
            torn_writes,
            restarts,
            lost_disks,
            pauses,
            cuts,
        };
        Budget::new(faults, timers)
    }

    /// The counts in the order of [`KEYS`].
    pub fn counts(&self) -> [u32; KEYS.len()] {
        let FaultBudget { drops, duplicates, crashes, torn_writes, .. } = self.faults;
        let FaultBudget { restarts, lost_disks, pauses, cuts, .. } = self.faults;
        let timers = self.timers;
        [drops, duplicates, crashes, torn_writes, restarts, lost_disks, pauses, cuts, timers]
    }

    /// Each key with its number. Arbitrary faults and bounds are listed only if set.
    pub fn items(&self) -> Vec<(&'static str, u32)> {
        let SearchBounds { partitions, heals, until_us, .. } = self.bounds;
        let until_ms = until_us.map(|us| u32::try_from(us / 1_000).unwrap_or(u32::MAX));
        let bounds =
            BOUND_KEYS.iter().zip([(partitions > 0).then_some(partitions), heals, until_ms]);
        let arbitrary = ARBITRARY_KEYS.into_iter().zip(self.arbitrary.counts());
        let mut items: Vec<_> = KEYS.into_iter().zip(self.counts()).collect();
        items.extend(arbitrary.filter(|(_, count)| *count > 0));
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
        let faults = self.faults;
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

impl fmt::Display for Budget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let items = if f.alternate() { self.items() } else { self.stated_items() };
        let texts = items.into_iter().map(|item| match self.targets(item.0) {
            Some(targets) => format!("{} of {}", item_text(item), targets.as_str()),
            None => item_text(item),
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

const ANY_TIMERS: &str = "timer=any";

/// Formats one item of a budget as `KEY=COUNT`, or as `timer=any` for unbounded timers.
fn item_text((key, count): (&str, u32)) -> String {
    if (key, count) == ("timer", UNBOUNDED) { ANY_TIMERS.into() } else { format!("{key}={count}") }
}

/// Parses `KEY=COUNT`.
fn parse_item(item: &str) -> Result<(&str, u32), String> {
    if item == ANY_TIMERS {
        return Ok(("timer", UNBOUNDED));
    }
    let (key, count) = item
        .split_once('=')
        .ok_or_else(|| format!("invalid budget \"{item}\": expected KEY=COUNT, such as crash=1"))?;
    let invalid = |_| format!("{key} is \"{count}\", expected a number from 0 to {}", u32::MAX);
    Ok((key, count.parse().map_err(invalid)?))
}

/// The error of parsing a [`Budget`] with [`str::parse`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseBudgetError(String);

impl fmt::Display for ParseBudgetError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for ParseBudgetError {}

impl FromStr for Budget {
    type Err = ParseBudgetError;

    fn from_str(text: &str) -> Result<Budget, ParseBudgetError> {
        Budget::parse(text).map_err(ParseBudgetError)
    }
}

/// Fails if a budget has a key twice, because only one of the two could count.
fn refuse_repeats(text: &str) -> Result<(), String> {
    let mut known = Vec::new();
    for (key, _) in text.split(',').filter_map(|item| item.trim().split_once('=')) {
        if known.contains(&key) {
            let example = match key {
                "crash" | "pause" => format!(", as in {key}=2 of Worker or Hub"),
                _ => String::new(),
            };
            return Err(format!("\"{key}\" is stated twice: give it one count{example}"));
        }
        known.push(key);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_printed_is_read_back() {
        let budget = Budget::parse("crash=2,lose=1,timer=3,disk=1").expect("a budget");
        assert_eq!(
            budget.faults,
            FaultBudget {
                drops: 1,
                crashes: 2,
                lost_disks: 1,
                restarts: 1,
                ..FaultBudget::NO_FAULTS
            }
        );
        assert_eq!(budget.timers, 3);
        assert_eq!(Budget::parse(&budget.to_string()), Ok(budget));
        assert_eq!(Budget::from_counts(budget.counts()), budget);
        assert_eq!(Budget::parse(""), Ok(Budget::new(FaultBudget::NO_FAULTS, 0)));
        assert!(
            Budget::parse("rain=1").is_err_and(|said| said.starts_with("unknown fault \"rain\""))
        );
        assert!(Budget::parse("crash").is_err() && Budget::parse("crash=-1").is_err());
    }

    #[test]
    fn a_twin_implies_a_byzantine_node() {
        let budget = Budget::parse("twin=2,crash=1,rot=3").expect("a budget");
        assert_eq!(budget.arbitrary, ArbitraryBudget { twins: 2, lies: 0, rots: 3, byzantine: 1 });
        assert_eq!(Ok(budget.benign()), Budget::parse("crash=1"));
    }

    #[test]
    fn a_budget_that_would_check_less_than_it_says_is_refused() {
        let error = |text| Budget::parse(text).expect_err(text);
        assert!(error("byzantine=1").ends_with("add twin=1 or lie=1"));
        assert!(error("lie=1,byzantine=0").ends_with("byzantine=1 or more"));
        assert!(
            error("twins=1").ends_with("timer, twin, lie, rot, byzantine, partition, heal, until)")
        );
    }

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
                assert!(text.parse::<Budget>().is_err_and(|it| it.0.contains("twice")));
                continue;
            }
            let budget: Budget = text.parse().expect(&text);
            assert_eq!(format!("{budget}").parse(), Ok(budget), "{text}");
            assert_eq!(format!("{budget:#}").parse(), Ok(budget), "{text}");
        }
    }

    #[test]
    fn misplaced_targets_are_refused() {
        let error = |text: &str| text.parse::<Budget>().expect_err(text).0;
        assert!(error("lose=1 of Worker").starts_with("only crash and pause"));
        for text in ["crash=1 of", "crash=1 Worker", "crash=1 of A B", "crash=1 lose=1"] {
            assert!(error(text).contains("expected a comma"), "{text}");
        }
        assert!(error(&format!("crash=1 of {}", "W".repeat(300))).contains("at most 63"));
    }

    #[test]
    fn a_zero_is_printed_where_it_is_no_default() {
        let printed = |text: &str| text.parse::<Budget>().expect(text).to_string();
        assert_eq!(printed("lose=0"), "");
        assert_eq!(printed("restart=0,crash=1"), "crash=1,restart=0");
        assert_eq!(printed("until=50,partition=1"), "timer=any,partition=1,until=50");
    }
}
