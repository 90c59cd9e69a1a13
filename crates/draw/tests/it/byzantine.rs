//! Twins and lies in the cluster picture and in the space-time diagram.

use splitbrain_catalog::PROTOCOLS;
use splitbrain_draw::figure::FigureKind;
use splitbrain_layout::Size;
use splitbrain_layout::axes::{Axes, View};
use splitbrain_layout::diagram::byzantine::lane;
use splitbrain_layout::diagram::lanes::LanePlan;
use splitbrain_presentation::events::diagram::overview::Overview;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs::{finished, open};
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_testkit::svg::elements;

use crate::figure::figure;

const S1: NodeId = NodeId(2);
const TWIN: NodeId = NodeId(5);

#[test]
fn a_twins_lane_forks_from_the_lane_before_it() {
    let player = finished(&open("raft?until=200&f=100y2-1-3"));
    let overview = Overview::new(&*player, false);
    let plan = LanePlan::new(player.cluster(), &overview, &[]);
    assert_eq!(plan.order, [0, 1, 2, 5, 3, 4].map(NodeId));
    let until = |ms| Axes {
        view: View::between(Time::ZERO, Time::from_ms(ms)),
        ..plan.axes(player.cluster(), Size::new(800.0, 300.0), false, 0.0)
    };
    let axes = until(200);
    let [stem, start, _] = lane(&axes, &overview.byzantine, TWIN)[..] else { panic!("no fork") };
    assert_eq!(stem.y, axes.across(S1.index()));
    assert_eq!(start, axes.point(Time::from_ms(100), TWIN.index()));
    assert_eq!(lane(&until(90), &overview.byzantine, TWIN), []);
}

mod thorough {
    use super::*;

    #[test]
    fn every_protocol_is_drawn_before_and_after_a_twin() {
        let large = ["paxos?n=30", "swim?n=40"].map(open);
        for plain in PROTOCOLS.iter().map(|info| (info.plain)()).chain(large) {
            let fault = Fault::Twin { node: NodeId(1), side: vec![NodeId(0)] };
            let faults = vec![TimedFault { at: Time::from_ms(20), fault }];
            let player = finished(&Scenario { faults, until: Time::from_ms(60), ..plain });
            for (of, ms) in FigureKind::ALL.into_iter().flat_map(|of| [(of, 10), (of, 60)]) {
                let Some(svg) = figure(&*player, of, Time::from_ms(ms), "twin").svg() else {
                    continue;
                };
                elements(&svg);
                assert!(!svg.contains("NaN"), "{} {}", player.cluster().protocol.en, of.name());
            }
        }
    }
}
