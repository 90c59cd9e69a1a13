//! The sentence that is shown with a section.

use splitbrain_base::lang::Lang;
use splitbrain_search::{Entry, Target, entries};

use crate::INDEX;

fn entry(id: &str) -> Entry {
    entries().into_iter().find(|entry| entry.id == id).expect("an entry with this id")
}

fn excerpt(query: &str, id: &str, lang: Lang) -> &'static str {
    INDEX.excerpts(query).of(&entry(id), lang)
}

#[test]
fn the_sentence_with_the_terms_of_the_query_is_shown_in_the_readers_language() {
    for query in ["raft client loses its disk", "客户端磁盘丢失", "client lost dissk"] {
        let english = excerpt(query, "raft#no-reply", Lang::En);
        assert!(english.starts_with("A client that loses its disk"), "{query}: {english}");
        let chinese = excerpt(query, "raft#no-reply", Lang::Zh);
        assert!(chinese.contains("磁盘") && chinese.matches('。').count() == 1, "{chinese}");
    }
}

#[test]
fn a_question_that_matches_by_its_heading_shows_the_start_of_its_answer() {
    let shown = excerpt("reset election timer", "raft#election-timer", Lang::En);
    assert!(shown.starts_with("When it hears from the current leader"), "{shown}");
    let shown = excerpt("are heartbeats special", "raft#heartbeats", Lang::En);
    assert!(shown.starts_with("No. A heartbeat is"), "{shown}");
}

#[test]
fn a_term_of_the_glossary_shows_its_definition() {
    assert!(excerpt("quorum", "glossary#quorum", Lang::En).contains("nodes"));
    assert!(excerpt("quorum", "glossary#quorum", Lang::Zh).contains("节点"));
}

#[test]
fn a_run_shows_its_summary() {
    assert_eq!(excerpt("ballot", "paxos.first", Lang::En), entry("paxos.first").summary.en);
}

mod thorough {
    use super::*;

    #[test]
    fn every_section_with_an_opening_has_a_plain_excerpt_whatever_the_query() {
        let excerpts = INDEX.excerpts("leader crashes before the write");
        let mut sections = entries();
        sections.retain(|entry| matches!(entry.target, Target::Docs(_)));
        for section in sections {
            for lang in [Lang::En, Lang::Zh] {
                let shown = excerpts.of(&section, lang);
                assert!(
                    !shown.is_empty() || section.summary.get(lang).is_empty(),
                    "{}",
                    section.id
                );
                assert!(!shown.contains(char::is_control), "{}: {shown:?}", section.id);
            }
        }
    }
}
