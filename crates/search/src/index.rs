//! The index: the terms of every entry, weighted by the field in which they occur, as in BM25F.

use std::collections::{BTreeMap, BTreeSet};

use crate::entry::{Entry, Kind, entries};
use crate::keywords::{Gap, Keywords, gaps};
use crate::vocabulary::Vocabulary;
use crate::words::{bigrams, is_chinese, words};

// The weight of a term in each field.
const SUBJECT: f32 = 5.0;
/// Each of an entry's subjects weighs this much less than the one before.
const SUBJECT_STEP: f32 = 0.15;
const KEYWORD: f32 = 3.0;
const TITLE: f32 = 2.5;
/// The subjects of a story, for the section that lists it.
const LISTED: f32 = 2.0;
const SUMMARY: f32 = 0.8;
const CONTEXT: f32 = 0.8;
const TEXT: f32 = 0.2;
/// The most weight that a term can gain by being repeated in running text.
const TEXT_MAX: f32 = 0.9;
/// A term with this weight is part of what an entry is about, and not only mentioned in it.
pub const ABOUT: f32 = LISTED;
/// BM25's k1 and b, and the number of terms in a typical text.
const K1: f32 = 2.0;
const B: f32 = 0.6;
const TYPICAL_LENGTH: f32 = 150.0;
/// The discount of a term that the vocabulary lists as weak.
const WEAK: f32 = 0.4;
/// The discount of a bigram of Chinese characters, which may straddle two words.
const BIGRAM: f32 = 0.5;
/// The inverse document frequency is kept in a narrow range, because the commonest terms here, such
/// as "leader" and "crash", are the subject of a question, and its rarest word is often incidental.
const IDF_MIN: f32 = 1.0;
const IDF_MAX: f32 = 4.2;

pub type TermId = usize;

/// The searchable index of all entries.
pub struct Index {
    pub(crate) vocabulary: Vocabulary,
    pub(crate) documents: Vec<Document>,
    ids: BTreeMap<String, TermId>,
    /// Indexed by `TermId`.
    terms: Vec<TermStats>,
    /// The terms that are the name of a protocol.
    pub(crate) protocols: BTreeSet<TermId>,
    /// Each subject that is not covered, with the terms of each of its spellings.
    pub(crate) gaps: Vec<(Gap, Vec<Vec<String>>)>,
    /// The English words that queries are corrected and completed to, with their total weights.
    pub(crate) dictionary: BTreeMap<String, f32>,
    /// The pairs of words that are adjacent in some title or keyword.
    pub(crate) neighbours: BTreeSet<(String, String)>,
}

struct TermStats {
    /// The number of documents that have the term.
    frequency: u32,
    /// A factor below 1 for a term that says little.
    discount: f32,
}

/// An entry with its weighted terms.
pub struct Document {
    pub entry: Entry,
    /// The entry's position in `entries()`.
    pub position: usize,
    pub weights: BTreeMap<TermId, f32>,
    pub phrases: Vec<Phrase>,
    /// The protocols that the entry belongs to.
    pub protocols: Vec<TermId>,
}

/// The terms of a keyword or title, in order.
pub struct Phrase {
    pub terms: Vec<TermId>,
    /// The weight of its field, as a share of the highest.
    pub weight: f32,
}

impl Default for Index {
    fn default() -> Index {
        Index::new()
    }
}

impl Index {
    /// Builds the index from the entries and keywords that are compiled in.
    pub fn new() -> Index {
        let mut index = Index {
            vocabulary: Vocabulary::new(),
            documents: Vec::new(),
            ids: BTreeMap::new(),
            terms: Vec::new(),
            protocols: BTreeSet::new(),
            gaps: Vec::new(),
            dictionary: BTreeMap::new(),
            neighbours: BTreeSet::new(),
        };
        let keywords = Keywords::new();
        for entry in entries() {
            index.add(entry, &keywords);
        }
        for spelling in index.vocabulary.spellings.clone() {
            index.add_to_dictionary(spelling, KEYWORD);
        }
        for gap in gaps() {
            gap.spellings.iter().for_each(|spelling| index.add_to_dictionary(spelling, KEYWORD));
            let terms = gap.spellings.iter().map(|text| index.vocabulary.terms(text)).collect();
            index.gaps.push((gap, terms));
        }
        index
    }

