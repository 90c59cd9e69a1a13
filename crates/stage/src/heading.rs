//! The heading of a band, which says that its group has no quorum.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_layout::Rect;
use splitbrain_presentation::cluster::groups::Group;

use crate::columns::MARGIN;
use crate::stage::Stage;
use crate::text::{self, LINE_HEIGHT};

const NO_MAJORITY: StaticText = StaticText::new("no majority", "没有多数派");
const NO_QUORUM: StaticText = StaticText::new("no quorum", "未达法定人数");

#[derive(Clone, Debug, PartialEq)]
pub struct Heading {
    pub text: String,
    pub room: Rect,
}

/// The heading of a band, outside the strip. Facing sides both have one, with their numbers.
pub fn heading(stage: &Stage, band: usize, group: &Group, lang: Lang) -> Option<Heading> {
    let ground = stage.bands[band].room;
    let has_quorum = group.has_quorum?;
    let numbered = group.label(lang);
    let text = if stage.has_upright_crack && text::width(&numbered) <= ground.width() - MARGIN {
        numbered
    } else if has_quorum {
        return None;
    } else {
        if group.is_majority { NO_MAJORITY } else { NO_QUORUM }.get(lang).to_string()
    };

    let width = text::width(&text);
    let is_left = stage.has_left_column && ground.left == 0.0;
    let left = if is_left { MARGIN } else { ground.right - MARGIN - width };
    Some(Heading { text, room: Rect::new(left, ground.top + 6.0, width, LINE_HEIGHT) })
}
