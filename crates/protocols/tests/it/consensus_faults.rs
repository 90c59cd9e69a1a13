//! Schedules under which consensus protocols are easy to get wrong, or their observers to raise a
//! false alarm. All rules are on.

use splitbrain_base::lang::Lang;
use splitbrain_protocols::raft::{Content, Entries, Entry};
use splitbrain_protocols::replicated_log::{Committed, ServerId};
use splitbrain_scenario_testkit::runs::{finished, open, violated};

/// Asserts that nothing is violated, and that lines with these texts follow each other.
#[track_caller]
fn assert_holds(link: &str, texts: &[&str]) {
    let player = finished(&open(link));
    let timeline = player.timeline();
    assert_eq!(player.violations(Lang::En), [], "{link}");
    let mut lines = timeline.lines();
    for text in texts {
        assert!(lines.any(|line| line.contains(text)), "{link} lacks {text}:\n{timeline}");
    }
}

/// In the runs that begin so, the lease of S1 rests on S2 alone when S1 is cut off at 220 ms.
const LEASE: &str = "raft?reads=lease&net=f2000&until=1500";

#[test]
fn a_later_term_does_not_free_a_server_from_a_lease() {
    let link = "raft?reads=lease&until=900&net=f5000\
        &q=5-2-timeout.40-0-wx1.235-4-timeout.242-3-timeout.355-1-wx2.420-0-rx\
        &f=90b2-4.90b2-3.248l4-3-2-92000.248l4-3-3-88000.270h2-3.338b2-3";
    assert_holds(link, &["C1 #2 Answer x = 1", "Answer x = 2"]);
}

#[test]
fn an_early_timeout_does_not_free_a_server_from_a_lease() {
    let requests = "q=5-2-timeout.25-0-wx1.225-3-timeout.245-1-wx2.290-0-rx";
    for faults in ["", ".221c3.222r3"] {
        let link = format!("{LEASE}&{requests}&f=40b2-4.220x0-2{faults}");
        assert_holds(&link, &["C1 #2 Answer x = 1", "Answer x = 2"]);
    }
}

#[test]
fn a_lost_disk_does_not_free_a_server_from_a_lease() {
    let requests = "q=5-2-timeout.225-4-timeout.245-1-wx2.290-0-rx";
    let link = format!("{LEASE}&{requests}&f=40b2-4.220x0-2.221c3.222w3");
    let timeline = finished(&open(&link)).timeline();
    let read = timeline.find("C1 #1 Answer x = null").expect("a lease read");
    assert!(timeline.find("Answer x = 2").is_some_and(|written| read < written), "{timeline}");
}

/// The heartbeat for a read of term 1 arrives when S1 leads term 2.
#[test]
fn a_refusal_of_an_old_heartbeat_confirms_no_read() {
    let link = "raft?until=900&net=f5000\
        &q=5-2-timeout.60-0-rx.235-2-timeout.430-3-timeout.460-1-wx2.500-0-rx\
        &f=66l2-3-4-195000.100c2.110r2.275x0-2.600h";
    assert_holds(link, &["Refused · after 1 · term 2", "C2 #1 Answer x = 2", "answers x is 2"]);
}

#[test]
fn a_raft_leader_refills_a_lost_disk() {
    for settings in ["", "&compact=1", "&hints=off", "&batch=1"] {
        let link = format!(
            "raft?until=2500&q=5-2-timeout.60-0-wx1.400-0-wx2&f=200c4.210w4.300c3{settings}"
        );
        assert_holds(&link, &["Answer x = 2"]);
    }
}

#[test]
fn a_majority_of_an_outdated_configuration_is_no_stall() {
    let links = [
        "n=5&q=2-2-timeout.43-2-removes3.405-0-rx&f=400c2.400c4",
        "n=4&q=2-2-timeout.70-2-removes3.271-2-removes4.705-0-wx4&f=700x2",
    ];
    for link in links {
        assert_holds(&format!("raft?clients=1&until=3000&net=f2000&{link}"), &["is committed"]);
    }
}

/// S1 leads ballot 2 with S5 alone, and is told what ballot 3 has chosen.
#[test]
fn a_late_catch_up_does_not_mislead_the_followers_of_an_old_leader() {
    let link = "multipaxos?n=5&until=260&net=f5000\
        &q=5-3-timeout.30-1-wx1.100-2-timeout.125-0-wy1.150-3-timeout.180-1-wy2\
        &f=25o3-2.60h.73l2-3-2-125000.90b2-3.120x0-2-6.200h2-3";
    assert_holds(link, &["deliver S2→S1 #9 Learned 1 x=1, 2 y=2", "deliver S1→S5"]);
}

