//! The methods of a story's player that come with the chunks that call them.

use splitbrain_base::chunk;
use splitbrain_base::chunk::File;
use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_presentation::playback::deferred::{Analysis, Deferred, Inspection};

use crate::figure::AROUND_FILE;

chunk! {
    static AROUND: Inspection<DynProtocol> = "around" beside(AROUND_FILE, "2") of Inspection::ALL;
    static VIEWING: (Inspection<DynProtocol>, Analysis<DynProtocol>) =
        "viewing" of (Inspection::ALL, Analysis::ALL);
}

/// The file of what a reader needs after the first picture.
pub static VIEWING_FILE: &File = VIEWING.file;

pub const DEFERRED: Deferred<DynProtocol> = Deferred {
    inspection: || AROUND.get().or_else(|| VIEWING.get().map(|(inspection, _)| inspection)),
    analysis: || VIEWING.get().map(|(_, analysis)| analysis),
};
