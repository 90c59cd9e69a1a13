//! The texts of the stage itself: the label of each group, of one-way links, and the legend.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_base::text;
use splitbrain_presentation::cluster_view::{ClusterView, KindLook};
use splitbrain_presentation::groups::Group;
use splitbrain_presentation::internal::names;
use splitbrain_presentation::picture::CROWD;
use splitbrain_presentation::player::{ClusterInfo, MessageKind, Picture, Status};
use splitbrain_presentation::roles::{MessageClass, NodeRole, RoleStyle};
use splitbrain_sim::sort::sort_by_number;

use crate::internal::{hue_of, is_hollow, outline};
use crate::label_placer::{Anchor, Label};
use crate::stage::areas::Area;
use crate::stage::node_text::open_vote;
use crate::stage::space::{Space, bold, bold_width};
use crate::stage::{FONT_PX, Stage, heading_height};
use crate::{Point, Rect, text_width};

/// The distance between the dots that count a group's voters, and the most that are drawn.
pub const DOT_SPACING: f64 = 12.0;
const DOTS_MAX: usize = 9;
/// The last style of a group's label that has all its words on one line.
const ONE_LINE_LAST: usize = 3;
/// More one-way links than this have arrows but no labels.
const ONE_WAY_LABELS_MAX: usize = 3;
const LEGEND_ENTRIES_MAX: usize = 6;
/// The room for a symbol in the legend, and between entries.
const SYMBOL_WIDTH: f64 = 21.0;
const ENTRY_GAP: f64 = 12.0;

const ELECTION_TIMEOUT: StaticText = StaticText::new("election timeout", "选举超时");
const VIEW_TIMEOUT: StaticText = StaticText::new("view-change timeout", "视图变更超时");
const TIMEOUT: StaticText = StaticText::new("next timeout", "下次超时");
const LOST: StaticText = StaticText::new("message lost", "消息丢失");
const VOTE: StaticText = StaticText::new("voted for", "投票给");
const DISK: StaticText = StaticText::new("writing to disk", "写盘中");

/// The label of a group, as much of it as its area has room for.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Heading {
    pub lines: Vec<Label>,
    pub font_px: f64,
    /// The centre of the first dot, if voters are drawn as dots.
    pub dots: Option<Point>,
}

impl Heading {
    pub fn rects(&self) -> impl Iterator<Item = Rect> {
        let from = |dot: Point| dot.x - DOT_SPACING / 2.0;
        let rect =
            move |line: &Label| Rect { left: self.dots.map_or(line.rect.left, from), ..line.rect };
        self.lines.iter().map(rect)
    }
}

/// The labels of all groups, in one style as far as their areas allow.
pub fn headings(stage: &Stage, groups: &[Group], lang: Lang) -> Vec<Heading> {
    // There is nothing to say of a whole and healthy cluster that needs no quorum.
    if matches!(groups, [all] if all.has_quorum.is_none() && all.running == all.voters) {
        return vec![Heading::default()];
    }
    let all = |first: usize| {
        stage.areas.iter().zip(groups).map(move |(area, group)| heading(area, group, first, lang))
    };
    let common = all(0).flatten().map(|(style, _)| style.min(ONE_LINE_LAST)).max();
    all(common.unwrap_or(0)).map(|found| found.unwrap_or_default().1).collect()
}

