//! The judge on what clients of a run saw, and beside Porcupine on the corpus's recorded runs of
//! etcd and of a key-value store. The argument is a file with what Porcupine's own benchmarks
//! printed; without it, only our times are told.

mod clients;
mod recorded;

use std::collections::BTreeMap;
use std::fs;
use std::hint::black_box;
use std::time::Instant;

use cpu_time::ProcessTime;
use serde_json::Value as Json;
use splitbrain::judge::object::Object;
use splitbrain::judge::operation::Operation;
use splitbrain::judge::search;
use splitbrain::judge::verdict::Verdict;
use splitbrain_testkit::corpus::Corpus;

/// The least of so many measurements is told, each of which takes at least so long.
const ROUNDS: u32 = 5;
const ROUND_MS: u128 = 10;

fn main() {
    let now_ms = || ProcessTime::now().as_duration().as_secs_f64() * 1000.0;
    for judged in clients::measure(now_ms) {
        println!("judge: {}", judged.line());
    }
    let Some(corpus) = Corpus::find() else {
        return println!("judge: the recorded runs are left out: SPLITBRAIN_CORPUS is not set");
    };
    let theirs = std::env::args().nth(1).map(|path| fs::read_to_string(path).expect("a file"));
    let mut theirs = theirs.map(|text| porcupine(&text)).unwrap_or_default();
    let files = fs::read_dir(corpus.path("histories/recorded")).expect("the recorded runs");
    let mut ours = BTreeMap::new();
    for file in files {
        let text = fs::read_to_string(file.expect("a file").path()).expect("a text");
        let run: Json = serde_json::from_str(&text).expect("a recorded run");
        let name = run["name"].as_str().expect("a name").to_string();
        let is_valid = run["valid"] == true;
        let took_ns = match name.starts_with("etcd") {
            true => judged(&recorded::etcd(&run), is_valid),
            false => judged(&recorded::key_value(&run), is_valid),
        };
        ours.insert(name, took_ns);
    }
    print("splitbrain", &ours);
    // It has benchmarks for more runs than these.
    theirs.retain(|name, _| ours.contains_key(name));
    if !theirs.is_empty() {
        print("porcupine", &theirs);
        let times_as_long = |name: &String| Some(theirs.get(name)? / ours[name]);
        let mut ratios: Vec<f64> = ours.keys().filter_map(times_as_long).collect();
        ratios.sort_by(f64::total_cmp);
        println!(
            "judge: porcupine takes {:.1} times as long in the middle of {}, {:.1} at least and \
             {:.1} at most",
            ratios[ratios.len() / 2],
            ratios.len(),
            ratios[0],
            ratios[ratios.len() - 1]
        );
    }
}

/// How long the judge takes for a history, in ns.
fn judged<O: Object>(operations: &[Operation<O>], is_valid: bool) -> f64 {
    let rounds = (0..ROUNDS).map(|_| {
        let (began, mut count) = (Instant::now(), 0);
        while began.elapsed().as_millis() < ROUND_MS {
            let verdict = search::linearizable(black_box(operations), &BTreeMap::new());
            assert_eq!(verdict == Verdict::Holds, is_valid);
            count += 1;
        }
        began.elapsed().as_nanos() as f64 / f64::from(count)
    });
    rounds.fold(f64::INFINITY, f64::min)
}

/// The least time of each run in the lines of `go test -bench`, such as
/// `BenchmarkEtcdJepsen000-2   3000   401234 ns/op`.
fn porcupine(text: &str) -> BTreeMap<String, f64> {
    let mut times = BTreeMap::new();
    for line in text.lines() {
        let words: Vec<&str> = line.split_whitespace().collect();
        let [benchmark, _, ns, "ns/op", ..] = words[..] else { continue };
        let benchmark = benchmark.split('-').next().unwrap_or_default();
        let name = match benchmark.strip_prefix("BenchmarkEtcdJepsen") {
            Some(number) => format!("etcd_{number}"),
            None => match benchmark {
                "BenchmarkKv1ClientOk" => "kv-c01-ok".to_string(),
                "BenchmarkKv1ClientBad" => "kv-c01-bad".to_string(),
                "BenchmarkKv10ClientsOk" => "kv-c10-ok".to_string(),
                "BenchmarkKv10ClientsBad" => "kv-c10-bad".to_string(),
                _ => continue,
            },
        };
        let least = times.entry(name).or_insert(f64::INFINITY);
        *least = ns.parse::<f64>().expect("a time").min(*least);
    }
    times
}

fn print(who: &str, times_ns: &BTreeMap<String, f64>) {
    let sum_ms = times_ns.values().sum::<f64>() / 1e6;
    let longest = times_ns.iter().max_by(|a, b| a.1.total_cmp(b.1));
    let (name, longest_ns) = longest.expect("at least one run");
    println!(
        "judge: {who}: {} recorded runs in {sum_ms:.2} ms, the longest, {name}, in {:.2} ms",
        times_ns.len(),
        longest_ns / 1e6
    );
}
