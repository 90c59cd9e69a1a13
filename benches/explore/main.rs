//! The explorer on the protocols that the page plays, and beside Stateright and SPIN on the same
//! models; what more threads bring; and MongoDB's changes of members, whose authors published how
//! long TLC took.

mod measured;
mod peer;
mod played;
mod spin;

use std::thread;

use cpu_time::ProcessTime;
use measured::Measured;
use splitbrain::explorer::reference_specs::{self, Entry, paxos_clients, register, two_phase};
use splitbrain::explorer::settings::{BLOCK, SearchStatus, Settings};
use splitbrain::sim::params::Params;

/// From `tlc-results/2021-08-30_1630349455_MCMongoLoglessDynamicRaft.out` in the repository
/// will62794/logless-reconfig.
const PUBLISHED_BY_TLC: &str = "TLC logless-reconfiguration servers=4 terms=4 versions=4 \
     --symmetry, 20 workers on 48 cores: 6788633 states, 146 s";

/// The least of so many measurements says what threads bring.
const ROUNDS: u32 = 20;

fn main() {
    let now_ms = || ProcessTime::now().as_duration().as_secs_f64() * 1000.0;
    let played = played::measure(now_ms);
    for searched in &played {
        println!("explore: {}", searched.line());
    }
    let (in_rust, as_script) = (played[0].rate(), played[1].rate());
    println!("explore: Paxos as a script: {:.2} times as fast as in Rust", as_script / in_rust);
    for managers in [7, 9] {
        let what = format!("2pc n={managers}");
        let ours = ours(&what, 1);
        ours.print(&what, 1);
        let stateright = peer::stateright(two_phase::from_params(&parse(&what).1));
        assert_eq!(stateright.states, ours.states, "{what}");
        let spin = spin::WAYS.into_iter().filter_map(|way| spin::two_phase(managers, way));
        for other in [stateright].into_iter().chain(spin) {
            other.print(&what, 1);
            ours.print_beside(&what, &other);
        }
    }
    for client_count in [2, 3] {
        let what = format!("paxos-clients clients={client_count}");
        let ours = ours(&what, 1);
        ours.print(&what, 1);
        let servers = |count| paxos_clients::PaxosServers { majority: usize::from(count) / 2 + 1 };
        let other = peer::stateright(register::from_params(&parse(&what).1, servers));
        assert_eq!(other.states, ours.states, "{what}");
        other.print(&what, 1);
        ours.print_beside(&what, &other);
    }
    let all = thread::available_parallelism().map_or(1, usize::from);
    let least = |threads| {
        let rounds = (0..ROUNDS).map(|_| ours("2pc n=7", threads).seconds);
        rounds.fold(f64::INFINITY, f64::min)
    };
    println!("explore: 2pc n=7: {:.2} times as fast with {all} threads", least(1) / least(all));
    let what = "logless-reconfiguration servers=4 terms=4 versions=4 --symmetry";
    ours(what, all).print(what, all);
    println!("explore: {PUBLISHED_BY_TLC}");
}

/// Reads a model's name, its sizes and perhaps `--symmetry`.
fn parse(what: &str) -> (&'static Entry, Params, Settings) {
    let (name, sizes) = what.split_once(' ').expect("a model and its sizes");
    let entry = reference_specs::find(name).expect("a model");
    let mut params = Params::default();
    let mut settings = Settings::default();
    for word in sizes.split(' ') {
        match word.split_once('=') {
            Some((key, value)) => params.set(entry.params, key, value).expect("a size"),
            None => settings.symmetry = word == "--symmetry",
        }
    }
    (entry, params, settings)
}

fn ours(what: &str, threads: usize) -> Measured {
    let (entry, params, settings) = parse(what);
    Measured::of("splitbrain", || {
        let mut exploration = (entry.explore)(&params, settings).expect("a model");
        while exploration.status() == SearchStatus::Running {
            exploration.advance(BLOCK, threads);
        }
        exploration.counts().distinct
    })
}
