//! The background of the stage: the bands of groups with their headings, cracks and links.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::cluster::byzantine::Byzantine;
use splitbrain_presentation::cluster::groups::Group;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_sim::time::Time;
use splitbrain_stage::heading::{Heading, heading};
use splitbrain_stage::{Crack, CutLink, Link, Stage};
use yew::prelude::*;

use crate::cluster::cells::CellClick;
use crate::cluster::shapes::{curve, disc, path, rounded, tone, words};
use crate::labels;
use crate::svg::{layer, line, polyline, px, screen};

/// More links than this are drawn fainter.
const LINKS_MAX: usize = 16;

#[derive(PartialEq)]
pub struct GroundProps {
    pub lang: Lang,
    pub cluster: Rc<ClusterInfo>,
    pub stage: Rc<Stage>,
    /// A number that changes with the stage, so that the new one is animated.
    pub revision: u32,
    /// The cracks of the stage before, while they close.
    pub closing: Rc<Vec<Crack>>,
    /// Whether the links are drawn although no message is on them.
    pub has_links: bool,
    pub groups: Vec<Group>,
    pub byzantine: Byzantine,
    pub cut_since: Option<Time>,
    pub on_ground: Callback<()>,
    pub on_cell: Option<Callback<CellClick>>,
}

pub fn ground(props: &GroundProps) -> Html {
    let stage = &props.stage;
    let (width, height) = (px(stage.size.width), px(stage.size.height));
    let links = if stage.links.len() > LINKS_MAX { "links crowd" } else { "links" };
    let closing: String = props.closing.iter().map(|crack| polyline(&crack.points)).collect();
    let drawn = html! {
        <g key={props.revision}>
            <g class="areas">{ for (0..stage.bands.len()).map(|index| band(props, index)) }</g>
            if !closing.is_empty() {
                { path("closing", closing) }
            }
            <g class="late">
                if props.has_links {
                    { path(links, routes(stage, &stage.links)) }
                }
                { for stage.cut_links.iter().map(|cut| cut_link(props, cut)) }
                { byzantine(stage, &props.byzantine) }
            </g>
            { for stage.cracks.iter().map(|it| crack(props, it)) }
        </g>
    };
    let onclick = props.on_ground.reform(|_| ());
    let floor = html! { <rect class="ground" {width} {height} {onclick} /> };
    layer(stage.size, html! { <>{ floor }<g>{ for [drawn] }</g></> })
}

fn routes(stage: &Stage, links: &[Link]) -> String {
    links.iter().map(|link| curve(stage.route(*link))).collect()
}

fn band(props: &GroundProps, index: usize) -> Html {
    let stage = &props.stage;
    let group = &props.groups[stage.bands[index].group];
    let mut shapes = vec![path("area", polyline(&stage.outline(index)) + "z")];
    if let Some(Heading { text, room }) = heading(stage, index, group, props.lang) {
        shapes.push(words("heading", Point::new(room.left, room.centre().y), "start", &text));
    }
    let label = labels::group(&props.cluster, group, props.lang);
    let class = classes!("group", tone(group));
    html! { <g {class} role="img" aria-label={label}>{ for shapes }</g> }
}

/// The crack between two bands, with an arrow for each direction in which messages still pass.
fn crack(props: &GroundProps, crack: &Crack) -> Html {
    let stage = &props.stage;
    let middle = crack.points[0].towards(crack.points[1], 0.5);
    let mut arrows = Vec::new();
    for (passes, sign) in crack.passes.into_iter().zip([1.0, -1.0]) {
        if passes && stage.has_upright_crack {
            let at = Point::new(middle.x, stage.size.height - 30.0 + 12.0 * sign);
            arrows.push(arrow(at, Point::new(sign, 0.0), 9.0));
        } else if passes {
            let at = Point::new(stage.strip.left + 24.0 + 11.0 * sign, middle.y);
            arrows.push(arrow(at, Point::new(0.0, sign), 9.0));
        }
    }
    html! {
        <g class={classes!("crack", (!arrows.is_empty()).then_some("one-way"))}>
            if let Some(since) = props.cut_since {
                <title>{ labels::cut_at(since, props.lang) }</title>
            }
            { path("gap", polyline(&crack.points)) }
            { path("zigzag", polyline(&crack.points)) }
            { for arrows }
            { target(props, None, &crack.points) }
        </g>
    }
}

/// A short crack across a link. An arrow on the link tells the direction that stays open.
fn cut_link(props: &GroundProps, cut: &CutLink) -> Html {
    let route = props.stage.route(cut.link);
    let (at, forward) = (route.at(cut.share), route.direction(cut.share));
    let corner =
        |(aside, ahead): (f64, f64)| at.along(forward.turned(), aside).along(forward, ahead);
    let corners = [(-11.0, 2.0), (-4.0, -3.0), (4.0, 3.0), (11.0, -2.0)].map(corner);
    let beyond = cut.share + 0.2;
    html! {
        <g
            class={classes!("crack", "short", cut.is_one_way.then_some("one-way"))} role="img"
            aria-label={labels::link_is_cut(&props.cluster, cut, props.lang)}
        >
            { path("cut-link", curve(route)) }
            { path("zigzag", polyline(&corners)) }
            if cut.is_one_way {
                { arrow(route.at(beyond), route.direction(beyond).turned().turned(), 8.0) }
            }
            { target(props, Some(cut.link), &corners) }
        </g>
    }
}

/// A wide invisible line over a crack, which opens its fault.
fn target(props: &GroundProps, link: Option<Link>, points: &[Point]) -> Option<Html> {
    let on_cell = props.on_cell.as_ref()?;
    let onclick = on_cell.reform(move |event| CellClick::Cut(link, screen(&event)));
    Some(html! { <path class="hit" d={polyline(points)} {onclick} /> })
}

/// An outline around each Byzantine node, which a twin next to it shares, and the links from each
/// twin to its side.
fn byzantine(stage: &Stage, byzantine: &Byzantine) -> Html {
    let mut shapes = Vec::new();
    for (node, _) in byzantine.nodes.iter().copied() {
        let twin = byzantine.twin(node).filter(|twin| stage.are_together(twin.id, twin.original));
        if twin.is_none_or(|twin| twin.id == node) {
            let [a, b] = [twin.map_or(node, |twin| twin.original), node].map(|it| stage.place(it));
            let line = Rect::new(a.x, a.y.min(b.y), 0.0, (a.y - b.y).abs());
            shapes.push(path("byzantine", rounded(line, stage.rim() + 1.0, stage.rim() + 1.0)));
        }
    }
    for twin in &byzantine.twins {
        let mut links: Vec<Link> = twin.side.iter().map(|node| (twin.id, *node)).collect();
        // A side may name a twin that does not exist yet.
        links.retain(|&(a, b)| b.index() < stage.rows.len() && !stage.is_cut(a, b));
        shapes.push(path("twin-side", routes(stage, &links)));
    }
    html! { { for shapes } }
}

fn arrow(centre: Point, direction: Point, radius: f64) -> Html {
    let point = |(ahead, aside): (f64, f64)| {
        centre.along(direction, ahead * radius).along(direction.turned(), aside * radius)
    };
    let [tail, left, tip, right] =
        [(-0.5, 0.0), (0.12, -0.38), (0.5, 0.0), (0.12, 0.38)].map(point);
    let d = line(tail, tip) + &polyline(&[left, tip, right]);
    html! { <g class="passes">{ disc("", centre, radius) }{ path("", d) }</g> }
}
