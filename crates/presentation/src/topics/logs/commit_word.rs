//! What a protocol calls an entry of its replicated log that is final.

use splitbrain_base::lang::StaticText;

use crate::player::Player;

pub(crate) const COMMITTED: StaticText = StaticText::new("committed", "提交");
const CHOSEN: StaticText = StaticText::new("chosen", "选定");

/// The protocol's word for such an entry: “committed” or “chosen”.
pub fn commit_word(player: &dyn Player) -> StaticText {
    if player.cluster().chooses_entries { CHOSEN } else { COMMITTED }
}
