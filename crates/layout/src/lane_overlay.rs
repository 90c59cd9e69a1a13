//! What the consistency checker adds to the diagram: bars for client operations and held values,
//! and the proof of a violation.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_judge::operation::Action;
use splitbrain_presentation::events::lanes::{ClientOperation, HeldSpan, Lanes, OperationEnd};
use splitbrain_presentation::player::{EventCategory, Mark};
use splitbrain_presentation::text::notation::ShortHolding;

use crate::axes::Axes;
use crate::diagram::bars::{Bar, BarKind, BarLabel, Request, in_view, period};
use crate::lane_bars::{self, BarEnd, OperationBar, Palette, ProofLine, Shown, text_of};
use crate::lane_order::order_points;
use crate::{Point, Rect};

const WAITING: StaticText = StaticText::new("waiting", "等待中");
const NO_REPLY: StaticText = StaticText::new("no reply", "无响应");
const FAILED: StaticText = StaticText::new("failed", "失败");
const DONE: StaticText = StaticText::new("OK", "成功");
const NULL: StaticText = StaticText::new("null", "空");

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Overlay {
    pub bars: Vec<Bar>,
    /// Bands that replace request bars too dense to draw separately.
    pub crowd: Vec<Rect>,
    /// The invocation events of the request bars, sorted.
    pub asked: Vec<u32>,
    /// The position of the response that violates the guarantee being explained.
    pub violation: Option<Point>,
    pub proof: Vec<ProofLine>,
    /// The numbered linearization points.
    pub order: Vec<(Point, usize)>,
}

impl Overlay {
    /// `marks` are the events in view; `order` lists the operations to number.
    pub fn new(axes: &Axes, shown: &Shown, marks: &[Mark], order: &[usize]) -> Overlay {
        Overlay::shortening(axes, shown, marks, order, ShortHolding::LastField)
    }

    /// The centres of the numbers on linearization points and on a proof's lines.
    pub(crate) fn numbers(&self) -> impl Iterator<Item = Point> {
        self.order.iter().map(|(at, _)| *at).chain(self.proof.iter().map(|line| line.number_at()))
    }

    pub(crate) fn shortening(
        axes: &Axes,
        shown: &Shown,
        marks: &[Mark],
        order: &[usize],
        short: ShortHolding,
    ) -> Overlay {
        let palette = lane_bars::palette(shown.lanes);
        let (operations, crowd) = lane_bars::operation_bars(axes, shown, &palette);
        let held = shown.lanes.held.iter();
        let held = held.filter_map(|span| held_bar(axes, span, &palette, short, shown.lang));
        let requests = operations.iter().map(|bar| request_bar(axes, shown, marks, bar));
        let asked = |bar: &OperationBar| shown.lanes.operations[bar.operation].asked.event;
        let culprit = operations.iter().find(|bar| bar.is_culprit);
        let answer = culprit.and_then(|bar| {
            let operation = &shown.lanes.operations[bar.operation];
            Some(axes.point(operation.answered()?.time, operation.client.index()))
        });
        Overlay {
            bars: held.chain(requests).collect(),
            crowd,
            asked: operations.iter().map(asked).collect(),
            violation: answer.filter(|at| axes.position(*at) <= axes.end),
            proof: lane_bars::proof(axes, shown),
            order: order_points(&operations, order, axes.down),
        }
    }
}

/// The bar of a value or lease that a node holds. Returns `None` for a term, and for a belief
/// without a value or an expiry, because role bars show those.
fn held_bar(
    axes: &Axes,
    span: &HeldSpan,
    palette: &Palette,
    short: ShortHolding,
    lang: Lang,
) -> Option<Bar> {
    let holding = &span.holding;
    let is_role = holding.is_belief && holding.value.is_none() && span.expires.is_none();
    if is_role || holding.term.is_some() {
        return None;
    }
    let along = period(axes, span.from.time, span.end());
    in_view(axes, along)?;
    let kind =
        BarKind::Held { colour: palette.colour(holding.value), is_belief: holding.is_belief };
    let text = holding.text.get(lang).to_string();
    let forms = [text].into_iter().chain(short.of(holding, lang)).collect();
    Some(Bar::new(span.node, kind, along, forms))
}

fn request_bar(axes: &Axes, shown: &Shown, marks: &[Mark], bar: &OperationBar) -> Bar {
    let operation = &shown.lanes.operations[bar.operation];
    let label = |from: f64, status: &str, end: BarEnd| BarLabel {
        from,
        forms: forms(shown.lanes, operation, status, end, shown.lang),
    };
    let mut labels = vec![label(f64::MIN, WAITING.get(shown.lang), BarEnd::Unknown)];

    let end = match operation.end {
        OperationEnd::Open => None,
        OperationEnd::Answered(at) | OperationEnd::Failed(at) | OperationEnd::Abandoned(at) => {
            Some(at)
        }
    };

    let is_retry = |mark: &&Mark| {
        let is_during =
            mark.event > operation.asked.event && end.is_none_or(|end| mark.event < end.event);
        mark.kind == EventCategory::Timer && mark.node == operation.client && is_during
    };
    if let Some(retry) = marks.iter().find(is_retry) {
        labels.push(label(axes.along(retry.time), NO_REPLY.get(shown.lang), BarEnd::Unknown));
    }
    if let Some(end) = end {
        let status = match (bar.end, operation.access.action) {
            (BarEnd::Unknown, _) => NO_REPLY.get(shown.lang).to_string(),
            (BarEnd::Failed, _) => FAILED.get(shown.lang).to_string(),
            (BarEnd::Answered, Action::Write(_)) => DONE.get(shown.lang).to_string(),
            (BarEnd::Answered, action) => value_word(action.result(), shown.lang),
        };
        labels.push(label(axes.along(end.time), &status, bar.end));
    }

    let request = Request {
        events: [operation.asked, operation.answered().unwrap_or(operation.asked)]
            .map(|at| at.event),
        colour: bar.colour,
        has_failed: bar.end == BarEnd::Failed,
        is_unjudged: bar.is_unjudged,
    };
    Bar {
        node: operation.client,
        kind: BarKind::Request(request),
        along: axes.range(&bar.rect),
        labels,
    }
}

/// The label of a request in ever shorter forms, such as `write x=1: OK`, `x=1: OK` and `x=1`.
fn forms(
    lanes: &Lanes,
    operation: &ClientOperation,
    status: &str,
    end: BarEnd,
    lang: Lang,
) -> Vec<String> {
    let key = lanes.key_name(operation.access.key);
    let colon = StaticText::new(": ", "：").get(lang);
    let is_answered = end == BarEnd::Answered;
    let symbols = || text_of(lanes, operation, is_answered).0;

    match operation.access.action {
        Action::Write(value) => {
            let short = format!("{key}={}", value_word(value, lang));
            let with_status = format!("{short}{colon}{status}");
            vec![
                format!("{} {with_status}", StaticText::new("write", "写入").get(lang)),
                with_status,
                short,
            ]
        }
        Action::Read(_) => {
            let asked = format!("{} {key}", StaticText::new("read", "读取").get(lang));
            vec![format!("{asked}{colon}{status}"), if is_answered { symbols() } else { asked }]
        }
        Action::Update(update, _) => {
            vec![format!("{key}{}{colon}{status}", lane_bars::update_text(update)), symbols()]
        }
    }
}

fn value_word(value: Option<i64>, lang: Lang) -> String {
    value.map_or_else(|| NULL.get(lang).to_string(), |value| value.to_string())
}
