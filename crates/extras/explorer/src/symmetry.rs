//! Symmetry reduction: of all states that differ only by a permutation of nodes, one is explored.
//!
//! Every state of such a class must have the same representative. If nodes do not refer to each
//! other, sorting them is enough. Otherwise every permutation has to be tried, except where a key
//! that does not depend on the numbering fixes the order.

/// The nodes sorted by key. If the key is the whole state of a node, this order gives the
/// representative.
pub fn sorted<K: Ord>(count: usize, key: impl Fn(usize) -> K) -> Vec<usize> {
    let mut order: Vec<usize> = (0..count).collect();
    order.sort_by_key(|member| key(*member));
    order
}

/// The position of each node in an order.
pub fn positions(order: &[usize]) -> Vec<usize> {
    let mut positions = vec![0; order.len()];
    for (position, member) in order.iter().enumerate() {
        positions[*member] = position;
    }
    positions
}

/// The smallest result of `make` over all orders that are sorted by key. Keys must not depend on
/// the numbering of nodes.
pub fn least<K: Ord, T: Ord>(
    count: usize,
    key: impl Fn(usize) -> K,
    mut make: impl FnMut(&[usize]) -> T,
) -> T {
    let mut order = sorted(count, &key);
    let mut least = make(&order);
    while advance(&mut order, &key) {
        least = least.min(make(&order));
    }
    least
}

/// Advances to the next order that is sorted by key; `false` after the last. It works like an
/// odometer, in which each group of equal keys is a digit that runs through its permutations.
fn advance<K: Ord>(order: &mut [usize], key: &impl Fn(usize) -> K) -> bool {
    let mut begin = 0;
    while begin < order.len() {
        let first = key(order[begin]);
        let equal = order[begin..].iter().take_while(|member| key(**member) == first).count();
        let run = &mut order[begin..begin + equal];
        if next_permutation(run) {
            return true;
        }
        run.sort_unstable();
        begin += equal;
    }
    false
}

/// Moves on to the next permutation in lexicographic order; `false` after the last.
pub(super) fn next_permutation(items: &mut [usize]) -> bool {
    let Some(pivot) = items.array_windows().rposition(|[a, b]| a < b) else { return false };
    let larger = items.iter().rposition(|item| *item > items[pivot]).unwrap_or(pivot);
    items.swap(pivot, larger);
    items[pivot + 1..].reverse();
    true
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_order_is_tried_once_unless_keys_settle_it() {
        let mut orders = Vec::new();
        let least_order = least(
            4,
            |_| 0,
            |order| {
                orders.push(order.to_vec());
                std::cmp::Reverse(order.to_vec())
            },
        );
        assert_eq!(least_order.0, [3, 2, 1, 0]);
        assert_eq!(orders.len(), 24);
        orders.sort();
        orders.dedup();
        assert_eq!(orders.len(), 24);

        let mut orders = Vec::new();
        least(5, |member| member % 2, |order| orders.push(order.to_vec()));
        assert_eq!(orders.len(), 3 * 2 * 2);
        assert!(orders.iter().all(|order| order[..3].iter().all(|member| member % 2 == 0)));
    }
}
