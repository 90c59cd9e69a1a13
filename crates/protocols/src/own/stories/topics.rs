//! The topics that are taught with scripts. The gallery lists each like a protocol. A topic is
//! declared in the `topic.toml` beside its stories.

use splitbrain_base::lang::StaticText;

#[derive(Clone, Copy, Debug)]
pub struct ScriptTopic {
    /// The id of its first story, whose script is its sandbox. Its other stories follow in the
    /// gallery.
    pub id: &'static str,
    pub name: StaticText,
    pub summary: StaticText,
}

pub const TOPICS: &[ScriptTopic] = super::files::TOPICS;
