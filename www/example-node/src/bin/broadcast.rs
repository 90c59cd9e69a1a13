//! Gossips only when a client adds a value, so a partition loses it.

fn main() {
    example_node::serve();
}
