//! Cuts a note into plain text, names from the picture, and terms of the glossary.

use std::ops::Range;

use splitbrain_presentation::notes::reading::{Named, Span};
use splitbrain_search::glossary::Mention;

#[derive(Debug, PartialEq)]
pub enum Piece {
    Span(Span),
    Term { text: String, anchor: &'static str },
}

/// Merges a text's `spans` with its glossary `mentions` into disjoint pieces. Where they overlap,
/// the name of a node, message or value wins, unless it is a proper part of the term, as "vote" is
/// of "split vote".
pub fn pieces(spans: Vec<Span>, mentions: &[Mention]) -> Vec<Piece> {
    let text: String = spans.iter().map(|span| span.text.as_str()).collect();
    let mut marked: Vec<(Range<usize>, Piece)> = Vec::new();
    let mut start = 0;
    for span in spans {
        let bytes = start..start + span.text.len();
        start = bytes.end;
        if span.names != Named::Nothing {
            marked.push((bytes, Piece::Span(span)));
        }
    }

    for Mention { bytes, anchor } in mentions {
        let overlaps = |other: &Range<usize>| other.start < bytes.end && bytes.start < other.end;
        let is_part = |other: &Range<usize>| {
            other != bytes && bytes.start <= other.start && other.end <= bytes.end
        };
        if marked.iter().all(|(other, _)| !overlaps(other) || is_part(other)) {
            marked.retain(|(other, _)| !overlaps(other));
            let place = marked.partition_point(|(other, _)| other.start < bytes.start);
            let term = Piece::Term { text: text[bytes.clone()].to_string(), anchor };
            marked.insert(place, (bytes.clone(), term));
        }
    }

    let plain = |text: &str| {
        let span = Span { text: text.to_string(), names: Named::Nothing };
        (!text.is_empty()).then_some(Piece::Span(span))
    };
    let mut pieces = Vec::new();
    let mut end = 0;
    for (bytes, piece) in marked {
        pieces.extend(plain(&text[end..bytes.start]));
        pieces.push(piece);
        end = bytes.end;
    }
    pieces.extend(plain(&text[end..]));
    pieces
}

#[cfg(test)]
mod tests {
    use splitbrain_base::lang::Lang;
    use splitbrain_search::glossary::mentions;

    use super::*;

    /// Every second part of `text` is a name. In the result, names are in () and terms in [].
    fn cut(text: &str) -> String {
        let names = [Named::Nothing, Named::Value].into_iter().cycle();
        let spans =
            text.split('|').zip(names).map(|(text, names)| Span { text: text.into(), names });
        let found = mentions(&text.replace('|', ""), Lang::En);
        let shown = pieces(spans.collect(), &found).into_iter().map(|piece| match piece {
            Piece::Span(Span { text, names: Named::Nothing }) => text,
            Piece::Span(Span { text, .. }) => format!("({text})"),
            Piece::Term { text, .. } => format!("[{text}]"),
        });
        shown.collect()
    }

    #[test]
    fn terms_are_linked_between_names_but_not_inside_them() {
        assert_eq!(cut("|S1| has a quorum, not |S2|."), "(S1) has a [quorum], not (S2).");
        assert_eq!(cut("It sends |PreVote|."), "It sends (PreVote).");
        assert_eq!(cut("It writes |“a quorum”|"), "It writes (“a quorum”)");
        assert_eq!(cut("A split |vote|, then a |vote|"), "A [split vote], then a (vote)");
        assert_eq!(cut(""), "");
    }
}
