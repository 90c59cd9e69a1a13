//! The texts and batched paths of the ring's picture. Every text has a room, and takes the first
//! wording that fits it.

use splitbrain_layout::label_placer::Anchor;
use splitbrain_layout::{Point, Rect, font};
use yew::prelude::*;

use crate::svg::{anchor_name, px};

/// Whether the latest change has just appeared and is animated, or is shown at its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Motion {
    Animated,
    Still,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Font {
    pub px: f64,
    pub is_bold: bool,
}

/// The smallest fonts. Plain text is grey, and bold text black.
pub(crate) const PLAIN: Font = Font::plain(12.0);
pub const BOLD: Font = Font::bold(12.0);

impl Font {
    pub const fn plain(px: f64) -> Font {
        Font { px, is_bold: false }
    }

    pub const fn bold(px: f64) -> Font {
        Font { px, is_bold: true }
    }

    fn measured(self) -> font::Font {
        if self.is_bold { font::Font::bold(self.px) } else { font::Font::regular(self.px) }
    }

    pub fn width(self, words: &str) -> f64 {
        self.measured().width(words)
    }

    pub fn cut(self, words: &str, room: f64) -> String {
        self.measured().shorten(words, room)
    }

    /// The first wording that fits, or else the last one cut off.
    pub fn fit(self, wordings: &[String], room: f64) -> String {
        match wordings.iter().find(|words| self.width(words) <= room) {
            Some(words) => words.clone(),
            None => wordings.last().map_or_default(|words| self.cut(words, room)),
        }
    }

    /// The largest font up to this one in which the words fit, and at least the smallest.
    pub fn shrunk(self, words: &str, room: f64) -> Font {
        let px = (self.px * room / self.width(words).max(1.0)).floor();
        Font { px: px.clamp(PLAIN.px, self.px), ..self }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    pub words: String,
    /// Its anchor, at half its height.
    pub at: Point,
    pub anchor: Anchor,
    pub font: Font,
    pub class: Classes,
}

impl Text {
    pub fn new(words: impl Into<String>, at: Point, anchor: Anchor, font: Font) -> Text {
        let class = classes!((!font.is_bold).then_some("faint"));
        Text { words: words.into(), at, anchor, font, class }
    }

    /// The first wording that fits a line of a room, whose middle is at `y`.
    pub fn in_line(wordings: &[String], room: &Rect, y: f64, anchor: Anchor, font: Font) -> Text {
        let x = match anchor {
            Anchor::Start => room.left,
            Anchor::Middle => room.centre().x,
            Anchor::End => room.right,
        };
        Text::new(font.fit(wordings, room.width()), Point::new(x, y), anchor, font)
    }

    pub(crate) fn with_class(mut self, class: impl Into<Classes>) -> Text {
        self.class.push(class);
        self
    }

    pub fn rect(&self) -> Rect {
        let width = self.font.width(&self.words);
        let left = match self.anchor {
            Anchor::Start => self.at.x,
            Anchor::Middle => self.at.x - width / 2.0,
            Anchor::End => self.at.x - width,
        };
        Rect::new(left, self.at.y - self.font.px / 2.0, width, self.font.px)
    }

    pub fn draw(&self) -> Html {
        let Text { words, at, anchor, font, class } = self;
        html! {
            <text
                class={class.clone()} x={px(at.x)} y={px(at.y + 0.35 * font.px)}
                text-anchor={anchor_name(*anchor)} font-size={px(font.px)}
                font-weight={font.is_bold.then_some("600")}
            >
                { words }
            </text>
        }
    }
}

pub fn texts(texts: &[Text]) -> Html {
    texts.iter().map(Text::draw).collect()
}

/// Shapes that are drawn as one path for each look, in the order of first use.
#[derive(Default)]
pub(crate) struct Paths(Vec<([&'static str; 3], String)>);

impl Paths {
    /// Adds a shape with its classes, of which some may be empty.
    pub fn add(&mut self, classes: [&'static str; 3], shape: &str) {
        match self.0.iter_mut().find(|(known, _)| *known == classes) {
            Some((_, shapes)) => shapes.push_str(shape),
            None => self.0.push((classes, shape.to_string())),
        }
    }

    pub fn draw(self) -> Html {
        let mut paths = Vec::new();
        for ([first, second, third], d) in self.0 {
            paths.push(html! { <path class={classes!(first, second, third)} {d} /> });
        }
        html! { { for paths } }
    }
}
