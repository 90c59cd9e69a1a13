//! The violation and the loop of a counterexample, for every output.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::verdict::ending::{Ending, Lasso};

use crate::trace::read::origin::Origin;
use crate::trace::read::trace::{Order, Trace};

/// TLC's words before the name of a property.
const KINDS: [&str; 5] =
    ["Invariant ", "Action property ", "Temporal property ", "Temporal properties ", "Property "];

impl Trace {
    /// Returns how a counterexample ends; `None` unless the trace names a violation or has a loop.
    pub fn ending(&self) -> Option<Ending> {
        let lasso = self.loops_to.and_then(|step| self.lasso(step));
        // Our own event logs have their violations at the events that cause them.
        let is_violated = !self.verdict.is_empty() && self.origin != Origin::Events;
        (is_violated || lasso.is_some()).then(|| Ending {
            verdict: self.verdict.clone(),
            property: property(&self.verdict).unwrap_or(&self.verdict).to_string(),
            lasso,
        })
    }

    fn lasso(&self, step: u32) -> Option<Lasso> {
        let event = self.events.iter().position(|event| event.step == step)? as u32;
        let is_stuttering = self.events.last()?.step == step;
        // Steps count from 0, and TLC's states from 1.
        let state = match (self.origin, self.order) {
            (Origin::Tlc, Order::Steps) => LocalizedText::new(
                format!(" (TLC's state {})", step + 1),
                format!("（TLC 的状态 {}）", step + 1),
            ),
            _ => LocalizedText::default(),
        };
        let text = if is_stuttering {
            LocalizedText::new(
                "Stuttering: the behavior stays in its last state forever.",
                "Stuttering：行为永远停留在最后一个状态。",
            )
        } else {
            localized!(
                "Loop: the behavior continues from step {step}{} again, forever.",
                "循环：行为回到第 {step} 步{}，并无限重复。",
                state
            )
        };
        Some(Lasso { event, is_stuttering, text })
    }
}

/// Extracts the property's name from a verdict, such as `Inv` from `Invariant Inv is violated`.
fn property(verdict: &str) -> Option<&str> {
    let named = KINDS.iter().find_map(|kind| verdict.strip_prefix(kind))?;
    let mut verbs = [" is violated", " was violated", " were violated"].into_iter();
    verbs.find_map(|verb| named.split_once(verb)).map(|(name, _)| name)
}
