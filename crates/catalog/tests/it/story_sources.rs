//! A story about a real system links its source and says how its run differs from what happened.

use splitbrain_catalog as catalog;
use splitbrain_scenario::gallery::Entry;

const REAL_SYSTEMS: &str = "Amazon Cassandra CCF Chubby CockroachDB Consul Copycat Elasticsearch \
    etcd GitHub HashiCorp Jepsen Kafka Khepri Kleppmann Kubernetes LogCabin Memcached MongoDB MySQL \
    PostgreSQL RabbitMQ Redis Redlock Riak Scylla Sentinel TiKV Zeebe ZooKeeper";

/// The first real system that the English texts of a story name.
fn named_system(entry: &Entry) -> Option<&'static str> {
    let story = (entry.make)().story;
    let texts = [story.title, story.summary, story.try_this].into_iter();
    let texts =
        texts.chain(story.notes.iter().flat_map(|note| note.spelled_out()).map(|note| note.text));
    let text = texts.map(|text| text.en).collect::<String>() + entry.answer.en;
    REAL_SYSTEMS.split_whitespace().find(|system| text.contains(system))
}

#[test]
fn stories_that_name_a_real_system_have_a_source() {
    let without = catalog::entries().filter(|entry| catalog::source(entry.id).is_none());
    let missing: Vec<_> = without.filter_map(|it| Some((it.id, named_system(it)?))).collect();
    assert!(missing.is_empty(), "stories without a [source]: {missing:?}");
}

#[test]
fn a_source_has_links_and_one_sentence_on_the_difference() {
    for source in catalog::sources() {
        let id = source.story;
        assert!(catalog::entry(id).is_some(), "{id} is no story");
        assert_eq!(catalog::source(id), Some(source), "{id} has two sources");
        assert!(!source.links.is_empty(), "{id}");
        for (title, address) in source.links {
            assert!(!title.is_empty() && address.starts_with("https://"), "{id}: {address}");
        }
        let (en, zh) = (source.difference.en, source.difference.zh);
        assert!(en.ends_with('.') && !en.contains(". "), "{id}: not one sentence: {en}");
        assert!(zh.ends_with('。') && zh.matches('。').count() == 1, "{id}: {zh}");
    }
}
