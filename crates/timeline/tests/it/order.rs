//! What a reader may conclude from the order of the rows. These checks use the steps and the
//! finished rows, and never the marks by which those were placed.

use splitbrain_presentation::player::{LossReason, MessageEnd, Moment, Player};
use splitbrain_sim::protocol::NodeId;
use splitbrain_timeline::rows::{Arrow, Fate, RowKind, Rows, Tail, is_band};
use splitbrain_timeline::step::{Bar, Kind, TimelineStep};

use crate::Outcome;

/// The arrows that stand for one message, each with its row.
pub fn placed(rows: &Rows) -> Vec<(&Arrow, usize)> {
    let placed = rows.arrows.iter().filter_map(|arrow| Some((arrow, arrow.row?)));
    placed.filter(|(_, row)| rows.rows[*row].kind != RowKind::Missed).collect()
}

/// The steps that show a chip, a bar, a finding or a barrier, each with its row.
fn shown(rows: &Rows) -> Vec<(&TimelineStep, usize)> {
    let mut shown = Vec::new();
    for (index, row) in rows.rows.iter().enumerate() {
        let steps = row.steps.iter().filter(|step| step.changes() || step.kind.is_barrier());
        shown.extend(steps.map(|step| (step, index)));
    }
    shown
}

/// The moments of all arrivals, losses and shown steps, each with its row.
fn events(rows: &Rows) -> Vec<(Moment, usize)> {
    let steps = shown(rows).into_iter().map(|(step, row)| (step.at, row));
    steps.chain(placed(rows).into_iter().map(|(arrow, row)| (arrow.ended, row))).collect()
}

/// Dots, heads, chips, bars and faults of one lane are in true order. In a band, a silent receipt
/// may precede the dot.
pub fn lanes_are_in_order(rows: &Rows, steps: &[TimelineStep]) -> Outcome {
    let is_silent = |at: Moment| steps.iter().any(|it| it.at == at && it.is_silent());
    // A lane, a moment and the order within that event, and a row with the height in it.
    let mut marks: Vec<(NodeId, Moment, u8, (usize, u8))> = Vec::new();
    for (step, row) in shown(rows) {
        marks.extend(step.node.map(|node| (node, step.at, 1, (row, 2))));
    }
    for (arrow, row) in placed(rows) {
        if arrow.tail == Tail::Dot {
            marks.push((arrow.sender(), arrow.message.sent, 2, (row, 0)));
        }
        if arrow.fate == Fate::Arrived {
            let is_early = is_band(&rows.arrows_of(row)) && is_silent(arrow.ended);
            marks.push((arrow.receiver(), arrow.ended, 0, (row, u8::from(!is_early))));
        }
    }
    marks.sort();
    for &[earlier, later] in marks.array_windows().filter(|[a, b]| a.0 == b.0 && a.3 > b.3) {
        let is_excused = earlier.3.0 == later.3.0 && later.2 == 0 && is_silent(later.1);
        ensure!(is_excused, "{later:?} stands above {earlier:?}");
    }
    Ok(())
}

/// The chips, bars and faults above a message's start on its sender's lane are exactly those that
/// preceded its sending.
pub fn tails_show_the_senders_state(rows: &Rows) -> Outcome {
    let (shown, placed) = (shown(rows), placed(rows));
    for &(arrow, row) in &placed {
        let sent = arrow.message.sent;
        let start = if let Tail::Track { top, .. } = arrow.tail { top } else { row };
        ensure!(start <= row, "{arrow:?} goes up");
        for &(step, other) in &shown {
            // A finding has a row of its own, across all lanes.
            let is_on_lane =
                step.node == Some(arrow.sender()) && (step.marks_lane() || step.kind.is_barrier());
            let is_wrong = is_on_lane && (step.at <= sent) != (other < start);
            ensure!(!is_wrong, "{arrow:?} starts on the wrong side of {:?}", step.at);
            let passes_fault = step.kind.is_fault() && other < row && step.at > sent;
            ensure!(!passes_fault || arrow.tail != Tail::Dot, "{arrow:?} seems to follow a fault");
        }
        for &(other, other_row) in &placed {
            let is_cause = other.fate == Fate::Arrived
                && other.receiver() == arrow.sender()
                && other.ended <= sent;
            ensure!(!is_cause || other_row <= row, "{arrow:?} stands above its cause");
            let is_alike = other_row == row && other.sender() == arrow.sender();
            ensure!(!is_alike || other.message.sent == sent, "{arrow:?} seems to be a broadcast");
        }
    }
    Ok(())
}

/// Each arrow ends as its message does. None reaches a stopped node or crosses a cut, and a loss
/// stands where its cause is in force.
pub fn arrows_are_possible(rows: &Rows, player: &dyn Player) -> Outcome {
    let (mut cuts, mut stopped) = (&[][..], Vec::new());
    for (index, row) in rows.rows.iter().enumerate() {
        let arrows = if row.kind == RowKind::Missed { Vec::new() } else { rows.arrows_of(index) };
        for arrow in arrows {
            let truth = player.message(arrow.message.id).expect("its message");
            let is_stopped = stopped.iter().any(|(node, _)| *node == arrow.receiver());
            let is_possible = match (arrow.fate, truth.end) {
                (Fate::Lost(LossReason::Cut), MessageEnd::Lost { .. }) => !cuts.is_empty(),
                (Fate::Lost(_), MessageEnd::Lost { .. }) => true,
                (Fate::Arrived | Fate::Surplus, MessageEnd::Delivered { .. }) => {
                    !is_stopped && !cuts.contains(&arrow.message.link())
                }
                _ => false,
            };
            ensure!(is_possible && truth.name == arrow.message.name, "{arrow:?} is {truth:?}");
        }
        for step in &row.steps {
            if let Kind::Network(now) = &step.kind {
                cuts = now;
            }
            for (bar, hue) in step.bars.iter().filter(|it| matches!(it.0, Bar::Down | Bar::Paused))
            {
                let own = (step.node.expect("a lane"), *bar);
                stopped.retain(|other| *other != own);
                stopped.extend(hue.map(|_| own));
            }
        }
    }
    Ok(())
}

/// Times never decrease, a landmark or a finding stands below all that happened before it, and
/// nothing in a row precedes its time.
pub fn landmarks_are_in_order(rows: &Rows) -> Outcome {
    ensure!(rows.rows.is_sorted_by_key(|row| (row.at, row.at.time)), "the times decrease");
    ensure!(rows.changes.is_sorted_by_key(|(at, _)| *at), "a change is late");
    let events = events(rows);
    for (index, row) in rows.rows.iter().enumerate() {
        let is_landmark = matches!(row.kind, RowKind::Landmark | RowKind::Finding);
        for &(at, other) in &events {
            ensure!(!(is_landmark && at < row.at && other > index), "{at:?} is below {row:?}");
            ensure!(other != index || at >= row.at, "{at:?} precedes its row");
        }
    }
    Ok(())
}

/// All above a barrier happened before it, and all below happened after it.
pub fn barriers_cut_time(rows: &Rows) -> Outcome {
    let events = events(rows);
    for (barrier, row) in shown(rows).into_iter().filter(|(step, _)| step.kind.is_barrier()) {
        for &(at, other) in events.iter().filter(|it| it.1 != row && it.0 != barrier.at) {
            ensure!((at < barrier.at) == (other < row), "{at:?} is beyond {:?}", barrier.at);
        }
    }
    Ok(())
}
