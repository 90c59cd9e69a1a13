//! What the narration tells of a script.

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::localized;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::remark::RemarkKind::{Answer, Outcome, Step};
use splitbrain_presentation::remark::{Remark, Remarked, plain_answer, quoted};
use splitbrain_script::value::Value;

use crate::own::history::observer::FIRST_READ;
use crate::own::{Note, OwnProtocol};

pub fn remark(script: &OwnProtocol, on: Remarked<OwnProtocol>, naming: Naming) -> Option<Remark> {
    let is_lesson = script.program.script.appearance.table.is_some();
    Some(match on {
        Remarked::Note(note @ Note::Said(_)) if is_lesson => {
            Outcome.says(script.note(note, naming))
        }
        Remarked::Note(note @ Note::Said(_)) => {
            let note = script.note(note, naming);
            let said = LocalizedText::new(quoted(&note.en), quoted(&note.zh));
            Step.says(localized!("logs {}", "记录 {}", said))
        }
        // A script that stops is told as a violation.
        Remarked::Note(Note::Ignores | Note::Stops(_)) => return None,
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
