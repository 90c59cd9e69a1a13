//! The command `export`: writes a run in the format of another tool.

use std::io::Write;

use splitbrain::presentation::export::{self, Format};
use splitbrain::presentation::player::Player;
use splitbrain::sim::time::Time;

use super::foreign::{self, Input};
use super::{Order, Stop, order, played, said, warn};

/// Exports a run; of several compared runs, the first.
pub fn export(format: &str, options: &[&str], out: &mut impl Write) -> Result<(), Stop> {
    let found = Format::ALL.into_iter().find(|known| known.name() == format);
    let format = found.ok_or_else(|| {
        let known: Vec<&str> = Format::ALL.iter().map(|known| known.name()).collect();
        said(format!("there is no format \"{format}\" (known: {})", known.join(", ")))
    })?;
    let order = order("export", options)?;
    let input = foreign::input(order.input)?;
    if let Input::Trace(linked) = &input {
        return foreign::export(format, linked, &order, out);
    }
    let (sides, warning) = played(&order, input)?;
    if let Some(side) = sides.first() {
        write(format, &*side.player, &order, out)?;
    }
    warn(warning, out)
}

/// Refuses a part of a run that ends before it begins.
pub fn check_part(from: Time, to: Time) -> Result<(), Stop> {
    if from <= to {
        return Ok(());
    }
    Err(said(format!("the part from {from} ms to {to} ms ends before it begins")))
}

/// Writes the part of a run that is asked for, with a warning if the other tool won't take it.
pub fn write(
    format: Format,
    player: &dyn Player,
    order: &Order,
    out: &mut impl Write,
) -> Result<(), Stop> {
    if format == Format::History && order.from.is_some() {
        return Err(said("a history begins with its run: leave --from out"));
    }
    let (from, to) = (order.from.unwrap_or(Time::ZERO), order.to.unwrap_or(Time(u64::MAX)));
    check_part(from, to)?;
    let text = format.write(player, export::part(player, from, to));
    out.write_all(text.as_bytes())?;
    warn(format.warning(&text).map(|warning| warning.en), out)
}
