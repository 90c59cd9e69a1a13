//! The whole diagram. Bars are placed first, then arrows, which end at their edges, then labels.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_presentation::events::diagram::content::Content;
use splitbrain_presentation::events::diagram::overview::Overview;
use splitbrain_presentation::player::{BandKind, ClusterInfo, EventCategory, Mark};
use splitbrain_sim::protocol::NodeId;

use crate::annotations::{Annotations, StrokeKind};
use crate::axes::Axes;
use crate::diagram::bars::{self, BAR_HALF, Bar, LINE_HALF, Occupied, Piece};
use crate::diagram::lanes::GAP_NOTES;
use crate::diagram::obstacles::Obstacles;
use crate::diagram::partitions::{self, CRACK_HALF, Crack, Tint};
use crate::diagram::texts::{self, Text, TextStyle};
use crate::diagram::{Detail, Diagram, DotShape, Highlight, arrows, dots, shapes};
use crate::label_placer::Label;
use crate::lane_overlay::Overlay;
use crate::{Point, Rect};

/// The diameter of a marker, in px.
pub const MARKER: f64 = 16.0;
const DOT: f64 = 9.0;
/// A longer label on an arrow would crowd out the notes on events.
const MESSAGE_LABEL_BYTES_MAX: usize = 20;
/// The widths in px at which the label of an imported message is tried.
const IMPORTED_LABEL_WIDTHS: [f64; 2] = [180.0, 110.0];

/// The minimum distance between two labels that name the same message kind, in px.
const KIND_NAMES_APART: f64 = 240.0;
const PARTITION: StaticText = StaticText::new("Partition", "网络分区");
/// The name of the lane that hidden nodes share.
const REST: StaticText = StaticText::new("rest", "其余");
const ELECTION_TIMEOUT: StaticText = StaticText::new("election timeout", "选举超时");
const TIMEOUT: StaticText = StaticText::new("timeout", "超时");

