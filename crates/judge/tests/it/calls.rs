//! Concurrent calls, from which the other tests build histories. Shrinking drops calls and
//! shortens them, and the result is still a well-formed history.

use std::fmt::Debug;

use proptest::prelude::*;
use splitbrain_judge::operation::Outcome;
use splitbrain_testkit::property::up_to;

/// The time between two invocations.
const TICKS: usize = 16;

#[derive(Clone, Debug)]
pub struct Call<T> {
    pub session: u32,
    /// In ticks. The call returns earlier if its session makes the next one.
    duration: usize,
    pub what: T,
}

/// The invocation or the response of the call with this index.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Event {
    Response(usize),
    Invocation(usize),
}

/// About `count` calls in the order of their invocations. Most are short, and some overlap six
/// later ones.
pub fn calls<T: Debug>(
    sessions: u32,
    count: usize,
    what: impl Strategy<Value = T>,
) -> impl Strategy<Value = Vec<Call<T>>> {
    let call = (0..sessions, 1..=10_usize, what);
    up_to(
        count,
        call.prop_map(|(session, root, what)| Call { session, duration: root * root, what }),
    )
}

/// All events in order of time, each with its index. A session has one call open at a time.
pub fn events<T>(calls: &[Call<T>]) -> impl Iterator<Item = (u32, Event)> + use<T> {
    let mut events = Vec::new();
    for (index, call) in calls.iter().enumerate() {
        let next = calls[index + 1..].iter().position(|later| later.session == call.session);
        let duration = next.map_or(call.duration, |next| call.duration.min((next + 1) * TICKS));
        events.push((index * TICKS, Event::Invocation(index)));
        events.push((index * TICKS + duration, Event::Response(index)));
    }
    events.sort_unstable();
    (0..).zip(events.into_iter().map(|(_, event)| event))
}

/// How a call ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    Ok,
    Failed,
    Unknown,
}

/// One in `count` calls fails, and as many get no response.
pub fn ends(count: u32) -> impl Strategy<Value = End> {
    (1..=count).prop_map(move |drawn| match count - drawn {
        0 => End::Unknown,
        1 => End::Failed,
        _ => End::Ok,
    })
}

impl End {
    pub fn at(self, index: u32) -> Outcome {
        match self {
            End::Ok => Outcome::Ok(index),
            End::Failed => Outcome::Failed(index),
            End::Unknown => Outcome::Unknown,
        }
    }
}
