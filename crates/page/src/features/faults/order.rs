//! The order of a list's rows while the user edits them. The scenario sorts its faults and requests
//! at every change, but a row stays with its item, and does not move under the pointer.

use splitbrain_sim::sort::sort_by_number;

pub struct Order<T> {
    rows: Vec<Place<T>>,
    next_key: u32,
}

pub struct Place<T> {
    /// It stays the same for as long as the item is listed.
    pub key: u32,
    /// The item's position among the present ones.
    pub index: usize,
    item: T,
}

impl<T> Default for Order<T> {
    fn default() -> Order<T> {
        Order { rows: Vec::new(), next_key: 0 }
    }
}

impl<T: Clone + PartialEq> Order<T> {
    pub fn rows(&self) -> &[Place<T>] {
        &self.rows
    }

    /// Gives each row what has become of its item, and returns whether any has changed. `is_moved`
    /// says whether two items differ only in their time.
    pub fn follow(&mut self, items: &[&T], is_moved: fn(&T, &T) -> bool) -> bool {
        let mut found: Vec<Option<usize>> = vec![None; self.rows.len()];
        let mut is_taken = vec![false; items.len()];
        // A written text may move other items along with the one that was changed.
        let tests: [fn(&T, &T) -> bool; 3] = [T::eq, is_moved, |_, _| true];
        for is_same in tests {
            let mut next = 0;
            for (row, found) in self.rows.iter().zip(&mut found).filter(|(_, it)| it.is_none()) {
                // Most rows are in order, so the search begins after the last one.
                let mut indices = (next..items.len()).chain(0..next);
                *found = indices.find(|it| !is_taken[*it] && is_same(&row.item, items[*it]));
                if let Some(index) = *found {
                    is_taken[index] = true;
                    next = index + 1;
                }
            }
        }

        let mut is_changed = false;
        for (row, index) in std::mem::take(&mut self.rows).into_iter().zip(found) {
            let Some(index) = index else { continue };
            is_changed |= row.item != *items[index];
            self.rows.push(Place { key: row.key, index, item: items[index].clone() });
        }

        // New items arrive only when the list opens or grows, so they can take their places.
        if is_taken.contains(&false) {
            for index in (0..items.len()).filter(|index| !is_taken[*index]) {
                self.rows.push(Place { key: self.next_key, index, item: items[index].clone() });
                self.next_key += 1;
            }
            self.sort();
        }
        is_changed
    }

    /// Puts the rows in the order of their items, and returns whether any has moved.
    pub fn sort(&mut self) -> bool {
        let is_sorted = self.rows.is_sorted_by_key(|row| row.index);
        sort_by_number(&mut self.rows, |row| row.index as u128);
        !is_sorted
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    type Timed = (u32, &'static str);

    fn follow(order: &mut Order<Timed>, items: &[Timed]) -> Vec<(u32, Timed)> {
        order.follow(&Vec::from_iter(items), |one, other| one.1 == other.1);
        order.rows().iter().map(|row| (row.key, items[row.index])).collect()
    }

    #[test]
    fn a_row_stays_with_its_item_and_in_its_place_until_it_is_sorted() {
        let mut order = Order::default();
        let (a, b, c) = ((10, "crash A1"), (20, "crash A2"), (30, "pause A3"));
        assert_eq!(follow(&mut order, &[a, b, c]), [(0, a), (1, b), (2, c)]);

        let moved = (50, "crash A1");
        assert_eq!(follow(&mut order, &[b, c, moved]), [(0, moved), (1, b), (2, c)]);
        assert_eq!(follow(&mut order, &[c, moved]), [(0, moved), (2, c)]);

        let paused = (50, "pause A1");
        assert!(order.sort());
        assert_eq!(follow(&mut order, &[c, paused]), [(2, c), (0, paused)]);
    }

    #[test]
    fn rows_follow_items_that_a_text_has_moved_too() {
        let mut order = Order::default();
        follow(&mut order, &[(10, "a"), (20, "b"), (30, "c")]);
        assert_eq!(follow(&mut order, &[(10, "b"), (20, "c")]), [(1, (10, "b")), (2, (20, "c"))]);
    }
}
