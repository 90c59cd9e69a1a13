//! What the narration tells of a script.

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::note_text::NoteText;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::RemarkKind::{Answer, Outcome, Step};
use splitbrain_presentation::remark::{Remark, Remarked, plain_answer, quoted};
use splitbrain_script::display::listed;
use splitbrain_script::value::Value;

use crate::own::history::observer::FIRST_READ;
use crate::own::values::{MESSAGE_BYTES_MAX, said};
use crate::own::view::shown;
use crate::own::{Note, OwnProtocol};
use crate::view::translated;

pub fn note(script: &OwnProtocol, note: &Note) -> NoteText {
    let value = match note {
        Note::Said(value) => value,
        Note::Ignores => return translated!(note, "忽略该消息"),
        // A script that stops is told as a violation.
        Note::Stops(error) => return translated!(note, "脚本在此停止：{}", error.zh),
    };

    let text = listed(std::slice::from_ref(said(value)), MESSAGE_BYTES_MAX);
    let text = script.program.translated(text);
    let label = match shown::mark(script, note) {
        Some(Err(why)) => localized!("{} ({})", "{}（{}）", text, why),
        _ => text,
    };

    let is_lesson = script.program.script.appearance.table.is_some();
    if is_lesson {
        return NoteText::new(label).told(Outcome);
    }
    let said = LocalizedText::new(quoted(&label.en), quoted(&label.zh));
    NoteText::new(label).told_as(Step, localized!("logs {}", "记录 {}", said))
}

pub fn remark(script: &OwnProtocol, on: Remarked<OwnProtocol>, naming: Naming) -> Option<Remark> {
    Some(match on {
        Remarked::Finding(finding) if finding.to_string() == FIRST_READ.en => return None,
        Remarked::Finding(finding) => Outcome.says(script.finding(finding, naming)),
        Remarked::Response(response) if script.refusal(response).is_some() => {
            let reason = script.program.translated(script.refusal(response)?.to_string());
            Outcome.says(localized!("refuses the request: {}", "拒绝请求：{}", reason))
        }
        // It only ends the request.
        Remarked::Response(Value::Bool(true)) if script.has_named_requests() => return None,
        // The steps of a transaction are for the history.
        Remarked::Response(_) if script.has_transactions() => return None,
        Remarked::Response(Value::Bool(false)) if script.has_named_requests() => {
            Answer.says(localized!("reports that its request has failed", "报告请求失败"))
        }
        Remarked::Response(response) => plain_answer(&response.to_string()),
    })
}
