//! The bits that the disks of a playback store.

use splitbrain_sim::protocol::NodeId;

use crate::playback::Playback;
use crate::player::*;
use crate::protocol_view::ProtocolView;
use crate::run_views::StripeRun;
use crate::topics::stripe::Stripe;

impl<P: ProtocolView> StripeRun for Playback<P> {
    fn has_stripe(&self) -> bool {
        self.protocol().stripe_view().has_stripe()
    }

    fn stripe(&self, at: Moment) -> Option<Stripe> {
        let view = Some(self.protocol().stripe_view()).filter(|view| view.has_stripe())?;
        let so_far = self.run.trace().observations.iter().take_while(|(of, _)| *of < at.applied);
        let findings: Vec<_> = so_far.map(|(_, found)| &found.finding).collect();
        self.run.with_state_at(at.applied, |sim, _| view.stripe(sim.world(), &findings))
    }

    fn possible_secrets(&self, disks: &[NodeId], at: Moment) -> Vec<u8> {
        let view = self.protocol().stripe_view();
        self.run.with_state_at(at.applied, |sim, _| view.possible_secrets(sim.world(), disks))
    }
}
