//! The page's markup, read with CSS selectors.

use std::collections::BTreeMap;
use std::ops::Range;

use html5gum::{Token, Tokenizer};
use regex_lite::Regex;

/// The elements that have no end tag, of those that the page uses.
const VOID: [&str; 6] = ["br", "col", "hr", "img", "input", "wbr"];

/// A parsed page. Its selectors have tags, classes, `[name]`, `[name=value]` and descendants.
#[derive(Default)]
pub struct Document {
    elements: Vec<Element>,
    text: String,
}

struct Element {
    tag: String,
    attributes: BTreeMap<String, String>,
    parent: Option<usize>,
    /// Its part of the document's text.
    text: Range<usize>,
}

impl Document {
    pub fn parse(html: &str) -> Document {
        let string = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let mut document = Document::default();
        let mut open = None;
        for Ok(token) in Tokenizer::new(html) {
            let at = document.text.len();
            match token {
                Token::StartTag(start) => {
                    let (tag, parent) = (string(&start.name), open);
                    if !start.self_closing && !VOID.contains(&tag.as_str()) {
                        open = Some(document.elements.len());
                    }
                    let pairs = start.attributes.iter();
                    let attributes = pairs.map(|(name, it)| (string(name), string(it))).collect();
                    document.elements.push(Element { tag, attributes, parent, text: at..at });
                }
                Token::EndTag(end) => {
                    let element = &mut document.elements[open.expect("an open element")];
                    assert_eq!(element.tag, string(&end.name));
                    element.text.end = at;
                    open = element.parent;
                }
                Token::String(text) => document.text.push_str(&string(&text)),
                _ => {}
            }
        }
        document
    }

    pub fn count(&self, selector: &str) -> usize {
        self.select(selector).len()
    }

    /// The number of matches that contain no element.
    pub fn count_empty(&self, selector: &str) -> usize {
        let is_empty = |index: usize| self.elements.iter().all(|it| it.parent != Some(index));
        let elements = self.elements.iter().enumerate();
        elements.filter(|(index, it)| self.matches(it, selector) && is_empty(*index)).count()
    }

    pub fn texts(&self, selector: &str) -> Vec<&str> {
        self.select(selector).iter().map(|it| self.text[it.text.clone()].trim()).collect()
    }

    /// The text of the first match, which must exist.
    #[track_caller]
    pub fn text(&self, selector: &str) -> &str {
        self.texts(selector).first().expect(selector)
    }

    /// The values of an attribute, for the matches that have it.
    pub fn attributes(&self, selector: &str, name: &str) -> Vec<&str> {
        let values = self.select(selector).into_iter().filter_map(|it| it.attributes.get(name));
        values.map(String::as_str).collect()
    }

    #[track_caller]
    pub fn assert_says(&self, selector: &str, pattern: &str) {
        assert_matches(self.text(selector), pattern);
    }

    fn select(&self, selector: &str) -> Vec<&Element> {
        assert!(!selector.contains([':', ',', '>', '#', '"']), "unsupported: {selector}");
        self.elements.iter().filter(|element| self.matches(element, selector)).collect()
    }

    fn matches(&self, element: &Element, selector: &str) -> bool {
        let parent = |element: &Element| element.parent.map(|index| &self.elements[index]);
        let mut ancestors = std::iter::successors(parent(element), |it| parent(it));
        let mut compounds = selector.rsplit(' ');
        compounds.next().is_some_and(|last| element.is(last))
            && compounds.all(|compound| ancestors.any(|ancestor| ancestor.is(compound)))
    }
}

impl Element {
    /// Whether it matches a selector without descendants, such as `a.door[target=_blank]`.
    fn is(&self, compound: &str) -> bool {
        let value = |name: &str| self.attributes.get(name).map_or("", String::as_str);
        let (names, attribute) =
            compound.trim_end_matches(']').split_once('[').unwrap_or((compound, ""));
        let has_attribute = match attribute.split_once('=') {
            Some((name, wanted)) => value(name) == wanted,
            None => attribute.is_empty() || self.attributes.contains_key(attribute),
        };
        let mut names = names.split('.');
        names.next().is_some_and(|tag| tag.is_empty() || tag == self.tag)
            && names.all(|class| value("class").split(' ').any(|it| it == class))
            && has_attribute
    }
}

#[track_caller]
pub fn assert_matches(text: &str, pattern: &str) {
    assert!(Regex::new(pattern).expect("a pattern").is_match(text), "no /{pattern}/ in: {text}");
}

#[test]
fn selectors_find_descendants_by_tag_class_and_attribute() {
    let html = r#"<p class="a b">1<br><i><b role="tab">&lt;2</b></i></p><b class="ab">3</b>"#;
    let document = Document::parse(html);
    assert_eq!(document.texts("b"), ["<2", "3"]);
    assert_eq!(document.texts(".a"), ["1<2"]);
    assert_eq!(document.texts("p.b.a [role=tab]"), ["<2"]);
    assert_eq!(["br b", "i p b", "b[role=img]", "p[role]"].map(|it| document.count(it)), [0; 4]);
}
