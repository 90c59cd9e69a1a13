//! A disk array with one byte on each disk, so that every stored bit can be drawn and flipped.
//!
//! Check bits on each disk detect or correct bit rot (Hamming, "Error Detecting and Error
//! Correcting Codes", 1950). A code across the disks survives the loss of m of them: replication,
//! RAID 5 (Patterson, Gibson and Katz, "A Case for Redundant Arrays of Inexpensive Disks", 1988),
//! Reed–Solomon, or secret sharing (Shamir, "How to Share a Secret", 1979). Clients ask a
//! controller, which reads and writes the shards.
//!
//! Rules:
//!
//! 1. Each disk checks its own bits (`check`). Any k shards suffice only if the controller knows
//!    which ones are bad; otherwise a repair spreads the damage.
//! 2. The controller journals the new stripe before it writes any shard, and replays the journal
//!    after a crash (`hole`). Otherwise data and parity can disagree, and a later rebuild corrupts
//!    a block that nobody wrote: the write hole.
//! 3. Every secret gets new random coefficients (`fresh`).
//!
//! The caveats are in `protocol.toml`.

pub mod check;
pub mod code;
mod controller;
mod disk;
mod disk_set;
pub mod gf256;
mod messages;
mod observer;
pub mod secded;
pub mod stories;
pub mod view;

use self::check::{Check, Reading};
use self::code::{Code, CodeKind, Shards};
use self::controller::Reaction;
use splitbrain_sim::params::{ParamError, ParamSpec, Params};
use splitbrain_sim::protocol::{
    Configured, Effects, Goal, NodeId, Observation, Property, Protocol, StateRows,
};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

use crate::view::phrases::{PhrasedState, Phrases};

pub use self::controller::{Controller, Metadata};
pub use self::disk::Disk;
pub use self::disk_set::{DiskId, DiskSet};
pub use self::messages::{
    Block, Coefficient, Failure, Io, Job, JobId, Message, Note, Request, Response, Timer,
};
pub use self::observer::{Finding, Observer};

/// No read returns a wrong value, and no repair or write is based on one. An error is allowed.
pub(crate) const INTACT: Property = Property::safety("Intact");
/// At least k shards are intact.
pub const DURABLE: Property = Property::safety("Durable");
/// Fewer than k disks learn nothing about the secrets.
pub(crate) const SECRET: Property = Property::safety("Secret");
/// Every request gets a response.
pub const PROGRESS: Property = Property::liveness("Progress");

const CONTROLLER: NodeId = NodeId(0);
/// The period of probes of stale disks, and of an empty disk's reports.
const POLL_US: u64 = 500_000;
/// The first k of these bytes are encoded on the disks at the start.
const INITIAL_DATA: &[u8; 17] = b"Hello, disk array";

/// The codes of the array, its timing, and the rules in force.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Disks {
    code: Code,
    initial: Shards,
    /// The period of scrubbing; 0 for none.
    scrub_us: u64,
    rebuild_us: u64,
    retry_us: u64,
    /// Rule 1.
    check: Check,
    /// Rule 2.
    write_hole: WriteHole,
    /// Rule 3.
    draws_coefficients: bool,
}

