//! The bits of a stripe, as the cells beside each disk. A click or a key flips one.

mod controls;
mod labels;
mod shapes;

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_layout::Size;
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::topics::stripe::{Bit, BitColumn, Shard, Stripe};
use splitbrain_sim::protocol::NodeId;
use splitbrain_stage::Stage;
use splitbrain_stage::plan::{CellLines, CellsRoom};
use splitbrain_stage::state::State;
use yew::functional::Hook;
use yew::prelude::*;

use crate::cluster::cells::{CellClick, Cells};
use crate::memo::memo_with_hooks;
use crate::stripe::controls::{BitsProps, use_bits};

/// The least size of a bit, and the same for a finger, as WCAG requires.
const BIT: Size = Size::new(15.5, 19.0);
const BIT_FOR_TOUCH: Size = Size::new(24.0, 24.0);

/// The function that returns the secrets which are consistent with the shares on some disks.
pub type PossibleSecrets<'a> = dyn Fn(&[NodeId]) -> Vec<u8> + 'a;

/// A stripe at one moment.
#[derive(Clone)]
pub struct BitCells {
    stripe: Rc<Stripe>,
    /// The name of each node.
    names: Vec<String>,
    lang: Lang,
    selected: Selected,
    live: Option<Rc<Live>>,
}

/// What the bits need in order to react in a page.
pub struct Live {
    /// The prefix of the bits' ids, unique in the page.
    pub id: String,
    /// Whether screen readers announce changes. They would lag behind while the run plays.
    pub is_announced: bool,
    pub is_editable: bool,
    /// Whether the tool that corrupts is picked, so that all bits show.
    pub is_picking: bool,
    /// The selected disk, whose bits show.
    pub selected: Option<NodeId>,
    pub is_for_touch: bool,
    pub possible_secrets: Box<PossibleSecrets<'static>>,
}

/// The disks whose shares are selected, and the secrets that are consistent with them.
#[derive(Clone)]
struct Selected {
    disks: Vec<NodeId>,
    secrets: Vec<u8>,
}

impl Selected {
    fn new(stripe: &Stripe, picked: &[NodeId], possible: &PossibleSecrets) -> Selected {
        let disks = stripe.shards.iter().map(|shard| shard.node);
        let disks: Vec<NodeId> = disks.filter(|disk| picked.contains(disk)).collect();
        Selected { secrets: if stripe.has_shares { possible(&disks) } else { Vec::new() }, disks }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct BitIndex {
    row: usize,
    column: usize,
}

/// The cells of a saved figure; `None` if the protocol stores no stripe.
pub fn at(player: &dyn Player, at: Moment, lang: Lang) -> Option<Rc<dyn Cells>> {
    Some(Rc::new(BitCells::new(player, at, lang, None)?))
}

impl BitCells {
    /// The stripe with its first share selected.
    pub fn new(
        player: &dyn Player,
        at: Moment,
        lang: Lang,
        live: Option<Live>,
    ) -> Option<BitCells> {
        let stripe = Rc::new(player.disks().stripe(at)?);
        let first = [stripe.shards.first()?.node];
        let selected =
            Selected::new(&stripe, &first, &|disks| player.disks().possible_secrets(disks, at));
        let names = player.cluster().nodes.iter().map(|node| node.name.clone()).collect();
        Some(BitCells { stripe, names, lang, selected, live: live.map(Rc::new) })
    }

    fn name(&self, node: NodeId) -> &str {
        &self.names[node.index()]
    }

    fn bit(&self, at: BitIndex) -> Option<(&Shard, &BitColumn, Bit)> {
        let shard = self.stripe.shards.get(at.row)?;
        Some((shard, self.stripe.columns.get(at.column)?, *shard.bits.get(at.column)?))
    }

    /// Whether a disk's bits show although no pointer is on them. Its value matters more.
    fn shows_bits(&self, shard: &Shard) -> bool {
        let is_picked = |live: &Rc<Live>| live.is_picking || live.selected == Some(shard.node);
        shard.bits.iter().any(|bit| bit.is_flipped) || self.live.as_ref().is_some_and(is_picked)
    }

    /// The number and size of the cells beside each disk: one for each stored bit, and in secret
    /// sharing one more for the checkbox that selects the disk's share.
    fn lines(&self) -> CellLines {
        let is_for_touch = self.live.as_ref().is_some_and(|live| live.is_for_touch);
        let cells = self.stripe.columns.len() + usize::from(self.stripe.has_shares);
        CellLines { cells, cell: if is_for_touch { BIT_FOR_TOUCH } else { BIT } }
    }
}

impl Cells for BitCells {
    fn room(&self) -> CellsRoom {
        CellsRoom {
            nodes: self.stripe.shards.iter().map(|shard| shard.node).collect(),
            width: BIT_FOR_TOUCH.width * self.lines().cells as f64,
            totals_height: shapes::totals_height(&self.stripe),
            has_heads: false,
            lines: self.lines(),
        }
    }

    fn draw(&self, stage: &Stage, _: &State, on_click: Option<&Callback<CellClick>>) -> Html {
        let Some(live) = self.live.clone() else { return shapes::draw(self, stage, None) };
        let on_click = if live.is_editable { on_click.cloned() } else { None };
        let props = BitsProps { cells: self.clone(), live, stage: stage.clone(), on_click };
        memo_with_hooks("bits".into(), |props, ctx| use_bits(props).run(ctx), props)
    }

    fn describe(&self, node: NodeId) -> Vec<String> {
        let shard = self.stripe.shards.iter().find(|shard| shard.node == node);
        Vec::from_iter(shard.map(|shard| labels::reading(shard, self.lang)))
    }

    fn details(&self) -> Vec<String> {
        let (stripe, lang) = (&self.stripe, self.lang);
        let mut paragraphs = vec![labels::summary(stripe, lang)];
        for (nth, code) in stripe.costs.iter().enumerate() {
            paragraphs.push(labels::cost(
                if nth == 0 { &stripe.title } else { &code.name },
                code,
                lang,
            ));
        }
        paragraphs
    }
}
