//! What the nodes and messages of primary-backup replication show.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_presentation::shown::{
    Cell, ChipStyle, Count, Expiry, Lease, Observed, Report, Shown, ShownMark, ShownMessage, Slot,
    Slots, Tint,
};
use splitbrain_sim::protocol::NodeId;

use crate::backup::monitor::Monitor;
use crate::backup::observer::Finding;
use crate::backup::primary::{LEASE_US, Primary};
use crate::backup::server::Server;
use crate::backup::{Acknowledge, Message, PrimaryBackup, Promote, Record, State};
use crate::quorum::majority;
use crate::register_clients::Request;
use crate::register_clients::log::{Entry, Log, ServerId};
use crate::register_clients::roles::Role;
use crate::register_clients::view::shown::{self as clients, list_writes, value};
use crate::view::roles::request_payload;
use crate::view::shown::{self as words, OWN_NOUN};

const LOG: Slot = Slot::ranked(0, words::LOG_ON_DISK).with_letters(6).with_list_columns(2);
const COPIES: Slot = Slot::ranked(1, OWN_NOUN).needing(2);
const LEASE: Slot = Slot::lease(2, words::LEASE);

const PRIMARY: Slot = Slot::ranked(3, StaticText::new("primary", "主节点"))
    .with_letters(10)
    .with_chips(ChipStyle::Silent);
const REPORTS_NOUN: StaticText = StaticText::new("reports", "报告");
const REPORTS: Slot = Slot::ranked(4, REPORTS_NOUN).needing(2);

pub fn slots(backup: &PrimaryBackup, me: NodeId, _: &[&Request]) -> Slots {
    match backup.roles().of(me) {
        Role::Client => Slots::default().on_left(),
        Role::Monitor => Slots::new(&[PRIMARY, REPORTS]).on_left(),
        Role::Server(_) => {
            let mut slots = Slots::new(&[LOG]).on_right();
            match backup.acknowledge {
                Acknowledge::All => slots.slots.push(COPIES.needing(backup.servers.into())),
                Acknowledge::Majority => {
                    slots.slots.push(COPIES.needing(majority(backup.servers).into()))
                }
                Acknowledge::Primary => {}
            }
            slots.slots.extend(backup.has_leases.then_some(LEASE));
            slots
        }
    }
}

pub fn node(backup: &PrimaryBackup, me: NodeId, state: Option<&State>, disk: &Record) -> Shown {
    let mut shown = Shown::default();
    match (state, disk) {
        (Some(State::Client(client)), _) => return clients::client(&client.workload.session),
        (Some(State::Server(server)), _) => put_server(&mut shown, backup, me, server),
        (Some(State::Monitor(monitor)), _) => put_monitor(&mut shown, backup, monitor),
        (None, Record::Server { log, .. }) => {
            list_writes(&mut shown, LOG, log, None, Some(Tint::None))
        }
        (None, Record::Monitor { term, primary, .. }) => put_primary(&mut shown, *primary, *term),
        // A monitor that has never written knows the first primary.
        (None, Record::Empty) => put_primary(&mut shown, ServerId(0), 1),
        (None, Record::Client { .. }) => {}
    }
    shown
}

fn put_server(shown: &mut Shown, backup: &PrimaryBackup, me: NodeId, server: &Server) {
    let Some(primary) = &server.primary else {
        return list_writes(shown, LOG, &server.log, None, Some(Tint::None));
    };
    let tint = Tint::Term(server.term.into());
    list_writes(shown, LOG, &server.log, Some(primary.acknowledged.into()), Some(tint.clone()));
    if let Some(entry) = server.log.get(usize::from(primary.acknowledged)) {
        shown.put(COPIES, copies(backup, me, primary, entry).tinted(tint.clone()));
    }
    let expiry = Expiry::Clock { until_us: primary.lease_until_us, length_us: LEASE_US };
    shown.put(LEASE, Lease::new(expiry, tint));
}

