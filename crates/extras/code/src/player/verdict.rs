//! The verdict of a test as a property, and its evidence as events.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_maelstrom::{Trace, Verdict as Outcome, ViolationKind};
use splitbrain_presentation::player::{Moment, PropertyText, PropertyView, Verdict, ViolationView};
use splitbrain_presentation::verdict::checks::Check;
use splitbrain_sim::protocol::Property;
use splitbrain_sim::time::Time;

use crate::player::text::printable;
use crate::words::{violation_title, workload_property};

const PROTOCOL: StaticText = StaticText::new(
    "Maelstrom's protocol — nodes keep running and send well-formed messages",
    "Maelstrom 协议 — 节点持续运行，且消息格式正确",
);
const RAFT: StaticText = StaticText::new(
    "Raft's invariants — terms, votes, leaders and committed entries are consistent",
    "Raft 不变式 — 任期、投票、领导者和已提交的条目保持一致",
);
const AVAILABILITY: StaticText =
    StaticText::new("Availability — enough requests succeed", "可用性 — 成功的请求足够多");
/// The report has one violation, which need not be the earliest.
const CHECKED_AS_A_WHOLE: StaticText =
    StaticText::new("the history is checked as a whole", "历史是作为整体检查的");

/// Returns the one property that the verdict is about. A node that panics has not lost a write, so
/// it violates another property than the workload's.
pub fn property(trace: &Trace) -> PropertyText {
    use ViolationKind as Kind;
    let kind = match &trace.report.verdict {
        Outcome::Violated(violation) => Some(violation.kind),
        Outcome::Holds | Outcome::Undecided(_) => None,
    };
    let text = match kind {
        Some(
            Kind::NodeExited
            | Kind::MalformedMessage
            | Kind::UnknownDestination
            | Kind::NotInitialized
            | Kind::MalformedResponse,
        ) => PROTOCOL,
        Some(Kind::NeverSucceeded | Kind::Unavailable | Kind::Unresponsive) => AVAILABILITY,
        Some(kind) if kind.is_of_state() => RAFT,
        _ => workload_property(trace.options.workload),
    };
    PropertyText::new(Property::safety(text.name(Lang::En)), text)
}

pub fn violation(trace: &Trace, lang: Lang) -> Option<ViolationView> {
    let Outcome::Violated(violation) = &trace.report.verdict else { return None };
    let event = trace.violation_event?;
    let evidence = (0..trace.evidence.len()).map(|index| trace.evidence_events(index));
    let evidence = evidence.flat_map(|(request, response)| [request, response]).flatten();
    let mut culprits: Vec<u32> = evidence.chain([event]).collect();
    culprits.sort_unstable();
    culprits.dedup();
    let (title, summary) = (violation_title(violation.kind).zh, printable(&violation.summary));
    let text = if lang == Lang::Zh { format!("{title}：{summary}") } else { summary };
    let at = Time(trace.events[event as usize].time_us);
    Some(ViolationView { property: 0, at, event, text, culprits })
}

pub fn view(trace: &Trace, at: Moment, lang: Lang) -> PropertyView {
    let violation = violation(trace, lang);
    let (verdict, text) = match (&trace.report.verdict, &violation) {
        (Outcome::Undecided(reason), _) => (Verdict::Impossible, printable(reason)),
        (_, Some(found)) if found.event < at.applied => (Verdict::Violated, found.text.clone()),
        _ => (Verdict::Holds, String::new()),
    };
    let name = property(trace).text;
    PropertyView { index: 0, name, verdict, text, blocked: Vec::new(), violation }
}

pub fn check(view: &PropertyView) -> Check {
    match view.verdict {
        Verdict::Holds if view.violation.is_some() => Check::NotChecked(CHECKED_AS_A_WHOLE),
        verdict => Check::of_verdict(verdict),
    }
}