/// The protection against a crash between the writes of a stripe's shards.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum WriteHole {
    Journal,
    Resync,
    Open,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum State {
    Controller(Controller),
    Disk(Disk),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Durable {
    /// Unchanged since the start, when each disk holds its shard of the initial data.
    #[default]
    Initial,
    Controller(Metadata),
    Disk(Disk),
}

impl Durable {
    fn metadata(&self) -> Metadata {
        match self {
            Durable::Controller(metadata) => metadata.clone(),
            _ => Metadata::default(),
        }
    }
}

impl Disks {
    fn disks(&self) -> DiskSet {
        DiskSet::first(self.code.shard_count())
    }

    fn contents(&self, disk: DiskId, record: &Durable) -> Disk {
        match record {
            Durable::Disk(contents) => *contents,
            _ => Disk::holding(self.initial[disk.index()], JobId::default()),
        }
    }

    /// What a disk holds, whether it is up or not.
    fn stored(&self, disk: DiskId, world: &dyn WorldView<Disks>) -> Disk {
        self.contents(disk, world.node(disk.node()).synced)
    }

    fn parse_block(&self, letter: Option<u8>) -> Option<Block> {
        let index = letter?.checked_sub(b'a')?;
        (index < self.code.block_count()).then_some(Block(index))
    }
}

impl Configured for Disks {
    const PARAMS: &'static [ParamSpec] = &[
        ParamSpec::variant("code", &["rs", "xor", "replicas", "shamir"], "rs"),
        ParamSpec::number("k", 1, INITIAL_DATA.len() as u32, "4"),
        ParamSpec::number("m", 0, 5, "2"),
        ParamSpec::number("scrub", 0, 60_000, "0"),
        ParamSpec::number("rebuild", 0, 60_000, "100"),
        ParamSpec::number("retry", 1, 60_000, "50"),
        ParamSpec::rule("check", &["secded", "crc", "parity", "none"], "secded"),
        ParamSpec::rule("hole", &["journal", "resync", "off"], "journal"),
        ParamSpec::rule("fresh", &["on", "off"], "on"),
    ];

    fn from_params(params: &Params) -> Result<Disks, ParamError> {
        let values = params.values(Disks::PARAMS);
        let (k, m) = (values.number("k") as u8, values.number("m") as u8);

        let codes = [
            ("rs", Code { kind: CodeKind::ReedSolomon, k, m }),
            ("xor", Code { kind: CodeKind::Xor, k, m: 1 }),
            ("replicas", Code { kind: CodeKind::Replicas, k: 1, m }),
            ("shamir", Code { kind: CodeKind::Shamir, k, m }),
        ];
        let code = values.choice("code", &codes);
        if code.kind == CodeKind::Shamir && k == 1 {
            return Err(ParamError::Text {
                key: "k",
                en: "shamir needs k of at least 2: with k=1, every share is the secret".into(),
                zh: "shamir 要求 k 至少为 2：k=1 时每个份额都是秘密本身".into(),
            });
        }

        let checks = [
            ("secded", Check::Secded),
            ("crc", Check::Crc),
            ("parity", Check::Parity),
            ("none", Check::None),
        ];
        let holes = [
            ("journal", WriteHole::Journal),
            ("resync", WriteHole::Resync),
            ("off", WriteHole::Open),
        ];

        let us = |key| u64::from(values.number(key)) * 1_000;
        Ok(Disks {
            code,
            initial: code.encode(&INITIAL_DATA[..code.k.into()]),
            scrub_us: us("scrub"),
            rebuild_us: us("rebuild"),
            retry_us: us("retry"),
            check: values.choice("check", &checks),
            write_hole: values.choice("hole", &holes),
            draws_coefficients: values.is("fresh", "on"),
        })
    }
}

impl Protocol for Disks {
    type Message = Message;
    type Timer = Timer;
    type Choice = Coefficient;
    type Request = Request;
    type Response = Response;
    type Note = Note;
    type Durable = Durable;
    type State = State;
    type Observer = Observer;
    type Finding = Finding;

    /// A request may be queued behind a rebuild of every disk, each of which times out.
    fn stall_timeout_us(&self) -> u64 {
        self.retry_us.max(50_000) * 5 * (u64::from(self.code.shard_count()) + 10)
    }

    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<Request, String> {
        if node != CONTROLLER {
            return Err(String::from("requests go to the controller, C, which is node 0"));
        }
        let text = word.as_str();
        let block = self.parse_block(text.as_bytes().get(1).copied());
        let request = block.and_then(|block| match (&text[..1], &text[2..]) {
            ("r", "") => Some(Request::Read(block)),
            ("w", value) => Some(Request::Write(block, value.parse().ok()?)),
            _ => None,
        });
        request.ok_or_else(|| {
            let blocks = match self.code.block_count() {
                1 => String::from("the only block is a"),
                count => format!("blocks are a to {}", Block(count - 1)),
            };
            format!(
                "expected a read like \"ra\" or a write like \"wa5\"; {blocks}, values 0 to 255"
            )
        })
    }

    fn nodes(&self) -> u16 {
        1 + u16::from(self.code.shard_count())
    }

    fn name(&self, node: NodeId) -> String {
        DiskId::of(node).map_or(String::from("C"), |disk| disk.to_string())
    }