/// The label in the first style from `first` on that fits, with the index of that style.
fn heading(area: &Area, group: &Group, first: usize, lang: Lang) -> Option<(usize, Heading)> {
    let (height, inner) = (heading_height(area), area.inner);
    let margin = (inner.width() * 0.05).clamp(3.0, 15.0);
    let room = inner.width() - margin - 2.0;
    let top = inner.top + height.min(30.0) * 0.72;
    let whole = group.label(lang);
    let (count, verdict) = whole.split_once([':', '：']).unwrap_or((&whole, ""));
    let sign = group.has_quorum.map_or("", |has| if has { " ✓" } else { " ✗" });
    let short = format!("{}/{}{sign}", group.running, group.voters);
    let dots = group.voters as f64 * DOT_SPACING + 5.0;
    let choices: [(&[&str], f64, f64); 6] = [
        (&[&whole], 14.0, dots),
        (&[&whole], FONT_PX, dots),
        (&[&whole], 14.0, 0.0),
        (&[&whole], FONT_PX, 0.0),
        (&[count, verdict.trim()], FONT_PX, 0.0),
        (&[&short], FONT_PX, 0.0),
    ];
    let fits = |(_, (lines, font, dots)): &(usize, (&[&str], f64, f64))| {
        (*dots == 0.0 || group.voters <= DOTS_MAX)
            && lines.len() as f64 * (font + 9.0) <= height
            && lines.iter().all(|line| !line.is_empty() && dots + bold_width(line, *font) <= room)
    };
    let (style, (lines, font_px, dots)) = choices.into_iter().enumerate().skip(first).find(fits)?;
    let left = inner.left + margin;
    let line = |(index, text): (usize, &&str)| {
        bold(text, Point::new(left + dots, top + 17.0 * index as f64), Anchor::Start, font_px)
    };
    let first_dot = Point::new(left + DOT_SPACING / 2.0, top - font_px * 0.34);
    let lines = lines.iter().enumerate().map(line).collect();
    Some((style, Heading { lines, font_px, dots: (dots > 0.0).then_some(first_dot) }))
}

