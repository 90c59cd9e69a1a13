//! Misspelt words, and the known one that was probably meant.

use crate::error::{Complaint, ScriptError, TextRange};

/// The number of pairs of letters that are compared to find a similar name.
const COMPARED_MAX: usize = 200_000;

/// The error of an unknown name, with the known one that is most like it.
pub fn unknown(name: &str, range: TextRange, known: &[&str]) -> ScriptError {
    match similar(name, known) {
        Some(meant) => ScriptError::new(
            range,
            format!("unknown name \"{name}\"; did you mean \"{meant}\"?"),
            format!("未知名称“{name}”，是否应为“{meant}”？"),
        )
        .mended_by(meant),
        None => {
            ScriptError::new(range, format!("unknown name \"{name}\""), format!("未知名称“{name}”"))
        }
    }
}

/// The known name that differs by the case of its letters or by few of them, in a long name by two.
pub fn similar<'b>(name: &str, known: &[&'b str]) -> Option<&'b str> {
    let letters_max = (name.len() / 3).min(2);
    let near = known.iter().filter(|known| known.len().abs_diff(name.len()) <= letters_max);
    let near = near.take(COMPARED_MAX / name.len().max(1).pow(2));
    let near = near.map(|known| (distance(name, known), *known));
    near.filter(|(letters, _)| *letters <= letters_max).min().map(|(_, known)| known)
}

/// The number of letters to change, insert, remove or exchange with their neighbour. Names that
/// differ only by case have none.
fn distance(a: &str, b: &str) -> usize {
    if a.eq_ignore_ascii_case(b) { 0 } else { strsim::osa_distance(a, b) }
}

#[cfg(test)]
mod tests {
    use super::{distance, similar};

    #[test]
    fn the_nearest_name_is_found() {
        assert_eq!([distance("balot", "ballot"), distance("kitten", "sitting")], [1, 3]);
        assert_eq!([distance("sned", "send"), distance("ab", "ba")], [1, 1]);
        assert_eq!(similar("balot", &["value", "ballot"]), Some("ballot"));
        assert_eq!([similar("ab", &["ac"]), similar("AB", &["ab"])], [None, Some("ab")]);
    }
}