    fn add(&mut self, entry: Entry, keywords: &Keywords) {
        let protocols = self.protocols_of(&entry, keywords);
        let mut fields = vec![(entry.title.en, TITLE), (entry.title.zh, TITLE)];
        for keyword in keywords.of(&entry) {
            let weight = keyword.subject.map(|at| SUBJECT - SUBJECT_STEP * at as f32);
            fields.push((keyword.text, weight.unwrap_or(KEYWORD)));
        }
        let listed = entry.stories.split(' ').flat_map(|story| keywords.of_id(story));
        let subjects = listed.filter(|keyword| keyword.subject.is_some());
        fields.extend(subjects.map(|keyword| (keyword.text, LISTED)));
        fields.extend([(entry.summary.en, SUMMARY), (entry.summary.zh, SUMMARY)]);
        fields.extend([(entry.context.en, CONTEXT), (entry.context.zh, CONTEXT)]);

        // A term counts by the best field that has it, so that long lists of keywords gain nothing.
        let mut weights = BTreeMap::new();
        let mut phrases = Vec::new();
        for (text, weight) in fields {
            let terms = self.intern(text);
            for term in &terms {
                let best = weights.entry(*term).or_insert(weight);
                *best = weight.max(*best);
            }
            if weight >= ABOUT {
                self.add_to_dictionary(text, weight);
                phrases.push(Phrase { terms, weight: weight / SUBJECT });
            }
        }
        self.add_text(&entry, &mut weights);
        for term in weights.keys() {
            self.terms[*term].frequency += 1;
        }
        let position = self.documents.len();
        self.documents.push(Document { entry, position, weights, phrases, protocols });
    }

    /// Adds the term frequencies of an entry's running text to `weights`, normalised by its length.
    fn add_text(&mut self, entry: &Entry, weights: &mut BTreeMap<TermId, f32>) {
        let mut terms = self.intern(entry.text);
        // A definition is so dense in terms that it would outrank the sections that explain them.
        if !entry.is_definition {
            terms.extend(self.intern(entry.body.en));
            terms.extend(self.intern(entry.body.zh));
        }
        let length = 1.0 - B + B * terms.len() as f32 / TYPICAL_LENGTH;
        terms.sort_unstable();
        for same in terms.chunk_by(|a, b| a == b) {
            *weights.entry(same[0]).or_default() += TEXT_MAX.min(TEXT * same.len() as f32 / length);
        }
    }

    /// Returns the protocols that an entry belongs to. A story has one. A section has those of its
    /// page, of the stories that it lists and of its first keyword. Stories define the names of
    /// protocols, so they must be added before the sections.
    fn protocols_of(&mut self, entry: &Entry, keywords: &Keywords) -> Vec<TermId> {
        let mut protocols = self.intern(entry.context.en);
        if let (Kind::Story, [name]) = (entry.kind, &protocols[..]) {
            self.protocols.insert(*name);
        }
        if entry.is_in_docs()
            && let Some(first) = keywords.of(entry).first()
        {
            let terms = self.intern(first.text);
            if terms.len() == 1 {
                protocols.extend(terms);
            }
        }
        protocols.retain(|term| self.protocols.contains(term));
        for story in entry.stories.split(' ') {
            protocols.extend(self.document(story).iter().flat_map(|story| &story.protocols));
        }
        protocols
    }

    /// Returns the ids of the terms of a text, and assigns ids to new terms.
    fn intern(&mut self, text: &str) -> Vec<TermId> {
        let mut ids = Vec::new();
        for term in self.vocabulary.terms(text).iter().flat_map(|term| bigrams(term)) {
            ids.push(self.id(term).unwrap_or_else(|| {
                self.ids.insert(term.to_string(), self.terms.len());
                self.terms.push(TermStats { frequency: 0, discount: self.discount(term) });
                self.terms.len() - 1
            }));
        }
        ids
    }

    /// Adds the English words of a text to the spelling dictionary.
    fn add_to_dictionary(&mut self, text: &str, weight: f32) {
        let mut words = words(text);
        words.retain(|word| !is_chinese(word));
        self.neighbours.extend(words.array_windows().map(|[a, b]| (a.clone(), b.clone())));
        for word in words {
            *self.dictionary.entry(word).or_default() += weight;
        }
    }

    /// Returns the ids of the terms of a text, skipping those that are not in the index.
    pub(crate) fn ids(&self, text: &str) -> Vec<TermId> {
        let terms = self.vocabulary.terms(text);
        terms.iter().flat_map(|term| bigrams(term)).filter_map(|term| self.id(term)).collect()
    }

    pub(crate) fn id(&self, term: &str) -> Option<TermId> {
        self.ids.get(term).copied()
    }

    pub(crate) fn document(&self, id: &str) -> Option<&Document> {
        self.documents.iter().find(|document| document.entry.id == id)
    }

    fn discount(&self, term: &str) -> f32 {
        match (self.vocabulary.is_weak(term), is_chinese(term)) {
            (true, _) => WEAK,
            (false, true) => BIGRAM,
            (false, false) => 1.0,
        }
    }

    /// Returns the number of documents that have a term.
    pub(crate) fn frequency(&self, term: &str) -> u32 {
        self.id(term).map_or(0, |id| self.terms[id].frequency)
    }

    /// Returns a term's weight in a query: its inverse document frequency, bounded and discounted.
    pub(crate) fn importance(&self, term: TermId) -> f32 {
        let stats = &self.terms[term];
        let frequency = stats.frequency as f32;
        let idf = (1.0 + (self.documents.len() as f32 - frequency + 0.5) / (frequency + 0.5)).ln();
        stats.discount * (IDF_MIN + idf).min(IDF_MAX)
    }
}

/// Maps a term's weight to the range from 0 to 1 with BM25's saturation curve.
pub(crate) fn saturated(weight: f32) -> f32 {
    weight / (weight + K1)
}
