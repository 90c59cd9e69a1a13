//! The search for a version order, where neither numbers nor reads tell it. Of two versions one is
//! older, and whoever read the older one precedes the writer of the newer one.
//!
//! The search keeps a topological order of the dependency graph that starts close to real time, and
//! repairs it. Only two adjacent versions that violate the rule become a choice, so the work
//! follows the concurrency in the history and not the number of pairs. If a choice closes a cycle,
//! the latest choice that the cycle depends on is reversed, and all unrelated ones stay (Ginsberg,
//! "Dynamic Backtracking", 1993).

mod order;
mod versions;

use crate::budget::{Budget, Cause};
use crate::hashing::Table;
use crate::transactions::dependencies::Dependencies;
use crate::transactions::history::History;
use crate::transactions::order_search::order::Order;
use crate::transactions::order_search::versions::{Pair, Sequences};

/// What the search takes for each node and edge of the graph, and for each pair that it orders.
const NODE_BYTES: usize = 200;
const EDGE_BYTES: usize = 4;
const CHOICE_BYTES: usize = 256;

/// Whether the graph has no cycle in some order of versions. Without such an order it must have
/// none.
pub fn has_order(
    history: &History,
    dependencies: &Dependencies<'_>,
    budget: &Budget,
) -> Result<bool, Cause> {
    if history.keys.iter().all(|versions| versions.writers.len() <= versions.ordered + 1) {
        return Ok(true);
    }
    let graph = &dependencies.graph;
    let bytes = graph.bytes() + graph.nodes() * NODE_BYTES + graph.edge_count() * EDGE_BYTES;
    budget.fits(bytes)?;
    budget.spend(graph.nodes() + graph.edge_count())?;
    let order = Order::new(graph, &by_time(history, dependencies));
    let sequences = Sequences::new(history, dependencies, &order);
    let (choices, count) = (Table::default(), 0);
    let mut search = Search { order, sequences, choices, count, bytes: 0, budget };
    budget.holding(bytes, || search.run())
}

/// The commits, sorted by the time at which they probably happened.
fn by_time(history: &History, dependencies: &Dependencies<'_>) -> Vec<usize> {
    let mut times = vec![0; history.transactions];
    for (invoked, transaction) in &history.invoked {
        times[*transaction] = *invoked;
    }
    for (responded, transaction) in &history.responded {
        times[*transaction] = times[*transaction].midpoint(*responded);
    }
    let mut transactions: Vec<usize> = history.invoked.iter().map(|(_, at)| *at).collect();
    transactions.sort_by_key(|at| times[*at]);
    transactions.into_iter().map(|at| dependencies.commit(at)).collect()
}

/// Guesses, by their numbers in ascending order.
type Guesses = Vec<u64>;

/// An order of two versions whose edges are in the graph. Choices are numbered as they are made.
struct Choice {
    pair: Pair,
    /// The guesses from which it follows; a guess follows from itself.
    because: Guesses,
    /// For a guess: the choices that follow from it.
    consequences: Vec<u64>,
}

struct Search<'a> {
    order: Order,
    sequences: Sequences<'a>,
    choices: Table<u64, Choice>,
    count: u64,
    /// What the choices take.
    bytes: usize,
    budget: &'a Budget<'a>,
}

impl Search<'_> {
    fn run(&mut self) -> Result<bool, Cause> {
        while let Some(pair) = self.sequences.next_violation(&self.order) {
            // Most orders are forced. Taking them for guesses would make conflicts much larger.
            let mut conflict = match self.rules_out(pair.reversed()) {
                Some(because) => self.force(pair, because),
                None => {
                    self.choose(pair, None).err().and_then(|it| self.force(pair.reversed(), it))
                }
            };
            self.pay()?;
            while let Some(mut guesses) = conflict {
                let Some(latest) = guesses.pop() else { return Ok(false) };
                let wrong = self.retract(latest);
                conflict = wrong.and_then(|pair| self.force(pair.reversed(), guesses));
                self.pay()?;
            }
        }
        Ok(true)
    }

    fn pay(&mut self) -> Result<(), Cause> {
        let steps =
            std::mem::take(&mut self.order.steps) + std::mem::take(&mut self.sequences.steps);
        self.budget.fits(self.bytes + self.order.added_bytes())?;
        self.budget.spend(steps + 16)
    }

    /// The guesses with which an edge of the pair closes a cycle, if one does.
    fn rules_out(&mut self, pair: Pair) -> Option<Guesses> {
        let mut edges = self.sequences.edges(pair).into_iter();
        let cycle = edges.find_map(|(from, to)| self.order.pull(from, to).err())?;
        Some(self.guesses_behind(&cycle))
    }

    fn guesses_behind(&self, choices: &[u64]) -> Guesses {
        let choices = choices.iter().filter_map(|choice| self.choices.get(choice));
        sorted(choices.flat_map(|choice| choice.because.iter().copied()).collect())
    }

    /// Makes a choice that follows from guesses. Returns those that contradict each other if it
    /// closes a cycle.
    fn force(&mut self, pair: Pair, because: Guesses) -> Option<Guesses> {
        let against = self.choose(pair, Some(because.clone())).err()?;
        Some(sorted([because, against].concat()))
    }

    /// Adds the edges of a guess, or of a choice that follows from guesses. The error has the
    /// guesses that rule it out.
    fn choose(&mut self, pair: Pair, because: Option<Guesses>) -> Result<(), Guesses> {
        let number = self.count;
        self.count += 1;
        for (from, to) in self.sequences.edges(pair) {
            match self.order.pull(from, to) {
                Ok(moved) => self.sequences.update(&mut self.order, &moved, to),
                Err(cycle) => {
                    self.remove_edges(pair, number);
                    return Err(self.guesses_behind(&cycle));
                }
            }
            self.order.add_edge(from, to, number);
        }
        let because = because.unwrap_or_else(|| vec![number]);
        for guess in &because {
            self.choices.entry(*guess).and_modify(|guess| guess.consequences.push(number));
        }
        self.order.steps += because.len();
        self.bytes += CHOICE_BYTES + 2 * size_of_val(&because[..]);
        self.choices.insert(number, Choice { pair, because, consequences: Vec::new() });
        Ok(())
    }

    /// Takes back a guess and all that follows from it, and returns its pair.
    fn retract(&mut self, guess: u64) -> Option<Pair> {
        let Choice { pair, consequences, .. } = self.remove(guess)?;
        for number in consequences {
            let because = self.remove(number).map_or_default(|choice| choice.because);
            for other in because {
                let Some(other) = self.choices.get_mut(&other) else { continue };
                self.order.steps += other.consequences.len() / 8 + 1;
                other.consequences.retain(|consequence| *consequence != number);
            }
        }
        Some(pair)
    }

    fn remove(&mut self, number: u64) -> Option<Choice> {
        let choice = self.choices.remove(&number)?;
        self.remove_edges(choice.pair, number);
        self.bytes -= CHOICE_BYTES + 2 * size_of_val(&choice.because[..]);
        Some(choice)
    }

    fn remove_edges(&mut self, pair: Pair, number: u64) {
        for node in self.sequences.targets(pair) {
            self.order.remove_edges(node, number);
        }
    }
}

fn sorted(mut guesses: Guesses) -> Guesses {
    guesses.sort_unstable();
    guesses.dedup();
    guesses
}
