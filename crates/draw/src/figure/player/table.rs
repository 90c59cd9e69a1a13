//! The table of a protocol's mechanism, in a figure.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_layout::Rect;
use splitbrain_layout::font::Font;
use splitbrain_presentation::script::table::{Cell, Table, Tone};
use splitbrain_presentation::topics::logs::term_class;
use yew::prelude::*;

use crate::figure::player::shapes::{CARD_PADDING, inset, remark, rounded};
use crate::figure::text::{paragraph, words_in};

const TITLE_HEIGHT: f64 = 24.0;
const HEAD_HEIGHT: f64 = 20.0;
const SUMMARY_HEIGHT: f64 = 56.0;
/// A lower card has no summary.
const ROOMY: f64 = 200.0;
const ROW_MIN: f64 = 20.0;
const ROW_MAX: f64 = 38.0;
/// A figure grows for so many rows, each with room for two lines.
const ROWS_MAX: usize = 14;
const ROW_USUAL: f64 = 29.0;
const FONT_PX: f64 = 12.0;
/// The wider of the fonts in a table.
const BOLD: Font = Font::bold(FONT_PX);

type Row = (LocalizedText, Vec<Cell>);

/// The height of a card that has room for the table.
pub fn height(table: &Table) -> f64 {
    let rows = (table.phases.len() + table.rows.len()).min(ROWS_MAX) as f64;
    let below = if table.summary.is_empty() { 0.0 } else { SUMMARY_HEIGHT };
    2.0 * CARD_PADDING + TITLE_HEIGHT + HEAD_HEIGHT + rows * ROW_USUAL + below + 4.0
}

pub fn draw(table: &Table, room: &Rect, lang: Lang) -> Html {
    let summary = table.summary.get(lang);
    let below = if summary.is_empty() || room.height() < ROOMY { 0.0 } else { SUMMARY_HEIGHT };
    let heads = if table.columns.is_empty() { 6.0 } else { HEAD_HEIGHT };
    let free = room.height() - TITLE_HEIGHT - heads - below - 4.0;
    let capacity = ((free / ROW_MIN) as usize).saturating_sub(table.phases.len()).max(2);
    let is_cut = table.rows.len() > capacity;
    let rows = &table.rows[..if is_cut { capacity - 1 } else { table.rows.len() }];
    let count = table.phases.len() + rows.len() + usize::from(is_cut);
    let height = (free / count.max(1) as f64).min(ROW_MAX);
    let line = |top, height| Rect::new(room.left, top, room.width(), height);

    let title = line(room.top, TITLE_HEIGHT - 4.0);
    let mut shapes = vec![paragraph("strong", &title, &[13.0, 12.0, 11.0], table.title.get(lang))];
    let mut top = room.top + TITLE_HEIGHT;
    let names = table.phases.iter().map(|(name, _)| 12.0 + BOLD.width(name.get(lang)));
    let names = names.fold(0.0, f64::max).min(room.width() / 3.0);
    for phase in &table.phases {
        let mut widths = vec![(room.width() - names) / phase.1.len().max(1) as f64; phase.1.len()];
        widths.insert(0, names);
        shapes.push(row(phase, &divided(&line(top, height), &widths), lang));
        top += height;
    }
    let widths = column_widths(&table.columns, rows, lang);
    let slots = divided(&line(top, heads), &widths);
    for (column, (name, slot)) in table.columns.iter().zip(&slots).enumerate() {
        let class = if column == 0 { "quiet" } else { "quiet middle" };
        shapes.push(cell_words(class, slot, name.get(lang)));
    }
    top += heads;
    for content in rows {
        shapes.push(row(content, &divided(&line(top, height), &widths), lang));
        top += height;
    }
    if is_cut {
        shapes.push(cell_words("quiet", &line(top, height), "…"));
    }
    if below > 0.0 {
        shapes.push(remark(&line(room.bottom - below, below), summary));
    }
    html! { <g class="saved">{ for shapes }</g> }
}

/// The width of the widest text in each column.
fn column_widths(columns: &[LocalizedText], rows: &[Row], lang: Lang) -> Vec<f64> {
    let heads = columns.iter().map(|name| name.get(lang).to_string()).collect::<Vec<_>>();
    let rows = rows.iter().map(|(heading, cells)| {
        let cells = cells.iter().map(|cell| words(cell, lang));
        [heading.get(lang).to_string()].into_iter().chain(cells).collect::<Vec<_>>()
    });
    let mut widths: Vec<f64> = Vec::new();
    for texts in rows.chain([heads]) {
        widths.resize(widths.len().max(texts.len()), 0.0);
        for (width, text) in widths.iter_mut().zip(&texts) {
            *width = width.max(8.0 + BOLD.width(text));
        }
    }
    widths
}

/// Divides a line in proportion to these widths.
fn divided(line: &Rect, widths: &[f64]) -> Vec<Rect> {
    let scale = line.width() / widths.iter().sum::<f64>().max(1.0);
    let mut left = line.left;
    let slot = |width: &f64| {
        left += width * scale;
        Rect::new(left - width * scale, line.top, width * scale, line.height())
    };
    widths.iter().map(slot).collect()
}

fn row((heading, cells): &Row, slots: &[Rect], lang: Lang) -> Html {
    let Some((first, slots)) = slots.split_first() else { return Html::default() };
    let cells = cells.iter().zip(slots).map(|(content, slot)| {
        let class = match content {
            Cell(text, _) if text.is_empty() => "cell",
            Cell(_, Tone::Plain | Tone::Plotted(_)) => "cell",
            Cell(_, Tone::Entry { .. }) => "",
            Cell(_, Tone::Pending) => "cell pending",
            Cell(_, Tone::Decided) => "cell decided",
            Cell(_, Tone::Refused) => "cell refused",
        };
        let room = &inset(slot, 1.5, 1.5);
        let is_entry = matches!(content.1, Tone::Entry { .. });
        let look = if is_entry { "strong middle" } else { "middle" };
        let words = cell_words(look, room, &words(content, lang));
        let cell = html! { <>{ rounded(class, room, 6.0) }{ words }</> };
        let Tone::Entry { term, is_committed } = content.1 else { return cell };
        let class = classes!("entry", term_class(term), is_committed.then_some("solid"));
        html! { <g {class}>{ cell }</g> }
    });
    html! { <>{ cell_words("strong", first, heading.get(lang)) }{ for cells }</> }
}

fn words(Cell(text, tone): &Cell, lang: Lang) -> String {
    match tone {
        _ if text.is_empty() => "–".to_string(),
        Tone::Decided => format!("✓ {}", text.get(lang)),
        Tone::Entry { term, .. } => format!("{term} · {}", text.get(lang)),
        _ => text.get(lang).to_string(),
    }
}

fn cell_words(class: &'static str, room: &Rect, text: &str) -> Html {
    words_in(class, room, [FONT_PX, FONT_PX - 1.5], text)
}
