//! The table of what clients saw, in Details.

use std::rc::Rc;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_draw::memo::memo;
use splitbrain_judge::operation::Action;
use splitbrain_presentation::events::lanes::{ClientOperation, OperationEnd, value_word};
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::script::table::{Cell, Table, Tone};
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::features::table;
use crate::state::model::SharedPlayer;
use crate::ui::context::RenderContext;

/// The most operations listed; the latest are shown.
const OPERATIONS_MAX: usize = 6;

struct OverviewProps {
    lang: Lang,
    player: SharedPlayer,
    generation: u32,
    at: Moment,
}

impl PartialEq for OverviewProps {
    fn eq(&self, other: &OverviewProps) -> bool {
        Rc::ptr_eq(&self.player, &other.player)
            && (self.lang, self.generation, self.at.applied)
                == (other.lang, other.generation, other.at.applied)
    }
}

pub fn card(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let at = run.playhead;
    let player = run.player.borrow();
    let lanes = player.clients().lanes();
    if lanes.operations.is_empty() {
        return Html::default();
    }
    // A real program's log does not say which request an entry is for.
    if context.derived.logs.logs.is_some() && run.whole.is_some() {
        return context.loaded.logs.map(|views| (views.attempts)(context)).unwrap_or_default();
    }
    let props = OverviewProps {
        lang: ui.lang,
        player: run.player.clone(),
        generation: model.generation,
        at,
    };
    memo(draw, props)
}

fn draw(props: &OverviewProps) -> Html {
    let player = &**props.player.borrow();
    let table = operations(player, props.at);
    table::draw(props.lang, &table, Html::default(), None)
}

fn name(player: &dyn Player, node: NodeId) -> LocalizedText {
    LocalizedText::same(&player.cluster().nodes[node.index()].name)
}

fn operations(player: &dyn Player, at: Moment) -> Table {
    let all = &player.clients().lanes().operations;
    let asked = &all[..all.partition_point(|operation| operation.asked.event < at.applied)];
    let latest = &asked[asked.len().saturating_sub(OPERATIONS_MAX)..];
    let row = |operation: &ClientOperation| {
        let cells = vec![request(player, operation), response(operation, at)];
        (name(player, operation.client), cells)
    };
    Table {
        title: localized!("What clients saw", "客户端看到的结果"),
        columns: vec![
            localized!("Client", "客户端"),
            localized!("Request", "请求"),
            localized!("Response", "响应"),
        ],
        rows: latest.iter().map(row).collect(),
        ..Table::default()
    }
}

fn request(player: &dyn Player, operation: &ClientOperation) -> Cell {
    let key = player.clients().lanes().key_name(operation.access.key);
    let text = match operation.access.action {
        Action::Read(_) => localized!("read {key}", "读取 {key}"),
        Action::Update(..) => localized!("update {key}", "更新 {key}"),
        Action::Write(value) => {
            let value = value_word(value);
            localized!("write {key} = {value}", "写入 {key} = {value}")
        }
    };
    Cell(text, Tone::Plain)
}

fn response(operation: &ClientOperation, at: Moment) -> Cell {
    match (operation.end, operation.access.action) {
        (OperationEnd::Answered(end), Action::Read(value)) if end.event < at.applied => {
            Cell(LocalizedText::same(value_word(value)), Tone::Plain)
        }
        (OperationEnd::Answered(end), _) if end.event < at.applied => {
            Cell(localized!("OK", "成功"), Tone::Decided)
        }
        (OperationEnd::Failed(end), _) if end.event < at.applied => {
            Cell(localized!("failed", "失败"), Tone::Refused)
        }
        (OperationEnd::Abandoned(end), _) if end.event < at.applied => {
            Cell(localized!("no reply", "无响应"), Tone::Refused)
        }
        _ => Cell(localized!("waiting", "等待中"), Tone::Pending),
    }
}
