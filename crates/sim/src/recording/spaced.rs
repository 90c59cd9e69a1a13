//! Things kept at regular distances along a run, however long it gets.

/// The distance at first, in events.
const SPACING_FIRST: u32 = 32;
/// The `count_max` that keeps every item, at any distance.
pub(super) const UNLIMITED: usize = usize::MAX;

/// Items kept after every so many events; when there would be more than `count_max`, every other
/// one goes and the spacing doubles. Items that are wanted may be left out.
#[derive(Debug)]
pub(super) struct Spaced<T> {
    /// With the number of events before each.
    items: Vec<(u32, T)>,
    spacing: u32,
    count_max: usize,
}

impl<T> Spaced<T> {
    pub(super) fn new(start: T, count_max: usize) -> Spaced<T> {
        Spaced { items: vec![(0, start)], spacing: SPACING_FIRST, count_max }
    }

    /// Whether an item is wanted after so many events.
    pub(super) fn wants(&self, events: u32) -> bool {
        self.count_max == UNLIMITED || events.is_multiple_of(self.spacing)
    }

    pub(super) fn push(&mut self, events: u32, item: T) {
        self.items.push((events, item));
    }

    /// Widens the spacing to suit a run of so many events.
    pub(super) fn thin_out(&mut self, events: u32) {
        while (events / self.spacing) as usize >= self.count_max {
            self.spacing *= 2;
            let spacing = self.spacing;
            self.items.retain(|(events, _)| events.is_multiple_of(spacing));
        }
    }

    /// The last item after at most `events` events.
    pub(super) fn latest(&self, events: u32) -> &(u32, T) {
        self.latest_where(|(at, _)| *at <= events)
    }

    /// The last item of those that `is_early`, which are the first ones.
    pub(super) fn latest_where(&self, is_early: impl FnMut(&(u32, T)) -> bool) -> &(u32, T) {
        &self.items[self.items.partition_point(is_early).saturating_sub(1)]
    }

    /// Forgets the items after more than `events` events.
    pub(super) fn truncate(&mut self, events: u32) {
        self.items.retain(|(at, _)| *at <= events);
        self.spacing = SPACING_FIRST;
        self.thin_out(events);
    }
}