/// The servers that have the first write which the primary has not acknowledged.
fn copies(backup: &PrimaryBackup, me: NodeId, primary: &Primary, entry: &Entry) -> Count {
    let waits_for_all = backup.acknowledge == Acknowledge::All;
    let servers = backup.server_ids().filter(|it| !waits_for_all || primary.is_in_sync(*it));
    let asked: Vec<NodeId> = servers.map(|server| backup.node_of(server)).collect();
    let needed = if waits_for_all { asked.len() } else { majority(backup.servers).into() };
    let has_copy = |node: NodeId| {
        node == me || primary.copied_by(backup.server_of(node)) > Some(primary.acknowledged)
    };
    Count::new(words::COPIES, needed, asked)
        .about(value(entry.key, entry.value))
        .counting(&has_copy)
}

fn put_primary(shown: &mut Shown, primary: ServerId, term: u16) {
    let cell = Cell::of(&primary).with_detail(localized!("term {term}", "任期 {term}"));
    shown.put(PRIMARY, cell.tinted(Tint::Term(term.into())));
}

fn put_monitor(shown: &mut Shown, backup: &PrimaryBackup, monitor: &Monitor) {
    put_primary(shown, monitor.primary, monitor.term);
    let Some(reports) = &monitor.reports else { return };
    shown.detail = Some(localized!("fails over", "故障转移中"));
    // Any server that is in sync has every acknowledged write.
    let needs_one = backup.promote == Promote::Any || backup.acknowledge == Acknowledge::All;
    let is_eligible = |server: &ServerId| {
        backup.promote == Promote::Any || !needs_one || monitor.in_sync.contains(*server)
    };
    let asked = backup.server_ids().filter(is_eligible).map(|it| backup.node_of(it)).collect();
    let needed = if needs_one { 1 } else { majority(backup.servers).into() };
    let has_reported = |node| reports.iter().any(|report| backup.node_of(report.server) == node);
    shown.put(REPORTS, Count::new(REPORTS_NOUN, needed, asked).counting(&has_reported));
}

pub fn marks(backup: &PrimaryBackup, observed: &Observed<PrimaryBackup>) -> Vec<ShownMark> {
    let lost = observed.findings.iter().rev().find_map(|finding| match **finding {
        Finding::Lost { key, value, primary } => Some((key, value, primary)),
        _ => None,
    });
    let servers = backup.server_ids().map(|server| backup.node_of(server));
    let logs: Vec<(NodeId, &Log)> = servers
        .filter_map(|node| match observed.world.node(node).synced {
            Record::Server { log, .. } => Some((node, log)),
            _ => None,
        })
        .collect();
    if let Some((key, value, primary)) = lost {
        return vec![clients::lost_write(LOG, &logs, (key, value), backup.node_of(primary))];
    }
    Vec::from_iter(observed.findings.iter().rev().find_map(|finding| match **finding {
        Finding::Answer(broken) => Some(clients::wrong_answer(broken, Vec::new())),
        Finding::TwoPrimaries { old, new } => {
            let text = localized!("{old} and {new} both served", "{old} 和 {new} 都提供了服务");
            Some(ShownMark::violation(text, Vec::new()))
        }
        Finding::Lost { .. } | Finding::Apart { .. } => None,
    }))
}

pub fn message(_: &PrimaryBackup, message: &Message) -> ShownMessage {
    let shown = ShownMessage::labelled(message.label());
    let shown = match message {
        Message::Ask { access, .. } => {
            shown.shortened_to(LocalizedText::same(request_payload(*access)))
        }
        Message::Copy { log, .. } => match log.last() {
            Some(entry) => shown.carrying(LocalizedText::same(entry)),
            None => shown,
        },
        Message::Copied { .. } | Message::Report { .. } => shown.counted(Report::default()),
        _ => shown,
    };
    match *message {
        Message::Copy { term, .. }
        | Message::Copied { term, .. }
        | Message::Alive { term, .. }
        | Message::Lease { term, .. }
        | Message::Stop { term }
        | Message::Lead { term, .. }
        | Message::Follow { term, .. } => shown.tinted(Tint::Term(term.into())),
        _ => shown,
    }
}
