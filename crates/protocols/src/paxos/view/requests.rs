//! What clients ask for: values.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::request_form::{Entry, RequestField, RequestForm};

pub fn forms() -> Vec<RequestForm> {
    let value = RequestField {
        name: StaticText::new("Value asked for", "请求的值"),
        entry: Entry::Word,
    };
    vec![RequestForm {
        sentence: StaticText::new("for {0}", "提出 {0}"),
        verb: StaticText::default(),
        text: "{0}",
        fields: vec![value],
        hint: StaticText::new(
            "Values that differ compete, and one of them is chosen.",
            "不同的值会互相竞争，只有一个被选定。",
        ),
        offers: vec!["blue", "green", "red", "gold", "white"],
    }]
}
