//! The colours of a script's messages. They tell kinds apart, or the words of the only kind.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::topics::logs::LogMessage;
use splitbrain_presentation::views::LogView;

use crate::own::view::shown;
use crate::own::{Message, OwnProtocol};

/// The number of colours that terms have.
const COLOURS: usize = 4;

impl OwnProtocol {
    pub(super) fn is_coloured_by_words(&self) -> bool {
        let script = &self.program.script;
        script.messages.len() == 1 && !script.appearance.shown.messages.is_empty()
    }
}

/// Colours a message by its payload. The page colours messages by their term, and a script has no
/// terms, so the number of the colour is given as one.
impl LogView for OwnProtocol {
    fn log_message(&self, message: &Message) -> LogMessage {
        let words =
            self.is_coloured_by_words().then(|| shown::message_words(self, message, Lang::En));
        let Some(words) = words.flatten() else { return LogMessage::Other };
        // The words that the script asks for have a colour each, and others share the rest.
        let asked = &self.program.words[..self.program.words.len().min(COLOURS - 1)];
        let sum: usize = words.payload.bytes().map(usize::from).sum();
        let shared = asked.len() + sum % (COLOURS - asked.len());
        let colour = asked.iter().position(|word| *word == words.payload).unwrap_or(shared);
        LogMessage::OfTerm(colour as u32 + 1)
    }
}
