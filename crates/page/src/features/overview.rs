//! The card of a protocol without a table of its own: what members believe of each other, what
//! clients have asked, or what nodes hold.

use std::rc::Rc;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_draw::grid::labels::health;
use splitbrain_draw::memo::memo;
use splitbrain_judge::operation::Action;
use splitbrain_presentation::internal::table::{Cell, Table, Tone};
use splitbrain_presentation::lanes::{ClientOperation, HeldSpan, OperationEnd, value_word};
use splitbrain_presentation::membership::{BeliefChange, Health};
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::features::story::what_happened::what_happened;
use crate::features::table;
use crate::state::model::SharedPlayer;
use crate::ui::context::RenderContext;

/// The most operations listed; the latest are shown.
const OPERATIONS_MAX: usize = 6;
/// The most members whose beliefs fit in the matrix.
const MEMBERS_MAX: usize = 10;

struct OverviewProps {
    lang: Lang,
    player: SharedPlayer,
    generation: u32,
    at: Moment,
    /// The number of leases and beliefs that have expired. Expiry is not an event, so this is what
    /// triggers the redraw.
    expired: usize,
}

impl PartialEq for OverviewProps {
    fn eq(&self, other: &OverviewProps) -> bool {
        Rc::ptr_eq(&self.player, &other.player)
            && (self.lang, self.generation, self.at.applied, self.expired)
                == (other.lang, other.generation, other.at.applied, other.expired)
    }
}

pub fn card(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let at = model.story.revealed(run.playhead);
    let player = run.player.borrow();
    let lanes = player.lanes();
    let has_matrix = player.belief_changes().is_some() && run.cluster.nodes.len() <= MEMBERS_MAX;
    if !has_matrix && lanes.operations.is_empty() && lanes.held.is_empty() {
        return html! { <div class="mechanism">{ what_happened(context) }</div> };
    }
    let expired = lanes.held.iter().filter(|span| span.expires.is_some_and(|end| end <= at.time));
    let props = OverviewProps {
        lang: ui.lang,
        player: run.player.clone(),
        generation: model.generation,
        at,
        expired: expired.count(),
    };
    memo(draw, props)
}

fn draw(props: &OverviewProps) -> Html {
    let player = &**props.player.borrow();
    let table = match player.belief_changes() {
        Some(changes) => beliefs(player, changes, props.at),
        None if player.lanes().operations.is_empty() => holdings(player, props.at),
        None => operations(player, props.at),
    };
    table::draw(props.lang, &table, Html::default(), None)
}

fn name(player: &dyn Player, node: NodeId) -> LocalizedText {
    LocalizedText::same(&player.cluster().nodes[node.index()].name)
}

/// A row for each member, with what it believes of each other one.
fn beliefs(player: &dyn Player, changes: &[BeliefChange], at: Moment) -> Table {
    let nodes = || player.cluster().nodes.iter().map(|node| node.id);
    let past = &changes[..changes.partition_point(|change| change.event < at.applied)];
    let cell = |observer: NodeId, subject: NodeId| {
        let latest =
            past.iter().rfind(|change| (change.observer, change.subject) == (observer, subject));
        match latest.map(|change| change.after.health).unwrap_or_default() {
            Health::Alive => Cell::default(),
            Health::Suspect => Cell(LocalizedText::same("?"), Tone::Pending),
            Health::Dead => Cell(LocalizedText::same("✕"), Tone::Refused),
        }
    };
    let row = |observer| (name(player, observer), nodes().map(|of| cell(observer, of)).collect());
    let [alive, suspect, dead] = [Health::Alive, Health::Suspect, Health::Dead]
        .map(health)
        .map(|word| LocalizedText::new(word.en, word.zh));
    Table {
        title: localized!("Each row’s view of the members", "每一行的节点对各成员的判断"),
        columns: [LocalizedText::default()]
            .into_iter()
            .chain(nodes().map(|node| name(player, node)))
            .collect(),
        rows: nodes().map(row).collect(),
        summary: localized!("– {}, ? {}, ✕ {}", "– {}，? {}，✕ {}", alive, suspect, dead),
        ..Table::default()
    }
}

fn operations(player: &dyn Player, at: Moment) -> Table {
    let all = &player.lanes().operations;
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
    let key = player.lanes().key_name(operation.access.key);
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

/// Builds a table of what each node holds, omitting nodes that never hold anything. A node's mere
/// belief that it holds something is styled as pending.
fn holdings(player: &dyn Player, at: Moment) -> Table {
    let is_current = |span: &&HeldSpan| {
        span.from.event < at.applied
            && span.to.is_none_or(|to| to.event >= at.applied)
            && span.expires.is_none_or(|end| end > at.time)
    };
    let row = |node: NodeId| {
        let own = || player.lanes().held.iter().filter(move |span| span.node == node);
        own().next()?;
        let cell = own().find(is_current).map(|HeldSpan { holding, .. }| {
            Cell(holding.text.clone(), if holding.is_belief { Tone::Pending } else { Tone::Plain })
        });
        Some((name(player, node), vec![cell.unwrap_or_default()]))
    };
    Table {
        title: localized!("What each node holds", "各节点持有的内容"),
        rows: player.cluster().nodes.iter().filter_map(|node| row(node.id)).collect(),
        ..Table::default()
    }
}
