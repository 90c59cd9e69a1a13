//! What `SLOW_TESTS=1` asks for: the tests that take longer, and more cases of the others.

pub fn is_asked_for() -> bool {
    std::env::var("SLOW_TESTS").is_ok_and(|value| value == "1")
}

/// The number of generated cases: three times as many where slow tests are asked for.
pub fn cases(usual: u64) -> u64 {
    if is_asked_for() { 3 * usual } else { usual }
}
