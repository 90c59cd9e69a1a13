//! What clients ask for: values.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::request_form::{Entry, RequestField, RequestForm, Requester};

pub fn forms() -> Vec<RequestForm> {
    let value = RequestField {
        name: StaticText::new("Value to propose", "要提议的值"),
        entry: Entry::Word,
    };
    vec![RequestForm {
        requester: Requester::Client,
        sentence: StaticText::new("propose {0}", "提议 {0}"),
        verb: StaticText::default(),
        text: "{0}",
        fields: vec![value],
        hint: StaticText::new(
            "Different values compete, and only one is chosen.",
            "不同的值互相竞争，只有一个会被选定。",
        ),
        offers: vec!["blue", "green", "red", "gold", "white"],
    }]
}
