//! Splits text into words, and reduces English words to their stems.

/// Splits a text into lower-case words. Each Chinese character is a word of its own.
pub fn words(text: &str) -> Vec<String> {
    let mut words = Vec::new();
    let mut word = String::new();
    for character in text.chars().map(half_width).chain([' ']) {
        if character.is_ascii_alphanumeric() || character.is_alphabetic() && !is_han(character) {
            word.push(character.to_ascii_lowercase());
        } else if !matches!(character, '\'' | '’') {
            words.extend((!word.is_empty()).then(|| std::mem::take(&mut word)));
            words.extend(is_han(character).then(|| character.to_string()));
        }
    }
    words
}

/// Converts the full-width letters and digits of Chinese input methods to ASCII.
fn half_width(character: char) -> char {
    match u32::from(character) {
        code @ 0xFF01..=0xFF5E => char::from_u32(code - 0xFEE0).unwrap_or(character),
        _ => character,
    }
}

/// Converts a Traditional Chinese character to Simplified Chinese, which the index is in.
pub fn simplified(character: char) -> char {
    if !is_han(character) {
        return character;
    }
    let mut pairs = include_str!("../data/traditional.txt").split_whitespace();
    pairs.find_map(|pair| pair.strip_prefix(character)?.chars().next()).unwrap_or(character)
}

fn is_han(character: char) -> bool {
    matches!(character, '\u{3400}'..='\u{9FFF}')
}

pub fn is_chinese(word: &str) -> bool {
    word.starts_with(is_han)
}

/// Splits a Chinese term into overlapping pairs of characters, because no spaces mark its words.
/// Any other term is returned whole.
pub fn bigrams(term: &str) -> Vec<&str> {
    let starts: Vec<usize> = term.char_indices().map(|(at, _)| at).chain([term.len()]).collect();
    if !is_chinese(term) || starts.len() < 3 {
        return vec![term];
    }
    starts.array_windows().map(|&[start, _, end]| &term[start..end]).collect()
}

/// A stemming rule: a suffix, its replacement, and the minimum number of letters before it.
type Ending = (&'static str, &'static str, usize);

/// In each step, the first ending that fits is replaced. Nouns such as "leader" and "acceptor" keep
/// their endings, because they name roles.
const STEPS: [&[Ending]; 5] = [
    &[("ies", "y", 2), ("ss", "ss", 0), ("us", "us", 0), ("is", "is", 0), ("s", "", 3)],
    &[("ied", "y", 2), ("eed", "eed", 0), ("ed", "", 3), ("ing", "", 3)],
    &[("isability", "izabl", 3), ("isable", "izabl", 3), ("bility", "bl", 3)],
    &[("isation", "iz", 3), ("ization", "iz", 3), ("tion", "t", 3), ("ise", "iz", 5), ("e", "", 3)],
    &[("ncy", "nt", 3), ("nc", "nt", 3), ("mis", "miz", 4), ("lis", "liz", 4), ("nis", "niz", 4)],
];

/// Returns the stem of an English word: "replicat" of "replicates" and "replication".
pub fn stem(word: &str) -> String {
    let mut stem = word.to_string();
    if !word.is_ascii() {
        return stem;
    }
    for step in STEPS {
        let fits = |(ending, _, rest): &&Ending| {
            stem.len() >= ending.len() + rest && stem.ends_with(ending)
        };
        if let Some((ending, by, _)) = step.iter().find(fits) {
            stem.replace_range(stem.len() - ending.len().., by);
            // "committed" and "splitting" have doubled their last letter.
            if let ("ed" | "ing", [_, _, .., a, b]) = (*ending, stem.as_bytes())
                && a == b
                && b"bgmnprt".contains(b)
            {
                stem.pop();
            }
        }
    }
    stem
}

/// Whether two words differ by one insertion, deletion, substitution or transposition.
pub fn is_one_typo_apart(a: &str, b: &str) -> bool {
    let a = a.as_bytes();
    let b = b.as_bytes();
    let same = a.iter().zip(b).take_while(|(a, b)| a == b).count();
    match (&a[same..], &b[same..]) {
        ([], []) => false,
        ([a1, a2, a @ ..], [b1, b2, b @ ..]) if a1 == b2 && a2 == b1 && a == b => true,
        (a, b) => a.get(1..) == Some(b) || b.get(1..) == Some(a) || a.get(1..) == b.get(1..),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scripts_and_punctuation_separate_words() {
        assert_eq!(
            words("Raft选举, can’t R+W>N ２ＰＣ"),
            ["raft", "选", "举", "cant", "r", "w", "n", "2pc"]
        );
        assert_eq!(bigrams("幽灵复现"), ["幽灵", "灵复", "复现"]);
        assert_eq!(bigrams("raft"), ["raft"]);
    }

    #[test]
    fn forms_of_a_word_share_a_stem() {
        for forms in [
            "commit commits committed committing",
            "replicate replicated replication replicating",
            "linearizable linearisable linearizability linearisability",
            "randomize randomise randomized randomised randomisation",
            "partition partitions partitioned",
            "retry retries retried retrying",
            "consistent consistency",
            "rebalance rebalancing",
            "promise promised promises",
            "add added adding",
            "crash crashes crashed",
        ] {
            let stems: Vec<String> = forms.split(' ').map(stem).collect();
            assert!(stems.iter().all(|stem| *stem == stems[0]), "{stems:?}");
        }
    }

    #[test]
    fn different_words_keep_different_stems() {
        for (a, b) in [("stale", "stalled"), ("leader", "lead"), ("acceptor", "accept")] {
            assert_ne!(stem(a), stem(b));
        }
    }

    #[test]
    fn one_typo_is_one_edit() {
        for typo in ["quorom", "qourum", "quorm", "quorumm", "uorum", "quoru"] {
            assert!(is_one_typo_apart(typo, "quorum"), "{typo}");
        }
        for other in ["quorum", "qourom", "quor", ""] {
            assert!(!is_one_typo_apart(other, "quorum"), "{other}");
        }
    }
}
