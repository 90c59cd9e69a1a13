//! Real traces from the corpus: the same formats as in `trace_formats`, as their tools wrote them.

use splitbrain_import::trace::read::{Origin, Rule, Source};
use splitbrain_testkit::corpus::Corpus;

use crate::trace_formats::{messages, read};

fn sample(corpus: &Corpus, name: &str) -> Source {
    Source::of(name, &corpus.bytes(&format!("traces/{name}"))).expect("a trace")
}

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn json_lines_with_vector_clocks_have_their_messages() {
    let corpus = Corpus::open();
    let trace = read(&sample(&corpus, "ewd998.ndjson"));
    assert_eq!((trace.origin, trace.events.len()), (Origin::JsonLines, 13));
    // The first line has the number of nodes.
    assert_eq!((trace.left_out.lines, trace.left_out.events), (1, 0));
    let field = |event: u32, name: &str| {
        let fields = &trace.events[event as usize].fields;
        let found = fields.iter().find(|(path, _)| path == &format!("pkt.{name}"));
        found.map_or_default(|(_, value)| value.clone())
    };
    // Every packet comes from its sender, with what was sent.
    let mut packets = 0;
    for event in trace.events.iter().filter(|event| event.text.starts_with('<')) {
        let [message] = event.received.as_slice() else { continue };
        let message = trace.messages[*message as usize];
        for name in ["snd", "rcv", "msg.type", "msg.q", "msg.color"] {
            assert_eq!(field(message.from, name), field(message.to, name));
        }
        let sender = &trace.events[message.from as usize];
        assert_eq!(trace.hosts[usize::from(sender.host)], field(message.to, "snd"));
        packets += 1;
    }
    assert_eq!(packets, 6);
}

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn spans_of_jaeger_go_to_other_services_and_back() {
    let corpus = Corpus::open();
    let trace = read(&sample(&corpus, "jaeger.json"));
    assert_eq!(
        (trace.origin, trace.hosts.clone()),
        (Origin::Jaeger, vec!["service1".to_string(), "service2".to_string()])
    );
    assert_eq!(
        messages(&trace),
        [
            "service1: op3 -> service2: op1",
            "service2: op1 ends -> service1: op3 ends",
            "service1: op4 -> service2: op3",
        ]
    );
}

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn a_message_of_zipkin_reaches_its_consumer() {
    let corpus = Corpus::open();
    let trace = read(&sample(&corpus, "zipkin.json"));
    assert_eq!(trace.origin, Origin::Zipkin);
    assert_eq!(messages(&trace), ["frontend: publish -> backend: next-message"]);
}

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn a_counterexample_of_tlc_has_its_messages() {
    let corpus = Corpus::open();
    let trace = read(&sample(&corpus, "ewd998.log"));
    assert_eq!(trace.verdict, "Invariant Inv is violated");
    assert_eq!(messages(&trace), ["n3: SendMsg -> n2: RecvMsg"]);
    let facts = &trace.events[4].facts;
    assert!(facts.iter().any(|fact| fact.label == "color" && fact.value == "black"), "{facts:?}");
}

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn quoted_clocks_are_read_by_shiviz_s_own_expression() {
    let corpus = Corpus::open();
    let rule = Rule {
        expression: r#"^State [0-9]+: <(?<event>\w*) .*>\n\/\\ Host = (?<host>.*)\n\/\\ Clock = "(?<clock>.*)"\n\/\\ active = (?<active>.*)"#.to_string(),
        delimiter: "^=== (?<trace>.*) ===$".to_string(),
    };
    let trace = read(&Source { rule: Some(rule), ..sample(&corpus, "ewd998.log") });
    assert_eq!(trace.events.len(), 5);
    assert_eq!(messages(&trace), ["n3: SendMsg -> n2: RecvMsg"]);
}

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn a_log_with_clocks_inside_its_lines_needs_no_expression() {
    let corpus = Corpus::open();
    let trace = read(&sample(&corpus, "akka.log"));
    assert_eq!(trace.hosts, ["node0", "node1", "node2"]);
    assert_eq!(
        messages(&trace),
        [
            "node0: Sending SLDeliver(DataMessage(1,Message1)) to node1 -> node1: Received SLDeliver(DataMessage(1,Message1)) from node0",
            "node0: Sending SLDeliver(DataMessage(1,Message1)) to node2 -> node2: Received SLDeliver(DataMessage(1,Message1)) from node0",
        ]
    );
    assert_eq!(trace.left_out.events + trace.left_out.lines, 0);
}
