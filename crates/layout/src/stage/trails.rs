//! Messages in flight together with their routes.

use splitbrain_presentation::internal::notation::Labels;

use crate::Rect;
use crate::stage::flights::{self, Flight, Traffic};
use crate::stage::route::{Route, Routes};
use crate::stage::space::Space;

/// A message's route, and how far along it the message has travelled.
#[derive(Clone, Debug, PartialEq)]
pub struct Trail {
    pub route: Route,
    pub flown: f64,
}

/// Like [`flights::place_flights`], but knows the fields of labels, and also returns each message's
/// route.
pub fn routed_flights(
    traffic: Traffic,
    labels: &Labels,
    space: Space,
    routes: &mut Routes,
) -> Vec<(Flight, Trail)> {
    flights::routed(traffic, labels, space, routes)
}

/// The boxes of the texts that have been placed.
pub fn label_boxes(space: &Space) -> &[Rect] {
    space.labels()
}
