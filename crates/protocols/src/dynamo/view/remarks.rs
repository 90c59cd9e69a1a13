//! What the narration tells of Dynamo.

use splitbrain_presentation::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::RemarkKind::{Answer, Outcome, Timeout};
use splitbrain_presentation::remark::{Remark, Remarked};

use crate::dynamo::view::text::contents;
use crate::dynamo::{Data, Dynamo, Note};

pub fn remark(dynamo: &Dynamo, on: Remarked<Dynamo>, naming: Naming) -> Option<Remark> {
    let Remarked::Note(note) = on else { return None };

    Some(match note {
        // Reads and writes of registers are told as operations.
        Note::Finds(Data::Register(..)) | Note::HasWritten(Data::Register(..)) => return None,
        Note::Finds(cart) => {
            Answer.says(localized!("reads the cart {}", "读到购物车 {}", contents(*cart)))
        }
        Note::HasWritten(cart) => {
            Answer.says(localized!("saves the cart {}", "保存购物车 {}", contents(*cart)))
        }
        Note::AsksSpare { .. } => Timeout.says(dynamo.note(note, naming)),
        Note::KeepsFor(home, _) => {
            Outcome.says(localized!("stores a hinted write for {home}", "替 {home} 暂存一次写入"))
        }
        Note::HasHandedOff(_) | Note::Repairs(_) | Note::Merges(_) => {
            Outcome.says(dynamo.note(note, naming))
        }
        Note::Keeps(_) => return None,
    })
}
