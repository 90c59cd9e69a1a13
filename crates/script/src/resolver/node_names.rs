//! The short names of nodes: `Proposer` is P1, P2, and `Participant` beside it PA1, PA2.

/// The letters of each kind of node, in the order of `names`. `None` for a kind whose every short
/// name is taken.
pub fn letters(names: &[&str]) -> Vec<Option<String>> {
    // Names of one or two letters leave nothing to choose from.
    let of_length = |length| (0..names.len()).filter(move |at| names[*at].len().min(3) == length);
    let mut letters: Vec<Option<String>> = vec![None; names.len()];
    for index in (0..4).flat_map(of_length) {
        let free = candidates(names[index])
            .into_iter()
            .find(|candidate| !letters.iter().flatten().any(|taken| taken == candidate));
        letters[index] = free;
    }
    letters
}

/// The first letter, the first two, the first three, then the first with each other one.
fn candidates(name: &str) -> Vec<String> {
    let name: String = name.chars().filter(char::is_ascii_alphabetic).collect();
    let name = name.to_ascii_uppercase();
    let beginnings = (1..=3.min(name.len())).map(|length| name[..length].to_string());
    let pairs = name.chars().skip(2).map(|letter| format!("{}{letter}", &name[..1]));
    beginnings.chain(pairs).collect()
}

#[cfg(test)]
mod tests {
    use super::letters;

    #[test]
    fn names_are_short_and_differ() {
        let found: Vec<Option<String>> = letters(&["Proposer", "Participant", "Server", "S"]);
        assert_eq!(found.iter().flatten().collect::<Vec<_>>(), ["P", "PA", "SE", "S"]);
    }
}
