//! The results of an experiment as CSV, with one row for each run.

use std::io::{self, Write};

use splitbrain_presentation::measures::{Cutoff, Measure, Row, Unit};

use crate::spreadsheet::as_text;
use crate::table::Table;
use crate::valid::ValidExperiment;
use crate::vary::decimal;

/// Returns the rows of the table, by setting and then by seed.
pub fn write(experiment: &ValidExperiment, table: &Table) -> String {
    let mut bytes = Vec::new();
    write_to(experiment, table, &mut bytes).expect("a vector takes any bytes");
    String::from_utf8_lossy_owned(bytes)
}

/// Writes the same without keeping it in memory. There is a column for each measure that was taken,
/// and its cell is empty if the run has no value.
pub fn write_to(experiment: &ValidExperiment, table: &Table, out: impl Write) -> io::Result<()> {
    let grid = table.grid();
    let first = (0..grid.settings.len()).find_map(|setting| table.rows(setting).first());
    let mut measures = experiment.measures().to_vec();
    measures.retain(|measure| first.is_none_or(|row| row.has(*measure)));
    let mut writer = ::csv::Writer::from_writer(out);
    let mut write = |cells: Vec<String>| {
        writer.write_record(cells.iter().map(|cell| as_text(cell))).map_err(|error| {
            match error.into_kind() {
                ::csv::ErrorKind::Io(error) => error,
                other => io::Error::other(format!("{other:?}")),
            }
        })
    };
    write(header(table, &measures))?;
    for (index, setting) in grid.settings.iter().enumerate() {
        for (seed, row) in (table.first_seed()..).zip(table.rows(index)) {
            let mut cells = vec![grid.sides[setting.side].clone()];
            cells.extend(grid.values_of(setting).map(|value| match value.text.ends_with('u') {
                // A latency in µs is shown in ms, like the others.
                true => value.label.clone(),
                false => value.text.clone(),
            }));
            cells.push(seed.to_string());
            cells.extend(results(row, &measures));
            cells.push(experiment.run_link(index, seed).map_err(io::Error::other)?);
            write(cells)?;
        }
    }
    writer.flush()
}

fn header(table: &Table, measures: &[Measure]) -> Vec<String> {
    let mut rest = vec![String::from("seed")];
    rest.extend(measures.iter().map(|measure| column(*measure)));
    rest.extend(["violated", "cutoff", "not_applicable", "link"].map(String::from));
    let mut names = vec![String::from("protocol")];
    for axis in &table.grid().axes {
        let mut name = axis.key.clone();
        // A script's constant may have any name.
        while names.contains(&name) || rest.contains(&name) {
            name.insert_str(0, "vary_");
        }
        names.push(name);
    }
    [names, rest].concat()
}

fn column(measure: Measure) -> String {
    let unit = match measure.unit() {
        Unit::Micros => "_ms",
        Unit::Ppm => "_percent",
        Unit::Thousandths | Unit::Count | Unit::Flag => "",
    };
    format!("{}{unit}", measure.key())
}

fn results(row: &Row, measures: &[Measure]) -> Vec<String> {
    let value = |measure: &Measure| {
        let places = measure.unit().scale().ilog10();
        row.get(*measure).map_or_default(|value| decimal(value, places))
    };
    let cutoff = match row.cutoff {
        None => "",
        Some(Cutoff::Limit) => "limit",
        Some(Cutoff::ScriptError) => "script_error",
    };
    let skipped: Vec<&str> =
        measures.iter().filter(|it| !row.applies(**it)).map(|it| it.key()).collect();
    let rest = [row.violated.join(" | "), cutoff.to_string(), skipped.join(" | ")];
    measures.iter().map(value).chain(rest).collect()
}