/// Labels such as `S3 to S1 only` beside the cracks of one-way links.
pub fn one_way_labels(
    stage: &Stage,
    space: &mut Space,
    cluster: &ClusterInfo,
    lang: Lang,
) -> Vec<Label> {
    let one_way = stage.link_cracks.iter().filter(|crack| crack.is_one_way);
    if one_way.clone().count() > ONE_WAY_LABELS_MAX {
        return Vec::new();
    }
    let labels = one_way.filter_map(|crack| {
        let [to, from] = [crack.link.0, crack.link.1].map(|node| &cluster.nodes[node.index()].name);
        let text = text!(lang, "{from} to {to} only", "仅 {from} 到 {to}");
        space.label_near(stage, Rect::around(crack.points[0], 22.0, 22.0), &text)
    });
    labels.collect()
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symbol {
    Timer,
    Lost,
    Message(KindLook),
    Vote,
    Disk,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LegendEntry {
    pub symbol: Symbol,
    /// The centre of the symbol.
    pub at: Point,
    pub label: Label,
}

/// Whether a node's timer is drawn. Where there are elections, only their timeouts are.
pub fn shows_timer(cluster: &ClusterInfo, role: &NodeRole) -> bool {
    term_word(cluster).is_none() || matches!(role.style, RoleStyle::Member | RoleStyle::Candidate)
}

fn term_word(cluster: &ClusterInfo) -> Option<&'static StaticText> {
    cluster.message_kinds.iter().find_map(|kind| kind.term_word)
}

/// The symbols that the picture shows or has just shown, with their names, the most needed first.
fn symbols(
    cluster: &ClusterInfo,
    picture: &Picture,
    view: &ClusterView,
    lang: Lang,
) -> Vec<(Symbol, String)> {
    let timer = match term_word(cluster) {
        Some(&names::VIEW) => VIEW_TIMEOUT,
        Some(_) => ELECTION_TIMEOUT,
        None => TIMEOUT,
    };
    let mut nodes = picture.nodes.iter().zip(&view.roles);
    let has_timer = nodes.any(|(look, role)| look.timer.is_some() && shows_timer(cluster, role));
    let has_loss = !picture.cuts.is_empty() || picture.flying.iter().any(|message| message.lost);
    let mut nodes = picture.nodes.iter().zip(&view.roles);
    let has_vote = nodes.any(|(look, role)| open_vote(look, role, &view.roles).is_some());
    let is_writing = picture.nodes.iter().any(|look| look.status == Status::Writing);
    let signs = [
        (has_timer, Symbol::Timer, timer),
        (has_loss, Symbol::Lost, LOST),
        (has_vote, Symbol::Vote, VOTE),
        (is_writing, Symbol::Disk, DISK),
    ];
    let signs =
        signs.map(|(is_shown, symbol, name)| is_shown.then(|| (symbol, name.get(lang).into())));
    let (mut entries, mut marks) = (Vec::<(Symbol, String)>::new(), Vec::new());
    let mut add = |look: KindLook| {
        let Some(kind) = cluster.message_kinds.get(usize::from(look.kind)) else {
            return entries.len();
        };
        let name = variant_name(kind, look.class, lang);
        let mark = (
            outline(cluster, look.kind, look.class),
            is_hollow(look.class),
            hue_of(cluster, look.kind, look.term),
        );
        let is_named = |(_, names): &(Symbol, String)| names.split(" / ").any(|it| it == name);
        // Kinds that look the same share an entry.
        match marks.iter().position(|known| *known == mark) {
            _ if entries.iter().any(is_named) => {}
            Some(index) => entries[index].1 += &format!(" / {name}"),
            None => {
                marks.push(mark);
                entries.push((Symbol::Message(look), name));
            }
        }
        entries.len()
    };
    let flying = picture.flying.iter().zip(&view.messages).take(CROWD).filter(|(it, _)| !it.lost);
    let flying = flying
        .fold(0, |_, (it, look)| add(KindLook { kind: it.kind, class: look.class, term: it.term }));
    view.recent_kinds.iter().for_each(|look| _ = add(*look));
    let recent = entries.split_off(flying);
    let [timer, lost, vote, disk] = signs;
    entries.extend([timer, lost, vote].into_iter().flatten().chain(recent).chain(disk));
    entries
}

fn variant_name(kind: &MessageKind, class: MessageClass, lang: Lang) -> String {
    let name = if lang == Lang::Zh && !kind.name_zh.is_empty() { kind.name_zh } else { kind.name };
    // Other protocols have a kind for each answer.
    match class == MessageClass::DeniedVote && kind.term_word == Some(&names::TERM) {
        true => text!(lang, "{name}: no", "{name}：拒绝"),
        false => name.into(),
    }
}

/// As much of the legend as fits into its row.
pub fn legend(
    stage: &Stage,
    cluster: &ClusterInfo,
    picture: &Picture,
    view: &ClusterView,
    lang: Lang,
) -> Vec<LegendEntry> {
    let Some(row) = stage.legend else { return Vec::new() };
    let width = |name: &str| SYMBOL_WIDTH + text_width(name, FONT_PX) + ENTRY_GAP;
    let mut room = row.width() - ENTRY_GAP;
    let mut shown = symbols(cluster, picture, view, lang);
    shown.retain(|(_, name)| {
        let fits = width(name) <= room;
        room -= if fits { width(name) } else { 0.0 };
        fits
    });
    let is_flying = |(symbol, _): &&(Symbol, String)| match symbol {
        Symbol::Message(look) => picture.flying.iter().any(|it| it.kind == look.kind),
        _ => false,
    };
    shown.truncate(LEGEND_ENTRIES_MAX.max(shown.iter().take_while(is_flying).count()));
    // A fixed order keeps entries in their places while messages come and go.
    sort_by_number(&mut shown, |(symbol, _)| match symbol {
        Symbol::Timer | Symbol::Lost => 0,
        Symbol::Message(look) => 1 + u128::from(look.kind),
        Symbol::Vote | Symbol::Disk => u128::MAX,
    });
    let (mut left, y) = (row.left + ENTRY_GAP, row.top + 10.0);
    let entry = |(symbol, name): (Symbol, String)| {
        let start = Point::new(left + SYMBOL_WIDTH, y + FONT_PX * 0.36);
        let at = Point::new(left + 8.0, y);
        left += width(&name);
        LegendEntry { symbol, at, label: Label::new(&name, start, Anchor::Start, FONT_PX) }
    };
    shown.into_iter().map(entry).collect()
}
