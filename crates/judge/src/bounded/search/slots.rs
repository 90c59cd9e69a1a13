//! A set of small numbers that needs no allocation up to 64.

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Slots {
    low: u64,
    /// The further words, without zeros at the end, so that equal sets are equal.
    high: Vec<u64>,
}

impl Slots {
    pub fn contains(&self, slot: u32) -> bool {
        let word = match (slot as usize / 64).checked_sub(1) {
            None => self.low,
            Some(word) => self.high.get(word).copied().unwrap_or(0),
        };
        word >> (slot % 64) & 1 == 1
    }

    /// Inserts the slot if it is absent, and removes it if it is present.
    pub fn toggle(&mut self, slot: u32) {
        let Some(word) = (slot as usize / 64).checked_sub(1) else {
            self.low ^= 1 << slot;
            return;
        };
        self.high.resize(self.high.len().max(word + 1), 0);
        self.high[word] ^= 1 << (slot % 64);
        while self.high.last() == Some(&0) {
            self.high.pop();
        }
    }
}
