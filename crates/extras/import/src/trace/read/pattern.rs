//! Regular expressions for logs and searches: those of JavaScript (ECMA-262, 22.2) with the flag
//! `m` and without `u`. Matching counts its steps, so that no expression can block the page.
//!
//! The `regress` crate has this syntax but can't be bounded. `fancy-regex` has another syntax, and
//! bounds only the backtracking of a single search, not the work on a whole log.

use crate::trace::read::pattern_matcher::Matcher;
use crate::trace::read::pattern_program::Program;
use crate::trace::read::pattern_reader;

/// The number of steps that any search may take. Each byte of the text adds to it.
const STEPS: u64 = 10_000_000;
const STEPS_PER_BYTE: u64 = 48;
/// The length of an expression at most, in characters.
const CHARS_MAX: usize = 10_000;

/// Why an expression was refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PatternError {
    /// The character at which the error was noticed, from 1.
    pub at: usize,
    pub wrong: PatternProblem,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PatternProblem {
    /// A bracket has no partner.
    Unclosed,
    Unopened,
    NothingToRepeat,
    /// A Unicode property such as `\p{L}`.
    Unsupported,
    Group,
    RepeatedName,
    Range,
    TooLarge,
}

/// The search was given up after the largest number of steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TooSlow;

/// The number of steps that a search may still take.
pub struct StepBudget(u64);

impl StepBudget {
    pub fn of(text: &str) -> StepBudget {
        StepBudget::for_bytes(text.len())
    }

    /// The budget for texts of this total length.
    pub(crate) fn for_bytes(bytes: usize) -> StepBudget {
        StepBudget(STEPS + STEPS_PER_BYTE * bytes as u64)
    }
}

#[derive(Clone, Debug)]
pub struct Pattern {
    program: Program,
    names: Vec<(String, usize)>,
}

/// A match: the byte ranges of the whole and of its groups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found(Vec<Option<usize>>);

impl Found {
    pub fn range(&self) -> (usize, usize) {
        (self.0[0].unwrap_or_default(), self.0[1].unwrap_or_default())
    }
}

impl Pattern {
    pub fn new(text: &str) -> Result<Pattern, PatternError> {
        Pattern::read(text, false)
    }

    /// Compiles an expression that ignores the case of English letters.
    pub fn folded(text: &str) -> Result<Pattern, PatternError> {
        Pattern::read(text, true)
    }

