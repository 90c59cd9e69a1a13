//! The consistency models of registers below linearizability, which are not local to keys.

use std::collections::BTreeMap;

use splitbrain_judge::bounded::{Decision, Undecided, register_levels};
use splitbrain_judge::budget::{Budget, Cause};
use splitbrain_judge::object::CasRegister;
use splitbrain_judge::operation::Action;
use splitbrain_presentation::events::lanes::verdict::SHOWN;

use crate::history::read::{End, History};
use crate::history::view::actions::{self, Values};
use crate::history::view::proof::{ProofWriter, answer};
use crate::history::view::verdicts::Checked;
use crate::history::view::{Setup, Status, anomalies};

/// The verdicts at all levels, given those on the keys. Each compare-and-set must have failed.
pub(super) fn levels(
    history: &History,
    setup: &Setup,
    checked: &[Checked],
    budget: &Budget,
) -> Vec<Checked> {
    let (strongest, linearizable) = of_all_keys(history, checked);
    if linearizable == Decision::Holds {
        return vec![strongest; SHOWN.len()];
    }

    let mut keys: BTreeMap<String, u32> = BTreeMap::new();
    let mut initial = BTreeMap::new();
    let mut values = Values::default();
    let mut operations = Vec::with_capacity(history.operations.len());
    for operation in &history.operations {
        let name = operation.key.as_ref().map_or_default(ToString::to_string);
        let next = keys.len() as u32;
        let key = *keys.entry(name).or_insert_with(|| {
            let held = setup.choices.initial_of(history, operation.key.as_ref());
            initial.insert(next, values.number(held));
            next
        });
        let action = match actions::register(operation, &mut values) {
            CasRegister::Read(found) => Action::Read(found),
            CasRegister::Write(to) | CasRegister::CompareAndSet { to, .. } => Action::Write(to),
        };
        operations.push(actions::judged(operation, key, action));
    }

    let decisions = register_levels(&operations, &initial, &linearizable, budget);

    let chosen: Vec<usize> = (0..operations.len()).collect();
    let places = &setup.source.places;
    let proof_writer = ProofWriter { operations: &history.operations, chosen: &chosen, places };
    let proof =
        |violated: &_| anomalies::proof(&proof_writer, violated, &|id| values.text(Some(id)), None);

    let checked = SHOWN.iter().map(|level| Checked::new(&decisions[level], &proof_writer, proof));
    let mut checked: Vec<Checked> = checked.collect();
    checked[0] = strongest;
    checked
}

/// Combines the verdicts on all keys. Also returns what the check of the weaker levels may assume:
/// that the history is linearizable, or up to which response it is.
pub(super) fn of_all_keys(history: &History, keys: &[Checked]) -> (Checked, Decision) {
    let event = |at: usize| answer(&history.operations[at]).map(|place| place.event);
    let broken = keys.iter().filter_map(|key| Some((event(key.status.proof()?.operation), key)));
    let broken = broken.min_by_key(|(event, _)| *event);
    let open = keys.iter().filter_map(|key| Some((key.open?.explained.and_then(event), key)));
    let open = open.min_by_key(|(event, _)| *event);
    let Some((_, strongest)) = broken.or(open) else {
        return (Checked { status: Status::Holds, open: None }, Decision::Holds);
    };
    let is_explained = |at: &usize| {
        matches!(history.operations[*at].end, End::Ok(_))
            && broken.is_none_or(|(first, _)| event(*at) < first)
            && open.is_none_or(|(last, _)| event(*at) <= last)
    };
    let explained = (0..history.operations.len()).filter(is_explained).max_by_key(|at| event(*at));
    (strongest.clone(), Decision::Undecided(Undecided { cause: Cause::Steps, explained }))
}
