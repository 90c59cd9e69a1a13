//! The orders of interchangeable nodes, and what the parts of a state become in each of them.

use splitbrain_sim::protocol::NodeId;

use crate::protocol_search::tables::NONE;
use crate::symmetry::next_permutation;

/// With more orders than these, some of the nodes stay in their positions.
const ORDERS_MAX: usize = 120;

/// Ways to rearrange nodes. The first one leaves them as they are.
pub struct Orders {
    /// For each order, the new position of every node.
    places: Vec<Vec<u16>>,
    /// `both[a][b]` is the order that rearranges by `b` and then by `a`.
    both: Vec<Vec<usize>>,
}

impl Orders {
    /// All orders of the nodes within each group.
    pub fn new(groups: &[Vec<NodeId>], nodes: u16) -> Orders {
        let mut places: Vec<Vec<u16>> = vec![(0..nodes).collect()];
        for group in groups {
            let mut count = places.len();
            let fits = |(size, _): &(usize, &NodeId)| {
                count *= size + 1;
                count <= ORDERS_MAX
            };
            let group: Vec<usize> =
                group.iter().enumerate().take_while(fits).map(|(_, id)| id.index()).collect();
            let mut moved = group.clone();
            moved.sort_unstable();
            let mut all = Vec::new();
            loop {
                for order in &places {
                    let mut order = order.clone();
                    for (from, to) in group.iter().zip(&moved) {
                        order[*from] = *to as u16;
                    }
                    all.push(order);
                }
                if !next_permutation(&mut moved) {
                    break;
                }
            }
            places = all;
        }
        places.sort_unstable();
        let one_by_one = |second: &Vec<u16>, first: &Vec<u16>| {
            let order: Vec<u16> = first.iter().map(|place| second[usize::from(*place)]).collect();
            places.binary_search(&order).unwrap_or_default()
        };
        let both = places.iter().map(|a| places.iter().map(|b| one_by_one(a, b)).collect());
        let both = both.collect();
        Orders { places, both }
    }

    pub fn count(&self) -> usize {
        self.places.len()
    }

    /// Whether a node has another position in some order.
    pub fn moves(&self, place: u16) -> bool {
        (0..self.count()).any(|order| self.place(order, place) != place)
    }

    pub fn place(&self, order: usize, place: u16) -> u16 {
        self.places[order][usize::from(place)]
    }
}

/// For each part of one kind, what it becomes in every order, and the hash of that.
pub struct Images {
    orders: usize,
    numbers: Vec<u32>,
    hashes: Vec<u64>,
}

impl Images {
    pub fn new(orders: usize) -> Images {
        Images { orders, numbers: Vec::new(), hashes: Vec::new() }
    }

    fn range(&self, part: u32) -> std::ops::Range<usize> {
        let start = part as usize * self.orders;
        start..start + self.orders
    }

    /// The part in every order; `None` while that is not known.
    pub fn of(&self, part: u32) -> Option<&[u32]> {
        self.numbers.get(self.range(part)).filter(|images| images[0] != NONE)
    }

    pub fn hashes(&self, part: u32) -> &[u64] {
        self.hashes.get(self.range(part)).unwrap_or_default()
    }

    /// Records what a part becomes in every order, and thereby what each of these parts becomes.
    /// Returns whether that agrees with what is known.
    pub fn relate(&mut self, orders: &Orders, images: &[u32], hash: impl Fn(u32) -> u64) -> bool {
        if let Some(known) = self.of(images[0]) {
            return known == images;
        }
        let mut agrees = true;
        for (first, part) in images.iter().enumerate() {
            let row: Vec<u32> =
                (0..self.orders).map(|second| images[orders.both[second][first]]).collect();
            if let Some(known) = self.of(*part) {
                agrees &= known == row;
                continue;
            }
            self.set_hashes(*part, row.iter().map(|image| hash(*image)).collect());
            let range = self.range(*part);
            self.numbers[range].copy_from_slice(&row);
        }
        agrees
    }

    /// Records the hashes alone, for parts that are never looked up.
    pub fn set_hashes(&mut self, part: u32, hashes: Vec<u64>) {
        let range = self.range(part);
        if self.numbers.len() < range.end {
            self.numbers.resize(range.end, NONE);
            self.hashes.resize(range.end, 0);
        }
        self.hashes[range].copy_from_slice(&hashes);
    }

    pub fn bytes(&self) -> u64 {
        let numbers = self.numbers.capacity() * size_of::<u32>();
        (numbers + self.hashes.capacity() * size_of::<u64>()) as u64
    }
}

/// What the tables know about interchangeable nodes.
pub struct Symmetry {
    pub orders: Orders,
    pub nodes: Images,
    pub messages: Images,
    pub surroundings: Images,
    pub observers: Images,
    /// Whether no reaction has told the nodes apart so far.
    pub holds: bool,
}

impl Symmetry {
    pub fn new(orders: Orders) -> Symmetry {
        let images = || Images::new(orders.count());
        let [nodes, messages, surroundings, observers] = std::array::from_fn(|_| images());
        Symmetry { orders, nodes, messages, surroundings, observers, holds: true }
    }

    pub fn bytes(&self) -> u64 {
        let images = [&self.nodes, &self.messages, &self.surroundings, &self.observers];
        images.into_iter().map(Images::bytes).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn orders_are_whole_and_follow_each_other() {
        let orders = Orders::new(&[vec![NodeId(1), NodeId(2), NodeId(3)]], 5);
        assert_eq!(orders.count(), 6);
        assert!((0..5).all(|place| orders.place(0, place) == place));
        for (a, b) in (0..6).flat_map(|a| (0..6).map(move |b| (a, b))) {
            let both = orders.both[a][b];
            for place in 0..5 {
                assert_eq!(orders.place(both, place), orders.place(a, orders.place(b, place)));
            }
        }
        let six = (0..6).map(NodeId).collect();
        assert_eq!(Orders::new(&[six], 6).count(), 120, "the last one stays");
        let pairs = [vec![NodeId(0), NodeId(1)], vec![NodeId(2), NodeId(3)]];
        assert_eq!(Orders::new(&pairs, 4).count(), 4);
    }

    #[test]
    fn images_that_disagree_are_noticed() {
        let orders = Orders::new(&[vec![NodeId(0), NodeId(1)]], 2);
        let mut images = Images::new(2);
        let hash = |part: u32| u64::from(part) * 10;
        assert!(images.relate(&orders, &[3, 5], hash));
        assert_eq!((images.of(5), images.hashes(5)), (Some(&[5, 3][..]), &[50, 30][..]));
        assert!(images.relate(&orders, &[5, 3], hash) && !images.relate(&orders, &[5, 4], hash));
        assert!(!images.relate(&orders, &[7, 3], hash));
        assert_eq!(images.of(4), None);
    }
}
