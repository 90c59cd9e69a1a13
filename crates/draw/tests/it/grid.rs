//! The grid of a large cluster: its beliefs against the nodes' own states, the paths of a rumor
//! against the messages, pinned lanes, and saved figures.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_catalog as catalog;
use splitbrain_draw::figure::{Figure, FigureKind, THEMES, WIDTH};
use splitbrain_presentation::cluster::grid::network::Network;
use splitbrain_presentation::cluster::grid::rumor::{
    Direction, Focus, Hearing, Spread, default_focus,
};
use splitbrain_presentation::cluster::grid::{Face, GridChoice, GridView};
use splitbrain_presentation::cluster::membership::Health;
use splitbrain_presentation::events::diagram::content::{Content, Revealed};
use splitbrain_presentation::events::diagram::overview::Overview;
use splitbrain_presentation::player::{MessageEnd, MessageView, Moment, Player};
use splitbrain_scenario_testkit::runs::{finished, open};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_testkit::svg::elements;

const NODES: u16 = 30;
const ONE_CRASH: &str = "swim?n=30&lifeguard=off&q=none&until=16000&f=1000c0";
/// N1 comes back, and N6 crashes after it has heard of N1.
const TWO_CRASHES: &str = "swim?n=30&lifeguard=off&q=none&until=20000&f=1000c0.7000c5.14000r0";

fn moment(player: &dyn Player, ms: u64) -> Moment {
    let time = Time::from_ms(ms);
    Moment { applied: player.events_until(time), time }
}

fn view(player: &dyn Player, at: Moment, node: u16, direction: Direction) -> GridView {
    let picture = player.picture(at);
    let network = Rc::new(Network::new(player, &picture, at));
    let spread = Spread::new(player, Focus { node: NodeId(node), direction }).map(Rc::new);
    GridView::new(player, at, (Rc::new(picture), network), spread, None)
}

fn messages(player: &dyn Player) -> Vec<MessageView> {
    (0..).map_while(|id| player.message(id)).collect()
}

fn figure(player: &dyn Player, of: FigureKind, ms: u64, grid: GridChoice, lang: Lang) -> String {
    let (at, from, shown) = (moment(player, ms), Time::ZERO, Default::default());
    let (theme, title, payload) = (THEMES[usize::from(lang == Lang::Zh)], "", "");
    let figure = Figure {
        axis: None,
        lookup: None,
        notes: &[],
        scenes: &[],
        read_timeline: None,
        hidden: Default::default(),
        is_compared: false,
        of,
        player,
        at,
        from,
        shown,
        grid,
        width: WIDTH,
        lang,
        theme,
        title,
        footnotes: &[],
        payload,
    };
    let svg = figure.svg().expect("a picture");
    elements(&svg);
    assert!(["var(", "color-mix", "class=", "NaN", "inf"].iter().all(|it| !svg.contains(it)));
    svg
}

/// A node's caption is written from its state, and the grid from the record of changes.
#[test]
fn the_cells_of_a_node_agree_with_its_caption() {
    let player = finished(&open(TWO_CRASHES));
    let mut captions = 0;
    for at in (0..=20).map(|second| moment(&*player, second * 1_000)) {
        for node in 0..NODES {
            let own = view(&*player, at, node, Direction::By);
            let caption = own.picture.nodes[usize::from(node)].shown.summary(Lang::En);
            let text = caption.as_deref().unwrap_or_default();
            for (face, number) in own.faces.iter().zip(1..) {
                let Face::Belief(belief) = face else { continue };
                for (health, word) in [(Health::Dead, "dead"), (Health::Suspect, "suspect")] {
                    let is_told = text.contains(&format!("N{number} {word}"));
                    assert_eq!(is_told, belief.health == health, "{node} {at:?}: {text}");
                }
            }
            captions += usize::from(caption.is_some());
        }
    }
    assert!(captions > 300, "{captions}");
}

#[test]
fn both_directions_and_the_curve_tell_the_same() {
    let player = finished(&open(TWO_CRASHES));
    assert_eq!(default_focus(&*player), NodeId(0));
    for at in [3_500, 6_000, 9_000, 15_000].map(|ms| moment(&*player, ms)) {
        let about = view(&*player, at, 0, Direction::About);
        for node in 1..NODES {
            let own = view(&*player, at, node, Direction::By);
            assert_eq!(about.faces[usize::from(node)], own.faces[0]);
        }
        assert_eq!(about.faces[5] == Face::Unknown, at.time >= Time::from_ms(7_000));
        let last = about.spread.as_ref().and_then(|spread| spread.until(at.applied).last());
        let counts = [Health::Suspect, Health::Dead].map(|health| about.count(health) as u32);
        assert_eq!(last.map_or([0, 0], |step| [step.suspect, step.dead]), counts);
    }
}

