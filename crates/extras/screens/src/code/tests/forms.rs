//! The forms for options and faults.

use splitbrain_maelstrom::{
    Consistency, Fault, LatencyDistribution, Nemesis, Options, Plan, Topology, Workload,
};
use splitbrain_runner::Invocation;
use splitbrain_runner::worker::Job;

use crate::code::fault_draft::{FaultDraft, KINDS};
use crate::code::form::Form;
use crate::code::strings as words;

fn filled(command: &str) -> Form {
    let mut form = Form::default();
    form.fill_in(command.into());
    form
}

#[test]
fn the_form_of_a_job_gives_that_job() {
    let options = Options {
        epoch: splitbrain_maelstrom::Epoch::First,
        workload: Workload::TxnRwRegister,
        node_count: 7,
        concurrency: Some(3),
        time_limit_ms: 2_500,
        rate_millihertz: 125,
        latency_ms: 9,
        latency_distribution: LatencyDistribution::Exponential,
        nemeses: Nemesis::ALL.to_vec(),
        nemesis_interval_ms: 750,
        topology: Topology::Tree3,
        availability_ppm: Some(999_500),
        consistency_models: vec![Consistency::Causal, Consistency::ReadCommitted],
        key_count: Some(2),
        max_txn_length: 9,
        max_writes_per_key: 5,
        max_events: Some(12_345),
    };
    let env = vec![("A".into(), "b c=d".into()), ("EMPTY".into(), String::new())];
    for args in [&["test", "it's", "", "a\\\nb"][..], &["--seed", "3"], &[]] {
        let args = args.iter().map(ToString::to_string).collect();
        let program = Invocation { args, env: env.clone(), ..Invocation::default() };
        let job = Job { program, options: options.clone(), seed: u64::MAX, plan: None };
        assert_eq!(Form::of(&job).job(), Ok(job));
    }
}

#[test]
fn a_command_of_maelstrom_fills_in_the_options() {
    let form = filled(
        "$ ./maelstrom test -w kafka --bin ~/go/bin/node --node-count 2 \\\n  --concurrency 2n \
         --time-limit=20 --nemesis pause,partition --availability total --log-stderr",
    );
    let expected = Options {
        node_count: 2,
        concurrency: Some(4),
        time_limit_ms: 20_000,
        nemeses: vec![Nemesis::Partition, Nemesis::Pause],
        availability_ppm: Some(1_000_000),
        ..Options::new(Workload::Kafka)
    };
    let job = Job { program: Invocation::default(), options: expected, seed: 1, plan: None };
    assert_eq!(form.job(), Ok(job));
    assert_eq!(form.command_note, Some(Ok(words::ignored(&["--log-stderr".into()]))));
}

#[test]
fn a_mistake_names_its_option() {
    for (option, flag) in [
        ("--node-count 101", "--node-count"),
        ("--node-count five", "--node-count"),
        ("--rate 1e3", "--rate"),
        ("--availability 1.5", "--availability"),
        ("--nemesis partiton", "--nemesis"),
        ("--env =1", "--env"),
        ("--plan kill:n9@1-2", "--plan"),
    ] {
        let mistake = filled(&format!("-w echo {option}")).job().expect_err(option);
        assert_eq!(mistake.flag, Some(flag), "{mistake:?}");
    }
    for command in ["-w echo --nodecount 3", "-w echo --rate", "-w echo –-nemesis kill", "-w 'echo"]
    {
        let form = filled(command);
        assert!(matches!(form.command_note, Some(Err(_))) && form.job().is_err(), "{command}");
    }
}

#[test]
fn every_kind_of_fault_can_be_entered_and_edited() {
    let plan = Plan::new(&Options::new(Workload::Echo), 1).expect("a plan");
    for kind in &KINDS {
        let mut draft = FaultDraft::new(&plan, 40, Some(2));
        draft.set_kind(kind.name, 5);
        let fault: Fault = draft.fault(&plan).expect(kind.name);
        assert!(fault.to_string().starts_with(kind.name) && fault.from_ms == 40, "{fault}");
        assert_eq!(FaultDraft::of(&fault).fault(&plan), Ok(fault));
        // The form's range is the one that a plan accepts.
        let Some(amount) = &kind.amount else { continue };
        for (number, is_valid) in [
            (amount.min, true),
            (amount.max, true),
            (amount.min - 1, false),
            (amount.max + 1, false),
        ] {
            let word = draft.fault(&plan).expect("valid").to_string();
            let word = word.replace(&format!(":{}@", amount.usual), &format!(":{number}@"));
            assert_eq!(Plan::parse(&plan.options, 1, &word).is_ok(), is_valid, "{word}");
            let changed = FaultDraft { amount: number.to_string(), ..draft.clone() };
            assert_eq!(changed.fault(&plan).is_ok(), is_valid, "{word}");
        }
    }
}
