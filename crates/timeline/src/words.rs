//! Durations and verdicts in words.

use splitbrain_base::lang::Lang;
use splitbrain_base::text;
use splitbrain_presentation::player::{Player, ViolationView};
use splitbrain_presentation::text::words::property_name;
use splitbrain_sim::protocol::PropertyKind;

/// A duration, or a time since the start, rounded for reading.
pub(crate) fn duration(us: u64) -> String {
    match us {
        1..1_000 => format!("{us}\u{a0}µs"),
        ..10_000_000 => format!("{}\u{a0}ms", us / 1_000),
        _ => format!("{}.{}\u{a0}s", us / 1_000_000, us / 100_000 % 10),
    }
}

/// The name of a violated property, with its verdict.
pub fn verdict(player: &dyn Player, found: &ViolationView, lang: Lang) -> String {
    let name = property_name(player.cluster(), found.property);
    match player.cluster().properties[found.property].property.kind {
        PropertyKind::Safety => text!(lang, "✗ {} violated", "✗ 违反了{}", name.get(lang)),
        PropertyKind::Liveness => text!(lang, "✗ {} stalled", "✗ {}停滞", name.get(lang)),
    }
}
