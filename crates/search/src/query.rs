//! Reads a query: completes its last word, corrects typos, and weighs its terms.

use crate::index::{Index, TermId};
use crate::keywords::Gap;
use crate::words::{is_chinese, is_one_typo_apart, pairs, simplified, stem, words};

/// The rest of a pasted text is ignored.
const CHARACTERS_MAX: usize = 200;
/// Shorter words have too many neighbours to be corrected.
const TYPO_LETTERS_MIN: usize = 4;
const STEM_TYPO_LETTERS_MIN: usize = 6;
/// A word that fewer documents mention is completed like any other prefix.
const WORD_DOCUMENTS_MIN: u32 = 3;
/// The shortest part into which a word is split.
const PART_LETTERS_MIN: usize = 3;
/// What a term counts that no entry has.
const UNKNOWN: f32 = 1.0;
/// Whoever names two protocols most likely wants them compared.
const VERSUS: &str = "vs";

pub struct Query<'a> {
    /// The words that were searched for, if they are not those that were typed.
    pub read_as: Option<String>,
    pub terms: Vec<Term>,
    /// The protocols that it names.
    pub protocols: Vec<TermId>,
    /// The subject that it asks for and Splitbrain does not cover.
    pub gap: Option<&'a Gap>,
}

pub struct Term {
    /// `None` if no entry has it.
    pub id: Option<TermId>,
    pub near: Vec<TermId>,
    pub weight: f32,
    /// Whether an entry that lacks it matches only in part.
    pub is_required: bool,
}