/// The inputs of [`Scene::new`].
pub struct SceneInput<'a> {
    pub axes: &'a Axes,
    /// The nodes that have a lane, in their order.
    pub order: &'a [NodeId],
    pub cluster: &'a ClusterInfo,
    pub overview: &'a Overview,
    pub content: &'a Content,
    pub overlay: &'a Overlay,
    pub highlight: &'a Highlight,
    pub lang: Lang,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scene {
    /// Arrows, dots, cones and density.
    pub shapes: Diagram,
    pub names: Vec<(NodeId, Label)>,
    /// The positions of the grid lines on the time axis, in px.
    pub grid: Vec<f64>,
    pub axis_labels: Vec<Text>,
    /// The axis breaks (skipped intervals), as ranges in px.
    pub breaks: Vec<(f64, f64)>,
    pub tints: Vec<Tint>,
    pub cracks: Vec<Crack>,
    /// The lines of followers, each with the CSS class of its term.
    pub term_lines: Vec<(Rect, &'static str)>,
    pub bars: Vec<Bar>,
    pub pieces: Vec<Piece>,
    /// Forced writes.
    pub writes: Vec<Rect>,
    pub markers: Vec<(Point, Marker)>,
    pub texts: Vec<Text>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Marker {
    Timeout,
    Crash,
    Pause,
    /// A response that violates a guarantee.
    Violation,
}

impl Scene {
    pub fn new(input: &SceneInput) -> Scene {
        Scene::annotated(input, &Annotations::default())
    }

    pub(crate) fn annotated(input: &SceneInput, annotations: &Annotations) -> Scene {
        let SceneInput { axes, order, cluster, overview, content, overlay, highlight, lang } =
            *input;
        let window = &content.window;

        let mut bars = bars::bars(axes, cluster, content, &overlay.bars, lang);
        let has_lane = |bar: &&Bar| !content.has_shared_lane || order.contains(&bar.node);
        bars.extend(overlay.bars.iter().filter(has_lane).cloned());
        let (pieces, occupied) = bars::pieces(axes, &bars);

        let partitions = &overview.partitions;
        let (mut tints, cracks) = partitions::tints_and_cracks(axes, order, partitions, lang);
        tints.extend(
            window.bands.iter().filter_map(|band| partitions::cut_off(axes, band, partitions)),
        );

        let mut names: Vec<&str> = cluster.nodes.iter().map(|node| node.name.as_str()).collect();
        let shared = if content.has_shared_lane { content.hidden_nodes.first() } else { None };
        shared.iter().for_each(|node| names[node.index()] = REST.get(lang));
        let names = axes.names(&names);

        let lanes = order.iter().chain(shared);
        let mut scene = Scene {
            shapes: shapes(axes, window, cluster, highlight, lang),
            names: lanes.map(|node| (*node, names[node.index()].clone())).collect(),
            term_lines: bars::term_lines(axes, &content.roles),
            writes: writes(input, &occupied),
            markers: overlay.violation.iter().map(|at| (*at, Marker::Violation)).collect(),
            tints,
            cracks,
            bars,
            pieces,
            ..Scene::default()
        };

        scene.label_axis(axes, lang);
        for (arrow, message) in scene.shapes.arrows.iter_mut().zip(&window.messages) {
            arrows::fit(axes, arrow, message, &occupied, order, partitions);
        }
        if scene.shapes.detail == Detail::Full {
            arrows::separate(&mut scene.shapes.arrows);
        }
        scene.mark_events(input, &occupied);
        scene.label(input, &occupied, annotations);
        scene
    }

    /// The latest position up to `now` at which a bar, marker or label appears or changes. The
    /// scene looks the same there as at `now`, so it can be a cache key that saves redrawing in
    /// every frame.
    pub fn latest_change(&self, axes: &Axes, now: f64) -> f64 {
        let texts = self.texts.iter().chain(&self.axis_labels).map(|text| text.shown.0);
        let labels = self.bars.iter().flat_map(|bar| &bar.labels).map(|label| label.from);
        let pieces = self.pieces.iter().map(|piece| axes.range(&piece.rect).0);
        let markers = self.markers.iter().map(|(at, _)| axes.position(*at));
        let changes = texts.chain(labels).chain(pieces).chain(markers);
        changes.filter(|change| *change <= now).fold(f64::MIN, f64::max)
    }

    fn label_axis(&mut self, axes: &Axes, lang: Lang) {
        let breaks = axes.breaks(lang);
        let ticks = axes.ticks();
        self.breaks = breaks.iter().map(|(from, to, _)| (*from, *to)).collect();
        self.grid = ticks.iter().map(|(along, _)| *along).collect();
        let mut obstacles =
            Obstacles::new(Rect::new(0.0, 0.0, axes.size.width, axes.size.height), &[]);
        let breaks = breaks.into_iter().map(|(from, _, label)| (from, label));
        // Behind a break, a tick ahead of the playhead would give away how long the quiet lasts.
        let first_break = self.breaks.first().map_or(f64::MAX, |(from, _)| *from);
        let shown_from = |along: f64| if along > first_break { along } else { f64::MIN };
        let ticks = ticks.into_iter().map(|(along, label)| (shown_from(along), label));
        let labels = breaks.chain(ticks);
        let placed = labels.filter_map(|(from, label)| Some((from, obstacles.place(vec![label])?)));
        self.axis_labels =
            placed.map(|(from, label)| Text::since(from, label, TextStyle::Note)).collect();
    }

    /// Turns some dots into markers, leaves out those that an arrow or a bar stands for, and moves
    /// the others to the edge of their bar.
    fn mark_events(&mut self, input: &SceneInput, occupied: &Occupied) {
        let SceneInput { axes, cluster, content, overlay, .. } = *input;
        let is_full = self.shapes.detail == Detail::Full;
        for (dot, mark) in self.shapes.dots.iter_mut().zip(&content.window.marks) {
            let marker = match mark.kind {
                EventCategory::Crash => Some(Marker::Crash),
                EventCategory::Pause => Some(Marker::Pause),
                _ => timeout_of(content, mark).map(|_| Marker::Timeout),
            };
            if is_full && let Some(marker) = marker {
                self.markers.push((dot.at, marker));
            }
            let along = axes.along(mark.time);
            let edge = occupied.edge(mark.node, along);
            let is_redundant = match (dot.shape, mark.kind) {
                (DotShape::Full, _) => !cluster.unit.is_imported(),
                (DotShape::Bar, _) => is_full && ends_forced_write(content, mark),
                (_, EventCategory::Request) => overlay.asked.binary_search(&mark.event).is_ok(),
                (_, EventCategory::Timer) => edge == BAR_HALF && mark.label.is_none(),
                (_, kind) => matches!(kind, EventCategory::Start | EventCategory::Resume),
            };
            if marker.is_some() || is_redundant {
                dot.shape = DotShape::None;
            } else if edge == BAR_HALF && dot.shape != DotShape::Fault {
                dot.at = axes.place(along, axes.across(mark.node.index()) - edge);
            }
        }
    }

    fn obstacles(&self, input: &SceneInput) -> Obstacles {
        let SceneInput { axes, overlay, .. } = *input;
        let mut obstacles = Obstacles::new(axes.plot(), &self.shapes.arrows);
        if self.shapes.detail == Detail::Full {
            for dot in &self.shapes.dots {
                if dot.selected || dot.culprit || dot.found {
                    obstacles.add_mark(dot.at, MARKER);
                } else if dot.shape != DotShape::None {
                    obstacles.add_mark(dot.at, DOT);
                }
            }
        }
        for at in overlay.numbers().chain(self.markers.iter().map(|(at, _)| *at)) {
            obstacles.add_mark(at, MARKER);
        }
        overlay.proof.iter().for_each(|line| obstacles.add_line(&line.points));
        obstacles
    }

    fn label(&mut self, input: &SceneInput, occupied: &Occupied, annotations: &Annotations) {
        let SceneInput { axes, order, overlay, lang, .. } = *input;
        let mut in_bars = self.obstacles(input);
        annotations.strokes.iter().for_each(|stroke| in_bars.add_line(&stroke.points));

        let mut outside = in_bars.clone();
        for skipped in &self.breaks {
            in_bars.add_box(axes.rect(*skipped, (0.0, f64::MAX)));
        }
        for piece in &self.pieces {
            self.texts.extend(texts::in_bar(axes, &in_bars, &self.bars[piece.bar], piece));
            outside.add_box(piece.rect);
        }
        overlay.crowd.iter().for_each(|band| outside.add_box(*band));

        // Where time runs down, lanes are too close for a label to fit between them.
        if !axes.down {
            for node in order.iter() {
                outside.add_box(axes.on_lane(*node, (axes.start, axes.end), LINE_HALF));
            }
        }
        for Crack { along, across, .. } in &self.cracks {
            outside.add_box(axes.rect(*along, (across - CRACK_HALF, across + CRACK_HALF)));
        }

        let mut named = f64::MIN;
        for Crack { along: (from, _), across, .. } in self.cracks.iter().copied() {
            let places = texts::at_crack(axes, PARTITION.get(lang), axes.place(from, across));
            if from != named
                && let Some(label) = outside.place(places)
            {
                self.texts.push(Text::since(from, label, TextStyle::Fault));
                named = from;
            }
        }

        if self.shapes.detail == Detail::Full {
            self.label_strokes(annotations, &mut outside);
            let labelled = self.label_culprits(input, annotations, &mut outside);
            self.label_timeouts(input, occupied, &mut outside);
            self.label_messages(input, annotations, &mut outside);
            self.label_kinds(input, annotations, &labelled, &mut outside);
            self.label_events(input, occupied, &mut outside);
            self.label_words(input, annotations, &mut outside);
        }
    }

    /// Labels a script's marks, as close to each as there is room.
    fn label_strokes(&mut self, annotations: &Annotations, free: &mut Obstacles) {
        for stroke in annotations.strokes.iter().filter(|stroke| !stroke.label.is_empty()) {
            let mut places = texts::close_to_arrow(&stroke.label, stroke.label_at).to_vec();
            // Those beside the stroke come first.
            places.reverse();
            let along = stroke.points.iter().map(|end| stroke.label_at.towards(*end, 0.5));
            let points: Vec<Point> = [stroke.label_at].into_iter().chain(along).collect();
            places.extend(points.iter().flat_map(|at| texts::close_to_arrow(&stroke.label, *at)));
            places.extend(points.iter().flat_map(|at| texts::at_arrow(&stroke.label, *at)));
            if let Some(label) = free.place(places) {
                let is_arrow = stroke.kind == StrokeKind::Arrow;
                let style = if is_arrow { TextStyle::Fault } else { TextStyle::Note };
                self.texts.push(Text::since(stroke.since, label, style));
            }
        }
    }

    /// Labels arrows with a script's words, where the notes have left room right beside them.
    fn label_words(&mut self, input: &SceneInput, annotations: &Annotations, free: &mut Obstacles) {
        let mut last = None;
        for (arrow, message) in self.shapes.arrows.iter().zip(&input.content.window.messages) {
            let Some(words) = words_of(annotations, arrow.message) else { continue };
            // One label serves all messages of a broadcast.
            if input.highlight.is_culprit(message) || last == Some((message.sent_by, words)) {
                continue;
            }
            let along = [0.5, 0.3, 0.7].map(|share| arrow.from.towards(arrow.to, share));
            let mut places = along.map(|at| texts::close_to_arrow(words, at)).concat();
            places.extend(along.iter().flat_map(|at| texts::at_arrow(words, *at)));
            if let Some(label) = free.place(places) {
                let style = if arrow.unrelated { TextStyle::Unrelated } else { TextStyle::Note };
                self.texts.push(Text::since(input.axes.position(along[0]), label, style));
                last = Some((message.sent_by, words));
            }
        }
    }

    /// Labels the messages that cause a violation, delayed ones first. If there is no free place, a
    /// label may cross lines, but never other text. Returns the labelled messages.
    fn label_culprits(
        &mut self,
        input: &SceneInput,
        annotations: &Annotations,
        free: &mut Obstacles,
    ) -> Vec<u32> {
        let arrows = self.shapes.arrows.iter().zip(&input.content.window.messages);
        let culprits = arrows.filter(|(_, message)| input.highlight.is_culprit(message));
        let (delayed, others): (Vec<_>, Vec<_>) = culprits.partition(|(arrow, _)| arrow.delayed);

        let mut texts_only = Obstacles::new(input.axes.plot(), &[]);
        self.texts.iter().for_each(|text| texts_only.add_box(text.label.rect));

        let mut labelled = Vec::new();
        for (arrow, message) in delayed.into_iter().chain(others) {
            let label = words_of(annotations, message.id).unwrap_or(&message.label);
            let text = if label.len() <= MESSAGE_LABEL_BYTES_MAX {
                label
            } else {
                input.cluster.message_kinds[usize::from(message.kind)].name
            };
            let along = [0.5, 0.3, 0.7].map(|share| arrow.from.towards(arrow.to, share));
            let places = along.map(|at| texts::close_to_arrow(text, at)).concat();
            if let Some(label) = free.place(places.clone()).or_else(|| texts_only.place(places)) {
                free.add_box(label.rect);
                texts_only.add_box(label.rect);
                let since = input.axes.position(along[0]);
                self.texts.push(Text::since(since, label, TextStyle::Fault));
                labelled.push(arrow.message);
            }
        }
        labelled
    }

    /// Labels arrows with their contents if the protocol has only one message kind, where colour
    /// says nothing.
    fn label_messages(
        &mut self,
        input: &SceneInput,
        annotations: &Annotations,
        free: &mut Obstacles,
    ) {
        let [kind] = input.cluster.message_kinds.as_slice() else { return };
        let is_imported = input.cluster.unit.is_imported();

        for (arrow, message) in self.shapes.arrows.iter().zip(&input.content.window.messages) {
            let is_named = message.label == kind.name || input.highlight.is_culprit(message);
            let has_words = words_of(annotations, message.id).is_some();
            let is_long = message.label.len() > MESSAGE_LABEL_BYTES_MAX;
            if is_named || has_words || is_long && !is_imported {
                continue;
            }
            let [middle, early, late] = [0.5, 0.3, 0.7].map(|it| arrow.from.towards(arrow.to, it));
            let mut placed =
                if is_long { None } else { free.place(texts::at_arrow(&message.label, middle)) };
            // Nothing else names an imported message, so its label is cut or moved if need be.
            for room in IMPORTED_LABEL_WIDTHS {
                if is_imported && placed.is_none() {
                    let text = texts::FONT.shorten(&message.label, room);
                    let places = [middle, early, late].map(|at| texts::at_arrow(&text, at));
                    placed = free.place(places.concat());
                }
            }
            if let Some(label) = placed {
                let style = if arrow.unrelated { TextStyle::Unrelated } else { TextStyle::Note };
                self.texts.push(Text::since(input.axes.position(middle), label, style));
            }
        }
    }

    /// Labels one arrow of each message kind, and repeats that at intervals, so that colours need
    /// no legend.
    fn label_kinds(
        &mut self,
        input: &SceneInput,
        annotations: &Annotations,
        labelled: &[u32],
        free: &mut Obstacles,
    ) {
        let kinds = &input.cluster.message_kinds;
        if kinds.len() <= 1 {
            return;
        }

        let mut named_at = vec![f64::MIN; kinds.len()];
        for arrow in &self.shapes.arrows {
            let kind = usize::from(arrow.kind);
            let middle = arrow.from.towards(arrow.to, 0.5);
            let since = input.axes.position(middle);
            let has_label =
                words_of(annotations, arrow.message).is_some() || labelled.contains(&arrow.message);
            if has_label || kinds[kind].is_background || since < named_at[kind] + KIND_NAMES_APART {
                continue;
            }
            let along = [0.5, 0.75, 0.25].map(|share| arrow.from.towards(arrow.to, share));
            let places = along.map(|at| texts::at_arrow(kinds[kind].name, at)).concat();
            if let Some(label) = free.place(places) {
                let style = if arrow.unrelated { TextStyle::Unrelated } else { TextStyle::Note };
                self.texts.push(Text::since(since, label, style));
                named_at[kind] = since;
            }
        }
    }

    /// Labels the first election timeout that has room, and likewise the first other timeout
    /// without a note. The rest have only their marker or note.
    fn label_timeouts(&mut self, input: &SceneInput, occupied: &Occupied, free: &mut Obstacles) {
        let SceneInput { axes, content, lang, .. } = *input;
        let mut named = Vec::new();
        for mark in &content.window.marks {
            let text = match timeout_of(content, mark) {
                Some(true) => ELECTION_TIMEOUT.get(lang),
                Some(false) if mark.label.is_none() => TIMEOUT.get(lang),
                _ => continue,
            };
            let along = axes.along(mark.time);
            let at = axes.point(mark.time, mark.node.index());
            // The text stands beside the marker, so a bar that begins there is not in its way.
            let edges = [along - MARKER, along + MARKER].map(|at| occupied.edge(mark.node, at));
            let places = edges.map(|edge| texts::beside(axes, text, at, edge, MARKER / 2.0 + 1.0));
            if !named.contains(&text)
                && let Some(label) = free.place(places.concat())
            {
                self.texts.push(Text::since(along, label, TextStyle::Note));
                named.push(text);
            }
        }
    }

    /// Labels events with their notes. In a replicated log with closely spaced lanes, only faults,
    /// timeouts and the selected event get one.
    fn label_events(&mut self, input: &SceneInput, occupied: &Occupied, free: &mut Obstacles) {
        let SceneInput { axes, cluster, content, highlight, lang, .. } = *input;
        let has_room = !cluster.has_terms() || !axes.down && axes.lane_gap() >= GAP_NOTES;

        for wording in dots::wordings(&content.window, highlight, lang) {
            let mark = &content.window.marks[wording.mark];
            let Some(dot) = self.shapes.dots.get_mut(wording.mark) else { continue };
            let timeout = timeout_of(content, mark);
            let is_redundant =
                timeout == Some(true) || wording.is_fault && dot.shape == DotShape::None;
            if is_redundant || !(has_room || wording.is_fault || timeout.is_some() || dot.selected)
            {
                continue;
            }
            let (along, lane) = (axes.along(mark.time), axes.across(mark.node.index()));
            let edge = occupied.edge(mark.node, along);
            let aside = if timeout.is_some() || dot.selected { MARKER / 2.0 + 1.0 } else { 5.0 };
            let at = axes.place(along, lane);
            let Some(label) = wording.place(axes, free, at, (edge, aside)) else { continue };
            // A dot on the label's side of the lane tells which event is meant.
            if dot.shape == DotShape::None && timeout.is_none() {
                let middle = label.rect.centre();
                let side = (if axes.down { middle.x } else { middle.y } - lane).signum();
                let off = if edge == BAR_HALF { side * edge } else { 0.0 };
                (dot.shape, dot.at) = (DotShape::Full, axes.place(along, lane + off));
            }
            let style = match (wording.is_fault, dot.unrelated) {
                (true, _) => TextStyle::Fault,
                (false, true) => TextStyle::Unrelated,
                (false, false) => TextStyle::Note,
            };
            self.texts.push(Text::since(along, label, style));
        }
    }
}

fn words_of(annotations: &Annotations, message: u32) -> Option<&str> {
    let index = annotations.words.binary_search_by_key(&message, |(id, _)| *id).ok()?;
    Some(&annotations.words[index].1)
}

/// `Some(true)` if the event is an election timeout, `Some(false)` if it is another timeout with a
/// marker, and otherwise `None`.
fn timeout_of(content: &Content, mark: &Mark) -> Option<bool> {
    let index = content.timeouts.binary_search_by_key(&mark.event, |timeout| timeout.event).ok()?;
    Some(content.timeouts[index].is_election)
}

fn ends_forced_write(content: &Content, mark: &Mark) -> bool {
    let mut writes = content.window.bands.iter().filter(|band| band.kind == BandKind::Writing);
    writes.any(|band| band.node == mark.node && band.to == Some(mark.time))
}

/// The rectangles of forced writes: on the lane, or along the edge of a bar that covers it.
fn writes(input: &SceneInput, occupied: &Occupied) -> Vec<Rect> {
    let SceneInput { axes, content, .. } = *input;
    if content.window.crowded {
        return Vec::new();
    }
    let bands = content.window.bands.iter().filter(|band| band.kind == BandKind::Writing);
    let rects = bands.filter_map(|band| {
        let (from, to) = bars::period(axes, band.from, band.to);
        let along = bars::in_view(axes, (from, to.max(from + 2.0)))?;
        let edge = axes.across(band.node.index()) - occupied.edge(band.node, along.0);
        Some(axes.rect(along, (edge - 0.5, edge + 2.0 * LINE_HALF - 0.5)))
    });
    rects.collect()
}
