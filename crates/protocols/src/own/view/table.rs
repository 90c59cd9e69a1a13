//! The `table` of a script.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::script::table::{Cell, Checks, Table, Tone};
use splitbrain_presentation::verdict::checks::Check;
use splitbrain_script::interpreter::{self, REACTION_STEPS_MAX};
use splitbrain_script::value::Value;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world_view::WorldView;

use crate::own::formulas::View;
use crate::own::history::levels;
use crate::own::view::label;
use crate::own::{Memory, OwnProtocol};

/// The page shows fewer, and marks a table that goes on.
const ROWS_MAX: usize = 30;
const COLUMNS_MAX: usize = 8;
const TONES: [(&str, Tone); 3] =
    [("pending", Tone::Pending), ("done", Tone::Decided), ("failed", Tone::Refused)];

impl OwnProtocol {
    /// See `ScriptView::table`.
    pub(super) fn declared_table(
        &self,
        world: &dyn WorldView<OwnProtocol>,
        checks: Checks,
    ) -> Option<Table> {
        let script = &self.program.script;
        let declared = script.appearance.table.as_ref()?;
        let [title, summary] = self.program.title_and_description(&declared.text);

        let mut table = Table { title, summary, phases: self.verdicts(checks), ..Table::default() };

        let (no_past, mut steps_left) = (Memory::default(), REACTION_STEPS_MAX);
        let mut view = View::new(&self.program, world, &no_past);
        view.prefers_memory = true;

        match interpreter::judge(script, &declared.condition, &view, &mut steps_left) {
            _ if view.has_read_past.get() => {
                table.summary = localized!(
                    "A table cannot read `answers` or `remember`.",
                    "表格不能读取 `answers` 或 `remember`。"
                );
            }
            Ok(Value::List(rows)) if rows.list.iter().all(is_row) => {
                table.nodes = node_rows(&rows.list).unwrap_or_default();
                let mut rows = rows.list.iter().take(ROWS_MAX).map(|row| {
                    (0..).map_while(|column| row.item(column)).map(|value| self.cell(value))
                });
                table.columns.extend(rows.next().into_iter().flatten().map(|cell| cell.0));
                let headed = rows.filter_map(|mut row| Some((row.next()?.0, row.collect())));
                table.rows.extend(headed);
            }
            Ok(_) => {
                table.summary = localized!(
                    "A table is a list of rows, each a list of 1 to {COLUMNS_MAX} cells.",
                    "表格是行的列表，每行是 1 到 {COLUMNS_MAX} 个单元格的列表。"
                );
            }
            Err(error) => table.summary = self.program.placed(&error),
        }
        Some(table)
    }
}

/// The node that begins each row under the headings; `None` unless each has a node of its own.
fn node_rows(rows: &[Value]) -> Option<Vec<NodeId>> {
    let mut nodes: Vec<NodeId> = Vec::new();
    for row in rows.iter().take(ROWS_MAX).skip(1) {
        let Value::Node(node) = row.item(0)? else { return None };
        if nodes.iter().any(|known| known.0 == node.id) {
            return None;
        }
        nodes.push(NodeId(node.id));
    }
    Some(nodes)
}

fn is_row(row: &Value) -> bool {
    matches!(row, Value::List(_)) && (1..=COLUMNS_MAX).contains(&row.count())
}

fn plotted(value: &Value) -> Option<Cell> {
    let Value::Number(number) = value.get(&Value::text("plot"))? else { return None };
    Some(Cell(LocalizedText::same(number.to_string()), Tone::Plotted(*number)))
}

fn crossed(text: LocalizedText) -> Cell {
    Cell(localized!("✗ {}", "✗ {}", text), Tone::Refused)
}

impl OwnProtocol {
    /// A row for each level of `judge`.
    fn verdicts(&self, checks: Checks) -> Vec<(LocalizedText, Vec<Cell>)> {
        let mut levels = levels::declared(&self.program.script).peekable();
        if levels.peek().is_none() {
            return Vec::new();
        }
        let cluster = self.cluster();
        let checks = checks();
        let rows = levels.filter_map(|level| {
            let cell = match checks.get(cluster.index_of(level.property)?)? {
                Check::Holds => Cell(localized!("holds", "成立"), Tone::Decided),
                Check::Violated => crossed(localized!("violated", "已违反")),
                Check::NotChecked(_) => Cell(localized!("not checked", "未检查"), Tone::Plain),
            };
            let [en, zh] = [Lang::En, Lang::Zh].map(|lang| level.text.name(lang));
            Some((LocalizedText::new(en, zh), vec![cell]))
        });
        rows.collect()
    }

    /// `{entry: x, term: 2, committed: true}` is an entry of a log.
    fn entry(&self, value: &Value) -> Option<Cell> {
        let field = |name| value.get(&Value::text(name));
        let Value::Number(term) = field("term")? else { return None };
        let is_committed = field("committed").is_some_and(Value::holds);
        let tone = Tone::Entry { term: u32::try_from(*term).ok()?, is_committed };
        Some(Cell(self.program.translated(label(field("entry")?.clone())), tone))
    }

    /// A map such as `{done: x}` is `x` in that tone. `{wrong: x}` also has a cross.
    fn cell(&self, value: &Value) -> Cell {
        let toned = |(key, tone): &(&str, Tone)| Some((value.get(&Value::text(key))?, *tone));
        let is_single = matches!(value, Value::Map(_)) && value.count() == 1;
        if is_single && let Some(wrong) = value.get(&Value::text("wrong")) {
            let Cell(text, _) = self.cell(wrong);
            return if text.is_empty() { Cell::default() } else { crossed(text) };
        }
        if let Some(cell) = self.entry(value) {
            return cell;
        }
        if is_single && let Some(cell) = plotted(value) {
            return cell;
        }
        let toned = if is_single { TONES.iter().find_map(toned) } else { None };
        match toned.unwrap_or((value, Tone::Plain)) {
            (Value::None, _) => Cell::default(),
            (value, tone) => Cell(self.program.translated(label(value.clone())), tone),
        }
    }
}
