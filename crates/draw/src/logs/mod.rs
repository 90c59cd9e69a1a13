//! The servers' logs on the stage. They are lists of the nodes' description, whose entries can be
//! asked why they are committed or not.

mod strings;

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_layout::Rect;
use splitbrain_presentation::cluster::description::Description;
use splitbrain_presentation::cluster::roles::TermKind;
use splitbrain_presentation::player::{ClusterInfo, Moment, Player};
use splitbrain_presentation::shown::Item;
use splitbrain_presentation::topics::logs::explanation::{CellId, Explanation, explain};
use splitbrain_presentation::topics::logs::shown::add_logs;
use splitbrain_presentation::topics::logs::table::{CommitsAtCrashes, LogTable};
use splitbrain_stage::Stage;
use splitbrain_stage::state::State;
use yew::prelude::*;

use crate::cluster::cells::{CellClick, Cells, Summary};
use crate::cluster::shapes::{path, rounded};
use crate::svg::{area, is_press};

/// The least width and height of a target.
const HIT: f64 = 26.0;

/// What the reader has chosen to see of the logs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LogChoice {
    /// The entry to explain.
    pub picked: Option<CellId>,
    /// The number of latest indexes that are out of view.
    pub back: u32,
}

#[derive(PartialEq)]
pub struct LogCells {
    pub table: LogTable,
    /// That of the picked entry.
    explanation: Option<Explanation>,
    /// The name of each node.
    names: Vec<String>,
    /// The protocol's word for the number in a cell: term, ballot or view.
    term_word: &'static str,
    lang: Lang,
}

/// The logs for an image; `None` if the protocol replicates no log.
pub fn at(player: &dyn Player, at: Moment, lang: Lang) -> Option<Rc<dyn Cells>> {
    let table = LogTable::at(player, at, &mut CommitsAtCrashes::default())?;
    Some(Rc::new(LogCells::new(table, player.cluster(), None, lang)))
}

impl LogCells {
    pub fn new(
        table: LogTable,
        cluster: &ClusterInfo,
        picked: Option<CellId>,
        lang: Lang,
    ) -> LogCells {
        let word = cluster.message_kinds.iter().find_map(|kind| kind.term);
        LogCells {
            explanation: picked
                .and_then(|(_, index)| explain(&table, cluster, index..=index, picked)),
            names: cluster.nodes.iter().map(|node| node.name.clone()).collect(),
            term_word: word.unwrap_or(TermKind::Term).word().get(lang),
            table,
            lang,
        }
    }
}

impl Cells for LogCells {
    fn complete(&self, description: &mut Description) {
        add_logs(description, &self.table);
    }

    /// A button over each entry, and one that shows earlier entries.
    fn draw(&self, _: &Stage, state: &State, on_click: Option<&Callback<CellClick>>) -> Html {
        let Some(on_click) = on_click else { return Html::default() };
        let (table, mut rows) = (&self.table, Vec::new());

        for server in &table.logs.servers {
            let (node, mut shapes) = (server.node, Vec::new());
            for placed in state.nodes.get(node.index()).iter().flat_map(|it| &it.items) {
                let index = placed.place.key;
                let item = placed.item.as_ref().map(|described| &described.item);
                let is_entry = matches!(item, Some(Item::Cell(cell)) if cell.term.is_some());
                if !is_entry {
                    continue;
                }
                let Some(found) = table.cell(server, index) else { continue };
                let is_explained =
                    self.explanation.as_ref().is_some_and(|it| it.cell == Some((node, index)));
                shapes.extend(
                    is_explained.then(|| path("explained", rounded(placed.room, 2.0, 4.0))),
                );
                let mut name = strings::entry(table, &found, index, self.term_word, self.lang);
                if !table.logs.counts(table.byzantine.original(node)) {
                    name.push_str(strings::NO_VOTER.get(self.lang));
                }
                let click = CellClick::Entry(node, index);
                shapes.push(button(&placed.room, &name, Some(is_explained), on_click, click));
            }
            let name = self.names[node.index()].clone();
            rows.push(html! { <g class="row" role="group" aria-label={name}>{ for shapes }</g> });
        }

        if let Some((room, first)) = state.earlier {
            let click = CellClick::Back(table.logs.longest().saturating_sub(first - 1));
            let target = Rect::around(room.centre(), HIT, HIT);
            rows.push(button(&target, strings::EARLIER.get(self.lang), None, on_click, click));
        }

        html! { <g class="logs">{ for rows }</g> }
    }

    fn summary(&self) -> Option<Summary> {
        let Explanation { headline, answer, rule, .. } = self.explanation.as_ref()?;
        let [headline, text] = [headline, answer].map(|it| it.get(self.lang).into());
        Some(Summary { headline, text, rule: *rule })
    }
}

/// An invisible button over a box.
fn button(
    room: &Rect,
    name: &str,
    is_pressed: Option<bool>,
    on_click: &Callback<CellClick>,
    click: CellClick,
) -> Html {
    let on_key = on_click.clone();
    let pressed = click.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if is_press(&event) {
            on_key.emit(pressed.clone());
        }
    };
    html! {
        <g
            role="button" tabindex="0" aria-pressed={is_pressed.map(|it| it.to_string())}
            onclick={on_click.reform(move |_| click.clone())} {onkeydown}
        >
            <title>{ name }</title>
            { area(room, classes!("hit")) }
            { area(room, classes!("focus")) }
        </g>
    }
}
