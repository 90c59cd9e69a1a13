//! The operations that a given model lacks. They are left out, but may have changed the data.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::prose::capitalised;
use splitbrain_presentation::localized;

use crate::history::controls::FUNCTION;
use crate::history::read::functions::is_read;
use crate::history::read::{End, Form, Operation, Place, Places};
use crate::history::view::proof::answer;

/// An operation that is left out, although it may have taken effect.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Skipped {
    pub function: String,
    pub asked: Place,
    /// Its key, if a field has one.
    key: Option<Form>,
}

impl Skipped {
    /// `None` for an operation that surely has changed nothing.
    pub fn of(operation: &Operation) -> Option<Skipped> {
        let Operation { function, asked, key, end, .. } = operation;
        let is_harmless = is_read(function) || function == "len" || matches!(end, End::Failed(_));
        (!is_harmless).then(|| Skipped {
            function: function.clone(),
            asked: *asked,
            key: key.clone(),
        })
    }

    /// Whether it may be the reason for an illegal response, if operations take effect in real time
    /// and only on their own keys.
    pub fn may_precede(&self, culprit: &Operation) -> bool {
        let is_other_key = self.key.is_some() && culprit.key.is_some() && self.key != culprit.key;
        !is_other_key && answer(culprit).is_none_or(|answered| self.asked.event <= answered.event)
    }
}

/// Why a violation is in doubt, to follow a colon.
pub(super) fn in_words(function: Option<&str>, line: u32, places: &Places) -> LocalizedText {
    let function = function.unwrap_or("FUNCTION");
    let mut rename = places.interface.set(FUNCTION, &format!("{function}=NAME"));
    rename.en = capitalised(&rename.en);
    localized!(
        "a response looks illegal, but the operation on {} was left out and may explain it. {} if \
         it is one of the model's, or {} if it changes no data.",
        "有一个响应看似不合法，但{}的操作被跳过了，它可能就是原因。如果它是模型中的某个函数，请{}；如果它不修改数据，请{}。",
        places.line(line),
        rename,
        places.interface.or_set(FUNCTION, &format!("{function}=none"))
    )
}
