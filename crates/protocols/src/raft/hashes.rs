//! Hashes of Raft's messages and notes. A shared link identifies its run by a hash that includes
//! them, so the numbers below must not change until the engine epoch does. They are written by hand
//! because they count the variants of client messages and notes as variants of these types.

use std::hash::{Hash, Hasher};

use crate::raft::{ClientNote, Message, Note};

impl Hash for Message {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            Message::Client(message) => message.hash(state),
            Message::RequestVote { term, campaign, end } => {
                (3_isize, term, campaign, end).hash(state);
            }
            Message::Vote { term, is_pre_vote, is_granted } => {
                (4_isize, term, is_pre_vote, is_granted).hash(state);
            }
            Message::AppendEntries(append) => (5_isize, append).hash(state),
            Message::Appended { term, round, result } => {
                (6_isize, term, round, result).hash(state);
            }
            Message::InstallSnapshot { term, log, round } => {
                (7_isize, term, log, round).hash(state);
            }
            Message::TimeoutNow { term } => (8_isize, term).hash(state),
            Message::Fetch { term, entry, is_leader } => {
                (9_isize, term, entry, is_leader).hash(state);
            }
            Message::Fetched { term, entry, result } => (10_isize, term, entry, result).hash(state),
        }
    }
}

impl Hash for Note {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            Note::MissesLeader(leader) => (0_isize, leader).hash(state),
            Note::AsksFirst { term } => (1_isize, term).hash(state),
            Note::RunsFor { term } => (2_isize, term).hash(state),
            Note::VotesFor { candidate, term } => (3_isize, candidate, term).hash(state),
            Note::RefusesVote(why) => (4_isize, why).hash(state),
            Note::HearsLeader(leader) => (5_isize, leader).hash(state),
            Note::Leads { term } => (6_isize, term).hash(state),
            Note::StepsDown { term } => (7_isize, term).hash(state),
            Note::LosesMajority => 8_isize.hash(state),
            Note::Lacks(position) => (9_isize, position).hash(state),
            Note::RefusesTerm { term } => (10_isize, term).hash(state),
            Note::Removes(position) => (11_isize, position).hash(state),
            Note::Commits { index } => (12_isize, index).hash(state),
            Note::Client(ClientNote::KnowsCommand) => 13_isize.hash(state),
            Note::Client(ClientNote::IsNoLeader) => 14_isize.hash(state),
            Note::Client(ClientNote::Finds { key, value }) => (15_isize, key, value).hash(state),
            Note::Client(ClientNote::HasWritten { key, value }) => {
                (16_isize, key, value).hash(state);
            }
            Note::Compacts(end) => (17_isize, end).hash(state),
            Note::Installs(end) => (18_isize, end).hash(state),
            Note::HandsOver(to) => (19_isize, to).hash(state),
            Note::TakesNoWrites(to) => (20_isize, to).hash(state),
            Note::KeepsLeading => 21_isize.hash(state),
            Note::Changes(members) => (22_isize, members).hash(state),
            Note::Teaches(server) => (23_isize, server).hash(state),
            Note::Leaves => 24_isize.hash(state),
            Note::IsNoMember => 25_isize.hash(state),
            Note::HasLease => 26_isize.hash(state),
            Note::HasRestarted => 27_isize.hash(state),
            Note::OnlyLearns => 28_isize.hash(state),
            Note::FindsCorrupt(entry) => (29_isize, entry).hash(state),
            Note::TruncatesCorrupt(entry) => (30_isize, entry).hash(state),
            Note::Halts(entry) => (31_isize, entry).hash(state),
            Note::Repairs { entry, from } => (32_isize, entry, from).hash(state),
            Note::DiscardsCorrupt(entry) => (33_isize, entry).hash(state),
            Note::IsRecovering => 34_isize.hash(state),
            Note::RecoveryTimesOut => 35_isize.hash(state),
            // An explanation is in no run's hash.
            _ => {}
        }
    }
}
