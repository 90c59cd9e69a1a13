//! Also gossips once a second, so every value arrives after a partition heals.

fn main() {
    std::thread::spawn(|| {
        loop {
            std::thread::sleep(std::time::Duration::from_secs(1));
            example_node::gossip();
        }
    });
    example_node::serve();
}
