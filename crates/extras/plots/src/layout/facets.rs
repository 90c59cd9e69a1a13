//! Arranges the settings in columns and rows. Columns are the values of the first parameter, and
//! rows are the sides and the values of the second.

use splitbrain_base::lang::Lang;
use splitbrain_experiment::plot::LINES_MAX;
use splitbrain_experiment::setting::{Axis, Grid};

pub(super) struct Facets {
    pub(super) columns: Dimension,
    pub(super) rows: Dimension,
    /// The setting in each row and column.
    pub(super) settings: Vec<Vec<usize>>,
}

#[derive(Default)]
pub(super) struct Dimension {
    pub(super) title: String,
    /// The values as tick labels, such as `11`.
    pub(super) labels: Vec<String>,
    /// The values with the parameter's key, such as `latency=11`.
    pub(super) names: Vec<String>,
    /// The values in ascending order, if all are numbers.
    pub(super) numbers: Option<Vec<u64>>,
}

impl Dimension {
    /// The dimension of a swept parameter, and the index in `axis` of each of its values.
    fn of_axis(axis: &Axis, lang: Lang) -> (Dimension, Vec<usize>) {
        let mut order: Vec<usize> = (0..axis.values.len()).collect();
        if axis.is_numeric() {
            order.sort_unstable_by_key(|index| (axis.values[*index].number, *index));
        }
        let values = || order.iter().map(|index| &axis.values[*index]);
        let dimension = Dimension {
            title: axis.title.get(lang).to_string(),
            labels: values().map(|value| value.label.clone()).collect(),
            names: values().map(|value| format!("{}={}", axis.key, value.label)).collect(),
            numbers: values().map(|value| value.number).collect(),
        };
        (dimension, order)
    }

    fn of_names(names: Vec<String>) -> Dimension {
        Dimension { labels: names.clone(), names, ..Dimension::default() }
    }
}

impl Facets {
    pub(super) fn new(grid: &Grid, lang: Lang) -> Facets {
        let Some(first) = grid.axes.first() else {
            return Facets {
                columns: Dimension::of_names(grid.sides.clone()),
                rows: Dimension::of_names(vec![String::new()]),
                settings: vec![(0..grid.settings.len()).collect()],
            };
        };
        let (columns, across) = Dimension::of_axis(first, lang);
        let row = |side: usize, second: Option<usize>| -> Vec<usize> {
            let values = |first: &usize| [*first].into_iter().chain(second).collect::<Vec<_>>();
            across.iter().filter_map(|first| grid.find(side, &values(first))).collect()
        };
        let sides = 0..grid.sides.len();
        let Some(second) = grid.axes.get(1) else {
            let names = if sides.len() > 1 { grid.sides.clone() } else { vec![String::new()] };
            let settings = sides.map(|side| row(side, None)).collect();
            return Facets { columns, rows: Dimension::of_names(names), settings };
        };
        let (mut rows, down) = Dimension::of_axis(second, lang);
        if sides.len() > 1 {
            let names = |side| rows.names.iter().map(move |name| format!("{side}, {name}"));
            rows = Dimension::of_names(grid.sides.iter().flat_map(names).collect());
        }
        let pairs = sides.flat_map(|side| down.iter().map(move |second| (side, *second)));
        let settings = pairs.map(|(side, second)| row(side, Some(second))).collect();
        Facets { columns, rows, settings }
    }

    /// The row and the column of a setting.
    pub(super) fn place(&self, setting: usize) -> (usize, usize) {
        let column = |row: &Vec<usize>| row.iter().position(|other| *other == setting);
        let mut rows = self.settings.iter().enumerate();
        rows.find_map(|(index, row)| Some((index, column(row)?))).unwrap_or_default()
    }

    pub(super) fn transposed(self) -> Facets {
        let column = |index: usize| self.settings.iter().map(|row| row[index]).collect();
        let settings = (0..self.columns.labels.len()).map(column).collect();
        Facets { columns: self.rows, rows: self.columns, settings }
    }
}

/// Picks up to five of `count` indices, evenly spread. `chosen` replaces the nearest of them, so
/// that selecting a line leaves the others in place.
pub(super) fn spread(count: usize, chosen: usize) -> Vec<usize> {
    let shown = count.min(LINES_MAX);
    let gaps = (shown - 1).max(1);
    let mut picks: Vec<usize> =
        (0..shown).map(|nth| (nth * (count - 1) + gaps / 2) / gaps).collect();
    if let Some(nearest) = picks.iter_mut().min_by_key(|pick| pick.abs_diff(chosen)) {
        *nearest = chosen;
    }
    picks
}
