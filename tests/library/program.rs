//! A program that uses the library crates as an outside project would. `tests/it/library.rs`
//! builds it and checks what it prints.

use std::collections::BTreeMap;
use std::error::Error;

use splitbrain_explorer::{Exploration, ProtocolModel, Settings, TypedExploration};
use splitbrain_judge::{Action, Level, Operation, Outcome, judge};
use splitbrain_placement::{Algorithm, HashKind, Member, Point, Ring};
use splitbrain_sim::{
    Effects, Goal, Never, NodeId, Observation, Property, Protocol, RequestText, StateRows,
    WorldView,
};

const SHOP: NodeId = NodeId(0);
const BANK: NodeId = NodeId(1);
const AT_MOST_ONCE: Property = Property::safety("At most once");

/// A shop asks a bank to charge a card. The bank counts its charges.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Payment {
    idempotent: bool,
}

impl Protocol for Payment {
    type Message = &'static str;
    type Timer = Never;
    type Choice = Never;
    type Request = &'static str;
    type Response = Never;
    type Note = Never;
    type Durable = ();
    type State = u8;
    type Observer = ();
    type Finding = &'static str;

    fn nodes(&self) -> u16 {
        2
    }

    fn name(&self, node: NodeId) -> String {
        String::from(if node == SHOP { "Shop" } else { "Bank" })
    }

    fn parse_request(&self, _: NodeId, _: RequestText) -> Result<&'static str, String> {
        Ok("pay")
    }

    fn on_start(&self, _: NodeId, _: &(), _: &mut Effects<Self>) -> u8 {
        0
    }

    fn on_request(&self, _: NodeId, _: &mut u8, _: &&str, fx: &mut Effects<Self>) {
        fx.send(BANK, "charge");
    }

    fn on_message(&self, _: NodeId, charges: &mut u8, _: NodeId, _: &&str, _: &mut Effects<Self>) {
        *charges = if self.idempotent { 1 } else { *charges + 1 };
    }

    fn on_timer(&self, _: NodeId, _: &mut u8, _: &Never, _: &mut Effects<Self>) {}

    fn observe(&self, _: &mut (), world: &dyn WorldView<Self>, found: &mut Vec<Observation<&str>>) {
        if world.node(BANK).state > Some(&1) {
            found.push(Observation::violation("charged twice", AT_MOST_ONCE));
        }
    }

    fn goal(&self, _: &(), _: &dyn WorldView<Self>) -> Goal {
        Goal::Idle
    }

    fn stall_timeout_us(&self) -> u64 {
        0
    }

    fn memory(&self, _: NodeId, charges: &u8) -> StateRows {
        vec![("charges", charges.to_string())]
    }

    fn disk(&self, _: NodeId, _: &()) -> StateRows {
        Vec::new()
    }
}

fn explore_payment(idempotent: bool) -> Result<(), Box<dyn Error>> {
    let (protocol, requests) = (Payment { idempotent }, vec![(SHOP, "pay")]);
    let budget = "duplicate=1".parse()?;
    let model = ProtocolModel::new(protocol, requests, budget, vec![AT_MOST_ONCE.name], Vec::new());
    let mut search = TypedExploration::of_protocol(model, Settings::default());
    println!("idempotent={idempotent}: {:?}", search.run_to_end(1));
    for step in search.findings().into_iter().flat_map(|finding| finding.run).flatten() {
        println!("  {step}");
    }
    Ok(())
}

/// A session reads a pending write, and then the value before it.
fn check_history() {
    let history = [
        Operation::new(1, 0, Action::Write(Some(1)), 0, Outcome::Unknown),
        Operation::new(2, 0, Action::Read(Some(1)), 1, Outcome::Ok(2)),
        Operation::new(2, 0, Action::Read(None), 3, Outcome::Ok(4)),
    ];
    let verdicts = judge(&history, &BTreeMap::new());
    for level in [Level::Linearizable, Level::MonotonicReads, Level::ReadYourWrites] {
        match verdicts.of(level).broken() {
            Some(violation) => println!("{level:?}: operation {}", violation.operation),
            None => println!("{level:?}: {:?}", verdicts.of(level)),
        }
    }
}

/// MD5("abc") begins with 90 01 50 98 (RFC 1321), so the key lies between the two points.
fn place_key() -> Result<(), Box<dyn Error>> {
    let members = [0, 1].map(|id| Member {
        id,
        label: format!("node{id}"),
        rack: id,
        weight: 1,
        points: 1,
        moved: Vec::new(),
    });
    let points = [(0x4000_0000, 0), (0xc000_0000, 1)];
    let points = points.map(|(position, owner)| Point { position, owner });
    let position = HashKind::Md5.key(b"abc");
    let owner = Ring::with_points(&members, points.to_vec())?.owner(position);
    println!("abc: position {position:#x}, node {owner}");
    let modulo = Algorithm::Modulo { hash: HashKind::Md5 }.build(&members)?.place(b"abc");
    println!("abc: node {} by modulo", modulo.node);
    Ok(())
}

fn main() -> Result<(), Box<dyn Error>> {
    explore_payment(true)?;
    explore_payment(false)?;
    check_history();
    place_key()
}
