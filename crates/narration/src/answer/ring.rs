//! The part of a lead that is about a hash ring's keys. It quotes the ring's reports.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::text::words::{as_clause, sentence};
use splitbrain_presentation::topics::ring_report::Subject;

use crate::answer::facts::Fact;

/// The sentence on the latest move of keys, without its full stop.
pub(super) fn last_move(facts: &[Fact]) -> Option<LocalizedText> {
    facts.iter().rfind(|fact| fact.report == Some(Subject::Move)).map(|fact| fact.text.clone())
}

/// Returns the sentences on the keys that move and on what clients have in the end, without full
/// stops, and a whole sentence on what they lacked at first. Of keys that `stay_unavailable`, the
/// run's ending tells.
pub(super) fn keys(facts: &[Fact], stay_unavailable: bool) -> (Vec<LocalizedText>, LocalizedText) {
    let mut sentences = vec![last_move(facts).unwrap_or(localized!("no key moves", "没有键迁移"))];
    let is_of_clients =
        |fact: &&Fact| matches!(fact.report, Some(Subject::Service | Subject::Recovery));
    let mut reports = Vec::from_iter(facts.iter().filter(is_of_clients));

    // Where nothing has moved, a recovery would only say so again.
    let last = reports.pop();
    reports.retain(|report| report.report == Some(Subject::Service));
    if let Some(last) = last
        && !stay_unavailable
        && (last_move(facts).is_some() || last.report == Some(Subject::Service))
    {
        sentences.push(last.text.clone());
        sentences.extend(last.details.iter().cloned());
    }

    // Of one event's reports, the last is about writes, and the others may still hold.
    let first = reports.iter().rfind(|report| report.at == reports[0].at);
    let at_first = first
        .map(|first| sentence(&localized!("at first, {}", "起初，{}", as_clause(&first.text))));
    (sentences, at_first.unwrap_or_default())
}