    fn read(text: &str, folded: bool) -> Result<Pattern, PatternError> {
        if text.chars().count() > CHARS_MAX {
            return Err(PatternError { at: CHARS_MAX + 1, wrong: PatternProblem::TooLarge });
        }
        let read = pattern_reader::read(text)?;
        Ok(Pattern { program: Program::compile(&read, folded), names: read.groups.names })
    }

    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.names.iter().map(|(name, _)| name.as_str())
    }

    /// The text of a named group, if the group took part in the match.
    pub fn group<'a>(&self, found: &Found, name: &str, text: &'a str) -> Option<&'a str> {
        let (_, group) = self.names.iter().find(|(known, _)| known == name)?;
        text.get((*found.0.get(2 * group)?)?..(*found.0.get(2 * group + 1)?)?)
    }

    /// The first match that begins at or after `from`.
    pub fn find(
        &self,
        text: &str,
        from: usize,
        budget: &mut StepBudget,
    ) -> Result<Option<Found>, TooSlow> {
        let found = Matcher::new(&self.program, text, &mut budget.0).find(from);
        Ok(found.map_err(|_| TooSlow)?.map(Found))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(pattern: &str, text: &str) -> Option<String> {
        let pattern = Pattern::new(pattern).expect("a pattern");
        let found = pattern.find(text, 0, &mut StepBudget::of(text)).expect("in time")?;
        let (start, end) = found.range();
        Some(text[start..end].to_string())
    }

    #[test]
    fn it_matches_as_javascript_does() {
        for (pattern, text, expected) in [
            ("a+?b", "xaab", Some("aab")),
            ("a|ab", "ab", Some("a")),
            ("(a*)*b", "aaab", Some("aaab")),
            ("(?:x|y){2,3}", "zxyxy", Some("xyx")),
            ("{.*}", "a {\"b\":1} c}", Some("{\"b\":1} c}")),
            (r"\{[^}]*\}", "a {b} c}", Some("{b}")),
            (r"\[(\d{2}:){2}\d{2}\]", "at [10:20:30]", Some("[10:20:30]")),
            (r"^b$", "a\nb\nc", Some("b")),
            (r"\bnode\b", "anode node", Some("node")),
            (r"[^\s,]+", " ,né,", Some("né")),
            (r"a{,2}", "a{,2}", Some("a{,2}")),
            (r"[a-c\-]+", "xa-bz", Some("a-b")),
            (r"\/\.\x41\u0042", "/.AB", Some("/.AB")),
            (r"[^]", "\n", Some("\n")),
            ("", "x", Some("")),
            ("b", "aaa", None),
        ] {
            assert_eq!(found(pattern, text).as_deref(), expected, "{pattern} in {text}");
        }
    }

    #[test]
    fn groups_have_names() {
        let text = "one\ntwo {}";
        let pattern =
            Pattern::new(r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})(?<more>x)?").unwrap();
        let found = pattern.find(text, 0, &mut StepBudget::of(text)).unwrap().expect("a match");
        let group = |name| pattern.group(&found, name, text);
        assert_eq!(group("event"), Some("one"));
        assert_eq!((group("host"), group("clock")), (Some("two"), Some("{}")));
        assert_eq!((group("more"), group("less")), (None, None));
        assert_eq!(pattern.names().count(), 4);
    }

    #[test]
    fn what_is_no_expression_says_where() {
        for (pattern, at, wrong) in [
            ("a(b", 2, PatternProblem::Unclosed),
            ("a)", 2, PatternProblem::Unopened),
            ("*a", 1, PatternProblem::NothingToRepeat),
            ("a[b", 2, PatternProblem::Unclosed),
            (r"a\p{L}", 2, PatternProblem::Unsupported),
            (r"(?<a>a)\k<b>", 8, PatternProblem::Group),
            ("(?<1>a)", 1, PatternProblem::Group),
            ("(?<a>a)(?<a>b)", 8, PatternProblem::RepeatedName),
            ("[b-a]", 1, PatternProblem::Range),
            ("a{3,2}", 2, PatternProblem::Range),
            (&"(".repeat(61), 61, PatternProblem::TooLarge),
        ] {
            let error = Pattern::new(pattern).expect_err(pattern);
            assert_eq!(error, PatternError { at, wrong }, "{pattern}");
        }
    }

    #[test]
    fn lines_that_do_not_match_take_linear_time() {
        let text = format!("{}myid=1 is elected", format!("{}\n", "a, b ".repeat(400)).repeat(20));
        for pattern in [".*myid=.*", "(.*) (.*) (.*)d$", ".*?myid=.*", r"[^\n]+id=\d.*"] {
            let mut budget = StepBudget(16 * text.len() as u64);
            let found = Pattern::new(pattern).unwrap().find(&text, 0, &mut budget);
            let range = found.expect(pattern).expect(pattern).range();
            assert_eq!(&text[range.0..range.1], "myid=1 is elected");
        }
    }

    #[test]
    fn an_expression_for_other_line_ends_matches_a_decoded_log() {
        for pattern in [r"a\r\nb", r"a\r?\nb", r"a\rb", r"a\r$\nb"] {
            assert_eq!(found(pattern, "a\nb").as_deref(), Some("a\nb"), "{pattern}");
        }
        assert_eq!(found(r"a\r?\nb", "a\n\nb"), None);
    }

    #[test]
    fn folded_letters_are_of_either_case() {
        let pattern = Pattern::folded("pRe[A-C]pare").unwrap();
        let text = "x PREbPARE";
        assert!(pattern.find(text, 0, &mut StepBudget::of(text)).unwrap().is_some());
    }

    mod thorough {
        use super::*;

        #[test]
        fn no_expression_goes_on_for_ever() {
            let text = "a".repeat(40);
            let pattern = Pattern::new("(a*)*(a*)*(a*)*b").unwrap();
            assert_eq!(pattern.find(&text, 0, &mut StepBudget::of(&text)), Err(TooSlow));
        }
    }
}
