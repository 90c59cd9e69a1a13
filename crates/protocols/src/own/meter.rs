//! The meter of a script: counts its steps, keeps why formulas were unknown, and traces a reaction
//! or records coverage when asked to. What it measures changes no run.

use std::mem;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use splitbrain_script::coverage::Coverage;
use splitbrain_script::error::ScriptError;
use splitbrain_script::interpreter::Ran;
use splitbrain_sim::protocol::NodeId;

#[derive(Debug, Default)]
pub struct Meter {
    steps: AtomicU64,
    /// What ran in the last reaction; `None` while nothing is traced.
    traced: Mutex<Option<Vec<Ran>>>,
    coverage: Mutex<Option<Arc<Coverage>>>,
    troubles: Mutex<Vec<Trouble>>,
    /// The nodes at which a request has waited for another, one bit each.
    queuing: AtomicU64,
    has_sent_to_itself: AtomicBool,
    has_guessed_request: AtomicBool,
}

/// The first trouble of one kind with one property, or with all of them.
#[derive(Clone, Debug)]
pub(crate) struct Trouble {
    pub kind: TroubleKind,
    pub property: Option<String>,
    pub error: ScriptError,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TroubleKind {
    /// A formula failed to evaluate.
    Error,
    /// A node halted at an error.
    Halt,
    NotBoolean,
    /// The history checker gave up on a level.
    Undecided,
}

impl Meter {
    pub fn steps(&self) -> u64 {
        self.steps.load(Ordering::Relaxed)
    }

    pub fn is_tracing(&self) -> bool {
        self.traced().is_some()
    }

    /// Counts the steps of a reaction, and keeps what ran if that is traced.
    pub fn count(&self, steps: u32, ran: Vec<Ran>) {
        self.steps.fetch_add(steps.into(), Ordering::Relaxed);
        if !ran.is_empty()
            && let Some(traced) = &mut *self.traced()
        {
            *traced = ran;
        }
    }

    /// Calls `react` and returns what ran in its last reaction.
    pub fn trace(&self, react: &mut dyn FnMut()) -> Vec<Ran> {
        *self.traced() = Some(Vec::new());
        react();
        mem::take(&mut *self.traced()).unwrap_or_default()
    }

    /// What has run since [`Meter::watch`].
    pub fn coverage(&self) -> Option<Arc<Coverage>> {
        self.coverage.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub fn watch(&self, coverage: Coverage) {
        *self.coverage.lock().unwrap_or_else(PoisonError::into_inner) = Some(Arc::new(coverage));
    }

    pub fn note_queue(&self, node: NodeId) {
        self.queuing.fetch_or(1 << node.0, Ordering::Relaxed);
    }

    pub fn queuing(&self) -> u64 {
        self.queuing.load(Ordering::Relaxed)
    }

    pub fn note_message_to_itself(&self) {
        self.has_sent_to_itself.store(true, Ordering::Relaxed);
    }

    pub fn has_sent_to_itself(&self) -> bool {
        self.has_sent_to_itself.load(Ordering::Relaxed)
    }

    pub fn note_guessed_request(&self) {
        self.has_guessed_request.store(true, Ordering::Relaxed);
    }

    pub fn has_guessed_request(&self) -> bool {
        self.has_guessed_request.load(Ordering::Relaxed)
    }

    pub fn doubt(&self, kind: TroubleKind, property: Option<&str>, error: &ScriptError) {
        let mut troubles = self.troubles();
        if !troubles.iter().any(|known| known.kind == kind && known.property.as_deref() == property)
        {
            troubles.push(Trouble {
                kind,
                property: property.map(str::to_string),
                error: error.clone(),
            });
        }
    }

    pub fn troubles(&self) -> MutexGuard<'_, Vec<Trouble>> {
        self.troubles.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn traced(&self) -> MutexGuard<'_, Option<Vec<Ran>>> {
        self.traced.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
