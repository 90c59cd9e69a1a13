//! Logs with which a run may begin: what leaders of earlier terms have left on the disks.

use crate::raft::{Content, Entry, Log, ServerId};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FirstLogs {
    Empty,
    /// Figure 7 of the paper: what a new leader may find when it comes to power.
    Figure7,
    /// The second question of the quiz that Raft's author gave to students.
    Quiz,
}

/// S1 is the new leader, the others are (a) to (f).
const FIGURE_7: [&[u32]; 7] = [
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6],
    &[1, 1, 1, 4],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    &[1, 1, 1, 4, 4, 4, 4],
    &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

/// S1 leads term 4 next, and has an entry of that term in the question.
const QUIZ: [&[u32]; 5] =
    [&[1, 1, 2, 2, 2, 2], &[1, 1, 1, 3], &[1, 1, 2, 2, 2], &[1], &[1, 1, 2, 2, 2, 2]];

impl FirstLogs {
    /// The terms of each server's entries.
    pub fn terms(self) -> &'static [&'static [u32]] {
        match self {
            FirstLogs::Empty => &[],
            FirstLogs::Figure7 => &FIGURE_7,
            FirstLogs::Quiz => &QUIZ,
        }
    }

    /// The last term that has had a leader.
    pub fn term(self) -> u32 {
        self.terms().iter().filter_map(|terms| terms.last()).max().copied().unwrap_or(0)
    }

    /// Nothing is said of commands.
    pub fn of(self, server: ServerId) -> Log {
        let terms = self.terms().get(usize::from(server.0)).copied().unwrap_or_default();
        terms.iter().map(|term| Entry { term: *term, content: Content::Noop }).collect()
    }
}
