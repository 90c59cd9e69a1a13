//! The strip under the scrubber: the share of random futures of each moment that break a property.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_draw::scrubber::percent;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::explorer::state::ViolationShare;

/// A moment is drawn darker the more of its futures break a property.
pub(crate) fn violation_shares(
    (until, lang, shares): &(Time, Lang, Rc<Vec<ViolationShare>>),
) -> Html {
    let ends = shares.iter().skip(1).map(|share| share.from).chain([*until]);
    let cells = shares.iter().zip(ends).map(|(share, end)| {
        let percentage = share.broken * 100 / share.of.max(1);
        let width = percent(Time(end.us().saturating_sub(share.from.us())), *until);
        html! {
            <rect
                x={percent(share.from, *until)} {width} y="21" height="5"
                fill-opacity={format!("{}.{:02}", percentage / 100, percentage % 100)}
            >
                <title>{ label(*share, *lang) }</title>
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

fn label(share: ViolationShare, lang: Lang) -> String {
    let ViolationShare { from, broken, of, .. } = share;
    text!(
        lang,
        "from {from} ms: {broken} of {of} random continuations end in a violation",
        "自 {from} ms：{of} 次随机后续运行中有 {broken} 次违反不变式"
    )
}