#[test]
fn a_path_follows_messages_in_order_from_the_node_that_concluded() {
    let player = finished(&open(ONE_CRASH));
    let (messages, mut longest) = (messages(&*player), 0);
    for node in (1..NODES).map(NodeId) {
        let hearing = Hearing::latest(&*player, node, Some(NodeId(0)), player.event_count());
        let Hearing { belief, path, time, .. } = hearing.expect("news of the crash");
        assert_eq!((belief.health, path.last()), (Health::Dead, Some(&node)));
        let changes = player.belief_changes().expect("beliefs");
        let learned = |node: NodeId| {
            let change = changes.iter().find(|it| it.observer == node && it.after == belief);
            change.expect("a node that knows").event
        };
        assert_eq!(player.event_messages(learned(path[0])).0, None, "a timer began it");
        assert_eq!(player.outline(learned(node)).map(|event| event.time), Some(time));
        for &[from, to] in path.array_windows() {
            let heard = learned(to);
            let carries = |it: &MessageView| {
                (it.name.from, it.name.to) == (from, to)
                    && it.sent_by >= learned(from)
                    && matches!(it.end, MessageEnd::Delivered { event, .. } if event == heard)
            };
            assert!(messages.iter().any(carries), "{path:?}");
        }
        longest = longest.max(path.len());
    }
    assert!(longest >= 4, "{longest}");
}

#[test]
fn an_edited_run_has_the_beliefs_of_a_fresh_one() {
    let mut previous = finished(&open(ONE_CRASH));
    let mut edited = catalog::open(&open(TWO_CRASHES)).expect("a run");
    catalog::continue_run(&mut *edited, &mut *previous);
    assert!(edited.event_count() > 0);
    while !edited.advance(1_000).finished {}
    assert_eq!(edited.belief_changes(), finished(&open(TWO_CRASHES)).belief_changes());
}

#[test]
fn only_the_messages_of_the_node_in_focus_are_drawn() {
    let player = finished(&open(ONE_CRASH));
    let own = |it: &&MessageView| it.name.from == NodeId(3) || it.name.to == NodeId(3);
    for message in messages(&*player).iter().filter(own) {
        let at = Moment { applied: message.sent_by + 1, time: message.sent_at };
        let drawn = view(&*player, at, 3, Direction::About).messages;
        assert!(drawn.iter().all(|it| it.from == NodeId(3) || it.to == NodeId(3)));
        assert!(drawn.iter().any(|it| it.message == message.id && !it.delivered && !it.lost));
    }
}

#[test]
fn cut_links_are_groups_where_they_divide_the_cluster() {
    let player = finished(&open("paxos?p=2&n=28&until=50&f=1x0-1-2.1b4-5"));
    let network = view(&*player, moment(&*player, 2), 0, Direction::About).network;
    assert_eq!(network.groups.iter().map(|it| it.nodes.len()).collect::<Vec<_>>(), [3, 27]);
    assert_eq!(network.cut_links, [(NodeId(4), NodeId(5))]);
}

#[test]
fn pinned_lanes_have_all_messages_of_their_nodes_and_no_others() {
    let player = finished(&open(ONE_CRASH));
    let (overview, pinned) = (Overview::new(&*player, false), vec![NodeId(7), NodeId(2)]);
    let revealed = Revealed { parts: overview.hideable, pinned, ..Revealed::default() };
    let whole = (Time::ZERO, Time::from_ms(16_000));
    let content = Content::new(&*player, &overview, &revealed, whole, 2_000);
    let is_pinned = |node| revealed.pinned.contains(&node);
    let mut expected = messages(&*player);
    expected.retain(|it| is_pinned(it.name.from) || is_pinned(it.name.to));
    assert_eq!(content.window.messages, expected);
    assert!(content.window.marks.iter().all(|mark| is_pinned(mark.node)));
    assert_eq!(content.hidden_nodes.len(), 28);
}

#[test]
fn a_saved_figure_shows_the_grid_and_the_curve() {
    let player = finished(&open(ONE_CRASH));
    let saved = |of, grid, lang| figure(&*player, of, 16_000, grid, lang);
    let grid = saved(FigureKind::Cluster, GridChoice::default(), Lang::En);
    for words in ["What others believe about N1", ">0 alive<", ">29 dead<", ">1 crashed<"] {
        assert!(grid.contains(words), "{words}");
    }
    let (node, direction) = (Some(NodeId(1)), Direction::By);
    let own =
        saved(FigureKind::Cluster, GridChoice { node, direction, ..Default::default() }, Lang::Zh);
    assert!(own.contains("N2 眼中的其他节点") && own.contains(">28 存活<"));
    let curve = saved(FigureKind::Spacetime, GridChoice::default(), Lang::En);
    assert!(curve.contains("Nodes that believe N1 is suspect or dead") && !curve.contains(">N2<"));
    let pinned = GridChoice { pinned: vec![NodeId(1)], ..GridChoice::default() };
    let lanes = saved(FigureKind::Spacetime, pinned, Lang::En);
    assert!(lanes.contains(">N2<") && lanes.contains(">rest<") && !lanes.contains(">N3<"));
}

#[test]
fn a_protocol_without_beliefs_shows_roles_and_keeps_its_graph() {
    let player = finished(&open("paxos?p=2&n=28&until=200"));
    let saved = |grid| figure(&*player, FigureKind::Cluster, 200, grid, Lang::En);
    let grid = saved(GridChoice::default());
    assert!(grid.contains(">A28<") && grid.contains(">0 crashed<") && !grid.contains("alive"));
    let graph = saved(GridChoice { shows_graph: true, ..GridChoice::default() });
    assert!(graph.contains("Proposer") && !graph.contains(">0 crashed<"));
}
