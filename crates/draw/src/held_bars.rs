//! The bars of what nodes hold, on the axis of time.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_layout::diagram::bars::{Bar, BarKind, BarLabel};
use splitbrain_layout::diagram::role_forms::role_forms;
use splitbrain_presentation::cluster::roles::RoleStyle;
use splitbrain_presentation::events::diagram::holdings::{Held, holdings};
use splitbrain_presentation::player::{Hue, Moment, Player};

use crate::spacetime::held_layer::HeldLayer;
use crate::spacetime::laid_out::Source;

pub fn layer(player: &dyn Player, lang: Lang) -> HeldLayer {
    let mut holdings = holdings(player, lang);
    // These bars lack some colours of a ring's nodes, and would give one node two.
    if !holdings.is_empty() && player.ring().picture(None, Moment::default()).is_some() {
        holdings.iter_mut().for_each(|held| held.hue = Hue::Ink);
    }
    HeldLayer { bars, holdings: Rc::new(holdings) }
}

fn bars(holdings: &[Held], Source { axes, cluster, lang, .. }: &Source) -> Vec<Bar> {
    let bar = |(index, held): (usize, &Held)| {
        let mut forms = vec![held.parts.join(" · ")];
        if let [first, _, ..] = &held.parts[..] {
            forms.push(first.clone());
        }
        let (term, colour) = colours(held.hue);
        let kind = match held.role {
            Some(role) => {
                let before = holdings[..index].iter().rfind(|it| it.node == held.node);
                let names = role_forms(role, &cluster.nodes[held.node.index()].name, *lang);
                if held.parts.is_empty() {
                    forms = names;
                } else if before.is_none_or(|it| it.role != held.role) {
                    forms.splice(0..1, [format!("{} · {}", names[0], forms[0]), names[0].clone()]);
                }
                match role.style {
                    RoleStyle::Leader => BarKind::Leader { term },
                    _ => BarKind::Candidate { term },
                }
            }
            None => BarKind::Held { colour, is_belief: false },
        };
        let along = (axes.along(held.from), held.to.map_or(f64::MAX, |to| axes.along(to)));
        Bar { node: held.node, kind, along, labels: vec![BarLabel { from: f64::MIN, forms }] }
    };
    holdings.iter().enumerate().map(bar).collect()
}

/// The class of a role's bar in a hue, and the number of a value's bar.
fn colours(hue: Hue) -> (&'static str, usize) {
    match hue {
        Hue::Blue => ("term-1", 5),
        Hue::Orange => ("term-2", 2),
        Hue::Pink => ("term-3", 4),
        Hue::Sky => ("term-4", 1),
        Hue::Green => ("term-5", 3),
        Hue::Red | Hue::Ink => ("term-0", 0),
    }
}
