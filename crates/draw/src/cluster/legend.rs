//! The legend at the foot of the cluster picture.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_layout::internal::is_hollow;
use splitbrain_layout::stage::captions::{LegendEntry, Symbol};
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::player::ClusterInfo;
use yew::prelude::*;

use crate::cluster::shapes::{DISK, loss, message_outline, path, sign, timer};
use crate::svg::{head, hue_class, hue_of, text};

pub type LegendProps = (Rc<ClusterInfo>, Vec<LegendEntry>, Lang);

pub fn legend((cluster, entries, lang): &LegendProps) -> Html {
    let entry = |LegendEntry { symbol, at, label }: &LegendEntry| {
        let (class, shape, meaning) = match *symbol {
            Symbol::Timer => (classes!("term-0", "small"), timer(*at, 6.0, 0.8), ""),
            Symbol::Lost => (classes!(), loss(*at, 7.5), ""),
            Symbol::Disk => (classes!(), sign("sign disk", DISK, *at, 7.5), ""),
            Symbol::Vote => {
                let tip = Point::new(at.x + 5.0, at.y);
                (classes!("term-0"), path("vote", head(*at, tip, 10.0)), "")
            }
            Symbol::Message(look) => {
                let hue = hue_of(cluster, look.kind, look.term);
                let kind = cluster.message_kinds.get(usize::from(look.kind));
                (
                    classes!(hue_class(hue), is_hollow(look.class).then_some("hollow")),
                    path(
                        "glyph",
                        message_outline(
                            cluster,
                            look.kind,
                            look.class,
                            Rect::around(*at, 11.0, 11.0),
                        ),
                    ),
                    kind.map_or("", |kind| kind.meaning.get(*lang)),
                )
            }
        };
        html! {
            <g {class}>
                if !meaning.is_empty() {
                    <title>{ meaning }</title>
                }
                { shape }
                { text(label, classes!("explained")) }
            </g>
        }
    };
    html! { <g class="symbols">{ for entries.iter().map(entry) }</g> }
}
