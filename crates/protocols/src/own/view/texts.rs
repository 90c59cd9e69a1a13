//! The texts of a script in both languages.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_presentation::script::view;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world_view::WorldView;

use crate::own::program::{ANSWERED, NamedProgram};
use crate::own::{OwnProtocol, goals};

impl NamedProgram {
    /// A text of the script with its translation.
    pub(crate) fn translated(&self, en: String) -> LocalizedText {
        LocalizedText { zh: self.script.appearance.in_chinese(&en), en }
    }

    /// The same for one of the script's few fixed names.
    pub(super) fn fixed(&self, en: &'static str) -> StaticText {
        if en == ANSWERED && self.awaited.is_some() {
            return view::ANSWERED.text;
        }
        let known = self.chinese.iter().find(|text| text.0 == en);
        StaticText::new(en, known.map_or(en, |text| text.1))
    }

    /// A node that has a request without an answer, and a sentence that says so.
    pub(super) fn unanswered_text(
        &self,
        world: &dyn WorldView<OwnProtocol>,
    ) -> Option<(NodeId, LocalizedText)> {
        let (node, word) = goals::unanswered(self, world)?;
        let text = localized!(
            "{node} has not answered the request “{word}”",
            "{node} 尚未响应请求“{word}”"
        );
        Some((NodeId(node.id), text))
    }

    /// The parts of a text before and after its dash, translated.
    pub(crate) fn title_and_description(&self, text: &str) -> [LocalizedText; 2] {
        let zh = self.script.appearance.in_chinese(text);
        let [en, zh] = [text, &zh].map(|text| text.split_once(" — ").unwrap_or((text, "")));
        [LocalizedText::new(en.0, zh.0), LocalizedText::new(en.1, zh.1)]
    }
}
