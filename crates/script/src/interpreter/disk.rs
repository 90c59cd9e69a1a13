//! Variables on disk: when a reaction writes its record, and whether it waits for that.

use crate::error::TextRange;
use crate::interpreter::{Computed, Effect, Machine, costs};
use crate::program::{Storage, Variable};
use crate::value::Value;

/// A variable on disk that was changed since the record was last written.
pub(super) struct Unwritten {
    slot: u16,
    /// What the record has for it.
    written: Value,
}

impl<'a> Machine<'a> {
    fn variables(&self) -> &'a [Variable] {
        self.me.map_or(&[], |me| &self.program.role(me.id).variables)
    }

    /// Notes that a variable of the node is about to change.
    pub(super) fn before_change(&mut self, range: TextRange, slot: u16) {
        self.changed = Some(range);
        let list = match self.variables()[usize::from(slot)].storage {
            Storage::Memory => return,
            Storage::Disk => &mut self.unforced,
            Storage::LazyDisk => &mut self.lazy,
        };
        if let Err(place) = list.binary_search_by_key(&slot, |one| one.slot) {
            list.insert(place, Unwritten { slot, written: self.memory[usize::from(slot)].clone() });
        }
    }

    /// Writes the record and waits for it if a `disk` variable has another value.
    pub(super) fn force(&mut self, range: TextRange) -> Computed<()> {
        let changed = std::mem::take(&mut self.unforced);
        if self.any_differs(range, &changed)? {
            let record = self.record(range)?;
            self.effects.push(Effect::Force(record));
            self.lazy.clear();
        }
        Ok(())
    }

    /// Writes what has changed on disk, at the end of a reaction.
    pub(super) fn write_at_end(&mut self, range: TextRange) -> Computed<()> {
        self.force(range)?;
        let changed = std::mem::take(&mut self.lazy);
        if self.any_differs(range, &changed)? {
            let record = self.record(range)?;
            self.effects.push(Effect::Write(record));
        }
        Ok(())
    }

    fn any_differs(&mut self, range: TextRange, changed: &[Unwritten]) -> Computed<bool> {
        for Unwritten { slot, written } in changed {
            let now = &self.memory[usize::from(*slot)];
            if now != written {
                return Ok(true);
            }
            // Values that differ are told apart by their hashes; only equal ones take long.
            self.work(range, costs::compare(now, written))?;
        }
        Ok(false)
    }

    /// The variables that are kept on disk.
    fn record(&mut self, range: TextRange) -> Computed<Vec<Value>> {
        self.work(range, costs::copy(self.memory.len() as u32))?;
        let variables = self.variables().iter().zip(self.memory.iter());
        let kept = variables.filter(|(variable, _)| variable.storage != Storage::Memory);
        Ok(kept.map(|(_, value)| value.clone()).collect())
    }
}