    fn on_start(&self, me: NodeId, record: &Durable, fx: &mut Effects<Disks>) -> State {
        if let Some(disk) = DiskId::of(me) {
            let contents = self.contents(disk, record);
            contents.report_if_empty(fx);
            return State::Disk(contents);
        }
        let mut controller = Controller::default();
        Reaction { array: self, state: &mut controller, fx }.on_start(record.metadata());
        State::Controller(controller)
    }

    fn replacement_disk(&self, me: NodeId, lost: &Durable) -> Durable {
        match DiskId::of(me) {
            Some(disk) => Durable::Disk(self.contents(disk, lost).replacement()),
            None => Durable::Controller(lost.metadata().replacement()),
        }
    }

    fn on_message(
        &self,
        _: NodeId,
        state: &mut State,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<Disks>,
    ) {
        match (state, DiskId::of(from)) {
            (State::Disk(disk), _) => disk.on_message(self.check, *message, fx),
            (State::Controller(state), Some(disk)) => {
                Reaction { array: self, state, fx }.on_message(disk, *message);
            }
            (State::Controller(_), None) => {}
        }
    }

    fn on_timer(&self, _: NodeId, state: &mut State, timer: &Timer, fx: &mut Effects<Disks>) {
        match state {
            State::Disk(disk) => disk.report_if_empty(fx),
            State::Controller(state) => Reaction { array: self, state, fx }.on_timer(*timer),
        }
    }

    fn on_request(&self, _: NodeId, state: &mut State, request: &Request, fx: &mut Effects<Disks>) {
        if let State::Controller(state) = state {
            Reaction { array: self, state, fx }.enqueue(Job::Client(*request));
        }
    }

    fn on_choice(
        &self,
        _: NodeId,
        state: &mut State,
        drawn: &Coefficient,
        fx: &mut Effects<Disks>,
    ) {
        if let State::Controller(state) = state {
            Reaction { array: self, state, fx }.on_choice(*drawn);
        }
    }

    /// A disk returns another value, which its own check bits can't catch.
    fn lies(&self, _: NodeId, _: NodeId, message: &Message) -> Vec<Message> {
        let Message::Io { id, job, io: Io::Data(Some(reading)) } = *message else {
            return Vec::new();
        };
        let lie =
            |value: u8| Message::Io { id, job, io: Io::Data(Some(Reading::Clean(value ^ 1))) };
        reading.value().map(lie).into_iter().collect()
    }

    /// The properties are judged at the controller.
    fn may_be_byzantine(&self, node: NodeId) -> bool {
        node != CONTROLLER
    }

    fn checked_with_byzantine_nodes(&self) -> Vec<Property> {
        vec![INTACT]
    }

    fn rot_places(&self, me: NodeId, record: &Durable, _: Option<&State>) -> u32 {
        let word = DiskId::of(me).and_then(|disk| self.contents(disk, record).word);
        word.map_or(0, |_| self.check.stored_bits())
    }

    fn rot(&self, me: NodeId, bit: u32, record: &mut Durable, state: Option<&mut State>) {
        let Some(disk) = DiskId::of(me) else { return };
        let mut contents = self.contents(disk, record);
        contents.flip(bit);
        *record = Durable::Disk(contents);
        if let Some(State::Disk(cached)) = state {
            cached.flip(bit);
        }
    }

    fn memory(&self, me: NodeId, state: &State) -> StateRows {
        self.memory_in(me, state, Phrases::ENGLISH)
    }

    fn disk(&self, me: NodeId, record: &Durable) -> StateRows {
        self.disk_in(me, record, Phrases::ENGLISH)
    }

    fn observe(
        &self,
        seen: &mut Observer,
        world: &dyn WorldView<Disks>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        seen.observe(self, world, found);
    }

    fn goal(&self, _: &Observer, world: &dyn WorldView<Disks>) -> Goal {
        observer::goal(self, world)
    }
}

impl PhrasedState for Disks {
    fn memory_in(&self, _: NodeId, state: &State, phrases: Phrases) -> StateRows {
        match state {
            State::Controller(controller) => controller.rows_in(phrases),
            State::Disk(_) => Vec::new(),
        }
    }

    fn disk_in(&self, me: NodeId, record: &Durable, phrases: Phrases) -> StateRows {
        match DiskId::of(me) {
            Some(disk) => self.contents(disk, record).rows_in(self.check, phrases),
            None => record.metadata().rows_in(phrases),
        }
    }
}
