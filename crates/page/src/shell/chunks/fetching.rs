//! Which files are fetched together. A protocol's words come with the later of the protocol and
//! the first chunk that reads words, so no code that has loaded finds them missing.

use splitbrain_base::chunk::File;
use splitbrain_catalog::chunks::protocol_files;

/// The file, and the words that have to be there when it is.
pub fn with_words(
    file: &'static File,
    readers: &[&File],
    is_asked_for: impl Fn(&File) -> bool,
) -> Vec<&'static File> {
    let completes = |these: &[&File], those: &[&File]| {
        these.contains(&file) && those.iter().any(|other| is_asked_for(other))
    };

    let mut files = vec![file];
    for [protocol, stories, words] in protocol_files() {
        // The loader brings a protocol along with its stories.
        let speakers = [protocol, stories];
        if completes(readers, &speakers) || completes(&speakers, readers) {
            files.push(words);
        }
    }
    files
}

#[cfg(test)]
mod tests {
    use splitbrain_catalog as catalog;

    use super::*;
    use crate::shell::chunks::{FULL_PAGE, LINKS, LOGS, VIEWING, readers_of_words};

    fn fetched(file: &'static File, earlier: &[&str]) -> Vec<&'static str> {
        let files = with_words(file, &readers_of_words(), |other| earlier.contains(&other.name));
        files.into_iter().map(|file| file.name).collect()
    }

    #[test]
    fn a_first_picture_has_no_words() {
        assert_eq!(fetched(catalog::RAFT.file, &["links"]), ["raft"]);
        assert_eq!(fetched(LINKS.file, &["raft"]), ["links"]);
        assert_eq!(fetched(LOGS.file, &["raft", "full_page"]), ["logs"]);
    }

    #[test]
    fn words_come_with_the_later_of_their_protocol_and_their_reader() {
        assert_eq!(fetched(VIEWING.file, &["raft"]), ["viewing", "raft_words"]);
        assert_eq!(fetched(FULL_PAGE.file, &["raft_stories"]), ["full_page", "raft_words"]);
        assert_eq!(fetched(catalog::RAFT.file, &["editing"]), ["raft", "raft_words"]);
    }
}
