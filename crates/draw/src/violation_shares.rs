//! The strip under the scrubber: the share of random futures of each moment that break a property.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_explorer::protocol_search::escape::Escape;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::labels;
use crate::scrubber::percent;

/// The number of random futures that violate a property from a moment on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ViolationShare {
    pub from: Time,
    pub broken: u32,
    pub of: u32,
    pub escape: Escape,
}

/// A moment is drawn darker the more of its futures break a property.
pub fn violation_shares((until, lang, shares): &(Time, Lang, Rc<Vec<ViolationShare>>)) -> Html {
    let ends = shares.iter().skip(1).map(|share| share.from).chain([*until]);
    let cells = shares.iter().zip(ends).map(|(share, end)| {
        let percentage = share.broken * 100 / share.of.max(1);
        let width = percent(Time(end.us().saturating_sub(share.from.us())), *until);
        html! {
            <rect
                x={percent(share.from, *until)} {width} y="21" height="5"
                fill-opacity={format!("{}.{:02}", percentage / 100, percentage % 100)}
            >
                <title>{ labels::share(*share, *lang) }</title>
            </rect>
        }
    });
    html! {
        <g class="chances">
            <rect class="ground" x="0" y="21" width="100%" height="5" />
            { for cells }
        </g>
    }
}
