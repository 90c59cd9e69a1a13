//! Programs that use the library's former names still compile and give the same results.

#![expect(deprecated, reason = "the deprecated names are what is tested")]

use std::collections::BTreeMap;

use splitbrain::explorer::symmetry;
use splitbrain::judge::clients::{Broken, BrokenAnswer, WatchedClients};
use splitbrain::judge::search::{Answers, answers_at};
use splitbrain::judge::session::{Access, Session};
use splitbrain::judge::transactions::{self, Transaction, VersionOrder, first_unexplained};
use splitbrain::judge::untimed::{Contradiction, UntimedRegister};
use splitbrain::judge::{self, Action, Level, Moment, Operation, Outcome};
use splitbrain::lang::StaticText;
use splitbrain::placement::ring::{Arc, MovedArc};
use splitbrain::presentation::imported_history::levels::LevelStanding;
use splitbrain::presentation::lanes::{transaction_text, verdict};
use splitbrain::presentation::manner::Manner;
use splitbrain::presentation::{imported_history, logs, narration, replication_scheme};
use splitbrain::protocols::paxos::Paxos;
use splitbrain::sim::{Configured, FaultBudget, NodeId, Params, RequestText, World};

const WRITE: Action = Action::Write(Some(1));

#[test]
fn former_levels_work_as_values_and_in_exhaustive_matches() {
    let position = |level| match level {
        Level::Linearizable => 0,
        Level::Sequential => 1,
        Level::Causal => 2,
        Level::ReadsOwnWrites => 3,
        Level::NeverBackwards => 4,
        Level::WritesInOrder => 5,
        Level::WritesFollowReads => 6,
    };
    assert_eq!(Level::ALL.map(position), [0, 1, 2, 3, 4, 5, 6]);
    assert_eq!(
        [Level::ReadsOwnWrites, Level::NeverBackwards, Level::WritesInOrder],
        [Level::ReadYourWrites, Level::MonotonicReads, Level::MonotonicWrites]
    );
}

#[test]
fn former_functions_of_the_judge_check_histories() {
    let history = [
        Operation { session: 0, key: 0, action: WRITE, asked: 0, outcome: Outcome::Ok(1) },
        Operation::new(1, 0, Action::Read(None), 2, Outcome::Ok(3)),
    ];
    assert_eq!((history[1].invocation(), history[1].response()), (2, Some(3)));
    assert_eq!(judge::explain(&history, &BTreeMap::new(), 2), [Moment { operation: 0, after: 0 }]);
    let Answers { some, are_all } = answers_at(&history, &BTreeMap::new(), 1, 9, |value| *value);
    assert_eq!((some, are_all), (vec![Some(1)], true));

    let accesses = vec![transactions::Access::Read { key: 0, version: Some(1) }];
    let history = [Transaction { session: 0, accesses, asked: 4, outcome: Outcome::Ok(5) }];
    assert_eq!((history[0].invocation(), history[0].response()), (4, Some(5)));
    let level = transactions::Level::ReadCommitted;
    assert_eq!(first_unexplained(&history, VersionOrder::Numbered, level), Some(5));
}

#[test]
fn former_methods_of_the_judge_watch_clients() {
    let mut register = UntimedRegister::new(None);
    register.write_asked(0, Some(1));
    assert_eq!(register.answered(0, Some(1)), Ok(()));
    register.read_asked(1);
    assert_eq!(register.answered(1, None), Err(Contradiction::BothBefore(Some(1))));

    let (mut session, mut clients) = (Session::default(), WatchedClients::default());
    session.begin(Access { key: 0, action: Action::Read(None) });
    assert_eq!(clients.look(0, Some(&session)), []);
    session.answer(Some(9));
    let access = Access { key: 0, action: Action::Read(Some(9)) };
    let why = Broken::NoOrder(Contradiction::NeverWritten);
    assert_eq!(clients.look(0, Some(&session)), [BrokenAnswer { client: 0, access, why }]);
}

#[test]
fn former_methods_of_worlds_and_rings_forward() {
    let paxos = Paxos::from_params(&Params::default()).expect("the defaults");
    let blue = RequestText::new("blue").expect("a short word");
    let (mut world, _) = World::new(&paxos, [(NodeId(0), blue)], FaultBudget::NO_FAULTS);
    world.apply(&paxos, &world.enabled().remove(0));
    let renamed = world.with_places(&|node| NodeId(node.0 + 1));
    assert_eq!(renamed.asked().collect::<Vec<_>>(), [(NodeId(1), &blue)]);

    assert_eq!(symmetry::places(&[2, 0, 1]), [1, 2, 0]);
    assert_eq!(Arc { start: 3, end: 10, owner: 0 }.places(), 7);
    assert_eq!(MovedArc { start: 3, end: 3, from: 0, to: 1 }.places(), 1 << 32);
}

#[test]
fn former_types_of_the_presentation_are_the_new_ones() {
    let name = StaticText::en("Chain");
    let scheme = replication_scheme::ReplicationScheme { name, order: name };
    assert_eq!(Manner { name, order: name }, scheme);
    assert_eq!(verdict::Standing::Holds, verdict::Status::Holds);
    let level = LevelStanding { name, standing: imported_history::Standing::Holds };
    assert_eq!(level.standing, imported_history::Status::Holds);
    let obstacle = logs::standing::Obstacle::NoLeader;
    let entry = logs::standing::Standing { command: String::new(), copies: Vec::new(), obstacle };
    assert!(!logs::status::Status::is_committed(&entry));

    // The compiler checks these.
    let _: Option<transaction_text::Teller> = None::<transaction_text::Explainer>;
    let _: Option<imported_history::proof::Teller> = None::<imported_history::proof::Explainer>;
    let _: Option<narration::deed::KeptRule> = None::<narration::node_action::KeptRule>;
    let _: fn(&_) -> &imported_history::Status = imported_history::ImportedHistory::standing;
}
