//! The messages of the search worker: what is sent arrives, and what is damaged is refused.

use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use splitbrain_check::search_job::{
    Budget, Escape, Limits, Outcome, Reductions, SearchReport, SearchRequest, SearchTask, Share,
};
use splitbrain_explorer::settings::Counts;
use splitbrain_testkit::property::{check, text};

fn requests() -> impl Strategy<Value = SearchRequest> {
    let task = prop_oneof![
        any::<(u32, [u64; 3])>().prop_map(|(events, [states, megabytes, seconds])| {
            SearchTask::Violation { events, limits: Limits { states, megabytes, seconds } }
        }),
        (vec(any::<u32>(), 0..4), any::<u32>())
            .prop_map(|(events, futures)| SearchTask::Futures { events, futures }),
    ];
    let budget = any::<[u32; 9]>().prop_map(Budget::from_counts);
    (task, text(0..20), budget, any::<Option<usize>>())
        .prop_map(|(task, payload, budget, wanted)| SearchRequest { task, payload, budget, wanted })
}

fn outcomes() -> impl Strategy<Value = Outcome> {
    use Outcome::*;
    let plain = &[
        Working,
        Shrinking,
        Found,
        Exhausted,
        StoppedAtStates,
        StoppedAtMemory,
        StoppedAtTime,
        Counted,
    ];
    prop_oneof![4 => select(plain.to_vec()), 1 => text(0..20).prop_map(Failed)]
}

fn reports() -> impl Strategy<Value = SearchReport> {
    let counts =
        any::<([u64; 4], u32)>().prop_map(|([distinct, generated, waiting, bytes], depth)| {
            Counts { distinct, generated, depth, waiting, bytes }
        });
    let reductions = (vec(text(0..6), 0..3), any::<bool>())
        .prop_map(|(interchangeable, relevant_only)| Reductions { interchangeable, relevant_only });
    let escape = select(&[Escape::Exists, Escape::Impossible, Escape::Unknown]);
    let share = (any::<[u32; 3]>(), escape).prop_map(|([event, broken, of], escape)| Share {
        event,
        broken,
        of,
        escape,
    });
    let run = (any::<Option<usize>>(), vec(text(0..12), 0..4), option::of(text(0..20)));
    (outcomes(), counts, reductions, any::<(u64, u32)>(), run, vec(share, 0..3)).prop_map(
        |(outcome, counts, reductions, (worked_ms, timed_runs), run, shares)| {
            let (property, steps, payload) = run;
            SearchReport {
                outcome,
                counts,
                reductions,
                worked_ms,
                property,
                steps,
                payload,
                timed_runs,
                shares,
                ..SearchReport::default()
            }
        },
    )
}

#[test]
fn a_request_arrives_whole_or_not_at_all() {
    check(1_000, (requests(), any::<Index>()), |(request, cut)| {
        let text = request.text();
        assert_eq!(SearchRequest::parse(&text), Some(request));
        assert_eq!(SearchRequest::parse(&prefix(&text, cut)), None);
        assert_eq!(SearchReport::parse(&text), None);
    });
}

#[test]
fn a_report_arrives_whole_or_not_at_all() {
    check(1_000, (reports(), any::<Index>()), |(report, cut)| {
        let text = report.text();
        assert_eq!(SearchReport::parse(&text), Some(report));
        assert_eq!(SearchReport::parse(&prefix(&text, cut)), None);
        assert_eq!(SearchRequest::parse(&text), None);
    });
}

fn prefix(text: &str, cut: Index) -> String {
    text.chars().take(cut.index(text.chars().count())).collect()
}

#[test]
fn unknown_words_and_missing_or_oversized_fields_are_refused() {
    let request = r#"{"task": {"Futures": {"events": [0], "futures": 9}}, "payload": "paxos",
        "budget": "crash=1"}"#;
    assert!(SearchRequest::parse(request).is_some());
    for (old, new) in
        [("crash", "rain"), (", \"futures\": 9", ""), ("9", "4294967296"), ("0", "-1")]
    {
        assert_eq!(SearchRequest::parse(&request.replace(old, new)), None, "{new}");
    }
    assert_eq!(
        SearchReport::parse(&SearchReport::default().text().replace("Working", "Good")),
        None
    );
}
