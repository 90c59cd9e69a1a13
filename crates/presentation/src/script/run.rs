//! What the page, figures and exports ask about the run of a script.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_sim::time::Time;

use crate::cluster_view::ClusterView;
use crate::player::{Moment, Picture};
use crate::script::marks::Marks;
use crate::script::requests::FormsByNode;
use crate::script::view::RecordedTransaction;

/// The time of each event, with the transactions that are recorded by then.
pub type Transactions<'a> = Box<dyn Iterator<Item = (Time, Vec<RecordedTransaction>)> + 'a>;

/// Like those of a player, these methods return `None` while their code has not loaded.
pub trait ScriptRun {
    fn forms_by_node(&self) -> FormsByNode;
    /// The marks of the run so far.
    fn marks(&self) -> Option<Marks>;
    /// Returns a copy of the picture with its messages in Chinese, and translates them in its
    /// `view`. `None` if there is nothing to translate.
    fn worded_picture(
        &self,
        picture: &Picture,
        view: &mut ClusterView,
        lang: Lang,
    ) -> Option<Picture>;
    /// What the fault of an event means for the script, without a full stop.
    fn fault_remark(&self, event: u32) -> Option<LocalizedText>;
    /// What the script says of its run, which has settled by this moment.
    fn conclusion(&self, at: Moment) -> Option<LocalizedText>;
    /// What the script records with `history` in its first `count` events.
    fn transactions(&self, count: u32) -> Option<Transactions<'_>>;
}