#[test]
fn a_client_that_loses_its_disk_has_its_writes_executed() {
    for protocol in ["multipaxos", "raft", "vr"] {
        let requests = "q=5-2-timeout.60-0-wx1.200-0-wx2.300-0-wx3.400-1-rx";
        let link = format!("{protocol}?until=600&{requests}&f=150c0.160w0.280c0.290w0");
        assert_holds(&link, &["answers x is 3"]);
    }
}

#[test]
fn one_or_two_servers_raise_no_alarm() {
    for protocol in ["multipaxos", "raft", "vr"] {
        let link = |n| format!("{protocol}?n={n}&until=3000&q=5-2-timeout.60-0-wx1.300-1-rx");
        for n in [1, 2] {
            assert_holds(&link(n), &["answers x is 1"]);
            assert_holds(&format!("{}&f=200c2", link(n)), &["Answer x = 1"]);
        }
    }
    // The crash undoes a vote that the server has learned from.
    let link = "multipaxos?n=1&net=f5000&until=900&q=5-2-timeout.20-0-wx1.40-2-timeout.50-1-wx2";
    assert_holds(&format!("{link}&f=25500uc2.30r2"), &["Answer x = 2", "Answer x = 1"]);
}

#[test]
fn a_long_backoff_after_an_outage_is_no_stall() {
    for seed in 1..=10 {
        let link = format!("paxos?seed={seed}&until=6000&q=5-0-a&f=1c2.1c3.3000r2");
        assert_holds(&link, &["“a” is chosen"]);
    }
}

#[test]
fn a_replica_that_loses_its_disk_recovers() {
    for replica in 2..5 {
        let link = format!("vr?until=900&q=20-0-wx1.150-0-rx&f=100c{replica}.110w{replica}");
        assert_holds(&link, &["completes recovery"]);
        assert_holds(&link, &["answers x is 1"]);
    }
}

#[test]
fn announcements_from_before_a_crash_start_no_view_whether_or_not_disks_survive() {
    for restart in ['r', 'w'] {
        let link = format!(
            "vr?until=700&q=20-3-timeout.150-0-wx1.260-1-rx&f=21d3-2-1.21l3-4-1-60000.25c3\
             .30{restart}3.91d4-2-1.91l4-3-2-130000.91l4-3-3-130000.95c4.100{restart}4.155o2-3"
        );
        assert_holds(&link, &["because S2 has restarted", "answers x is 1"]);
        assert!(violated(&open(&format!("{link}&vectors=off"))).contains(&"Kept"));
    }
}

/// S3 takes no part in the recovery of S2. It learns of the restart from the announcement of S4.
#[test]
fn a_crash_vector_retracts_an_announcement_that_was_counted() {
    let link = "vr?n=5&until=140&q=20-3-timeout.70-5-timeout\
        &f=15o4-2.15o4-3.15o4-5.15o4-6.21d3-2-1.21d3-5-1.21d3-6-1.32c3.35r3.71d5-2-1.71d5-3-2.71d5-6-1";
    assert_holds(link, &["deliver S4→S3 #1 StartViewChange · view 1 · crash vector S2=2"]);
    let sends_log = |link: &str| finished(&open(link)).timeline().contains("DoViewChange");
    assert!(!sends_log(link) && sends_log(&format!("{link}&vectors=off")));
}

#[test]
fn a_primary_that_forgets_its_own_view_violates_durability() {
    let link = "vr?recovery=off&until=140&q=20-0-wx1&f=100c2.110r2";
    assert_eq!(violated(&open(link)), ["Kept"]);
}

#[test]
fn different_logs_of_one_term_commit_nothing() {
    let log = |term| -> Entries {
        [term, 3].map(|term| Entry { term, content: Content::Noop }).into_iter().collect()
    };
    let mut committed = Committed::default();
    assert!(!committed.count(ServerId(0), 3, &log(1), 2));
    assert!(!committed.count(ServerId(1), 3, &log(2), 2));
    assert!(committed.count(ServerId(2), 3, &log(2), 2));
    assert_eq!(committed.log, log(2));
}

#[test]
fn diverged_state_machines_are_not_taken_for_a_duplicate() {
    let violated = violated(&open("raft.copycat?until=900"));
    assert!(violated.contains(&"State machines") && !violated.contains(&"Exactly once"));
}
