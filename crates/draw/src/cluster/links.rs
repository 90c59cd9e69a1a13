//! The background of the cluster: faint links, the line of a partition, marks on cut links.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_layout::Point;
use splitbrain_layout::cluster_map::ClusterMap;
use splitbrain_layout::label_placer::Label;
use splitbrain_layout::messages::CutMark;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::labels;
use crate::svg::{head, is_press, line, polyline, px, text};

/// The number of links up to which the Tab key stops at each.
const STOPS_MAX: usize = 40;

#[derive(PartialEq)]
pub struct LinksProps {
    pub lang: Lang,
    pub cluster: Rc<ClusterInfo>,
    pub map: Rc<ClusterMap>,
    pub chains: Rc<Vec<Vec<Point>>>,
    pub label: Option<Label>,
    pub marks: Vec<CutMark>,
    pub cutting: bool,
    pub on_cut_link: Callback<(NodeId, NodeId)>,
    pub on_ground: Callback<()>,
}

pub fn links(props: &LinksProps) -> Html {
    let map = &props.map;
    let mut lines = String::new();
    for (from, to) in &map.links {
        lines.push_str(&line(map.place(*from), map.place(*to)));
    }
    let on_ground = props.on_ground.clone();
    let crowd = map.links.len() > 120;
    html! {
        <svg class="layer" width={px(map.size.width)} height={px(map.size.height)}>
            <rect
                class="ground" width={px(map.size.width)} height={px(map.size.height)}
                onclick={move |_| on_ground.emit(())}
            />
            <path class={classes!("links", crowd.then_some("crowd"))} d={lines} />
            { for props.chains.iter().map(|chain| html! {
                <path class="wall" d={polyline(chain)} />
            }) }
            if let Some(label) = &props.label {
                { text(label, classes!("wall-label")) }
            }
            { for props.marks.iter().map(cut_mark) }
            if props.cutting {
                { for hits(props) }
            }
        </svg>
    }
}

/// Two bars across the link, with an arrow when only one direction is cut.
fn cut_mark(mark: &CutMark) -> Html {
    let aside = mark.direction.turned();
    let bar = |by: f64| {
        let middle = mark.at.along(mark.direction, by);
        line(middle.along(aside, 8.0), middle.along(aside, -8.0))
    };
    html! {
        <g class="cut-mark">
            <path class="gap" d={line(
                mark.at.along(mark.direction, -2.5),
                mark.at.along(mark.direction, 2.5),
            )} />
            <path d={bar(-3.5) + &bar(3.5)} />
            if mark.one_way {
                <path class="tip" d={head(
                    mark.at.along(mark.direction, -20.0),
                    mark.at.along(mark.direction, -7.0),
                    8.0,
                )} />
            }
        </g>
    }
}

/// Wide invisible lines over the links, to be clicked with the tool for partitions.
fn hits(props: &LinksProps) -> impl Iterator<Item = Html> + '_ {
    let map = &props.map;
    let stops = map.links.len() <= STOPS_MAX;
    map.links.iter().map(move |&(from, to)| {
        let (on_click, on_key) = (props.on_cut_link.clone(), props.on_cut_link.clone());
        let (a, b) = (map.place(from), map.place(to));
        let direction = a.direction(b);
        let (a, b) = (a.along(direction, map.radius + 4.0), b.along(direction, -map.radius - 4.0));
        html! {
            <path
                key={format!("{from}-{to}")} class="hit link" d={line(a, b)} role="button"
                tabindex={if stops { "0" } else { "-1" }}
                aria-label={labels::cut_link(&props.cluster, from, to, props.lang)}
                onclick={move |_| on_click.emit((from, to))}
                onkeydown={move |event: KeyboardEvent| {
                    if is_press(&event) {
                        on_key.emit((from, to));
                    }
                }}
            />
        }
    })
}
