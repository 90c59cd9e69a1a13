//! Compared runs as rows on one axis of time: their names, and what an operation costs in peace.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_catalog as catalog;
use splitbrain_draw::figure::player::Row;
use splitbrain_presentation::comparison::side_row::SideRow;
use splitbrain_presentation::comparison::side_row::price::{Prices, in_peace, measure};
use splitbrain_presentation::events::lanes::verdict::JudgedLanes;
use splitbrain_presentation::player::Player;
use splitbrain_presentation::topics::replication_scheme::ReplicationScheme;
use splitbrain_scenario::scenario::Scenario;

use crate::words::SideTitle;

/// A run that measures prices ends long before that, unless a script never does.
const TURNS_MAX: u32 = 10;
const EVENTS_AT_ONCE: u32 = 2_000;

/// Plays a scenario that [`in_peace`] has made.
pub fn prices(peace: &Scenario) -> Option<Prices> {
    let mut player = catalog::play(peace).ok()?;
    let is_over = (0..TURNS_MAX).any(|_| player.advance(EVENTS_AT_ONCE).finished);
    is_over.then(|| measure(&*player))?
}

/// Whether their manners tell the sides apart. Two with the same manner differ by their rules.
pub fn are_distinct(manners: &[Option<ReplicationScheme>]) -> bool {
    manners.iter().all(|one| manners.iter().filter(|other| *other == one).count() == 1)
}

/// The name of a row, and below it what tells it from the others.
pub fn row_name(manner: Option<ReplicationScheme>, title: &SideTitle, lang: Lang) -> (&str, &str) {
    match manner {
        Some(manner) => (manner.name.get(lang), manner.order.get(lang)),
        None => (&title.first, &title.more),
    }
}

/// The row of a finished run; `None` if it has no operations.
pub(crate) fn row(player: &dyn Player, side: &Scenario) -> Option<Row> {
    let first = player.clients().lanes().operations.first()?;
    let lanes = SideRow::new(player, prices(&in_peace(side, first.client)));
    let judged = JudgedLanes::new(player.clients().lanes(), player.clients().kind());
    Some(Row { lanes: Rc::new(lanes), judged: Rc::new(judged) })
}

#[cfg(test)]
mod tests {
    use splitbrain_base::lang::StaticText;

    use super::*;
    use crate::words::side_title;

    #[test]
    fn a_row_has_its_whole_name_however_that_is_worded() {
        let sides = ["paxos", "raft"].map(|id| catalog::built_in(id).unwrap().to_scenario());
        let mut cluster = catalog::play(&sides[0]).unwrap().cluster().clone();
        cluster.protocol = StaticText::same("Paxos · Synod");
        let all = [(&sides[0], &cluster), (&sides[1], &cluster)];
        let title = side_title(all[0], &all, Lang::En);
        assert_eq!(row_name(None, &title, Lang::En), ("Paxos · Synod", ""));
    }
}