impl Index {
    pub(crate) fn read(&self, text: &str) -> Query<'_> {
        let text: String = text.chars().take(CHARACTERS_MAX).map(simplified).collect();
        let typed = words(&text);
        let words = self.respelled(&typed, text.ends_with(char::is_alphanumeric));
        let mut terms = self.terms_of(&words);
        let gap = self.take_gap(&mut terms);
        let mut query = Query {
            read_as: (words != typed).then(|| joined(&words)),
            terms: Vec::new(),
            protocols: Vec::new(),
            gap,
        };
        for (at, term) in terms.iter().enumerate() {
            match self.id(term).filter(|id| self.protocols.contains(id)) {
                _ if terms[..at].contains(term) => {}
                Some(protocol) => query.protocols.push(protocol),
                None => query.terms.extend(self.weighed(term)),
            }
        }
        if query.protocols.len() > 1 && !terms.iter().any(|term| term == VERSUS) {
            let implied = self.weighed(VERSUS).into_iter();
            query.terms.extend(implied.map(|term| Term { is_required: false, ..term }));
        }
        query
    }

    fn terms_of(&self, words: &[String]) -> Vec<String> {
        self.vocabulary.fold(words.iter().map(|word| stem(word)).collect())
    }

    /// Removes the first subject that is not covered from the terms.
    fn take_gap(&self, terms: &mut Vec<String>) -> Option<&Gap> {
        for (gap, spellings) in &self.gaps {
            for spelling in spellings.iter().filter(|spelling| !spelling.is_empty()) {
                let is_spelled = |window: &[String]| {
                    let has = |(term, part): (&String, &String)| {
                        term == part || is_chinese(part) && term.contains(part)
                    };
                    window.iter().zip(spelling).all(has)
                };
                if let Some(at) = terms.windows(spelling.len()).position(is_spelled) {
                    terms.drain(at..at + spelling.len());
                    return Some(gap);
                }
            }
        }
        None
    }

    fn weighed(&self, term: &str) -> Vec<Term> {
        let mut ids: Vec<_> =
            pairs(term).into_iter().filter_map(|it| self.id(it)).map(Some).collect();
        if ids.is_empty() {
            ids.push(None);
        }
        let weigh = |id: Option<TermId>| Term {
            id,
            near: self.vocabulary.near(term).filter_map(|near| self.id(near)).collect(),
            weight: id.map_or(UNKNOWN, |id| self.importance(id)),
            is_required: !self.vocabulary.is_weak(term),
        };
        ids.into_iter().map(weigh).collect()
    }

    /// The words with typos corrected, and the last one completed if it is still being typed.
    fn respelled(&self, typed: &[String], is_typing: bool) -> Vec<String> {
        let mut words: Vec<String> = Vec::new();
        for (at, word) in typed.iter().enumerate() {
            let is_open = is_typing && at + 1 == typed.len();
            let completion = || self.completion(word, words.last()).filter(|_| is_open);
            if !word.is_ascii() {
                words.push(word.clone());
            } else if let Some(completion) = completion() {
                words.push(completion);
            } else if self.is_known(word, 1) {
                words.push(word.clone());
            } else {
                let correction = self.correction(word, words.last()).map(|word| vec![word]);
                words.extend(correction.or_else(|| self.parts(word)).unwrap_or(vec![word.clone()]));
            }
        }
        if is_typing {
            words.extend(self.chinese_completion(&words).unwrap_or_default());
        }
        words
    }

    /// Whether a word is in the dictionary, is a stop word, or is in so many documents.
    fn is_known(&self, word: &str, documents: u32) -> bool {
        let terms = self.vocabulary.terms(word);
        self.dictionary.contains_key(word) || terms.iter().all(|it| self.frequency(it) >= documents)
    }

    /// The word of the dictionary that a prefix most likely begins.
    fn completion(&self, prefix: &str, before: Option<&String>) -> Option<String> {
        let is_a_word = self.is_known(prefix, WORD_DOCUMENTS_MIN);
        let is_whole = match before {
            _ if prefix.bytes().all(|byte| byte.is_ascii_digit()) => true,
            Some(before) => is_a_word && (prefix.len() > 3 || self.follows(before, prefix)),
            // "log" is worth a search of its own, but "re" and "con" are beginnings.
            None => is_a_word && (prefix.len() > 3 || self.is_subject(prefix)),
        };
        // After another word, a short prefix says enough only if the two belong together.
        let must_follow = before.filter(|_| is_a_word || prefix.len() < 3);
        let fits = |word: &&String| {
            word.starts_with(prefix)
                && word.len() > 2
                && !self.vocabulary.terms(word).is_empty()
                && must_follow.is_none_or(|before| self.follows(before, word))
        };
        self.likeliest(self.dictionary.keys().filter(|_| !is_whole).filter(fits).collect(), before)
    }

    /// Whether a word of the dictionary means something on its own.
    fn is_subject(&self, word: &str) -> bool {
        let is_strong = |term: &String| !self.vocabulary.is_weak(term);
        self.dictionary.contains_key(word) && self.vocabulary.terms(word).iter().any(is_strong)
    }

    /// The word of the dictionary that is one typo away, or else has a form that is. Typos are rare
    /// in the first letter, and other words often differ only there.
    fn correction(&self, word: &str, before: Option<&String>) -> Option<String> {
        let closest = |form: fn(&str) -> String, letters_min: usize| {
            let word = Some(form(word)).filter(|word| word.len() >= letters_min)?;
            let is_close = |other: &&String| {
                other.len() >= letters_min
                    && other.as_bytes().first() == word.as_bytes().first()
                    && is_one_typo_apart(&word, &form(other))
            };
            self.likeliest(self.dictionary.keys().filter(is_close).collect(), before)
        };
        closest(str::to_string, TYPO_LETTERS_MIN).or_else(|| closest(stem, STEM_TYPO_LETTERS_MIN))
    }

    /// Two words that were typed without the space between them.
    fn parts(&self, word: &str) -> Option<Vec<String>> {
        let cuts = PART_LETTERS_MIN..=word.len().saturating_sub(PART_LETTERS_MIN);
        let (first, second) = cuts.map(|at| word.split_at(at)).find(|(a, b)| self.follows(a, b))?;
        Some(vec![first.to_string(), second.to_string()])
    }

    fn follows(&self, first: &str, second: &str) -> bool {
        self.neighbours.contains(&(first.to_string(), second.to_string()))
    }

    /// Prefers a word that goes with the one before it, then the one that is used most.
    fn likeliest(&self, candidates: Vec<&String>, before: Option<&String>) -> Option<String> {
        let likelihood = |word: &&String| {
            let fits = before.is_some_and(|before| self.follows(before, word));
            let is_protocol = self.id(&stem(word)).is_some_and(|id| self.protocols.contains(&id));
            let is_strong = !self.vocabulary.is_weak(&stem(word));
            (fits, is_protocol && before.is_none(), is_strong, self.dictionary[*word] as u32)
        };
        candidates.into_iter().rev().max_by_key(likelihood).cloned()
    }

    /// The characters that complete a word of the vocabulary, if the query ends with a part of one
    /// and that part finds nothing.
    fn chinese_completion(&self, typed: &[String]) -> Option<Vec<String>> {
        let rest = self.terms_of(typed).pop().filter(|term| is_chinese(term))?;
        let is_open = typed.concat().ends_with(&rest)
            && (self.vocabulary.is_weak(&rest) || self.id(&rest).is_none());
        let starts = 0..=typed.len().checked_sub(rest.chars().count()).filter(|_| is_open)?;
        // One character at the end of a sentence is more likely a word than a beginning.
        let mut starts = starts.filter(|start| *start == 0 || typed.len() - start > 1);
        starts.find_map(|start| {
            let begun = typed[start..].concat();
            let mut spellings = self.vocabulary.spellings.iter();
            spellings.find_map(|spelling| spelling.strip_prefix(&begun)).map(words)
        })
    }
}

/// The words with spaces between them, except between Chinese characters.
fn joined(words: &[String]) -> String {
    let mut text = String::new();
    for (at, word) in words.iter().enumerate() {
        if at > 0 && !(is_chinese(word) && is_chinese(&words[at - 1])) {
            text.push(' ');
        }
        text.push_str(word);
    }
    text
}
