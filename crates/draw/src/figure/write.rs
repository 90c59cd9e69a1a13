//! Writes the elements of a drawing as SVG text, each with its styles.

use std::borrow::Cow;

use yew::prelude::*;
use yew::virtual_dom::{VNode, VTag};

use crate::figure::sheet::{Element, Scope, Sheet};

/// Attributes that mean nothing outside of a page.
const OF_A_PAGE: [&str; 5] = ["class", "role", "tabindex", "style", "key"];

/// A drawing as the content of an `svg` element. Its own `svg` and `div` elements become groups.
pub fn write(drawing: &Html, sheet: &Sheet, theme: &str) -> String {
    let mut writer = Writer { sheet, path: Vec::new(), text: String::new() };
    writer.node(drawing, &sheet.palette(theme));
    writer.text
}

/// A word that stands for a drawing's text in its ids, because a page may hold several images.
pub fn fingerprint(drawing: &str) -> String {
    // FNV-1a.
    let hash = drawing
        .bytes()
        .fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    format!("i{hash:08x}")
}

/// A written drawing with a prefix before its ids. Text has its quotes escaped, and stays as it is.
pub(crate) fn with_prefixed_ids(drawing: &str, prefix: &str) -> String {
    let mut prefixed = drawing.to_string();
    for start in [" id=\"", "=\"url(#", " href=\"#"] {
        prefixed = prefixed.replace(start, &format!("{start}{prefix}-"));
    }
    prefixed
}

/// A written drawing whose ids no other drawing has.
pub(crate) fn with_own_ids(drawing: &str) -> String {
    with_prefixed_ids(drawing, &fingerprint(drawing))
}

struct Writer<'a> {
    sheet: &'a Sheet,
    path: Vec<Element>,
    text: String,
}

impl Writer<'_> {
    fn node(&mut self, node: &VNode, scope: &Scope) {
        match node {
            VNode::VTag(tag) => self.tag(tag, scope),
            VNode::VText(text) => self.text.push_str(&escaped(&text.text)),
            VNode::VList(list) => list.iter().for_each(|child| self.node(child, scope)),
            // Drawings for figures consist of elements, lists and text.
            _ => {}
        }
    }

    fn tag(&mut self, tag: &VTag, scope: &Scope) {
        let all: Vec<(&str, &str)> = tag.attributes.iter().collect();
        let class = all.iter().find(|(name, _)| *name == "class").map_or("", |(_, value)| value);
        let classes: Vec<String> = class.split_whitespace().map(String::from).collect();
        let only_for_hands = classes.iter().any(|class| class == "hit" || class == "focus");
        if only_for_hands || tag.tag() == "table" {
            return;
        }

        let mut scope = Cow::Borrowed(scope);
        self.path.push(Element { tag: tag.tag().to_string(), classes });
        let styles = self.sheet.attributes(&self.path, &mut scope);

        let grouped = matches!(tag.tag(), "svg" | "div");
        let name = if grouped { "g" } else { tag.tag() };
        self.text.push_str(&format!("<{name}"));
        let styled = |name: &str| styles.iter().any(|(styled, _)| styled == name);
        let kept = all.iter().filter(|(name, _)| {
            let of_page = OF_A_PAGE.contains(name) || name.starts_with("aria-");
            let of_box = grouped && matches!(*name, "width" | "height");
            !(of_page || of_box || styled(name))
        });
        let styles = styles.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        for (name, value) in kept.copied().chain(styles) {
            self.text.push_str(&format!(" {name}=\"{}\"", escaped(value)));
        }

        let start = self.text.len();
        self.text.push('>');
        if let Some(children) = tag.children() {
            self.node(children, &scope);
        }
        if self.text.len() == start + 1 {
            self.text.truncate(start);
            self.text.push_str("/>");
        } else {
            self.text.push_str(&format!("</{name}>"));
        }
        self.path.pop();
    }
}

/// Text escaped for XML. Characters that XML forbids are replaced.
pub fn escaped(text: &str) -> String {
    let is_forbidden = |c: char| {
        c < ' ' && !matches!(c, '\t' | '\n' | '\r') || matches!(c, '\u{fffe}' | '\u{ffff}')
    };
    html_escape::encode_double_quoted_attribute(text).replace(is_forbidden, "\u{fffd}")
}
